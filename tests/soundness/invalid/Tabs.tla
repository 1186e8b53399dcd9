---- MODULE Tabs ----
\* A tab in a string is one character, whatever its column.
THEOREM Tb01 == "a	b" # "a	b" OBVIOUS
THEOREM Tb02 == "a	b" # "a\tb" OBVIOUS
THEOREM Tb03 == "a	b" = "a      b" OBVIOUS
THEOREM Tb04 ==	"	" # "	" OBVIOUS
====
