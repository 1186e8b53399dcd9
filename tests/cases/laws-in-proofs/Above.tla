---- MODULE Above ----
EXTENDS Integers, Sequences
Above(q, n) == SelectSeq(q, LAMBDA x : x > n)
THEOREM OfNothing == \A n \in Int : Above(<<>>, n) = <<>>
BY DEF Above
THEOREM OfOneMore ==
  ASSUME NEW q \in Seq(Int), NEW e \in Int, NEW n \in Int
  PROVE  Above(Append(q, e), n) = IF e > n THEN Append(Above(q, n), e) ELSE Above(q, n)
BY DEF Above
====
