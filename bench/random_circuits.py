"""Random specifications, and a comparison of their circuits with listed states, for ``random_inductive.py``.

Each seed gives a specification and a candidate invariant.  The model checker lists all states of the types,
and their successors.  It does so for three meanings of what TLA+ leaves open: CHOOSE, CASE, and operators
outside their domains.  A cell that "holds for these constants" must hold for all three.  The symbolic search
must find a violation at the same depth as the exploration.
"""

import inspect
import re
import textwrap
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from random import Random
from typing import Any, Final

from tlaverify.encodings.finite import choose, circuit, construct, elements, ground, sequences, step
from tlaverify.induction.finite.cells import CellsTask, ColumnTask, FiniteResult, decide_columns
from tlaverify.induction.finite.problem import FixedSystem
from tlaverify.induction.finite.unroll import (
    DeadEnd,
    DepthChecked,
    MissingValue,
    ShortestViolation,
    UnrollStopped,
    UnrollTask,
    unroll,
)
from tlaverify.kernel.deep import deeply
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Term, ref
from tlaverify.language.semantics.load import KnownModules, load_module
from tlaverify.models.modelcheck.specifications import default_system
from tlaverify.models.states.instance import Instance
from tlaverify.models.states.problems import NotExplored
from tlaverify.models.systems import actions
from tlaverify.solvers.schedule.options import Options

DEPTH: Final = 3
KNOWN: Final = KnownModules()

TYPES: Final = {  # a variable's sort, its type for the encoder, and the same type as a finite set
    "x": ("N", r"x \in 0..2", r"x \in 0..2"),
    "w": ("N", r"w \in Int /\ w >= 0 /\ w < 3", r"w \in 0..2"),
    "b": ("B", r"b \in BOOLEAN", r"b \in BOOLEAN"),
    "s": ("S", r"s \subseteq 0..2", r"s \in SUBSET (0..2)"),
    "t": ("S", r"\E A \in SUBSET (0..1) : t = {a + 1 : a \in A}", r"t \in SUBSET (1..2)"),
    "f": ("F", r"f \in [0..1 -> 0..1]", r"f \in [0..1 -> 0..1]"),
    "p": (
        "F",
        r"\E D \in SUBSET (0..1) : p \in [D -> 1..2]",
        r"p \in UNION {[D -> 1..2] : D \in SUBSET (0..1)}",
    ),
    "q": ("Q", r"q \in Seq(0..1) /\ Len(q) <= 2", r"q \in UNION {[1..n -> 0..1] : n \in 0..2}"),
    "m": ("M", r"m \subseteq [k : 0..1] \cup [v : {1}]", r"m \in SUBSET ([k : 0..1] \cup [v : {1}])"),
    "r": ("R", r"r \in [k : 0..1] \cup [v : 0..1]", r"r \in [k : 0..1] \cup [v : 0..1]"),
}
# $N is a number, #N one that may use the bound variable ?, and so on.  The first two forms are leaves.
FORMS: Final = {
    "N": r"""0; 1; 2; $N + $N; $N - $N; $N * 2; $N % 3; $N \div 2; Cardinality($S); Cardinality($M);
        Len($Q); At($F, $N); At($Q, $N); At($R, "k"); First($Q); Pick($S); Arm($B, $N, $B, $N); Sum($S);
        LET ? == $N IN #N; ApaFoldSet(LAMBDA z?, ? : z? + #N, 0, $S);
        ApaFoldSeqLeft(LAMBDA z?, ? : 2 * z? + #N, 0, $Q)""",
    "B": r"""TRUE; FALSE; $N = $N; $N < $N; $N <= $N; $N \in $S; $S \subseteq $S; $S = $S; $Q = $Q;
        $F = $F; $R \in $M; $R = $R; ~$B; $B /\ $B; $B \/ $B; $B => $B; $B <=> $B; \A ? \in $S : #B;
        \E ? \in $S : #B; $F \in [$S -> $S]; $Q \in Seq($S); \E ? \in SUBSET $S : Cardinality(?) = $N;
        \E ? \in $M : "k" \in DOMAIN ? /\ ?.k = $N""",
    "S": r"""{}; {1, 2}; {$N}; {$N, $N}; $S \cup $S; $S \cap $S; $S \ $S; {? \in $S : #B};
        {#N : ? \in $S}; $N .. $N; DOMAIN $F; DOMAIN $Q; UNION {#S : ? \in $S}; UNION {$S, $S}""",
    "F": r"""[? \in 0..1 |-> 1]; 0 :> 1; [? \in $S |-> #N]; [? \in 0..1 |-> #N]; [$F EXCEPT ![$N] = $N];
        $F @@ $F""",
    "Q": r"""<<>>; <<1>>; <<$N, $N>>; Append($Q, $N); $Q \o $Q; Rest($Q); [$Q EXCEPT ![$N] = $N];
        Part($Q, $N, $N); SelectSeq($Q, LAMBDA ? : #B)""",
    "R": r"""[k |-> 0]; [v |-> 1]; [k |-> $N]; [v |-> $N]; [$R EXCEPT !.k = $N]""",
    "M": r"""{}; {[k |-> 1]}; $M \cup {$R}; $M \ {$R}; $M \cup [k : $S]; {[k |-> #N] : ? \in $S}""",
}
OPEN: Final = {  # what TLA+ leaves open, and how to complete it with the value JUNK and the order ORDER
    "At(g, i)": ("g[i]", r"IF i \in DOMAIN g THEN g[i] ELSE JUNK"),
    "First(g)": ("Head(g)", "IF g = <<>> THEN JUNK ELSE Head(g)"),
    "Rest(g)": ("Tail(g)", "IF g = <<>> THEN <<JUNK>> ELSE Tail(g)"),
    "Part(g, i, j)": (
        "SubSeq(g, i, j)",
        r"IF i > j \/ (i > 0 /\ j <= Len(g)) THEN SubSeq(g, i, j) ELSE <<JUNK>>",
    ),
    "Pick(U)": (
        r"CHOOSE u \in U : TRUE",
        r"IF U = {} THEN JUNK ELSE CHOOSE u \in U : \A o \in U : u ORDER o",
    ),
    "Arm(c, i, d, j)": (
        "CASE c -> i [] d -> j",
        r"IF c /\ (d => 0 ORDER 1) THEN i ELSE IF d THEN j ELSE JUNK",
    ),
}
COMPLETIONS: Final = {"Low": ("0", "<="), "High": ("7", ">=")}
ROWS: Final = ("Types", "P", "Q")

