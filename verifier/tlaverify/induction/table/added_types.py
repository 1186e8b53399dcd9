"""Find types for the variables to which the candidate gives none.  They become a row of the table."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import suppress
from functools import cached_property

from tlaverify.induction.assumptions.annotations import TypeAnnotations, list_strings
from tlaverify.induction.assumptions.shapes import find_domain, list_assigned, list_typed, read_shape
from tlaverify.induction.assumptions.types_from_states import read_typing
from tlaverify.induction.finite.decider import CellDecider, CellDecision
from tlaverify.induction.graph.cells import WHOLE, CellKey
from tlaverify.induction.problem.types import INDICES, widen
from tlaverify.induction.question.subject import Subject, list_state_predicates
from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.kernel.mentions import variables_in
from tlaverify.kernel.rewrite import map_children, subterms
from tlaverify.kernel.term import Num, Str, Symbol, Term, builtin, conjunction, is_builtin, ref
from tlaverify.language.semantics.scope import Defined
from tlaverify.models.modelcheck.warnings import stub_problem
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.models.systems.unfold import all_conjuncts, unfold_head


def list_untyped(system: TransitionSystem, candidate: Term) -> list[Symbol]:
    """The variables to which the candidate gives neither a type nor a fixed value."""
    parts = (unfold_head(part, system.own) for part in all_conjuncts(candidate, system.own))
    fixed = {p.args[0] for p in parts if is_builtin(p, "=") and not variables_in(p.args[1], system.own)}
    typed = list_typed(system, candidate)
    return [variable for variable in system.variables if variable not in typed and ref(variable) not in fixed]


def find_missing_types(
    subject: Subject, decider: CellDecider, candidate: Term, on_progress: Callable[[], None]
) -> Term | None:
    """The conjunction of each variable's first guess that no step leaves; None if there is no guess.

    If a step leaves all guesses, the one that the reachable states suggest is kept: a lemma is missing.
    Raises KeyboardInterrupt.
    """
    system = decider.system
    sources = _TypeSources(subject, system, candidate)
    guesses = {v: sources.list_guesses(v) for v in list_untyped(system, candidate)}
    current = {v: first for v, own in guesses.items() if (first := next(own, None))}
    open_ = list(current)
    while refuted := _find_refuted(decider, candidate, current, open_, on_progress):
        for variable in refuted:
            if (following := next(guesses[variable], None)) is None:
                open_.remove(variable)
                following = sources.infer(variable)
            if following is None:
                del current[variable]
            else:
                current[variable] = following
    return conjunction([*dict.fromkeys(current.values())]) if current else None


def _find_refuted(
    decider: CellDecider,
    candidate: Term,
    types: Mapping[Symbol, Term],
    variables: Sequence[Symbol],
    on_progress: Callable[[], None],
) -> list[Symbol]:
    invariant = {WHOLE: candidate, **{variable.name: formula for variable, formula in types.items()}}
    keys = [CellKey(v.name, column) for v in variables for column in range(len(decider.system.actions) + 1)]
    refuted = set()

    def note(key: CellKey, decision: CellDecision) -> None:
        on_progress()
        if decision.meaning is not None:
            refuted.add(key.conjunct)

    decider.decide(invariant, keys, note, is_brief=True)
    return [variable for variable in variables if variable.name in refuted]


class _TypeSources:
    """Each source is read only if the ones before it have failed.  Exploring states costs most."""

    def __init__(self, subject: Subject, system: TransitionSystem, candidate: Term) -> None:
        self._subject, self._system, self._candidate = subject, system, candidate

    def list_guesses(self, variable: Symbol) -> Iterator[Term]:
        seen = set()
        for guess in self._list_all(variable):
            if (
                guess is not None
                and guess not in seen
                and not stub_problem([guess], self._system.definitions)
            ):
                seen.add(guess)
                yield guess

    def _list_all(self, variable: Symbol) -> Iterator[Term | None]:
        system = self._system
        yield _state_type(variable, read_shape(system, ref(variable), self._candidate))
        start = all_conjuncts(self._subject.step_start or builtin("TRUE"), system.own)
        yield from (part for part in start if is_builtin(part, "\\in") and part.args[0] == ref(variable))
        for formula in self._type_invariants:
            yield list_typed(system, formula).get(variable)
            yield _state_type(variable, read_shape(system, ref(variable), formula))
        annotated = self._read_annotation(variable)
        # No circuit is exact for infinite subsets, unless the user has bounded them.
        if annotated and _has_infinite_subsets(annotated) and variable not in self._subject.bounds:
            yield self.infer(variable)
        yield _state_type(variable, annotated)
        yield from self._narrow_numbers(variable)
        yield self.infer(variable)
        if (inferred := self._inferred.get(variable)) is not None:
            for to_int in (False, True):
                yield _state_type(variable, self._generalise(inferred, to_int))

    def _narrow_numbers(self, variable: Symbol) -> Iterator[Term | None]:
        """A set of numbers often holds the parameters of actions, such as ballots, and indexes functions."""
        if self._inferred.get(variable) in [builtin("SUBSET", builtin(name)) for name in ("Nat", "Int")]:
            for domain in (bound.domain for action in self._system.actions for bound in action.parameters):
                if domain and not domain.free and not variables_in(domain, self._system.own):
                    yield _state_type(variable, builtin("SUBSET", domain))

    def infer(self, variable: Symbol) -> Term | None:
        return _state_type(variable, self._inferred.get(variable))

    @cached_property
    def _inferred(self) -> Mapping[Symbol, Term]:
        with suppress(DiagnosticError):
            if typing := read_typing(self._system):
                return typing.types
        return {}

    def _generalise(self, type_: Term, to_int: bool) -> Term:
        """Add the numbers and strings that the explored states may have missed."""

        def add_values(term: Term) -> Term:
            if is_builtin(term, "{}") and term.args and all(isinstance(part, Str) for part in term.args):
                return builtin("{}", *dict.fromkeys((*term.args, *list_strings(self._system))))
            is_numbers = (
                is_builtin(term, "{}") and term.args and all(isinstance(part, Num) for part in term.args)
            )
            if is_numbers or term in (INDICES, builtin("Nat")):
                return builtin("Int" if to_int else "Nat")
            if is_builtin(term, "[->]"):
                return builtin("[->]", term.args[0], add_values(term.args[1]))
            return map_children(term, add_values)

        return add_values(widen(type_, self._system.definitions, to_int, sets=True))

    @cached_property
    def _type_invariants(self) -> list[Term]:
        """The start of Apalache's step, and the module's predicates that give most variables a type."""
        system = self._system
        entries = (system.module.exports[name] for name in list_state_predicates(system.module))
        predicates = (ref(entry.definition.symbol) for entry in entries if isinstance(entry, Defined))
        counts = {p: len(list_typed(system, p)) for p in predicates if p != system.init}
        best = sorted(
            (p for p in counts if counts[p]), key=lambda p: (-counts[p], "type" not in p.op.name.lower())
        )
        return [*filter(None, [self._subject.step_start]), *best[:2]]

    @cached_property
    def _annotations(self) -> TypeAnnotations:
        return TypeAnnotations(self._subject.program, self._system)

    def _read_annotation(self, variable: Symbol) -> Term | None:
        if (type_ := self._annotations.types.get(variable.name)) is None:
            return None
        found = self._annotations.make_set(
            type_, list_assigned(self._system, self._system.init).get(variable)
        )
        if found is None and (domain := find_domain(ref(variable), self._candidate, self._system.own)):
            return self._annotations.make_set(type_, builtin("[->]", domain, builtin("{}")))
        return found


def _state_type(variable: Symbol, type_: Term | None) -> Term | None:
    return None if type_ is None else builtin("\\in", ref(variable), type_)


def _has_infinite_subsets(type_: Term) -> bool:
    return any(is_builtin(part, "SUBSET") and builtin("Int") in subterms(part) for part in subterms(type_))
