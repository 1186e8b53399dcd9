------------------------------- MODULE Option -------------------------------
(* A value or none: Some(x) or None.                                         *)
EXTENDS Apalache, Variants

Some(x) == Variant("Some", x)
None == Variant("None", UNIT)
IsSome(option) == VariantTag(option) = "Some"
IsNone(option) == VariantTag(option) = "None"

OptionCase(option, some(_), none(_)) ==
  IF IsSome(option) THEN some(VariantGetUnsafe("Some", option)) ELSE none(UNIT)
OptionGetOrElse(option, default) == OptionCase(option, LAMBDA x : x, LAMBDA u : default)
OptionMap(f(_), option) == OptionCase(option, LAMBDA x : Some(f(x)), LAMBDA u : None)
OptionFlatMap(f(_), option) == OptionCase(option, LAMBDA x : f(x), LAMBDA u : None)
OptionFunApp(f, option) == OptionMap(LAMBDA x : f[x], option)

OptionToSeq(option) == OptionCase(option, LAMBDA x : <<x>>, LAMBDA u : <<>>)
OptionToSet(option) == OptionCase(option, LAMBDA x : {x}, LAMBDA u : {})
OptionGuess(S) == IF S = {} THEN None ELSE Some(Guess(S))

OptionPartialFun(f, undefined) ==
  [x \in DOMAIN f \cup undefined |-> IF x \in undefined THEN None ELSE Some(f[x])]
=============================================================================
