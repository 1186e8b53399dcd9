"""Write a script: from expressions to SMT-LIB text with triggers, theories and declarations."""

import re
from collections.abc import Callable, Iterable, Mapping, Sequence
from functools import cache
from importlib.resources import files
from itertools import combinations, takewhile, zip_longest
from typing import Any, Final

from tlaverify.encodings import smt
from tlaverify.encodings.encoder import Encoder, Unencodable
from tlaverify.encodings.names import symbol_text
from tlaverify.encodings.normal_form import list_cases, normalise
from tlaverify.encodings.smt import ANY_MARK, BOOL, INT, INT_MARK, TRUE, Expr, U
from tlaverify.encodings.statement import MAX_TEXT, SmtAssertion, TooLong, count_characters, stated, text
from tlaverify.encodings.values import BoolVal, IntVal
from tlaverify.kernel.term import Kind

_WITNESSES: Final = 8
_COMMENT_OR_SYMBOL: Final = re.compile(r";.*|\w+!|\bU\b")
_THEORIES: Final = ("booleans", "integers", "intervals", "sequences", "extensionality")
_MAX_PROBLEM: Final = 500_000
"""Characters.  The passes over a problem visit it as a tree."""
_CONSTRUCTORS: Final[dict[str, Callable[..., Expr]]] = {
    "and": lambda *parts: smt.conj(parts),
    "not": smt.not_,
    "=>": smt.implies,
    "=": smt.eq,
    "<=": smt.le,
}
_THEORY_SYMBOLS: Final[dict[str, dict[str, tuple[tuple[str, ...], str]]]] = {
    "booleans": {"true!": ((), U), "false!": ((), U)},
    "integers": {"i2u!": ((INT,), U), "u2i!": ((U,), INT), "isint!": ((U,), BOOL)},
    "intervals": {"range!": ((INT, INT), U), "in!": ((U, U), BOOL)},
    "sequences": {"isseq!": ((U,), BOOL), "len!": ((U,), INT), "isfcn!": ((U,), BOOL), "dom!": ((U,), U)},
    "extensionality": {
        "ext!": ((U, U), BOOL),
        "in!": ((U, U), BOOL),
        "differ!": ((U, U), U),
        "at!": ((U, U), U),
        "isfcn!": ((U,), BOOL),
        "dom!": ((U,), U),
        "app!": ((U, U), U),
    },
}


@cache
def theory(name: str) -> str:
    """The text of an axiom file, with its comments, as it is inserted into queries."""
    text = files("tlaverify.encodings.theories").joinpath(f"{name}.smt2").read_text(encoding="utf-8")
    return with_symbols_written(text)


def with_symbols_written(text: str) -> str:
    """Replace the symbols in a text from ``theories/`` by their SMT-LIB names; comments are not changed.

    Before: ``(in! x S)``.  After: ``(|in!:| x S)``.
    """

    def write(found: re.Match[str]) -> str:
        part = found.group()
        return part if part.startswith(";") else symbol_text(part)

    return _COMMENT_OR_SYMBOL.sub(write, text)


def script(enc: Encoder, assertions: Iterable[SmtAssertion], names: Sequence[str] = ()) -> str:
    """The SMT-LIB script that asserts the theories, the definitional axioms and ``assertions``.

    names  the names of the first assertions, for unsat cores.

    Raises TooLong if the text exceeds ``MAX_TEXT`` characters.
    """
    final = stated(assertions)
    for n in list(enc.tuples):
        if "sequences" in enc.theories:
            _tuple_axioms(enc, n)
    used = _symbols(final)
    if "ext!" in used:
        enc.theories["extensionality"] = None
    marks: list[Expr] = []
    if ANY_MARK in used:
        marks += [smt.mark(e) for e in _universe_constants(enc)]
    axioms = stated(enc.axioms.values())
    theories = [t for t in _THEORIES if t in enc.theories]
    for t in theories:
        for symbol, kind in _THEORY_SYMBOLS[t].items():
            enc.signature.setdefault(symbol, kind)
    used |= _symbols(axioms)
    if ANY_MARK in used:
        enc.signature.setdefault(ANY_MARK, ((U,), BOOL))
    if INT_MARK in used:
        enc.signature.setdefault(INT_MARK, ((INT,), BOOL))
        marks = [smt.mark(e) for e in _integer_constants(enc)] + marks
    if "STRING!" in enc.signature:  # its elements are stated below
        enc.signature.setdefault("in!", ((U, U), BOOL))
    lines = ["(set-logic ALL)", f"(declare-sort {U} 0)"]
    for name, (args, sort) in sorted(enc.signature.items()):
        lines.append(f"(declare-fun {symbol_text(name)} ({' '.join(args)}) {sort})")
    strings = tuple(smt.app(f'"{s}"', (), U) for s in sorted(enc.strings))
    if len(strings) > 1:
        lines.append(f"(assert {text(smt.distinct(strings))})")
    if "STRING!" in enc.signature:
        lines += [f"(assert {text(smt.app('in!', (s, smt.app('STRING!', (), U)), BOOL))})" for s in strings]
    lines += [theory(t).rstrip() for t in theories]
    lines += _asserted(axioms)
    lines += [f"(assert {text(m)})" for m in marks]
    lines += _asserted(final, names)
    return "\n".join(lines) + "\n"


