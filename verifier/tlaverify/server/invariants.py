"""The quick fix that finds an inductive invariant.  It runs ``verify infer`` in another process."""

from __future__ import annotations

import json
import subprocess
import tempfile
import threading
import time
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, Final

from tlaverify.kernel.term import Apply, Kind, Term, is_builtin
from tlaverify.obligations.generate import ProofContext
from tlaverify.proofs.write import with_proof_module
from tlaverify.semantics.program import TheoremUnit
from tlaverify.server.behaviour import behaviour_text
from tlaverify.server.proposals import NothingFound, Proposal
from tlaverify.server.state import EditorStatus, ModuleState, StepState
from tlaverify.session.prove import Cancellation, Prover
from tlaverify.session.snapshot import Snapshot
from tlaverify.session.workspace import Workspace
from tlaverify.syntax import ast
from tlaverify.systems.read import read_claim

_LONGEST: Final = 900.0
"""The time limit for a search in seconds.  The command line has no such limit."""
_LOOK: Final = 0.1


@dataclass(frozen=True, slots=True)
class InvariantRequest:
    """What to find an invariant for.

    name     a theorem ``Spec => []P`` if ``claimed`` is set; else a state predicate that some step does not
             preserve.
    failing  the digests of the unproved obligations that state that it is preserved.
    """

    theorem: TheoremUnit
    name: str
    claimed: bool
    failing: tuple[str, ...]


@dataclass(frozen=True, slots=True)
class Surroundings:
    """What a search needs.

    command  the command that starts this program such that it ends when its standard input is closed.
    texts    the texts of the open modules.
    roots    the folders in which to look for modules.
    lemmas   called with the digests of obligations and the lemmas found for them, as definitions.
    """

    command: Sequence[str]
    texts: Mapping[Path, str]
    roots: Sequence[Path]
    lemmas: Callable[[Sequence[str], Sequence[str]], None] = field(default=lambda digests, lemmas: None)


def question_at(state: ModuleState, theorem: ProofContext, step: StepState) -> InvariantRequest | None:
    """The question for an unproved theorem ``Spec => []P``, or for a step that fails to prove that an
    invariant is preserved."""
    unit = theorem.unit
    if not isinstance(unit, TheoremUnit) or unit not in theorem.module.theorems:
        return None
    if isinstance(unit.node.proof, ast.Unreadable):  # the proof is being typed
        return None
    whole = next((t for t in state.theorems if t.outline.id == theorem.id), step)
    if whole.status in (EditorStatus.PROVED, EditorStatus.PROGRESS):
        return None
    kept = [*_kept(whole)]
    if read_claim(theorem.module, unit) is not None:
        missing = whole.status in (EditorStatus.MISSING, EditorStatus.OMITTED) and not whole.children
        if missing or kept:
            return InvariantRequest(unit, unit.id, True, tuple(digest for _, digest in kept))
        return None
    here = [*_kept(step)]
    if not here:
        return None
    name = here[0][0]
    return InvariantRequest(unit, name, False, tuple(digest for n, digest in kept if n == name))


def _kept(step: StepState) -> Iterator[tuple[str, str]]:
    """The names of the invariants that failing steps should preserve, with the digests of the obligations."""
    for one in step.walk():
        for found in one.obligations:
            name = _invariant(found.obligation.goal) if found.status is EditorStatus.FAILED else ""
            if name:
                yield name, found.digest


def _invariant(goal: Term) -> str:
    r"""``Inv`` for ``Inv /\ Next => Inv'``; empty if the goal is not a primed state predicate."""
    while is_builtin(goal, "=>"):
        goal = goal.args[1]
    if not is_builtin(goal, "'"):
        return ""
    inner = goal.args[0]
    named = isinstance(inner, Apply) and inner.op.kind is Kind.DEFINED and not inner.args
    return inner.op.name if isinstance(inner, Apply) and named else ""


def found_invariant(state: ModuleState, question: InvariantRequest, around: Surroundings) -> Proposal:
    """A proposal that adds an inductive invariant and its checked proof to the module."""

    def work(prover: Prover, token: Cancellation, on_progress: Callable[[str], None]) -> str:
        assert state.snapshot is not None and state.snapshot.program is not None
        answer = _ask(state.path, question.name, around, token, on_progress)
        lemmas = [f"{lemma['name']} == {lemma['formula']}" for lemma in answer["lemmas"]]
        around.lemmas(question.failing, lemmas)
        if answer["result"] != "proved":
            trace = answer["trace"] if answer["result"] == "false" else None
            if trace is None:
                raise NothingFound(_why(answer))
            raise NothingFound(_why(answer), behaviour_text(trace), answer["page"])
        main = state.snapshot.program.main
        text = with_proof_module(main, question.theorem, answer["proof"]["text"], question.claimed)
        on_progress("checking the proof where it will stand")
        _demand_proved(state, text, around, prover)
        return text

    return Proposal("Invariant found", work)


