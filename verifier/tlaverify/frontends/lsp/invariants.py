"""The quick fix that finds an inductive invariant."""

from collections.abc import Callable, Iterator, Mapping, Sequence
from pathlib import Path

from msgspec import Struct

from tlaverify.api.job import ModuleText
from tlaverify.check.proofs.write import with_proof_module
from tlaverify.check.session.internal import version
from tlaverify.check.session.modules.snapshot import Snapshot
from tlaverify.explain.render.trace_text import PrintedAction, PrintedTrace, print_trace
from tlaverify.frontends.lsp.proposals import NothingFound, Search
from tlaverify.frontends.lsp.state import EditorStatus, StepCursor, StepState
from tlaverify.kernel.escapes import join_words
from tlaverify.kernel.shapes import is_call
from tlaverify.kernel.term import Term, is_builtin
from tlaverify.language.semantics.program import TheoremUnit
from tlaverify.language.syntax import ast
from tlaverify.models.systems.read import read_claim
lazy from tlaverify import api
lazy from tlaverify.check.session.outcome.transcript import Circumstances
lazy from tlaverify.explain.render.picture import picture_of
lazy from tlaverify.models.traces.trace import Trace
lazy from tlaverify.report.answers.json_types import InvariantJson, describe_report
lazy from tlaverify.report.formats import behaviour_transcript, document


class InvariantRequest(Struct, frozen=True):
    """What to find an invariant for.

    name     a theorem ``Spec => []P`` if ``claimed`` is set; else a state predicate that some step does not
             preserve.
    failing  the digests of the unproved obligations that state that it is preserved.
    """

    theorem: TheoremUnit
    name: str
    claimed: bool
    failing: tuple[str, ...]


def question_at(cursor: StepCursor) -> InvariantRequest | None:
    """The question for an unproved theorem ``Spec => []P``, or for a step that fails to prove that an
    invariant is preserved."""
    module, unit, whole = cursor.theorem.module, cursor.theorem.unit, cursor.whole
    if not isinstance(unit, TheoremUnit) or unit not in module.theorems:
        return None
    if isinstance(unit.node.proof, ast.Unreadable):  # the proof is being typed
        return None
    if whole.status in (EditorStatus.PROVED, EditorStatus.PROGRESS):
        return None
    kept = _find_broken_invariants(whole)
    if read_claim(module, unit) is not None:
        missing = whole.status in (EditorStatus.MISSING, EditorStatus.OMITTED) and not whole.children
        if missing or kept:
            return InvariantRequest(unit, unit.id, True, tuple(digest for _, digest in kept))
        return None
    if not (here := _find_broken_invariants(cursor.step)):
        return None
    name = here[0][0]
    return InvariantRequest(unit, name, False, tuple(digest for n, digest in kept if n == name))


def _find_broken_invariants(step: StepState) -> list[tuple[str, str]]:
    """The names of the invariants that failing steps should preserve, with the digests of the obligations."""
    return [(name, one.digest) for one in step.failures if (name := _invariant(one.obligation.goal))]


def _invariant(goal: Term) -> str:
    r"""``Inv`` for ``Inv /\ Next => Inv'``; empty if the goal is not a primed state predicate."""
    while is_builtin(goal, "=>"):
        goal = goal.args[1]
    inner = goal.args[0] if is_builtin(goal, "'") else None
    return inner.op.name if is_call(inner) and not inner.args else ""


def found_invariant(
    search: Search, cursor: StepCursor, on_lemmas: Callable[[Sequence[str], Sequence[str]], None]
) -> str:
    """Add an inductive invariant and its checked proof to the module.

    on_lemmas  called with the digests of obligations and the lemmas found for them, as definitions.
    """
    question = question_at(cursor)
    assert question is not None
    answer, trace = _ask(question.name, search)
    on_lemmas(question.failing, [f"{lemma.name} == {lemma.formula}" for lemma in answer.lemmas])
    if answer.result != "proved":
        if answer.result != "false" or trace is None:
            raise NothingFound(_why(answer))
        raise shown_behaviour(_why(answer), trace, search.state.path, "--property", question.name)
    assert answer.proof is not None and search.state.module is not None
    text = with_proof_module(search.state.module, question.theorem, answer.proof.text, question.claimed)
    search.job.report("checking the proof in context")
    _demand_proved(search, text)
    return text


