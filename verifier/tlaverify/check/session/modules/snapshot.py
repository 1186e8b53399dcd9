"""A snapshot of a module: its text, its theorems, and their obligations."""

from collections.abc import Mapping, Sequence
from functools import cached_property, partial
from pathlib import Path

from msgspec import Struct, field

from tlaverify.check.audit.meanings import meanings_of
from tlaverify.check.session.modules.unchanged import unchanged_theorems
from tlaverify.kernel.deep import deeply
from tlaverify.kernel.diagnostic import Diagnostic, DiagnosticError
from tlaverify.kernel.garbage import uncollected
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.statement import obligation_digest
from tlaverify.language.semantics.fields import odd_fields
from tlaverify.language.semantics.files import Files
from tlaverify.language.semantics.load import KnownModules, load_module
from tlaverify.language.semantics.places import Places
from tlaverify.language.semantics.program import Program
from tlaverify.language.semantics.readings import guessed_values, two_readings
from tlaverify.language.semantics.tolerated import tolerated_text
from tlaverify.language.semantics.translations import translation_warnings
from tlaverify.models.states.overrides.warnings import tlc_differences
from tlaverify.obligations.generate import ProofContext, proof_contexts
from tlaverify.obligations.outline import StepOutline, outline_of
from tlaverify.solvers.schedule.record import Meanings


class TheoremSnapshot(Struct, frozen=True, eq=False, dict=True):
    """A theorem, or a USE between theorems.  Its obligations are generated when they are first needed."""

    context: ProofContext
    outline: StepOutline

    @property
    def id(self) -> str:
        """``Module!Theorem``."""
        return self.context.id

    @property
    def obligations(self) -> tuple[Obligation, ...]:
        return self._made[0]

    @cached_property
    def digests(self) -> tuple[str, ...]:
        """Each obligation's ``kernel.statement.obligation_digest``; results depend on nothing else."""
        return tuple(obligation_digest(o) for o in self.obligations)

    @property
    def diagnostics(self) -> tuple[Diagnostic, ...]:
        """The errors in its proof.  The affected steps have ``refused`` obligations."""
        return self._made[1]

    @cached_property
    def _made(self) -> tuple[tuple[Obligation, ...], tuple[Diagnostic, ...]]:
        with uncollected():
            made, wrong = deeply(self.context.obligations)
        return (() if made is None else made.obligations), wrong


class Snapshot(Struct, frozen=True, eq=False, dict=True):
    """An immutable snapshot of the module in ``path``.

    program   the module with everything that it EXTENDS and INSTANCEs; None if it could not be read.
    refused   the fatal errors if ``program`` is None; otherwise the errors of theorems that cannot be read.
    theorems  the theorems by id, in the order of the text, with those of nested and appended modules.
    roots     the folders that were searched for other modules.
    """

    path: Path
    program: Program | None = None
    refused: tuple[Diagnostic, ...] = ()
    theorems: Mapping[str, TheoremSnapshot] = field(default_factory=dict)
    roots: tuple[Path, ...] = ()

    @property
    def diagnostics(self) -> tuple[Diagnostic, ...]:
        """All errors in the text and in its proofs.  This generates all obligations."""
        if any("_made" not in vars(theorem) for theorem in self.theorems.values()):
            with uncollected():  # a thread for each theorem would take as long as its obligations
                deeply(lambda: [theorem.obligations for theorem in self.theorems.values()])
        return (*self.refused, *(d for t in self.theorems.values() for d in t.diagnostics))

    @cached_property
    def warnings(self) -> tuple[Diagnostic, ...]:
        return () if self.program is None else warnings_of(self.program)

    @cached_property
    def places(self) -> Places | None:
        """The places of the parts of the module's definitions; None if the module could not be read."""
        return None if self.program is None else Places(self.program.main.scope)

    @cached_property
    def meanings(self) -> Meanings:
        """How the module reads its theorems and those that it imports."""
        if self.program is None:
            return Meanings()
        return deeply(partial(meanings_of, self.program))  # one thread for the digests of all assumptions

    @cached_property
    def outline(self) -> tuple[StepOutline, ...]:
        return tuple(t.outline for t in self.theorems.values())

    @property
    def by_digest(self) -> dict[str, Obligation]:
        """All obligations in the order of the text, by their digests.  This generates them."""
        theorems = self.theorems.values()
        return {digest: o for t in theorems for digest, o in zip(t.digests, t.obligations, strict=True)}

    def obligations(self, theorem: str) -> tuple[Obligation, ...]:
        """The obligations of the theorem with that id.  Raises KeyError."""
        return self.theorems[theorem].obligations


def warnings_of(program: Program) -> tuple[Diagnostic, ...]:
    """The warnings about the text of the program's main module."""
    checks = (two_readings, guessed_values, tlc_differences, odd_fields, tolerated_text, translation_warnings)
    with uncollected():
        return deeply(lambda: (*program.unread, *(d for check in checks for d in check(program))))


def warnings_of_all(program: Program) -> tuple[Diagnostic, ...]:
    """The warnings about the texts of all the user's modules."""
    alone = (Program({m.name: m}, m) for m in program.modules.values() if not m.library)
    return tuple(dict.fromkeys((*program.unread, *(d for one in alone for d in warnings_of(one)))))


def take_snapshot(
    path: Path,
    roots: Sequence[Path],
    known: KnownModules,
    files: Files,
    before: Snapshot | None = None,
    *,
    stored: Snapshot | None = None,
) -> Snapshot:
    """The module in ``path``, read from ``files``.

    known   the modules that have been read already; new ones are added to it.
    before  an earlier snapshot of the module; theorems that are not affected by changes are taken from it.
    stored  another one, which is used only if no file has changed.
    """
    try:
        with uncollected():
            program = deeply(lambda: load_module(path, roots, known, files, refused=True))
            for same in (before, stored):
                if same is not None and same.program is not None and same.program.main is program.main:
                    return same
            contexts = proof_contexts(program.main)
    except DiagnosticError as error:
        return Snapshot(path, refused=error.diagnostics)
    if before is not None and before.program is not None:
        kept = unchanged_theorems(before.program, program)
    else:
        kept = frozenset()
    outlines = {o.id: o for o in outline_of(program.main)}
    theorems = {}
    for context in contexts:
        if context.id in kept and before is not None:
            theorems[context.id] = before.theorems[context.id]
        elif context.id in outlines:
            theorems[context.id] = TheoremSnapshot(context, outlines[context.id])
    return Snapshot(path, program, program.refused, theorems, tuple(roots))
