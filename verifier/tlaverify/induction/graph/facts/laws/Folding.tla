------------------------------ MODULE Folding ------------------------------
(* The laws of an operator that folds a sequence or a finite set.  A proof   *)
(* about a fold defines the constants, proves the ASSUMEs that its laws      *)
(* cite, and gets a copy of these laws.                                      *)
(*                                                                           *)
(* Fold(a, q) starts at a.  An element x changes the start by Before, or the *)
(* value of the rest by After.  Other is what x does to the value if it is   *)
(* not the element that the recursion removes first.  Fits says more about   *)
(* a collection and its value.                                               *)
EXTENDS FiniteSetTheorems, SequenceTheorems

CONSTANTS Fold(_, _), Before(_, _), After(_, _), Other(_, _), Fits(_, _),
          Elements, Starts, Results, Start, Whole

Unfolded(a, x, q) == After(x, Fold(Before(x, a), q))

Typed(a, q) == Fold(a, q) \in Results /\ Fits(q, Fold(a, q))

ASSUME Starting ==
  /\ Start \in Starts
  /\ \A a \in Starts : a \in Results /\ \A x \in Elements : Before(x, a) \in Starts

ASSUME Closed == \A x \in Elements, v \in Results : After(x, v) \in Results

ASSUME Single == \A a \in Starts, x \in Elements : After(x, Before(x, a)) = Other(x, a)

-----------------------------------------------------------------------------
(* Both kinds of folds of a sequence.                                        *)

ASSUME EmptySequence == \A a \in Starts : Fold(a, <<>>) = a

ASSUME EmptySequenceFits == \A a \in Starts : Fits(<<>>, a)

ASSUME EndsCommute ==
  \A x, y \in Elements, v \in Results : After(y, Other(x, v)) = Other(x, After(y, v))

-----------------------------------------------------------------------------
(* The recursion removes the head.                                           *)

ASSUME HeadRecursion ==
  \A a \in Starts, q \in Seq(Elements) : q # <<>> => Fold(a, q) = Unfolded(a, Head(q), Tail(q))

ASSUME HeadFits ==
  \A q \in Seq(Elements), v \in Results :
    q # <<>> /\ Fits(Tail(q), v) => Fits(q, After(Head(q), v))

Appends(a, q) == \A x \in Elements : Fold(a, Append(q, x)) = Other(x, Fold(a, q))

LEMMA HeadTyped == \A q \in Seq(Elements), a \in Starts : Typed(a, q)
  <1> DEFINE P(q) == \A a \in Starts : Typed(a, q)
  <1>1. P(<<>>)
    BY Starting, EmptySequence, EmptySequenceFits DEF Typed
  <1>2. ASSUME NEW q \in Seq(Elements), q # <<>>, P(Tail(q)), NEW a \in Starts PROVE Typed(a, q)
    <2>1. Head(q) \in Elements /\ Typed(Before(Head(q), a), Tail(q))
      BY <1>2, Starting
    <2>2. Fold(a, q) = Unfolded(a, Head(q), Tail(q))
      BY <1>2, HeadRecursion
    <2> QED
      BY <1>2, <2>1, <2>2, Closed, HeadFits DEF Typed, Unfolded
  <1>3. \A q \in Seq(Elements) : q # <<>> /\ P(Tail(q)) => P(q)
    BY <1>2
  <1> HIDE DEF P
  <1>4. \A q \in Seq(Elements) : P(q)
    BY <1>1, <1>3, SequencesInductionTail
  <1> QED
    BY <1>4 DEF P

THEOREM HeadValue ==
  /\ Whole = <<>> => Fold(Start, Whole) = Start
  /\ Whole \in Seq(Elements) => Typed(Start, Whole)
  /\ Whole \in Seq(Elements) /\ Whole # <<>> =>
       /\ Fold(Start, Whole) = Unfolded(Start, Head(Whole), Tail(Whole))
       /\ Typed(Before(Head(Whole), Start), Tail(Whole))
  BY Starting, EmptySequence, HeadRecursion, HeadTyped

