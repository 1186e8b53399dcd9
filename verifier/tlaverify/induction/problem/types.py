"""The type invariant, which gives a set for the values of each variable."""

from collections.abc import Container, Mapping
from typing import Final

from msgspec import Struct

from tlaverify.induction.problem.formulas import unfold_conjuncts
from tlaverify.kernel.binders import bind, fresh
from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.kernel.rewrite import subterms
from tlaverify.kernel.sequent import Definitions
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import (
    Apply,
    Binder,
    Bound,
    Level,
    Num,
    Symbol,
    Term,
    builtin,
    conjunction,
    is_builtin,
    is_builtin_of,
    ref,
)
from tlaverify.language.semantics.scope import Defined
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.models.systems.unfold import unfold_head

INDICES: Final = builtin("\\", builtin("Nat"), builtin("{}", Num(0)))
"""The set of all indices of sequences."""
_SETS_OF_NATURALS: Final = builtin("SUBSET", builtin("Nat"))


class Typing(Struct, frozen=True):
    r"""A type invariant.

    types    a constant set for each typed variable.
    formula  the conjunction of ``v \in S`` for these variables, and of the further facts.
    name     the name of its definition in the module; empty if there is none.
    facts    further conjuncts: formulas about frozen variables, and that sets are finite.
    missing  the error to raise if a search is needed, because some variables have no type; else None.
    open     whether the types may need lemmas, because the prover did not find them inductive.
    """

    types: Mapping[Symbol, Term]
    formula: Term
    name: str = ""
    facts: tuple[Term, ...] = ()
    missing: DiagnosticError | None = None
    open: bool = False

    @property
    def plain(self) -> Term:
        r"""The conjunction of ``v \in S`` alone."""
        return make_typing(self.types).formula

    def with_facts(self, facts: tuple[Term, ...]) -> Typing:
        """The type invariant together with further facts; this formula has no name."""
        if not facts:
            return self
        known = (*self.facts, *facts)
        return replace(self, formula=builtin("/\\", self.formula, *facts), name="", facts=known)

    def restrict(self, variables: Container[Symbol]) -> Typing:
        """The type invariant for these variables only, without further facts."""
        return make_typing({v: t for v, t in self.types.items() if v in variables})

    def widen(self, definitions: Definitions, below: bool = False, sets: bool = False) -> Typing:
        """The type invariant with Nat or Int in place of intervals.

        A proof that a number stays in an interval may need lemmas, but the type invariant must be inductive
        by itself.

        below  whether to put Int in place of Nat, too.
        sets   whether to do the same for the elements of sets.
        """
        return self.with_types({v: widen(t, definitions, below, sets) for v, t in self.types.items()})

    def with_types(self, types: Mapping[Symbol, Term]) -> Typing:
        """The type invariant with other types, and with the same further facts."""
        if types == self.types:
            return self
        return replace(make_typing(types).with_facts(self.facts), open=self.open)


def make_typing(types: Mapping[Symbol, Term]) -> Typing:
    return Typing(types, conjunction([builtin("\\in", ref(v), t) for v, t in types.items()]))


def write_partial_functions(domains: Term, values: Term) -> Term:
    r"""``UNION {[D -> values] : D \in domains}``, for functions whose domain differs between states."""
    domain = fresh("D")
    functions = builtin("[->]", ref(domain), values)
    return builtin("UNION", bind(Binder.MAP, (Bound(domain, domains),), functions))


def widen(type_: Term, definitions: Definitions, to_int: bool, sets: bool = False) -> Term:
    """Replace intervals by Nat or Int; see ``Typing.widen``."""
    found = unfold_head(type_, definitions)
    if to_int and is_builtin(found, "Nat"):
        return builtin("Int")
    if to_int and not sets and type_ == _SETS_OF_NATURALS:
        return builtin("SUBSET", builtin("Int"))
    if is_builtin(found, ".."):
        below = any(is_builtin_of(t, ("-", "-.")) for t in subterms(found.args[0]))
        return builtin("Int" if below or to_int else "Nat")
    if is_builtin(found, "[->]"):
        inner: tuple[Term, ...] = (found.args[0], widen(found.args[1], definitions, to_int, sets))
    elif is_builtin(found, "SUBSET") and sets:
        inner = (_widen_elements(found.args[0], definitions),)
    elif is_builtin_of(found, ("\\cup", "\\X", "Seq")):
        inner = tuple(widen(a, definitions, to_int, sets) for a in found.args)
    elif is_builtin(found, "RECSET"):
        inner = tuple(widen(a, definitions, to_int, sets) if i % 2 else a for i, a in enumerate(found.args))
    else:
        return type_
    return type_ if inner == found.args else builtin(found.op.name, *inner)


def _widen_elements(type_: Term, definitions: Definitions) -> Term:
    r"""Like ``widen``, for the elements of a set.

    ``1 .. n`` becomes ``Nat \ {0}``, so that lemmas do not confuse an index with other numbers.
    """
    found = unfold_head(type_, definitions)
    if is_builtin(found, "..") and found.args[0] == Num(1):
        return INDICES
    if is_builtin(found, "\\X"):
        return builtin("\\X", *(_widen_elements(a, definitions) for a in found.args))
    return widen(type_, definitions, False, True)


def find_typing(system: TransitionSystem, name: str = "") -> Typing | None:
    """Read the type invariant ``name``. Without a name, take the definition that types most variables."""
    found = []
    for other, entry in system.module.exports.items():
        if not isinstance(entry, Defined) or entry.definition.params or entry.info.level is not Level.STATE:
            continue
        if name in ("", other) and (typing := extract_typing(system, ref(entry.definition.symbol), other)):
            found.append(typing)
    return max(found, key=lambda typing: (len(typing.types), bool(typing.name)), default=None)


def build_typing(system: TransitionSystem, formula: Term) -> Typing:
    """The formula as a type invariant, also if it gives no variable a type."""
    found = extract_typing(system, formula, "")
    return Typing({} if found is None else found.types, formula)


def extract_typing(system: TransitionSystem, formula: Term, name: str) -> Typing | None:
    """Read types from the conjuncts of a formula.

    The formula itself is the type invariant if it has no other conjuncts.
    """
    parts = unfold_conjuncts(formula, system.definitions)
    types: dict[Symbol, Term] = {}
    for left, type_ in filter(None, map(read_stated_type, parts)):
        if isinstance(left, Apply) and left.op in system.variables and not system.find_variables(type_):
            types.setdefault(left.op, type_)
    if not types:
        return None
    if len(types) == len(parts):
        return Typing(types, formula, name)
    return Typing(types, builtin("/\\", *(builtin("\\in", ref(v), t) for v, t in types.items())))


def read_stated_type(formula: Term) -> tuple[Term, Term] | None:
    r"""e and its type if the formula is ``e \in S`` or ``e \subseteq S``."""
    if not is_builtin_of(formula, ("\\in", "\\subseteq")):
        return None
    left, right = formula.args
    return left, right if is_builtin(formula, "\\in") else builtin("SUBSET", right)