def list_problems(enc: Encoder, assertions: Sequence[SmtAssertion]) -> list[tuple[Expr, ...]]:
    """What ``script`` asserts, in negation normal form, once for each case of the negated goal.

    Only the sets that are arguments get extensionality.  Raises Unencodable if the formulas are too large.
    """
    for n in list(enc.tuples) if "sequences" in enc.theories else ():
        _tuple_axioms(enc, n)
    strings = [smt.app(f'"{s}"', (), U) for s in sorted(enc.strings)]
    axioms = [smt.not_(smt.eq(*pair)) for pair in combinations(strings, 2)]
    axioms += (axiom for name in _THEORIES[:-1] if name in enc.theories for axiom in _read_theory(name))
    marks = [a.assertion for a in assertions if a.assertion.name == "ext!"]
    x = smt.var("x", U)
    for a, b in (mark.args for mark in marks):
        axioms.append(smt.implies(smt.forall([x], smt.iff(enc.in_u(x, a), enc.in_u(x, b))), smt.eq(a, b)))
    given = (*axioms, *enc.axioms, *(a.assertion for a in assertions if a.assertion not in marks))
    *facts, goal = map(normalise, (TRUE, *given))
    counted: dict[int, int] = {}
    if sum(count_characters(e, counted) for e in (*facts, goal)) > _MAX_PROBLEM:
        raise Unencodable("it is too large to instantiate from models")
    return [
        tuple(part for e in (*facts, case) for part in smt.operands(smt.AND, e) if part is not TRUE)
        for case in dict.fromkeys(list_cases(goal))
    ]


def _read_theory(name: str) -> list[Expr]:
    """The axioms of a file, which may only use the few constructs that are read here."""
    lines = files("tlaverify.encodings.theories").joinpath(f"{name}.smt2").read_text(encoding="utf-8")
    tokens = iter(re.findall(r"[()]|[^\s()]+", re.sub(";.*", "", lines)))
    sorts = {symbol: sort for own in _THEORY_SYMBOLS.values() for symbol, (_, sort) in own.items()}

    def read_list() -> list[Any]:
        return [read_list() if token == "(" else token for token in takewhile(")".__ne__, tokens)]

    def convert(e: Any, bound: Mapping[str, Expr]) -> Expr:
        head, *rest = e if isinstance(e, list) else [e]
        if head == "forall":
            own = {x: smt.var(x, U if sort == "U" else sort) for x, sort in rest[0]}
            _, body, _, pattern = rest[1]
            return smt.forall(own.values(), convert(body, own), (tuple(convert(t, own) for t in pattern),))
        args = tuple(convert(argument, bound) for argument in rest)
        if head in sorts:
            return smt.app(head, args, sorts[head])
        return _CONSTRUCTORS[head](*args) if args else bound.get(head) or smt.integer(int(head))

    return [convert(axiom, {}) for _, axiom in read_list()]


def _asserted(statements: Iterable[SmtAssertion], names: Sequence[str] = ()) -> list[str]:
    lines, length = [], 0
    for statement, name in zip_longest(statements, names, fillvalue=""):
        assert isinstance(statement, SmtAssertion)
        if statement.triggered != TRUE:
            length += len(statement.text)
            if length > MAX_TEXT:
                raise TooLong
            stated = f"(! {statement.text} :named |{name}|)" if name else statement.text
            lines.append(f"(assert {stated})")
    return lines


def _symbols(statements: Iterable[SmtAssertion]) -> frozenset[str]:
    return frozenset().union(*(s.symbols for s in statements))


def _integer_constants(enc: Encoder) -> list[Expr]:
    names = (name for name, sorts in enc.signature.items() if sorts == ((), INT))
    return [smt.app(name, (), INT) for name in names if "." not in name]


def _universe_constants(enc: Encoder) -> list[Expr]:
    """The constants of the sequent as values of sort U, and a few of its sets and functions.

    Sets and functions in the forms of symbols come first.
    """
    constants = [
        enc.to_u(v)
        for (symbol, primed), v in list(enc.symbols.items())
        if symbol.kind is Kind.CONSTANT and not primed and not isinstance(v, (IntVal, BoolVal))
    ]
    named = list(dict.fromkeys((*enc.formed_terms, *enc.closed_terms)))
    return list(dict.fromkeys((*constants, *named[:_WITNESSES])))


def _tuple_axioms(enc: Encoder, n: int) -> None:
    """Assert that the tuples of length n are exactly the sequences of length n."""
    bound = tuple(smt.var(f"f{i}", U) for i in range(n))
    e = smt.app(f"tuple! {n}", bound, U)
    for fact in (enc.is_seq_u(e), smt.eq(enc.len_u(e), smt.integer(n))):
        enc.axiom_about(e, fact)
    s = smt.var("s", U)
    items = tuple(enc.app_u(s, smt.app("i2u!", (smt.integer(i + 1),), U)) for i in range(n))
    sized = smt.conj((enc.is_seq_u(s), smt.eq(enc.len_u(s), smt.integer(n))))
    whole = smt.implies(sized, smt.eq(s, smt.app(f"tuple! {n}", items, U)))
    enc.axiom(smt.forall((s,), whole, ((enc.len_u(s),),)))
