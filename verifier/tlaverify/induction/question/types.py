"""The one source of types: candidates for each variable, the strongest first, and the choice among them.

Each command tests the current choice in its own way: with a circuit, with spliced states, or with the prover.
A fact that fails gives way to the next candidate of its variable.  A variable that runs out of candidates has
no type, and the others keep theirs.
"""

from collections.abc import Collection, Iterable, Iterator, Mapping
from contextlib import suppress
from functools import cached_property

from msgspec import Struct, field

from tlaverify.induction.assumptions.annotations import TypeAnnotations, list_strings
from tlaverify.induction.assumptions.consistency import require_instance
from tlaverify.induction.assumptions.shapes import find_domain, list_assigned, list_typed, read_shape
from tlaverify.induction.assumptions.types_from_actions import DerivedTypes
from tlaverify.induction.assumptions.types_from_states import (
    SampledTypes,
    mentions_strings,
    read_typing,
    sample_types,
)
from tlaverify.induction.problem.additions import Additions
from tlaverify.induction.problem.dependencies import get_dependencies, list_frozen_facts
from tlaverify.induction.problem.formulas import is_constant
from tlaverify.induction.problem.problem import NotSearched
from tlaverify.induction.problem.types import INDICES, Typing, build_typing, find_typing, widen
from tlaverify.induction.question.subject import Subject, list_state_predicates
from tlaverify.kernel.diagnostic import DiagnosticError, error_at
from tlaverify.kernel.rewrite import map_children, subterms
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Num, Str, Symbol, Term, builtin, conjunction, is_builtin, ref
from tlaverify.language.semantics.scope import Defined
from tlaverify.models.modelcheck.warnings import stub_problem
from tlaverify.models.states.problems import NotExplored
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.models.systems.unfold import all_conjuncts


class TypeFact(Struct, frozen=True, eq=False):
    """The type or the shape of a variable, or of a part of its value.

    if_false     the facts that replace it if it has a counterexample.
    if_unproved  those that replace it if the prover fails.  A similar type would fail again, as slowly.
    shapes       the shapes of the enclosing parts, without which it cannot be proved.
    """

    variable: Symbol
    formula: Term
    if_false: Iterable[TypeFact] = ()
    if_unproved: Iterable[TypeFact] = ()
    shapes: tuple[Term, ...] = ()


class TypeChoice(Struct):
    """The facts that have not failed so far."""

    facts: list[TypeFact] = field(default_factory=list)

    @classmethod
    def begin_with(cls, typing: Typing, candidates: TypeCandidates) -> TypeChoice:
        """The first candidate of each variable that has a type."""
        return cls([fact for variable in typing.types for fact in candidates.begin(variable)])

    @property
    def formulas(self) -> list[Term]:
        return list(dict.fromkeys(fact.formula for fact in self.facts))

    def read(self, given: Typing, system: TransitionSystem) -> Typing:
        """The chosen types.  A variable without candidates gets the widest form of its given type."""
        widest = given.widen(system.definitions, below=True)
        return given.with_types({**widest.types, **build_typing(system, conjunction(self.formulas)).types})

    def replace_intervals(self, system: TransitionSystem) -> None:
        """A number that grows may leave its interval beyond the numbers of a small instance."""
        typing, may_grow = build_typing(system, conjunction(self.formulas)), get_dependencies(system).may_grow
        natural = typing.widen(system.definitions).types
        bounded = {v for v, type_ in typing.types.items() if may_grow(v) and natural[v] != type_}
        self.replace_false([fact.formula for fact in self.facts if fact.variable in bounded])

    def replace_false(self, false: Collection[Term]) -> None:
        self.facts = [new for f in self.facts for new in (f.if_false if f.formula in false else [f])]

    def replace_unproved(self, unproved: Collection[Term]) -> None:
        while any(fact.formula in unproved for fact in self.facts):
            kept = (f for f in self.facts if not any(shape in unproved for shape in f.shapes))
            self.facts = [new for f in kept for new in (f.if_unproved if f.formula in unproved else [f])]


