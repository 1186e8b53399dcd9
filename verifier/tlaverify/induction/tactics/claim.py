"""What a structured proof shows, with constants for the goal's variables and for the action's parameters."""

from collections.abc import Collection, Container, Iterable, Iterator
from enum import IntEnum, auto
from functools import cached_property
from itertools import islice, product
from typing import Final

from msgspec import Struct

from tlaverify.induction.graph.cells import INIT, CellKey, CellPlan, CellProof
from tlaverify.induction.graph.graph import Role
from tlaverify.induction.tactics.forms import Form
from tlaverify.induction.tactics.instances import Instantiator
from tlaverify.induction.tactics.supersets import find_base
from tlaverify.induction.tactics.theory import Theory
from tlaverify.kernel.mentions import variables_in
from tlaverify.kernel.rewrite import conjuncts, substitute
from tlaverify.kernel.shapes import is_existential, list_memberships
from tlaverify.kernel.term import Apply, Bound, Symbol, Term, builtin, conjunction, is_builtin, negation, ref
from tlaverify.models.systems.unfold import all_conjuncts, components

_MAX_SPLIT: Final = 2
"""So many of the goal's variables are compared with so many parameters of the action."""


class InstanceReach(IntEnum):
    """Which instances of the premises a step gets."""

    OWN = auto()
    """Only the goal, in the state before the action."""
    CONSTANTS = auto()
    ALL = auto()


class CellClaim(Struct, frozen=True):
    """The premises and the action imply the goal.  Without a column, all is about one state."""

    goal: str
    premises: tuple[str, ...]
    column: int | None = None
    primed: tuple[str, ...] = ()


class GoalCase(Struct, frozen=True):
    """The goal's constants that are parameters of the action, and the conditions on the others."""

    aliases: tuple[tuple[Symbol, Term], ...] = ()
    conditions: tuple[Term, ...] = ()

    def apply(self, term: Term) -> Term:
        return substitute(term, dict(self.aliases))


