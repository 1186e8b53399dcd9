----------------------- MODULE DifferentialEquations ------------------------
(* Solutions of ordinary differential equations, after Specifying Systems,   *)
(* section 11.4.                                                             *)
LOCAL INSTANCE Reals
LOCAL INSTANCE Sequences

LOCAL Positive == {r \in Real : r > 0}
LOCAL Between(a, b) == {r \in Real : a < r /\ r < b}
LOCAL Near(r, e) == Between(r - e, r + e)

(* df is the derivative of f, a function on real numbers. *)
LOCAL IsDerivative(df, f) ==
  /\ df \in [DOMAIN f -> Real]
  /\ \A r \in DOMAIN f : \A e \in Positive : \E d \in Positive :
       \A s \in Near(r, d) \ {r} : (f[s] - f[r]) / (s - r) \in Near(df[r], e)

(* The values of y and its derivatives at b.  InitVals are their values at a, *)
(* and D[<<r, y, y', y'', ...>>] = 0 at each r.                               *)
Integrate(D, a, b, InitVals) ==
  LET n == Len(InitVals)
      ys == CHOOSE y : \E e \in Positive :
              /\ y \in [0 .. n -> [Between(a - e, b + e) -> Real]]
              /\ \A i \in 1 .. n : IsDerivative(y[i], y[i - 1]) /\ y[i - 1][a] = InitVals[i]
              /\ \A r \in Between(a - e, b + e) :
                   D[<<r>> \o [i \in 1 .. n + 1 |-> y[i - 1][r]]] = 0
  IN  [i \in 1 .. n |-> ys[i - 1][b]]
=============================================================================
