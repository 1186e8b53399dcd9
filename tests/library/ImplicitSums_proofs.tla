------------------------- MODULE ImplicitSums_proofs -------------------------
(* No step expands a recursive definition, so the laws are not used in their *)
(* own proofs.  The cited theorems about folds hold for any operator.        *)
EXTENDS ImplicitSums, FiniteSetTheorems, FoldsTheorems, NaturalsInduction

Summable(f, S) == IsFiniteSet(S) /\ \A i \in S : f[i] \in Int

LEMMA Empty == \A f : SumOn(f, {}) = 0
BY MapThenFoldSetEmpty DEF SumOn

LEMMA Integer == ASSUME NEW f, NEW S, Summable(f, S) PROVE SumOn(f, S) \in Int
<1>1. \A T \in SUBSET S : T # {} => (CHOOSE x \in T : TRUE) \in T OBVIOUS
<1>2. \A t, u \in Int : t + u \in Int OBVIOUS
<1> QED BY <1>1, <1>2, 0 \in Int, MapThenFoldSetType DEF SumOn, Summable

LEMMA Remove ==
  ASSUME NEW f, NEW S, Summable(f, S), NEW x \in S
  PROVE  Summable(f, S \ {x}) /\ SumOn(f, S \ {x}) \in Int /\ f[x] \in Int /\ SumOn(f, S) = f[x] + SumOn(f, S \ {x})
<1>1. \A T \in SUBSET S : T # {} => (CHOOSE y \in T : TRUE) \in T OBVIOUS
<1>2. /\ \A t, u \in Int : t + u \in Int
      /\ \A t, u \in Int : t + u = u + t
      /\ \A t, u, v \in Int : t + (u + v) = (t + u) + v
  OBVIOUS
<1>3. SumOn(f, S) = f[x] + SumOn(f, S \ {x}) BY <1>1, <1>2, 0 \in Int, MapThenFoldSetAC DEF SumOn, Summable
<1>4. Summable(f, S \ {x}) /\ f[x] \in Int BY FS_RemoveElement DEF Summable
<1> QED BY <1>3, <1>4, Integer

LEMMA Subset == ASSUME NEW f, NEW S, Summable(f, S), NEW T \in SUBSET S PROVE Summable(f, T) /\ SumOn(f, T) \in Int
<1>1. Summable(f, T) BY FS_Subset DEF Summable
<1> QED BY <1>1, Integer

LEMMA Smaller ==
  ASSUME NEW f, NEW g, NEW S, Summable(f, S), Summable(g, S), \A i \in S : f[i] <= g[i]
  PROVE  SumOn(f, S) <= SumOn(g, S)
<1> DEFINE P(T) == SumOn(f, T) <= SumOn(g, T)
<1>1. ASSUME NEW T \in SUBSET S, \A U \in (SUBSET T) \ {T} : P(U) PROVE P(T)
  <2>1. CASE T = {} BY <2>1, Empty
  <2>2. ASSUME NEW x \in T PROVE P(T)
    <3>1. Summable(f, T) /\ Summable(g, T) BY Subset
    <3>2. P(T \ {x}) BY <1>1
    <3> QED BY <3>1, <3>2, Remove
  <2> QED BY <2>1, <2>2
<1>2. P(S)
  <2> HIDE DEF P
  <2> QED BY <1>1, FS_WFInduction DEF Summable
<1> QED BY <1>2

LEMMA Equal ==
  ASSUME NEW f, NEW g, NEW S, Summable(f, S), \A i \in S : f[i] = g[i]
  PROVE  SumOn(f, S) = SumOn(g, S)
<1>1. Summable(g, S) /\ \A i \in S : f[i] <= g[i] /\ g[i] <= f[i] BY DEF Summable
<1>2. SumOn(f, S) <= SumOn(g, S) /\ SumOn(g, S) <= SumOn(f, S) BY <1>1, Smaller
<1> QED BY <1>1, <1>2, Integer

LEMMA Split ==
  ASSUME NEW f, NEW S, Summable(f, S), NEW R \in SUBSET S
  PROVE  SumOn(f, S) = SumOn(f, R) + SumOn(f, S \ R)
<1> DEFINE P(T) == SumOn(f, S) = SumOn(f, T) + SumOn(f, S \ T)
<1>1. ASSUME NEW T \in SUBSET R, \A U \in (SUBSET T) \ {T} : P(U) PROVE P(T)
  <2>1. CASE T = {} BY <2>1, S \ T = S, Empty, Integer
  <2>2. ASSUME NEW x \in T PROVE P(T)
    <3> DEFINE V == S \ (T \ {x})
    <3>1. Summable(f, T) /\ Summable(f, V) BY Subset
    <3>2. SumOn(f, S) = SumOn(f, T \ {x}) + SumOn(f, V) BY <1>1
    <3>3. x \in V /\ V \ {x} = S \ T OBVIOUS
    <3> HIDE DEF V
    <3> QED BY <3>1, <3>2, <3>3, Remove
  <2> QED BY <2>1, <2>2
<1>2. IsFiniteSet(R) BY Subset DEF Summable
<1>3. P(R)
  <2> HIDE DEF P
  <2> QED BY <1>1, <1>2, FS_WFInduction
<1> QED BY <1>3

LEMMA Constant ==
  ASSUME NEW f, NEW S, IsFiniteSet(S), NEW c \in Int, \A i \in S : f[i] = c
  PROVE  SumOn(f, S) = c * Cardinality(S)
<1> DEFINE P(T) == SumOn(f, T) = c * Cardinality(T)
<1>1. ASSUME NEW T \in SUBSET S, \A U \in (SUBSET T) \ {T} : P(U) PROVE P(T)
  <2>1. CASE T = {} BY <2>1, Empty, FS_EmptySet
  <2>2. ASSUME NEW x \in T PROVE P(T)
    <3>1. IsFiniteSet(T) BY FS_Subset
    <3>2. P(T \ {x}) BY <1>1
    <3>3. Cardinality(T \ {x}) \in Nat /\ Cardinality(T) = Cardinality(T \ {x}) + 1
      BY <3>1, FS_RemoveElement, FS_CardinalityType
    <3>4. SumOn(f, T) = c + SumOn(f, T \ {x}) BY <3>1, Summable(f, T), Remove DEF Summable
    <3> QED BY <3>2, <3>3, <3>4
  <2> QED BY <2>1, <2>2
<1>2. P(S)
  <2> HIDE DEF P
  <2> QED BY <1>1, FS_WFInduction
<1> QED BY <1>2

LEMMA Positive == ASSUME NEW f, NEW S, Summable(f, S), \A i \in S : f[i] >= 0 PROVE SumOn(f, S) >= 0
<1>1. PICK g : \A i \in S : g[i] = 0
  <2> WITNESS [i \in S |-> 0]
  <2> QED OBVIOUS
<1>2. Summable(g, S) /\ IsFiniteSet(S) BY <1>1 DEF Summable
<1>3. SumOn(g, S) = 0 * Cardinality(S) BY <1>1, <1>2, Constant
<1>4. SumOn(g, S) <= SumOn(f, S) BY <1>1, <1>2, Smaller
<1> QED BY <1>2, <1>3, <1>4, FS_CardinalityType

