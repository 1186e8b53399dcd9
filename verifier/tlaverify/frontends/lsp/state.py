"""The state of a module's proofs, with a status for each theorem and step."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from enum import StrEnum
from pathlib import Path

from lsprotocol import types
from msgspec import Struct

from tlaverify.check.audit.dependencies import DependencyGraph, OpenFact
from tlaverify.check.proofs.write import has_proof, node_of
from tlaverify.check.session.modules.snapshot import Snapshot, TheoremSnapshot
from tlaverify.check.session.outcome.results import covers
from tlaverify.check.session.selection.cited import in_citation_order
from tlaverify.check.session.selection.project import SelectedModule, SelectedTheorem
from tlaverify.check.session.vacuity.memory import ExaminedPremise
from tlaverify.explain.citations.missing import MissingCitations
from tlaverify.frontends.lsp.reading import ReadText, Renamed
from tlaverify.frontends.lsp.results import Results
from tlaverify.frontends.lsp.text import TextLines, range_of, text_of
from tlaverify.kernel.diagnostic import Diagnostic
from tlaverify.kernel.premise import HAS_EXAMPLE, UNEXAMINED, PremiseFindings
from tlaverify.kernel.sequent import Obligation, Place
from tlaverify.kernel.structs import replace
from tlaverify.kernel.verdict import Omitted, Proved
from tlaverify.language.semantics.program import ModuleInfo
from tlaverify.language.syntax import ast
from tlaverify.obligations.generate import ProofContext
from tlaverify.obligations.step_outline import StepOutline
from tlaverify.solvers.schedule.result import Result, result_for
from tlaverify.solvers.schedule.run import immediate_verdict


class EditorStatus(StrEnum):
    """The status that editors show.  The status of a step is the highest one below it in this order."""

    PROVED = "proved"
    OMITTED = "omitted"
    MISSING = "missing"
    PENDING = "pending"
    FAILED = "failed"
    PROGRESS = "progress"


def worst_status(statuses: Iterable[EditorStatus]) -> EditorStatus:
    return max(statuses, key=tuple(EditorStatus).index, default=EditorStatus.PROVED)


class ObligationState(Struct, frozen=True):
    """An obligation with its current result, if there is one.

    digest   the digest of its content (``kernel.statement.obligation_digest``).
    missing  citations with which it is proved, if they were found.
    lemmas   if the obligation does not preserve an invariant: definitions that make it inductive, if they
             were found.
    judged   the result that counts for dependent theorems; it also exists if no solver is needed.
    """

    obligation: Obligation
    status: EditorStatus
    digest: str
    result: Result | None = None
    missing: MissingCitations | None = None
    lemmas: tuple[str, ...] = ()
    judged: Result | None = None


class StepState(Struct, frozen=True):
    """A theorem or step.

    status       the status, including all steps below it.
    obligations  its own obligations.
    open         for a theorem whose own steps are proved, the unproved facts on which it depends.
    premise      for such a theorem, what is known of its premise.
    """

    outline: StepOutline
    status: EditorStatus
    obligations: tuple[ObligationState, ...]
    children: tuple[StepState, ...] = ()
    open: tuple[OpenFact, ...] = ()
    premise: PremiseFindings = HAS_EXAMPLE

    def walk(self) -> Iterator[StepState]:
        """This step and all steps below it, in the order of the text."""
        yield self
        for child in self.children:
            yield from child.walk()

    @property
    def failures(self) -> list[ObligationState]:
        """The failed obligations of this step and of those below it."""
        return [o for step in self.walk() for o in step.obligations if o.status is EditorStatus.FAILED]


class ModuleState(Struct, frozen=True):
    """The state of a module's proofs.

    text      the text that was read.
    version   the editor's version number of the text.
    snapshot  the module as read; None if only the places of its steps are known.
    problems  the errors in the text itself.
    theorems  the theorems with obligations.
    """

    path: Path
    text: str
    version: int
    snapshot: Snapshot | None = None
    problems: tuple[Diagnostic, ...] = ()
    theorems: tuple[StepState, ...] = ()

    def steps(self) -> Iterator[StepState]:
        """All theorems and steps, in the order of the text."""
        for theorem in self.theorems:
            yield from theorem.walk()

    @property
    def status(self) -> EditorStatus:
        return worst_status(t.status for t in self.theorems)

    @property
    def module(self) -> ModuleInfo | None:
        """None unless the module could be read."""
        return None if self.snapshot is None or self.snapshot.program is None else self.snapshot.program.main

    @property
    def outline(self) -> tuple[StepOutline, ...]:
        return () if self.snapshot is None else self.snapshot.outline

    @property
    def lines(self) -> TextLines:
        return text_of(self.text)

    def locate(self, place: Place, uri: str) -> types.Location:
        """A place in any file; ``uri`` is the editor's name for this module."""
        if place.path == str(self.path):
            return types.Location(uri, self.lines.range(place))
        return types.Location(Path(place.path).resolve().as_uri(), range_of(place))

    def selected(self, first: int, last: int) -> frozenset[str]:
        """The ids of the innermost steps at these lines; empty if there are none."""
        found: dict[int, str] = {}
        for step in self.steps():
            lines = range(max(first, step.outline.place.line), min(last, step.outline.last_line) + 1)
            found.update(dict.fromkeys(lines, step.outline.id))
        return frozenset(found.values())

    def at(self, line: int) -> StepState | None:
        """The innermost theorem or step whose text or proof contains the line (from 1)."""
        found = None
        for step in self.steps():
            if step.outline.place.line <= line <= step.outline.last_line:
                found = step
        return found