class TypeCandidates(Struct, dict=True):
    """Reads a source only when the ones before it have failed, because exploring states costs most.

    stated   the formula that has the first types.
    seen     the types of the states that the caller has explored, if it has any.
    subject  adds the module's own type invariants and annotations.
    """

    system: TransitionSystem
    stated: Term
    seen: Mapping[Symbol, Term] | None = None
    subject: Subject | None = None

    def begin(
        self, variable: Symbol, last: Iterable[TypeFact] = (), if_unproved: Iterable[TypeFact] = ()
    ) -> Iterator[TypeFact]:
        """The first candidate, which leads to the others, and then to ``last``."""
        formulas = self.list_formulas(variable)

        def follow() -> Iterator[TypeFact]:
            formula = next(formulas, None)
            yield from last if formula is None else [TypeFact(variable, formula, follow(), if_unproved)]

        return follow()

    def list_formulas(self, variable: Symbol, *, is_tested: bool = True) -> Iterator[Term]:
        """is_tested: whether a false one is replaced.  If so, a narrow guess may come before a likely one."""
        known = set()
        for formula in self._list_guesses(variable, is_tested):
            if formula and formula not in known and not stub_problem([formula], self.system.definitions):
                known.add(formula)
                yield formula

    def _list_guesses(self, variable: Symbol, is_tested: bool) -> Iterator[Term | None]:
        stated = read_shape(self.system, ref(variable), self.stated)
        yield _state_type(variable, stated)
        if self.subject is not None:
            yield from self._read_module(self.subject, variable)
        yield from self._widen(variable, stated)
        if self._is_sample_poor(variable):
            # A derived type ignores the guards, so it may be inductive and yet too wide for the invariant.
            yield self._state_sampled(variable) if is_tested else None
            yield from self.list_derived(variable)
        sampled = self._sampled.types.get(variable)
        if sampled in [builtin("SUBSET", builtin(name)) for name in ("Nat", "Int")]:
            # A set of numbers often holds the parameters of actions, such as ballots, and indexes functions.
            for domain in (bound.domain for action in self.system.actions for bound in action.parameters):
                if domain and is_constant(domain, self.system.own):
                    yield _state_type(variable, builtin("SUBSET", domain))
        yield self._state_sampled(variable)
        yield from self._widen(variable, sampled)
        for to_int in (False, True):
            wider = sampled and widen(sampled, self.system.definitions, to_int, sets=True)
            yield _state_type(variable, wider and self._add_values(wider, to_int))
        yield from self.list_derived(variable)

    def _widen(self, variable: Symbol, type_: Term | None) -> Iterator[Term | None]:
        for to_int in (False, True):
            yield _state_type(variable, type_ and widen(type_, self.system.definitions, to_int))

    def state_likely(self, variable: Symbol) -> Term | None:
        """The type that the reachable states probably have, although it may need lemmas."""
        derived = self.list_derived(variable) if self._is_sample_poor(variable) else []
        return derived[0] if derived else self._state_sampled(variable)

    def _state_sampled(self, variable: Symbol) -> Term | None:
        return _state_type(variable, self._sampled.types.get(variable))

    @cached_property
    def _sampled(self) -> SampledTypes:
        with suppress(DiagnosticError):
            if self.seen is None:
                return sample_types(self.system)
        return SampledTypes(self.seen or {})

    def _is_sample_poor(self, variable: Symbol) -> bool:
        """Whether the exploration has ended before it met all kinds of values that the actions assign."""
        if self.seen is not None:
            return False
        sampled = self._sampled.types.get(variable)
        return sampled is None or not (self._sampled.is_whole or self._derived.is_complete(variable, sampled))

    def list_derived(self, variable: Symbol) -> list[Term]:
        """The types that Init and the actions give.  A caller with its own states learns them as lemmas."""
        types = self._derived.list_types(variable) if self.seen is None else []
        return [builtin("\\in", ref(variable), type_) for type_ in types]

    @cached_property
    def _derived(self) -> DerivedTypes:
        typed = conjunction([*list_typed(self.system, self.stated).values()])
        return DerivedTypes(self.system, build_typing(self.system, typed).types)

    def _add_values(self, term: Term, to_int: bool) -> Term:
        """Add the numbers and strings that the explored states may have missed."""
        if is_builtin(term, "{}") and {*map(type, term.args)} == {Str}:
            return builtin("{}", *dict.fromkeys((*term.args, *list_strings(self.system))))
        if (is_builtin(term, "{}") and {*map(type, term.args)} == {Num}) or term in (INDICES, builtin("Nat")):
            return builtin("Int" if to_int else "Nat")
        if is_builtin(term, "[->]"):
            return builtin("[->]", term.args[0], self._add_values(term.args[1], to_int))
        return map_children(term, lambda part: self._add_values(part, to_int))

    def _read_module(self, subject: Subject, variable: Symbol) -> Iterator[Term | None]:
        system, starts = self.system, [*filter(None, [subject.step_start])]
        parts = (part for start in starts for part in all_conjuncts(start, system.own))
        yield from (part for part in parts if is_builtin(part, "\\in") and part.args[0] == ref(variable))
        for formula in (*starts, *self._type_invariants):
            yield list_typed(system, formula).get(variable)
            yield _state_type(variable, read_shape(system, ref(variable), formula))
        annotated = self._read_annotation(subject, variable)
        # No circuit is exact for infinite subsets, unless the user has bounded them.
        if annotated and _has_infinite_subsets(annotated) and variable not in subject.bounds:
            yield self.state_likely(variable)
        yield _state_type(variable, annotated)

    @cached_property
    def _type_invariants(self) -> list[Term]:
        """The module's two predicates that give most variables a type."""
        system = self.system
        entries = (system.module.exports[name] for name in list_state_predicates(system.module))
        predicates = (ref(entry.definition.symbol) for entry in entries if isinstance(entry, Defined))
        counts = {p: count for p in predicates if p != system.init and (count := len(list_typed(system, p)))}
        return [*sorted(counts, key=lambda p: (-counts[p], "type" not in p.op.name.lower()))[:2]]

    def _read_annotation(self, subject: Subject, variable: Symbol) -> Term | None:
        system, annotations = self.system, TypeAnnotations(subject.program, self.system)
        if (type_ := annotations.types.get(variable.name)) is None:
            return None
        found = annotations.make_set(type_, list_assigned(system, system.init).get(variable))
        if found is None and (domain := find_domain(ref(variable), self.stated, system.own)):
            return annotations.make_set(type_, builtin("[->]", domain, builtin("{}")))
        return found


