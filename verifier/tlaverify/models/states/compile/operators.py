"""Translate applications of built-in operators to Python."""

import re
from collections.abc import Callable
from functools import lru_cache
from typing import Final

from tlaverify.kernel.shapes import is_image, is_variable
from tlaverify.kernel.term import Apply, Kind, Num, Str, Term, builtin, is_builtin, is_builtin_of
from tlaverify.models.evaluate.rules import STRICT
from tlaverify.models.evaluate.values import LazySet, Value, function
from tlaverify.models.states.compile import tracked
from tlaverify.models.states.compile.binders import comprehension
from tlaverify.models.states.compile.cases import write_case
from tlaverify.models.states.compile.entries import is_applied_lazily
from tlaverify.models.states.compile.membership import kind_in, member_of
from tlaverify.models.states.compile.updates import update
from tlaverify.models.states.compile.views import SIMPLE, CodeScope
from tlaverify.models.states.memo import Memo
from tlaverify.models.systems.unfold import components
lazy from tlaverify.models.states.compile.expressions import TermCompiler

_MAX_DUPLICATED_CHARS: Final = 40
"""Maximum length of source text that may be duplicated in an expression."""

_CALL: Final = re.compile(r"\b(?:[dkv]|cache)\d+\([^)]")
"""A call of a definition or an override."""

_RELATIONS: Final = frozenset({"=", "\\in", "\\subseteq", "<", "<=", "ENABLED"})
_MAX_RECORD_TYPES: Final = 64
_MAX_RECORDS: Final = 2048
"""So many records of one type take about a megabyte."""

type Args = tuple[Term, ...]
type Rule = Callable[[TermCompiler, Args, CodeScope], str]


def _may_repeat(text: str) -> bool:
    """Whether code may be evaluated twice.  A call may be recursive, which doubles the work at each level."""
    return len(text) <= _MAX_DUPLICATED_CHARS and not _CALL.search(text)


def _values(template: str) -> Rule:
    """A rule for arguments that must be listed explicitly: ``({0} + {1})``."""
    return lambda w, args, here: template.format(*(w.value(a, here) for a in args))


def _raw(template: str) -> Rule:
    """A rule whose arguments can be lazy sets."""
    return lambda w, args, here: template.format(*(w.raw(a, here) for a in args))


def _all(before: str, after: str = ")") -> Rule:
    """A rule for any number of arguments: ``f(a, b, )``."""
    return lambda w, args, here: before + "".join(f"{w.value(a, here)}, " for a in args) + after


def _numbers(template: str) -> Rule:
    """A rule for arithmetic. A unary sign on each argument makes Python reject non-numbers."""

    def rule(w: TermCompiler, args: Args, here: CodeScope) -> str:
        return template.format(
            *(w.value(a, here) if w.kind(a, here) == "int" else f"+{w.value(a, here)}" for a in args)
        )

    return rule


def _junction(word: str, empty: str) -> Rule:
    def rule(w: TermCompiler, args: Args, here: CodeScope) -> str:
        return f"({f'{word} '.join(w.truth(a, here) + w.source.mark(a) for a in args)})" if args else empty

    return rule


def _implies(w: TermCompiler, args: Args, here: CodeScope) -> str:
    return f"(not {w.truth(args[0], here)} or {w.truth(args[1], here)})"


def _is_eta_expansion(x: Term, tuple_: Term) -> bool:
    """Whether the second term is ``<<x[1], x[2]>>`` for a bound variable x."""
    return (
        isinstance(x, Apply)
        and x.op.kind is Kind.BOUND
        and not x.args
        and is_builtin(tuple_, "<<>>")
        and len(tuple_.args) > 0
        and all(part == builtin("APPLY", x, Num(i)) for i, part in enumerate(tuple_.args, 1))
    )


