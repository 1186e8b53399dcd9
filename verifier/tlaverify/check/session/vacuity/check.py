"""Decide whether a proof is about anything at all.  Every command uses this check (ADR 012).

It looks for an example of the whole premise: constants that satisfy the assumptions, with two elements in
each set that the property ranges over, an initial state, and a fair behaviour.  An example is cheap, and
usually ends the matter.  Without one, it looks for evidence that there is none: a proof, or an exact
evaluation.  With neither, it reports a doubt.

Source: Beer et al., "Efficient detection of vacuity in temporal model checking" (FMSD 2001).
"""

from collections.abc import Callable, Hashable, Iterable, Sequence
from typing import Final

from tlaverify.check.session.vacuity.axioms import check_axioms, list_closed, without_axioms
from tlaverify.check.session.vacuity.consistency import UNDECIDED, VACUOUS
from tlaverify.check.session.vacuity.constants import ConstantsCheck
from tlaverify.check.session.vacuity.examples import ExampleSearch
from tlaverify.check.session.vacuity.fairness import check_behaviours, with_first_state_restricted
from tlaverify.check.session.vacuity.finding import EXAMPLE_HINT, Vacuity
from tlaverify.check.session.vacuity.instances import lacks_initial_state
from tlaverify.check.session.vacuity.refuter import Refuter
from tlaverify.explain.vacuity.contradiction import context_of_system
from tlaverify.explain.vacuity.sets import ConstantSet, list_ranged_sets
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Term
from tlaverify.models.modelcheck.machine_closure import may_need_fairness
from tlaverify.models.modelcheck.resources import ONE_PROCESS, Resources
from tlaverify.models.modelcheck.results import INITIAL
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.solvers.schedule.options import Options
from tlaverify.solvers.schedule.worker_pool import WorkerPool

_INITIAL_HINT: Final = "check that some state satisfies the initial predicate"

type Findings = tuple[Vacuity, ...]
"""One piece of evidence, or else all doubts and bounds.  Empty if there is an example of everything."""


