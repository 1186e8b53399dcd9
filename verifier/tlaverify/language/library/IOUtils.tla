------------------------------ MODULE IOUtils -------------------------------
(* Files, commands and the environment.  In logic, each result is an          *)
(* unspecified value of a known type, and a function of the arguments.        *)
LOCAL INSTANCE TLC
LOCAL INSTANCE Integers
LOCAL INSTANCE Sequences

LOCAL Answer(what, Kind) == (CHOOSE f \in [{what} -> Kind] : TRUE)[what]
LOCAL Content(what) == (CHOOSE r : r[1] = what)[2]
LOCAL Exit == [exitValue : Int, stdout : STRING, stderr : STRING]

IOSerialize(val, absoluteFilename, compress) == TRUE
IODeserialize(absoluteFilename, compressed) == Content(<<absoluteFilename, compressed>>)
Serialize(value, dest, options) == Answer(<<"Serialize", value, dest, options>>, Exit)
Deserialize(src, options) == Content(<<"Deserialize", src, options>>)

IOExec(command) == Answer(<<"IOExec", command>>, Exit)
IOEnvExec(env, command) == Answer(<<"IOEnvExec", env, command>>, Exit)
IOExecTemplate(commandTemplate, parameters) ==
  Answer(<<"IOExecTemplate", commandTemplate, parameters>>, Exit)
IOEnvExecTemplate(env, commandTemplate, parameters) ==
  Answer(<<"IOEnvExecTemplate", env, commandTemplate, parameters>>, Exit)

(* The environment variables, as a record of strings. *)
IOEnv == CHOOSE r \in UNION {[S -> STRING] : S \in SUBSET STRING} : TRUE

(* The number that a string represents, and the digits of n with leading zeros. *)
atoi(str) == CHOOSE i \in Int : ToString(i) = str
zeroPadN(n, width) == Answer(<<"zeroPadN", n, width>>, STRING)
=============================================================================