LEMMA Moved ==
  ASSUME NEW f, NEW g, NEW S \in SUBSET Int, NEW U \in SUBSET Int, NEW k \in Int, Summable(f, S), Summable(g, U),
         \A i \in S : i + k \in U /\ f[i] = g[i + k], \A j \in U : j - k \in S
  PROVE  SumOn(f, S) = SumOn(g, U)
<1> DEFINE Up(T) == {j \in U : j - k \in T}
           P(T) == SumOn(f, T) = SumOn(g, Up(T))
<1>1. ASSUME NEW T \in SUBSET S, \A R \in (SUBSET T) \ {T} : P(R) PROVE P(T)
  <2>1. CASE T = {} BY <2>1, Up(T) = {}, Empty
  <2>2. ASSUME NEW x \in T PROVE P(T)
    <3>1. Up(T) \in SUBSET U /\ x + k \in Up(T) /\ Up(T) \ {x + k} = Up(T \ {x}) /\ f[x] = g[x + k] OBVIOUS
    <3> HIDE DEF Up
    <3>2. Summable(f, T) /\ Summable(g, Up(T)) BY ONLY T \in SUBSET S, Summable(f, S), Summable(g, U), <3>1, Subset
    <3>3. P(T \ {x}) BY ONLY <1>1, x \in T
    <3>4. SumOn(f, T) = f[x] + SumOn(f, T \ {x}) BY ONLY <3>2, x \in T, Remove
    <3>5. SumOn(g, Up(T)) = g[x + k] + SumOn(g, Up(T) \ {x + k}) BY ONLY <3>1, <3>2, Remove
    <3> QED BY ONLY <3>1, <3>3, <3>4, <3>5
  <2> QED BY ONLY <2>1, <2>2
<1>2. P(S)
  <2> HIDE DEF P
  <2> QED BY ONLY <1>1, Summable(f, S), FS_WFInduction DEF Summable
<1>3. Up(S) = U BY ONLY \A j \in U : j - k \in S
<1> HIDE DEF Up
<1> QED BY ONLY <1>2, <1>3

LEMMA MovedInterval ==
  ASSUME NEW f, NEW g, NEW k \in Nat, NEW n \in Nat, \A i \in 1 .. n : f[i] \in Int /\ f[i] = g[i + k]
  PROVE  SumOn(f, 1 .. n) = SumOn(g, k + 1 .. k + n)
<1> DEFINE S == 1 .. n
           U == k + 1 .. k + n
<1>1. \A j \in U : j - k \in S /\ (j - k) + k = j OBVIOUS
<1>2. \A j \in U : g[j] = f[j - k] /\ f[j - k] \in Int BY <1>1
<1>3. Summable(f, S) /\ Summable(g, U) BY <1>2, FS_Interval DEF Summable
<1>4. /\ S \in SUBSET Int /\ U \in SUBSET Int /\ k \in Int
      /\ \A i \in S : i + k \in U /\ f[i] = g[i + k]
      /\ \A j \in U : j - k \in S
  OBVIOUS
<1>5. SumOn(f, S) = SumOn(g, U)
  <2> HIDE DEF S, U
  <2> QED BY ONLY <1>3, <1>4, Moved
<1> QED BY <1>5

-----------------------------------------------------------------------------
LEMMA SumOfSet_proof ==
  ASSUME NEW Eq(_, _), NEW In(_, _), NEW F(_, _), NEW Base(_), NEW Next(_, _), NEW Pick(_), NEW t(_),
         NEW a, NEW S
  PROVE  (\A b : \A T : Eq(b, T)) =>
          ((\A b, c, T : c = Next(b, T) /\ IsFiniteSet(T) /\ In(b, T) /\ Base(b) \in Int /\ Eq(b, T) =>
              /\ T = {} => F(b, T) = Base(b)
              /\ T # {} => Pick(T) \in T
              /\ T # {} /\ IsFiniteSet(T \ {Pick(T)}) /\ t(Pick(T)) \in Int =>
                   /\ In(c, T \ {Pick(T)}) /\ Base(c) \in Int
                   /\ F(c, T \ {Pick(T)}) \in Int =>
                        F(b, T) = F(c, T \ {Pick(T)}) + t(Pick(T)) + Base(b) - Base(c))
           => (IsFiniteSet(S) /\ In(a, S) /\ Base(a) \in Int /\ (\A i \in S : t(i) \in Int)
               => IsSum(F(a, S), Base(a), [i \in S |-> t(i)], S)))
<1> DEFINE Rest(T) == T \ {Pick(T)}
           f == [i \in S |-> t(i)]
<1>1. SUFFICES ASSUME \A b, T : IsFiniteSet(T) /\ In(b, T) /\ Base(b) \in Int =>
                        /\ T = {} => F(b, T) = Base(b)
                        /\ T # {} => Pick(T) \in T
                        /\ T # {} /\ IsFiniteSet(Rest(T)) /\ t(Pick(T)) \in Int =>
                             /\ In(Next(b, T), Rest(T)) /\ Base(Next(b, T)) \in Int
                             /\ F(Next(b, T), Rest(T)) \in Int =>
                                  F(b, T) = F(Next(b, T), Rest(T)) + t(Pick(T)) + Base(b) - Base(Next(b, T)),
                      IsFiniteSet(S), In(a, S), Base(a) \in Int, \A i \in S : t(i) \in Int
               PROVE  IsSum(F(a, S), Base(a), f, S)
  OBVIOUS
<1>2. Summable(f, S) /\ \A i \in S : f[i] = t(i) BY <1>1 DEF Summable
<1> HIDE DEF f, Rest
<1> DEFINE P(T) == \A b : In(b, T) /\ Base(b) \in Int => F(b, T) = Base(b) + SumOn(f, T)
<1>3. ASSUME NEW T \in SUBSET S, \A U \in (SUBSET T) \ {T} : P(U) PROVE P(T)
  <2>1. SUFFICES ASSUME NEW b, In(b, T), Base(b) \in Int PROVE F(b, T) = Base(b) + SumOn(f, T) OBVIOUS
  <2>2. Summable(f, T) /\ IsFiniteSet(T) BY <1>2, Subset DEF Summable
  <2>3. CASE T = {} BY <1>1, <2>1, <2>2, <2>3, Empty
  <2>4. CASE T # {}
    <3>1. Pick(T) \in T BY <1>1, <2>1, <2>2, <2>4
    <3>2. /\ Summable(f, Rest(T)) /\ SumOn(f, Rest(T)) \in Int /\ t(Pick(T)) \in Int
          /\ SumOn(f, T) = t(Pick(T)) + SumOn(f, Rest(T))
      BY <1>2, <2>2, <3>1, Remove DEF Rest
    <3>3. IsFiniteSet(Rest(T)) BY <3>2 DEF Summable
    <3>4. P(Rest(T)) BY <1>3, <3>1, Rest(T) \in (SUBSET T) \ {T} DEF Rest
    <3> QED BY <1>1, <2>1, <2>2, <2>4, <3>2, <3>3, <3>4
  <2> QED BY <2>3, <2>4
<1>4. P(S)
  <2> HIDE DEF P
  <2>1. IsFiniteSet(S) BY <1>1
  <2> QED BY <1>3, <2>1, FS_WFInduction
