--------- MODULE NaturalsInduction_proofs ---------
EXTENDS NaturalsInduction, TLAPS

THEOREM DownwardNatInduction_proof ==
  ASSUME NEW P(_),
         NEW m \in Nat,
         P(m),
         \A n \in 1 .. m : P(n) => P(n - 1)
  PROVE  P(0)
<1> DEFINE Q(n) == n <= m => P(m - n)
<1>1. Q(0) OBVIOUS
<1>2. ASSUME NEW n \in Nat, Q(n) PROVE Q(n + 1)
  <2> SUFFICES ASSUME n + 1 <= m PROVE P(m - (n + 1)) OBVIOUS
  <2> m - n \in 1 .. m /\ (m - n) - 1 = m - (n + 1) OBVIOUS
  <2> QED BY <1>2
<1> HIDE DEF Q
<1>3. Q(m) BY <1>1, <1>2, NatInduction
<1>4. m - m = 0 OBVIOUS
<1> QED BY <1>3, <1>4 DEF Q

THEOREM GeneralNatInduction_proof ==
  ASSUME NEW P(_),
         \A n \in Nat : (\A m \in 0 .. (n - 1) : P(m)) => P(n)
  PROVE  \A n \in Nat : P(n)
<1> DEFINE Q(n) == \A k \in 0 .. n : P(k)
<1>1. Q(0)
  <2> \A k \in 0 .. 0 : k = 0 OBVIOUS
  <2> QED OBVIOUS
<1>2. ASSUME NEW n \in Nat, Q(n) PROVE Q(n + 1)
  <2> P(n + 1) BY <1>2
  <2> \A k \in 0 .. n + 1 : k \in 0 .. n \/ k = n + 1 OBVIOUS
  <2> QED BY <1>2
<1> HIDE DEF Q
<1>3. \A n \in Nat : Q(n) BY <1>1, <1>2, NatInduction
<1> QED BY <1>3 DEF Q

THEOREM SmallestNatural_proof ==
  ASSUME NEW P(_),
         NEW n \in Nat,
         P(n)
  PROVE  \E m \in Nat : /\ P(m)
                        /\ \A k \in 0 .. m - 1 : ~ P(k)
<1> DEFINE Q(k) == ~P(k)
<1> SUFFICES ASSUME \A j \in Nat : P(j) => \E k \in 0 .. j - 1 : P(k) PROVE FALSE OBVIOUS
<1>1. \A j \in Nat : (\A k \in 0 .. j - 1 : Q(k)) => Q(j) OBVIOUS
<1> HIDE DEF Q
<1>2. \A j \in Nat : Q(j) BY <1>1, GeneralNatInduction
<1> QED BY <1>2 DEF Q

THEOREM RecursiveFcnOfNatType_proof ==
  ASSUME NEW f, NEW S, NEW Def(_, _),
         f = [n \in Nat |-> Def(f, n)],
         ASSUME NEW n \in Nat, NEW g, \A i \in 0 .. n - 1 : g[i] \in S
         PROVE  Def(g, n) \in S
  PROVE  f \in [Nat -> S]
<1> DEFINE P(n) == f[n] \in S
<1>1. ASSUME NEW n \in Nat, \A k \in 0 .. n - 1 : P(k) PROVE P(n)
  <2> Def(f, n) \in S BY <1>1
  <2> QED OBVIOUS
<1> HIDE DEF P
<1>2. \A n \in Nat : P(n) BY <1>1, GeneralNatInduction
<1> QED BY <1>2 DEF P

THEOREM RecursiveFcnOfNatUnique_proof ==
  ASSUME NEW Def(_, _), NEW f, NEW g,
         f = [n \in Nat |-> Def(f, n)],
         g = [n \in Nat |-> Def(g, n)],
         ASSUME NEW n \in Nat, NEW ff, NEW gg,
                \A i \in 0 .. (n - 1) : ff[i] = gg[i]
         PROVE  Def(ff, n) = Def(gg, n)
  PROVE  f = g
<1> DEFINE P(n) == f[n] = g[n]
<1>1. ASSUME NEW n \in Nat, \A k \in 0 .. n - 1 : P(k) PROVE P(n)
  <2> Def(f, n) = Def(g, n) BY <1>1
  <2> QED OBVIOUS
<1> HIDE DEF P
<1>2. \A n \in Nat : P(n) BY <1>1, GeneralNatInduction
<1> QED BY <1>2 DEF P

THEOREM NatInductiveDefType_proof ==
  ASSUME NEW Def(_, _), NEW S, NEW f, NEW f0 \in S,
         NatInductiveDefConclusion(f, f0, Def),
         f0 \in S,
         \A v \in S, n \in Nat \ {0} : Def(v, n) \in S
  PROVE  f \in [Nat -> S]
