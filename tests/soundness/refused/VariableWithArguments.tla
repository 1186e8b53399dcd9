---- MODULE VariableWithArguments ----
\* This is not TLA+.  As a variable, f(0)' would not depend on its argument.
THEOREM Wrong == ASSUME NEW VARIABLE f(_) PROVE f(0)' = f(1)' OBVIOUS
====
