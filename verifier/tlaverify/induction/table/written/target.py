"""Replace a proof file without losing anything that is in it.

The claim of a generated proof module is read, so that a new proof does not erase another claim.
The earlier module is not elaborated, because the specification may have changed since it was written.
"""

import os
import re
from collections.abc import Sequence
from pathlib import Path
from typing import Final

from msgspec import Struct

from tlaverify.check.ledger.model import QuestionPart
from tlaverify.check.proofs.comments import Comment
from tlaverify.check.proofs.digests import find_generated, is_proof_file
from tlaverify.check.proofs.edit import ModuleEditor
from tlaverify.check.proofs.recipe import describe_changed_question, recipe_of
from tlaverify.check.session.module_files import create_file, edited, replace_file, require_generated
from tlaverify.check.session.modules.workspace import Workspace
from tlaverify.check.session.usage import UsageProblem
from tlaverify.induction.graph.outline import THEOREMS
from tlaverify.induction.table.table import InductionTable, InvarianceClaim
from tlaverify.induction.table.written.proof_file import list_changed_meanings
from tlaverify.kernel.escapes import join_words
from tlaverify.kernel.text_files import decode_text, encode_text, with_line_feeds
from tlaverify.language.syntax.source import source_of
from tlaverify.models.systems.read import claims
lazy from tlaverify.check.ledger.violations import describe_false_lemmas, models_of

_DEFINITION: Final = re.compile(r"^(\w+) ==(.*(?:\n .*)*)", re.MULTILINE)
_THEOREM: Final = re.compile(r"^THEOREM (\w+) ==(.*(?:\n (?! *(?:BY|OBVIOUS|OMITTED)\b).*)*)", re.MULTILINE)
_ASSUMPTION: Final = re.compile(r"^ASSUME \w+ ==(.*(?:\n .*)*)", re.MULTILINE)
_INVARIANT: Final = re.compile(rf"{THEOREMS[0]}\d*")


class ProofTarget(Struct, frozen=True):
    """A file with its content before the run; None if it did not exist."""

    path: Path
    before: bytes | None

    @classmethod
    def read(cls, path: Path) -> ProofTarget:
        """Raises UsageProblem if the file is somebody else's."""
        before = path.read_bytes() if path.is_file() and os.access(path, os.R_OK) else None
        if before is None or not is_proof_file(cls(path, before).text):
            require_generated(path)
        return cls(path, before)

    @property
    def is_finished(self) -> bool:
        """Whether the file exists, and was written without an open cell."""
        return self.before is not None and Comment.OPEN.encode() not in self.before

    @property
    def text(self) -> str:
        return with_line_feeds(decode_text(self.before or b""))

    def write(self, table: InductionTable) -> list[str]:
        """Write the table's proof or draft, as ``replace`` does."""
        text = table.proof or table.draft
        assert text is not None
        return self.replace(text, table)

    def replace(self, text: str, table: InductionTable | None = None) -> list[str]:
        """Write a text that has the user's pieces.  Returns a note if the question has changed.

        Raises UsageProblem if a claim would be lost or weakened, or if the file has changed meanwhile.
        """
        if self.before is None:
            create_file(self.path, encode_text(text))
            return []
        earlier = self.text
        if self.is_finished:
            if lost := self._find_loss(earlier, text, table):
                message = f"{self.path} is not replaced: it proves {lost}, and the new proof does not"
                raise UsageProblem(message, "name another file with --write FILE, or delete that one")
            require_same_assumptions(self.path, earlier, text)
            if table and table.proof is None and (flag := find_lost_assumption(earlier, text, table.record)):
                message = f"{self.path} is not replaced: it has a finished proof with {flag}"
                raise UsageProblem(message, "give that flag again, or name another file with --write FILE")
        replace_file(self.path, self.before, edited(self.before, text))
        notes = describe_changed_question(earlier, text)
        sources = source_of(self.path, earlier), source_of(self.path, text)
        if is_proof_file(earlier) and (names := list_changed_meanings(*sources)):
            notes.append(f"note: your own statements use definitions that have changed: {', '.join(names)}")
        return notes

    def _find_loss(self, earlier: str, text: str, table: InductionTable | None) -> str:
        lost = find_lost_property(earlier, text, table.candidate.claim if table else None)
        if lost or table is None:
            return lost
        lost = find_lost_claim(earlier.partition("\n====")[0], table.candidate.claim)
        return "" if lost and has_only_properties(earlier) and self._has_obsolete_lemmas(table) else lost

    def _has_obsolete_lemmas(self, table: InductionTable) -> bool:
        """Whether a change of the specification has made them unreadable or false, or has led to a repair."""
        roots = [Path(m.path).parent for m in table.subject.program.modules.values() if not m.library]
        workspace = Workspace()
        if (program := workspace.snapshot(self.path, roots).program) is None:
            return True
        module = program.main
        cited = find_generated(module.node, module.source.text).cited
        if not any(claim.theorem.name in cited for claim in claims(module)):
            return is_proof_file(module.source.text)  # a repair has removed the theorem that states them
        return bool(describe_false_lemmas(module, models_of(program, workspace, roots)[0].values()))


