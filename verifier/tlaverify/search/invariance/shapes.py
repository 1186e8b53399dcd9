"""The strongest types and shapes that are inductive without lemmas, for the variables that the goals read.

Each variable begins with its whole type.  A fact that a spliced state or the prover rejects gives way to a
larger type, and then to the facts about the parts of the value.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass
from typing import Final

from tlaverify.induction.engine.turns import pause_if_due, suspend_checkpoints
from tlaverify.induction.evidence.splicing import TRIES
from tlaverify.induction.graph.attempts import Depth
from tlaverify.induction.problem.dependencies import get_dependencies
from tlaverify.induction.problem.problem import Problem
from tlaverify.induction.problem.types import Typing, build_typing
from tlaverify.kernel.mentions import variables_in
from tlaverify.kernel.rewrite import subterms
from tlaverify.kernel.term import Symbol, Term, builtin, conjunction, is_builtin
from tlaverify.search.infer.mining.mine import Mine
from tlaverify.search.infer.mining.paths import Path
from tlaverify.search.invariance.proposal import Aim, Proposal, Proposals


@dataclass(frozen=True, slots=True)
class _Candidate:
    """A fact about a path.

    if_false     the facts that replace it if it has a counterexample to induction.
    if_unproved  those that replace it if the prover fails.  A similar type would fail again, and take as
                 long.
    """

    path: Path
    formula: Term
    if_false: tuple[_Candidate, ...] = ()
    if_unproved: tuple[_Candidate, ...] = ()


def _propose_candidates(path: Path) -> tuple[_Candidate, ...]:
    """The whole type of the path, or else its shape and the candidates of its parts."""
    found = (
        *_propose_shape(path),
        *(candidate for part in path.parts for candidate in _propose_candidates(part)),
    )
    for formula in reversed(path.list_type_facts()):
        found = (_Candidate(path, formula, found, _propose_without_type(path)),)
    return found


def _propose_without_type(path: Path) -> tuple[_Candidate, ...]:
    """The shapes down to the first record or tuple, and the candidates of its fields."""
    if len(path.parts) == 1:
        return (*_propose_shape(path), *_propose_without_type(path.parts[0]))
    return (
        *_propose_shape(path),
        *(candidate for part in path.parts for candidate in _propose_candidates(part)),
    )


def _propose_domains(path: Path) -> tuple[_Candidate, ...]:
    """The shapes of functions and records, without those in sets and sequences."""
    if path.shape is not None and any(is_builtin(term, "Seq") for term in subterms(path.shape)):
        return ()
    parts = (part for part in path.parts if is_builtin(part.term, "APPLY"))
    return (*_propose_shape(path), *(candidate for part in parts for candidate in _propose_domains(part)))


def _propose_shape(path: Path) -> tuple[_Candidate, ...]:
    return () if path.shape is None else (_Candidate(path, path.shape),)


def _exchange(
    candidates: list[_Candidate],
    failed: list[_Candidate],
    weaken: Callable[[_Candidate], Iterable[_Candidate]],
) -> list[_Candidate]:
    """Put weaker candidates in the place of each failed one."""
    result: list[_Candidate] = []
    for candidate in candidates:
        result += weaken(candidate) if candidate in failed else [candidate]
    return result


class Shapes:
    """The shapes of some variables, which all goals about these variables share.

    facts    the proved facts.
    demoted  for each variable whose type is not among them, ever weaker facts that lemmas may make provable.
    unproved  the facts for which the prover has failed, here or for other variables of the same system.
    only_domains  whether to leave out all types.
    """

    def __init__(
        self, mine: Mine, problem: Problem, read: set[Symbol], unproved: set[Term], only_domains: bool = False
    ) -> None:
        self.mine: Final = mine
        self.read: Final = read
        self.facts: list[Term] = []
        self.demoted: Final[dict[Symbol, list[Term]]] = {}
        self.unproved: Final = unproved
        self._problem: Final = problem
        self._adopted: Typing | None = None
        paths = [path for variable, path in mine.paths.roots.items() if variable in read]
        self._only_domains: Final = only_domains
        first = _propose_domains if only_domains else _propose_candidates
        self._candidates = [candidate for path in paths for candidate in first(path)]
        if not only_domains:
            mine.splicer.splice([], read, TRIES // 2)
        self.is_complete = False
        self._failures = 0

    def _allow_negatives(self, candidate: _Candidate) -> _Candidate:
        """Whether a number that is computed from integers stays in Nat mostly depends on lemmas."""
        system = self._problem.system
        sources = get_dependencies(system).reach(variables_in(candidate.formula, system.definitions))
        paths = [self.mine.paths.roots[variable] for variable in sources]
        has_negatives = any(
            builtin("Int") in subterms(c.formula) for c in self._candidates if c.path in paths
        )
        has_wider_type = candidate.formula in candidate.path.list_type_facts()[:-1]
        return candidate.if_false[0] if has_negatives and has_wider_type else candidate

    def complete(self) -> Proposals[None]:
        """Weaken the candidates until they are proved.  Several goals may do this in turns."""
        with suspend_checkpoints():
            while (facts := self._choose()) is not None:
                feedback = yield Proposal(self._problem, facts, Depth.BRIEF, Aim.TYPES, locate=True)
                if feedback.holds:
                    break
                self.unproved.update(feedback.rejected)
                self._weaken_unproved()
                self._failures += 1
                if self._failures > 1:  # only failures take long, and one is common
                    pause_if_due()
        if not self.is_complete:
            self._conclude()

    def _choose(self) -> Sequence[Term] | None:
        """Weaken the candidates as far as that needs no prover.  Returns None if nothing is left to prove."""
        while self._candidates and not self.is_complete:
            if self._weaken_refuted():
                continue
            self._candidates = list(map(self._allow_negatives, self._candidates))
            if not self._weaken_unproved():
                return [candidate.formula for candidate in self._candidates]
        return None

    def _weaken_refuted(self) -> bool:
        """Replace the candidates that have a counterexample.  Returns False if none has."""
        if not (false := self._find_refuted(self._candidates)):
            return False
        candidates = _exchange(self._candidates, false, lambda old: old.if_false)
        copies = self._find_copies(false, candidates)
        self._candidates = _exchange(candidates, copies, lambda old: old.if_unproved)
        return True

    def _weaken_unproved(self) -> bool:
        """Replace the candidates that the prover has rejected.  Returns False if there is none."""
        failed = [candidate for candidate in self._candidates if candidate.formula in self.unproved]
        # Without its shape, nothing can be proved about the parts of a value.
        lost = {part for c in failed if c.formula == c.path.shape for part in c.path.list_descendants()}
        candidates = _exchange(self._candidates, failed, lambda old: old.if_unproved)
        self._candidates = [candidate for candidate in candidates if candidate.path not in lost]
        return bool(failed)

    def _conclude(self) -> None:
        self.facts, self.is_complete = [candidate.formula for candidate in self._candidates], True
        if self._only_domains:
            return
        for variable, path in self.mine.paths.roots.items():
            types = path.list_type_facts()
            if variable not in self.read:
                self.demoted[variable] = [*types[-1:], *filter(None, [path.shape])]
            elif types[1:] and types[1] in self.facts and is_builtin(path.types[0], "SUBSET"):
                self.demoted[variable] = types[:1]  # splicing seldom invents the element that calls for it
            elif types and set(types).isdisjoint(self.facts):
                self.demoted[variable] = types[-1:]
                if not self.unproved.isdisjoint(types):
                    self.unproved.update(types)

    def adopt(self, typing: Typing) -> None:
        """Take a type invariant for all variables instead of the candidates."""
        self._adopted, self.facts, self.is_complete = typing, [typing.formula], True
        self.read.update(typing.types)

    @property
    def typing(self) -> Typing:
        """The proved facts as a type invariant."""
        return self._adopted or build_typing(self._problem.system, conjunction(self.facts))

    def _find_refuted(self, candidates: list[_Candidate]) -> list[_Candidate]:
        """The candidates that are false in a reachable state, or after a step from a spliced one."""
        if false := [c for c in candidates if not self.mine.is_true(c.formula)]:
            return false
        if self._only_domains:  # steps seldom change them, so the prover is quicker
            return []
        splicer = self.mine.splicer
        states = splicer.select_satisfying([c.formula for c in candidates])[-TRIES // 2 :]
        return [
            c
            for c in candidates
            if any(
                splicer.find_counterexamples(c.formula, states, n) for n in splicer.list_actions_on(c.formula)
            )
        ]

    def _find_copies(self, false: list[_Candidate], candidates: list[_Candidate]) -> list[_Candidate]:
        """The types of the variables that get their values from one that has just lost its last type."""
        roots = {path: variable for variable, path in self.mine.paths.roots.items()}
        typed = [c for c in candidates if c.path in roots and c.formula != c.path.shape]
        lost = {roots[c.path] for c in false if c.path in roots} - {roots[c.path] for c in typed}
        dependencies = get_dependencies(self._problem.system)
        return [c for c in typed if lost & dependencies.reach([roots[c.path]])]
