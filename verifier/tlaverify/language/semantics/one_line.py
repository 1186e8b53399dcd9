"""Write terms as TLA+ text on one line.

Precedences are those of ``syntax.operators``.  Parentheses are added where operators could be misread.
Each text has a precedence: 0 for a text that extends as far as possible, 18 for one that needs no
parentheses.
"""

import re
from collections.abc import Callable, Mapping, Sequence
from itertools import groupby
from typing import Final

from tlaverify.kernel.binders import fresh
from tlaverify.kernel.escapes import quote_string
from tlaverify.kernel.operators import STANDARD_MODULE
from tlaverify.kernel.sequent import Path
from tlaverify.kernel.term import (
    Apply,
    Bind,
    Binder,
    Bound,
    Decimal,
    Kind,
    Lambda,
    Let,
    LetDef,
    Num,
    Str,
    Symbol,
    Term,
    builtin,
    is_builtin,
    is_builtin_of,
)
from tlaverify.language.semantics.patterns import tuple_patterns
from tlaverify.language.syntax.operators import CANONICAL, OPERATORS, RESERVED, Fix

Names = Mapping[Symbol, str]
"""The names of bound variables, and of symbols without a name at the place."""

ATOM: Final = 18
_APPLICATION: Final = 17
_PRIME: Final = 15
_MEMBERSHIP: Final = 5
"""The precedences of ``f[x]`` and ``r.a``, of ``x'`` and ``x^+``, and of ``\\in``."""
SEVERAL: Final = frozenset(name for name, o in OPERATORS.items() if o.left and o.fix is Fix.INFIX) - {
    "/\\",
    "\\/",
    "\\X",
}
"""Left-associative operators: ``a op b op c`` is ``(a op b) op c``.  For others, such as \\X, it is one
operator with three arguments."""

PREFIX: Final[dict[str, tuple[int, int]]] = {
    "~": (4, 4),
    "ENABLED": (4, 15),
    "UNCHANGED": (4, 15),
    "[]": (4, 15),
    "<>": (4, 15),
    # a lower precedence than SANY's, because the book differs
    "SUBSET": (8, 13),
    "UNION": (8, 13),
    "DOMAIN": (9, 14),
    "-.": (12, 12),
}
_POSTFIX: Final = frozenset(n for n, o in OPERATORS.items() if o.fix is Fix.POSTFIX and n not in "[.")
_WORD: Final = re.compile(r"[A-Za-z0-9_]*[A-Za-z][A-Za-z0-9_]*\Z")
_FIELD: Final = re.compile(r"[A-Za-z][A-Za-z0-9_]*\Z")
_LIKE_A_FILTER: Final = re.compile(r"(\w+|<<.*>>) \\in ")


def plain(name: str) -> str:
    """The name without characters that are not allowed in identifiers."""
    return name.replace("$", "_").replace("!", "_")


def range_of(op: str) -> tuple[int, int]:
    """The precedence range of an infix operator."""
    found = OPERATORS[op]
    return found.low, found.high


def _field(term: Term) -> str | None:
    """The string that can follow a dot; None if the term is no such string."""
    if not isinstance(term, Str) or not _FIELD.match(term.value) or term.value in RESERVED:
        return None
    return None if term.value.startswith(("WF_", "SF_")) else term.value


def field_name(term: Term) -> str:
    assert isinstance(term, Str)
    return term.value


def _is_prefixed(term: Term) -> bool:
    """Whether the term is written with a prefix operator that may follow another one."""
    if not isinstance(term, Apply) or term.op.kind is not Kind.BUILTIN or term.op.name not in PREFIX:
        return False
    return not _is_negated_relation(term)


def _is_negated_relation(term: Apply) -> bool:
    """Whether the term is written as ``a # b`` or ``a \\notin b``."""
    return term.op.name == "~" and is_builtin_of(term.args[0], ("=", "\\in"))


