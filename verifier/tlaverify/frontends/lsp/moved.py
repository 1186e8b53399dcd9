"""Adjust marks to a changed text until it has been read."""

from __future__ import annotations

from collections.abc import Sequence

from tlaverify.frontends.lsp.merge import places, together
from tlaverify.frontends.lsp.messages import Mark
from tlaverify.frontends.lsp.state import EditorStatus, ModuleState
from tlaverify.frontends.lsp.text import text_of


class Marked:
    """The marks that the editor has, with the lines of their steps."""

    def __init__(self, state: ModuleState, marks: Sequence[Mark]) -> None:
        self._state, self._marks = state, marks

    def after(self, text: str) -> list[Mark]:
        """The marks at their new lines; changed steps are pending."""
        old, new = text_of(self._state.text).lines, text_of(text).lines
        same, now = places(old, new), places(old, new, changed=True)
        out = []
        for mark, step in zip(self._marks, self._state.steps(), strict=True):
            first, last = step.outline.place.line - 1, step.outline.place.end_line - 1
            if first not in now:
                continue  # the line was deleted
            # a proof may begin on the next line
            whole = together(same, range(first, min(last + 2, len(old))))
            by = now[first] - first
            moved = {name: {**at, "line": at["line"] + by} for name, at in mark["range"].items()}
            out.append(
                {**mark, "status": mark["status"] if whole else str(EditorStatus.PENDING), "range": moved}
            )
        return out