<1>5. In(a, S) /\ Base(a) \in Int BY <1>1
<1> QED BY <1>2, <1>4, <1>5 DEF IsSum, Summable

LEMMA SumOfList_proof ==
  ASSUME NEW Eq(_, _), NEW In(_, _), NEW F(_, _), NEW Base(_), NEW Next(_, _), NEW Pick(_), NEW t(_),
         NEW Size(_), NEW Item(_, _), NEW Rest(_), NEW d, NEW a, NEW q
  PROVE  (\A b : \A r : Eq(b, r)) =>
          ((\A b, c, r : c = Next(b, r) /\ In(b, r) /\ Size(r) \in Nat /\ Base(b) \in Int /\ Eq(b, r) =>
              /\ Size(r) = 0 => F(b, r) = Base(b)
              /\ Size(r) # 0 =>
                   /\ (d = 1 /\ Pick(r) = Item(r, 1)) \/ (d = 0 /\ Pick(r) = Item(r, Size(r)))
                   /\ Size(Rest(r)) = Size(r) - 1
                   /\ \A i \in 1 .. Size(r) - 1 : Item(Rest(r), i) = Item(r, i + d)
              /\ Size(r) # 0 /\ t(Pick(r)) \in Int =>
                   /\ In(c, Rest(r)) /\ Base(c) \in Int
                   /\ F(c, Rest(r)) \in Int =>
                        F(b, r) = F(c, Rest(r)) + t(Pick(r)) + Base(b) - Base(c))
           => (In(a, q) /\ Size(q) \in Nat /\ Base(a) \in Int /\ (\A i \in 1 .. Size(q) : t(Item(q, i)) \in Int)
               => IsSum(F(a, q), Base(a), [i \in 1 .. Size(q) |-> t(Item(q, i))], 1 .. Size(q))))
<1> DEFINE Terms(r) == [i \in 1 .. Size(r) |-> t(Item(r, i))]
           Fits(b, r) == In(b, r) /\ Size(r) \in Nat /\ Base(b) \in Int
           Integers(r) == \A i \in 1 .. Size(r) : t(Item(r, i)) \in Int
           Step(b, r) ==
             /\ Size(r) = 0 => F(b, r) = Base(b)
             /\ Size(r) # 0 =>
                  /\ (d = 1 /\ Pick(r) = Item(r, 1)) \/ (d = 0 /\ Pick(r) = Item(r, Size(r)))
                  /\ Size(Rest(r)) = Size(r) - 1
                  /\ \A i \in 1 .. Size(r) - 1 : Item(Rest(r), i) = Item(r, i + d)
             /\ Size(r) # 0 /\ t(Pick(r)) \in Int =>
                  /\ In(Next(b, r), Rest(r)) /\ Base(Next(b, r)) \in Int
                  /\ F(Next(b, r), Rest(r)) \in Int =>
                       F(b, r) = F(Next(b, r), Rest(r)) + t(Pick(r)) + Base(b) - Base(Next(b, r))
<1>1. SUFFICES ASSUME \A b, r : Fits(b, r) => Step(b, r), Fits(a, q), Integers(q)
               PROVE  IsSum(F(a, q), Base(a), Terms(q), 1 .. Size(q))
  OBVIOUS
<1>2. \A r : \A i \in 1 .. Size(r) : Terms(r)[i] = t(Item(r, i)) OBVIOUS
<1> HIDE DEF Terms, Step
<1>3. \A r : Size(r) \in Nat /\ Integers(r) => Summable(Terms(r), 1 .. Size(r)) BY <1>2, FS_Interval DEF Summable
<1> DEFINE P(n) == \A b, r : Fits(b, r) /\ Integers(r) /\ Size(r) = n => F(b, r) = Base(b) + SumOn(Terms(r), 1 .. n)
<1>4. P(0)
  <2>1. ASSUME NEW b, NEW r, Fits(b, r), Size(r) = 0 PROVE F(b, r) = Base(b) BY <1>1, <2>1, Step(b, r) DEF Step
  <2> QED BY <2>1, 1 .. 0 = {}, Empty
<1>5. ASSUME NEW n \in Nat, P(n) PROVE P(n + 1)
  <2>1. SUFFICES ASSUME NEW b, NEW r, Fits(b, r), Integers(r), Size(r) = n + 1
                 PROVE  F(b, r) = Base(b) + SumOn(Terms(r), 1 .. n + 1)
    OBVIOUS
  <2>2. Step(b, r) BY <1>1, <2>1
  <2>3. d \in {0, 1} /\ Size(Rest(r)) = n /\ \A i \in 1 .. n : Item(Rest(r), i) = Item(r, i + d) BY <2>1, <2>2 DEF Step
  <2>4. PICK x \in 1 .. n + 1 : Pick(r) = Item(r, x) /\ x = IF d = 1 THEN 1 ELSE n + 1 BY <2>1, <2>2 DEF Step
  <2>5. Integers(Rest(r)) /\ \A i \in 1 .. n : Terms(Rest(r))[i] \in Int /\ Terms(Rest(r))[i] = Terms(r)[i + d]
    BY <1>2, <2>1, <2>3
  <2>6. SumOn(Terms(Rest(r)), 1 .. n) = SumOn(Terms(r), d + 1 .. d + n)
    <3>1. PICK k \in Nat : k = d BY <2>3
    <3>2. \A i \in 1 .. n : Terms(Rest(r))[i] \in Int /\ Terms(Rest(r))[i] = Terms(r)[i + k] BY <2>5, <3>1
    <3>3. SumOn(Terms(Rest(r)), 1 .. n) = SumOn(Terms(r), k + 1 .. k + n) BY <3>2, MovedInterval
    <3> QED BY <3>1, <3>3
  <2>7. Summable(Terms(r), 1 .. n + 1) BY <1>2, <2>1, FS_Interval DEF Summable
  <2>8. (1 .. n + 1) \ {x} = d + 1 .. d + n /\ Terms(r)[x] = t(Pick(r)) BY <1>2, <2>1, <2>3, <2>4
  <2>9. /\ SumOn(Terms(Rest(r)), 1 .. n) \in Int /\ t(Pick(r)) \in Int
        /\ SumOn(Terms(r), 1 .. n + 1) = t(Pick(r)) + SumOn(Terms(Rest(r)), 1 .. n)
    <3>1. /\ SumOn(Terms(r), (1 .. n + 1) \ {x}) \in Int /\ Terms(r)[x] \in Int
          /\ SumOn(Terms(r), 1 .. n + 1) = Terms(r)[x] + SumOn(Terms(r), (1 .. n + 1) \ {x})
      BY <2>7, Remove
    <3> QED BY <2>6, <2>8, <3>1
  <2>10. Fits(Next(b, r), Rest(r)) BY <2>1, <2>2, <2>9 DEF Step
  <2>11. F(Next(b, r), Rest(r)) = Base(Next(b, r)) + SumOn(Terms(Rest(r)), 1 .. n) BY <1>5, <2>3, <2>5, <2>10
  <2> QED BY <2>1, <2>2, <2>9, <2>11 DEF Step
<1>6. \A n \in Nat : P(n)
  <2> HIDE DEF P
  <2> QED BY <1>4, <1>5, NatInduction
