"""Each flag, setting, pattern and PlusCal option takes effect or is refused."""

import pytest


@pytest.mark.parametrize(
    ("case", "command", "code", "words"),
    [
        ("03", "check Pump_fast.cfg", 10, "NoSpill"),
        ("03", 'check Pump.cfg --set Mode="fast"', 10, "NoSpill"),
        ("03", "check Pump.cfg --set Mode=fast --set Mode=slow", 2, "two values"),
        ("03", "check Pump.cfg --env A=1 --env A=2", 2, "two values"),
        ("04", "check Stairs.cfg", 10, "deadlock"),
        ("04", "check Stairs.cfg -p Typed", 0, ""),
        ("04", "check Stairs.cfg --no-deadlock -j 1 --jobs=1", 0, ""),
        ("04", "check bugs", 10, "Typed"),
        ("04", "check Stairs.cfg --expect-violation Typed --expect-violation Low", 2, "given twice"),
        ("04", "check Stairs.tla --config bugs/Broken.cfg --config=Stairs.cfg", 2, "given twice"),
        ("04", "check --list Stairs.tla -k a -k b", 2, "given twice"),
        ("04", "check Stairs.cfg -p deadlock --no-deadlock", 2, "switched off"),
        ("04", "check Stairs.cfg --expect-violation=", 2, "name of a check"),
        ("04", "check Stairs.cfg --data none", 2, "no such folder"),
        ("04", "check Stairs.cfg --simulate --confirm", 2, "about proofs"),
        ("04", "ledger check --recheck 5%", 2, "tests the cache"),
        ("04", "infer Stairs.tla -x", 2, "no effect"),
        ("04", "eval 1 Stairs.tla --expect-violation Low", 2, "no effect"),
        ("09", "check Jump.tla", 4, "no label again"),
        ("09", "check Shadow.tla", 4, "count is declared twice"),
        ("09", "check Spin.tla", 10, "Termination"),
        ("10", "check Push.tla", 10, "its own stack"),
        ("10", "check Wallets.tla", 10, "the set of one of them"),
        ("10", "check Capture.tla", 10, "replaces n in Roll"),
        ("10", "check Second.tla", 0, "two algorithms"),
    ],
)
def test_commands(folder, case: str, command: str, code: int, words: str) -> None:
    folder.copy(f"wrong/{case}-*")
    assert folder.verify(command) == code, folder.output
    assert words in folder.output


@pytest.mark.parametrize(
    ("old", "new", "value"),
    [
        ("C = FALSE", "true", "TRUE"),
        ('C = {{"a"}}', "{{b}, {}}", '{{}, {"b"}}'),
        ("C <- Fast", "slow", '"slow"'),
        ("C = {a}", "{a, fast}", "{a, fast}"),
        ("C = 1", "two", ""),
        ("C = FALSE", "1", ""),
        ("C = a", '"a"', ""),
        ("C = {a}", "a", ""),
        ('C = "a"', "Fast", ""),
        ("C = {}", "{fast}", ""),
        ("", "fast", ""),
        ("", "true", ""),
    ],
)
def test_set_keeps_the_kind(folder, old: str, new: str, value: str) -> None:
    folder.module("M", 'CONSTANT C\nFast == "fast"', f"CONSTANT {old}")
    assert folder.verify(f"eval C M.tla --set 'C={new}'") == (0 if value else 4)
    assert folder.output == value or (not value and "cannot set C" in folder.output)


@pytest.mark.parametrize(
    ("old", "new", "words"),
    [
        ("bugs/**", "bgus/**", "matches no configuration"),
        ("*.cfg", "*.tla", "matches no configuration"),
        ("Stairs.cfg", "Stairs.tla", "is no configuration"),
        ("Stairs.cfg", "Stars.cfg", "there is no file"),
        ('["Typed"]', "[]", "names no check"),
        ("[[models]]", "[[model]]", "no setting model"),
    ],
)
def test_idle_settings_are_refused_from_any_folder(folder, old: str, new: str, words: str) -> None:
    folder.copy("wrong/04-*", "project")
    folder.edit("project/tlaverify.toml", old, new)
    assert folder.verify("check project/bugs") in (2, 4)
    assert words in folder.output


SET = "process (P \\in 1..2)"


