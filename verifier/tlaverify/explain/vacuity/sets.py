r"""Find the constant sets that a property ranges over.

A proof of ``\A p, q \in Proc : ...`` says little if Proc cannot have two elements, or even one.
Such a set may be declared, or derived like ``Node \ Faulty`` and ``Lo..Hi``.
"""

from collections.abc import Iterable, Iterator, Sequence
from typing import Final

from msgspec import Struct

from tlaverify.kernel.binders import bind, exists, open_bind, placeholder
from tlaverify.kernel.mentions import reached_subterms, symbols_in, variables_in
from tlaverify.kernel.rewrite import canonical, conjuncts, subterms
from tlaverify.kernel.sequent import Definitions
from tlaverify.kernel.shapes import is_call, is_choose, is_declared, is_universal
from tlaverify.kernel.term import (
    Apply,
    Bind,
    Binder,
    Bound,
    Kind,
    Let,
    Term,
    builtin,
    conjunction,
    is_builtin,
    is_builtin_of,
    negation,
    ref,
)
from tlaverify.language.semantics.load import library_modules
from tlaverify.language.semantics.printing import ONE_LINE, show
from tlaverify.language.semantics.program import ModuleInfo
from tlaverify.models.evaluate.evaluate import Interpretation, evaluate
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.models.systems.unfold import unfold_call, unfold_head

EMPTY: Final = builtin("{}")
_CONSTRUCTORS: Final = ("SUBSET", "[->]", "\\X", "RECSET", "Seq", "\\cup")
"""The sets under these operators are the ones whose sizes matter."""
_MAX_STEPS: Final = 2_000


class ConstantSet(Struct, frozen=True):
    """A set that depends only on the constants, with the name or the formula that the user has given it.

    needs_two  whether a good example has two elements in it.  A guard may well select a single one.
    """

    name: str
    term: Term
    needs_two: bool = True

    @property
    def has_one(self) -> Term:
        """The formula "it has an element"."""
        if is_declared(self.term):
            return negation(builtin("=", self.term, EMPTY))
        return exists([Bound(placeholder("element"), self.term)], builtin("TRUE"))

    @property
    def has_two(self) -> Term:
        """The formula "it has two elements"."""
        pair = [placeholder("element"), placeholder("other")]
        return exists([Bound(one, self.term) for one in pair], negation(builtin("=", *map(ref, pair))))


def list_ranged_sets(
    properties: Sequence[Term], module: ModuleInfo, system: TransitionSystem | None = None
) -> tuple[ConstantSet, ...]:
    """The sets over which the properties quantify, and from which their variables take values.

    A property such as ``Cardinality(inside) <= 1`` names no set.  It is about those that the system's actions
    and initial states range over, so these count as well.
    """
    library = library_modules()
    definitions = module.definitions
    own = {symbol: definition for symbol, definition in definitions.items() if symbol.scope not in library}
    domains = [*_list_domains([*properties, *([system.init] if system else ())], own)]
    for action in system.actions if system else ():
        domains += (bound.domain for bound in action.parameters if bound.domain is not None)
    guarded = [found for term in reached_subterms(properties, own) for found in _list_guarded(term, own)]
    found: dict[Term, ConstantSet] = {}
    for domain in dict.fromkeys((*domains, *guarded)):
        for part in _split_domain(domain, own, module):
            one = ConstantSet(show(part, ONE_LINE), part, needs_two=domain in domains)
            found.setdefault(canonical(unfold_head(part, own)), one)
    return tuple(found.values())


def _list_domains(formulas: Sequence[Term], own: Definitions) -> Iterator[Term]:
    terms = [*reached_subterms(formulas, own)]
    # A set may get its name from a LET, or be passed to an operator that ranges over it.
    expanded = [_expand(term, own) for term in dict.fromkeys(terms) if not term.free]
    terms += (part for whole in expanded if whole is not None for part in subterms(whole))
    for term in terms:
        if isinstance(term, Bind) and not is_choose(term):
            yield from (bound.domain for bound in term.bounds if bound.domain is not None)
        elif is_builtin_of(term, ("\\in", "\\subseteq")) and variables_in(term.args[0], own):
            yield term.args[1]


def _list_guarded(term: Term, own: Definitions) -> Iterator[Term]:
    r"""``\A n \in Node : n \notin Faulty => ...`` ranges over ``{n \in Node : n \notin Faulty}``."""
    if not is_universal(term) or not is_builtin(term.body, "=>"):
        return
    bounds, body = open_bind(term)
    assert isinstance(body, Apply)
    # An equation picks one element on purpose.
    guards = [
        part for part in conjuncts(body.args[0]) if not is_builtin(part, "=") and not variables_in(part, own)
    ]
    for bound in bounds:
        tests = [guard for guard in guards if guard.free == {bound.symbol}]
        if tests and bound.domain is not None:
            yield bind(Binder.FILTER, (bound,), conjunction(tests))


def _expand(term: Term, own: Definitions) -> Term | None:
    if isinstance(term, Let):
        return unfold_head(term, {})
    return unfold_call(term, own) if is_call(term) and term.args else None


def _split_domain(domain: Term, own: Definitions, module: ModuleInfo) -> Iterable[Term]:
    r"""``[Proc -> SUBSET Key]`` has the parts Proc and Key, and ``Proc \ {self}`` has the part Proc."""
    whole = domain if domain.free else unfold_head(domain, own)
    declared = {s for s in symbols_in(whole, own) if s.kind in (Kind.CONSTANT, Kind.VARIABLE)}
    if is_builtin_of(whole, _CONSTRUCTORS):
        parts = whole.args
    elif whole.free or not declared.issubset(module.constants):
        parts = whole.args[:1] if is_builtin_of(whole, ("\\",)) else ()
    elif is_builtin_of(whole, ("{}",)):  # its size is plain to see
        return ()
    elif declared:
        return (domain,)
    else:
        meaning = Interpretation({}, definitions=module.definitions, steps=_MAX_STEPS)
        return (domain,) if evaluate(whole, meaning) == frozenset() else ()
    return [found for part in parts for found in _split_domain(part, own, module)]
