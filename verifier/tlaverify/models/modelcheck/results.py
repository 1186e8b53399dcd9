"""What is checked in a model, and what is found."""

from dataclasses import dataclass, field
from enum import Enum

from msgspec import Struct

from tlaverify.kernel.sequent import Place
from tlaverify.kernel.term import Term
from tlaverify.kernel.words import plural
from tlaverify.models.evaluate.values import Value
from tlaverify.models.states.constants.modelled import SystemWithExamples
from tlaverify.models.traces.trace import Trace


class CheckKind(Enum):
    """The kinds of checks.  The values are their names in JSON."""

    MODEL = "model"
    ASSUMPTIONS = "assumptions"
    INITIAL = "initial states"
    FAIRNESS = "fairness"
    INVARIANT = "invariant"
    PROPERTY = "property"
    POSSIBLE = "possible"
    POSTCONDITION = "postcondition"
    DEADLOCK = "deadlock"
    ASSERTIONS = "assertions"
    EVALUATION = "evaluation"


class Check(Struct, frozen=True):
    """One thing that TLC checks.

    name     its name in the configuration or on the command line, or words for a check that has no name.
    formula  a state predicate for an invariant, a temporal formula for a property; None for the checks that
             have no name.
    """

    kind: CheckKind
    name: str
    formula: Term | None = None


MODEL = Check(CheckKind.MODEL, "the model")
ASSUMPTIONS = Check(CheckKind.ASSUMPTIONS, "ASSUME")
INITIAL = Check(CheckKind.INITIAL, "an initial state")
FAIRNESS = Check(CheckKind.FAIRNESS, "a fair behaviour")
DEADLOCK = Check(CheckKind.DEADLOCK, "no deadlock")
ASSERTIONS = Check(CheckKind.ASSERTIONS, "assertions")
EVALUATION = Check(CheckKind.EVALUATION, "no undefined value")


class Status(Enum):
    """The answers to a check.  The values are their names in JSON."""

    PROVED = "proved"
    """For constants of every size.  An exploration never gives this answer."""
    VIOLATED = "violated"
    TRUE_IN_ALL = "true in all states"
    TRUE_SO_FAR = "true in the first states"
    WITHIN_CONSTRAINT = "no violation within the constraint"
    """For a liveness property in a graph from which a constraint has removed states or steps."""
    SAMPLED = "sampled"
    """A simulation has found no violation.  That is no pass."""
    BOUNDED = "bounded"
    """A symbolic search has found no violation within the steps that ``reason`` names.  That is no pass."""
    WITNESSED = "witnessed"
    """For ``_POSSIBLE``: a reachable state or step satisfies the predicate."""
    NOT_CHECKED = "not checked"


class Violation(Struct, frozen=True):
    """A behaviour that violates a check.  ``trace.given`` has all conditions on which that depends.

    shortest  whether no shorter behaviour violates the check; False after a random walk, and for a lasso.
    certain   whether it is a behaviour of the model.  False if an ASSUME is undecided, for example.
    culprit   the innermost part of the formula that is false; None if there is no such part.
    bindings  the values of the quantified variables around the culprit, outermost first.
    cause     the error that the last state leads to, with its ``place``; empty for a false formula.
    """

    trace: Trace
    shortest: bool = True
    certain: bool = True
    culprit: Term | None = None
    bindings: tuple[tuple[str, Value], ...] = ()
    cause: str = ""
    place: Place | None = None


class ActionCoverage(Struct, frozen=True):
    """How many steps an action has taken from the explored states, and how many led to a new state."""

    name: str
    place: Place
    taken: int
    new_states: int


class ExplorationProgress(Struct, frozen=True):
    """The number of known states, of those on the path to the newest, and of those still to be expanded.

    memory  the MiB by which the process has grown.
    """

    states: int
    depth: int
    queue: int
    memory: int = 0


