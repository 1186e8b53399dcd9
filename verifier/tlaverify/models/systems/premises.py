r"""Read what a theorem takes for granted, however it is written.

``ASSUME NEW k \in Nat PROVE (Sizes /\ Spec(k) => []P) /\ (Spec(0) => []Q)`` has two cases.  The first has the
premises ``k \in Nat``, ``Sizes`` and ``Spec(k)``, and the goal ``[]P``.

The goal of a case may have further premises, in its conjuncts or its definitions.  They give its *parts*.
With ``Live == (A => B) /\ C``, the case ``Spec => Live`` has one part with Spec and A, and one with Spec.
"""

from collections import Counter
from collections.abc import Iterator, Sequence
from contextlib import suppress
from itertools import count, islice
from typing import Final

from msgspec import Struct

from tlaverify.kernel.binders import forall, open_bind, placeholder
from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.kernel.hypotheses import module_assumption
from tlaverify.kernel.mentions import symbols_in
from tlaverify.kernel.rewrite import conjuncts
from tlaverify.kernel.sequent import Definitions, New, Place, Sequent
from tlaverify.kernel.shapes import is_existential, is_universal, list_memberships
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import (
    Bind,
    Bound,
    Kind,
    Level,
    Symbol,
    Term,
    builtin,
    conjunction,
    disjunction,
    is_builtin,
    is_builtin_of,
    negation,
    ref,
)
from tlaverify.language.semantics.levels import level_of
from tlaverify.language.semantics.program import ModuleInfo
from tlaverify.models.systems.read import is_specification, read_formula, read_system, specifications
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.models.systems.unfold import is_fairness, unfold_head
from tlaverify.obligations.context import ContextFact

_MAX_CASES: Final = 64
"""Each disjunction among the premises doubles their number."""
_WITNESS: Final = "witness"
"""The scope of the symbols that stand for bound variables."""


class TheoremCase(Struct, frozen=True):
    """A part of a theorem: the premises imply the goal, for all values of the symbols.

    premises     those of an ASSUME come first.
    antecedents  the premises that are not in an ASSUME, and are more than the domain of a quantifier.
    """

    goal: Term
    symbols: tuple[Symbol, ...] = ()
    premises: tuple[Term, ...] = ()
    antecedents: tuple[Term, ...] = ()

    @property
    def is_refutation(self) -> bool:
        """Whether it says that its premises cannot hold."""
        denied = builtin("[]", negation(self.goal.args[0])) if is_builtin(self.goal, "<>") else None
        return builtin("FALSE") in (self.goal, *self.premises) or denied in self.premises

    @property
    def goal_bounds(self) -> dict[Term, Bound]:
        r"""The premises ``x \in S`` for symbols that only the goal uses.  They belong to the goal."""
        uses = Counter(symbol for premise in self.premises for symbol in symbols_in(premise))
        lone = {ref(symbol) for symbol in self.symbols if uses[symbol] == 1}
        memberships = (premise for premise in self.premises if is_builtin(premise, "\\in"))
        return {m: Bound(placeholder("element"), m.args[1]) for m in memberships if m.args[0] in lone}

    @property
    def claim(self) -> Term:
        """The goal, beside quantifiers over the sets of ``goal_bounds``."""
        ranges = (forall([bound], builtin("TRUE")) for bound in self.goal_bounds.values())
        return conjunction([*ranges, self.goal])


def split_cases(statement: Term | Sequent, definitions: Definitions) -> list[TheoremCase]:
    """The cases whose conjunction is the statement, apart from nested ASSUME/PROVEs."""
    sequent = statement if isinstance(statement, Sequent) else Sequent((), statement)
    declared = [element for element in sequent.context if isinstance(element, New)]
    stated = [element for element in sequent.context if isinstance(element, Term)]
    if sequent.boxed:
        stated = [builtin("[]", formula) for formula in stated]
    splitter = _Splitter(definitions)
    whole = TheoremCase(sequent.goal, tuple(new.symbol for new in declared), (*list_memberships(declared),))
    cases = (part for case in splitter.add_premises(whole, stated) for part in splitter.split_goal(case))
    return [*islice(cases, _MAX_CASES)]


