"""Find out which conjuncts are false in reachable states."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from contextlib import suppress
from dataclasses import replace
from typing import Final

from tlaverify.kernel.mentions import reached, symbols_in
from tlaverify.kernel.rewrite import subterms
from tlaverify.kernel.term import Bind
from tlaverify.models.modelcheck.checker import ModelChecker
from tlaverify.models.modelcheck.instances import evaluate_assumptions
from tlaverify.models.modelcheck.model import FiniteModel
from tlaverify.models.modelcheck.results import Check, Finding, Status
from tlaverify.models.states.constants import small_instances
from tlaverify.models.states.problems import NotExplored
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.search.answers.answer import CheckAnswer
from tlaverify.search.answers.ask import InvariantSearch
from tlaverify.search.answers.run import InferOptions, Listener, answer_subject

_SIZES: Final = (2, 3)
"""The numbers of elements in the constant sets of small instances.

Two show most races, and majorities need three.
"""
_UNBOUNDED_DIVISOR: Final = 10
"""A conjunct that quantifies over all numbers is tested in fewer states: each costs some milliseconds."""


def find_violations(
    search: InvariantSearch,
    system: TransitionSystem,
    checks: Sequence[Check],
    max_states: int,
    violated: Callable[[CheckAnswer], None],
) -> None:
    """Explore the TLC model and then small instances, and call ``violated`` once for each false check.

    system      the subject's system with all assumptions.
    max_states  the number of states in each exploration.

    Raises KeyboardInterrupt.
    """
    unbounded = [check for check in checks if _ranges_over_numbers(check, system)]
    _explore(search, system, [check for check in checks if check not in unbounded], max_states, violated)
    _explore(search, system, unbounded, max(max_states // _UNBOUNDED_DIVISOR, 1), violated)


def _ranges_over_numbers(check: Check, system: TransitionSystem) -> bool:
    assert check.formula is not None
    terms = (t for whole in reached([check.formula], system.own) for t in subterms(whole))
    domains = (b.domain for t in terms if isinstance(t, Bind) for b in t.bounds if b.domain is not None)
    return any(s.name in ("Nat", "Int") for domain in domains for s in symbols_in(domain, system.own))


def _explore(
    search: InvariantSearch,
    system: TransitionSystem,
    checks: Sequence[Check],
    max_states: int,
    violated: Callable[[CheckAnswer], None],
) -> None:
    open_: dict[Check, None] = dict.fromkeys(checks)

    def report(check: Check, finding: Finding) -> None:
        if check in open_ and finding.status is Status.VIOLATED and finding.violation is not None:
            del open_[check]
            violated(CheckAnswer(check, finding))

    if search.subject.model is not None and checks:
        subject = replace(search.subject, checks=tuple(checks), skipped=())
        listener = Listener(
            status=search.status, violated=lambda answer: report(answer.check, answer.finding)
        )
        options = InferOptions(search.roots, max_states=max_states, prove=False)
        if answer_subject(
            search.question, subject, search.workspace, search.prover, options, listener=listener
        ).interrupted:
            raise KeyboardInterrupt
    for size in _SIZES:
        with suppress(NotExplored):
            if not open_:
                return
            for instance in small_instances(system, size)[:1]:
                search.status("exploring small instances")
                assumed = evaluate_assumptions(instance, (a.hypothesis for a in system.assumptions))
                if not assumed.false:
                    ModelChecker(FiniteModel(instance), [*open_], assumed.undecided, report).explore(
                        max_states
                    )