@dataclass(frozen=True, slots=True)
class Coverage:
    """How much of a model was explored.

    model        the file name of the configuration; empty for a small instance.
    states       the number of distinct states.
    complete     whether these are all states of the model.
    replaced     the definitions that the configuration replaces.
    constraints  the constraints that have rejected a state or a step.
    reductions   ``SYMMETRY`` and ``VIEW``, if they were used.
    walked       the number of steps in random walks beyond these states.
    stopped      why the exploration cannot be completed; empty if it only reached a limit or was not needed.
    out_of_memory  whether the memory or a disk has limited it.
    out_of_disk  whether it was a disk.
    actions      the counts of each action, without random walks.
    """

    model: str = ""
    states: int = 0
    complete: bool = False
    replaced: tuple[str, ...] = ()
    constraints: tuple[str, ...] = ()
    reductions: tuple[str, ...] = ()
    walked: int = 0
    stopped: str = ""
    out_of_memory: bool = field(default=False, compare=False)
    out_of_disk: bool = field(default=False, compare=False)
    actions: tuple[ActionCoverage, ...] = field(default=(), compare=False)

    @property
    def count(self) -> str:
        """``12 states``."""
        return plural(self.states, "state")

    @property
    def extent(self) -> str:
        """``all 12 states`` or ``the first 12 states``."""
        return f"{'all' if self.complete else 'the first'} {self.count}"

    def list_bounds(self) -> list[str]:
        """What makes the model smaller than the specification with the model's constants."""
        constraints = (f"the constraint {name}" for name in self.constraints)
        return [*constraints, *(f"the model's replacement of {name}" for name in self.replaced)]

    def has(self, violation: Violation) -> bool:
        """Whether a behaviour of the specification is one of the model, too: it has the same constants."""
        instance = violation.trace.instance
        if not self.model or self.replaced or self.constraints:
            return False
        examples = instance.system.examples if isinstance(instance.system, SystemWithExamples) else {}
        return all(examples.get(c) == instance.constants.get(c) for c in instance.system.constants)

    def locate(self, violation: Violation) -> str:
        """Where a behaviour lies that the exploration has not met."""
        if self.has(violation):
            return "beyond the explored states"
        return "outside the model" if self.replaced or self.constraints else "with other constants"

    @property
    def phrase(self) -> str:
        """The name of the model, with its differences from the specification."""
        if not self.model:
            return "a small instance"
        but = []
        if self.replaced:
            verb = "is" if len(self.replaced) == 1 else "are"
            but.append(f"{' and '.join(self.replaced)} {verb} replaced")
        if self.constraints:
            hold = "holds" if len(self.constraints) == 1 else "hold"
            but.append(f"{' and '.join(self.constraints)} {hold}")
        return f"the model in {self.model}" + (f", where {' and '.join(but)}" if but else "")


class Finding(Struct, frozen=True):
    """What an exploration has shown about one check.

    coverage   the states in which the check was evaluated.
    violation  the behaviour, if one violates the check.  A false ASSUME has none.
    reason     why the check is not checked, or is violated without a behaviour; ``place`` is its cause.
    model_refused  why the TLC model was not explored, if the finding is about a small instance instead.
    failed     whether an error has kept the check from being evaluated in some states.
    hidden_by  ``SYMMETRY`` and ``VIEW``, if the violation was found only without them.
    witness    for ``_POSSIBLE``, a behaviour that reaches it.
    """

    status: Status
    coverage: Coverage = Coverage()
    violation: Violation | None = None
    reason: str = ""
    place: Place | None = None
    hints: tuple[str, ...] = ()
    model_refused: str = ""
    failed: bool = False
    hidden_by: tuple[str, ...] = ()
    witness: Trace | None = None

    @property
    def passed(self) -> bool:
        """Whether the exploration alone answers the check positively for the model."""
        return self.status in (Status.TRUE_IN_ALL, Status.WITNESSED, Status.WITHIN_CONSTRAINT)

    @property
    def unconditional_trace(self) -> Trace | None:
        """A behaviour that violates the check, and depends on no condition."""
        return None if self.violation is None or self.violation.trace.given else self.violation.trace

    @property
    def hiding(self) -> str:
        """A sentence about the reductions that hide the violation; empty if none does."""
        if not self.hidden_by:
            return ""
        return f"the {' or '.join(self.hidden_by)} hides this from TLC, so it is not sound for this model"

    @property
    def phrase(self) -> str:
        """``true in all 12 states of the model in Queue.cfg``, or where the check is false."""
        if self.violation is not None:
            return f"false in a state of {self.coverage.phrase}"
        if self.status is Status.NOT_CHECKED:
            return f"not checked in {self.coverage.phrase}: {self.reason}"
        if self.status is Status.BOUNDED:
            return self.reason
        return f"true in {self.coverage.extent} of {self.coverage.phrase}"
