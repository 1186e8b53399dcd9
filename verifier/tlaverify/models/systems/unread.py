r"""Cut a system down to the variables that a goal needs.

A variable is unread if it occurs only in ``UNCHANGED`` and in assignments to unread variables. The reduced
system has all behaviours of the original, projected onto the other variables. It has more if an assignment
``h' \in S`` can be unsatisfiable, so it only guides a search: proofs and traces use the original system.

A slice also drops the guards that read other variables, so it may violate a goal that the system satisfies.

Source: Abadi and Lamport, "The existence of refinement mappings" (1991), section 5.1; Kurshan,
"Computer-aided verification of coordinating processes" (1994), on localisation.
"""

from collections import Counter
from collections.abc import Iterator, Sequence, Set
from typing import Final

from tlaverify.kernel.binders import exists, open_bind
from tlaverify.kernel.mentions import mentions_next, reached_subterms, symbols_in, variables_in
from tlaverify.kernel.rewrite import all_subterms, map_children, replace_terms, subterms
from tlaverify.kernel.sequent import Definition
from tlaverify.kernel.shapes import is_existential
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import (
    Apply,
    Bind,
    Kind,
    Let,
    Level,
    Symbol,
    Term,
    builtin,
    conjunction,
    is_builtin,
    is_builtin_of,
    ref,
)
from tlaverify.language.semantics.table import Table
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.models.systems.unfold import all_conjuncts, components, unfold_head

_MAX_TESTS: Final = 4
"""Each test in an assignment may double its size.  With more, their variables stay in the slice."""


def without_unread[System: TransitionSystem](system: System, observed: Sequence[Term]) -> System:
    """Return the system without its unread variables, or ``system`` itself if it has none.

    observed  formulas that count as reading their variables, such as the property.

    The actions keep their names and their order. Unused definitions may still mention removed variables.
    """
    unread = set(system.variables).difference(variables_in(conjunction(observed), system.definitions))
    while unread and len(unread) < len(system.variables):
        reduced = _Eraser(system, unread).erase(system)
        read = variables_in(builtin("/\\", reduced.init, reduced.next), reduced.definitions)
        if unread.isdisjoint(read):
            return reduced
        unread.difference_update(read)
    return system


def list_slices[System: TransitionSystem](system: System, observed: Sequence[Term]) -> Iterator[System]:
    """Growing abstractions of the system, each with fewer variables than it has.

    The first has the observed variables, and those from which they are computed.  Each further one adds the
    variables that most often guard an assignment to these.
    """
    kept = set(variables_in(conjunction(observed), system.definitions))
    while kept and (dropped := set(system.variables) - kept):
        slicer = _Slicer(system, dropped)
        part = slicer.erase(system)
        missing = dropped.intersection(variables_in(conjunction([part.init, part.next]), part.definitions))
        if not missing:
            yield _without_unused_constants(part, observed)
            if not slicer.guards:
                return
        kept |= missing or {v for v, count in slicer.guards.items() if count == max(slicer.guards.values())}


def _without_unused_constants[System: TransitionSystem](system: System, observed: Sequence[Term]) -> System:
    """Drop the constants that only other variables needed, and the ASSUMEs that mention them."""
    used = symbols_in(conjunction([system.init, system.next, *observed]), system.definitions)
    unused = set(system.constants).difference(used)
    read = {t: {*symbols_in(t, system.definitions)} & {*system.constants} for t in system.assumed}
    while linked := [own for own in read.values() if own & unused and own - unused]:
        unused.difference_update(*linked)
    dropped = {statement for statement, own in read.items() if own <= unused}
    return replace(
        system,
        module=replace(system.module, constants=tuple(c for c in system.constants if c not in unused)),
        assumptions=tuple(fact for fact in system.assumptions if fact.hypothesis.statement not in dropped),
    )