def split_parts(case: TheoremCase, definitions: Definitions) -> list[TheoremCase]:
    """The parts of a case.  Unlike the case itself, a part may well be impossible on purpose."""
    return [*islice(_Splitter(definitions, enters_claim=True).split_goal(case), _MAX_CASES)]


def is_falsehood(formula: Term, definitions: Definitions) -> bool:
    """Whether it is a way to write FALSE, such as ``~TRUE`` or a name for that."""
    return _read_truth(formula, definitions) is False


def _read_truth(formula: Term, definitions: Definitions) -> bool | None:
    inner = unfold_head(formula, definitions)
    if is_builtin_of(inner, ("[]", "<>")):
        return _read_truth(inner.args[0], definitions)
    if is_builtin(inner, "~"):
        denied = _read_truth(inner.args[0], definitions)
        return None if denied is None else not denied
    return is_builtin(inner, "TRUE") if is_builtin_of(inner, ("TRUE", "FALSE")) else None


class _Splitter:
    """enters_claim: whether to split the property that is claimed, too."""

    def __init__(self, definitions: Definitions, enters_claim: bool = False) -> None:
        self._definitions: Final = definitions
        self._enters_claim: Final = enters_claim

    def split_goal(self, case: TheoremCase) -> Iterator[TheoremCase]:
        is_temporal = self._is_temporal(case.goal)
        goal = self._open_goal(case)
        if is_falsehood(case.goal, self._definitions):
            yield replace(case, goal=builtin("FALSE"))
        elif is_universal(goal):
            opened, body = self._open(case, goal)
            yield from self.split_goal(replace(opened, goal=body))
        elif is_builtin(goal, "/\\") and (self._enters_claim or is_temporal or not case.premises):
            for part in goal.args:
                yield from self.split_goal(replace(case, goal=part))
        elif sides := self._read_implication(goal):
            moved = replace(case, goal=sides[1], antecedents=(*case.antecedents, sides[0]))
            for narrower in self.add_premises(moved, [sides[0]]):
                yield from self.split_goal(narrower)
        elif self._enters_claim and is_builtin(inner := unfold_head(goal, self._definitions), "=>"):
            # A named implication may be meant for other states than the premises allow, but for some.
            constant = tuple(one for one in case.premises if self._is_constant(one))
            yield from self.split_goal(TheoremCase(inner, case.symbols, constant))
        else:
            yield case

    def _open_goal(self, case: TheoremCase) -> Term:
        """Expand the goal's definition, unless it is the property that is claimed.

        The Inv of ``Init => Inv`` stays closed, too: its implications are meant for other states, too.
        """
        inner = unfold_head(case.goal, self._definitions)
        if self._is_temporal(inner):
            is_claim = not self._enters_claim and any(map(self._has_steps, case.premises))
        elif self._enters_claim:
            is_claim = not all(map(self._is_constant, case.premises))
        else:
            is_claim = bool(case.premises)
        return case.goal if is_claim else inner

    def _read_implication(self, goal: Term) -> tuple[Term, Term] | None:
        r"""The sides of ``A => B``.  A part or a temporal one may also be written ``~A \/ B``, or with IF."""
        if is_builtin(goal, "=>"):
            return goal.args[0], goal.args[1]
        is_choice = self._enters_claim and is_builtin_of(goal, ("IF", "\\/"))
        if not (is_choice or self._is_temporal(goal)):
            return None
        if is_builtin(goal, "~"):
            return goal.args[0], builtin("FALSE")
        if is_builtin(goal, "<=>"):
            return builtin("TRUE"), conjunction([builtin("=>", *goal.args), builtin("=>", *goal.args[::-1])])
        if is_builtin(goal, "IF"):
            arms = builtin("=>", *goal.args[:2]), builtin("=>", negation(goal.args[0]), goal.args[2])
            return builtin("TRUE"), conjunction([arm for arm in arms if arm.args[1] != builtin("TRUE")])
        if is_builtin(goal, "\\/") and (
            denied := [part.args[0] for part in goal.args if is_builtin(part, "~")]
        ):
            return conjunction(denied), disjunction([part for part in goal.args if not is_builtin(part, "~")])
        return None

    def add_premises(self, case: TheoremCase, formulas: Sequence[Term]) -> Iterator[TheoremCase]:
        r"""A temporal ``\E`` adds symbols, and a choice between specifications gives a case for each."""
        parts = [part for formula in formulas for part in conjuncts(formula) if part != builtin("TRUE")]
        for number, part in enumerate(parts):
            inner = unfold_head(part, self._definitions) if self._is_temporal(part) else None
            known = replace(case, premises=(*case.premises, *parts[:number]))
            if is_existential(inner):
                opened, body = self._open(known, inner)
                yield from self.add_premises(opened, [body, *parts[number + 1 :]])
                return
            if is_builtin(inner, "\\/") and all(map(self._has_steps, inner.args)):
                for choice in inner.args:
                    yield from self.add_premises(known, [choice, *parts[number + 1 :]])
                return
        yield replace(case, premises=(*case.premises, *parts))

    def _open(self, case: TheoremCase, quantified: Bind) -> tuple[TheoremCase, Term]:
        numbers = count(sum(symbol.scope == _WITNESS for symbol in case.symbols))

        def declare(variable: Symbol) -> Symbol:
            return Symbol(f"{variable.name}!{next(numbers)}", Kind.CONSTANT, scope=_WITNESS)

        bounds, body = open_bind(quantified, declare)
        symbols = (*case.symbols, *(bound.symbol for bound in bounds))
        return replace(case, symbols=symbols, premises=(*case.premises, *list_memberships(bounds))), body

    def _is_constant(self, formula: Term) -> bool:
        return level_of(formula, self._definitions) is Level.CONSTANT

    def _is_temporal(self, formula: Term) -> bool:
        return level_of(formula, self._definitions) is Level.TEMPORAL

    def _has_steps(self, formula: Term) -> bool:
        return has_steps(formula, self._definitions)