def _demand_proved(search: Search, text: str) -> None:
    """Raise NothingFound unless all new theorems, and all theorems with a new proof, are proved."""
    path, workspace = search.job.workspace(ModuleText(search.state.path, text))
    snapshot = workspace.snapshot(path, search.job.roots)
    if snapshot.program is None or len(snapshot.diagnostics) > len(search.snapshot.diagnostics):
        raise NothingFound("an invariant was found, but what it needs is defined below the theorem")
    known = {*_texts(search.snapshot, search.state.text)}
    parts = zip(snapshot.theorems.values(), _texts(snapshot, text), strict=True)
    new = [o for theorem, said in parts if said not in known for o in theorem.obligations]
    if not new or not all(search.prover.proved(new)):
        raise NothingFound("an invariant was found, but not all of its proof holds here")


def _texts(snapshot: Snapshot, text: str) -> Iterator[str]:
    """The text of each theorem with its proof."""
    lines = text.splitlines()
    for theorem in snapshot.theorems.values():
        place = theorem.outline.place
        yield "\n".join(lines[place.line - 1 : place.end_line]).strip()


def _ask(name: str, search: Search) -> tuple[InvariantJson, Trace | None]:
    """The answer of ``verify infer`` as in its JSON, and the violating behaviour if there is one.

    Raises NothingFound if there is no answer.
    """
    result = api.infer(search.module_text, name, job=search.job)
    if result.interrupted:
        raise NothingFound("the search for an invariant was stopped")
    if result.report is None or (answer := describe_report(result.report).only_invariant) is None:
        problems = (problem.message for problem in result.diagnostics)
        raise NothingFound("\n".join(problems) or "the search for an invariant failed")
    violation = result.report.first_violation
    return answer, None if violation is None else violation.trace


def shown_behaviour(why: str, trace: Trace, path: Path, *flags: str) -> NothingFound:
    """The refusal for a false property, with its behaviour as text and as a page.

    path, flags  the arguments with which ``verify infer`` finds the behaviour.
    """
    picture = picture_of(trace)
    made = Circumstances(version(), join_words(["verify", "infer", path.name, *flags]), exit=10)
    page = document("html", behaviour_transcript(trace, picture, made, 0.0), dict, None, picture)
    return NothingFound(why, "\n".join(behaviour_lines(print_trace(trace))) + "\n", page)


def _why(answer: InvariantJson) -> str:
    """The reason why there is no proof."""
    if answer.result == "false":
        assert answer.trace is not None
        trace = answer.trace.behaviour
        way = ", ".join(action.name for action in trace.actions)
        unsaid = "".join(f"; no assumption says that {formula}" for formula in answer.unsaid)
        return f"{trace.headline}{f' ({way})' if way else ''}{unsaid}"
    found = ", ".join(lemma.name for lemma in answer.lemmas)
    lemmas = f"; lemmas found so far: {found}" if found else ""
    if answer.result == "not proved":
        return f"an invariant was found, but not all of its proof holds{lemmas}"
    return f"no invariant was found{lemmas}"


def behaviour_lines(trace: PrintedTrace) -> Iterator[str]:
    """A behaviour that violates a property, as text for an editor.

    Each state lists all variables; ``*`` marks those that the step has changed.
    """
    yield trace.headline
    if trace.constants:
        yield from ("", "Constants", *(f"    {name} = {value}" for name, value in trace.constants.items()))
    before: Mapping[str, str] = {}
    named = ["initial state", *(_action(action) for action in trace.actions)]
    for number, (action, state) in enumerate(zip(named, trace.states, strict=True), 1):
        yield from ("", f"State {number}: {action}")
        for name, value in state.items():
            changed = bool(before) and before.get(name) != value
            yield f"  {'*' if changed else ' '} {name} = {value}"
        before = state


def _action(action: PrintedAction) -> str:
    arguments = ", ".join("?" if value is None else value for value in action.arguments)
    return f"{action.name}({arguments})" if arguments else action.name