FAULTS: Final[dict[str, tuple[Any, str, str]]] = {
    "CHOOSE takes the first value": (choose.select_one, "if is_free and", "if False and"),
    "an undefined formula is false": (ground.Grounder.formula, "self.circuit.new_input()", "-1"),
    "a count is one short": (
        circuit.Circuit.count_up_to,
        "for lit in counted",
        "for lit in list(counted)[1:]",
    ),
    "a disjunct of an action is lost": (step.StepBuilder.merge, "if all(step.state", "if any(step.state"),
    "sequences are cut silently": (elements._pick_sequence, "most = known", "most = 1"),
    "EXCEPT keeps the old value": (construct._update, "(hit.holds, new)", "(hit.holds, old)"),
    "the tail of <<>> is <<>>": (sequences._tail, "(s.exact, s.longer(0))", "(s.exact,)"),
}
CAPTURE: Final = (actions._Splitter._bound, "*self._outer", "*(s.name for s in term.free)")
"""A fault outside the encoder: splitting Next captures a parameter."""


class RandomSpecification:
    def __init__(self, seed: int) -> None:
        self.random = Random(seed)
        self.variables = self.random.sample(sorted(TYPES), self.random.choice((2, 2, 3)))
        self.is_total = self.random.random() < 0.4
        self.names = 0

    def draw(self, sort: str, depth: int, bound: tuple[str, ...] = ()) -> str:
        forms = [form.strip() for form in FORMS[sort].split(";")]
        names = [v for v in self.variables if TYPES[v][0] == sort] + list(bound if sort == "N" else ())
        if depth <= 0 or self.random.random() < 0.15:
            forms = forms[:2] + 3 * names
        else:
            forms = [*forms[2:], f"IF $B THEN ${sort} ELSE ${sort}"]
            sorts = {f"${TYPES[v][0]}" for v in self.variables}
            forms += 3 * [form for form in forms if any(own in form for own in sorts)]
        if self.is_total:
            forms = [form for form in forms if not any(form.startswith(call[:3]) for call in OPEN)]
        self.names += 1
        name = f"n{self.names}"

        def fill(hole: re.Match[str]) -> str:
            return self.draw(hole[2], depth - 1, (*bound, name) if hole[1] == "#" else bound)

        return f"({re.sub(r'([$#])([A-Z])', fill, self.random.choice(forms).replace('?', name))})"

    def draw_condition(self, depth: int) -> str:
        """A formula that reads the state twice, and so is seldom constant."""
        while True:
            text = self.draw("B", depth)
            if sum(text.count(f"({v})") for v in self.variables) > 1 and "(TRUE)" not in text:
                return text

    def draw_action(self, variables: list[str], bound: tuple[str, ...] = ()) -> str:
        form, self.names = self.random.random(), self.names + 1
        if form < 0.12:
            return f"({self.draw_action(variables, bound)} \\/ {self.draw_action(variables, bound)})"
        if form < 0.2:
            arms = self.draw_action(variables, bound), self.draw_action(variables, bound)
            return f"(IF {self.draw('B', 2, bound)} THEN {arms[0]} ELSE {arms[1]})"
        if form < 0.3:
            name = f"n{self.names}"
            body = self.draw_action(variables, (*bound, name))
            return f"(\\E {name} \\in {self.draw('S', 1, bound)} : {body})"
        if len(variables) > 1:
            return f"({self.draw_action(variables[:1], bound)} /\\ {self.draw_action(variables[1:], bound)})"
        (v,), sort = variables, TYPES[variables[0]][0]
        if form < 0.55:
            return f"UNCHANGED {v}"
        if form < 0.65 and sort in "NR":
            return f"{v}' \\in {self.draw('S' if sort == 'N' else 'M', 1, bound)}"
        return f"{v}' = {self.draw(sort, self.random.randint(1, 2), bound)}"

    def write(self) -> str:
        lines = [
            "EXTENDS Integers, Sequences, FiniteSets, TLC, Apalache",
            f"VARIABLES {', '.join(self.variables)}",
        ]
        lines += [
            "RECURSIVE Sum(_)",
            r"Sum(U) == IF U = {} THEN 0 ELSE LET u == CHOOSE o \in U : TRUE IN u + Sum(U \ {u})",
        ]
        body = [
            name + " == " + " /\\ ".join(f"({TYPES[v][column]})" for v in self.variables)
            for name, column in (("Types", 1), ("Listed", 2))
        ]
        body += [f"{row} == {self.draw_condition(3)} \\/ {self.draw_condition(2)}" for row in ROWS[1:]]
        body += [
            f"{name} == {guard} /\\ {self.draw_action(self.variables)}"
            for name, guard in (("Go", "TRUE"), ("Run", self.draw_condition(2)))
        ]
        body += ["Init == Listed /\\ P /\\ Q", "Next == Go \\/ Run", "Safe == Types /\\ P"]
        for call, (plain, completed) in OPEN.items():
            if call.partition("(")[0] + "(" in "".join(body):
                lines.append(f"{call} == {plain}")
                for name, (junk, order) in COMPLETIONS.items():
                    lines.append(f"{name}{call} == {completed.replace('JUNK', junk).replace('ORDER', order)}")
        return "\n".join(["---- MODULE Drawn ----", *lines, *body, "====", ""])


