---- MODULE LabelOutsideNew ----
\* A label must not take c out of its scope.
THEOREM Wrong == FALSE
<1>1. ASSUME NEW c, lab :: c = 0 PROVE TRUE OBVIOUS
<1>2. ASSUME ASSUME NEW c PROVE c = 0 PROVE TRUE OBVIOUS
<1>3. ASSUME ASSUME NEW c PROVE c # 0 PROVE TRUE OBVIOUS
<1>4. CASE <1>1!lab BY <1>4, <1>2!1
<1>5. CASE ~<1>1!lab BY <1>5, <1>3!1
<1> QED BY <1>4, <1>5
====
