"""Warn about text that TLA+ tools understand in two different ways."""

from __future__ import annotations

from collections.abc import Container, Iterable
from typing import Final

from tlaverify.kernel.diagnostic import Annotation, Diagnostic
from tlaverify.kernel.mentions import symbols_in
from tlaverify.kernel.rewrite import subterms
from tlaverify.kernel.sequent import Definition
from tlaverify.kernel.term import Apply, Lambda, Num, Str, Symbol, Term, is_builtin_of, ref
from tlaverify.language.semantics.places import Places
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
            hints=(_FREE_CHOICE,),
        )
        for d in module.definitions.values()
        if d.symbol.scope in scopes and d.place is not None
        for s in symbols_in(d.body)
        if (s.scope, s.name) in _GUESSES
    )


def tlc_differences(program: Program) -> tuple[Diagnostic, ...]:
    """Warn where the main module uses an operator that TLC evaluates differently from its definition."""
    return differences(
        program.main, [d for d in program.main.definitions.values() if d.symbol.scope == program.main.name]
    )


def differences(module: ModuleInfo, definitions: Iterable[Definition]) -> tuple[Diagnostic, ...]:
    """Like ``tlc_differences``, for the given definitions.  ``docs/from-tlc.md`` has the sources."""
    uses = [
        (term, d, how)
        for d in definitions
        if d.place is not None
        for term in dict.fromkeys(subterms(d.body))
        if isinstance(term, Apply) and (how := _difference(term))
    ]
    places = Places(module.scope) if uses else None
    return tuple(
        Diagnostic(
            "two-readings",
            f"{term.op.name} {how[0]}",
            (Annotation(place),),
            severity="warning",
            notes=("the states of a TLC model follow TLC; proofs follow the text",),
            hints=(how[1],),
        )
        for term, d, how in uses
        if places and (place := places.of(term, d.symbol) or d.place)
    )


def original_name(symbol: Symbol) -> tuple[str, str]:
    """The module and the name of an operator; for a copy that an INSTANCE has made, those of the original."""
    return symbol.scope.rpartition("/")[2], symbol.name.rpartition("!")[2]


def name_in_tlc(symbol: Symbol) -> tuple[str, str]:
    """The module and name by which TLC finds its own implementation, even for a user's copy of the module."""
    return symbol.scope.removesuffix(" (file)"), symbol.name


def first_difference(terms: Iterable[Term]) -> str:
    """The name of the first operator in the terms that TLC evaluates otherwise; empty if there is none."""
    calls = (part for term in terms for part in subterms(term) if isinstance(part, Apply))
    return next((call.op.name for call in calls if _difference(call)), "")


def _difference(call: Apply) -> tuple[str, str] | None:
    """How TLC's value of the call differs from its definition, and a hint; None if it does not."""
    match name_in_tlc(call.op):
        case ("TLC", "RandomElement") | ("Randomization", "RandomSubset" | "RandomSetOfSubsets"):
            return "is one fixed value in TLA+; TLC chooses another one each time", _FREE_CHOICE
        case "TLC", "TLCSet" if call.args[0] == Str("exit"):
            return (
                "is TRUE in TLA+; TLC stops early, and this program does not",
                "use --max-states to stop early",
            )
        case "SequencesExt", "SelectInSubSeq" | "SelectLastInSubSeq" if call.args[1] != Num(1):
            return (
                "counts from the start of the part in its definition; TLC counts in the whole sequence",
                "apply SelectInSeq to a SubSeq, and add the offset if you need it",
            )
        case "BagsExt", "FoldBag" if (_combines(call.args[0]), call.args[1]) not in _NEUTRAL:
            return (
                "uses the start value for each distinct element in its definition; TLC uses it once",
                "start with a neutral value, and combine the result with the other one",
            )
        case operator if operator in _FOLDS and _combines(call.args[0]) is None:
            return (
                "may depend on the order of the elements, which TLA+ leaves open; TLC begins with the first",
                "FoldLeft and FoldRight have a fixed order",
            )
    return None


def _combines(operator: Term) -> str | None:
    """The operator in ``LAMBDA x, sum : f(x) + sum`` if it is commutative and associative; else None."""
    if not isinstance(operator, Lambda) or not is_builtin_of(operator.body, _COMMUTATIVE):
        return None
    accumulator = operator.params[1]
    uses = [a for a in operator.body.args if accumulator in a.free]
    return operator.body.op.name if uses == [ref(accumulator)] else None


_FREE_CHOICE: Final = "write \\E x \\in S : ... x ... for a free choice"
_COMMUTATIVE: Final = ("+", "*", "\\cup", "\\cap", "/\\", "\\/")
_NEUTRAL: Final = (("+", Num(0)), ("*", Num(1)))
_FOLDS: Final = (
    ("FiniteSetsExt", "FoldSet"),
    ("FiniteSetsExt", "ReduceSet"),
    ("Functions", "FoldFunction"),
    ("Functions", "FoldFunctionOnSet"),
    ("SequencesExt", "FoldSeq"),
)
_GUESSES: Final = (("Apalache", "Guess"), ("Apalache", "Gen"), ("Option", "OptionGuess"))
