"""Replace a proof file without losing anything that is in it."""

from __future__ import annotations

import os
from dataclasses import dataclass
from pathlib import Path

from tlaverify.check.proofs.comments import Comment
from tlaverify.check.session.module_files import create_file, edited, replace_file, require_generated
from tlaverify.check.session.usage import UsageProblem
from tlaverify.induction.table.earlier_proof import find_lost_claim
from tlaverify.induction.table.table import InductionTable
from tlaverify.induction.written.proof_file import is_proof_file


@dataclass(frozen=True, slots=True)
class ProofTarget:
    """A file with its content before the run; None if it did not exist."""

    path: Path
    before: bytes | None

    @classmethod
    def read(cls, path: Path) -> ProofTarget:
        """Raises UsageProblem if the file is somebody else's."""
        before = path.read_bytes() if path.is_file() and os.access(path, os.R_OK) else None
        if before is None or not is_proof_file(before.decode("utf-8", "replace")):
            require_generated(path)
        return cls(path, before)

    def write(self, table: InductionTable) -> None:
        """Write the table's proof or draft.  Raises UsageProblem, also if the file has changed meanwhile."""
        text = table.proof or table.draft
        assert text is not None
        if self.before is None:
            create_file(self.path, text.encode())
            return
        earlier = self.before.decode("utf-8", "replace").replace("\r\n", "\n")
        is_finished = Comment.OPEN not in earlier
        if is_finished and (lost := find_lost_claim(earlier.partition("\n====")[0], table.claim)):
            message = f"{self.path} is not replaced: it proves {lost}, and the new proof does not"
            raise UsageProblem(message, "name another file with --write FILE, or delete that one")
        replace_file(self.path, self.before, edited(self.before, text))
