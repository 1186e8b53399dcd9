-------------------------------- MODULE CSV ---------------------------------
(* Files of comma-separated values.  In logic, writing has no effect, and the *)
(* content of a file is a function of its name.                               *)
LOCAL INSTANCE Naturals
LOCAL INSTANCE Sequences

CSVWrite(template, val, file) == TRUE
CSVWriteRecord(record, delim, headers, file) == TRUE
CSVRead(columns, delimiter, file) == (CHOOSE r : r[1] = <<columns, delimiter, file>>)[2]
CSVRecords(file) == (CHOOSE f \in [{file} -> Nat] : TRUE)[file]
=============================================================================
