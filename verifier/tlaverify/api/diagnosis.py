"""Tell why the proof fails: the table decides the cells of the changed actions.

A diagnosis is advice.  It never makes a theorem count as proved.
"""

import re
from collections.abc import Container, Iterable, Sequence, Set
from contextlib import suppress
from functools import partial
from pathlib import Path
from typing import Final, assert_never

from msgspec import Struct

from tlaverify.api.induction import inductive
from tlaverify.api.job import Job, Module, ModuleText
from tlaverify.check.ledger.causes import Causes, find_causes
from tlaverify.check.ledger.coverage import CheckOutcome
from tlaverify.check.ledger.pieces import first_line
from tlaverify.check.ledger.record import find_ledger, name_theorems
from tlaverify.check.ledger.violations import is_refutation, mark_change, violation_diagnostic
from tlaverify.check.proofs.digests import find_generated
from tlaverify.check.proofs.recipe import is_from_table, recipe_of
from tlaverify.check.session.files import shown_path
from tlaverify.check.session.modules.snapshot import Snapshot
from tlaverify.check.session.outcome.results import Run, covers
from tlaverify.explain.layout import enumerated
from tlaverify.induction.engine.turns import get_seconds_spent
from tlaverify.induction.graph.minimise import reach_symbols
from tlaverify.induction.problem.fresh_names import pick_unused_name
from tlaverify.induction.table.columns import list_columns, with_finer_actions
from tlaverify.induction.table.table import Cell, CellStatus, InductionTable
from tlaverify.kernel.diagnostic import Annotation, Diagnostic, DiagnosticError
from tlaverify.kernel.mentions import symbols_in
from tlaverify.kernel.rewrite import canonical, children, conjuncts
from tlaverify.kernel.sequent import Obligation, Place, Sequent
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Apply, Level, Symbol, Term, builtin, conjunction, is_builtin, negation, ref
from tlaverify.kernel.words import plural
from tlaverify.language.semantics.levels import level_of
from tlaverify.language.semantics.meaning import obligation_digest
from tlaverify.language.semantics.naming import NamesAt
from tlaverify.language.semantics.printing import ONE_LINE, show
from tlaverify.language.semantics.program import ModuleInfo, TheoremUnit
from tlaverify.models.modelcheck.instances import evaluate_assumptions
from tlaverify.models.modelcheck.results import Check, CheckKind, Coverage, Finding, Status, Violation
from tlaverify.models.systems.actions import above_actions
from tlaverify.models.systems.read import Claim, implication, read_claim, read_system, restrictions
from tlaverify.models.systems.read import claims as read_claims
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.models.traces.towards import search_towards
from tlaverify.report.inductive.words import cell_details, cell_headline
from tlaverify.search.repair.statements import collect_names, index_units, reach_names
from tlaverify.search.repair.table import read_question

_TABLE_SECONDS: Final = 15.0
"""Nominal seconds.  The proof has failed already, and the user waits only for the reason."""
_WIDTH: Final = 96


class PropertyFalse(Struct, frozen=True):
    """A behaviour violates the invariant of a theorem."""

    outcome: CheckOutcome
    theorem: TheoremUnit


class DoubtfulTrace(Struct, frozen=True):
    """Init and Next allow a trace that violates a property, but the temporal conjuncts may exclude it."""

    outcome: CheckOutcome


class NotPreserved(Struct, frozen=True):
    """A cell has a counterexample to induction.  No trace was found in so many ``states`` near it.

    module   has the proof.
    is_step  whether its row stands for a claim about each step, as in a refinement.
    """

    table: InductionTable
    cell: Cell
    module: ModuleInfo
    states: int = 0
    is_step: bool = False

    @property
    def command(self) -> str:
        """The command that takes a new lemma: for a table's proof, the one that has written it."""
        path, text = Path(shown_path(self.module.path)), self.module.source.text
        if self.is_step:
            return ""
        if is_from_table(text):
            return read_question(path, recipe_of(text)).spell_command(
                "inductive", "--write", shown_path(path)
            )
        return replace(self.table.question, file=path).spell_command("inductive")