def _equal(w: TermCompiler, args: Args, here: CodeScope) -> str:
    if (by_cells := tracked.equation(w, args[0], args[1], here)) is not None:
        return by_cells
    if all(w.facts.formula(a) for a in args):
        return f"({w.truth(args[0], here)} == {w.truth(args[1], here)})"
    if w.like_tlc and all(w.may_be_raw(a, here) for a in args):
        return f"same_unlisted({w.raw(args[0], here)}, {w.raw(args[1], here)})"
    kinds = [w.kind(a, here) for a in args]
    texts = [w.value(a, here) for a in args]
    if _is_eta_expansion(*args):  # from ``{<<a, b>> \\in S : P}``
        length = len(args[1].args)  # type: ignore[attr-defined]
        return f"(type({texts[0]}) is tuple and len({texts[0]}) == {length} or same({texts[0]}, {texts[1]}))"
    if "Model" in kinds or (kinds[0] == kinds[1] and kinds[0] in SIMPLE):
        return f"({texts[0]} == {texts[1]})"
    for kind, text, other in zip(kinds, reversed(texts), texts, strict=True):
        if kind == "int":
            return f"(not {text} - {other})"
        if kind in SIMPLE and _may_repeat(text) and _may_repeat(other):
            return f"({text} == {other} or type({text}) is not {kind} and same({text}, {other}))"
    return f"same({texts[0]}, {texts[1]})"


def _member(w: TermCompiler, args: Args, here: CodeScope) -> str:
    item, s = args
    if is_builtin(s, "..") and w.facts.definition(s) is None:
        low, high = (w.value(a, here) for a in s.args)
        x = w.value(item, here)
        if w.kind(item, here) == "int":
            return f"({x} in range({low}, {high} + 1))"
        if _may_repeat(x):
            whole = f"interval({low}, {high})"
            return f"({x} in range({low}, {high} + 1) or type({x}) is not int and member({x}, {whole}))"
    elif w.facts.constant(s):
        known = w.constant(s)
        types = {type(e) for e in known} if type(known) is frozenset else set()
        x = w.value(item, here)
        if isinstance(known, LazySet):
            return f"{w.keep(member_of(known, w.like_tlc))}({x})"
        only = next(iter(types)).__name__ if len(types) == 1 else ""
        if only == "Model" or (only in SIMPLE and w.kind(item, here) == only):
            return f"({x} in {w.keep(known)})"
        if only in ("int", "str") and _may_repeat(x):
            found = w.keep(known)
            return f"({x} in {found} or type({x}) is not {only} and member({x}, {found}))"
    if is_builtin(s, "DOMAIN"):
        return f"is_argument({w.value(item, here)}, {tracked.for_domain(w, s.args[0], here)})"
    code = here.now.codes.get(s.op) if is_variable(s) else None
    # A whole variable of the present state is read when the function starts, which tracked code must avoid.
    if code is not None and code.startswith("S[") and not w.tracked:
        kind = kind_in(w, item, here)
        if kind is not None:
            return f"({w.value(item, here)} in {w.sets.name(code, kind)})"
    if w.kind(item, here) == w.elements_kind(s, here) in SIMPLE:
        return f"({w.value(item, here)} in {w.value(s, here)})"
    if w.kind(item, here) == "Model" and not w.may_be_raw(s, here):
        return f"contains({w.value(s, here)}, {w.value(item, here)})"
    return f"member({w.value(item, here)}, {w.raw(s, here)})"


def _of_sets(name: str, operator: str) -> Rule:
    """A rule for two sets: Python's operator if their elements are known to be of the same kind."""

    def rule(w: TermCompiler, args: Args, here: CodeScope) -> str:
        a, b = (w.raw(x, here) for x in args)
        kinds = [w.elements_kind(x, here) for x in args]
        plain = "Model" in kinds or (kinds[0] == kinds[1] and kinds[0] in SIMPLE)
        plain = plain and not any(w.may_be_raw(x, here) for x in args)
        if plain and operator == "-" and not kinds[0]:  # Python's minus also accepts a model value
            return f"difference({a}, {b})"
        return f"({a} {operator} {b})" if plain else f"{name}({a}, {b})"

    return rule


def _unchanged(w: TermCompiler, args: Args, here: CodeScope) -> str:
    # The definitions of a refinement mapping remember their values, but only if they are called.
    parts = components(args[0], w.facts.definitions, keep_names=True)
    return FORMULAS["/\\"](w, tuple(builtin("=", builtin("'", p), p) for p in parts), here)


def _box(w: TermCompiler, args: Args, here: CodeScope) -> str:
    return f"({w.truth(args[0], here)} or {_unchanged(w, args[1:], here)})"