class VacuityCheck:
    """Checks the premises of proofs in one module.  Its methods raise KeyboardInterrupt.

    work  the nominal seconds of the hardest proof step; 0 if that is not known.
    is_brief  whether to leave a doubt instead of searching long.  That suffices before there is a proof.
    """

    def __init__(
        self,
        options: Options,
        pool: WorkerPool | None,
        work: float = 0.0,
        resources: Resources = ONE_PROCESS,
        is_brief: bool = False,
    ) -> None:
        self._resources: Final = resources
        self._is_brief: Final = is_brief
        self._examples: Final = ExampleSearch(options, pool)
        self._refuter: Final = Refuter(options, pool, work)
        self._results: Final[dict[Hashable, Findings]] = {}

    def check_assumptions(
        self, context: Obligation, system: TransitionSystem | None = None, ranged: Sequence[ConstantSet] = ()
    ) -> Findings:
        """Examine ``ASSUMEs and AXIOMs |- FALSE``.  An example serves for fewer, so ask for the most first.

        system  any specification of the module, which supplies instances.
        """
        axioms = self.check_axioms(context)
        if has_evidence(axioms):
            return axioms
        return select_findings([*axioms, *self.check_facts(without_axioms(context), system, ranged)])

    def check_axioms(self, context: Obligation) -> Findings:
        """Examine only the assumptions without constants."""
        closed = frozenset(h.statement for h in list_closed(context))
        if not closed:
            return ()
        return self._recall(
            ("axioms", closed), lambda: tuple(filter(None, [check_axioms(context, self._refuter)]))
        )

    def check_facts(
        self, context: Obligation, system: TransitionSystem | None, ranged: Sequence[ConstantSet]
    ) -> Findings:
        """Examine ``facts |- FALSE``, and the sizes of the sets."""

        def check() -> Findings:
            facts = self._open(context, system, ranged)
            if facts.has_good_example():
                return facts.plain_bounds
            return (found,) if (found := facts.check_facts()) else select_findings(facts.check_sets())

        return self._recall((_list_statements(context), *ranged), check)

    def check_case(self, context: Obligation) -> Findings:
        """Examine the hypotheses of a theorem about no specification.  Its sets may have any size."""

        def check() -> Findings:
            own = without_axioms(context)
            # The facts of its proof have had their search for a contradiction, so a long one is not repeated.
            found = ConstantsCheck(own, None, (), self._examples, self._refuter, is_brief=True).check_facts()
            if found is None or (not found.is_evidence and self._examples.find_large(own, None)):
                return ()
            return (found,)

        return self._recall(("case", _list_statements(context)), check)

    def check_system(
        self,
        system: TransitionSystem,
        properties: Sequence[Term],
        *,
        has_behaviour: bool = False,
        has_fixed_sizes: bool = False,
    ) -> Findings:
        """Examine the initial states and behaviours under all assumptions, for a proof of the properties.

        has_behaviour  whether an exploration has shown that the temporal conjuncts can be satisfied.
        has_fixed_sizes  whether the verdict names the values of the constants, whatever their sizes.
        """
        ranged = () if has_fixed_sizes else list_ranged_sets(properties, system.module, system)
        assumed = frozenset(system.assumed)
        key = system.specification, assumed
        found = self._recall((key, *ranged), lambda: self._check_initial_states(system, ranged))
        if has_evidence(found) or has_behaviour:
            return found
        is_needed = may_need_fairness(properties, system)

        def check_fairness() -> Findings:
            restricted = with_first_state_restricted(system)
            return tuple(filter(None, [check_behaviours(restricted, is_needed, self._resources)]))

        return select_findings([*found, *self._recall((key, is_needed), check_fairness)])

    def _check_initial_states(self, system: TransitionSystem, ranged: Sequence[ConstantSet]) -> Findings:
        restricted = with_first_state_restricted(system)
        context = without_axioms(context_of_system(restricted))
        facts = self._open(context, restricted, ranged)
        if facts.has_good_example():
            return facts.plain_bounds
        # The assumptions alone are the easier question, and the more useful answer.
        assumptions = replace(context, hypotheses=context.hypotheses[:-1])
        found = self._open(assumptions, restricted, ()).check_facts()
        if found is not None:
            return (replace(found, code=VACUOUS, reason=found.phrase) if found.is_evidence else found,)
        found = facts.check_facts()
        if found is None:
            return select_findings(facts.check_sets())
        if not found.is_evidence and (self._is_brief or not lacks_initial_state(restricted)):
            hint = f"{_INITIAL_HINT}, or {EXAMPLE_HINT}" if system.constants else _INITIAL_HINT
            return (Vacuity(UNDECIDED, INITIAL, (), "no initial state was found", hint),)
        what = "the initial predicate" if restricted is system else "the initial predicate and each []P"
        where = "" if found.is_evidence or not system.constants else " in small instances"
        return (Vacuity(VACUOUS, INITIAL, (), f"no state satisfies {what}{where}", _INITIAL_HINT),)

    def _open(
        self, context: Obligation, system: TransitionSystem | None, ranged: Sequence[ConstantSet]
    ) -> ConstantsCheck:
        return ConstantsCheck(context, system, ranged, self._examples, self._refuter, is_brief=self._is_brief)

    def _recall(self, key: Hashable, check: Callable[[], Findings]) -> Findings:
        """Many theorems have the same premise."""
        if key not in self._results:
            self._results[key] = check()
        return self._results[key]


def has_evidence(found: Iterable[Vacuity]) -> bool:
    return any(one.is_evidence for one in found)


def select_findings(found: Sequence[Vacuity]) -> Findings:
    """The first evidence, which makes the rest pointless.  Without any, each finding once."""
    evidence = [one for one in found if one.is_evidence]
    return tuple(evidence[:1] or {one.phrase: one for one in found}.values())


def _list_statements(context: Obligation) -> Hashable:
    return frozenset(h.statement for h in context.hypotheses)
