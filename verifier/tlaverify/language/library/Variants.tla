------------------------------ MODULE Variants ------------------------------
(* Values with a tag that says what kind of value it is, as Apalache has     *)
(* them: a record with the tag as its only field.                            *)

UNIT == "U_OF_UNIT"

Variant(tag, value) == [t \in {tag} |-> value]
VariantTag(variant) == CHOOSE t \in DOMAIN variant : TRUE
VariantGetUnsafe(tag, variant) == variant[tag]
VariantGetOrElse(tag, variant, default) ==
  IF tag \in DOMAIN variant THEN variant[tag] ELSE default
VariantFilter(tag, S) == {v[tag] : v \in {w \in S : tag \in DOMAIN w}}
=============================================================================
