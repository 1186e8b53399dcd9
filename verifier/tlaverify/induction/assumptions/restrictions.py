r"""Withhold the guessed assumptions that would hide behaviours of the specification (ADR 089).

A guess about a constant that an ASSUME restricts must follow from the ASSUMEs.  Where they say nothing, a
guess may stand, unless it is an accident of the model: two sets are equal, the leader is not faulty, no user
is an admin.  A proof that assumes such an accident would miss the bugs that the model misses.
"""

from collections.abc import Callable, Iterable, Iterator, Sequence
from functools import cached_property
from itertools import islice
from pathlib import Path
from typing import Final

from tlaverify.induction.assumptions.constant_types import list_domains
from tlaverify.induction.assumptions.guards import ConstantGuard, list_constant_guards
from tlaverify.induction.assumptions.model_assumptions import holds_in_model, list_instantiated_assumptions
from tlaverify.induction.assumptions.stated import StatedConstants
from tlaverify.induction.problem.additions import as_parsed
from tlaverify.induction.problem.families import state_majority
from tlaverify.induction.problem.finiteness import IS_FINITE
from tlaverify.kernel.binders import map_body
from tlaverify.kernel.mentions import reached_subterms, symbols_in
from tlaverify.kernel.rewrite import beta, map_children
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import (
    Apply,
    Bind,
    Level,
    Num,
    Str,
    Symbol,
    Term,
    builtin,
    conjunction,
    is_builtin,
    is_builtin_of,
    negation,
    ref,
)
from tlaverify.language.semantics.printing import ONE_LINE, show
from tlaverify.language.semantics.scope import FactEntry
from tlaverify.models.evaluate.values import Boolean, FiniteFunction, Model, Value, boolean
from tlaverify.models.states.constants.modelled import SystemWithExamples
from tlaverify.models.states.constants.sizes import list_bounded
from tlaverify.models.states.constants.sorts import infer_sorts
from tlaverify.models.systems.unfold import unfold_head
from tlaverify.models.systems.verification_conditions import implication

_BASIC_TYPES: Final = ("Nat", "Int", "BOOLEAN", "STRING")


