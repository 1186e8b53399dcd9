"""A run as plain data.  All documents are created from it.

A transcript only repeats results.  It proves nothing, and no proving code reads it.
"""

import hashlib
from collections.abc import Callable, Iterator, Mapping
from typing import Literal

from msgspec import Struct

from tlaverify.check.audit.dependencies import OpenFact
from tlaverify.check.session.outcome.judgement import Grade, Judgement
from tlaverify.check.session.outcome.results import Summary
from tlaverify.kernel.diagnostic import Diagnostic
from tlaverify.kernel.sequent import Obligation, Place
from tlaverify.kernel.structs import replace
from tlaverify.solvers.schedule.result import PAUSED, UNANSWERED, Attempt, Confirmation, Parts

type Sequents = Callable[[], Mapping[str, Obligation]]
"""Returns the obligations of a run by id.  A transcript does not hold them, so this may read modules."""


class CheckedObligation(Struct, frozen=True):
    """An obligation and its verdict in words.

    where           its step in words, ``<1>2 of THEOREM Correct``.
    solver, version, encoding, budget
                    what proved it; for an unknown one, all attempts; None otherwise.
    seconds         time spent in solvers.
    goal            its goal as TLA+ text if it is not proved.
    code            the code of its diagnostic; empty if it is proved, or if another diagnostic explains it.
    counterexample  the lines that explain the counterexample of a refuted one.
    confirmation    the second proof; None if none was requested.
    parts           for an unproved one, which actions and conjuncts hold and which are open.
    breaks          for a refuted one, what is false: ``Note(w2) breaks Fenced``, ``Fenced is false``.
    values          for a refuted one, the counterexample as JSON text.
    """

    id: str
    step: str
    kind: str
    place: Place
    where: str
    verdict: str
    reason: str
    solver: str | None = None
    version: str | None = None
    encoding: str | None = None
    budget: str | None = None
    seconds: float = 0.0
    goal: str = ""
    code: str = ""
    counterexample: tuple[str, ...] = ()
    tried: tuple[Attempt, ...] = ()
    confirmation: Confirmation | None = None
    breaks: str = ""
    parts: tuple[Parts, ...] = ()
    values: str = ""

    @property
    def is_unanswered(self) -> bool:
        """Whether the run has ended before this obligation was decided or given up."""
        return self.reason in UNANSWERED

    @property
    def is_unfinished(self) -> bool:
        """Whether it is unanswered, and not even known to be hard.  Reports only count such obligations."""
        return self.is_unanswered and self.reason != PAUSED

    @property
    def failing(self) -> str:
        """Name the failure briefly: the action and formula, or the open part. Empty if unknown."""
        return self.breaks or next(map(str, self.parts), "")


class CheckedStep(Struct, frozen=True):
    """A theorem or step with the result of everything below it; ``verdict`` is empty if unchecked."""

    id: str
    title: str
    head: Place
    place: Place
    verdict: str
    obligations: int
    seconds: float
    children: tuple[CheckedStep, ...] = ()

    def walk(self) -> Iterator[CheckedStep]:
        """This step, then everything below it, in the order of the text."""
        yield self
        for child in self.children:
            yield from child.walk()


class CheckedTheorem(Struct, frozen=True):
    """A theorem with its tree of steps and its selected obligations, out of ``total``.

    rests_on  the assumptions and library facts that it depends on, directly or through cited theorems.
    open      the unproved theorems that it depends on.
    """

    name: str
    keyword: str
    verdict: str
    root: CheckedStep
    rests_on: tuple[str, ...]
    total: int
    obligations: tuple[CheckedObligation, ...]
    judgement: Judgement
    open: tuple[OpenFact, ...] = ()

    @property
    def by_step(self) -> dict[str, list[CheckedObligation]]:
        """The obligations by the ids of their steps."""
        found: dict[str, list[CheckedObligation]] = {}
        for obligation in self.obligations:
            found.setdefault(obligation.step, []).append(obligation)
        return found


