------------------------------- MODULE TLCExt -------------------------------
(* More operators of the model checker TLC, with their logical meaning.      *)
(* Values that exist only during a run (traces, registers, fingerprints) are *)
(* unspecified functions of the arguments.                                   *)
LOCAL INSTANCE TLC
LOCAL INSTANCE Integers

LOCAL Known(what) == (CHOOSE r : r[1] = what)[2]

AssertEq(a, b) == a = b
AssertError(err, exp) == Known(<<"AssertError", err, exp>>)

TLCGetOrDefault(key, defaultVal) == Known(<<"TLCGetOrDefault", key, defaultVal>>)
TLCGetAndSet(key, Op(_, _), val, defaultVal) == TLCGetOrDefault(key, defaultVal)

Trace == Known("Trace")
CounterExample == Known("CounterExample")
ToTrace(CE) == Known(<<"ToTrace", CE>>)

(* The model value with the name str. *)
TLCModelValue(str) == CHOOSE v : ToString(v) = str

TLCNoOp(val) == val
TLCCache(expression, closure) == expression
TLCDefer(expression) == TRUE
TLCFP(value) == CHOOSE i \in Int : TRUE
TLCEvalDefinition(definitionName) == Known(<<"TLCEvalDefinition", definitionName>>)

(* If exp is false, the user of the model checker decides how to continue. *)
PickSuccessor(exp) == IF exp THEN TRUE ELSE CHOOSE b \in BOOLEAN : TRUE
=============================================================================
