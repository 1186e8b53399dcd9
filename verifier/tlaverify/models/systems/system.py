"""A transition system as a value: the content of a specification ``Init /\\ [][Next]_v /\\ Fairness``."""

from dataclasses import dataclass, field
from functools import cached_property
from itertools import groupby

from msgspec import Struct

from tlaverify.kernel.binders import exists
from tlaverify.kernel.mentions import variables_in
from tlaverify.kernel.sequent import Definitions, Place
from tlaverify.kernel.term import Bound, Symbol, Term, builtin, ref
from tlaverify.language.semantics.load import library_modules
from tlaverify.language.semantics.program import ModuleInfo
from tlaverify.models.systems.unfold import components
from tlaverify.obligations.context import ContextFact


@dataclass(frozen=True)
class Action:
    """One disjunct of a next-state relation: ``\\E parameters : formula``.

    name        the innermost definition that contains it: ``Phase1a``, or ``Next`` for a formula without a
                name of its own.
    parameters  the variables of the enclosing \\E, outermost first, each with its domain.  They are fresh
                variables, free in ``formula`` and in later domains.
    formula     as the module writes it: ``Phase1a(b)``.
    place       the place of the definition, or of the formula if it has no name.
    wrapper     the outermost definition that has no other action, if it is not ``name``.
    """

    name: str
    parameters: tuple[Bound, ...]
    formula: Term
    place: Place = field(compare=False)
    wrapper: str = field(default="", compare=False)

    @cached_property
    def closed(self) -> Term:
        """``\\E b \\in Ballot : Phase1a(b)``: the action with its parameters bound."""
        term = self.formula
        # neighbours without a domain come from one tuple pattern
        for unbounded, group in groupby(reversed(self.parameters), lambda b: b.domain is None):
            inwards = list(group)
            for bounds in [inwards[::-1]] if unbounded else [[b] for b in inwards]:
                term = exists(bounds, term)
        return term


class TransitionSystem(Struct, frozen=True, eq=False, dict=True, weakref=True):
    """``init /\\ [][next]_subscript /\\ fairness``, over the constants and variables of a module.

    name         its name in the module: ``Spec``, ``I!Spec``; without a name, its formula.
    constants    the declared constants, including constant operators.
    variables    in the order of their declaration; the values of a state always have this order.
    assumptions  the module's ASSUMEs.
    definitions  all definitions in scope.
    init, next   as the module writes them, usually names: ``Init``, ``Next``.
    subscript    the state function that a stuttering step leaves unchanged.
    fairness     the remaining temporal conjuncts.  Usually no finite prefix of a behaviour can violate them;
                 ``read.restrictions`` gives the others.
    actions      the disjuncts of ``next``; a step is one of them, or leaves ``subscript`` unchanged.
    place        the place of the specification.
    specification  the whole formula as the module writes it, usually a name: ``Spec``.
    """

    name: str
    module: ModuleInfo
    init: Term
    next: Term
    subscript: Term
    fairness: tuple[Term, ...]
    actions: tuple[Action, ...]
    assumptions: tuple[ContextFact, ...]
    place: Place
    specification: Term

    @property
    def constants(self) -> tuple[Symbol, ...]:
        return self.module.constants

    @property
    def variables(self) -> tuple[Symbol, ...]:
        return self.module.variables

    @property
    def definitions(self) -> Definitions:
        return self.module.definitions

    @cached_property
    def own(self) -> Definitions:
        """The definitions of the specification's own modules, without the package library."""
        library = library_modules()
        return {s: d for s, d in self.definitions.items() if s.scope not in library}

    @property
    def assumed(self) -> list[Term]:
        """The statements of the assumptions, without those of the form ASSUME ... PROVE."""
        return [s for fact in self.assumptions if isinstance(s := fact.hypothesis.statement, Term)]

    @property
    def formula(self) -> Term:
        """``Init /\\ [][Next]_v``, without fairness."""
        return builtin("/\\", self.init, builtin("[]", builtin("[]_", self.next, self.subscript)))

    @property
    def covers_all(self) -> bool:
        """Whether a stuttering step leaves every variable unchanged.  The subscript should guarantee that."""
        named = set(components(self.subscript, self.definitions))
        return all(ref(v) in named for v in self.variables)

    def find_variables(self, *terms: Term) -> set[Symbol]:
        """The variables that the terms mention, directly or through definitions."""
        return {variable for term in terms for variable in variables_in(term, self.definitions)}

    def has_variables_of(self, term: Term) -> bool:
        """False if the term mentions a variable that this part of a larger system lacks."""
        return self.find_variables(term).issubset(self.variables)
