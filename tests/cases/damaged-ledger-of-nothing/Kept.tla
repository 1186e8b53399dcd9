---- MODULE Kept ----
THEOREM Same == \A a : a = a OBVIOUS
====