class Stale(Struct, frozen=True):
    """These columns still preserve the formulas, and nothing else has changed.

    others  the broken theorems about which the table says nothing.
    """

    place: Place
    formulas: tuple[str, ...]
    columns: tuple[str, ...]
    others: tuple[str, ...]


class Unexplained(Struct, frozen=True):
    """``cell`` is the first that is open; None if there is no table."""

    place: Place
    cell: Cell | None = None


type Diagnosis = PropertyFalse | DoubtfulTrace | NotPreserved | Stale | Unexplained


class _Step(Struct, frozen=True):
    r"""A cited step or lemma ``before /\ during /\ relation => goal``.

    before    the premises about one state.
    relation  ``Next`` or ``[Next]_v``.
    after     the conjuncts of Q, if the goal is Q' and the proof of an invariant cites the step.
    """

    id: str
    before: tuple[Term, ...]
    during: tuple[Term, ...]
    relation: Term
    goal: Term
    after: tuple[Term, ...]


def diagnose_regression(
    snapshot: Snapshot,
    unproved: Container[str],
    ledgers: Path,
    job: Job,
    proved: Container[str] = (),
    *,
    seconds: float = _TABLE_SECONDS,
) -> tuple[Diagnosis, Causes] | None:
    """What the gate would say about the theorems that the module's ledger lists as proved.

    unproved  the ids of the theorems that are not proved now.
    proved    as for ``diagnose``, and so are ``seconds``.

    It is None if the specification is as the ledger has it.  Raises KeyboardInterrupt.
    """
    if (program := snapshot.program) is None:
        return None
    module = program.main
    old = find_ledger(ledgers, module.name, snapshot.path)
    if old is None or not (causes := find_causes(old, program)).has_any:
        return None
    found = diagnose_theorems(snapshot, unproved, causes, job, proved, seconds=seconds)
    return None if found is None else (found, causes)


def diagnose_theorems(
    snapshot: Snapshot,
    unproved: Container[str],
    causes: Causes,
    job: Job,
    proved: Container[str] = (),
    *,
    seconds: float = _TABLE_SECONDS,
) -> Diagnosis | None:
    """Like ``diagnose``, for the theorems of a readable module that have the ids ``unproved``."""
    assert snapshot.program is not None
    module = snapshot.program.main
    theorems = [theorem for theorem in module.theorems if f"{module.name}!{theorem.id}" in unproved]
    obligations = [o for t in snapshot.theorems.values() if t.id in unproved for o in t.obligations]
    job = replace(job, roots=snapshot.roots)
    return diagnose(module, theorems, obligations, causes, job, proved=proved, seconds=seconds)


def list_proved(run: Run) -> set[str]:
    """The names under which all theorems of the run are proved."""
    theorems = [theorem for module in run.modules for theorem in module.theorems]
    return {t.outline.name for t in theorems} - {t.outline.name for t in theorems if t.verdict != "proved"}


def list_claims(module: ModuleInfo, theorems: Iterable[TheoremUnit]) -> list[Claim]:
    """The invariants that the theorems claim for the first specification.  Generated lemmas claim none."""
    auxiliary = find_generated(module.node, module.source.text).auxiliary
    claims = [*filter(None, (read_claim(module, t) for t in theorems if t.name not in auxiliary))]
    return [claim for claim in claims if claim.specification == claims[0].specification]


def list_related(module: ModuleInfo, failing: Set[str]) -> set[str]:
    """The ids of the module's theorems, without the claims about other specifications than the failing ones.

    failing  has ids without the module's name.  A claim also fails if it rests on one of them.
    """
    claims, units = list(read_claims(module)), index_units(module.node)
    asked = set()
    for claim in claims:
        if not failing.isdisjoint({claim.theorem.id, *reach_names(collect_names(claim.theorem.node), units)}):
            asked.add(claim.specification)
    others = {claim.theorem.id for claim in claims if asked and claim.specification not in asked}
    return {f"{module.name}!{theorem.id}" for theorem in module.theorems if theorem.id not in others}


