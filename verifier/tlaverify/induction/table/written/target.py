"""Replace a proof file without losing anything that is in it."""

from __future__ import annotations

import os
from pathlib import Path

from msgspec import Struct

from tlaverify.check.proofs.comments import Comment
from tlaverify.check.proofs.digests import find_generated, is_proof_file
from tlaverify.check.proofs.recipe import describe_changed_question
from tlaverify.check.session.module_files import create_file, edited, replace_file, require_generated
from tlaverify.check.session.modules.workspace import Workspace
from tlaverify.check.session.usage import UsageProblem
from tlaverify.induction.table.earlier_proof import (
    find_lost_assumption,
    find_lost_claim,
    find_lost_property,
    has_only_properties,
    require_same_assumptions,
)
from tlaverify.induction.table.table import InductionTable
from tlaverify.induction.table.written.proof_file import list_changed_meanings
from tlaverify.language.syntax.source import source_of
from tlaverify.models.systems.read import claims


class ProofTarget(Struct, frozen=True):
    """A file with its content before the run; None if it did not exist."""

    path: Path
    before: bytes | None

    @classmethod
    def read(cls, path: Path) -> ProofTarget:
        """Raises UsageProblem if the file is somebody else's."""
        before = path.read_bytes() if path.is_file() and os.access(path, os.R_OK) else None
        if before is None or not is_proof_file(before.decode("utf-8", "replace")):
            require_generated(path)
        elif before.decode("utf-8", "replace").encode() != before:
            raise UsageProblem(f"{path} is not replaced: it is not in UTF-8", "save it in that encoding")
        return cls(path, before)

    @property
    def is_finished(self) -> bool:
        """Whether the file exists, and was written without an open cell."""
        return self.before is not None and Comment.OPEN.encode() not in self.before

    @property
    def text(self) -> str:
        return (self.before or b"").decode("utf-8", "replace").replace("\r\n", "\n")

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
            create_file(self.path, text.encode())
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
        from tlaverify.check.ledger.violations import describe_false_lemmas, models_of

        roots = [Path(m.path).parent for m in table.subject.program.modules.values() if not m.library]
        workspace = Workspace()
        if (program := workspace.snapshot(self.path, roots).program) is None:
            return True
        module = program.main
        cited = find_generated(module.node, module.source.text).cited
        if not any(claim.theorem.name in cited for claim in claims(module)):
            return is_proof_file(module.source.text)  # a repair has removed the theorem that states them
        return bool(describe_false_lemmas(module, models_of(program, workspace, roots)[0].values()))