class StepCursor(Struct, frozen=True):
    """The innermost ``step`` at a line, with its theorem; ``whole`` is the state of that theorem."""

    state: ModuleState
    theorem: ProofContext
    whole: StepState
    step: StepState
    node: ast.Theorem | ast.Step

    @property
    def is_open(self) -> bool:
        """Whether the step is not proved and has no written proof."""
        return self.step.status is not EditorStatus.PROVED and not has_proof(self.node)


def find_cursor(state: ModuleState, line: int) -> StepCursor | None:
    """None unless the text or the proof of a readable theorem covers the line (from 1)."""
    if state.snapshot is None or (step := state.at(line)) is None:
        return None
    whole = next(t for t in state.theorems if covers(t.outline.id, step.outline.id))
    theorem = state.snapshot.theorems[whole.outline.id].context
    node = node_of(theorem, step.outline.id)
    return None if node is None else StepCursor(state, theorem, whole, step, node)


class _Proof(Struct, frozen=True):
    """The states of a theorem's obligations, in order, and of the theorem itself."""

    states: tuple[ObligationState, ...]
    step: StepState
    selected: SelectedTheorem


class States:
    """Computes the states of a module's proofs while results arrive.

    A step whose state has not changed is represented by the same object.
    """

    def __init__(self) -> None:
        self._proofs: dict[str, _Proof] = {}

    def state(self, reading: ReadText, known: Results) -> ModuleState:
        """The present state."""
        snapshot = reading.snapshot
        links = reading.links
        proofs = {}
        for name, proof in snapshot.theorems.items():
            if name in links:
                proofs[name] = _linked_proof(proof, links[name], self._proofs.get(name))
            elif proof.obligations:
                proofs[name] = _proof(proof, known, reading.renamed, self._proofs.get(name))
        self._proofs = proofs
        examined = _recall_premises(reading, known, proofs)
        own = SelectedModule(
            snapshot.path,
            tuple(proof.selected for proof in proofs.values()),
            snapshot=snapshot,
            contradictions={name: one.blamed for name, one in examined.items()},
        )
        # The two kinds of theorems are ordered together, because a linked proof may cite this module.
        dependency_graph = DependencyGraph()
        open_ = {}
        for module, theorem in in_citation_order((*reading.cited, own)):
            dependencies = dependency_graph.add(
                theorem, module.meanings, module.contradictions.get(theorem.outline.id, ())
            )
            if module is own:
                open_[theorem.outline.id] = dependencies.open
        theorems = tuple(
            _with_premise(_conditional(proof.step, open_[name]), examined.get(name))
            for name, proof in proofs.items()
        )
        return ModuleState(
            snapshot.path, reading.text, reading.version, snapshot, snapshot.diagnostics, theorems=theorems
        )


def _recall_premises(
    reading: ReadText, known: Results, proofs: Mapping[str, _Proof]
) -> dict[str, ExaminedPremise]:
    """The results that still apply, by a theorem's id.  That of a lemma needs a proof that cites it."""
    # A link has the premise of the proof that it leads to.
    found = dict.fromkeys(reading.links, ExaminedPremise(HAS_EXAMPLE))
    found |= {name: known.premises[key] for name, key in reading.premises.items() if key in known.premises}
    if not any(one.is_lemma for one in found.values()):
        return found
    cited = {fact.fact for proof in proofs.values() for s in proof.states for fact in s.obligation.rests_on}
    return {name: one for name, one in found.items() if not one.is_lemma or name in cited}


def _with_premise(step: StepState, examined: ExaminedPremise | None) -> StepState:
    """A theorem counts as proved only after its premise was examined."""
    if step.status is not EditorStatus.PROVED:
        return step
    if examined is None:
        return replace(step, status=EditorStatus.PENDING, premise=UNEXAMINED)
    return step if examined.findings == HAS_EXAMPLE else replace(step, premise=examined.findings)