def diagnose(
    module: ModuleInfo,
    doubtful: Sequence[TheoremUnit],
    obligations: Sequence[Obligation],
    causes: Causes,
    job: Job,
    *,
    proved: Container[str],
    seconds: float = _TABLE_SECONDS,
) -> Diagnosis | None:
    """None if the proofs cite no step of the form ``Inv /\\ [Next]_v => ...``.  Raises KeyboardInterrupt.

    doubtful     the module's theorems that have a regression.
    obligations  those of all its unproved theorems.
    proved       the names of the theorems of any module that are known to be proved now.
    seconds      nominal seconds for each table.
    """
    # A theorem that was never proved may be false, so the table must not assume its invariant.
    names = name_theorems(module)
    doubtful = [theorem for theorem in doubtful if names[f"{module.name}!{theorem.id}"] in causes.theorems]
    claims = list_claims(module, doubtful)
    theorems = [claim.theorem for claim in claims[:1]] or doubtful
    if (subject := _find_system(module, theorems)) is None:
        return None
    theorem, system = subject
    were_proved = {lost.id for lost in doubtful}
    citing = (obligation for obligation in obligations if _name_theorem(obligation) in were_proved)
    if not (steps := _list_steps(system, theorem, citing)):
        return None
    # A step may assume what the specification asserts with [], but the table would ask for its proof.
    if restrictions(system):
        return Unexplained(theorem.place)
    rows = [part for step in steps if step.after for part in (*step.before, *step.after)]
    changed = [o for o in obligations if obligation_digest(o) not in causes.proved]
    auxiliary = find_generated(module.node, module.source.text).auxiliary
    # The table assumes all its rows, so it does not decide a lemma that assumes fewer.
    decided = [s for s in steps if not s.after or s.id.count("!") > 1 or {*rows} <= {*s.before}]
    outside = [o for o in changed if not any(covers(step.id, o.step) for step in decided)]
    # If all other steps are as they were proved, the theorems still follow from those that the table decides.
    is_local = all(o.level is Level.ACTION and _name_theorem(o) in auxiliary for o in outside)
    only: tuple[str, ...] = ()
    further: tuple[str, ...] = ()
    if is_local and causes.proved and not causes.assumptions:
        citing_changed = _list_citing(obligations, changed)
        columns = _Columns(system, steps, _list_intact(obligations, [*changed, *citing_changed]))
        only = columns.list_changed(causes.definitions)
        # The names of changed definitions only say where to look first.  They may miss a new meaning.
        # A QED step cites all cases, so what it mentions says nothing.
        cases = [o for o in citing_changed if "QED" not in o.step.rpartition("!")[2]]
        touched = columns.list_touched([*changed, *cases], outside)
        further = tuple(name for name in touched if only and name not in only)
    if not only:
        rows += (part for claim in claims for part in conjuncts(claim.invariant))
    asker = _Asker(
        system, theorem, job, only, [*dict.fromkeys(map(_name_theorem, obligations))], seconds=seconds
    )
    about_steps = [s for s in steps if not s.after and any(covers(s.id, o.step) for o in changed)]
    titles = asker.ask_all(rows, about_steps, claims)
    if further and isinstance(titles, list):
        titles = replace(asker, only=further).ask_all(rows, about_steps, claims)
    if not isinstance(titles, list):
        return titles
    settled = {*auxiliary, *(claim.theorem.id for claim in claims)}
    settled.update(t.id for t in module.theorems if _is_initiation(system, t.statement, rows))
    others = dict.fromkeys(name for o in outside if (name := _name_theorem(o)) not in settled)
    # A step may assume an invariant that another theorem states, and the change may have broken that, too.
    for cited in (h for o in obligations for h in o.hypotheses if not h.name.startswith("<")):
        is_known = cited.name in proved or cited.name in asker.unproved
        if not is_known and _find_premise(cited.statement) == _find_premise(theorem.statement):
            others[cited.name] = None
    return Stale(theorem.place, tuple(titles), (*only, *further), tuple(others)) if titles else None


def _find_system(
    module: ModuleInfo, theorems: Iterable[TheoremUnit]
) -> tuple[TheoremUnit, TransitionSystem] | None:
    for theorem in theorems:
        with suppress(DiagnosticError):
            return theorem, read_system(module, theorem.id)
    return None


def _name_theorem(obligation: Obligation) -> str:
    return obligation.step.split("!")[1]