class OneLine:
    """Writes terms.

    path   returns the name of a symbol that is not bound; None to use the symbol's own name.
    taken  tells whether a name is in use, so that no bound variable may have it.
    """

    def __init__(self, path: Callable[[Symbol], Path], taken: Callable[[str], bool]) -> None:
        self._path = path
        self._taken = taken

    def flat(self, term: Term, names: Names, least: int = 0) -> str:
        """The term on one line, in parentheses if its precedence is not higher than ``least``."""
        text, low = self.one(term, names)
        needs_parentheses = least > 0 and low <= least and low < ATOM
        return f"({text})" if needs_parentheses else text

    def one(self, term: Term, names: Names) -> tuple[str, int]:
        """The term on one line, and its precedence."""
        if isinstance(term, Num):
            return str(term.value), ATOM
        if isinstance(term, Str):
            return quote_string(term.value), ATOM
        if isinstance(term, Decimal):
            return term.text, ATOM
        if isinstance(term, Bind):
            return self._bind(term, names)
        if isinstance(term, Lambda):
            inner, params = self.fresh(term.params, names)
            return f"LAMBDA {', '.join(declared(term.params, params))} : {self.flat(term.body, inner)}", 0
        if isinstance(term, Let):
            inner, defs = self.definitions(term, names)
            return f"LET {' '.join(defs)} IN {self.flat(term.body, inner)}", 0
        assert isinstance(term, Apply)
        return self._apply(term, names)

    def _named(self, symbol: Symbol, names: Names) -> Path:
        name = names.get(symbol)
        return self._path(symbol) if name is None else ((name, symbol.arity),)

    def _apply(self, term: Apply, names: Names) -> tuple[str, int]:
        path = self._named(term.op, names)
        if len(path) > 1:
            return self._call(path, term.args, names), ATOM
        name = path[0][0]
        if term.op.kind is Kind.BUILTIN:
            return self._builtin(name, term.args, names)
        if name in OPERATORS:
            return self._operation(name, term.args, names)
        return self._call(path, term.args, names), ATOM

    def _call(self, path: Path, args: Sequence[Term], names: Names) -> str:
        """``I(x)!Op(y)``."""
        parts, i = [], 0
        for name, count in path:
            given = ", ".join(self._argument(a, names) for a in args[i : i + count])
            if f"({given})" in CANONICAL or given.startswith("*") or given.endswith(("!*", ", *")):
                given = f" {given} "  # not (+), which is \oplus, and not the start or end of a comment
            parts.append(f"{name}({given})" if given else name)
            i += count
        return "!".join(parts)

    def _argument(self, arg: Term, names: Names) -> str:
        """An argument.  An operator that only passes on its parameters is written as a name."""
        if isinstance(arg, Lambda) and isinstance(arg.body, Apply) and arg.body.op not in arg.params:
            passed = tuple(a.op if isinstance(a, Apply) and not a.args else None for a in arg.body.args)
            if passed == arg.params and (name := self._operator(arg.body.op, names)):
                return name
        return self.flat(arg, names)

    def _operator(self, symbol: Symbol, names: Names) -> str:
        """The name of an operator as an argument; empty if a LAMBDA is necessary."""
        if symbol.kind is Kind.BUILTIN and symbol.name not in (*OPERATORS, *STANDARD_MODULE):
            return ""
        path = self._named(symbol, names)
        name, last = "!".join(part for part, _ in path), path[-1][0]
        sign = OPERATORS.get(last)
        if any(count for _, count in path[:-1]) or (sign is not None and sign.fix is not Fix.INFIX):
            return ""
        return name

    def fresh(self, symbols: Sequence[Symbol], names: Names) -> tuple[Names, list[str]]:
        """Choose unused names for bound symbols.  Returns the extended ``names`` and the new ones."""
        inner = {**names, **_kept([names[s] for s in symbols if s in names])}
        used = set(names.values())
        shown = []
        for s in symbols:
            name = base = plain(s.name)
            n = 1
            while name in used or name in RESERVED or self._taken(name):
                name = f"{'Op' if base in OPERATORS else base}_{n}"
                n += 1
            used.add(name)
            inner[s] = name
            shown.append(name)
        return inner, shown

    def _operation(self, op: str, args: Sequence[Term], names: Names) -> tuple[str, int]:
        """Write an operator that has a symbol, built-in or not."""
        if op in PREFIX:
            low, high = PREFIX[op]
            arg = args[0]
            text, inner = self.one(arg, names)
            if inner <= high and (op == "-." or not _is_prefixed(arg)):
                text, inner = f"({text})", ATOM
            space = "" if op in ("~", "[]", "<>", "-.") else " "
            return f"{'-' if op == '-.' else op}{space}{text}", min(low, inner)
        if op in _POSTFIX:
            return f"{self.flat(args[0], names, _PRIME)}{op}", _PRIME
        low, high = range_of(op)
        parts = []
        for i, arg in enumerate(args):
            is_chain = i == 0 and op in SEVERAL and self._applies(arg, op, names)
            parts.append(self.flat(arg, names, low - 1 if is_chain else high))  # a - b - c, not (a - b) - c
        tight = op in ("..", "^") and not any(" " in part for part in parts)
        return (op if tight else f" {op} ").join(parts), low

    def _applies(self, term: Term, op: str, names: Names) -> bool:
        return isinstance(term, Apply) and len(term.args) == 2 and self._named(term.op, names) == ((op, 2),)

    def _builtin(self, op: str, args: Sequence[Term], names: Names) -> tuple[str, int]:
        def f(t: Term, least: int = 0) -> str:
            return self.flat(t, names, least)

        inner = args[0] if args else None
        if op == "~" and isinstance(inner, Apply) and _is_negated_relation(builtin(op, inner)):
            return self._operation("#" if inner.op.name == "=" else "\\notin", inner.args, names)
        if len(args) == 1 and op in ("/\\", "\\/", "\\X"):
            return self.one(args[0], names)
        if args and op in OPERATORS:
            return self._operation(op, args, names)
        if op == "IF":
            return f"IF {f(args[0])} THEN {f(args[1])} ELSE {f(args[2])}", 0
        if op == "CASE":
            arms = [f"{f(args[i], 1)} -> {f(args[i + 1], 1)}" for i in range(0, len(args) - 1, 2)]
            if len(args) % 2:
                arms.append(f"OTHER -> {f(args[-1], 1)}")
            return "CASE " + " [] ".join(arms), 0
        if op == "{}":
            return "{" + ", ".join(map(f, args)) + "}", ATOM
        if op == "<<>>":
            return "<<" + ", ".join(map(f, args)) + ">>", ATOM
        if op == "APPLY":
            return f(args[0], _PRIME) + self._key(args[1], names), _APPLICATION
        if op == "UNSPECIFIED":  # only outside its function; it has no name, but a pair has no element 0
            return f"<<{f(args[0])}, {f(args[1])}>>[0]", ATOM
        if op == "EXCEPT":
            return self._except(args, names), ATOM
        if op == "[->]":
            return f"[{f(args[0])} -> {f(args[1])}]", ATOM
        if op in ("REC", "RECSET"):
            sign = "|->" if op == "REC" else ":"
            fields = [f"{field_name(args[i])} {sign} {f(args[i + 1])}" for i in range(0, len(args), 2)]
            return "[" + ", ".join(fields) + "]", ATOM
        if op == "[]_":
            return f"[{f(args[0])}]_{self._subscript(args[1], names)}", ATOM
        if op == "<<>>_":
            return f"<<{f(args[0])}>>_{self._subscript(args[1], names)}", ATOM
        if op in ("WF_", "SF_"):
            return f"{op}{self._subscript(args[0], names)}({f(args[1])})", ATOM
        return self._call(((op, len(args)),), args, names), ATOM

    def _index(self, arg: Term, names: Names) -> str:
        if is_builtin(arg, "<<>>") and len(arg.args) > 1:
            return ", ".join(self.flat(a, names) for a in arg.args)
        return self.flat(arg, names)

    def _except(self, args: Sequence[Term], names: Names) -> str:
        updates: list[str] = []
        fn: Term = builtin("EXCEPT", *args)
        while is_builtin(fn, "EXCEPT"):
            inner, key, value = fn.args
            path = self._key(key, names)
            head: Term = builtin("APPLY", inner, key)
            while is_builtin(value, "EXCEPT") and value.args[0] == head:
                path += self._key(value.args[1], names)
                head = builtin("APPLY", head, value.args[1])
                value = value.args[2]
            updates.append(f"!{path} = {self.flat(value, names)}")
            fn = inner
        return f"[{self.flat(fn, names)} EXCEPT {', '.join(reversed(updates))}]"

    def _key(self, key: Term, names: Names) -> str:
        field = _field(key)
        return f"[{self._index(key, names)}]" if field is None else f".{field}"

    def _subscript(self, sub: Term, names: Names) -> str:
        text, low = self.one(sub, names)
        return text if low == ATOM and (_WORD.match(text) or text.startswith("<<")) else f"({text})"

    def _bounds(self, bounds: Sequence[Bound], shown: Sequence[str], names: Names) -> str:
        """``x, y \\in S, z \\in T``."""
        parts = []
        for domain, group in groupby(zip(bounds, shown, strict=True), lambda pair: pair[0].domain):
            membership = "" if domain is None else f" \\in {self.flat(domain, names, _MEMBERSHIP)}"
            parts.append(", ".join(name for _, name in group) + membership)
        return ", ".join(parts)

    def quantifier(self, term: Bind, shown: Sequence[str], names: Names, keyword: str = "") -> str:
        """``\\E x, y \\in S :``.  After variables without a set, a new quantifier begins.

        keyword  takes the place of the first quantifier's symbol.
        """
        parts = []
        for _, group in groupby(zip(term.bounds, shown, strict=True), lambda pair: pair[0].domain is None):
            bounds, own = zip(*group, strict=True)
            parts.append(f"{keyword or term.binder.value} {self._bounds(bounds, own, names)} :")
            names, keyword = {**names, **_kept(own)}, ""
        return " ".join(parts)

    def _with_patterns(self, term: Bind, names: Names) -> str | None:
        """``[<<x, y>> \\in S |-> e]`` for a function that was written with tuple patterns; else None."""
        found = tuple_patterns(term)
        if found is None:
            return None
        groups, body = found
        inner, parts = names, []
        for group in groups:
            assert group.domain is not None
            inner, shown = self.fresh(group.symbols, inner)
            pattern = f"<<{', '.join(shown)}>>" if group.tupled else shown[0]
            parts.append(f"{pattern} \\in {self.flat(group.domain, names, _MEMBERSHIP)}")
        return f"[{', '.join(parts)} |-> {self.flat(body, inner)}]"

    def _bind(self, term: Bind, names: Names) -> tuple[str, int]:
        if (function := self._with_patterns(term, names)) is not None:
            return function, ATOM
        inner, shown = self.fresh([b.symbol for b in term.bounds], names)
        body = self.flat(term.body, inner)
        if term.binder not in (Binder.FILTER, Binder.MAP, Binder.FUNCTION):
            return f"{self.quantifier(term, shown, names)} {body}", 0
        bounds = self._bounds(term.bounds, shown, names)
        if term.binder is Binder.FILTER:
            return f"{{{bounds} : {body}}}", ATOM
        if term.binder is Binder.FUNCTION:
            return f"[{bounds} |-> {body}]", ATOM
        # {a \\in S /\\ e : b \\in T} would be read as a subset of S /\\ e.
        if is_builtin(term.body, "\\in") or _LIKE_A_FILTER.match(body):
            body = f"({body})"
        return f"{{{body} : {bounds}}}", ATOM

    def definitions(self, term: Let, names: Names) -> tuple[Names, list[str]]:
        """The definitions of a LET, and the names for writing its body."""
        inner = names
        out = []
        for d in term.defs:
            before = inner
            inner, (name,) = self.fresh((d.symbol,), inner)
            if d.recursive:
                out.append(f"RECURSIVE {declared((d.symbol,), (name,))[0]}")
            out.append(self._definition(d, name, inner if d.recursive else before))
        return inner, out

    def _definition(self, d: LetDef, name: str, names: Names) -> str:
        inner, params = self.fresh(d.params, names)
        return f"{_head(name, declared(d.params, params))} == {self.flat(d.body, inner)}"


def _kept(names: Sequence[str]) -> Names:
    """Reserve names that are in use although no visible symbol has them."""
    return {fresh(name): name for name in names}


def declared(symbols: Sequence[Symbol], shown: Sequence[str]) -> list[str]:
    """The declarations of parameters and new symbols: ``x, F(_), _ + _``."""
    return [_head(name, "_" * s.arity) for s, name in zip(symbols, shown, strict=True)]


def _head(name: str, params: Sequence[str]) -> str:
    """The left side of a definition: ``Op(x, y)``, ``x + y``."""
    if not params:
        return name
    sign = OPERATORS.get(name)
    if sign is None:
        return f"{name}({', '.join(params)})"
    if sign.fix is Fix.INFIX:
        return f"{params[0]} {name} {params[-1]}"
    return f"{params[0]} {name}" if sign.fix is Fix.POSTFIX else f"{name} {params[0]}"