class Comparison:
    """Each method yields outcomes in words.  One that begins with WRONG shows a fault."""

    def __init__(self, text: str, folder: Path) -> None:
        (folder / "Drawn.tla").write_text(text, encoding="utf-8")
        self.system = system = default_system(load_module(folder / "Drawn.tla", known=KNOWN).main)
        own = {symbol.name: definition for symbol, definition in system.own.items()}
        self.terms: dict[str, Term] = {name: ref(d.symbol) for name, d in own.items() if not d.params}
        self.fixed = FixedSystem.of(Instance(system, {}), self.terms.values(), Options())
        listing = replace(system, init=self.terms["Listed"])
        self.meanings = [Instance(listing, {}, in_order=True)]
        for prefix in COMPLETIONS:
            replaced = {
                d.symbol: replace(own[prefix + n], symbol=d.symbol)
                for n, d in own.items()
                if prefix + n in own
            }
            self.meanings += [Instance(listing, {}, replaced, in_order=True)] if replaced else []

    def list_broken(self, instance: Instance, starts: tuple[str, ...] = ("Init",)) -> set[tuple[str, int]]:
        """The cells with a counterexample.  A state in which an expression has no value is skipped."""
        broken = set()
        for state in instance.initial():
            with suppress(NotExplored):
                false = [row for row in ROWS if not self.holds(instance, row, state)]
                if false and any(self.holds(instance, start, state) for start in starts):
                    broken |= {(row, 0) for row in false}
            with suppress(NotExplored):
                if all(self.holds(instance, row, state) for row in ROWS):
                    for action, after in instance.steps(state):
                        broken |= {(row, action + 1) for row in ROWS if not self.holds(instance, row, after)}
        return broken

    def holds(self, instance: Instance, name: str, state: Any) -> bool:
        return bool(instance.call(instance.predicate(self.terms[name]), state))

    def compare_cells(self) -> Iterator[str]:
        formulas = [self.system.init, *(action.closed for action in self.system.actions)]
        columns = tuple(ColumnTask(number, formula, ROWS) for number, formula in enumerate(formulas))
        broken = [self.list_broken(instance) for instance in self.meanings]
        for row, column, answer in decide_columns(
            CellsTask(self.fixed, {r: self.terms[r] for r in ROWS}, columns)
        ):
            fails = [(row, column) in own for own in broken]
            if answer.result is FiniteResult.HOLDS and any(fails):
                yield f"WRONG: {row} holds in column {column}, but a listed state breaks it"
            elif answer.result is FiniteResult.COUNTEREXAMPLE and not any(fails):
                yield f"WRONG: no listed state breaks {row} in column {column}"
            elif answer.result is not FiniteResult.COUNTEREXAMPLE and fails[0]:
                yield f"cell: {answer.result.value}, with a counterexample outside"
            else:
                yield f"cell: {answer.result.value}"

    def find_depth(self) -> int:
        """The number of steps to the first violation of Safe; ``DEPTH + 1`` if there is none so early."""
        instance = self.meanings[:2][-1]  # it has TLC's choices, and no errors where the result is clear
        states = {state for state in instance.initial() if self.holds(instance, "Init", state)}
        depth = 0
        while depth <= DEPTH and all(self.holds(instance, "Safe", state) for state in states):
            states, depth = {after for state in states for _, after in instance.steps(state)}, depth + 1
        return depth

    def ends_early(self) -> bool:
        """Whether no behaviour has ``DEPTH`` steps."""
        instance = self.meanings[:2][-1]
        states = {state for state in instance.initial() if self.holds(instance, "Init", state)}
        for _ in range(DEPTH):
            states = {after for state in states for _, after in instance.steps(state)}
        return not states

    def meets_error(self) -> bool:
        """Whether an expression has no value within ``DEPTH`` steps."""
        instance = self.meanings[0]
        try:
            states = {state for state in instance.initial() if self.holds(instance, "Init", state)}
            for _ in range(DEPTH + 1):
                safe = [state for state in states if self.holds(instance, "Safe", state)]
                states = {after for state in safe for _, after in instance.steps(state)}
        except NotExplored:
            return True
        return False

    def compare_depths(self) -> Iterator[str]:
        task = UnrollTask(self.fixed, self.system.init, self.system.next, {"": self.terms["Safe"]}, DEPTH)
        events = [event for event in unroll(task) if not isinstance(event, DeadEnd)]
        last = events[-1]
        if isinstance(last, UnrollStopped) or any(isinstance(event, MissingValue) for event in events):
            yield "search: stops, or leaves out steps"
            return
        assert isinstance(last, DepthChecked | ShortestViolation)
        if isinstance(last, DepthChecked) and any(cut.startswith("no states where") for cut in last.bounds):
            yield "search: leaves out initial states, and says so"
            return
        depth = self.find_depth()
        found = DEPTH + 1 if isinstance(last, DepthChecked) else len(last.states) - 1
        yield "search: agrees" if found == depth else f"WRONG: a violation at depth {depth}, not {found}"


def check_seed(seed: int, folder: Path) -> list[str]:
    comparison = Comparison(RandomSpecification(seed).write(), folder)
    return deeply(lambda: [*comparison.compare_cells(), *comparison.compare_depths()])


@contextmanager
def planted(fault: tuple[Any, str, str]) -> Iterator[None]:
    function, right, wrong = fault
    source, before = textwrap.dedent(inspect.getsource(function)), function.__code__
    if right not in source:
        raise ValueError(f"the code for the fault has changed: {right}")
    names = dict(function.__globals__)
    exec(source.replace(right, wrong), names)
    function.__code__ = names[function.__name__].__code__
    try:
        yield
    finally:
        function.__code__ = before


def exposes(seed: int, fault: str, folder: Path) -> bool:
    with planted(FAULTS[fault]):
        return any(outcome.startswith("WRONG") for outcome in check_seed(seed, folder))