def _find_premise(statement: Term | Sequent) -> Term | None:
    sides = implication(_without_always(statement))
    return sides[0] if sides else None


def _list_steps(
    system: TransitionSystem, theorem: TheoremUnit, obligations: Iterable[Obligation]
) -> list[_Step]:
    """The steps that the theorems about this one's specification cite."""
    specification = _find_premise(theorem.statement)
    alike = {other.id for other in system.module.theorems if _find_premise(other.statement) == specification}
    obligations = (obligation for obligation in obligations if _name_theorem(obligation) in alike)
    found: dict[str, _Step] = {}
    relations = system.next, builtin("[]_", system.next, system.subscript)
    invariance = {claim.theorem.id for claim in read_claims(system.module)}
    for obligation, hypothesis in ((o, h) for o in obligations for h in o.hypotheses):
        if (sides := implication(_without_always(hypothesis.statement))) is None:
            continue
        given = [*conjuncts(sides[0])]
        goal = sides[1]
        level = partial(level_of, definitions=system.definitions)
        relation = next((part for part in given if part in relations), None)
        name = _find_id(hypothesis.name, obligation)
        if relation is not None and level(goal) is Level.ACTION and not (name in found and found[name].after):
            before = tuple(part for part in given if level(part) is Level.STATE)
            during = tuple(part for part in given if part not in (*before, relation))
            is_invariant = is_builtin(goal, "'") and _name_theorem(obligation) in invariance
            after = tuple(conjuncts(*children(goal))) if is_invariant else ()
            found[name] = _Step(name, before, during, relation, goal, after=after)
    return list(found.values())


def _find_id(cited: str, obligation: Obligation) -> str:
    """The id of a theorem or a step, such as ``<2>1``, that the obligation cites."""
    level = re.match(r"<(\d+)>", cited)
    return "!".join([*obligation.step.split("!")[: 1 + int(level[1] if level else 0)], cited])


def _is_initiation(system: TransitionSystem, statement: Term | Sequent, rows: Container[Term]) -> bool:
    sides = implication(statement)
    return sides is not None and sides[0] == system.init and all(p in rows for p in conjuncts(sides[1]))


def _without_always(statement: Term | Sequent) -> Term | Sequent:
    """PTL sees each step as ``[]`` of its statement."""
    while isinstance(statement, Term) and is_builtin(statement, "[]"):
        statement = statement.args[0]
    return statement


def _list_citing(obligations: Sequence[Obligation], changed: Sequence[Obligation]) -> list[Obligation]:
    """The other obligations that cite a step or a theorem with a changed one, directly or not."""
    owners: set[str] = set()

    def is_citing(obligation: Obligation) -> bool:
        # All steps of a proof use its unnamed steps, such as <2>#1.
        proofs = (owner.rpartition("!")[0] for owner in owners if "#" in owner.rpartition("!")[2])
        cited = (_find_id(h.name, obligation) for h in obligation.hypotheses if not h.assumed)
        return not owners.isdisjoint(cited) or any(covers(proof, obligation.step) for proof in proofs)

    found: dict[str, Obligation] = {}
    known, new = {o.id for o in changed}, changed
    while new:
        for path in (o.step.split("!") for o in new):
            owners.update("!".join(path[:n]) for n in range(2, len(path) + 1))
        new = [o for o in obligations if o.id not in known and o.id not in found and is_citing(o)]
        found |= {o.id: o for o in new}
    return list(found.values())


def _list_intact(obligations: Iterable[Obligation], changed: Sequence[Obligation]) -> set[Term]:
    """The cited formulas whose own steps are as they were proved."""
    cited = {_find_id(h.name, o): h.statement for o in obligations for h in o.hypotheses if h.name[:1] == "<"}
    intact = (stated for name, stated in cited.items() if not any(covers(name, o.step) for o in changed))
    return {canonical(_flatten(stated)) for stated in intact if isinstance(stated, Term)}


def _flatten(formula: Term) -> Term:
    sides = implication(_without_always(formula))
    return builtin("=>", conjunction([*conjuncts(sides[0])]), sides[1]) if sides else formula