class StructuredClaim:
    """A claim after Skolemisation.

    picks     the forms of the action; their variables are the ``parameters``.
    action    its conjuncts.
    form      that of the goal.  ``goal`` is its call for the ``constants``, in the state after the action.
    bounds    the constants and the parameters.
    types     the names of the premises that are assumed whole.  The others have ``premise_forms``.
    """

    def __init__(self, theory: Theory, claim: CellClaim, typed: Container[str]) -> None:
        self._theory, self._notation, self._claim = theory, theory.notation, claim
        self.is_step_goal: Final = self._notation.builder.graph.rows[claim.goal].role is Role.STEP_GOAL
        self._is_primed = claim.column not in (None, INIT) and not self.is_step_goal
        forms = theory.forms
        self.picks: Final = [] if claim.column is None else forms.restate_action(claim.column)
        self.parameters: Final = [bound for form in self.picks for bound in form.bounds]
        self.action: Final = [part for form in self.picks for part in self.list_conjuncts(form)]
        self.instantiator: Final = Instantiator(self._notation, theory.names, self._find_unchanged())

        self.types: Final = [name for name in claim.premises if name in typed]
        self._forms = {name: forms.restate_row(name) for name in claim.premises if name not in typed}
        self._primed = {name: forms.restate_row(name) for name in claim.primed}
        self.premise_forms: Final = list((self._forms | self._primed).values())

        self.form: Final = forms.restate_row(claim.goal)
        taken = {bound.symbol.name for bound in self.parameters}
        self._values = {b.symbol: ref(forms.make_constant(taken, b.symbol)) for b in self.form.bounds}
        self.constants: Final = [
            Bound(self._values[b.symbol].op, b.domain and self._after(substitute(b.domain, self._values)))
            for b in self.form.bounds
        ]
        self.bounds: Final = [*self.constants, *self.parameters]
        self.goal: Final = self._after(substitute(self.form.call, self._values))

    def _after(self, term: Term) -> Term:
        return builtin("'", term) if self._is_primed and not self._notation.is_constant(term) else term

    def list_conjuncts(self, form: Form) -> Iterator[Term]:
        """Those that no later step picks witnesses for."""
        body = self._notation.expand_call(form.call) or form.call
        return (part for part in conjuncts(body) if not is_existential(part))

    def _find_unchanged(self) -> set[Term]:
        own, found = self._notation.system.own, set[Term]()
        for part in all_conjuncts(conjunction(self.action), own):
            if is_builtin(part, "UNCHANGED"):
                found.update(components(part.args[0], own))
            elif is_builtin(part, "=") and part.args[0] == builtin("'", part.args[1]):
                found.add(part.args[1])
        return found

    @property
    def statement(self) -> str:
        claim = self._claim
        if claim.column is None:
            return CellProof(claim.goal, claim.premises, in_next_state=False).statement
        plan = CellPlan(claim.premises, claim.primed)
        return self._notation.builder.state_cell(CellKey(claim.goal, claim.column), plan).statement

    @cached_property
    def cases(self) -> list[GoalCase]:
        cases = [GoalCase()]
        for own in islice(filter(None, map(self._split, self.constants)), _MAX_SPLIT):
            cases = [
                GoalCase(a.aliases + b.aliases, a.conditions + b.conditions) for a, b in product(cases, own)
            ]
        return cases

    def _split(self, constant: Bound) -> list[GoalCase]:
        """A message is old or new.  A process is one of the action's parameters, or none."""
        element, domain = ref(constant.symbol), constant.domain
        if is_builtin(domain, "'") and variables_in(find_base(domain, self._notation), {}):
            is_old = builtin("\\in", element, domain.args[0])
            return [GoalCase((), (is_old,)), GoalCase((), (negation(is_old),))]
        alike = (p for p in self.parameters if self.instantiator.are_alike(constant, p))
        others = [ref(parameter.symbol) for parameter in islice(alike, _MAX_SPLIT)]
        is_none = GoalCase((), tuple(negation(builtin("=", element, other)) for other in others))
        return [*(GoalCase(((constant.symbol, other),)) for other in others), is_none] if others else []

    def state_case(self, case: GoalCase, is_early: bool = False) -> Term:
        """``is_early``: whether to state the goal for the state before the action."""
        goal = substitute(self.form.call, self._values) if is_early else self.goal
        if case == GoalCase():
            return goal
        inside = list_memberships(self.constants)
        return case.apply(builtin("=>", conjunction([*inside, *case.conditions]), goal))

    def choose_instances(self, case: GoalCase, reach: InstanceReach) -> tuple[list[Term], list[Term]]:
        """The instances that get laws, and those that the step assumes."""
        instantiator = self.instantiator
        own = [case.apply(self.form.instantiate(self._values))] if self._claim.goal in self._forms else []
        if reach is InstanceReach.OWN:
            return own, own
        constants = [b for b in self.bounds if b.symbol not in dict(case.aliases)]
        domains = {bound.symbol: bound.domain for bound in constants}
        sorts = (Bound(symbol, self._theory.supersets.find_sort(ref(symbol), domains)) for symbol in domains)
        constants += [bound for bound in sorts if bound.domain and bound not in constants]
        known = [case.apply(self.goal), *own, *self.action]
        matching, plain = self._partition(self._forms.values())
        near = [*own, *instantiator.instantiate_at(plain, constants, known)]
        stated = (
            near if reach is InstanceReach.CONSTANTS else [*own, *(form.instantiate({}) for form in plain)]
        )
        matched = instantiator.match_numbers(matching, constants, [*known, *stated])
        matching, plain = self._partition(self._primed.values())
        later = [form.instantiate({}) for form in plain]
        later += instantiator.match_numbers(matching, constants, later)
        matched += (builtin("'", formula) for formula in later)
        return [*near, *matched], [*stated, *matched]

    def _partition(self, forms: Collection[Form]) -> tuple[list[Form], list[Form]]:
        matching = [form for form in forms if self.instantiator.find_trigger(form)]
        return matching, [form for form in forms if form not in matching]

    def find_quorum_predicates(self, formulas: Iterable[Term]) -> set[Symbol]:
        """The user's operators that are applied to a quantified set, or to its members."""
        found = set()
        for site in self.instantiator.list_sites(formulas):
            is_about_set = any(is_builtin(bound.domain, "SUBSET") for bound in site.scope)
            if is_about_set and isinstance(site.term, Apply) and site.term.op in self._notation.system.own:
                found.add(site.term.op)
        return found