def _angle(w: TermCompiler, args: Args, here: CodeScope) -> str:
    return f"({w.truth(args[0], here)} and not {_unchanged(w, args[1:], here)})"


def _composition(w: TermCompiler, args: Args, here: CodeScope) -> str:
    term = builtin("\\cdot", *args)
    if here.after is None:
        raise w.refuse(term, "there is no next state here")
    return f"({here.after.text} in {w.composed(term, here)})"


FORMULAS: Final[dict[str, Rule]] = {
    "TRUE": lambda w, a, h: "True",
    "FALSE": lambda w, a, h: "False",
    "/\\": _junction("and", "True"),
    "\\/": _junction("or", "False"),
    "~": lambda w, a, h: f"(not {w.truth(a[0], h)})",
    "=>": _implies,
    "<=>": lambda w, a, h: f"({w.truth(a[0], h)} == {w.truth(a[1], h)})",
    "=": _equal,
    "\\in": _member,
    "\\subseteq": _of_sets("subset", "<="),
    "<": _numbers("({0} < {1})"),
    "<=": _numbers("({0} <= {1})"),
    "IF": lambda w, a, h: write_case(w, a, h, w.truth),
    "CASE": lambda w, a, h: write_case(w, a, h, w.truth),
    "UNCHANGED": _unchanged,
    "[]_": _box,
    "<<>>_": _angle,
    "\\cdot": _composition,
    "ENABLED": lambda w, a, h: w.enabled(a[0], h),
}
"""Rules for formulas; the expressions have the value True or False."""


def _application(w: TermCompiler, args: Args, here: CodeScope) -> str:
    f, x = args
    if (cell := tracked.read(w, builtin("APPLY", f, x), here)) is not None:
        return cell
    if isinstance(f, Apply) and f.op.kind is Kind.BOUND and not f.args and isinstance(x, Num):
        var = here.bound[f.op]
        if 0 < x.value <= var.length:
            return f"{var.code}[{x.value - 1}]"
    if w.facts.calls(f, "TLC", "TLCGet") and f.args[0] in (Str("config"), Str("stats"), Str("all:named")):
        return f"run.get_field({w.value(f.args[0], here)}, {w.value(x, here)})"
    if is_applied_lazily(w, f, here):
        return f"whole(apply({w.lazily(f, here)}, {w.value(x, here)}))"
    function, argument = w.raw(f, here), w.value(x, here)
    entry = here.bound[x.op].entry if isinstance(x, Apply) and x.op in here.bound else None
    if entry and entry[0] == function:
        return entry[1]
    plain = w.kind(x, here) not in ("", "int") and w.kind(f, here) not in SIMPLE
    return f"{function}[{argument}]" if plain else f"apply({function}, {argument})"


def _record(w: TermCompiler, args: Args, here: CodeScope) -> str:
    """Equal records are mostly one object then, whose hash is known and whose comparison is immediate."""
    fields = tuple(field.value for field in args[::2] if isinstance(field, Str))
    return f"{w.keep(_records_with(fields))}[{''.join(f'{w.value(v, here)}, ' for v in args[1::2])}]"


@lru_cache(_MAX_RECORD_TYPES)
def _records_with(fields: tuple[str, ...]) -> Memo[tuple[Value, ...], Value]:
    return Memo(lambda values: function(zip(fields, values, strict=True)), _MAX_RECORDS)


def _records(w: TermCompiler, args: Args, here: CodeScope) -> str:
    pairs = zip(args[::2], args[1::2], strict=True)
    fields = sorted((f.value, w.raw(s, here)) for f, s in pairs if isinstance(f, Str))
    return f"RecordSet(({''.join(f'({f!r}, {s}), ' for f, s in fields)}))"


def _cup(w: TermCompiler, args: Args, here: CodeScope) -> str:
    a, b = (w.raw(x, here) for x in args)
    if any(w.may_be_raw(x, here) for x in args):
        return f"ask('\\\\cup', {a}, {b})"
    # Python joins a set only with a set, but also two numbers or two records.
    has_set = any(is_builtin_of(x, ("{}", "\\cup")) or w.elements_kind(x, here) for x in args)
    return f"({a} | {b})" if has_set else f"cup({a}, {b})"


