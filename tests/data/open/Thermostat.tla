---- MODULE Thermostat ----
\* Several operators retune a thermostat's band under a mutex; the control loop reads it without the mutex.
EXTENDS Integers
CONSTANTS Operator, Nobody, Temp, Gap, MaxGen
ASSUME Nobody \notin Operator /\ Temp \subseteq Int /\ Gap \in Nat /\ MaxGen \in Nat
VARIABLES mutex, gen, low, high, op, want, loop, g, lo, hi
vars == <<mutex, gen, low, high, op, want, loop, g, lo, hi>>

Init == /\ mutex = Nobody /\ gen = 0 /\ low = 0 /\ high = Gap
        /\ op = [o \in Operator |-> "away"] /\ want = [o \in Operator |-> 0]
        /\ loop = "sleep" /\ g = 0 /\ lo = 0 /\ hi = 0

Go(o, from, to) == op[o] = from /\ op' = [op EXCEPT ![o] = to] /\ UNCHANGED <<loop, g, lo, hi>>
Lock(o) == /\ Go(o, "away", "locked") /\ mutex = Nobody /\ gen < MaxGen /\ mutex' = o
           /\ \E t \in Temp : want' = [want EXCEPT ![o] = t]
           /\ UNCHANGED <<gen, low, high>>
Enter(o) == Go(o, "locked", "setLow") /\ gen' = gen + 1 /\ UNCHANGED <<mutex, low, high, want>>
SetLow(o) == Go(o, "setLow", "setHigh") /\ low' = want[o] /\ UNCHANGED <<mutex, gen, high, want>>
SetHigh(o) == Go(o, "setHigh", "exit") /\ high' = want[o] + Gap /\ UNCHANGED <<mutex, gen, low, want>>
Exit(o) == Go(o, "exit", "unlock") /\ gen' = gen + 1 /\ UNCHANGED <<mutex, low, high, want>>
Unlock(o) == Go(o, "unlock", "away") /\ mutex' = Nobody /\ UNCHANGED <<gen, low, high, want>>

Step(from, to) == loop = from /\ loop' = to /\ UNCHANGED <<mutex, gen, low, high, op, want>>
Wake == Step("sleep", "getHigh") /\ g' = gen /\ UNCHANGED <<lo, hi>>
GetHigh == Step("getHigh", "getLow") /\ hi' = high /\ UNCHANGED <<g, lo>>
GetLow == Step("getLow", "verify") /\ lo' = low /\ UNCHANGED <<g, hi>>
Stable == g = gen /\ g % 2 # 1
Accept == Step("verify", "regulate") /\ Stable /\ UNCHANGED <<g, lo, hi>>
Retry == Step("verify", "sleep") /\ ~Stable /\ UNCHANGED <<g, lo, hi>>
Rest == Step("regulate", "sleep") /\ UNCHANGED <<g, lo, hi>>

Next == \/ \E o \in Operator : Lock(o) \/ Enter(o) \/ SetLow(o) \/ SetHigh(o) \/ Exit(o) \/ Unlock(o)
        \/ Wake \/ GetHigh \/ GetLow \/ Accept \/ Retry \/ Rest
Spec == Init /\ [][Next]_vars

OneOperator == \A a, b \in Operator : op[a] # "away" /\ op[b] # "away" => a = b
BandIsWide == loop = "regulate" => hi - lo >= Gap
====
