"""The statement of a theorem, which is elaborated when it is first needed."""

from __future__ import annotations

import sys
from functools import cached_property
from typing import Final

from tlaverify.kernel.sequent import Sequent
from tlaverify.kernel.work import at_most
from tlaverify.language.semantics import statements
from tlaverify.language.semantics.expressions import Elaborator
from tlaverify.language.semantics.scope import Scope, Statement, Text
from tlaverify.language.syntax import ast


class TheoremStatement:
    """The statement of the theorem ``ident`` in ``scope``.  Each property may raise DiagnosticError."""

    def __init__(self, node: ast.Theorem, scope: Scope, ident: str) -> None:
        self._node: Final = node.statement
        self._scope: Final = scope
        self._ident: Final = ident

    @property
    def statement(self) -> Statement:
        """The statement as it is cited: an ASSUME/PROVE is closed."""
        return self._elaborated[0]

    @property
    def opened(self) -> Statement:
        """The statement with the NEW symbols of ``inner``."""
        return self._elaborated[1]

    @property
    def inner(self) -> Scope:
        """The scope with the NEW symbols of an ASSUME/PROVE."""
        return self._elaborated[2]

    @cached_property
    def text(self) -> Text:
        """The text in which references to its subexpressions are resolved."""
        return statements.text_of(self._node, self._scope, self.inner)

    @cached_property
    def _elaborated(self) -> tuple[Statement, Statement, Scope]:
        node, scope = self._node, self._scope
        elab = Elaborator(scope)
        elab.theorem_goal = node.prove if isinstance(node, ast.AssumeProve) else node
        with at_most(sys.maxsize, "read a theorem"):  # a caller's budget must not depend on who asks first
            opened, inner = statements.statement(elab, node, scope.at(f"{scope.origin}!{self._ident}"))
            return statements.as_fact(opened), opened, inner if isinstance(opened, Sequent) else scope
