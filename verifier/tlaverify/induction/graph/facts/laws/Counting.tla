------------------------------ MODULE Counting ------------------------------
(* The laws of counting that generated proofs use.  A proof module gets a    *)
(* copy of those that it cites, so SANY and tlapm can read it as it is.      *)
EXTENDS FiniteSetTheorems, Integers

(* A cell states each predicate for a few sets, and cites its law.           *)
(* The premises speak of elements, so no intersection has to be guessed.     *)
Sized(S) ==
  IsFiniteSet(S) => Cardinality(S) \in Nat

THEOREM SizedLaw == \A S : Sized(S)
  BY FS_CardinalityType DEF Sized

Inhabited(S) ==
  /\ (\A x \in S : FALSE) => IsFiniteSet(S) /\ Cardinality(S) = 0
  /\ IsFiniteSet(S) => \A x \in S : Cardinality(S) > 0

THEOREM InhabitedLaw == \A S : Inhabited(S)
  <1> TAKE S
  <1>1. (\A x \in S : FALSE) <=> S = {}
    OBVIOUS
  <1> QED
    BY <1>1, FS_EmptySet, FS_CardinalityType DEF Inhabited

Single(S) ==
  IsFiniteSet(S) => (Cardinality(S) <= 1 <=> \A x, y \in S : x = y)

THEOREM SingleLaw == \A S : Single(S)
  <1> TAKE S
  <1>1. ASSUME IsFiniteSet(S), NEW x \in S PROVE Cardinality(S) <= 1 <=> S \ {x} = {}
    BY <1>1, FS_RemoveElement, FS_EmptySet, FS_CardinalityType
  <1>2. Inhabited(S)
    BY InhabitedLaw
  <1> QED
    BY <1>1, <1>2 DEF Inhabited, Single

Included(S, T) ==
  IsFiniteSet(T) /\ S \subseteq T => IsFiniteSet(S) /\ Cardinality(S) <= Cardinality(T)

THEOREM IncludedLaw == \A S, T : Included(S, T)
  BY FS_Subset DEF Included

Changed(S, T) ==
  IsFiniteSet(S) /\ (\A x, y \in T : x \in S \/ y \in S \/ x = y) =>
    /\ IsFiniteSet(T) /\ Cardinality(T) <= Cardinality(S) + 1
    /\ \A x \in S : x \notin T =>
         /\ Cardinality(T) <= Cardinality(S)
         /\ T \subseteq S => Cardinality(T) < Cardinality(S)

THEOREM ChangedLaw == \A S, T : Changed(S, T)
  <1> TAKE S, T
  <1> DEFINE z == CHOOSE y \in T : y \notin S
             U == S \cup {z}
  <1>1. (\A x, y \in T : x \in S \/ y \in S \/ x = y) => T \in SUBSET U /\ S \subseteq U
    OBVIOUS
  <1> HIDE DEF z
  <1>2. IsFiniteSet(S) => IsFiniteSet(U) /\ Cardinality(U) <= Cardinality(S) + 1
    BY FS_AddElement, FS_CardinalityType
  <1> HIDE DEF U
  <1> QED
    BY <1>1, <1>2, FS_Subset, FS_CardinalityType DEF Changed

Covered(S, T, U) ==
  IsFiniteSet(T) /\ IsFiniteSet(U) /\ S \subseteq T \cup U =>
    IsFiniteSet(S) /\ Cardinality(S) <= Cardinality(T) + Cardinality(U)

THEOREM CoveredLaw == \A S, T, U : Covered(S, T, U)
  BY DEF Covered

Overlapping(S, T, U, V) ==
  IsFiniteSet(U) /\ IsFiniteSet(V) /\ Cardinality(S) + Cardinality(T) > Cardinality(U) + Cardinality(V) =>
    (S \cup T \subseteq U => \E x \in S : x \in T /\ x \notin V)