def _proof(proof: TheoremSnapshot, known: Results, renamed: Renamed, before: _Proof | None) -> _Proof:
    """The state of a theorem's proof; unchanged parts are objects from ``before``."""
    old = {} if before is None else {state.digest: state for state in before.states}
    own: dict[str, list[ObligationState]] = {}
    states = []
    outlines = {step.id: step for step in proof.outline.walk()}
    for obligation, digest in zip(proof.obligations, proof.digests, strict=True):
        step = obligation.step
        if digest in renamed and digest not in known.results and digest not in known.running:
            digest, obligation = renamed[digest]
        states.append(_state(outlines.get(step, proof.outline), obligation, digest, known, old.get(digest)))
        own.setdefault(step, []).append(states[-1])
    if before is not None and before.selected.outline is proof.outline and _same(before.states, states):
        return before
    whole = _step_state(proof.outline, own, {s.outline.id: s for s in before.step.walk()} if before else {})
    assert whole is not None  # the theorem has obligations
    results = tuple(s.judged for s in states if s.judged is not None)
    left_out = tuple(s.obligation.step for s in states if s.judged is None)
    return _Proof(tuple(states), whole, SelectedTheorem(proof.outline, (), left_out, results))


def _linked_proof(stated: TheoremSnapshot, link: Obligation, before: _Proof | None) -> _Proof:
    """The state of a theorem whose proof is in another module.  Like a citation, it rests on that one."""
    if before is not None and before.states[0].obligation is link:
        return before
    digest = stated.digests[0]
    result = _current_result(link, digest, None)
    assert result is not None  # a link needs no solver
    states = (ObligationState(link, EditorStatus.PROVED, digest, result, judged=result),)
    step = StepState(stated.outline, EditorStatus.PROVED, states)
    return _Proof(states, step, SelectedTheorem(stated.outline, (), (), (result,)))


def _step_state(
    outline: StepOutline, own: Mapping[str, list[ObligationState]], before: Mapping[str, StepState]
) -> StepState | None:
    """The state of a step with all steps below it; None if there are no obligations."""
    children = tuple(filter(None, (_step_state(child, own, before) for child in outline.children)))
    obligations = tuple(own.get(outline.id, ()))
    parts: tuple[ObligationState | StepState, ...] = (*obligations, *children)
    if not parts:
        return None
    old = before.get(outline.id)
    if old and _same((old.outline, *old.obligations, *old.children), (outline, *parts)):
        return old
    return StepState(outline, worst_status(part.status for part in parts), obligations, children)


def _same(old: Sequence[object], new: Sequence[object]) -> bool:
    """Whether both sequences consist of the same objects."""
    return len(old) == len(new) and all(a is b for a, b in zip(old, new, strict=True))


def _state(
    step: StepOutline, obligation: Obligation, digest: str, known: Results, before: ObligationState | None
) -> ObligationState:
    """The state of an obligation; the object ``before`` if nothing has changed."""
    found, running = known.results.get(digest), digest in known.running
    hints = known.missing.get(digest), known.lemmas.get(digest, ())
    if (
        before is not None
        and _same((before.obligation, before.result), (obligation, found))
        and ((before.status is EditorStatus.PROGRESS) == running and (before.missing, before.lemmas) == hints)
    ):
        return before
    status = EditorStatus.PROGRESS if running else _status(step, obligation, found)
    return ObligationState(
        obligation, status, digest, found, *hints, judged=_current_result(obligation, digest, found)
    )


def _current_result(obligation: Obligation, digest: str, found: Result | None) -> Result | None:
    """The result with the obligation's present dependencies, or the result of an obligation that needs no
    solver."""
    if found is None:
        verdict = immediate_verdict(obligation)
        return None if verdict is None else result_for(obligation, verdict)
    if isinstance(found.verdict, Proved) and (found.id, found.verdict.digest) != (obligation.id, digest):
        return result_for(obligation, found.verdict)  # this reports an error
    return replace(found, place=obligation.place, rests_on=obligation.rests_on)


def _conditional(step: StepState, open_: Sequence[OpenFact]) -> StepState:
    """The status of a theorem that is proved only under the condition that others are.

    Unchecked theorems of the same module are left out, because they have their own mark.
    """
    path = step.outline.place.path
    known = tuple(fact for fact in open_ if fact.state != "not checked" or fact.place.path != path)
    if step.status is not EditorStatus.PROVED or not known:
        return step
    states = {fact.state for fact in known}
    if states == {"not checked"}:
        return replace(step, status=EditorStatus.PENDING, open=known)
    omitted = states <= {"omitted", "not checked"}
    return replace(step, status=EditorStatus.OMITTED if omitted else EditorStatus.FAILED, open=known)


def _status(step: StepOutline, obligation: Obligation, result: Result | None) -> EditorStatus:
    if obligation.refused:
        return EditorStatus.FAILED
    if obligation.omitted:
        return EditorStatus.MISSING if step.head == step.place else EditorStatus.OMITTED
    if result is None:
        return EditorStatus.PENDING
    if result.proved:
        return EditorStatus.PROVED
    return EditorStatus.OMITTED if isinstance(result.verdict, Omitted) else EditorStatus.FAILED