<1>7. Fits(a, q) /\ Integers(q) BY <1>1
<1>8. Summable(Terms(q), 1 .. Size(q)) BY <1>3, <1>7
<1> QED BY <1>6, <1>7, <1>8 DEF IsSum, Summable

LEMMA UnionOfSet_proof ==
  ASSUME NEW Eq(_, _), NEW In(_, _), NEW F(_, _), NEW Base(_), NEW Next(_, _), NEW Pick(_), NEW t(_),
         NEW a, NEW S
  PROVE  (\A b : \A T : Eq(b, T)) =>
          ((\A b, T : IsFiniteSet(T) /\ In(b, T) /\ Eq(b, T) =>
              /\ T = {} => F(b, T) = Base(b)
              /\ T # {} => Pick(T) \in T
              /\ T # {} /\ IsFiniteSet(T \ {Pick(T)}) =>
                   /\ In(Next(b, T), T \ {Pick(T)})
                   /\ \A z : \A u \in BOOLEAN : (z \in F(Next(b, T), T \ {Pick(T)}) <=> z \in Base(Next(b, T)) \/ u)
                        => (z \in F(b, T) <=> z \in Base(b) \/ z \in t(Pick(T)) \/ u))
           => (IsFiniteSet(S) /\ In(a, S) => \A z : z \in F(a, S) <=> z \in Base(a) \/ \E i \in S : z \in t(i)))
<1> DEFINE Rest(T) == T \ {Pick(T)}
           Has(b, T, z, u) == z \in F(b, T) <=> z \in Base(b) \/ u
           Step(b, T) == \A z : \A u \in BOOLEAN :
                           Has(Next(b, T), Rest(T), z, u) => (z \in F(b, T) <=> z \in Base(b) \/ z \in t(Pick(T)) \/ u)
           P(T) == \A b, z : In(b, T) => Has(b, T, z, \E i \in T : z \in t(i))
<1>1. SUFFICES ASSUME \A b, T : IsFiniteSet(T) /\ In(b, T) =>
                        /\ T = {} => F(b, T) = Base(b)
                        /\ T # {} => Pick(T) \in T
                        /\ T # {} /\ IsFiniteSet(Rest(T)) => In(Next(b, T), Rest(T)) /\ Step(b, T),
                      IsFiniteSet(S)
               PROVE  P(S)
  OBVIOUS
<1> HIDE DEF Step
<1>2. ASSUME NEW T \in SUBSET S, \A U \in (SUBSET T) \ {T} : P(U) PROVE P(T)
  <2>1. SUFFICES ASSUME NEW b, NEW z, In(b, T) PROVE Has(b, T, z, \E i \in T : z \in t(i)) OBVIOUS
  <2>2. IsFiniteSet(T) /\ IsFiniteSet(Rest(T)) BY <1>1, FS_Subset
  <2>3. CASE T = {} BY <1>1, <2>1, <2>2, <2>3
  <2>4. CASE T # {}
    <3>1. Pick(T) \in T /\ In(Next(b, T), Rest(T)) /\ Step(b, T) BY <1>1, <2>1, <2>2, <2>4
    <3>2. P(Rest(T)) BY <1>2, <3>1, Rest(T) \in (SUBSET T) \ {T}
    <3>3. PICK u \in BOOLEAN : u <=> \E i \in Rest(T) : z \in t(i) OBVIOUS
    <3>4. Has(Next(b, T), Rest(T), z, u) BY <3>1, <3>2, <3>3
    <3>5. z \in F(b, T) <=> z \in Base(b) \/ z \in t(Pick(T)) \/ u BY <3>1, <3>4 DEF Step
    <3> QED BY <3>1, <3>3, <3>5
  <2> QED BY <2>3, <2>4
<1>3. IsFiniteSet(S) BY <1>1
<1> HIDE DEF P
<1> QED BY <1>2, <1>3, FS_WFInduction

LEMMA UnionOfList_proof ==
  ASSUME NEW Eq(_, _), NEW In(_, _), NEW F(_, _), NEW Base(_), NEW Next(_, _), NEW Pick(_), NEW t(_),
         NEW Size(_), NEW Item(_, _), NEW Rest(_), NEW d, NEW a, NEW q
  PROVE  (\A b : \A r : Eq(b, r)) =>
          ((\A b, r : In(b, r) /\ Size(r) \in Nat /\ Eq(b, r) =>
              /\ Size(r) = 0 => F(b, r) = Base(b)
              /\ Size(r) # 0 =>
                   /\ (d = 1 /\ Pick(r) = Item(r, 1)) \/ (d = 0 /\ Pick(r) = Item(r, Size(r)))
                   /\ Size(Rest(r)) = Size(r) - 1
                   /\ \A i \in 1 .. Size(r) - 1 : Item(Rest(r), i) = Item(r, i + d)
                   /\ In(Next(b, r), Rest(r))
                   /\ \A z : \A u \in BOOLEAN : (z \in F(Next(b, r), Rest(r)) <=> z \in Base(Next(b, r)) \/ u)
                        => (z \in F(b, r) <=> z \in Base(b) \/ z \in t(Pick(r)) \/ u))
           => (In(a, q) /\ Size(q) \in Nat
               => \A z : z \in F(a, q) <=> z \in Base(a) \/ \E i \in 1 .. Size(q) : z \in t(Item(q, i))))
<1> DEFINE Has(b, r, z, u) == z \in F(b, r) <=> z \in Base(b) \/ u
           Holds(r, n, z) == \E i \in 1 .. n : z \in t(Item(r, i))
           Step(b, r) ==
             /\ Size(r) = 0 => F(b, r) = Base(b)
             /\ Size(r) # 0 =>
                  /\ (d = 1 /\ Pick(r) = Item(r, 1)) \/ (d = 0 /\ Pick(r) = Item(r, Size(r)))
                  /\ Size(Rest(r)) = Size(r) - 1
                  /\ \A i \in 1 .. Size(r) - 1 : Item(Rest(r), i) = Item(r, i + d)
                  /\ In(Next(b, r), Rest(r))
                  /\ \A z : \A u \in BOOLEAN :
                       Has(Next(b, r), Rest(r), z, u) => (z \in F(b, r) <=> z \in Base(b) \/ z \in t(Pick(r)) \/ u)
           P(n) == \A b, r, z : In(b, r) /\ Size(r) = n => Has(b, r, z, Holds(r, n, z))
<1>1. SUFFICES ASSUME \A b, r : In(b, r) /\ Size(r) \in Nat => Step(b, r), In(a, q), Size(q) \in Nat, NEW y
               PROVE  Has(a, q, y, Holds(q, Size(q), y))
  OBVIOUS
<1> HIDE DEF Step, Holds
<1>2. P(0)
  <2>1. ASSUME NEW b, NEW r, In(b, r), Size(r) = 0 PROVE F(b, r) = Base(b) BY <1>1, <2>1, Step(b, r) DEF Step
  <2> QED BY <2>1 DEF Holds
