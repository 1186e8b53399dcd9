----------------------------- MODULE Sequences ------------------------------
(* Finite sequences.  A sequence of length n is a function with domain         *)
(* 1 .. n, so every tuple is a sequence.  The definitions state the meaning of *)
(* the built-in operators ("Specifying Systems", section 18.1).                *)
LOCAL INSTANCE Naturals

Seq(S) == UNION {[1 .. n -> S] : n \in Nat}

Len(s) == CHOOSE n \in Nat : DOMAIN s = 1 .. n

s \o t == [i \in 1 .. Len(s) + Len(t) |-> IF i \leq Len(s) THEN s[i] ELSE t[i - Len(s)]]

Append(s, e) == s \o <<e>>

Head(s) == s[1]

Tail(s) == CASE s # << >> -> [i \in 1 .. Len(s) - 1 |-> s[i + 1]]

(* The elements of s at the positions m .. n. *)
SubSeq(s, m, n) == [i \in 1 .. (1 + n) - m |-> s[(i + m) - 1]]

(* The elements of s that satisfy the test, in their order. *)
SelectSeq(s, Test(_)) ==
  LET selected[k \in 0 .. Len(s)] ==
        IF k = 0
        THEN << >>
        ELSE IF Test(s[k]) THEN Append(selected[k - 1], s[k]) ELSE selected[k - 1]
  IN  selected[Len(s)]
=============================================================================
