"""``python -m bench random_models DIR COUNT``: write small random TLC models, one folder for each.

Their invariants are mostly easy to prove, and the trouble lies elsewhere: in an assertion, an undefined
value, a replacement, an instance, a constraint, a VIEW or a SYMMETRY.  ``bench/against_tlc.py`` compares the
verdicts with TLC's, and ``tests/unit/models`` those of the commands with each other.
"""

import argparse
from collections.abc import Callable
from dataclasses import dataclass, field
from pathlib import Path
from random import Random
from typing import Final

_OPERATORS: Final = r"""Top == 2
Table == <<1, 2, 0>>
Share == [n \in 0..4 |-> 4 \div n]
Either(c, a, b) == IF c THEN a ELSE b
RECURSIVE Sum(_, _)
Sum(s, first) == IF s = <<>> THEN 0 ELSE first + Sum(Tail(s), Head(Tail(s)))"""


@dataclass
class Draft:
    """A model under construction.  The counter x is well-behaved; y takes whatever the hazards compute."""

    chance: Random
    constants: list[str] = field(default_factory=lambda: ["N"])
    assumptions: list[str] = field(default_factory=lambda: ["ASSUME N \\in Nat"])
    initial: dict[str, str] = field(default_factory=lambda: {"x": "x = 0", "y": "y = 0"})
    guards: list[str] = field(default_factory=list)
    late_guards: list[str] = field(default_factory=list)
    updates: dict[str, str] = field(default_factory=lambda: {"y": "y' = x"})
    bound: str = "N"
    definitions: list[str] = field(default_factory=list)
    fairness: str = ""
    invariant: str = "x \\in 0..N"
    settings: list[str] = field(default_factory=list)
    instance: str = ""
    algorithm: tuple[str, str] | None = None
    """A PlusCal statement and its translation, if the specification is an algorithm."""

    def pick(self, *choices: str) -> str:
        return self.chance.choice(choices)

    def number(self, names: tuple[str, ...] = ("x", "y"), depth: int = 2) -> str:
        """A natural number, or an expression without a value."""
        if depth == 0:
            return self.pick(*names, *names, "1", "2")
        a, b = self.number(names, depth - 1), self.number(names, self.chance.randrange(depth))
        return self.pick(
            f"Table[{a}]",
            f"Table[({a} % 3) + 1]",
            f"Share[{a}]",
            f"(4 \\div {a})",
            f"(({a} + {b}) % 3)",
            f"Either({self.condition(names, 0)}, {a}, {b})",
            f"Sum(<<{a}, {b}>>, 1)",
            f"(IF {self.condition(names, 0)} THEN {a} ELSE {b})",
            f"Cardinality({{{a}, {b}}})",
            f"[k{depth} \\in 0..2 |-> 2 \\div k{depth}][{a}]",
            f"Len(Tail(SubSeq(Table, 1, {a})))",
            f"(LET v{depth} == {a} IN IF x = 0 THEN 1 ELSE v{depth})",
            f"(CHOOSE c{depth} \\in 0..2 : c{depth} >= {a})",
            f"(CASE x = 0 -> {a} [] x < 3 -> {b})",
        )

    def condition(self, names: tuple[str, ...] = ("x", "y"), depth: int = 1) -> str:
        relation = self.pick("<", "#", "#", "<=", ">=")
        return f"{self.number(names, depth)} {relation} {self.number(names, 0)}"

    def branching(self, leaf: Callable[[tuple[str, ...]], str]) -> str:
        """A formula without primes in which TLC evaluates the leaf although another case is true."""
        plain, quantified, other = leaf(("x", "y")), leaf(("x", "i")), self.condition(depth=0)
        return self.pick(
            f"(\\E i \\in 0..2 : {quantified})",
            f"({other} \\/ {plain})",
            f"({other} => {plain})",
            f"(\\A i \\in 1..x : x >= 0 \\/ {quantified})",
            f"(\\E i \\in {{x, y}} : {quantified})",
            f"(IF {other} THEN TRUE \\/ {plain} ELSE TRUE)",
            f"(LET g == {other} \\/ {plain} IN g)",
        )

    def add_guard(self, formula: str) -> None:
        self.chance.choice((self.guards, self.guards, self.late_guards)).append(formula)


def add_assertion(draft: Draft) -> None:
    if draft.chance.random() < 0.2:
        draft.initial["y"] = f'y \\in 0..2 /\\ Assert({draft.condition(("y",), 0)}, "start")'
    else:
        draft.add_guard(draft.branching(lambda names: f'Assert({draft.condition(names, 0)}, "step")'))


def add_undefined_value(draft: Draft) -> None:
    draft.updates["y"] = f"y' = {draft.number()} % 4"


def add_undefined_condition(draft: Draft) -> None:
    if draft.chance.random() < 0.3:
        draft.invariant = f"({draft.invariant}) /\\ ({draft.condition()} \\/ x >= 0)"
    else:
        draft.add_guard(draft.branching(draft.condition))


