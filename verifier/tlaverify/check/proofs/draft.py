"""Unfinished proofs: trees of steps whose leaves are citations or still open, and their TLA+ text."""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from typing import Final

from msgspec import Struct

from tlaverify.check.proofs.wrap import WIDTH, wrapped
from tlaverify.explain.refute import Refutation
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Term

_WIDTH: Final = 96


@dataclass(frozen=True, slots=True)
class ByProof:
    """``BY facts DEF definitions``; OBVIOUS if both are empty.  ``minimal``: each citation is needed."""

    facts: tuple[str, ...] = ()
    definitions: tuple[str, ...] = ()
    minimal: bool = field(default=False, compare=False)


@dataclass(frozen=True, slots=True)
class OpenLeaf:
    """A leaf without a proof; ``why`` is printed as a comment beside it.

    tried    a search for citations has already failed.
    refuted  a counterexample, if there is one.
    """

    why: str = ""
    tried: bool = False
    refuted: Refutation | None = field(default=None, compare=False)


@dataclass(frozen=True, slots=True)
class DraftStep:
    """``<2>label. statement`` with its proof; ``proof`` is None for a step that takes none.

    label      empty for an unnamed step, whose facts are usable in all later steps.
    given      which of the optional premises the statement assumes.
    formula    the statement, where a strategy may write it in other words.
    statement  its lines; all but the first are indented relative to the start of the statement.
    comment    is printed on the line above.
    premise    P, if the statement is ``P => Q`` and P is the name of an invariant.
    defines    the name and the body of each operator of a DEFINE step.
    keyword    CASE, PICK or SUFFICES, if a strategy has begun the statement with one.
    """

    label: str
    statement: str
    proof: Draft | None = None
    given: tuple[Term, ...] = field(default=(), compare=False)
    formula: Term | None = field(default=None, compare=False)
    comment: str = field(default="", compare=False)
    premise: str = field(default="", compare=False)
    defines: tuple[tuple[str, str], ...] = field(default=(), compare=False)
    keyword: str = field(default="", compare=False)

    @property
    def is_proved(self) -> bool:
        """Whether the proof is a BY or OBVIOUS."""
        return isinstance(self.proof, ByProof)


class StepsProof(Struct, frozen=True):
    """A proof of steps, the last of which is QED."""

    steps: tuple[DraftStep, ...]


type Draft = ByProof | OpenLeaf | StepsProof
OBVIOUS: Final = ByProof()


def lines(draft: Draft, level: int = 1, indent: int = 0) -> list[str]:
    """The proof as lines of TLA+, with steps at ``level``; ``indent`` is the column of what it proves."""
    pad = " " * indent
    if isinstance(draft, OpenLeaf):
        return [f"{pad}  OMITTED" + (f" \\* {draft.why}" if draft.why else "")]
    if isinstance(draft, ByProof):
        return [f"{pad}  {line}" for line in _by(draft, _WIDTH - indent - 2)]
    out: list[str] = []
    for step in draft.steps:
        head = f"{pad}<{level}>{step.label}. " if step.label else f"{pad}<{level}> "
        first, *rest = wrapped(step.statement, WIDTH - len(head))
        if step.comment:
            out.append(rf"{pad}\* {step.comment}")
        out.append(head + first)
        out.extend((" " * len(head) + line).rstrip() for line in rest)
        if step.proof is not None:
            inner = indent + 2 if isinstance(step.proof, StepsProof) else indent
            out.extend(lines(step.proof, level + 1, inner))
    return out


def _by(by: ByProof, width: int) -> list[str]:
    if by == OBVIOUS:
        return ["OBVIOUS"]
    facts = _wrap_names("BY ", by.facts, width) if by.facts else ["BY"]
    if not by.definitions:
        return facts
    whole = f"{facts[-1]} DEF {', '.join(by.definitions)}"
    if len(whole) <= width:
        return [*facts[:-1], whole]
    if not by.facts:
        return _wrap_names("BY DEF ", by.definitions, width)
    return [*facts, *_wrap_names("DEF ", by.definitions, width - 3, "   ")]


def _wrap_names(head: str, names: tuple[str, ...], width: int, pad: str = "") -> list[str]:
    """The names separated by commas, wrapped at ``width``."""
    out = [pad + head]
    for number, name in enumerate(names):
        word = name + ("," if number + 1 < len(names) else "")
        first, *rest = wrapped(word, width - len(head))
        if (rest or len(out[-1]) + len(word) > width) and out[-1].strip() != head.strip():
            out[-1] = out[-1].rstrip()
            out.append(pad + " " * len(head))
        out[-1] += first
        out += (pad + " " * len(head) + line for line in rest)
        out[-1] += " "
    out[-1] = out[-1].rstrip()
    return out


def level_below(step: str) -> int:
    """The level of the steps that prove a theorem or step, by its id: 2 for ``Module!Theorem!<1>2``."""
    last = step.rpartition("!")[2]
    return 1 + int(last[1 : last.index(">")]) if last.startswith("<") else 1


def _walk(draft: Draft, step: str) -> Iterator[tuple[str, Draft]]:
    """The draft and all proofs in it, each with the id of what it proves."""
    yield step, draft
    for name, part in _name_steps(draft, step) if isinstance(draft, StepsProof) else ():
        if part.proof is not None:
            yield from _walk(part.proof, name)


def leaves(draft: Draft, step: str) -> Iterator[tuple[str, ByProof | OpenLeaf]]:
    """Each leaf proof with the id of the step that it proves; ``step`` is the id of what ``draft`` proves."""
    return ((name, proof) for name, proof in _walk(draft, step) if not isinstance(proof, StepsProof))


def replaced(draft: Draft, proofs: Mapping[str, Draft], step: str) -> Draft:
    """The draft with new proofs for some steps; ``proofs`` maps the ids of steps to them."""
    if step in proofs:
        return proofs[step]
    if not isinstance(draft, StepsProof):
        return draft
    steps = tuple(
        part if part.proof is None else replace(part, proof=replaced(part.proof, proofs, name))
        for name, part in _name_steps(draft, step)
    )
    return StepsProof(steps)


def steps_at(draft: Draft, step: str, at: str) -> tuple[DraftStep, ...]:
    """The steps in the proof of the step ``at``; ``step`` is the id of what ``draft`` proves."""
    proof = next((proof for name, proof in _walk(draft, step) if name == at), None)
    return proof.steps if isinstance(proof, StepsProof) else ()


def _name_steps(draft: StepsProof, at: str) -> Iterator[tuple[str, DraftStep]]:
    """The steps with their ids, as ``obligations.outline.step_names`` gives them; ``at`` is their parent."""
    level = level_below(at)
    for number, step in enumerate(draft.steps, 1):
        if step.statement == "QED":
            yield f"{at}!<{level}>QED", step
        else:
            yield f"{at}!<{level}>{step.label or f'#{number}'}", step
