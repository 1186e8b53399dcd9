"""What is printed reads back as the same term."""

from collections.abc import Callable
from functools import cache

import pytest
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st
from nameless import nameless

from tlaverify.kernel.rewrite import subterms
from tlaverify.kernel.term import (
    Apply,
    Bind,
    Binder,
    Bound,
    Kind,
    Lambda,
    Let,
    LetDef,
    Level,
    Num,
    Str,
    Symbol,
    Term,
    builtin,
    ref,
)
from tlaverify.language.semantics.load import library_modules, load_module
from tlaverify.language.semantics.printing import Writer, show
from tlaverify.language.semantics.program import Program
from tlaverify.language.semantics.scope import Defined

Load = Callable[..., Program]


def of_module(name: str, arity: int) -> Symbol:
    return Symbol(name, Kind.DEFINED, arity, scope="M")


C = Symbol("c", Kind.CONSTANT, scope="M")
F = Symbol("F", Kind.CONSTANT, 2, scope="M")
V = Symbol("v", Kind.VARIABLE, 0, Level.STATE, "M")
OPERATORS = [F, *(of_module(name, 2) for name in ("\\prec", "\\oplus", "@@", "|"))]
CLOSURE, WITH = of_module("^*", 1), of_module("With", 2)
MODULE = """---- MODULE M ----
EXTENDS Integers, Sequences
CONSTANT c, F(_, _)
VARIABLE v
a \\prec b == a
a \\oplus b == a
a @@ b == a
a | b == a
a ^* == a
With(G(_, _), b) == G(b, b)
"""
NAMES = [Symbol(n, Kind.BOUND) for n in ("x", "y", "z", "c", "v")]
STAR = Symbol("\\star", Kind.BOUND, 2)
PASSED = Symbol("e$1", Kind.BOUND), Symbol("e$2", Kind.BOUND)
INFIX = [
    "/\\",
    "\\/",
    "=>",
    "<=>",
    "=",
    "\\in",
    "\\subseteq",
    "\\cup",
    "\\cap",
    "\\",
    "+",
    "-",
    "*",
    "\\div",
    "%",
    "..",
    "<",
    "<=",
    "^",
    "\\o",
]
FIELDS = [Str("f"), Str("IN"), Str("WF_x"), Str("1")]


