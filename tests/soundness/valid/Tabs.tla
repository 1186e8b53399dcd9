---- MODULE Tabs ----
\* A tab in a string is one character, whatever its column.
THEOREM Vb01 == "a	b" = "a	b" OBVIOUS
THEOREM Vb02 == "a	b" = "a\tb" OBVIOUS
THEOREM Vb03 == "a	b" # "a      b" OBVIOUS
THEOREM Vb04 ==	"	" = "\t"	/\ "é	\"	" = "é\t\"\t" OBVIOUS
====