def _union(w: TermCompiler, args: Args, here: CodeScope) -> str:
    part = args[0]
    if is_image(part) and w.facts.lazy(part.body):
        return f"BigUnion(frozenset({comprehension(w, part, here, w.raw)}))"
    if is_builtin(part, "{}") and w.facts.lists_infinite_type(part):
        return f"BigUnion(frozenset([{', '.join(w.raw(member, here) for member in part.args)}]))"
    return f"union({w.value(part, here)})"


def _product(w: TermCompiler, args: Args, here: CodeScope) -> str:
    linear = any(isinstance(factor, Num) for factor in args)
    text = _numbers("({0} * {1})" if linear else "multiply({0}, {1})")(w, args, here)
    return f"sized({text})" if w.like_tlc else text


def _prime(w: TermCompiler, args: Args, here: CodeScope) -> str:
    if here.after is None:
        raise w.refuse(builtin("'", args[0]), "there is no next state here")
    primed = CodeScope(here.after, None, here.bound)
    if not w.facts.reads_run(args[0]):
        return w.raw(args[0], primed)
    return f"run.at_next_level(lambda: {w.value(args[0], primed)})"


VALUES: Final[dict[str, Rule]] = {
    "'": _prime,
    "BOOLEAN": lambda w, a, h: "BOOLEANS",
    "STRING": lambda w, a, h: "STRINGS",
    "Nat": lambda w, a, h: "NATURALS",
    "Int": lambda w, a, h: "INTEGERS",
    "IF": lambda w, a, h: write_case(w, a, h, w.raw),
    "CASE": lambda w, a, h: write_case(w, a, h, w.raw),
    "\\cup": _cup,
    "\\cap": _of_sets("meet", "&"),
    "\\": _of_sets("without", "-"),
    "SUBSET": _raw("Powerset({0})"),
    "UNION": _union,
    "{}": lambda w, a, h: _all("frozenset((", "))")(w, a, h) if a else "EMPTY",
    "\\X": lambda w, a, h: f"product_of(({''.join(f'{w.raw(s, h)}, ' for s in a)}))",
    "APPLY": _application,
    "DOMAIN": lambda w, a, h: f"domain({tracked.for_domain(w, a[0], h)})",
    "[->]": _raw("FunctionSet({0}, {1})"),
    "EXCEPT": update,
    "<<>>": _all("("),
    "REC": _record,
    "RECSET": _records,
    "+": _numbers("({0} + {1})"),
    "-": _numbers("({0} - {1})"),
    "-.": _numbers("(-{0})"),
    "*": _product,
    "\\div": _values("quotient({0}, {1})"),
    "%": _values("remainder({0}, {1})"),
    "..": _values("interval({0}, {1})"),
    "Seq": _raw("Sequences({0})"),
    "Len": _values("len(indexed({0}))"),
    "Append": _values("(*sequence({0}), {1})"),
    "Head": _values("head({0})"),
    "Tail": _values("tail({0})"),
    "\\o": _values("(indexed({0}) + indexed({1}))"),
    "SubSeq": _values("subseq({0}, {1}, {2})"),
}
"""Rules for the non-Boolean operators that Python computes faster than the evaluator; results may be lazy."""


def truth_of(w: TermCompiler, term: Apply, here: CodeScope) -> str:
    """Apply a built-in operator whose value is Boolean."""
    if term.op.name not in FORMULAS:
        raise w.refuse(term)
    text = FORMULAS[term.op.name](w, term.args, here)
    asks = term.op.name in _RELATIONS and w.needs_infinite_search(term, here)
    return w.with_fallback(term, here, text) if asks else text


def value_of(w: TermCompiler, term: Apply, here: CodeScope) -> str:
    """Apply a built-in operator whose value is not Boolean.  Without a rule, the evaluator computes it."""
    name = term.op.name
    if name in VALUES:
        return VALUES[name](w, term.args, here)
    if name not in STRICT:
        raise w.refuse(term)
    text = f"ask({', '.join([repr(name), *(w.value(a, here) for a in term.args)])})"
    return f"sized({text})" if name == "^" and w.like_tlc else text