def find_lost_claim(earlier: str, new: InvarianceClaim) -> str:
    """A statement or a conjunct that only the earlier proof has; empty if the new proof may replace it.

    The new proof may replace it if their last theorems are the same, or if both are about the same
    specification and the new invariant has every conjunct of the earlier one.
    """
    claim, new_claim = _read_last_theorem(earlier), " ".join(f"{new.specification} => []{new.goal}".split())
    if claim == new_claim:
        return ""
    conjuncts = _read_conjuncts(earlier)
    kept = {name: " ".join(text.split()) or name for name, text in new.definitions.items()}
    if not conjuncts or claim.partition(" => []")[0] != " ".join(new.specification.split()):
        return claim or "something else"
    # A name that stands for itself is a definition of the specification. A lemma may have moved there.
    lost = (text for name, text in conjuncts.items() if text not in kept.values() and kept.get(name) != name)
    return next(lost, "")


def require_same_assumptions(path: Path, earlier: str, new: str) -> None:
    """Raise UsageProblem if the new text of a finished proof assumes something that the earlier did not."""
    if added := [text for text in _read_assumptions(new) if text not in _read_assumptions(earlier)]:
        message = f"{path} is not replaced: its proof does not assume {added[0]}, and the new one does"
        raise UsageProblem(
            message, "to accept that, state it as an ASSUME of the specification, or name another file"
        )


def find_lost_assumption(earlier: str, new: str, record: Sequence[QuestionPart]) -> str:
    """A flag with an assumption that only the earlier proof has; empty if the module states it by now."""
    assumed = {_squeeze(part.name) for part in record if part.kind == "assumption"}
    if assumed.issuperset(map(_squeeze, _read_assumptions(earlier))):
        return ""
    before, now = recipe_of(earlier), recipe_of(new)
    for flag in ("--assume", "--cinit"):
        for text in before.values(flag):
            if text not in now.values(flag):
                return join_words([flag, text])
    return ""


def _read_assumptions(text: str) -> list[str]:
    """The formulas of a generated module's own ASSUMEs, each in one line."""
    return [" ".join(formula.split()) for formula in _ASSUMPTION.findall(text.partition("\n====")[0])]


def _squeeze(formula: str) -> str:
    """A long formula is printed with bullets instead of parentheses."""
    return re.sub(r"[\s()]|/\\|\\/", "", formula)


def list_properties(text: str) -> dict[str, str]:
    """The statements of the THEOREMs that no generated theorem cites, by their names.

    The user's are among them, because the theorem of a property is the user's once its proof is edited.
    """
    module = re.sub(r" *\\\*.*", "", text.partition("\n====")[0])  # a comment is no part of a statement
    cited = find_generated(ModuleEditor(text).tree, text).cited
    return {name: " ".join(stated.split()) for name, stated in _THEOREM.findall(module) if name not in cited}


def find_lost_property(earlier: str, new: str, claim: InvarianceClaim | None) -> str:
    """The statement of a property that only the earlier proof has; empty if there is none.

    claim  that of a table.  A theorem about the whole invariant is then left to ``find_lost_claim``.
    """
    stated = {" ".join(statement.split()) for _, statement in _THEOREM.findall(new.partition("\n====")[0])}
    if claim is not None:
        conjuncts = (*claim.definitions, *claim.goal.strip("()").split(" /\\ "))
        stated.update(" ".join(f"{claim.specification} => []{name}".split()) for name in conjuncts)
    lost = (text for name, text in list_properties(earlier).items() if not (claim and _is_whole(name)))
    return next((text for text in lost if text not in stated), "")


def has_only_properties(text: str) -> bool:
    """Whether the proof sets its properties apart from its lemmas, which are then no claim of their own."""
    properties = list_properties(text)
    return bool(properties) and not any(map(_is_whole, properties))


def _is_whole(theorem: str) -> bool:
    return theorem.rstrip("0123456789") == THEOREMS[-1]


def _read_last_theorem(text: str) -> str:
    """The theorem about the whole invariant.  Those about its properties may follow it."""
    theorems = {name: " ".join(statement.split()) for name, statement in _THEOREM.findall(text)}
    whole = (statement for name, statement in theorems.items() if _is_whole(name))
    return ["", *theorems.values(), *whole][-1]


def _read_conjuncts(text: str) -> dict[str, str]:
    """For each conjunct of the inductive invariant, its formula if the text defines it, or else its name."""
    bodies = {name: " ".join(body.split()) for name, body in _DEFINITION.findall(text)}
    parts = (p.strip() for n, body in bodies.items() if _INVARIANT.fullmatch(n) for p in body.split("/\\"))
    return {name: bodies.get(name, name) for name in parts if name}
