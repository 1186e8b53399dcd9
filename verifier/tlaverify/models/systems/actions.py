"""Split a next-state relation into its actions."""

from collections.abc import Callable, Iterator, Sequence, Set

from tlaverify.kernel.binders import open_bind, placeholder
from tlaverify.kernel.mentions import mentions_next, reached_subterms, symbols_in
from tlaverify.kernel.rewrite import conjuncts
from tlaverify.kernel.sequent import Definitions, Place
from tlaverify.kernel.shapes import is_call, is_existential, is_universal
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import (
    Apply,
    Bind,
    Bound,
    Let,
    Level,
    Symbol,
    Term,
    builtin,
    conjunction,
    free_name,
    is_builtin,
)
from tlaverify.language.semantics.places import Places
from tlaverify.language.semantics.program import ModuleInfo
from tlaverify.language.semantics.unfold import without_let
from tlaverify.models.systems.system import Action, TransitionSystem
from tlaverify.models.systems.unfold import unfold_head


def actions_of(module: ModuleInfo, relation: Term, place: Place) -> tuple[Action, ...]:
    """The disjuncts of ``relation``, looking through definitions, LET and \\E, in the order of the text.

        Next == \\/ \\E b \\in Ballot : Phase1a(b)     gives   Phase1a with b \\in Ballot, then Reset
                \\/ Reset

    place  the place of the relation, for actions that are in no definition.
    """
    return disjuncts(relation, module.definitions, place, Places(module.scope).of)


def disjuncts(
    relation: Term,
    definitions: Definitions,
    place: Place,
    place_of: Callable[[Term, Symbol], Place | None] = lambda term, inside: None,
) -> tuple[Action, ...]:
    """Like ``actions_of``, but only ``definitions`` may be expanded.

    place_of  the place of a term in the text of a definition.
    """
    splitter = _Splitter(definitions, place, place_of, {symbol.name for symbol in relation.free})
    if is_call(relation):
        body = unfold_head(relation, definitions)
        if is_builtin(body, "\\/") or is_existential(body):
            return tuple(splitter.split(body, (), relation.op))
    if is_builtin(relation, "/\\"):  # [][Next /\ c]_v restricts each action of Next
        first, *conditions = conjuncts(relation)
        actions = tuple(splitter.split(first, (), None))
        if len(actions) > 1 and all(mentions_next(a.formula, definitions) for a in actions):
            return tuple(replace(a, formula=builtin("/\\", a.formula, *conditions)) for a in actions)
    return tuple(splitter.split(relation, (), None))


def above_actions(relation: Term, actions: Sequence[Action], definitions: Definitions) -> list[Symbol]:
    """The definitions to unfold in order to see that the relation is the disjunction of its actions."""
    named = {symbol for action in actions for symbol in _list_calls(action.formula)}
    above = {s: d for s, d in definitions.items() if s.level is Level.ACTION and s not in named}
    # ``Either(A, B)`` is an action, although its operator is constant.
    terms = reached_subterms([relation], above)
    calls = (t for t in terms if isinstance(t, Apply) and t.op in definitions and t.op not in named)
    inside = symbols_in(conjunction([action.formula for action in actions]))
    combining = [t.op for t in calls if t.op not in inside and mentions_next(t, definitions)]
    above.update({symbol: definitions[symbol] for symbol in combining})
    return [s for s in symbols_in(relation, above) if s in above]


def _list_calls(formula: Term) -> Iterator[Symbol]:
    for part in conjuncts(formula):
        if isinstance(part, Apply):
            yield part.op
        elif is_existential(part):
            yield from _list_calls(part.body)


def is_about_one_action(formula: Term, system: TransitionSystem) -> bool:
    """Whether the formula has the form ``\\A p : A(p) => ...`` for an action A that Next calls."""
    while is_universal(formula):
        formula = formula.body
    step = formula.args[0] if is_builtin(formula, "=>") else None
    if not is_call(step) or step.op.level is not Level.ACTION:
        return False
    return any(step.op in symbols_in(action.formula, system.definitions) for action in system.actions)


class _Splitter:
    def __init__(
        self,
        definitions: Definitions,
        place: Place,
        place_of: Callable[[Term, Symbol], Place | None],
        outer: Set[str],
    ) -> None:
        """``outer``: the names that are free in the relation, which may be a part of an action."""
        self._outer = outer
        self._definitions = definitions
        self._place = place
        self._place_of = place_of

    def split(self, term: Term, bounds: tuple[Bound, ...], inside: Symbol | None) -> list[Action]:
        """Split ``term``; ``inside`` is the definition that contains it."""
        if is_builtin(term, "\\/"):
            actions = []
            for part in term.args:
                actions += self.split(part, bounds, inside)
            return actions
        if is_existential(term):
            return self._bound(term, bounds, inside)
        if isinstance(term, Let) and not any(d.recursive for d in term.defs):
            return self.split(without_let(term), bounds, inside)
        if is_call(term):
            definition = self._definitions.get(term.op)
            place = (definition and definition.place) or self._place
            body = unfold_head(term, self._definitions)
            if definition and not definition.recursive and self._groups(body):
                inner = self.split(body, bounds, term.op)
                return inner if len(inner) > 1 else [replace(a, wrapper=term.op.name) for a in inner]
            return [Action(term.op.name, bounds, term, place)]
        if (call := self._guarded(term, bounds)) is not None:
            return [call]
        own_place = None if inside is None else self._place_of(term, inside)
        return [Action("Next" if inside is None else inside.name, bounds, term, own_place or self._place)]

    def _guarded(self, term: Term, bounds: tuple[Bound, ...]) -> Action | None:
        """The action of a formula that only adds conditions to a named one; None for other formulas.

            p \\in Producer /\\ \\E d \\in Data : Put(p, d)   is called Put

        The formula stays as it is, because the conditions may be what gives the domain of \\E a value.
        """
        parts = list(conjuncts(term))
        steps = [part for part in parts if mentions_next(part, self._definitions)]
        if len(parts) < 2 or len(steps) != 1:
            return None
        step = steps[0]
        while is_existential(step):
            step = step.body
        if not is_call(step):
            return None
        definition = self._definitions.get(step.op)
        return Action(step.op.name, bounds, term, (definition and definition.place) or self._place)

    def _groups(self, body: Term) -> bool:
        """Whether a definition only combines other named actions; otherwise it is an action itself."""
        if is_existential(body) or isinstance(body, Let):
            return self._groups(body.body)
        if is_builtin(body, "\\/"):
            return any(self._groups(a) for a in body.args)
        return is_call(body) and body.op.level is Level.ACTION

    def _bound(self, term: Bind, bounds: tuple[Bound, ...], inside: Symbol | None) -> list[Action]:
        """Split the body of \\E.  The parameters of an action get different names."""
        # An outer name must not be captured, even if only a condition beside this term uses it.
        taken = {*self._outer, *(bound.symbol.name for bound in bounds)}

        def parameter(variable: Symbol) -> Symbol:
            name = free_name(variable.name, taken.__contains__, "$")
            taken.add(name)
            return placeholder(name)

        own, body = open_bind(term, parameter)
        return self.split(body, (*bounds, *own), inside)