<1>3. ASSUME NEW n \in Nat, P(n) PROVE P(n + 1)
  <2>1. SUFFICES ASSUME NEW b, NEW r, NEW z, In(b, r), Size(r) = n + 1 PROVE Has(b, r, z, Holds(r, n + 1, z)) OBVIOUS
  <2>2. Step(b, r) BY <1>1, <2>1
  <2>3. Size(Rest(r)) = n /\ In(Next(b, r), Rest(r)) BY <2>1, <2>2 DEF Step
  <2>4. PICK u \in BOOLEAN : u <=> Holds(Rest(r), n, z) OBVIOUS
  <2>5. Has(Next(b, r), Rest(r), z, u) BY <1>3, <2>3, <2>4
  <2>6. z \in F(b, r) <=> z \in Base(b) \/ z \in t(Pick(r)) \/ u BY <2>1, <2>2, <2>5 DEF Step
  <2>7. PICK k \in {0, 1} : Pick(r) = Item(r, IF k = 1 THEN 1 ELSE n + 1) /\ \A i \in 1 .. n : Item(Rest(r), i) = Item(r, i + k)
    BY <2>1, <2>2 DEF Step
  <2>8. ASSUME NEW i \in 1 .. n + 1, z \in t(Item(r, i)) PROVE z \in t(Pick(r)) \/ Holds(Rest(r), n, z)
    <3>1. i - k \in 1 .. n => z \in t(Item(Rest(r), i - k)) BY <2>7, <2>8
    <3> QED BY <2>7, <2>8, <3>1 DEF Holds
  <2>9. z \in t(Pick(r)) \/ Holds(Rest(r), n, z) => Holds(r, n + 1, z) BY <2>7 DEF Holds
  <2>10. Holds(r, n + 1, z) => z \in t(Pick(r)) \/ Holds(Rest(r), n, z) BY <2>8 DEF Holds
  <2> QED BY <2>4, <2>6, <2>9, <2>10
<1>4. \A n \in Nat : P(n)
  <2> HIDE DEF P
  <2> QED BY <1>2, <1>3, NatInduction
<1> QED BY <1>1, <1>4

LEMMA UnionConcatenated_proof ==
  ASSUME NEW t(_), NEW q, NEW r
  PROVE  q \in Seq({q[i] : i \in DOMAIN q}) /\ r \in Seq({r[i] : i \in DOMAIN r}) =>
           \A z : (\E i \in 1 .. Len(q \o r) : z \in t((q \o r)[i]))
                    <=> (\E i \in 1 .. Len(q) : z \in t(q[i])) \/ (\E i \in 1 .. Len(r) : z \in t(r[i]))
<1> HAVE q \in Seq({q[i] : i \in DOMAIN q}) /\ r \in Seq({r[i] : i \in DOMAIN r})
<1> TAKE z
<1>1. ASSUME NEW i \in 1 .. Len(r), z \in t(r[i]) PROVE \E j \in 1 .. Len(q \o r) : z \in t((q \o r)[j])
  <2> WITNESS i + Len(q) \in 1 .. Len(q \o r)
  <2> QED BY <1>1
<1>2. ASSUME NEW i \in 1 .. Len(q), z \in t(q[i]) PROVE \E j \in 1 .. Len(q \o r) : z \in t((q \o r)[j])
  <2> WITNESS i \in 1 .. Len(q \o r)
  <2> QED BY <1>2
<1>3. ASSUME NEW j \in 1 .. Len(q \o r), z \in t((q \o r)[j])
      PROVE  (\E i \in 1 .. Len(q) : z \in t(q[i])) \/ (\E i \in 1 .. Len(r) : z \in t(r[i]))
  BY <1>3
<1> QED BY <1>1, <1>2, <1>3

-----------------------------------------------------------------------------
LEMMA Open ==
  ASSUME NEW v, NEW a, NEW f, NEW S, IsSum(v, a, f, S)
  PROVE  Summable(f, S) /\ IsFiniteSet(S) /\ a \in Int /\ SumOn(f, S) \in Int /\ v = a + SumOn(f, S)
BY Integer DEF IsSum, Summable

LEMMA SumBounds_proof ==
  ASSUME NEW t(_), NEW v, NEW a, NEW S
  PROVE  IsSum(v, a, [i \in S |-> t(i)], S) =>
           /\ v \in Int
           /\ (\A i \in S : t(i) >= 0) => v >= a
           /\ (\A i \in S : t(i) = 0) => v = a
<1> DEFINE f == [i \in S |-> t(i)]
<1> HAVE IsSum(v, a, f, S)
<1>1. \A i \in S : f[i] = t(i) OBVIOUS
<1>2. Summable(f, S) /\ IsFiniteSet(S) /\ a \in Int /\ SumOn(f, S) \in Int /\ v = a + SumOn(f, S) BY Open
<1> HIDE DEF f
<1>3. ASSUME \A i \in S : f[i] >= 0 PROVE v >= a BY <1>2, <1>3, Positive
<1>4. ASSUME \A i \in S : f[i] = 0 PROVE v = a
  <2>1. SumOn(f, S) = 0 * Cardinality(S) BY <1>2, <1>4, Constant
  <2> QED BY <1>2, <2>1, FS_CardinalityType
<1> QED BY <1>1, <1>2, <1>3, <1>4

LEMMA SumOfEquals_proof ==
  ASSUME NEW t(_), NEW v, NEW a, NEW S, NEW c
  PROVE  IsSum(v, a, [i \in S |-> t(i)], S) =>
           (c \in Int /\ (\A i \in S : t(i) = c) => v = a + c * Cardinality(S))
<1> DEFINE f == [i \in S |-> t(i)]
<1> HAVE IsSum(v, a, f, S)
<1> HAVE c \in Int /\ \A i \in S : t(i) = c
<1>1. \A i \in S : f[i] = c OBVIOUS
<1> HIDE DEF f
<1> QED BY <1>1, Open, Constant

LEMMA Peel ==
  ASSUME NEW f, NEW S, NEW x, Summable(f, S)
  PROVE  /\ Summable(f, S \ {x}) /\ SumOn(f, S \ {x}) \in Int /\ (x \in S => f[x] \in Int)
         /\ SumOn(f, S) = (IF x \in S THEN f[x] ELSE 0) + SumOn(f, S \ {x})
<1>1. CASE x \in S BY <1>1, Remove
<1>2. CASE x \notin S BY <1>2, S \ {x} = S, Integer
<1> QED BY <1>1, <1>2

LEMMA PeelThree ==
  ASSUME NEW v, NEW a, NEW f, NEW S, NEW x, NEW y, NEW z, NEW U, IsSum(v, a, f, S), U = ((S \ {x}) \ {y}) \ {z}
  PROVE  \E p, q, r \in Int : /\ Summable(f, U) /\ SumOn(f, U) \in Int /\ a \in Int
                              /\ v = a + p + q + r + SumOn(f, U)
                              /\ p = IF x \in S THEN f[x] ELSE 0
                              /\ q = IF y \in S /\ y # x THEN f[y] ELSE 0
                              /\ r = IF z \in S /\ z # x /\ z # y THEN f[z] ELSE 0