def _state_type(variable: Symbol, type_: Term | None) -> Term | None:
    return None if type_ is None else builtin("\\in", ref(variable), type_)


def _has_infinite_subsets(type_: Term) -> bool:
    return any(is_builtin(part, "SUBSET") and builtin("Int") in subterms(part) for part in subterms(type_))


def choose_typing(
    system: TransitionSystem, name: str = "", additions: Additions | None = None, partial: bool = False
) -> Typing:
    """The type invariant, with the facts about frozen variables.

    name     the definition to use; if empty, ``find_typing`` or ``read_typing`` finds one.
    partial  whether variables may have no type (``Typing.missing``).  Some proofs need none.

    Raises NotSearched if a variable has no type, or NotExplored if there are no states to take it from.
    """
    found = find_typing(system, name)
    given = () if found is None else found.types.values()
    if not name and (len(given) < len(system.variables) or any(map(mentions_strings, given))):
        found = read_typing(system, found.types if found else None) or found
    untyped = [v.name for v in system.variables if found is None or v not in found.types]
    if found is None or untyped:
        said = f"{name} gives no types" if name else "no definition gives the types of the variables"
        if found is not None:
            said = f"no set was found for the values of {' and '.join(untyped)}"
        hints = ("write TypeOK == /\\ x \\in S ... and name it with --types",)
        place = system.module.source.place(system.module.node.span)
        error: DiagnosticError = NotSearched(error_at("invariant", said, place, hints=hints).diagnostics)
        try:
            require_instance(system, () if additions is None else tuple(additions.assumed))
        except NotExplored as refused:
            if refused.fault:  # a proof must not hide it
                raise
            error = refused  # the table needs no states
        if name or not partial:
            raise error
        found = replace(found or Typing({}, builtin("TRUE")), missing=error)
    return found.with_facts(list_frozen_facts(system))