@cache  # Hypothesis validates each new strategy
@st.composite
def terms(draw: st.DrawFn, depth: int = 4, scope: tuple[Symbol, ...] = (), level: int = 2) -> Term:
    """Expressions without sense; ``level`` is 0 under a prime, 2 where there may be primes."""
    leaves = [
        Num(0),
        Num(12),
        Str("a b"),
        Str('a "b" \\ \n\t'),
        builtin("TRUE"),
        builtin("{}"),
        builtin("<<>>"),
        builtin("Nat"),
        ref(C),
        ref(V),
        *map(ref, scope),
    ]
    if depth == 0:
        return draw(st.sampled_from(leaves))

    def sub(inner: tuple[Symbol, ...] = scope, most: int = level) -> Term:
        return draw(terms(draw(st.integers(0, depth - 1)), inner, most))

    def one_of(*names: str) -> str:
        return draw(st.sampled_from(names))

    free = [n for n in NAMES if n not in scope]
    x = free[0] if free else NAMES[0]
    match draw(st.integers(0, 22)):
        case 0 | 1 | 2:
            return builtin(one_of(*INFIX), sub(), sub())
        case 3:
            return builtin(one_of("/\\", "\\/", "\\X"), sub(), sub(), sub())
        case 4:
            return builtin(one_of("~", "SUBSET", "UNION", "DOMAIN", "-."), sub())
        case 5:
            return builtin("IF", sub(), sub(), sub())
        case 6:
            return builtin(one_of("{}", "<<>>", "\\X", "[->]"), sub(), sub())
        case 7:
            index = builtin("<<>>", sub(), sub())
            return builtin("APPLY", sub(), draw(st.sampled_from([*FIELDS, sub(), index])))
        case 8:
            return builtin("EXCEPT", sub(), draw(st.sampled_from([*FIELDS, sub()])), sub())
        case 9:
            return builtin(one_of("REC", "RECSET"), Str("f"), sub(), Str("g"), sub())
        case 10:
            return builtin("CASE", sub(), sub(), sub(), sub(), *([sub()] if draw(st.booleans()) else []))
        case 11:
            return Apply(draw(st.sampled_from(OPERATORS)), (sub(), sub()))
        case 12:
            return Apply(CLOSURE, (sub(),))
        case 13:
            passed = tuple(map(ref, PASSED))
            own = Apply(draw(st.sampled_from(OPERATORS)), passed)
            sign = builtin(one_of(*INFIX, "\\X", "{}"), *passed)
            given = draw(st.sampled_from([sign, own, sub((*scope, *PASSED))]))
            return Apply(WITH, (Lambda(PASSED, given), sub()))
        case 14 if level == 2:
            return builtin(one_of("'", "UNCHANGED"), sub(most=0))
        case 15 if level == 2:
            return builtin(one_of("[]_", "<<>>_"), sub(), sub(most=0))
        case 16 if level > 0:
            return builtin("ENABLED", sub(most=2))
        case 17 | 14:
            infix = LetDef(STAR, PASSED, sub((*scope, *PASSED), 0))
            starred = Apply(STAR, (sub((*scope, x)), sub((*scope, x))))
            body = draw(st.sampled_from([sub((*scope, x)), starred]))
            return Let((LetDef(x, (), sub(most=0)), infix), body)
        case 18 | 15:
            binder = draw(st.sampled_from([Binder.FORALL, Binder.EXISTS, Binder.CHOOSE]))
            return Bind(binder, (Bound(x, draw(st.sampled_from([None, sub()]))),), sub((*scope, x)))
        case 19 | 16:
            binder = draw(st.sampled_from([Binder.FILTER, Binder.MAP, Binder.FUNCTION]))
            return Bind(binder, (Bound(x, sub()),), sub((*scope, x)))
        case _:
            bounds = tuple(Bound(s, draw(st.sampled_from([None, sub()]))) for s in free[:2] or NAMES[:2])
            return Bind(Binder.EXISTS, bounds, sub((*scope, *(b.symbol for b in bounds))))


@st.composite
def formulas(draw: st.DrawFn, depth: int = 3) -> Term:
    """Temporal formulas."""
    if depth == 0:
        return draw(terms(2, level=1))

    def sub() -> Term:
        return draw(formulas(depth - 1))

    state = terms(1, level=0)
    match draw(st.integers(0, 7)):
        case 0:
            return builtin(draw(st.sampled_from(["[]", "<>", "~"])), sub())
        case 1:
            return builtin("[]", builtin("[]_", draw(terms(2)), draw(state)))
        case 2:
            return builtin("<>", builtin("<<>>_", draw(terms(2)), draw(state)))
        case 3:
            return builtin(draw(st.sampled_from(["~>", "=>", "<=>", "-+->"])), sub(), sub())
        case 4:
            return builtin(draw(st.sampled_from(["/\\", "\\/"])), sub(), sub(), sub())
        case 5:
            return builtin(draw(st.sampled_from(["WF_", "SF_"])), draw(state), draw(terms(2)))
        case 6:
            return builtin("CASE", draw(state), sub(), draw(state), sub())
        case _:
            binder = draw(st.sampled_from([Binder.FORALL, Binder.TEMPORAL_EXISTS]))
            return Bind(binder, (Bound(NAMES[0], None),), sub())


@pytest.mark.slow
@settings(max_examples=12, deadline=None, suppress_health_check=list(HealthCheck))
@given(some=st.lists(terms() | formulas(), min_size=20, max_size=20), width=st.sampled_from([20, 40, 200]))
def test_printed_terms_read_back(
    some: list[Term], width: int, tmp_path_factory: pytest.TempPathFactory
) -> None:
    path = tmp_path_factory.mktemp("printing") / "M.tla"
    texts = [show(t, width, 2, {"c", "v"}) for t in some]
    defs = "\n".join(f"T{i} ==\n  {text}" for i, text in enumerate(texts))
    path.write_text(f"{MODULE}{defs}\n====\n", encoding="utf-8")
    scope = load_module(path).main.scope
    for i, term in enumerate(some):
        entry = scope.lookup(f"T{i}")
        assert isinstance(entry, Defined)
        assert nameless(entry.definition.body) == nameless(term), texts[i]