THEOREM HeadOther ==
  Whole \in Seq(Elements) =>
    /\ Appends(Start, Whole)
    /\ Whole # <<>> => Appends(Before(Head(Whole), Start), Tail(Whole))
  <1> DEFINE P(q) == \A a \in Starts : Appends(a, q)
  <1>1. ASSUME NEW q \in Seq(Elements), q # <<>> => P(Tail(q)), NEW a \in Starts, NEW x \in Elements
        PROVE  Fold(a, Append(q, x)) = Other(x, Fold(a, q))
    <2>1. PICK T \in Seq(Elements) : T = Append(q, x) /\ T # <<>>
      OBVIOUS
    <2>2. Fold(a, T) = Unfolded(a, Head(T), Tail(T))
      BY <2>1, HeadRecursion
    <2>3. IF q = <<>> THEN Head(T) = x /\ Tail(T) = q
                      ELSE Head(T) = Head(q) /\ Tail(T) = Append(Tail(q), x)
      BY <2>1
    <2>4. CASE q = <<>>
      BY <2>1, <2>2, <2>3, <2>4, Starting, Single, EmptySequence DEF Unfolded
    <2>5. CASE q # <<>>
      <3>1. /\ Head(q) \in Elements
            /\ Typed(Before(Head(q), a), Tail(q))
            /\ Appends(Before(Head(q), a), Tail(q))
        BY <1>1, <2>5, Starting, HeadTyped
      <3>2. Fold(a, q) = Unfolded(a, Head(q), Tail(q))
        BY <2>5, HeadRecursion
      <3>3. Fold(a, Append(q, x)) = Unfolded(a, Head(q), Append(Tail(q), x))
        BY <2>1, <2>2, <2>3, <2>5
      <3> QED
        BY <3>1, <3>2, <3>3, EndsCommute DEF Unfolded, Typed, Appends
    <2> QED
      BY <2>4, <2>5
  <1>2. P(<<>>) /\ \A q \in Seq(Elements) : q # <<>> /\ P(Tail(q)) => P(q)
    BY <1>1 DEF Appends
  <1> HIDE DEF P
  <1>3. \A q \in Seq(Elements) : P(q)
    BY <1>2, SequencesInductionTail
  <1> QED
    BY <1>3, Starting DEF P

-----------------------------------------------------------------------------
(* The recursion removes the last element.                                   *)

ASSUME LastRecursion ==
  \A a \in Starts, q \in Seq(Elements), x \in Elements : Fold(a, Append(q, x)) = Unfolded(a, x, q)

ASSUME LastFits ==
  \A q \in Seq(Elements), x \in Elements, v \in Results : Fits(q, v) => Fits(Append(q, x), After(x, v))

Dequeues(a, q) ==
  q # <<>> => Fold(a, Tail(q)) \in Results /\ Fold(a, q) = Other(Head(q), Fold(a, Tail(q)))

LEMMA LastTyped == \A q \in Seq(Elements), a \in Starts : Typed(a, q)
  <1> DEFINE P(q) == \A a \in Starts : Typed(a, q)
  <1>1. P(<<>>)
    BY Starting, EmptySequence, EmptySequenceFits DEF Typed
  <1>2. ASSUME NEW q \in Seq(Elements), NEW x \in Elements, P(q), NEW a \in Starts
        PROVE  Typed(a, Append(q, x))
    <2>1. Typed(Before(x, a), q) /\ Fold(a, Append(q, x)) = Unfolded(a, x, q)
      BY <1>2, Starting, LastRecursion
    <2> QED
      BY <2>1, Closed, LastFits DEF Typed, Unfolded
  <1>3. \A q \in Seq(Elements), x \in Elements : P(q) => P(Append(q, x))
    BY <1>2
  <1> HIDE DEF P
  <1>4. \A q \in Seq(Elements) : P(q)
    BY <1>1, <1>3, SequencesInductionAppend
  <1> QED
    BY <1>4 DEF P

THEOREM LastValue ==
  /\ Whole = <<>> => Fold(Start, Whole) = Start
  /\ Whole \in Seq(Elements) =>
       /\ Typed(Start, Whole)
       /\ \A x \in Elements : Fold(Start, Append(Whole, x)) = Unfolded(Start, x, Whole)
  BY Starting, EmptySequence, LastRecursion, LastTyped