def has_steps(formula: Term, definitions: Definitions) -> bool:
    """Whether it has a part ``[A]_v``, as every specification does."""
    return any(symbol.name == "[]_" for symbol in symbols_in(formula, definitions))


def read_specification(module: ModuleInfo, case: TheoremCase, place: Place) -> TransitionSystem | None:
    r"""The module's specification among the premises, with any WF and SF beside it; None without one.

    ``Inv /\ [][Next /\ ~A]_v`` is no such specification, if the module has named ones, and none has these
    initial states and steps.  Nor is a formula about the case's own symbols.
    """
    parts = [part for part in case.premises if set(case.symbols).isdisjoint(symbols_in(part))]
    named = [part for part in parts if is_specification(module, part, place)][:1]
    if case.is_refutation and (not named or case.premises == (*named,)):
        return None
    if named:
        fairness = [part for part in parts if is_fairness(part, module.definitions)]
        parts = named if case.is_refutation else [*named, *fairness]
    with suppress(DiagnosticError):
        system = read_formula(module, conjunction(parts), place)
        others = [] if named else [read_system(module, name) for name in specifications(module)]
        if not others or any((s.init, s.next) == (system.init, system.next) for s in others):
            return system
    return None


def read_whole_premise(module: ModuleInfo, case: TheoremCase, place: Place) -> TransitionSystem | None:
    """The system whose behaviours satisfy all premises; None if they have no next-state relation.

    The case's symbols are further constants of this system, and its constant premises further assumptions.
    """
    if case.is_refutation:
        return None
    dropped = case.goal_bounds
    levels = {part: level_of(part, module.definitions) for part in case.premises if part not in dropped}
    constant = [part for part, level in levels.items() if level is Level.CONSTANT]
    others = [part for part in levels if part not in constant]
    used = {symbol for part in levels for symbol in symbols_in(part)}
    if symbols := [symbol for symbol in case.symbols if symbol in used]:
        if any(symbol.kind is not Kind.CONSTANT for symbol in symbols):
            return None
        module = replace(module, constants=(*module.constants, *symbols))
    if not others:
        return None
    for parts in (others, [builtin("TRUE"), *others]):  # ``[]Inv /\ [][Next]_v`` has no initial predicate
        with suppress(DiagnosticError):
            system = read_formula(module, conjunction(parts), place)
            own = (ContextFact(module_assumption(part, "", place), usable=True) for part in constant)
            return replace(system, assumptions=(*system.assumptions, *own))
    return None