<1> DEFINE P(n) == f[n] \in S
<1>1. P(0) BY DEF NatInductiveDefConclusion
<1>2. ASSUME NEW n \in Nat, P(n) PROVE P(n + 1)
  <2> f[n + 1] = Def(f[(n + 1) - 1], n + 1) BY DEF NatInductiveDefConclusion
  <2> QED BY <1>2
<1> HIDE DEF P
<1>3. \A n \in Nat : P(n) BY <1>1, <1>2, NatInduction
<1> QED BY <1>3 DEF P, NatInductiveDefConclusion

THEOREM NatInductiveUnique_proof ==
  ASSUME NEW Def(_, _), NEW f, NEW g, NEW f0,
         NatInductiveDefConclusion(f, f0, Def),
         NatInductiveDefConclusion(g, f0, Def)
  PROVE  f = g
<1> DEFINE P(n) == f[n] = g[n]
<1>1. P(0) BY DEF NatInductiveDefConclusion
<1>2. ASSUME NEW n \in Nat, P(n) PROVE P(n + 1)
  <2> f[n + 1] = Def(f[(n + 1) - 1], n + 1) /\ g[n + 1] = Def(g[(n + 1) - 1], n + 1)
    BY DEF NatInductiveDefConclusion
  <2> QED BY <1>2
<1> HIDE DEF P
<1>3. \A n \in Nat : P(n) BY <1>1, <1>2, NatInduction
<1> QED BY <1>3 DEF P, NatInductiveDefConclusion

THEOREM FiniteNatInductiveDefType_proof ==
  ASSUME NEW S, NEW Def(_, _), NEW f, NEW c \in S, NEW m \in Nat, NEW n \in Nat,
         FiniteNatInductiveDefConclusion(f, c, Def, m, n),
         \A v \in S, i \in (m + 1) .. n : Def(v, i) \in S
  PROVE  f \in [m .. n -> S]
<1> DEFINE P(i) == i \in m .. n => f[i] \in S
<1>1. P(0) BY DEF FiniteNatInductiveDefConclusion
<1>2. ASSUME NEW i \in Nat, P(i) PROVE P(i + 1)
  <2> SUFFICES ASSUME i + 1 \in m .. n PROVE f[i + 1] \in S OBVIOUS
  <2>1. CASE i + 1 = m BY <2>1 DEF FiniteNatInductiveDefConclusion
  <2>2. CASE i + 1 # m
    <3> f[i + 1] = Def(f[(i + 1) - 1], i + 1) BY <2>2 DEF FiniteNatInductiveDefConclusion
    <3> QED BY <1>2, <2>2
  <2> QED BY <2>1, <2>2
<1> HIDE DEF P
<1>3. \A i \in Nat : P(i) BY <1>1, <1>2, NatInduction
<1> QED BY <1>3 DEF P, FiniteNatInductiveDefConclusion

THEOREM FiniteNatInductiveUnique_proof ==
  ASSUME NEW Def(_, _), NEW f, NEW g, NEW c, NEW m \in Nat, NEW n \in Nat,
         FiniteNatInductiveDefConclusion(f, c, Def, m, n),
         FiniteNatInductiveDefConclusion(g, c, Def, m, n)
  PROVE  f = g
<1> DEFINE P(i) == i \in m .. n => f[i] = g[i]
<1>1. P(0) BY DEF FiniteNatInductiveDefConclusion
<1>2. ASSUME NEW i \in Nat, P(i) PROVE P(i + 1)
  <2> SUFFICES ASSUME i + 1 \in m .. n PROVE f[i + 1] = g[i + 1] OBVIOUS
  <2>1. CASE i + 1 = m BY <2>1 DEF FiniteNatInductiveDefConclusion
  <2>2. CASE i + 1 # m
    <3> f[i + 1] = Def(f[(i + 1) - 1], i + 1) /\ g[i + 1] = Def(g[(i + 1) - 1], i + 1)
      BY <2>2 DEF FiniteNatInductiveDefConclusion
    <3> QED BY <1>2, <2>2
  <2> QED BY <2>1, <2>2
<1> HIDE DEF P
<1>3. \A i \in Nat : P(i) BY <1>1, <1>2, NatInduction
<1> QED BY <1>3 DEF P, FiniteNatInductiveDefConclusion

THEOREM NatInductiveDef_proof ==
  ASSUME NEW Def(_, _), NEW f, NEW f0,
         NatInductiveDefHypothesis(f, f0, Def)
  PROVE  NatInductiveDefConclusion(f, f0, Def)