def add_partial_assignment(draft: Draft) -> None:
    limit = draft.pick("1", "2", "N")
    draft.updates["y"] = draft.pick(
        f"(x < {limit} => y' = 1)",
        f"(x < {limit} => y' = 1) /\\ (x >= {limit} => y' = 0)",
        f"(\\A i \\in x..{limit} : i = x => y' = i)",
        f"(IF x < {limit} THEN y' = 0 ELSE TRUE)",
        "(\\A i \\in 0..x : i < x \\/ y' = i)",
        "x = y'",
    )


def add_replacement(draft: Draft) -> None:
    draft.definitions += ["One == 1", "Four == 4", "Zero(S) == 0", "Few == 0..2", "Always == TRUE"]
    kind = draft.chance.randrange(4)
    if kind == 0:
        draft.bound, draft.invariant = "Top", draft.pick("x \\in 0..2", "x \\in 0..Top")
        draft.settings.append(draft.pick("CONSTANT Top <- One", "CONSTANT Top <- Four", "CONSTANT Top = 3"))
    elif kind == 1:
        draft.guards.append("Cardinality(0..x) < 2")
        draft.invariant = "x \\in 0..1"
        draft.settings.append("CONSTANT Cardinality <- Zero")
    elif kind == 2:
        draft.assumptions += ["Fits == N <= 2", "ASSUME Fits"]
        draft.invariant = "x \\in 0..2"
        draft.settings.append("CONSTANT Fits <- Always")
    else:
        draft.settings.append("CONSTANT Nat <- Few")


def add_instance(draft: Draft) -> None:
    draft.instance = draft.pick("INSTANCE Inner", "I == INSTANCE Inner", "I(unused) == INSTANCE Inner")


def add_replacement_in_instance(draft: Draft) -> None:
    draft.instance, draft.bound, draft.invariant = "INSTANCE Inner", "Top", "x \\in 0..Top"
    draft.definitions.append("Fewer == 1")
    draft.settings.append(f"CONSTANT Top {draft.pick('<- Fewer', '<- Fewer', '<- [Inner]Fewer', '= 1')}")


def add_assumption(draft: Draft) -> None:
    formula = draft.pick("Table[N + 1] >= 0", "Share[N - 2] > 0", "Table[2 * N] < 3", "N < 3")
    draft.assumptions.append(f"{draft.pick('ASSUME', 'ASSUME', 'ASSUME', 'AXIOM')} {formula}")


def add_constraint(draft: Draft) -> None:
    draft.definitions += [f"Near == {draft.condition()}", f"Slow == y' <= {draft.number(depth=1)}"]
    draft.settings.append(draft.pick("CONSTRAINT Near", "CONSTRAINT Near", "ACTION_CONSTRAINT Slow"))


def add_view(draft: Draft) -> None:
    draft.definitions.append(f"Seen == {draft.pick('x % 2', 'y', '<<x, y>>', 'Table[x + 1]')}")
    draft.settings.append("VIEW Seen")
    draft.invariant = draft.pick(draft.invariant, "x < 2")


def add_symmetry(draft: Draft) -> None:
    draft.constants += ["Member", "Founder"]
    draft.assumptions.append("ASSUME Founder \\in Member")
    draft.initial["owner"], draft.updates["owner"] = "owner = Founder", "owner' \\in Member"
    draft.definitions.append(
        f"Swaps == {draft.pick('Permutations(Member)', 'Permutations(Member)', 'Member')}"
    )
    draft.settings += ["CONSTANTS Member = {m1, m2} Founder = m1", "SYMMETRY Swaps"]
    draft.invariant = draft.pick(draft.invariant, "owner \\in Member", "x = 1 => owner = Founder")


def add_random_choice(draft: Draft) -> None:
    choice = draft.pick("RandomElement(0..9)", "CHOOSE r \\in RandomSubset(1, 0..9) : TRUE")
    draft.initial["z"], draft.updates["z"] = "z = 0", f"z' = ({choice})"
    draft.updates["y"], draft.invariant = f"y' = ({choice})", "y = z"


def add_property(draft: Draft) -> None:
    draft.fairness = draft.pick("", "WF_vars(Next)", "WF_vars(Next)", "<>(x = 1)", "SF_vars(Step /\\ x = 0)")
    formula = draft.pick("<>(x = N)", "~<>(x = 3)", "[][x' >= x]_x", "x = 0", "x' >= x", "[]<>(y = 0)")
    draft.definitions.append(f"Wanted == {formula}")
    draft.settings.append("PROPERTY Wanted")


def add_algorithm(draft: Draft) -> None:
    test, other = draft.condition(("x", "i"), 0), draft.condition(depth=0)
    message = '"Failure of assertion at line 9, column 5."'
    draft.algorithm = draft.chance.choice(
        (
            (f"with (i \\in 0..2) {{ assert {test} }}", f"\\E i \\in 0..2: Assert({test}, {message})"),
            (f"either {{ skip }} or {{ assert {other} }}", f"(TRUE \\/ Assert({other}, {message}))"),
            (f"if (x > 0) {{ assert {other} }}", f"IF x > 0 THEN Assert({other}, {message}) ELSE TRUE"),
        )
    )


