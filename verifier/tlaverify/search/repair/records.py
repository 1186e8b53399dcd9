"""What a repair is asked, and what it answers."""

from collections.abc import Mapping, Sequence
from pathlib import Path

from msgspec import Struct, field

from tlaverify.check.ledger.coverage import CheckOutcome
from tlaverify.check.session.outcome.results import Run
from tlaverify.kernel.diagnostic import Diagnostic
from tlaverify.kernel.sequent import Obligation
from tlaverify.models.modelcheck.exploration import MAX_STATES


class RepairOptions(Struct, frozen=True):
    """How to repair.

    renamed     renamings that the user states, from old to new names.
    assumed     formulas that a repair may add as assumptions.
    digests     the digests of the definitions in the ledgers, by ``Module!Name``.
    others      module files that may depend on the repaired ones, besides those in the same folder.
    max_states  the number of states to explore in a TLC model.
    skipped     TLC configurations, or folders with them, that are not tested.
    """

    renamed: Mapping[str, str] = field(default_factory=dict)
    assumed: tuple[str, ...] = ()
    digests: Mapping[str, str] = field(default_factory=dict)
    others: tuple[Path, ...] = ()
    max_states: int = MAX_STATES
    skipped: tuple[Path, ...] = ()


class RefutedStep(Struct, frozen=True):
    """A counterexample to a step of the proof, which no edit of that step can mend.

    command  asks ``verify inductive`` about the invariant; empty if the step is about none.
    """

    diagnostic: Diagnostic
    command: str


class ModuleRepair(Struct, frozen=True):
    """The result for one module.

    before, after  its text.  They are equal if nothing was mended, or if a property is false.
    changes        one sentence for each change.
    run            the results of all obligations of ``after``; None if it was not checked.
    violations     the false properties and checks, with their behaviours.
    errors         the errors that remain in ``after`` or in the modules that it uses.
    notes          why a repair or a test could not be finished.
    unreadable     whether an error is beyond repair: one of syntax, or one in the specification's modules.
    unfinished     whether a check of a model is neither covered by a theorem nor tested in all states.
    open           the obligations of ``after`` that are not proved.
    interrupted    whether Ctrl-C or a cancellation came before the repair had a result.
    refuted        the counterexample that the repair has found and could not exclude.
    """

    path: Path
    before: str
    after: str
    changes: tuple[str, ...] = ()
    run: Run | None = None
    violations: tuple[CheckOutcome, ...] = ()
    errors: tuple[Diagnostic, ...] = ()
    notes: tuple[str, ...] = ()
    unreadable: bool = False
    unfinished: bool = False
    open: tuple[Obligation, ...] = ()
    interrupted: bool = False
    refuted: RefutedStep | None = None

    @property
    def proved(self) -> bool:
        """Whether all theorems of ``after`` are proved, and no violation was found."""
        if self.run is None or self.run.interrupted or self.violations or self.errors:
            return False
        return all(theorem.verdict == "proved" for theorem in self.run.theorems)


class FalseProperty(Exception):
    """Ends the repair of a module."""

    def __init__(self, violations: Sequence[CheckOutcome]) -> None:
        self.violations = tuple(violations)