<1> DEFINE Upto(g, n) == g = [i \in 0 .. n |-> IF i = 0 THEN f0 ELSE Def(g[i - 1], i)]
           P(n) == \E g : Upto(g, n)
<1>1. P(0)
  <2> Upto([i \in 0 .. 0 |-> f0], 0) OBVIOUS
  <2> QED OBVIOUS
<1>2. ASSUME NEW n \in Nat, P(n) PROVE P(n + 1)
  <2>1. PICK g : Upto(g, n) BY <1>2
  <2> DEFINE h == [i \in 0 .. n + 1 |-> IF i = n + 1 THEN Def(g[n], n + 1) ELSE g[i]]
  <2>2. ASSUME NEW i \in 0 .. n + 1 PROVE h[i] = IF i = 0 THEN f0 ELSE Def(h[i - 1], i)
    <3>1. CASE i = 0 BY <2>1, <3>1
    <3>2. CASE i = n + 1 BY <3>2
    <3>3. CASE i # 0 /\ i # n + 1 BY <2>1, <3>3
    <3> QED BY <3>1, <3>2, <3>3
  <2>3. Upto(h, n + 1) BY <2>2
  <2> QED BY <2>3
<1> HIDE DEF P
<1>3. \A n \in Nat : P(n) BY <1>1, <1>2, NatInduction
<1> DEFINE G(n) == CHOOSE g : Upto(g, n)
<1>4. \A n \in Nat : Upto(G(n), n) BY <1>3 DEF P
<1> HIDE DEF G
<1>5. \A n \in Nat : G(n)[0] = f0 BY <1>4
<1>6. \A n \in Nat : \A i \in 1 .. n : G(n)[i] = Def(G(n)[i - 1], i) BY <1>4
<1> DEFINE Q(i) == \A n \in Nat : i <= n => G(n)[i] = G(i)[i]
<1>7. Q(0) BY <1>5
<1>8. ASSUME NEW i \in Nat, Q(i) PROVE Q(i + 1)
  <2> SUFFICES ASSUME NEW n \in Nat, i + 1 <= n PROVE G(n)[i + 1] = G(i + 1)[i + 1] OBVIOUS
  <2>1. G(n)[i + 1] = Def(G(n)[i], i + 1) /\ G(i + 1)[i + 1] = Def(G(i + 1)[i], i + 1) BY <1>6
  <2>2. G(n)[i] = G(i)[i] /\ G(i + 1)[i] = G(i)[i] BY <1>8
  <2> QED BY <2>1, <2>2
<1> HIDE DEF Q
<1>9. \A i \in Nat : Q(i) BY <1>7, <1>8, NatInduction
<1> DEFINE h == [n \in Nat |-> G(n)[n]]
<1>10. ASSUME NEW n \in Nat PROVE h[n] = IF n = 0 THEN f0 ELSE Def(h[n - 1], n)
  <2>1. CASE n = 0 BY <1>5, <2>1
  <2>2. CASE n # 0
    <3> n - 1 \in Nat /\ G(n)[n - 1] = G(n - 1)[n - 1] BY <1>9, <2>2 DEF Q
    <3> G(n)[n] = Def(G(n)[n - 1], n) BY <1>6, <2>2
    <3> QED BY <2>2
  <2> QED BY <2>1, <2>2
<1>11. h = [i \in Nat |-> IF i = 0 THEN f0 ELSE Def(h[i - 1], i)] BY <1>10
<1> HIDE DEF h
<1> QED BY <1>11 DEF NatInductiveDefHypothesis, NatInductiveDefConclusion

THEOREM FiniteNatInductiveDef_proof ==
  ASSUME NEW Def(_, _), NEW f, NEW c, NEW m \in Nat, NEW n \in Nat,
         FiniteNatInductiveDefHypothesis(f, c, Def, m, n)
  PROVE  FiniteNatInductiveDefConclusion(f, c, Def, m, n)
<1> DEFINE Upto(g, k) == g = [i \in m .. k |-> IF i = m THEN c ELSE Def(g[i - 1], i)]
           P(k) == \E g : Upto(g, k)
<1>1. ASSUME NEW k \in Nat, k < m PROVE P(k)
  <2> m .. k = {} BY <1>1
  <2> DEFINE e == [i \in m .. k |-> c]
  <2> Upto(e, k) OBVIOUS
  <2> HIDE DEF e
  <2> QED OBVIOUS
<1>2. P(0)
  <2>1. CASE m = 0
    <3> Upto([i \in 0 .. 0 |-> c], 0) BY <2>1
    <3> QED OBVIOUS
  <2> QED BY <1>1, <2>1