HAZARDS: Final = (
    add_algorithm,
    add_assertion,
    add_undefined_value,
    add_undefined_condition,
    add_partial_assignment,
    add_replacement,
    add_replacement_in_instance,
    add_assumption,
    add_constraint,
    add_view,
    add_symmetry,
    add_random_choice,
    add_instance,
    add_property,
)


def random_model(seed: int) -> dict[str, str]:
    """The texts of ``M.tla``, ``M.cfg`` and perhaps ``Inner.tla``.

    Consecutive seeds go through all hazards: at first one at a time, and later with up to two others.
    """
    chance = Random(seed)
    draft = Draft(chance)
    count = 0 if seed < 2 * len(HAZARDS) else chance.randrange(3)
    chosen = {HAZARDS[seed % len(HAZARDS)], *chance.sample(HAZARDS, count)}
    for hazard in (h for h in HAZARDS if h in chosen):
        hazard(draft)
    return _files(draft)


def _behaviour(draft: Draft) -> list[str]:
    """The definitions of Init, Step and Next."""
    steps = [f"x < {draft.bound}", *draft.guards, "x' = x + 1", *draft.updates.values(), *draft.late_guards]
    final = f"x >= {draft.bound} /\\ UNCHANGED <<{', '.join(draft.initial)}>>"
    lines = ["Init ==", *(f"  /\\ {part}" for part in draft.initial.values())]
    lines += ["Step ==", *(f"  /\\ {part}" for part in steps)]
    return [*lines, f"Next == Step \\/ ({final})"]


def _algorithm(draft: Draft, statement: str, translation: str) -> list[str]:
    """A loop in PlusCal, followed by what the translator makes of it."""
    return f"""(* --algorithm M {{
  variables x = 0, y = 0;
  {{ Step: while (x < {draft.bound}) {{ {statement}; y := x; x := x + 1 }} }}
}} *)
\\* BEGIN TRANSLATION
Init == x = 0 /\\ y = 0 /\\ pc = "Step"
Step == /\\ pc = "Step"
        /\\ IF x < {draft.bound}
              THEN /\\ {translation}
                   /\\ y' = x
                   /\\ x' = x + 1
                   /\\ pc' = "Step"
              ELSE /\\ pc' = "Done"
                   /\\ UNCHANGED << x, y >>
Terminating == pc = "Done" /\\ UNCHANGED << pc, x, y >>
Next == Step \\/ Terminating
\\* END TRANSLATION""".split("\n")


def _files(draft: Draft) -> dict[str, str]:
    variables, behaviour = ", ".join(draft.initial), _behaviour(draft)
    if draft.algorithm is not None and len(draft.initial) == 2:  # it has no place for further variables
        variables, behaviour = "x, y, pc", _algorithm(draft, *draft.algorithm)
    head = [
        "EXTENDS Integers, Sequences, FiniteSets, TLC, Randomization",
        f"CONSTANTS {', '.join(draft.constants)}",
        f"VARIABLES {variables}",
    ]
    body, files = [_OPERATORS, *behaviour], {}
    if draft.instance:
        files["Inner.tla"] = _module("Inner", [*head, *body])
        body = [draft.instance]
    if draft.instance.startswith(("I ", "I(")):
        prefix = "I(0)!" if "(" in draft.instance else "I!"
        body += [_OPERATORS, *(f"{name} == {prefix}{name}" for name in ("Init", "Step", "Next"))]
    fairness = f" /\\ {draft.fairness}" if draft.fairness else ""
    tail = [
        f"vars == <<{variables}>>",
        f"Spec == Init /\\ [][Next]_vars{fairness}",
        f"Inv == {draft.invariant}",
    ]
    files["M.tla"] = _module("M", [*head, *body, *draft.assumptions, *draft.definitions, *tail])
    settings = ["SPECIFICATION Spec", f"CONSTANT N = {draft.chance.choice((2, 3))}", "INVARIANT Inv"]
    files["M.cfg"] = "\n".join([*settings, *draft.settings, "CHECK_DEADLOCK FALSE", ""])
    return files


def _module(name: str, lines: list[str]) -> str:
    return "\n".join([f"---- MODULE {name} ----", *lines, "====", ""])


def write_model(seed: int, folder: Path) -> None:
    folder.mkdir(parents=True, exist_ok=True)
    for name, text in random_model(seed).items():
        (folder / name).write_text(text, encoding="utf-8")


def main() -> None:
    parser = argparse.ArgumentParser(description=(__doc__ or "").splitlines()[0])
    parser.add_argument("folder", type=Path, metavar="DIR")
    parser.add_argument("count", type=int, metavar="COUNT")
    given = parser.parse_args()
    for seed in range(given.count):
        write_model(seed, given.folder / f"model{seed}")


if __name__ == "__main__":
    main()
