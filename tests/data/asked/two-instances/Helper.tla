---- MODULE Helper ----
EXTENDS Integers
CONSTANT K
ASSUME K > 5
Twice == 2 * K
====
