"""Warn about text that TLA+ tools understand in two different ways."""

from __future__ import annotations

from collections.abc import Container
from typing import Final

from tlaverify.kernel.diagnostic import Annotation, Diagnostic
from tlaverify.kernel.mentions import symbols_in
from tlaverify.kernel.term import Symbol
from tlaverify.language.semantics.program import ModuleInfo, Program
from tlaverify.language.syntax import ast
from tlaverify.language.syntax.operators import BY_THE_BOOK
from tlaverify.language.syntax.walk import nodes


def two_readings(program: Program) -> tuple[Diagnostic, ...]:
    """Warnings for the main module, in the order of the text."""
    source = program.main.source
    found = [
        (n.span, n.path[0].name, operand.path[0].name)
        for n in nodes(program.main.node)
        if isinstance(n, ast.OpApp) and isinstance(n.path[0], ast.Name) and len(n.path[0].args) == 1
        for operand in n.path[0].args
        if isinstance(operand, ast.OpApp)
        and isinstance(operand.path[0], ast.Name)
        and (n.path[0].name, operand.path[0].name) in BY_THE_BOOK
    ]
    return tuple(
        Diagnostic(
            "two-readings",
            f"{prefix} a {infix} b is read as {prefix} (a {infix} b), as TLAPS does",
            (Annotation(source.place(span)),),
            severity="warning",
            notes=(f"SANY and TLC read ({prefix} a) {infix} b",),
            hints=("add parentheses",),
        )
        for span, prefix, infix in sorted(found, key=lambda f: (f[0].line, f[0].column))
    )


def guessed_values(program: Program) -> tuple[Diagnostic, ...]:
    """Warn about operators that are nondeterministic in Apalache but denote one fixed value in proofs."""
    return guesses(program.main, (program.main.name,))


def guesses(module: ModuleInfo, scopes: Container[str]) -> tuple[Diagnostic, ...]:
    """Like ``guessed_values``, for the definitions that come from the modules named in ``scopes``."""
    return tuple(
        Diagnostic(
            "two-readings",
            f"{s.name} is one fixed value here; Apalache chooses another one each time",
            (Annotation(d.place),),
            severity="warning",
            notes=("what is proved holds for one choice",),
            hints=(FREE_CHOICE,),
        )
        for d in module.definitions.values()
        if d.symbol.scope in scopes and d.place is not None
        for s in symbols_in(d.body)
        if (s.scope, s.name) in _GUESSES
    )


def original_name(symbol: Symbol) -> tuple[str, str]:
    """The module and the name of an operator; for a copy that an INSTANCE has made, those of the original."""
    return symbol.scope.rpartition("/")[2], symbol.name.rpartition("!")[2]


def name_in_tlc(symbol: Symbol) -> tuple[str, str]:
    """The module and name by which TLC finds its own implementation, even for a user's copy of the module."""
    module, name = original_name(symbol)
    return module.removesuffix(" (file)"), name


def is_project_copy(symbol: Symbol) -> bool:
    """Whether the operator is from a project's file that has the name of a module of the library."""
    return original_name(symbol)[0].endswith(" (file)")


FREE_CHOICE: Final = "write \\E x \\in S : ... x ... for a free choice"
_GUESSES: Final = (("Apalache", "Guess"), ("Apalache", "Gen"), ("Option", "OptionGuess"))