class _Columns:
    """Selects the actions that a change may affect.  ``intact`` is as ``_list_intact`` returns it."""

    def __init__(self, system: TransitionSystem, steps: Sequence[_Step], intact: Container[Term]) -> None:
        self._system = system = with_finer_actions(system, system.definitions)
        self._steps, self._intact = steps, intact
        self._actions = {c.name: c.action.closed for c in list_columns(system) if c.action}
        self._used = {name: symbols_in(action, system.own) for name, action in self._actions.items()}

    def _is_stated(self, name: str) -> bool:
        """Whether an unchanged step proves the action's case."""
        cases = (builtin("=>", conjunction([*s.before, self._actions[name]]), s.goal) for s in self._steps)
        return all(canonical(_flatten(case)) in self._intact for case in cases)

    def list_changed(self, changed: Container[str]) -> tuple[str, ...]:
        """The actions that use a changed definition; none if every cell may be affected."""

        def has_changed(symbols: Iterable[Symbol]) -> bool:
            return any(symbol.name in changed for symbol in symbols)

        system, used = self._system, self._used
        read = (term for step in self._steps for term in (*step.before, *step.during, step.goal))
        shared = conjunction([system.init, system.subscript, *system.assumed, *read])
        if has_changed(symbols_in(shared, system.own)):
            return ()
        # A change of Next itself can add an old action, or give it other arguments.
        around = set(symbols_in(system.specification, system.own)).difference(*used.values())
        is_rewired = has_changed((*around, *above_actions(system.next, system.actions, system.definitions)))
        return tuple(n for n in used if has_changed(used[n]) or (is_rewired and not self._is_stated(n)))

    def list_touched(self, changed: Sequence[Obligation], lemmas: Sequence[Obligation]) -> list[str]:
        """The actions whose cases may rest on a changed obligation.  ``lemmas`` are among those."""
        in_any, in_lemmas = _list_mentioned(changed), _list_mentioned(lemmas)
        # A changed fact about no action may serve any case, also without being cited by name.
        defined = {s for used in self._used.values() for s in used if s.level is Level.ACTION}
        facts = (o for o in changed if o.level is not Level.ACTION)
        is_any = any(defined.isdisjoint(_list_mentioned([fact])) for fact in facts)
        touched = []
        for name, used in self._used.items():
            actions = {s for s in used if s.level is Level.ACTION and s in self._system.own}
            is_mentioned = is_any or not actions or not actions.isdisjoint(in_any)
            if not actions.isdisjoint(in_lemmas) or (is_mentioned and not self._is_stated(name)):
                touched.append(name)
        return touched


def _list_mentioned(obligations: Iterable[Obligation]) -> set[Symbol]:
    """The symbols that a solver sees in the obligations."""
    found: set[Symbol] = set()
    for obligation in obligations:
        stated = (h.statement for h in obligation.hypotheses if isinstance(h.statement, Term))
        found.update(obligation.visible, reach_symbols(obligation, obligation.goal, *stated))
    return found


