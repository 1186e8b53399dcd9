"""The possible results of the search for an invariant."""

from collections.abc import Mapping

from msgspec import Struct, field

from tlaverify.explain.layout import enumerated
from tlaverify.induction.graph.graph import Conjunct
from tlaverify.induction.problem.problem import Problem
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Symbol, Term
from tlaverify.models.evaluate.values import Value
from tlaverify.models.systems.unfold import unfold_head
from tlaverify.models.traces.trace import Trace
from tlaverify.search.infer.clauses.lemma import Lemma
from tlaverify.search.infer.clauses.statement import write_sentence
from tlaverify.search.infer.learn.proof_graph import TYPES, Reason
from tlaverify.search.invariance.checked import Checked
from tlaverify.search.invariance.proof import InvariantProof


class UsedLemma(Struct, frozen=True):
    """A lemma as all reports show it.

    needs     what it is needed for: each conjunct, with an action that would break it, if one is known.
    sentence  the lemma in English; empty if it is too complex.
    """

    name: str
    formula: Term
    needs: tuple[tuple[str, str], ...] = ()
    sentence: str = ""


def describe_lemma(lemma: Conjunct, problem: Problem) -> UsedLemma:
    """If the lemma is a definition of the user's, show its body."""
    if lemma.defined:
        return UsedLemma(lemma.name, unfold_head(lemma.formula, problem.system.definitions))
    return UsedLemma(lemma.name, lemma.formula)


class ProofSummary(Struct, frozen=True):
    """What a theorem of a written module rests on.  Each assumption comes with its name or origin."""

    lemmas: tuple[UsedLemma, ...]
    assumptions: tuple[tuple[str, Term], ...]
    obligations: int


class Synthesised(Struct, frozen=True):
    """An invariant with a proof attempt. The property is proved only if ``checked`` has no unproved step.

    lemmas       the conjunct of the invariant that states each lemma.
    reasons      why each lemma is needed.
    inductive    whether the SAT solver showed consecution in every instance in which it was asked.
    extent       how large these instances were, in words.
    bounds       the limits on its sets that the check of vacuity has proved afterwards.
    interrupted  whether Ctrl-C came after the proof was checked.
    written      the proof in the written module, which the reports then describe.
    """

    checked: Checked
    lemmas: dict[Lemma, Conjunct] = field(default_factory=dict)
    reasons: tuple[Reason, ...] = ()
    inductive: bool = False
    extent: str = ""
    bounds: tuple[str, ...] = ()
    interrupted: bool = False
    written: ProofSummary | None = None

    def list_lemmas(self, goal: str) -> tuple[UsedLemma, ...]:
        """The lemmas for a report, in which the property is called ``goal``."""
        if self.written is not None:
            return self.written.lemmas
        names: dict[Lemma | None, str] = {None: goal, TYPES: "the types"}
        names.update((lemma, conjunct.name) for lemma, conjunct in self.lemmas.items())
        found = []
        for lemma, conjunct in self.lemmas.items():
            needs = tuple((names[r.target], r.action) for r in self.reasons if r.lemma == lemma)
            described = describe_lemma(conjunct, self.checked.proof.problem)
            found.append(replace(described, needs=needs, sentence=write_sentence(lemma)))
        return tuple(found)

    def list_assumptions(self, problem: Problem) -> tuple[tuple[str, Term], ...]:
        """What the proof assumes, as in ``Problem.assumptions``."""
        if self.written is not None:
            return self.written.assumptions
        return tuple(problem.list_assumptions(self.unused_assumptions))

    @property
    def unused_assumptions(self) -> frozenset[Term]:
        """The assumptions from a TLC configuration that the proof does not need."""
        return frozenset() if self.checked.unproved else self.checked.unused_assumptions


class Apart(Struct, frozen=True):
    """A smallest set of variables whose combined values occur in no reachable state.

    values    empty if the state itself is reachable.
    complete  whether all reachable states of the instance were listed.
    """

    values: Mapping[Symbol, Value]
    complete: bool

    def describe(self) -> str:
        """Say in one sentence which kind of predicate is missing."""
        names = [v.name for v in self.values]
        if not names:
            return "this state is reachable, so no lemma can exclude it"
        listed = "reachable state" if self.complete else "explored state"
        joined = enumerated(names)
        if not names[1:]:
            return f"no {listed} has this value of {joined}: try a hint about it"
        return f"no {listed} has these values of {joined} together: try a hint that relates them"


class OpenStep(Struct, frozen=True):
    """A CTI for the user: the lemmas and the goal hold before the step, and one fails after it.

    way     the two states; its goal is the formula that becomes false. It has only the first state if
            the step evaluates an undefined expression.
    broken  the name of the lemma or type that becomes false; empty for the goal.
    apart   what distinguishes the first state from the reachable ones.
    """

    way: Trace
    broken: str
    action: str
    apart: Apart


class Inconclusive(Struct, frozen=True):
    """The search ended without an invariant; ``open`` is a step that the lemmas do not exclude.

    interrupted  whether Ctrl-C ended the search.
    spent        the budget if it was used up; else 0.
    proof        a proof with these lemmas, some of whose steps are false.
    proved       the proved invariants that exclude a counterexample to the goal, as far as splicing tells.
    obstacle     without an open step: where the proof fails, as a clause about the goal.
    holds_for    the model's constants in words, if the goal and the lemmas are inductive for these.
    """

    lemmas: tuple[Conjunct, ...]
    open: OpenStep | None
    interrupted: bool = False
    spent: float = 0.0
    proof: InvariantProof | None = None
    proved: tuple[Conjunct, ...] = ()
    obstacle: str = ""
    holds_for: str = ""


class Falsified(Struct, frozen=True):
    """``trace`` violates the goal, under the conditions ``trace.given``.

    missing_assumptions  missing assumptions that would exclude the behaviour.
    """

    trace: Trace
    missing_assumptions: tuple[Term, ...] = ()


type Inference = Synthesised | Inconclusive | Falsified


def is_open(outcome: Inference) -> bool:
    """Whether the property is neither proved nor refuted, although the search was not interrupted."""
    if isinstance(outcome, Falsified):
        return False
    if isinstance(outcome, Inconclusive):
        return not outcome.interrupted
    return bool(outcome.checked.unproved) and not (outcome.checked.interrupted or outcome.interrupted)