THEOREM OverlappingLaw == \A S, T, U, V : Overlapping(S, T, U, V)
  <1> TAKE S, T, U, V
  <1>1. SUFFICES ASSUME IsFiniteSet(U), IsFiniteSet(V), S \cup T \subseteq U, S \cap T \subseteq V
                 PROVE  ~(Cardinality(S) + Cardinality(T) > Cardinality(U) + Cardinality(V))
    BY DEF Overlapping
  <1>2. /\ IsFiniteSet(S) /\ IsFiniteSet(T) /\ IsFiniteSet(S \cup T) /\ IsFiniteSet(S \cap T)
        /\ Cardinality(S \cup T) <= Cardinality(U) /\ Cardinality(S \cap T) <= Cardinality(V)
    BY <1>1, FS_Subset
  <1>3. Cardinality(S \cup T) = Cardinality(S) + Cardinality(T) - Cardinality(S \cap T)
    BY <1>2, FS_Union
  <1> QED
    BY <1>1, <1>2, <1>3, FS_CardinalityType

-----------------------------------------------------------------------------
(* A single step cites these as they are. *)
THEOREM AtMostOneElement == \A S : (\A x, y \in S : x = y) => Cardinality(S) <= 1
  <1>1. ASSUME NEW S, \A x, y \in S : x = y, S # {} PROVE \E x : S = {x}
    BY <1>1
  <1> QED
    BY <1>1, FS_EmptySet, FS_Singleton

THEOREM TwoElements == \A S : IsFiniteSet(S) /\ Cardinality(S) = 2 => \E x, y \in S : x # y /\ S = {x, y}
  <1>1. ASSUME NEW S, IsFiniteSet(S), Cardinality(S) = 2 PROVE \E x, y \in S : x # y /\ S = {x, y}
    <2>1. PICK x \in S : TRUE
      BY <1>1, FS_EmptySet
    <2>2. IsFiniteSet(S \ {x}) /\ Cardinality(S \ {x}) = 1
      BY <1>1, <2>1, FS_RemoveElement
    <2>3. PICK y : S \ {x} = {y}
      BY <2>2, FS_Singleton
    <2> QED
      BY <2>1, <2>3
  <1> QED
    BY <1>1

THEOREM SizesOfSubsets ==
  \A U : IsFiniteSet(U) => \A S, T \in SUBSET U :
    /\ Cardinality(S) \in Nat /\ Cardinality(U) \in Nat
    /\ S \subseteq T => Cardinality(S) <= Cardinality(T)
    /\ Cardinality(S) + Cardinality(T) > Cardinality(U) => \E x \in S : x \in T
  BY FS_MajoritiesIntersect, FS_Subset, FS_CardinalityType

-----------------------------------------------------------------------------
(* tlapm applies a theorem about S \cup {x} only if that term occurs.  These *)
(* two speak of elements instead.                                            *)
LEMMA EqualSizes == \A S, T : (\A x : x \in S <=> x \in T) => Cardinality(S) = Cardinality(T)
  <1>1. ASSUME NEW S, NEW T, \A x : x \in S <=> x \in T PROVE S = T
    BY <1>1
  <1> QED
    BY <1>1

LEMMA SubsetSizes ==
  \A U : IsFiniteSet(U) => \A S : (\A x \in S : x \in U) =>
    /\ Cardinality(S) \in Nat /\ Cardinality(S) <= Cardinality(U)
    /\ Cardinality(S) = 0 <=> \A x : x \notin S
    /\ Cardinality(S) = 1 => \A x, y \in S : x = y
    /\ \A T : (\E x \in T : x \notin S /\ \A y : y \in T <=> y \in S \/ y = x)
              => Cardinality(T) = Cardinality(S) + 1
  <1> TAKE U
  <1> HAVE IsFiniteSet(U)
  <1> TAKE S
  <1> HAVE \A x \in S : x \in U
  <1>1. IsFiniteSet(S) /\ Cardinality(S) \in Nat /\ Cardinality(S) <= Cardinality(U)
    BY S \in SUBSET U, FS_Subset, FS_CardinalityType
  <1>2. Cardinality(S) = 0 <=> \A x : x \notin S
    BY <1>1, FS_EmptySet
  <1>3. Cardinality(S) = 1 => \A x, y \in S : x = y
    BY <1>1, FS_Singleton
  <1>4. ASSUME NEW T, NEW x \in T, x \notin S, \A y : y \in T <=> y \in S \/ y = x
        PROVE  Cardinality(T) = Cardinality(S) + 1
    BY <1>1, <1>4, T = S \cup {x}, FS_AddElement
  <1> QED
    BY <1>1, <1>2, <1>3, <1>4
=============================================================================
