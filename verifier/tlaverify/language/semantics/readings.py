"""Warn about text that TLA+ tools understand in two different ways."""

from typing import Final

from tlaverify.kernel.diagnostic import Diagnostic, warn_of
from tlaverify.kernel.mentions import symbols_in
from tlaverify.kernel.term import Symbol
from tlaverify.language.semantics.program import Program
from tlaverify.language.syntax import ast
from tlaverify.language.syntax.operators import BY_THE_BOOK
from tlaverify.language.syntax.walk import nodes


def two_readings(program: Program) -> tuple[Diagnostic, ...]:
    """Warnings for the main module, in the order of the text."""
    source = program.main.source
    found = []
    for node in nodes(program.main.node):
        if (outer := _operator(node)) and outer.args and (reading := _reading(outer)):
            place, (message, note) = source.place(node.span), reading
            found.append(warn_of("two-readings", f"{message}, as TLAPS does", place, note, "add parentheses"))
    return tuple(sorted(found, key=lambda d: (d.annotations[0].place.line, d.annotations[0].place.column)))


def _operator(node: ast.Node) -> ast.Name | None:
    return node.path[0] if isinstance(node, ast.OpApp) and isinstance(node.path[0], ast.Name) else None


def _reading(outer: ast.Name) -> tuple[str, str] | None:
    """How we and SANY read the operator with an operand that has no parentheses; None if both agree."""
    inner = _operator(outer.args[-1 if outer.name == "=>" else 0])
    if inner is None:
        return None
    a, b = outer.name, inner.name
    if (a, b) in BY_THE_BOOK:
        return f"{a} a {b} b is read as {a} (a {b} b)", f"SANY and TLC read ({a} a) {b} b"
    if a == b == "=>":
        return "a => b => c is read as a => (b => c)", "SANY and TLC reject it"
    if {a, b} == {"/\\", "\\/"}:
        return f"a {b} b {a} c is read as (a {b} b) {a} c", "SANY and TLC reject it"
    return None


def guessed_values(program: Program) -> tuple[Diagnostic, ...]:
    """Warn about operators that are nondeterministic in Apalache but denote one fixed value in proofs."""
    module = program.main
    if not any(map(is_guess, module.definitions)):  # the search below is slow in a large module
        return ()
    note = "what is proved holds for one choice"
    return tuple(
        warn_of("two-readings", f"{s.name} {ONE_FIXED_VALUE}", d.place, note, FREE_CHOICE)
        for d in module.definitions.values()
        if d.symbol.scope == module.name and d.place is not None
        for s in symbols_in(d.body)
        if is_guess(s)
    )


def is_guess(symbol: Symbol) -> bool:
    """Whether the operator's definition is only a stub for a free choice of Apalache."""
    return name_in_tlc(symbol) in _GUESSES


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


ONE_FIXED_VALUE: Final = "is one fixed value here; Apalache chooses another one each time"
FREE_CHOICE: Final = "write \\E x \\in S : ... x ... for a free choice"
_GUESSES: Final = (("Apalache", "Guess"), ("Apalache", "Gen"), ("Option", "OptionGuess"))