class AssumptionFilter:
    """Selects the harmless ones among the assumptions that a model suggests.

    checks    the conjunction of the model's checks.
    proves    makes a quick attempt to prove an obligation.
    may_guess  if false, no guess is harmless.
    implied   the selected ones so far that are proved from the ASSUMEs.  They are no guesses.
    withheld  the other assumptions so far, each with the reason.  A report offers them to the user.
    """

    def __init__(
        self, system: SystemWithExamples, checks: Term, proves: Callable[[Obligation], bool], may_guess: bool
    ) -> None:
        self._system, self._checks, self._proves, self._may_guess = system, checks, proves, may_guess
        self._sorts: Final = infer_sorts(system)
        self._values: Final[dict[Term, Value]] = {ref(c): value for c, value in system.examples.items()}
        self._sets: Final = {c: value for c, value in self._values.items() if isinstance(value, frozenset)}
        self._intended: Final = set(self._list_intended())
        self._stated: Final = StatedConstants(system)
        self._finite: Final = [Apply(IS_FINITE, (set_,)) for set_ in self._sets]
        self._accepted: Final[list[Term]] = []
        self._selected: Final[dict[Term, Term | None]] = {}
        self.implied: Final[set[Term]] = set()
        self.withheld: Final[dict[Term, str]] = {}

    def _list_intended(self) -> Iterator[Term]:
        """The ASSUMEs of instantiated modules that need no proof.

        Those of the instance that defines Init and Next belong to the specification.  Any other must be about
        constants that no other module restricts, and is only a guess unless the steps use that instance.
        """
        system, own = self._system, StatedConstants(self._system, instances=False)

        def list_instances(symbols: Iterable[Symbol]) -> set[tuple[str, str]]:
            """The file and the name of each instance that defines one of the symbols."""
            used = map(system.own.get, symbols)
            return {(d.place.path, d.symbol.name.rpartition("!")[0]) for d in used if d and d.place}

        def list_aliases(formula: Term) -> Iterator[Symbol]:
            """The definitions for which the formula is only another name."""
            while isinstance(formula, Apply) and not formula.args:
                if not (definition := system.own.get(formula.op)) or definition.recursive:
                    return
                yield formula.op
                formula = beta(definition.operator, ())

        stepping = list_instances(s for s in symbols_in(system.next, system.own) if s.level is Level.ACTION)
        defining = list_instances(list_aliases(system.init)) & list_instances(list_aliases(system.next))
        facts = (*system.module.assumes, *system.module.instantiated_assumes)

        def find_instance(fact: FactEntry) -> tuple[str, str] | None:
            # A file and a name tell neither a nested module from its parent, nor two copies of a module.
            is_single = all(f.statement == fact.statement for f in facts if f.place == fact.place)
            is_clear = is_single and Path(fact.path).stem == fact.module
            return (fact.place.path, fact.name.rpartition("!")[0]) if is_clear else None

        for formula, fact in list_instantiated_assumptions(system.module).items():
            homes = {find_instance(f) for f in facts if f.statement == fact.statement} - {None}
            others = (
                f.statement for f in facts if f.statement != fact.statement and find_instance(f) not in homes
            )
            rivals = (*own.parts, *(statement for statement in others if isinstance(statement, Term)))
            mentioned = {constant for rival in rivals for constant in own.list_constants(rival)}
            may_stand = self._may_guess or not homes.isdisjoint(stepping)
            is_free = may_stand and mentioned.isdisjoint(own.list_constants(formula))
            if is_free or not homes.isdisjoint(defining):
                yield formula

    def select(self, formulas: Sequence[Term]) -> tuple[Term, ...]:
        """The harmless formulas.  A type that is too narrow is replaced by a wider one."""
        new = [formula for formula in dict.fromkeys(formulas) if formula not in self._selected]
        # Those that stand in any case come first, because the others may follow from them.
        for formula in sorted(new, key=lambda f: (self._narrows(f), not self._is_convention(f))):
            self._selected[formula] = kept = self._keep_or_widen(formula)
            if kept is not None and not self._fixes_label(kept) and kept not in self.implied:
                self._accepted.append(kept)
        return tuple(dict.fromkeys(kept for f in formulas if (kept := self._selected[f]) is not None))

    def _keep_or_widen(self, formula: Term) -> Term | None:
        if not (reason := self._find_objection(formula)):
            return formula
        if self._narrows(formula) and self._is_implied(formula, ()):
            self.implied.add(as_parsed(formula))
            # The type of a set or a function has quantifiers, and a second copy of them misleads the solvers.
            left = (
                self._values.get(formula.args[0]) if is_builtin_of(formula, ("\\in", "\\subseteq")) else None
            )
            return None if isinstance(left, frozenset | FiniteFunction) else formula
        wider = [*islice(self._list_wider(formula), 1)]
        if self._may_guess and self._is_implied(formula, [*self._accepted, *wider, *self._finite]):
            return formula
        self.withheld[as_parsed(formula)] = reason
        return next(iter(wider), None)

    def _list_wider(self, formula: Term) -> Iterator[Term]:
        """Wider types that are harmless, and that the ASSUMEs lack."""
        types = [self._widen(formula, to_string) for to_string in (False, True)]
        if is_builtin(formula, "\\in") and is_builtin(formula.args[1], "Nat"):
            types = [builtin("\\in", formula.args[0], builtin("Int"))]
        for wider in dict.fromkeys(types):
            is_new = wider != formula and wider not in self._stated.parts
            if is_new and holds_in_model(self._system, wider) and not self._find_objection(wider):
                yield wider

    def _is_implied(self, formula: Term, known: Sequence[Term]) -> bool:
        """Whether the ASSUMEs and the known formulas imply it.  A counterexample nearby saves the query."""
        system = self._system
        premises = [premise for premise in (*system.assumed, *known) if premise not in self._finite]
        for changed in self._list_changes(formula):
            is_false = holds_in_model(system, negation(as_parsed(formula)), changed)
            if is_false and all(holds_in_model(system, premise, changed) for premise in premises):
                return False
        finite = (f.args[0] for f in self._finite if f in known or f in self._stated.parts)
        majorities = (state_majority(system, formula, whole) for whole in finite)
        sufficient = (formula, *(f for f in majorities if f is not None and holds_in_model(system, f)))
        return any(self._follows(goal, known) for goal in sufficient)

    def _list_changes(self, formula: Term) -> Iterator[dict[Symbol, Value]]:
        """Other values for one of the formula's constants."""
        values = {
            c: self._values[ref(c)] for c in self._stated.list_constants(formula) if ref(c) in self._values
        }
        for constant, value in values.items():
            others: list[Value] = [0, -1, boolean(True), boolean(False), *values.values()]
            if isinstance(value, frozenset):
                others = [frozenset(), *(value ^ {other} for other in others)]
            yield from ({constant: other} for other in others if type(other) is type(value))

    def _narrows(self, formula: Term) -> bool:
        """Whether an ASSUME speaks about the same.  No violation could show an infinite set."""
        is_finiteness = isinstance(formula, Apply) and formula.op == IS_FINITE
        return not is_finiteness and formula not in self._intended and self._stated.speak_about(formula)

    def _is_convention(self, formula: Term) -> bool:
        """Whether it is a basic type, finiteness, a label, or an ASSUME of an instantiated module."""
        if formula in self._intended or self._fixes_label(formula):
            return True
        if is_builtin_of(formula, ("\\in", "\\notin", "\\subseteq")):
            return is_builtin_of(formula.args[1], _BASIC_TYPES)
        if is_builtin(formula, "~") and is_builtin(formula.args[0], "="):  # two labels differ
            sides = [self._values.get(side) for side in formula.args[0].args]
            return all(isinstance(v, Model | str) for v in sides) and not all(map(self._is_member, sides))
        return isinstance(formula, Apply) and formula.op == IS_FINITE

    def _fixes_label(self, formula: Term) -> bool:
        return is_builtin(formula, "=") and isinstance(self._values.get(formula.args[0]), str)

    def _is_member(self, value: Value | None) -> bool:
        return any(value in elements for elements in self._sets.values())

    def _find_objection(self, formula: Term) -> str:
        """Why the formula hides behaviours; empty if it does not."""
        if not self._may_guess and formula not in self._intended:
            return "the gate guesses nothing"
        if self._narrows(formula):
            return "the ASSUMEs allow more"
        if self._is_convention(formula):
            return ""
        if bounded := list_bounded(formula, self._system):
            return f"it bounds {bounded[0].name}"
        if self._widen(formula, to_string=False) != formula or self._is_accident(formula):
            return "it excludes constants that the specification allows"
        constants = {*self._stated.list_constants(formula)}
        for guard in self._guards:
            if constants.isdisjoint(self._stated.list_constants(guard.constancy)):
                continue
            if is_builtin(formula, "\\notin") and guard.text.free:  # as in ``\E v \in Value : v # Null``
                continue
            is_decided = self._follows(guard.constancy, [*self._accepted, formula])
            if is_decided and not self._follows(guard.constancy, self._accepted):
                return f"it makes the condition {show(guard.text, ONE_LINE)} constant"
        return ""

    def _is_accident(self, formula: Term) -> bool:
        """Whether the formula says how parts of one larger set lie to each other."""
        if is_builtin(formula, "=") and is_builtin(formula.args[0], "\\cap"):
            one, other = map(self._list_wholes, formula.args[0].args)
            return not {*one}.isdisjoint(other)
        if not is_builtin_of(formula, ("\\notin", "\\subseteq")) or formula.args[1] not in self._sets:
            return False
        left, right = formula.args
        if is_builtin(formula, "\\notin"):  # a null value is in no set at all
            return left in self._values and bool(self._list_wholes(left))
        return self._sets.get(left) == self._sets[right]

    def _list_wholes(self, part: Term) -> list[Term]:
        """The constants of its sort that have this one as an element or a proper subset, largest first."""
        value, sort = self._values.get(part), self._sorts.find(part)
        found = []
        for whole, elements in sorted(self._sets.items(), key=lambda pair: -len(pair[1])):
            contains = value < elements if isinstance(value, frozenset) else value in elements
            if contains and not {*sort.list_parts()}.isdisjoint(self._sorts.find(whole).list_parts()):
                found.append(whole)
        return found

    def _widen(self, formula: Term, to_string: bool) -> Term:
        """Widen a type to all labels of the specification, or to all strings, and to the largest sets."""
        if isinstance(formula, Bind):
            return map_body(formula, lambda body: self._widen(body, to_string))
        if not is_builtin_of(formula, ("\\in", "\\subseteq")):
            return formula
        typed, whole_type = formula.args

        def widen(type_: Term) -> Term:
            if is_builtin(type_, "[->]"):
                return builtin("[->]", type_.args[0], widen(type_.args[1]))
            if type_ in self._sets:
                return next(iter(self._list_wholes(type_)), type_)
            head = unfold_head(type_, self._system.own)
            if is_builtin(head, "..") and type_ not in self._domains:
                return builtin("Nat" if isinstance(head.args[0], Num) else "Int")
            if is_builtin(head, "{}") and head.args and all(isinstance(e, Str) for e in head.args):
                return builtin("STRING") if to_string else self._add_labels(type_, typed)
            return map_children(type_, widen)

        return Apply(formula.op, (typed, widen(whole_type)))

    def _add_labels(self, labels: Term, typed: Term) -> Term:
        """Add the strings that the specification uses like these.  A set with a name is the author's type."""
        if not is_builtin(labels, "{}"):
            return labels
        own = {label.value for label in labels.args if isinstance(label, Str)}
        sorts = self._sorts.find(typed).list_parts()
        stored = [part for v in self._system.variables for part in self._sorts.of(v).list_parts()]
        if any(sort.labels & own and sort in stored for sort in sorts) and not self._has_checked_type(own):
            return builtin("STRING")  # a test of that variable may have a branch for other strings
        every = own.union(*(sort.labels for sort in sorts if sort.labels & own))
        return labels if every == own else builtin("{}", *map(Str, sorted(every)))

    def _has_checked_type(self, labels: set[str]) -> bool:
        """Whether a check lists these labels, as a type invariant does."""
        terms = reached_subterms([self._checks], self._system.own)
        return any(is_builtin(term, "{}") and {*map(Str, labels)} <= {*term.args} for term in terms)

    @cached_property
    def _domains(self) -> set[Term | None]:
        """The domains of functions.  Numbers in them are names, so ``Root \\in 1..N`` is a type."""
        return list_domains(reached_subterms([self._system.init, self._checks], self._system.own))

    @cached_property
    def _guards(self) -> list[ConstantGuard]:
        switches = (c for c, value in self._system.examples.items() if isinstance(value, Boolean))
        return list_constant_guards(self._system, self._checks, {*self._system.constants} - {*switches})

    def _follows(self, goal: Term, assumed: Sequence[Term]) -> bool:
        known = self._system.module.definitions  # without the model's definitions of constant operators
        premises = [as_parsed(f) for f in assumed if IS_FINITE in known or IS_FINITE not in symbols_in(f)]
        obligation = implication(self._system, conjunction(premises), as_parsed(goal))
        visible = frozenset(known.keys() & self._system.own.keys())
        return self._proves(replace(obligation, definitions=known, visible=visible))