THEOREM LastOther == Whole \in Seq(Elements) => Dequeues(Start, Whole)
  <1> DEFINE P(q) == \A a \in Starts : Dequeues(a, q)
  <1>1. P(<<>>)
    BY DEF Dequeues
  <1>2. ASSUME NEW q \in Seq(Elements), NEW x \in Elements, P(q), NEW a \in Starts
        PROVE  Dequeues(a, Append(q, x))
    <2>1. Dequeues(Before(x, a), q) /\ Fold(a, Append(q, x)) = Unfolded(a, x, q)
      BY <1>2, Starting, LastRecursion
    <2>2. CASE q = <<>>
      <3>1. Head(Append(q, x)) = x /\ Tail(Append(q, x)) = <<>>
        BY <2>2
      <3> QED
        BY <2>1, <2>2, <3>1, Starting, Single, EmptySequence DEF Dequeues, Unfolded
    <2>3. CASE q # <<>>
      <3>1. /\ Head(q) \in Elements /\ Tail(q) \in Seq(Elements)
            /\ Head(Append(q, x)) = Head(q) /\ Tail(Append(q, x)) = Append(Tail(q), x)
        BY <2>3
      <3>2. Fold(a, Append(Tail(q), x)) = Unfolded(a, x, Tail(q))
        BY <3>1, LastRecursion
      <3>3. PICK v \in Results :
              /\ v = Fold(Before(x, a), Tail(q))
              /\ Fold(Before(x, a), q) = Other(Head(q), v)
        BY <2>1, <2>3 DEF Dequeues
      <3>4. After(x, v) \in Results /\ After(x, Other(Head(q), v)) = Other(Head(q), After(x, v))
        BY ONLY <3>1, x \in Elements, v \in Results, Closed, EndsCommute
      <3> QED
        BY <2>1, <3>1, <3>2, <3>3, <3>4 DEF Dequeues, Unfolded
    <2> QED
      BY <2>2, <2>3
  <1>3. \A q \in Seq(Elements), x \in Elements : P(q) => P(Append(q, x))
    BY <1>2
  <1> HIDE DEF P
  <1>4. \A q \in Seq(Elements) : P(q)
    BY <1>1, <1>3, SequencesInductionAppend
  <1> QED
    BY <1>4, Starting DEF P

-----------------------------------------------------------------------------
(* The recursion removes some element of a finite set.                       *)

ASSUME EmptySet == \A a \in Starts : Fold(a, {}) = a

ASSUME EmptySetFits == \A a \in Starts : Fits({}, a)

ASSUME SetRecursion ==
  \A a \in Starts, q \in SUBSET Elements :
    IsFiniteSet(q) /\ q # {} => \E x \in q : Fold(a, q) = Unfolded(a, x, q \ {x})

ASSUME SetFits ==
  \A q \in SUBSET Elements, v \in Results : \A x \in q : Fits(q \ {x}, v) => Fits(q, After(x, v))

ASSUME ElementsCommute ==
  \A x, y \in Elements, v \in Results :
    x # y =>
      /\ After(y, Other(x, v)) = Other(x, After(y, v))
      /\ Other(y, Other(x, v)) = Other(x, Other(y, v))

Removes(a, x, q) ==
  /\ Fold(a, q \ {x}) \in Results
  /\ Fold(a, q) = Other(x, Fold(a, q \ {x}))
  /\ Fold(a, q) = Unfolded(a, x, q \ {x})

LEMMA SetTyped == \A S \in SUBSET Elements, a \in Starts : IsFiniteSet(S) => Typed(a, S)
  <1> SUFFICES ASSUME NEW S \in SUBSET Elements, IsFiniteSet(S) PROVE \A a \in Starts : Typed(a, S)
    OBVIOUS
  <1> DEFINE P(q) == \A a \in Starts : Typed(a, q)
  <1>1. ASSUME NEW q \in SUBSET S, \A T \in (SUBSET q) \ {q} : P(T) PROVE P(q)
    <2> TAKE a \in Starts
    <2>1. CASE q = {}
      BY <2>1, Starting, EmptySet, EmptySetFits DEF Typed
    <2>2. CASE q # {}
      <3>1. q \in SUBSET Elements /\ IsFiniteSet(q)
        BY FS_Subset
      <3>2. PICK x \in q : Fold(a, q) = Unfolded(a, x, q \ {x})
        BY <2>2, <3>1, SetRecursion
      <3>3. Typed(Before(x, a), q \ {x})
        BY <1>1, Starting
      <3> QED
        BY <3>2, <3>3, Closed, SetFits DEF Typed, Unfolded
    <2> QED
      BY <2>1, <2>2
  <1> HIDE DEF P
  <1>2. P(S)
    BY <1>1, FS_WFInduction
  <1> QED
    BY <1>2 DEF P