class _Asker(Struct, frozen=True):
    """Fills tables for the system of a theorem.  A table is None if it cannot be begun.

    only      the columns to decide; none for all.
    unproved  the theorems that no cell may cite.
    """

    system: TransitionSystem
    theorem: TheoremUnit
    job: Job
    only: Sequence[str]
    unproved: Sequence[str]
    seconds: float

    def ask_all(
        self, rows: Sequence[Term], steps: Sequence[_Step], claims: Sequence[Claim]
    ) -> list[str] | Diagnosis:
        """The titles of the tables for the invariant and for the steps, or else why one is not proved."""
        titles, place = [], self.theorem.place
        for step in [None, *steps] if rows else steps:
            if (table := self.ask_step(step) if step else self.ask_invariant(rows)) is None:
                return Unexplained(place)
            if cell := next(table.select_cells(CellStatus.COUNTEREXAMPLE), None):
                if step:
                    return NotPreserved(table, cell, self.system.module, is_step=True)
                return _search_trace(self.system, claims, table, cell)
            cells = table.cells
            if step:
                cells = [cell for cell in cells if cell.conjunct == table.candidate.invariants[0]]
            if asked := [c for c in cells if c.is_open and (not self.only or c.column.name in self.only)]:
                return Unexplained(place, min(asked, key=lambda cell: cell.was_skipped))
            if table.objection or table.false_names or not self._has_proved_types(table, step):
                return Unexplained(place)
            titles.append(table.candidate.title)
        return titles

    def _has_proved_types(self, table: InductionTable, step: _Step | None) -> bool:
        """Whether every action preserves the row of added types, which all other cells assume."""
        added = [row for row in table.rows if row.name == table.candidate.added_types]
        if not added or step is None:
            return not any(cell.is_open for row in added for cell in row.cells)
        # The table of a step has none of the real actions.
        name = pick_unused_name("AddedTypes", self.system.module.scope.names)
        lemma = f"{name} ==\n{added[0].formula}"
        real = replace(self, only=())._fill(
            Path(self.system.module.path), self._spec, step.before, name, lemma
        )
        if real is None or real.false_names or not self._has_proved_types(real, None):
            return False
        cells = [cell for cell in real.cells if cell.conjunct.startswith(name)]
        return not any(cell.is_open or cell.refutation for cell in cells)

    @property
    def _spec(self) -> str:
        return self.system.name if self.system.name.isidentifier() else self.theorem.id

    def ask_invariant(self, rows: Sequence[Term]) -> InductionTable | None:
        return self._fill(Path(self.system.module.path), self._spec, rows, "")

    def ask_step(self, step: _Step) -> InductionTable | None:
        """The table's only steps are those that violate the goal.  They make a new variable false."""
        system, show_ = self.system, self._show
        words = ("Steps", "BadSteps", "allowed", "Allowed" if is_builtin(step.goal, "[]_") else "Satisfied")
        module, spec, flag, row = (pick_unused_name(w, system.module.scope.names) for w in words)
        module = system.module.name + module
        stutters = step.relation != system.next and not self.only
        relation = (
            builtin("\\/", system.next, builtin("UNCHANGED", system.subscript)) if stutters else system.next
        )
        action = " /\\ ".join(f"({show_(t)})" for t in (relation, *step.during, negation(step.goal)))
        variables = ", ".join([*(show_(ref(variable)) for variable in system.variables), flag])
        text = f"""---- MODULE {module} ----
EXTENDS {system.module.name}
VARIABLE {flag}
{spec} == ({show_(system.init)}) /\\ {flag} = TRUE /\\ [][{action} /\\ {flag}' = FALSE]_<<{variables}>>
{row} == {flag} \\in {{TRUE}}
===="""
        path = Path(system.module.path).with_name(f"{module}.tla")
        table = self._fill(ModuleText(path, text), spec, step.before, row)
        return table and replace(table, candidate=replace(table.candidate, title=show_(step.goal)))

    def _fill(
        self, module: Module, spec: str, rows: Sequence[Term], goal: str, lemma: str = ""
    ) -> InductionTable | None:
        """``goal`` names a further row, which is then the only one to decide.  ``lemma`` may define it."""
        texts = {self._show(part): part for part in rows}
        named = [text for text, part in texts.items() if isinstance(part, Apply) and text.isidentifier()]
        deadline, is_late = get_seconds_spent() + self.seconds * self.job.options.budget, False

        def report(line: str) -> None:
            nonlocal is_late
            self.job.on_progress(line)
            if not is_late and (is_late := get_seconds_spent() > deadline):
                raise KeyboardInterrupt

        result = inductive(
            module,
            [goal, *named] if goal and not lemma else named,
            [*(text for text in texts if text not in named), *filter(None, [lemma])],
            specification=spec,
            only=[f"{goal}/{name}" for name in self.only] or [*filter(None, [goal])],
            fail_fast=True,
            may_guess=False,
            keeps_switches=False,
            unproved=self.unproved,
            job=replace(self.job, on_progress=report),
        )
        if result.interrupted and not is_late:
            raise KeyboardInterrupt
        return result.table

    def _show(self, term: Term) -> str:
        return show(term, ONE_LINE, names=NamesAt(self.system.module.scope))


