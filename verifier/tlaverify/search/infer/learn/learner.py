"""The interface of a learner, and the state that it shares with the synthesis loop."""

from collections.abc import Iterable
from dataclasses import dataclass, field

from msgspec import Struct

from tlaverify.induction.problem.dependencies import get_dependencies
from tlaverify.induction.problem.problem import Problem
from tlaverify.kernel.term import Symbol
from tlaverify.search.infer.clauses.lemma import Lemma, TypeLemma
from tlaverify.search.infer.cti.oracle import CTI, Consecution, CtiOracle
from tlaverify.search.infer.grammar.grammar import Grammar
from tlaverify.search.infer.learn.generalise import Generaliser
from tlaverify.search.infer.samples.sample import Sample


@dataclass
class SynthesisState:
    """The lemmas learned so far, and the evidence for and against them.

    oracles  one for each instance in which the lemmas must be inductive.
    held     more samples in which the lemmas must be true.
    written  candidates from the module's definitions and from hints.
    banned   candidates that must not be proposed again.
    model    the states of the user's model, if there is one.
    proved   lemmas from the proofs of related goals. Every query assumes them.
    types    the types whose consecution the search shows, as far as the goal and the lemmas depend on them.
    misread  the indices of atoms that the circuits evaluate wrongly.
    """

    problem: Problem
    oracles: list[CtiOracle]
    held: list[Sample]
    grammar: Grammar
    written: list[Lemma]
    model: Sample | None = None
    proved: list[Lemma] = field(default_factory=list)
    types: dict[Symbol, TypeLemma] = field(default_factory=dict)
    lemmas: list[Lemma] = field(default_factory=list)
    banned: set[Lemma] = field(default_factory=set)
    misread: set[int] = field(default_factory=set)
    generaliser: Generaliser = field(init=False)

    @property
    def samples(self) -> list[Sample]:
        return list(dict.fromkeys([*(o.sample for o in self.oracles), *self.held]))

    @property
    def assumed(self) -> list[Lemma]:
        return [*self.proved, *self.lemmas]

    def restart(self, lemmas: Iterable[Lemma]) -> None:
        """Continue with these lemmas, after the samples have changed."""
        self.lemmas = [x for x in lemmas if x not in self.proved]
        self.generaliser = Generaliser(self.samples, self.model)
        self.written = [x for x in self.written if self.generaliser.holds(x)]

    def select_excluding(self, cti: CTI, candidates: Iterable[Lemma | None]) -> list[Lemma]:
        """Return the distinct candidates that exclude the CTI and are not banned."""
        return cti.list_violated(x for x in dict.fromkeys(candidates) if x and x not in self.banned)

    def list_open_types(self, *targets: Lemma | None) -> list[TypeLemma]:
        """The open types of the targets' variables, and of the variables from which these are computed."""
        system, found = self.problem.system, list[TypeLemma]()
        goal = [self.problem.searched, *self.problem.steps]
        for target in targets if self.types else ():
            stated = goal if target is None else [x.atom.term for x in target.literals]
            needed = get_dependencies(system).reach(system.find_variables(*stated))
            found += [lemma for v, lemma in self.types.items() if v in needed and lemma not in found]
        return found

    def is_inductive(self, lemma: Lemma) -> bool | None:
        """Whether the lemma is inductive relative to ``lemmas``; None if a circuit cannot express it."""
        for oracle in self.oracles:  # most candidates fail in the first, and never enter the other circuits
            if not oracle.can_express(lemma):
                return None
            if oracle.check((*self.assumed, lemma), lemma) is not Consecution.HOLDS:
                return False
        return True

    def resolves(self, lemma: Lemma, cti: CTI) -> bool:
        """Whether the lemma excludes all CTIs with this target and action in the CTI's instance."""
        return cti.oracle.can_express(lemma) and cti.oracle.resolves(cti, (*self.assumed, lemma))

    def select_usable(self, sample: Sample, tier: int, variables: frozenset[Symbol]) -> int:
        """The bits of the ground atoms up to ``tier`` that mention only these variables."""
        allowed = sample.select_bits(lambda atom: atom.tier <= tier and atom.index not in self.misread)
        return allowed & sample.select_bits(lambda atom: sample.atoms[atom] <= variables)


class Learner(Struct, frozen=True, kw_only=True):
    """Proposes lemmas. This base class proposes only the written ones; subclasses add clauses.

    share  the learner stops when the strategy has used this share of its SAT budget.
    """

    share: float = 1.0

    def propose_candidates(self, cti: CTI, state: SynthesisState) -> list[Lemma]:
        """Return lemmas that exclude the CTI and hold in all samples, the best first."""
        written = state.select_excluding(cti, state.written)
        inductive = [x for x in written if state.is_inductive(x)]
        return inductive or self.propose_clauses(cti, state, written) or written

    def propose_clauses(self, cti: CTI, state: SynthesisState, written: list[Lemma]) -> list[Lemma]:
        """Return the preferred candidates if none of the ``written`` ones is inductive."""
        relevant = cti.oracle.slice(cti) if written else frozenset()
        return [x for x in written if cti.oracle.sample.atoms[x.literals[0].atom] & relevant]

    def abandon(self, lemma: Lemma, cti: CTI, state: SynthesisState) -> None:
        """Give up a lemma, because no candidate excludes its CTI."""
        state.lemmas.remove(lemma)
        state.banned.add(lemma)
