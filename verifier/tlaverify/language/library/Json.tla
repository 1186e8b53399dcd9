-------------------------------- MODULE Json --------------------------------
(* Values as JSON text and files.  In logic, the text is a string that is a    *)
(* function of the value, the content of a file is a function of its name, and *)
(* writing has no effect.                                                      *)
LOCAL Text(what) == (CHOOSE f \in [{what} -> STRING] : TRUE)[what]
LOCAL Content(file) == (CHOOSE r : r[1] = file)[2]

ToJson(value) == Text(<<"ToJson", value>>)
ToJsonArray(value) == Text(<<"ToJsonArray", value>>)
ToJsonObject(value) == Text(<<"ToJsonObject", value>>)

JsonSerialize(absoluteFilename, value) == TRUE
JsonDeserialize(absoluteFilename) == Content(<<"json", absoluteFilename>>)
ndJsonSerialize(absoluteFilename, value) == TRUE
ndJsonDeserialize(absoluteFilename) == Content(<<"ndjson", absoluteFilename>>)
=============================================================================