@pytest.mark.parametrize("name", sorted(library_modules()))
def test_library_definitions_are_printed(name: str) -> None:
    for definition in load_module(name).main.definitions.values():
        text = show(definition.body, 80)
        assert text and "$" not in text and "(*" not in text


def test_no_map_is_printed_like_a_filter() -> None:
    # {(x \\in S /\\ TRUE) : x \\in S}, and not the subset of (S /\\ TRUE)
    bound = Symbol("x", Kind.BOUND)
    inside = builtin("\\in", ref(bound), ref(C))
    for body in (inside, builtin("/\\", inside, builtin("TRUE"))):
        term = Bind(Binder.MAP, (Bound(bound, ref(C)),), body)
        assert show(term) == f"{{({show(body)}) : x \\in c}}"


def test_bound_names_do_not_capture() -> None:
    # \E x : <<x, the constant x>>
    constant = Symbol("x", Kind.CONSTANT, scope="M")
    bound = Symbol("x", Kind.BOUND)
    term = Bind(Binder.EXISTS, (Bound(bound, None),), builtin("<<>>", ref(bound), ref(constant)))
    assert show(term) == "\\E x_1 : <<x_1, x>>"


def test_long_formulas_become_lists(load: Load) -> None:
    program = load(
        "VARIABLES aaaaaaaaaaaaaaaaaaaa, bbbbbbbbbbbbbbbbbbbb\n"
        "A == \\E x \\in {1} : aaaaaaaaaaaaaaaaaaaa' = bbbbbbbbbbbbbbbbbbbb /\\ (x = 1 \\/ x = 2) /\\ "
        "UNCHANGED <<aaaaaaaaaaaaaaaaaaaa, bbbbbbbbbbbbbbbbbbbb>>"
    )
    entry = program.main.scope.lookup("A")
    assert isinstance(entry, Defined)
    assert show(entry.definition.body, 60).split("\n") == [
        "\\E x \\in {1} :",
        "   /\\ aaaaaaaaaaaaaaaaaaaa' = bbbbbbbbbbbbbbbbbbbb",
        "   /\\ x = 1 \\/ x = 2",
        "   /\\ UNCHANGED <<aaaaaaaaaaaaaaaaaaaa, bbbbbbbbbbbbbbbbbbbb>>",
    ]


def test_the_quantifiers_of_a_clause_share_a_line(load: Load) -> None:
    body = "aaaaaaaaaaaaaaaaaaaa[x] = aaaaaaaaaaaaaaaaaaaa[y]"
    program = load(f"VARIABLE aaaaaaaaaaaaaaaaaaaa\nA == \\A x \\in {{1}} : \\A y \\in {{2}} : {body}")
    entry = program.main.scope.lookup("A")
    assert isinstance(entry, Defined)
    assert (
        Writer(width=60).clause(entry.definition.body) == f"\\A x \\in {{1}} : \\A y \\in {{2}} :\n   {body}"
    )


def test_no_subterm_is_lost(load: Load) -> None:
    program = load("VARIABLE v\nA == [][v' = 1]_<<v, 1>> /\\ <>(ENABLED <<v' = 2>>_v) /\\ WF_<<v>>(v' = 3)")
    entry = program.main.scope.lookup("A")
    assert isinstance(entry, Defined)
    shown = show(entry.definition.body)
    assert shown == "[][v' = 1]_<<v, 1>> /\\ <>ENABLED <<v' = 2>>_v /\\ WF_<<v>>(v' = 3)"
    assert sum(1 for t in subterms(entry.definition.body) if isinstance(t, Num)) == 4
