"""Algorithms that have, together, all that PlusCal has."""

CALLS = r"""--algorithm Calls
variables total = 0, log = << >>, box = [i \in 1..3 |-> [a |-> 0, b |-> << "end", 1 >>]];
define
  Small(x) == /\ x < 3
              /\ \/ x = 0
                 \/ x > 0

  Far == \A x, y \in 1..2 : x # y
end define;
macro note(place, x) begin place := Append(place, x) end macro;
macro set(part, x) begin part := x || log := << >>; end macro;
macro spend(n, why) begin
  await /\ n > 0  /\ why
        /\ total + n < 9;
  set(total, n + total);
end macro;
procedure once(k = 1, j) variables mine = 0, other; begin
  a: mine := k;
     if Small(mine) then b: call twice(mine - 1); return;
     elsif k = 7 then call twice(k);
     else note(log, k + 1) end if;
  c: return;
end procedure;
procedure twice(k = 0) begin
  a: either note(log, "a \" b"); or call once(1, 2); goto b; or skip; end either;
  b: call twice(k - 1); return;
end procedure
fair+ process p \in 1..2 variables x \in {1, 2}, mine = 3; begin
  a:- while x > 0 do
        set(box[x].a, 4);
        with y \in 1..2, z = y do x := IF /\ y = 1
                                          /\ z = 1 THEN 0 ELSE z; end with;
     d: spend(IF /\ x = 1
                 /\ mine = 3 THEN 1
                             ELSE 2, x > 0);
     b: if total = 0 then c: call once(x, 1); else assert x \in {0, 1}; end if;
      end while;
end process;
process q = 3 variable x = 0; begin
  a: x := 1;
     x := 2;
     call twice(2);
     goto a;
end process;
end algorithm
"""

BRACES = r"""--algorithm Braces {
  variables x = 0, y = 0; (* a (* nested *) comment *)
  define { Sum == x + y }
  macro both(a, longer) {
    when /\ a = longer \/ a > longer   \* one
         /\ \/ longer > 1
            \/ a < 1;
    y := a || x := longer; }
  procedure P(v = 0) { start: x := v; return }
  { start: while (x < 3) {
      if (y = 0) { y := 1; x := x + 1 } else if (y = 2) goto end_; else { l: skip; m: y := 0 };
      either { x := 1; n: x := 2 } or { with (z \in {1}; t = 2) { y := z } } or print <<x, "y">>;
    };
    both(\/ x = 1
         \/ y = 1, 1);
    x := 5;
    end_: call P(x + 1);
    while (TRUE) { y := 1 || x := 2 };
    y := 3 || x := 4;
  }
}
"""

LOOPS = r"""--algorithm Loops {
  variables flag = [p \in {0, 1} |-> FALSE], last = 0;
  process (reader \in {0, 1}) variable seen = 0; {
    while (TRUE) {
      if (flag[self] /\ last # self) seen := last;
      else { flag[self] := ~flag[self] || flag[1 - self] := FALSE; last := self; }
    }
  }
  fair process (writer = "w") { while (TRUE) with (i \in {0, 1}) either flag[i] := TRUE; or last := i; }
}
"""