<1>3. ASSUME NEW k \in Nat, P(k) PROVE P(k + 1)
  <2>1. CASE k + 1 < m BY <1>1, <2>1
  <2>2. CASE k + 1 = m
    <3> Upto([i \in m .. m |-> c], k + 1) BY <2>2
    <3> QED OBVIOUS
  <2>3. CASE k + 1 > m
    <3>1. PICK g : Upto(g, k) BY <1>3
    <3> DEFINE h == [i \in m .. k + 1 |-> IF i = k + 1 THEN Def(g[k], k + 1) ELSE g[i]]
    <3>2. ASSUME NEW i \in m .. k + 1 PROVE h[i] = IF i = m THEN c ELSE Def(h[i - 1], i)
      <4>1. CASE i = m BY <2>3, <3>1, <4>1
      <4>2. CASE i = k + 1 BY <2>3, <4>2
      <4>3. CASE i # m /\ i # k + 1 BY <3>1, <4>3
      <4> QED BY <4>1, <4>2, <4>3
    <3>3. Upto(h, k + 1) BY <3>2
    <3> QED BY <3>3
  <2> QED BY <2>1, <2>2, <2>3
<1> HIDE DEF P
<1>4. \A k \in Nat : P(k) BY <1>2, <1>3, NatInduction
<1>5. PICK g : Upto(g, n) BY <1>4 DEF P
<1> QED BY <1>5 DEF FiniteNatInductiveDefHypothesis, FiniteNatInductiveDefConclusion

THEOREM RecursiveFcnOfNat_proof ==
  ASSUME NEW Def(_, _),
         ASSUME NEW n \in Nat, NEW g, NEW h,
                \A i \in 0 .. (n - 1) : g[i] = h[i]
         PROVE  Def(g, n) = Def(h, n)
  PROVE  LET f[n \in Nat] == Def(f, n)
         IN  f = [n \in Nat |-> Def(f, n)]
<1> DEFINE Below(g, n) == \A i \in 0 .. n - 1 : g[i] = Def(g, i)
           P(n) == \E g : Below(g, n)
<1>1. P(0) OBVIOUS
<1>2. ASSUME NEW n \in Nat, P(n) PROVE P(n + 1)
  <2>1. PICK g : Below(g, n) BY <1>2
  <2> DEFINE h == [i \in Nat |-> IF i = n THEN Def(g, n) ELSE g[i]]
  <2>2. \A i \in 0 .. n - 1 : h[i] = g[i] OBVIOUS
  <2>3. h[n] = Def(g, n) OBVIOUS
  <2> HIDE DEF h
  <2>4. ASSUME NEW i \in 0 .. n PROVE Def(h, i) = Def(g, i)
    <3> \A j \in 0 .. i - 1 : h[j] = g[j] BY <2>2
    <3> QED OBVIOUS
  <2>5. Below(h, n + 1) BY <2>1, <2>2, <2>3, <2>4
  <2> QED BY <2>5
<1> HIDE DEF P
<1>3. \A n \in Nat : P(n) BY <1>1, <1>2, NatInduction
<1> DEFINE G(n) == CHOOSE g : Below(g, n)
<1>4. \A n \in Nat : Below(G(n), n) BY <1>3 DEF P
<1> HIDE DEF G
<1> DEFINE Q(i) == \A n \in Nat : i < n => G(n)[i] = G(i + 1)[i]
<1>5. ASSUME NEW i \in Nat, \A j \in 0 .. i - 1 : Q(j) PROVE Q(i)
  <2> SUFFICES ASSUME NEW n \in Nat, i < n PROVE G(n)[i] = G(i + 1)[i] OBVIOUS
  <2>1. \A j \in 0 .. i - 1 : G(n)[j] = G(i + 1)[j] BY <1>5
  <2>2. Def(G(n), i) = Def(G(i + 1), i) BY <2>1
  <2> QED BY <1>4, <2>2
<1> HIDE DEF Q
<1>6. \A i \in Nat : Q(i) BY <1>5, GeneralNatInduction
<1> DEFINE h == [n \in Nat |-> G(n + 1)[n]]
<1>7. ASSUME NEW n \in Nat PROVE h[n] = Def(h, n)
  <2>1. \A i \in 0 .. n - 1 : h[i] = G(n + 1)[i] BY <1>6 DEF Q
  <2> HIDE DEF h
  <2>2. Def(h, n) = Def(G(n + 1), n) BY <2>1
  <2>3. G(n + 1)[n] = Def(G(n + 1), n) BY <1>4
  <2> QED BY <2>2, <2>3 DEF h
<1>8. h = [n \in Nat |-> Def(h, n)] BY <1>7
<1> HIDE DEF h
<1> QED BY <1>8

========================================