def _search_trace(
    system: TransitionSystem, doubtful: Sequence[Claim], table: InductionTable, cell: Cell
) -> PropertyFalse | DoubtfulTrace | NotPreserved:
    assert cell.refutation is not None
    found, goal = cell.refutation.counterexample, builtin("/\\", *(claim.invariant for claim in doubtful))
    count, searches = 0, search_towards(system, goal, found.constants, found.state)
    for search in searches if doubtful else ():
        if (trace := search.trace) is None:
            count += len(search.reached.states) if search.reached else 0
            continue
        instance, last = trace.instance, tuple(trace.states[-1].values())
        assumed = evaluate_assumptions(instance, (fact.hypothesis for fact in system.assumptions))
        if not (assumed.false or assumed.undecided):
            false = next(c for c in doubtful if not instance.call(instance.predicate(c.invariant), last))
            name = show(false.invariant, ONE_LINE, names=NamesAt(system.module.scope))
            violation = Violation(replace(trace, goal=false.invariant), shortest=False)
            outcome = CheckOutcome(
                Check(CheckKind.INVARIANT, name, false.invariant),
                Finding(Status.VIOLATED, Coverage(), violation),
            )
            return PropertyFalse(outcome, false.theorem) if is_refutation(outcome) else DoubtfulTrace(outcome)
    return NotPreserved(table, cell, system.module, count)


def report_diagnosis(diagnosis: Diagnosis, causes: Causes, explored: int = 0) -> Diagnostic:
    """An error for a trace or a counterexample, and otherwise a note.  All commands share these words.

    explored  the number of states of each small instance in which the caller has found no violation.
    """
    match diagnosis:
        case PropertyFalse(outcome):
            return violation_diagnostic(outcome, causes, known=causes.has_any)
        case DoubtfulTrace(outcome):
            found = violation_diagnostic(outcome, causes)
            message = f"the actions now violate {outcome.check.name}; this may be a bug"
            doubt = "the theorem may still hold, if the specification's temporal conjuncts exclude this trace"
            return replace(found, code="ledger-unproved", message=message, notes=(*found.notes, doubt))
        case NotPreserved():
            return _report_counterexample(diagnosis, causes, explored)
        case Stale(place, formulas, columns, others):
            verb = "is" if len(formulas) == 1 else "are"
            kept = f"preserved by {enumerated(columns) or 'each step'}"
            if others:
                rest = f"but that says nothing about {enumerated(others)}"
            else:
                rest = "so only the proof is stale"
            message = f"{enumerated(formulas)} {verb} still {kept}, {rest}"
        case Unexplained(place, cell):
            message = cell_headline(cell) if cell else "it is not known whether the invariant is inductive"
        case _:
            assert_never(diagnosis)
    return Diagnostic("ledger-unproved", message, (Annotation(first_line(place)),), "note")


def _report_counterexample(diagnosis: NotPreserved, causes: Causes, explored: int) -> Diagnostic:
    table, cell = diagnosis.table, diagnosis.cell
    system, action = table.subject.system, cell.column.action
    invariants = (check.formula for check in table.subject.checks if check.formula)
    place = mark_change(system, (action.closed if action else system.init, *invariants), causes)
    place = place or Annotation(first_line(action.place if action else system.place))
    verb = "implies" if cell.column.kind == "init" else "preserves"
    claim, lines = f"{verb} {cell.conjunct}", [cell_headline(cell), *filter(None, cell_details(cell, _WIDTH))]
    hints = [f"{diagnosis.command} shows the whole table; if the change is right, add a lemma there"]
    if diagnosis.is_step:
        claim, hints = f"satisfies {table.candidate.title}", []
        lines[0] = lines[0].removesuffix(cell.conjunct) + table.candidate.title
    searches = [f"{plural(diagnosis.states, 'state')} on the way there"] if diagnosis.states else []
    searches += [f"up to {explored} states of each small instance"] if explored else []
    searched = f"no trace was found in {', nor in '.join(searches)}" if searches else "no trace was sought"
    notes = *causes.describe_assumptions(), "\n".join(lines), searched
    message = f"{cell.column.name} no longer {claim}; this may be a bug"
    return Diagnostic("ledger-unproved", message, (place,), notes=notes, hints=tuple(hints))
