---- MODULE Parcels ----
\* Variants in one set, for any parcels and any number of days.
EXTENDS Naturals, Variants
CONSTANT Parcel
VARIABLES events, day
Shipped(p, d) == Variant("Shipped", [parcel |-> p, day |-> d])
Signed(p) == Variant("Signed", p)
Init == events = {} /\ day = 0
Ship(p) == events' = events \cup {Shipped(p, day)} /\ day' = day + 1
Sign == \E s \in VariantFilter("Shipped", events) : events' = events \cup {Signed(s.parcel)} /\ day' = day
Next == Sign \/ \E p \in Parcel : Ship(p)
TypeOK == /\ day \in Nat
          /\ \E A \in SUBSET [p : Parcel, d : Nat] : \E B \in SUBSET Parcel :
               events = {Signed(p) : p \in B} \cup {Shipped(a.p, a.d) : a \in A}
Past == \A e \in events : VariantTag(e) = "Shipped" => VariantGetUnsafe("Shipped", e).day < day
Traced == \A p \in VariantFilter("Signed", events) : \E s \in VariantFilter("Shipped", events) : s.parcel = p
IndInv == TypeOK /\ Past /\ Traced
====