class CheckedModule(Struct, frozen=True):
    """A selected module, with the text that was read (empty if it could not be read)."""

    name: str
    path: str
    readable: bool
    text: str
    theorems: tuple[CheckedTheorem, ...]


class CheckRow(Struct, frozen=True):
    """A row of the table of checks.

    status   as in JSON; ``summary`` is the text of the row.
    trace    the violating behaviour as text; empty if there is none.
    states   the distinct states that the exploration has found.
    """

    name: str
    status: str
    summary: str
    judgement: Judgement
    place: Place
    trace: str = ""
    states: int = 0

    @property
    def effect(self) -> Literal["holds", "violated", "open", "skipped"]:
        """Its effect on the exit code; "holds" and "skipped" have none."""
        match self.judgement.verdict:
            case Grade.SKIPPED:
                return "skipped"
            case Grade.VIOLATED | Grade.CONTRADICTORY:
                return "violated"
        return "holds" if self.judgement.passes else "open"


class ActionRow(Struct, frozen=True):
    """How many steps an action took in the exploration of a model, and how many led to a new state."""

    action: str
    line: int
    taken: int
    new_states: int


class CheckTable(Struct, frozen=True):
    """The checks of one model, and the errors and warnings about it."""

    title: str
    rows: tuple[CheckRow, ...] = ()
    diagnostics: tuple[Diagnostic, ...] = ()
    coverage: tuple[ActionRow, ...] = ()


class SourceDigest(Struct, frozen=True):
    """A module file that was read, with the SHA-256 of its text."""

    path: str
    digest: str


class Circumstances(Struct, frozen=True):
    """The metadata of a run.

    version  the version of this program.
    command  the command line.
    began    date and time in UTC, ISO 8601.
    exit     the exit code.
    """

    version: str = "unknown"
    command: str = "verify"
    began: str = ""
    seed: int = 0
    budget: float = 1.0
    solvers: tuple[str, ...] = ()
    exit: int = 0


class Transcript(Struct, frozen=True):
    """All data of a run that reports can show.

    sources  all module files that were read, without the package library.
    advice   the hints that were computed after the proofs.
    unread   the selected things that have no obligations, each with the reason.
    tested   the ids of the proved theorems that could be tested; None if no test was requested.
    models   the checks of each selected TLC model.
    cited    the theorems that were not selected, but on which the selected ones rest.
    """

    modules: tuple[CheckedModule, ...]
    summary: Summary
    diagnostics: tuple[Diagnostic, ...] = ()
    partial: bool = False
    interrupted: bool = False
    made: Circumstances = Circumstances()
    sources: tuple[SourceDigest, ...] = ()
    advice: tuple[str, ...] = ()
    unread: tuple[tuple[str, str], ...] = ()
    tested: tuple[str, ...] | None = None
    models: tuple[CheckTable, ...] = ()
    cited: tuple[CheckedModule, ...] = ()

    def with_cited(self) -> Transcript:
        """The same with the cited theorems among the selected ones, for a report that lists them alike."""
        modules = {module.path: module for module in self.modules}
        for module in self.cited:
            own = modules[module.path].theorems if module.path in modules else ()
            theorems = sorted((*own, *module.theorems), key=lambda theorem: theorem.root.place.line)
            modules[module.path] = replace(module, theorems=tuple(theorems))
        return replace(self, modules=(*modules.values(),), cited=()) if self.cited else self

    @property
    def theorems(self) -> tuple[CheckedTheorem, ...]:
        return tuple(t for m in self.modules for t in m.theorems)

    @property
    def obligations(self) -> tuple[CheckedObligation, ...]:
        return tuple(o for t in self.theorems for o in t.obligations)

    @property
    def digest(self) -> str:
        """One digest of all module texts: of their sorted digests, independent of the folders."""
        return hashlib.sha256("\n".join(sorted(s.digest for s in self.sources)).encode()).hexdigest()
