"""Find the place in the module for a failure in generated code."""

import ast
import re
import warnings
from collections.abc import Iterator
from contextlib import contextmanager
from types import CodeType, TracebackType
from typing import Final

from tlaverify.kernel.sequent import Place
from tlaverify.kernel.term import Symbol, Term
from tlaverify.language.semantics.load import library_modules
from tlaverify.language.semantics.places import Places
from tlaverify.language.semantics.printing import show
from tlaverify.language.semantics.readings import original_name
from tlaverify.models.states.problems import Fault, NotExplored

_MARK: Final = re.compile(r"#(\d+)$")


class GeneratedCode:
    """The generated code, and the term that each line is about."""

    def __init__(self, places: Places) -> None:
        self._places = places
        self._marks: list[tuple[Term, Symbol | None]] = []
        self._texts: dict[str, tuple[list[str], Symbol | None]] = {}
        self.characters = 0
        """The length of all code so far.  The time to write and compile it is proportional to that."""
        self.owner: Symbol | None = None
        """The definition that generated code currently belongs to."""

    @contextmanager
    def inside(self, symbol: Symbol | None) -> Iterator[None]:
        """Inside the ``with``, generated code belongs to the definition of the symbol."""
        saved, self.owner = self.owner, symbol
        try:
            yield
        finally:
            self.owner = saved

    def mark(self, term: Term) -> str:
        """A comment to end a line with, which marks it as the code for the term."""
        self._marks.append((term, self.owner))
        return f" #{len(self._marks) - 1}\n"

    def compiled(self, text: str) -> CodeType:
        """Compile the text, so that ``place_of`` recognises its failures.

        Python's parser allows only 100 levels of indentation.  So a text may have ``def h(): ...`` in a
        function, and the body of h afterwards, at the top level.
        """
        name = f"<states {len(self._texts)}>"
        self.characters += len(text)
        self._texts[name] = (text.split("\n"), self.owner)
        if "(): ...\n" not in text:
            return _compile(text, name)
        module = ast.parse(text, name)
        bodies = {part.name: part.body for part in module.body[1:] if isinstance(part, ast.FunctionDef)}
        for node in list(ast.walk(module)):
            if isinstance(node, ast.FunctionDef):
                node.body = bodies.get(node.name, node.body)
        del module.body[1:]
        return _compile(module, name)

    def place(self, term: Term) -> Place | None:
        """The place of a term in the current definition."""
        return None if self.owner is None else self._places.of(term, self.owner)

    def place_of(self, error: BaseException) -> tuple[Term | None, Place | None]:
        """The innermost conjunct whose code failed, and its place.  One of the user's comes first."""
        trace: TracebackType | None = error.__traceback__
        found: tuple[Term | None, Place | None] = (None, None)
        while trace is not None:
            text = self._texts.get(trace.tb_frame.f_code.co_filename)
            is_library = text and text[1] and original_name(text[1])[0] in library_modules()
            if text is not None and not (is_library and found[1]):
                found = self._at(text[0], trace.tb_lineno, text[1])
            trace = trace.tb_next
        return found

    def refused(
        self,
        term: Term,
        why: str,
        place: Place | None = None,
        hints: tuple[str, ...] = (),
        fault: Fault | None = None,
    ) -> NotExplored:
        """The error to raise for a term."""
        return NotExplored(f"`{show(term)}`: {why}", place or self.place(term), hints, fault)

    def _at(self, lines: list[str], number: int, owner: Symbol | None) -> tuple[Term | None, Place | None]:
        mark = _MARK.search(lines[number - 1]) if number <= len(lines) else None
        if mark is None:
            return None, None if owner is None else self._places.of(None, owner)
        term, symbol = self._marks[int(mark[1])]
        return term, None if symbol is None else self._places.origin(term, symbol)


def _compile(source: str | ast.Module, name: str) -> CodeType:
    """Python would warn of ``<<x, y>>.a``.  If the model ever evaluates that, the user gets a diagnostic."""
    with warnings.catch_warnings(action="ignore", category=SyntaxWarning):
        return compile(source, name, "exec")