<1>1. Summable(f, S) /\ a \in Int /\ v = a + SumOn(f, S) BY Open
<1>2. ASSUME NEW T, NEW e, Summable(f, T)
      PROVE  \E R : \E p \in Int : /\ R = T \ {e} /\ Summable(f, R) /\ SumOn(f, R) \in Int
                                   /\ SumOn(f, T) = p + SumOn(f, R) /\ p = IF e \in T THEN f[e] ELSE 0
  <2> (IF e \in T THEN f[e] ELSE 0) \in Int BY <1>2 DEF Summable
  <2> WITNESS T \ {e}
  <2> WITNESS (IF e \in T THEN f[e] ELSE 0) \in Int
  <2> QED BY ONLY <1>2, Peel
<1>3. PICK Q : \E p \in Int : /\ Q = S \ {x} /\ Summable(f, Q) /\ SumOn(f, Q) \in Int
                              /\ SumOn(f, S) = p + SumOn(f, Q) /\ p = IF x \in S THEN f[x] ELSE 0
  BY ONLY <1>1, <1>2
<1>4. PICK R : \E p \in Int : /\ R = Q \ {y} /\ Summable(f, R) /\ SumOn(f, R) \in Int
                              /\ SumOn(f, Q) = p + SumOn(f, R) /\ p = IF y \in Q THEN f[y] ELSE 0
  BY ONLY <1>3, <1>2
<1>5. PICK V : \E p \in Int : /\ V = R \ {z} /\ Summable(f, V) /\ SumOn(f, V) \in Int
                              /\ SumOn(f, R) = p + SumOn(f, V) /\ p = IF z \in R THEN f[z] ELSE 0
  BY ONLY <1>4, <1>2
<1>6. U = V BY <1>3, <1>4, <1>5
<1> QED BY ONLY <1>1, <1>3, <1>4, <1>5, <1>6