def _demand_proved(state: ModuleState, text: str, around: Surroundings, prover: Prover) -> None:
    """Raise NothingFound unless all new theorems, and all theorems with a new proof, are proved."""
    workspace = Workspace()
    for path, other in around.texts.items():
        workspace.edit(path, other)
    assert state.snapshot is not None
    snapshot = workspace.change(state.path, text, around.roots)
    if snapshot.program is None or len(snapshot.diagnostics) > len(state.snapshot.diagnostics):
        raise NothingFound("an invariant was found, but what it needs is defined below the theorem")
    known = {*_texts(state.snapshot, state.text)}
    parts = zip(snapshot.theorems.values(), _texts(snapshot, text), strict=True)
    new = [o for theorem, said in parts if said not in known for o in theorem.obligations]
    if not new or not all(prover.proved(new)):
        raise NothingFound("an invariant was found, but not all of its proof holds here")


def _texts(snapshot: Snapshot, text: str) -> Iterator[str]:
    """The text of each theorem with its proof."""
    lines = text.splitlines()
    for theorem in snapshot.theorems.values():
        place = theorem.outline.place
        yield "\n".join(lines[place.line - 1 : place.end_line]).strip()


def _ask(
    path: Path, name: str, around: Surroundings, token: Cancellation, on_progress: Callable[[str], None]
) -> dict[str, Any]:
    """The answer of ``verify infer``, with its report as ``page``.

    Raises NothingFound with its error message if there is no answer.
    """
    with tempfile.TemporaryDirectory(prefix="tlaverify-infer-", ignore_cleanup_errors=True) as made:
        folder = Path(made)
        for other, text in around.texts.items():
            if other == path or other.name != path.name:
                (folder / other.name).write_text(text, encoding="utf-8")
        roots = [word for root in (path.parent, *around.roots) for word in ("-I", str(root))]
        page = folder / "behaviour.html"
        words = ["infer", str(folder / path.name), "--property", name, *roots]
        words += ["--json", "--report", str(page)]
        said: list[str] = []
        with (folder / "answer.json").open("wb") as out, subprocess.Popen(
            [*around.command, *words], stdin=subprocess.PIPE, stdout=out, stderr=subprocess.PIPE
        ) as process:
            assert process.stderr is not None
            lines = (line.decode("utf-8", "replace").strip() for line in process.stderr)
            listener = threading.Thread(target=_listen, args=(lines, said, on_progress), daemon=True)
            listener.start()
            end = time.monotonic() + _LONGEST
            while process.poll() is None:
                if token.cancelled or time.monotonic() > end:
                    process.kill()
                    raise NothingFound("the search for an invariant was stopped")
                time.sleep(_LOOK)
            listener.join()
        try:
            answer: dict[str, Any] = json.loads((folder / "answer.json").read_bytes())
            made = page.read_text(encoding="utf-8") if page.exists() else ""
            answer["page"] = made.replace(str(folder / path.name), path.name)
        except ValueError:
            raise NothingFound("\n".join(said).strip() or "the search for an invariant failed") from None
    if "result" not in answer:
        problems = [problem["message"] for problem in answer.get("diagnostics", ())]
        raise NothingFound("\n".join(problems) or "the search for an invariant failed")
    return answer


def _listen(lines: Iterator[str], said: list[str], on_progress: Callable[[str], None]) -> None:
    """Keep all lines.  Those before the first empty line report the progress."""
    for line in lines:
        if line and "" not in said:
            on_progress(line)
        said.append(line)


def _why(answer: Mapping[str, Any]) -> str:
    """The reason why there is no proof."""
    if answer["result"] == "false":
        way = ", ".join(action["name"] for action in answer["trace"]["actions"])
        unsaid = "".join(f"; no assumption says that {formula}" for formula in answer["unsaid"])
        return f"{answer['trace']['headline']}{f' ({way})' if way else ''}{unsaid}"
    found = ", ".join(lemma["name"] for lemma in answer["lemmas"])
    lemmas = f"; lemmas found so far: {found}" if found else ""
    if answer["result"] == "not proved":
        return f"an invariant was found, but not all of its proof holds{lemmas}"
    return f"no invariant was found{lemmas}"