@pytest.mark.parametrize(
    ("options", "algorithm", "code", "words"),
    [
        ("-termnation", "{a: skip}", 4, "no option termnation"),
        ("-wf -sf", "{a: skip}", 4, "exclude each other"),
        ("-labelRoot", "{a: skip}", 4, "needs one valid value"),
        ("-label) PlusCal options (-wf", "{a: skip}", 4, "another list"),
        ("-termination", "{a: skip}", 0, "Termination"),
        ("-termination -nocfg", "{a: goto a}", 0, "does not check Termination"),
        ("-termination", "{a: while (TRUE) skip}", 0, "does not check Termination"),
        ("", "procedure f(x) {a: return} {b: call f(1)}", 4, "declared twice"),
        ("", "procedure f() {a: return} {b: call f(); goto a}", 4, "no label a"),
        ("", "{a: either x := 1}", 4, "has no or"),
        ("", SET + " variable pc = 0; {a: skip}", 4, "reserved"),
        ("", SET + " variable y = 0; {a: skip} process (Q = 3) {b: y := 1}", 0, "no entry for Q"),
        ("", SET + " variables y \\in 0..1, z \\in {y}; {a: x := 5 * (y - z)}", 0, "set of one of them"),
        ("", "process (Q = 1) variable stack = 0; {a: stack := 2; x := stack}", 10, "its own stack"),
        ("", "y = 0; macro m() {x := 2} macro k(x) {m()} {a: k(y)}", 10, "replaces x in m"),
        ("", "macro m() {x := n} macro k(n) {m()} {a: k(2)}", 10, "the translation replaces n"),
        ("", "macro m(n) {with (n \\in 1..2) x := n} {a: m(1)}", 4, "is a parameter"),
        ("", "macro m(v) {with (n = 0) x := v} {a: with (n = 2) m(n)}", 4, "error[redefinition]"),
        ("", "f = <<0, 0>>; macro m(v) {with (x = 2) v := 7} {a: m(f[x])}", 4, "error[redefinition]"),
        ("", "f = <<0, 0>>; macro m(v) {with (x = 2) f[v] := 7} {a: m(x)}", 4, "error[redefinition]"),
        ("", r"macro m(n) {assert \E n \in {5} : x = 5} {a: m(x)}", 4, "error[redefinition]"),
        ("", r"macro m(n) {assert \E n \in {0} : \E k \in {5} : n = 5} {a: m(k)}", 4, "error[redefinition]"),
        (
            "",
            "macro i(v) {with (n = 2) x := n - v} macro m(n) {i(n)} {a: m(1); assert x = 1}",
            0,
            "replaces n",
        ),
        (
            "",
            "macro i(v) {with (n = 2) x := n - v} macro m(n) {i(n)} {a: with (n = 0) m(n + 0)}",
            4,
            "error[redefinition]",
        ),
        (
            "",
            r"macro i(v) {assert \E x \in {5} : v = 5} macro m(x) {i(x)} {a: m(x + 0)}",
            4,
            "error[redefinition]",
        ),
        (
            "",
            r"macro m(op, v) {assert \E x \in {5} : {5} \in op {v}} {a: m(SUBSET, x)}",
            4,
            "error[redefinition]",
        ),
        ("", r"macro i() {with (n \in {1, 2}) skip} macro m(n) {i(); x := n} {a: m(1)}", 0, ""),
        ("", r"macro m(test) {with (n \in 0..5) {await test; x := n}} {a: m(n < 2)}", 0, ""),
        (
            "",
            r"process (P = 1) variable t = 0; {a: with (t \in {5}) x := t}"
            " process (Q = 2) variable t = 0; {b: skip}",
            4,
            "error[redefinition]",
        ),
        ("", "macro m(v) {with (x = 5) assert v = 5} {a: m(x)}", 4, "error[redefinition]"),
        ("", r"macro m(n, v) {assert \E n \in {5} : v = 5} {a: m(x, x)}", 4, "error[redefinition]"),
        ("", "macro m(v) {await \\E n \\in {0} : v >= n} {a: with (n = 2) m(n)}", 4, "error[redefinition]"),
        (
            "",
            "macro m(v) {await \\E n \\in {0} : v >= n} {a: with (n = 2) m(0 + n)}",
            4,
            "error[redefinition]",
        ),
        (
            "",
            r"macro m(v) {await \E <<n, j>> \in {} : v = 0} {a: with (n = 2) m(n)}",
            4,
            "error[redefinition]",
        ),
        (
            "",
            r"macro m(v) {await LET F(n) == v IN F(0) = 0} {a: with (n = 2) m(n)}",
            4,
            "error[redefinition]",
        ),
        ("", r"macro m(v) {await \E j, n \in {0} : v = 0} {a: with (n = 2) m(n)}", 4, "error[redefinition]"),
        ("", r"macro m(v) {await {n \in {0} : v = 0} # {}} {a: with (n = 2) m(n)}", 4, "error[redefinition]"),
        ("", r"macro m(v) {await {v : n \in {0}} = {0}} {a: with (n = 2) m(n)}", 4, "error[redefinition]"),
        ("", r"macro m(v) {await [n \in {0} |-> v][0] = 0} {a: with (n = 2) m(n)}", 4, "error[redefinition]"),
        (
            "",
            r"macro m(v) {await \exists n \in {0} : v} {a: with (n = 2) m((\E n : TRUE) /\ n = 0)}",
            4,
            "error[redefinition]",
        ),
        (
            "",
            "macro m(v) {await \\E n \\in {0} : v[2]} {a: with (n = 2) m(<<1, n \\in {0}>>)}",
            4,
            "error[redefinition]",
        ),
    ],
)
def test_pluscal(folder, options: str, algorithm: str, code: int, words: str) -> None:
    text = f"(* PlusCal options ({options})\n--algorithm M {{ variables x = 0; {algorithm} }} *)\n"
    folder.module("M", text + "Small == x \\in 0..1", "SPECIFICATION Spec INVARIANT Small")
    assert folder.verify("check M.cfg") == code, folder.output
    assert words in folder.output


@pytest.mark.parametrize(
    ("body", "code"),
    [
        ("∃ n ∈ {0} : v = 0", 4),
        (r"{v : n \in CHOOSE s \in {{0}} : TRUE} = {0}", 4),
        ("LET n ++ j == v IN 0 ++ 0 = 0", 4),
        (r"LET f[n \in {0}] == v IN f[0] = 0", 4),
        ("LET n == 0 IN v = 0", 4),
        (r"\E n \in {0} : v op 1", 4),
        (r"LET f[j \in 1..n] == j IN f[1] op v", 0),
        ("LET F(n) == n  k == v IN F(k) = 2", 4),  # nothing is captured, but SANY refuses it, too
        ("LET F(j) == j  k == v IN F(k) = 2", 0),
        (r"\A n \in {v} : n = 2", 4),
        (r"\A j \in {v} : j = 2", 0),
    ],
)
def test_a_macro_is_refused_only_if_it_binds_a_name_of_the_caller(folder, body: str, code: int) -> None:
    algorithm = "macro m(v, op) {x := IF " + body + " THEN 1 ELSE 2} {a: with (n = 2) m(n, <)}"
    test_pluscal(folder, "", algorithm, code, "error[redefinition]" if code else "")