class _Eraser:
    """Replaces the assignments to some variables by TRUE."""

    def __init__(self, system: TransitionSystem, variables: Set[Symbol]) -> None:
        self._definitions: dict[Symbol, Definition] = dict(system.module.definitions)
        self._variables = {ref(v) for v in variables}
        self._primed = {builtin("'", v) for v in self._variables}

    def erase[System: TransitionSystem](self, system: System) -> System:
        self._rewrite_definitions(system)
        init = self._in_init(system.init)
        module = replace(
            system.module,
            scope=replace(system.module.scope, definitions=Table((self._definitions,))),
            variables=tuple(v for v in system.variables if ref(v) not in self._variables),
        )
        return replace(
            system,
            module=module,
            init=init,
            next=self._in_action(system.next),
            fairness=(),
            subscript=self._in_tuple(system.subscript),
            actions=tuple(replace(a, formula=self._in_action(a.formula)) for a in system.actions),
        )

    def _rewrite_definitions(self, system: TransitionSystem) -> None:
        for symbol in symbols_in(system.next, system.definitions):
            if symbol.level is Level.ACTION and (known := self._definitions.get(symbol)):
                self._definitions[symbol] = replace(known, body=self._in_action(known.body))

    def _in_action(self, term: Term) -> Term:
        if is_builtin_of(term, ("=", "\\in")) and term.args[0] in self._primed:
            return builtin("TRUE")
        if is_builtin(term, "UNCHANGED"):
            rest = self._in_tuple(term.args[0])
            return builtin("TRUE") if rest == builtin("<<>>") else builtin("UNCHANGED", rest)
        return map_children(term, self._in_action)

    def _in_init(self, term: Term) -> Term:
        if is_builtin_of(term, ("=", "\\in")) and term.args[0] in self._variables:
            return builtin("TRUE")
        is_choice = is_existential(term)
        if is_choice or isinstance(term, Let) or is_builtin_of(term, ("/\\", "\\/")):
            return map_children(term, self._in_init)
        if isinstance(term, Apply) and (known := self._definitions.get(term.op)) and not known.recursive:
            self._definitions[term.op] = replace(known, body=self._in_init(known.body))
        return term

    def _in_tuple(self, term: Term) -> Term:
        parts = list(components(term, self._definitions))
        rest = [p for p in parts if p not in self._variables]
        return term if rest == parts else builtin("<<>>", *rest)


class _Slicer(_Eraser):
    """Also replaces the conditions on the variables by TRUE, and a test of them by a free choice.

    guards  counts the variables in such conditions, if these decide about an assignment that stays.
    """

    def __init__(self, system: TransitionSystem, variables: Set[Symbol]) -> None:
        super().__init__(system, variables)
        self.guards: Counter[Symbol] = Counter()

    def _rewrite_definitions(self, system: TransitionSystem) -> None:
        """A variable may be an argument of an action, so each call is expanded instead."""

    def _find_dropped(self, term: Term) -> set[Symbol]:
        return {v for v in variables_in(term, self._definitions) if ref(v) in self._variables}

    def _in_action(self, term: Term) -> Term:
        if not self._find_dropped(term):
            return term
        term = unfold_head(term, self._definitions)
        if is_builtin(term, "UNCHANGED"):
            return super()._in_action(term)
        if is_builtin(term, "/\\"):
            parts = list(all_conjuncts(term, self._definitions))
            sliced = conjunction([p for p in map(self._in_action, parts) if not is_builtin(p, "TRUE")])
            if self._assigns(sliced):
                tests = (part for part in parts if not mentions_next(part, self._definitions))
                self.guards.update(v for test in tests for v in self._find_dropped(test))
            return sliced
        if is_builtin(term, "\\/"):
            return map_children(term, self._in_action)
        if not mentions_next(term, self._definitions):
            return builtin("TRUE")
        if is_existential(term):
            bounds, body = open_bind(term)
            body = self._in_action(body)
            return exists(bounds, body) if any(b.symbol in body.free for b in bounds) else body
        if is_builtin(term, "IF") and not self._find_dropped(term.args[0]):
            return map_children(term, self._in_action)
        return self._split_test(term) if is_builtin(term, "IF") or self._assigns(term) else builtin("TRUE")

    def _split_test(self, term: Term) -> Term:
        r"""``x' = IF c THEN a ELSE b`` becomes ``x' = a \/ x' = b``.  Other reads of the variables stay."""
        tests = [t for t in (term, *subterms(term)) if is_builtin(t, "IF") and self._find_dropped(t.args[0])]
        if not tests or len({*tests}) > _MAX_TESTS or not tests[0].free <= term.free:
            return term
        ways = (self._in_action(replace_terms(term, {tests[0]: way})) for way in tests[0].args[1:])
        if self._assigns(either := builtin("\\/", *ways)):
            self.guards.update(self._find_dropped(tests[0].args[0]))
        return either

    def _assigns(self, action: Term) -> bool:
        """Whether the action primes anything but the dropped variables."""
        terms = reached_subterms([action], self._definitions)
        return any(is_builtin(t, "'") and t not in self._primed for t in terms)


def is_unit_test(assumption: Term, system: TransitionSystem, texts: Sequence[Term]) -> bool:
    """Whether an ASSUME only computes values that the texts do not use, like ``Sort(<<2, 1>>) = <<1, 2>>``.

    One with a quantifier may serve as a lemma.
    """
    if any(symbol.kind is Kind.CONSTANT for symbol in symbols_in(assumption, system.definitions)):
        return False
    parts = list(all_subterms(all_conjuncts(assumption, system.own)))
    if any(isinstance(term, Bind) for term in parts):
        return False
    calls = {term for term in parts if isinstance(term, Apply) and term.op in system.own}
    return bool(calls) and calls.isdisjoint(reached_subterms(texts, system.own))