THEOREM SetValue ==
  /\ Whole = {} => Fold(Start, Whole) = Start
  /\ Whole \subseteq Elements /\ IsFiniteSet(Whole) => Typed(Start, Whole)
  BY Starting, EmptySet, SetTyped

LEMMA SetRemoved == \A S \in SUBSET Elements : IsFiniteSet(S) => \A x \in S : Removes(Start, x, S)
  <1> SUFFICES ASSUME NEW S \in SUBSET Elements, IsFiniteSet(S) PROVE \A x \in S : Removes(Start, x, S)
    OBVIOUS
  <1> DEFINE P(q) == \A a \in Starts, x \in q : Removes(a, x, q)
  <1>1. ASSUME NEW q \in SUBSET S, \A T \in (SUBSET q) \ {q} : P(T) PROVE P(q)
    <2> SUFFICES ASSUME NEW a \in Starts, q # {} PROVE \A x \in q : Removes(a, x, q)
      OBVIOUS
    <2>1. q \in SUBSET Elements /\ IsFiniteSet(q)
      BY FS_Subset
    <2>2. PICK x \in q : Fold(a, q) = Unfolded(a, x, q \ {x})
      BY <2>1, SetRecursion
    <2> HIDE DEF P
    <2>3. ASSUME NEW y \in q, y # x PROVE Removes(a, x, q) /\ Removes(a, y, q)
      <3>1. P(q \ {x}) /\ P(q \ {y}) /\ Before(x, a) \in Starts /\ Before(y, a) \in Starts
        BY <1>1, Starting
      <3>2. /\ Removes(a, y, q \ {x}) /\ Removes(Before(x, a), y, q \ {x})
            /\ Removes(a, x, q \ {y}) /\ Removes(Before(y, a), x, q \ {y})
        BY <2>3, <3>1 DEF P
      <3> DEFINE T == (q \ {x}) \ {y}
      <3>3. (q \ {y}) \ {x} = T
        OBVIOUS
      <3>4. /\ After(x, Other(y, Fold(Before(x, a), T))) = Other(y, Unfolded(a, x, T))
            /\ After(y, Other(x, Fold(Before(y, a), T))) = Other(x, Unfolded(a, y, T))
            /\ Other(y, Other(x, Fold(a, T))) = Other(x, Other(y, Fold(a, T)))
        BY <2>3, <3>2, <3>3, ElementsCommute DEF Removes, Unfolded
      <3>5. Fold(a, q \ {x}) \in Results /\ Fold(a, q \ {y}) \in Results
        BY <3>2, Closed DEF Removes, Unfolded
      <3> QED
        BY <2>2, <3>2, <3>3, <3>4, <3>5 DEF Removes, Unfolded
    <2>4. CASE q \ {x} = {}
      <3>1. Removes(a, x, q)
        BY <2>2, <2>4, Starting, Single, EmptySet DEF Removes, Unfolded
      <3> QED
        BY <2>4, <3>1
    <2> QED
      BY <2>3, <2>4
  <1> HIDE DEF P
  <1>2. P(S)
    BY <1>1, FS_WFInduction
  <1> QED
    BY <1>2, Starting DEF P

THEOREM SetOther ==
  Whole \subseteq Elements /\ IsFiniteSet(Whole) =>
    /\ \A x \in Whole : Removes(Start, x, Whole)
    /\ \A x \in Elements \ Whole : Fold(Start, Whole \cup {x}) = Other(x, Fold(Start, Whole))
  <1>1. ASSUME Whole \subseteq Elements, IsFiniteSet(Whole), NEW x \in Elements \ Whole
        PROVE  Fold(Start, Whole \cup {x}) = Other(x, Fold(Start, Whole))
    <2>1. Removes(Start, x, Whole \cup {x}) /\ (Whole \cup {x}) \ {x} = Whole
      BY <1>1, SetRemoved, FS_AddElement
    <2> QED
      BY <2>1 DEF Removes
  <1> QED
    BY <1>1, SetRemoved
=============================================================================
