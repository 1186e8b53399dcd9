---- MODULE Opinion ----
EXTENDS Naturals, TLAPS
VARIABLE x
THEOREM Both == [](x >= 1) => <>(x >= 1) /\ [](1 <= x)
<1>1. [](x >= 1) => <>(x >= 1)
  BY PTL
\* For tlapm, the two spellings are different atoms.
<1>2. [](x >= 1) => [](1 <= x)
  BY PTL
<1> QED
  BY <1>1, <1>2, PTL
====