LEMMA SumChanged_proof ==
  ASSUME NEW t(_), NEW u(_), NEW v, NEW a, NEW S, NEW w, NEW b, NEW T, NEW x, NEW y, NEW z
  PROVE  IsSum(v, a, [i \in S |-> t(i)], S) => (IsSum(w, b, [i \in T |-> u(i)], T) =>
           (/\ \A i \in S : i = x \/ i = y \/ i = z \/ (i \in T /\ t(i) = u(i))
            /\ \A i \in T : i = x \/ i = y \/ i = z \/ i \in S
            => /\ v \in Int /\ w \in Int
               /\ \E tx, ty, tz, ux, uy, uz \in Int :
                    /\ w + a + tx + ty + tz = v + b + ux + uy + uz
                    /\ IF x \in S THEN tx = t(x) ELSE tx = 0
                    /\ IF x \in T THEN ux = u(x) ELSE ux = 0
                    /\ (ty = t(y) \/ y = x \/ y \notin S) /\ (ty = 0 \/ (y # x /\ y \in S))
                    /\ (uy = u(y) \/ y = x \/ y \notin T) /\ (uy = 0 \/ (y # x /\ y \in T))
                    /\ (tz = t(z) \/ z = x \/ z = y \/ z \notin S) /\ (tz = 0 \/ (z # x /\ z # y /\ z \in S))
                    /\ (uz = u(z) \/ z = x \/ z = y \/ z \notin T) /\ (uz = 0 \/ (z # x /\ z # y /\ z \in T))))
<1> DEFINE f == [i \in S |-> t(i)]
           g == [i \in T |-> u(i)]
<1> HAVE IsSum(v, a, f, S)
<1> HAVE IsSum(w, b, g, T)
<1>1. (\A i \in S : f[i] = t(i)) /\ (\A i \in T : g[i] = u(i)) OBVIOUS
<1> HIDE DEF f, g
<1> HAVE /\ \A i \in S : i = x \/ i = y \/ i = z \/ (i \in T /\ t(i) = u(i))
         /\ \A i \in T : i = x \/ i = y \/ i = z \/ i \in S
<1>2. PICK U \in {((S \ {x}) \ {y}) \ {z}} : U = ((T \ {x}) \ {y}) \ {z} /\ \A i \in U : f[i] = g[i] BY <1>1
<1>3. PICK p, q, r \in Int : /\ Summable(f, U) /\ SumOn(f, U) \in Int /\ a \in Int
                             /\ v = a + p + q + r + SumOn(f, U)
                             /\ p = IF x \in S THEN f[x] ELSE 0
                             /\ q = IF y \in S /\ y # x THEN f[y] ELSE 0
                             /\ r = IF z \in S /\ z # x /\ z # y THEN f[z] ELSE 0
  <2>1. IsSum(v, a, f, S) /\ U = ((S \ {x}) \ {y}) \ {z} OBVIOUS
  <2> QED BY ONLY <2>1, PeelThree
<1>4. PICK k, l, m \in Int : /\ Summable(g, U) /\ SumOn(g, U) \in Int /\ b \in Int
                             /\ w = b + k + l + m + SumOn(g, U)
                             /\ k = IF x \in T THEN g[x] ELSE 0
                             /\ l = IF y \in T /\ y # x THEN g[y] ELSE 0
                             /\ m = IF z \in T /\ z # x /\ z # y THEN g[z] ELSE 0
  <2>1. IsSum(w, b, g, T) /\ U = ((T \ {x}) \ {y}) \ {z} BY <1>2
  <2> QED BY ONLY <2>1, PeelThree
<1>5. SumOn(f, U) = SumOn(g, U) BY <1>2, <1>3, Equal
<1>6. v \in Int /\ w \in Int /\ w + a + p + q + r = v + b + k + l + m BY <1>3, <1>4, <1>5
<1> DEFINE Summands(tx, ty, tz, ux, uy, uz) ==
      /\ w + a + tx + ty + tz = v + b + ux + uy + uz
      /\ IF x \in S THEN tx = t(x) ELSE tx = 0
      /\ IF x \in T THEN ux = u(x) ELSE ux = 0
      /\ (ty = t(y) \/ y = x \/ y \notin S) /\ (ty = 0 \/ (y # x /\ y \in S))
      /\ (uy = u(y) \/ y = x \/ y \notin T) /\ (uy = 0 \/ (y # x /\ y \in T))
      /\ (tz = t(z) \/ z = x \/ z = y \/ z \notin S) /\ (tz = 0 \/ (z # x /\ z # y /\ z \in S))
      /\ (uz = u(z) \/ z = x \/ z = y \/ z \notin T) /\ (uz = 0 \/ (z # x /\ z # y /\ z \in T))
<1>7. Summands(p, q, r, k, l, m) BY <1>1, <1>3, <1>4, <1>6
<1>8. \E tx, ty, tz, ux, uy, uz \in Int : Summands(tx, ty, tz, ux, uy, uz)
  <2> HIDE DEF Summands
  <2> QED BY <1>7
<1> QED BY <1>6, <1>8

LEMMA SumDominated_proof ==
  ASSUME NEW t(_), NEW u(_), NEW v, NEW a, NEW S, NEW w, NEW b, NEW T
  PROVE  IsSum(v, a, [i \in S |-> t(i)], S) => (IsSum(w, b, [i \in T |-> u(i)], T) =>
           ((\A i \in S : i \in T /\ t(i) <= u(i)) /\ (\A i \in T : i \in S \/ u(i) >= 0) =>
              v \in Int /\ w \in Int /\ v + b <= w + a))
<1> DEFINE f == [i \in S |-> t(i)]
           g == [i \in T |-> u(i)]
<1> HAVE IsSum(v, a, f, S)
<1> HAVE IsSum(w, b, g, T)
<1> HAVE (\A i \in S : i \in T /\ t(i) <= u(i)) /\ (\A i \in T : i \in S \/ u(i) >= 0)
<1>1. S \in SUBSET T /\ (\A i \in S : f[i] <= g[i]) /\ (\A i \in T \ S : g[i] >= 0) OBVIOUS
<1>2. Summable(f, S) /\ a \in Int /\ SumOn(f, S) \in Int /\ v = a + SumOn(f, S) BY Open
<1>3. Summable(g, T) /\ b \in Int /\ w = b + SumOn(g, T) BY Open
<1> HIDE DEF f, g
<1>4. Summable(g, S) /\ SumOn(g, S) \in Int /\ Summable(g, T \ S) /\ SumOn(g, T \ S) \in Int BY <1>1, <1>3, Subset
<1>5. SumOn(g, T) = SumOn(g, S) + SumOn(g, T \ S) BY <1>1, <1>3, Split
<1>6. SumOn(f, S) <= SumOn(g, S) BY <1>1, <1>2, <1>4, Smaller
<1>7. SumOn(g, T \ S) >= 0 BY <1>1, <1>4, Positive
<1> QED BY <1>2, <1>3, <1>4, <1>5, <1>6, <1>7

LEMMA Parts ==
  ASSUME NEW v, NEW a, NEW f, NEW S, NEW w, NEW b, NEW g, NEW T, NEW z, NEW c, NEW h, NEW U,
         IsSum(v, a, f, S), IsSum(w, b, g, T), IsSum(z, c, h, U),
         S \subseteq U, \A i \in S : f[i] = h[i], SumOn(g, T) = SumOn(h, U \ S)
  PROVE  v \in Int /\ w \in Int /\ z = v + w + c - a - b
<1>1. Summable(f, S) /\ a \in Int /\ SumOn(f, S) \in Int /\ v = a + SumOn(f, S) BY Open
<1>2. b \in Int /\ SumOn(g, T) \in Int /\ w = b + SumOn(g, T) BY Open
<1>3. Summable(h, U) /\ c \in Int /\ z = c + SumOn(h, U) BY Open
<1>4. SumOn(h, U) = SumOn(h, S) + SumOn(h, U \ S) BY <1>3, Split
<1>5. SumOn(f, S) = SumOn(h, S) BY <1>1, Equal
<1> QED BY <1>1, <1>2, <1>3, <1>4, <1>5

LEMMA SumDivided_proof ==
  ASSUME NEW t(_), NEW u(_), NEW s(_), NEW v, NEW a, NEW S, NEW w, NEW b, NEW T, NEW z, NEW c, NEW U
  PROVE  IsSum(v, a, [i \in S |-> t(i)], S) => (IsSum(w, b, [i \in T |-> u(i)], T) =>
           (IsSum(z, c, [i \in U |-> s(i)], U) =>
             (/\ \A i \in S : i \in U /\ i \notin T /\ t(i) = s(i)
              /\ \A i \in T : i \in U /\ u(i) = s(i)
              /\ \A i \in U : i \in S \/ i \in T
              => v \in Int /\ w \in Int /\ z = v + w + c - a - b)))
<1> DEFINE f == [i \in S |-> t(i)]
           g == [i \in T |-> u(i)]
           h == [i \in U |-> s(i)]
<1>1. SUFFICES ASSUME IsSum(v, a, f, S), IsSum(w, b, g, T), IsSum(z, c, h, U),
                      S \subseteq U, T = U \ S, \A i \in S : f[i] = h[i], \A i \in T : g[i] = h[i]
               PROVE  v \in Int /\ w \in Int /\ z = v + w + c - a - b
  OBVIOUS
<1> HIDE DEF f, g, h
<1>2. Summable(g, T) BY <1>1, Open
<1>3. SumOn(g, T) = SumOn(h, T) BY <1>1, <1>2, Equal
<1> QED BY <1>1, <1>3, SumOn(g, T) = SumOn(h, U \ S), Parts

LEMMA SumConcatenated_proof ==
  ASSUME NEW t(_), NEW u(_), NEW s(_), NEW v, NEW a, NEW S, NEW w, NEW b, NEW T, NEW z, NEW c, NEW U, NEW m
  PROVE  IsSum(v, a, [i \in S |-> t(i)], S) => (IsSum(w, b, [i \in T |-> u(i)], T) =>
           (IsSum(z, c, [i \in U |-> s(i)], U) =>
             (/\ m \in Nat
              /\ \A i \in S : i \in 1 .. m /\ i \in U /\ t(i) = s(i)
              /\ \A i \in T : i \in Nat \ {0} /\ i + m \in U /\ u(i) = s(i + m)
              /\ \A i \in U : i \in Int /\ (i \in S \/ i - m \in T)
              => v \in Int /\ w \in Int /\ z = v + w + c - a - b)))
<1> DEFINE f == [i \in S |-> t(i)]
           g == [i \in T |-> u(i)]
           h == [i \in U |-> s(i)]
<1> HAVE IsSum(v, a, f, S)
<1> HAVE IsSum(w, b, g, T)
<1> HAVE IsSum(z, c, h, U)
<1>1. (\A i \in S : f[i] = t(i)) /\ (\A i \in T : g[i] = u(i)) /\ (\A i \in U : h[i] = s(i)) OBVIOUS
<1> HIDE DEF f, g, h
<1>2. SUFFICES ASSUME m \in Nat, \A i \in S : i \in 1 .. m /\ i \in U /\ t(i) = s(i),
                      \A i \in T : i \in Nat \ {0} /\ i + m \in U /\ u(i) = s(i + m),
                      \A i \in U : i \in Int /\ (i \in S \/ i - m \in T)
               PROVE  v \in Int /\ w \in Int /\ z = v + w + c - a - b
  OBVIOUS
<1>3. /\ S \subseteq U /\ T \in SUBSET Int /\ U \ S \in SUBSET Int /\ m \in Int
      /\ \A i \in S : f[i] = h[i]
      /\ \A i \in T : i + m \in U \ S /\ g[i] = h[i + m]
      /\ \A j \in U \ S : j - m \in T
  BY <1>1, <1>2
<1>4. Summable(g, T) /\ Summable(h, U) BY Open
<1>5. Summable(h, U \ S) BY <1>4, U \ S \in SUBSET U, Subset
<1>6. SumOn(g, T) = SumOn(h, U \ S) BY ONLY <1>3, <1>4, <1>5, Moved
<1>7. S \subseteq U /\ \A i \in S : f[i] = h[i] BY ONLY <1>3
<1> QED BY <1>6, <1>7, Parts

LEMMA SumAboveSummands_proof ==
  ASSUME NEW t(_), NEW v, NEW a, NEW S
  PROVE  IsSum(v, a, [i \in S |-> t(i)], S) =>
           ((\A i \in S : t(i) >= 0) => v \in Int /\ \A i \in S : a + t(i) <= v)
<1> DEFINE f == [i \in S |-> t(i)]
<1> HAVE IsSum(v, a, f, S)
<1>1. \A i \in S : f[i] = t(i) OBVIOUS
<1>2. Summable(f, S) /\ a \in Int /\ SumOn(f, S) \in Int /\ v = a + SumOn(f, S) BY Open
<1> HIDE DEF f
<1>3. ASSUME \A i \in S : f[i] >= 0, NEW x \in S PROVE a + f[x] <= v
  <2>1. Summable(f, S \ {x}) BY <1>2, Remove
  <2>2. SumOn(f, S \ {x}) >= 0 BY <1>3, <2>1, Positive
  <2> QED BY <1>2, <2>2, Remove
<1> QED BY <1>1, <1>2, <1>3

LEMMA SumShifted_proof ==
  ASSUME NEW t(_), NEW u(_), NEW v, NEW a, NEW S, NEW w, NEW b, NEW T
  PROVE  IsSum(v, a, [i \in S |-> t(i)], S) => (IsSum(w, b, [i \in T |-> u(i)], T) =>
           (/\ \A i \in T : i \in Nat \ {0} /\ i + 1 \in S /\ u(i) = t(i + 1)
            /\ \A i \in S : i \in Int /\ (i = 1 \/ i - 1 \in T)
            => /\ v \in Int /\ w \in Int
               /\ IF 1 \in S THEN v + b = w + a + t(1) ELSE v + b = w + a))
<1> DEFINE f == [i \in S |-> t(i)]
           g == [i \in T |-> u(i)]
<1> HAVE IsSum(v, a, f, S)
<1> HAVE IsSum(w, b, g, T)
<1>1. (\A i \in S : f[i] = t(i)) /\ (\A i \in T : g[i] = u(i)) OBVIOUS
<1> HIDE DEF f, g
<1>2. SUFFICES ASSUME \A i \in T : i \in Nat \ {0} /\ i + 1 \in S /\ u(i) = t(i + 1),
                      \A i \in S : i \in Int /\ (i = 1 \/ i - 1 \in T)
               PROVE  v \in Int /\ w \in Int /\ IF 1 \in S THEN v + b = w + a + t(1) ELSE v + b = w + a
  OBVIOUS
<1>3. /\ T \in SUBSET Int /\ S \ {1} \in SUBSET Int /\ 1 \in Int
      /\ \A i \in T : i + 1 \in S \ {1} /\ g[i] = f[i + 1]
      /\ \A j \in S \ {1} : j - 1 \in T
  BY <1>1, <1>2
<1>4. Summable(f, S) /\ a \in Int /\ v = a + SumOn(f, S) BY Open
<1>5. Summable(g, T) /\ b \in Int /\ w = b + SumOn(g, T) BY Open
<1>6. /\ Summable(f, S \ {1}) /\ SumOn(f, S \ {1}) \in Int /\ (1 \in S => f[1] \in Int)
      /\ SumOn(f, S) = (IF 1 \in S THEN f[1] ELSE 0) + SumOn(f, S \ {1})
  BY <1>4, Peel
<1>7. SumOn(g, T) = SumOn(f, S \ {1}) BY ONLY <1>3, <1>5, <1>6, Moved
<1> QED BY <1>1, <1>4, <1>5, <1>6, <1>7

LEMMA FiniteSubset_proof ==
  ASSUME NEW S, NEW T
  PROVE  IsFiniteSet(T) /\ S \subseteq T => IsFiniteSet(S)
BY FS_Subset

LEMMA FinitePairs_proof ==
  ASSUME NEW S, NEW T
  PROVE  IsFiniteSet(S) /\ IsFiniteSet(T) => IsFiniteSet(S \X T)
BY FS_Product

LEMMA FiniteByKeys_proof ==
  ASSUME NEW Key(_), NEW S, NEW T
  PROVE  IsFiniteSet(T) /\ (\A x \in S : Key(x) \in T) /\ (\A x, y \in S : Key(x) = Key(y) => x = y) => IsFiniteSet(S)
<1> HAVE IsFiniteSet(T) /\ (\A x \in S : Key(x) \in T) /\ (\A x, y \in S : Key(x) = Key(y) => x = y)
<1>1. [x \in S |-> Key(x)] \in Injection(S, T) BY DEF Injection, IsInjective
<1> QED BY <1>1, FS_Injection

LEMMA FiniteIfExtended_proof ==
  ASSUME NEW S, NEW T, NEW x, NEW y, NEW z
  PROVE  IsFiniteSet(S) /\ (\A i \in T : i = x \/ i = y \/ i = z \/ i \in S) => IsFiniteSet(T)
<1> HAVE IsFiniteSet(S) /\ (\A i \in T : i = x \/ i = y \/ i = z \/ i \in S)
<1>1. PICK P \in {S \cup {x}} : IsFiniteSet(P) BY FS_AddElement
<1>2. PICK Q \in {P \cup {y}} : IsFiniteSet(Q) BY <1>1, FS_AddElement
<1>3. PICK R \in {Q \cup {z}} : IsFiniteSet(R) BY <1>2, FS_AddElement
<1> QED BY <1>3, T \in SUBSET R, FS_Subset

LEMMA PickOfSingleton_proof ==
  ASSUME NEW e
  PROVE  (CHOOSE x \in {e} : TRUE) = e
OBVIOUS

LEMMA Chained_proof ==
  ASSUME NEW Condition, NEW Premises, NEW Sum, NEW Law
  PROVE  (Condition => Sum) => ((Premises => (Sum => Law)) => (Premises /\ Condition => Law))
OBVIOUS

LEMMA SumAdded_proof ==
  ASSUME NEW t(_), NEW u(_), NEW s(_), NEW v, NEW w, NEW z, NEW S
  PROVE  IsSum(v, 0, [i \in S |-> t(i)], S) => (IsSum(w, 0, [i \in S |-> u(i)], S) =>
           (IsSum(z, 0, [i \in S |-> s(i)], S) => ((\A i \in S : s(i) = t(i) + u(i)) => z = v + w)))
<1> DEFINE f == [i \in S |-> t(i)]
           g == [i \in S |-> u(i)]
           h == [i \in S |-> s(i)]
           P(T) == SumOn(h, T) = SumOn(f, T) + SumOn(g, T)
<1>1. SUFFICES ASSUME IsSum(v, 0, f, S), IsSum(w, 0, g, S), IsSum(z, 0, h, S), \A i \in S : h[i] = f[i] + g[i]
               PROVE  z = v + w
  OBVIOUS
<1> HIDE DEF f, g, h
<1>2. Summable(f, S) /\ Summable(g, S) /\ Summable(h, S) /\ IsFiniteSet(S) BY <1>1, Open
<1>3. ASSUME NEW T \in SUBSET S, \A U \in (SUBSET T) \ {T} : P(U) PROVE P(T)
  <2>1. CASE T = {} BY <2>1, Empty
  <2>2. ASSUME NEW x \in T PROVE P(T)
    <3>1. Summable(f, T) /\ Summable(g, T) /\ Summable(h, T) BY <1>2, Subset
    <3>2. P(T \ {x}) /\ h[x] = f[x] + g[x] BY <1>1, <1>3
    <3> QED BY <3>1, <3>2, Remove
  <2> QED BY <2>1, <2>2
<1>4. P(S)
  <2> HIDE DEF P
  <2> QED BY <1>2, <1>3, FS_WFInduction
<1> QED BY <1>1, <1>4, Open
=============================================================================
