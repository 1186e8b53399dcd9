"""Compute the dependencies of each theorem, each with the chain of citations that leads to it.

Theorems are added after those that they cite (``selection.cited.in_citation_order``).  A theorem that was not
added yet counts as not checked.  So no theorem can depend on itself, whatever the order.
"""

from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from functools import cache
from typing import Final, Protocol

from msgspec import Struct

from tlaverify.check.audit.citations import LINK, CitationAudit
from tlaverify.kernel.identity import Identity, identity_of
from tlaverify.kernel.sequent import Cited, Place
from tlaverify.kernel.structs import replace
from tlaverify.kernel.verdict import Omitted, Proved, is_temporal_encoding, word, worst
from tlaverify.obligations.step_outline import StepOutline
from tlaverify.solvers.schedule.record import Meanings
from tlaverify.solvers.schedule.result import Result

MISREAD: Final = "misread"
"""The state of a theorem that was checked with another meaning than it is cited with."""

KINDS: Final[Mapping[str, str]] = {
    "assume": "an ASSUME of a module",
    "axiom": "an AXIOM of a module",
    "trusted-library": "a theorem of the package library, which is trusted without a proof",
    "omitted": "a step or theorem whose proof is OMITTED or missing",
    "unproved": "a step that is not proved",
    "unchecked": "a theorem that was not checked in this run",
    LINK: "a theorem of another module, whose proof stands for a missing one",
    "ptl": "this program's translation of a step to propositional temporal logic",
}
"""The kinds of dependencies that a theorem can have, other than solvers."""


class Dependency(Struct, frozen=True):
    """One unproved thing that a theorem depends on.

    kind   one of ``KINDS``.
    name   ``Module!Fact`` for a fact, else the id of a step or theorem.
    chain  the ids of the theorems from the audited one to the one that uses it.
    state  for the kind "unproved": "refuted", "unknown" or "error".
    """

    kind: str
    name: str
    chain: tuple[str, ...]
    place: Place | None = None
    state: str = ""


class OpenFact(Struct, frozen=True):
    """An unproved theorem that another theorem depends on, or an assumption that cannot hold.

    name   as the other theorem's proof cites it; ``Module!Theorem`` if the proof depends on it only
           indirectly.
    id     ``Module!Theorem``.
    state  "refuted", "unknown", "error", "omitted" or "not checked"; "contradictory" for an assumption that
           belongs to a contradictory set of assumptions; "vacuous" for one that empties a set, and for a
           specification without behaviours; or ``MISREAD``.
    place  where it is stated.
    """

    name: str
    id: str
    state: str
    place: Place


class Dependencies(Struct, frozen=True):
    """The dependencies of a theorem, direct ones and those of the theorems that it cites.

    trusted   the assumptions and the library facts, as the proofs cite them, in the order of the text.
    open      the unproved theorems, directly cited ones first.  If there are any, the theorem is proved only
              if they hold.
    all       all dependencies with their kinds, sorted, each once with a shortest chain, including those of
              the ``open`` theorems.
    solvers   the solvers that proved it and what it cites, with versions, sorted: ``z3 5.4.0``, ``ptl 1``.
    assumed   the ASSUMEs and AXIOMs among ``trusted``.
    """

    trusted: tuple[str, ...] = ()
    open: tuple[OpenFact, ...] = ()
    all: tuple[Dependency, ...] = ()
    solvers: tuple[str, ...] = ()
    assumed: tuple[str, ...] = ()

    def named(self, kinds: Collection[str]) -> tuple[Dependency, ...]:
        """The dependencies of these kinds."""
        return tuple(s for s in self.all if s.kind in kinds)


class _Theorem(Protocol):
    """A theorem with the results of its selected obligations."""

    @property
    def outline(self) -> StepOutline: ...
    @property
    def results(self) -> tuple[Result, ...]: ...
    @property
    def left_out(self) -> tuple[str, ...]: ...


class _Checked(Struct, frozen=True):
    """A theorem that was added.

    state               as in OpenFact; empty if its own steps are proved.
    own_contradictions  the facts of a contradiction that needs its own premise.  They do not matter to a
                        proof that cites the theorem, because that proof must establish the premise.
    """

    dependencies: Dependencies
    state: str
    own_contradictions: tuple[OpenFact, ...]


class DependencyGraph:
    """The dependencies of theorems.  Call ``add`` for each theorem as soon as its results are known."""

    def __init__(self) -> None:
        self._known: Final[dict[Identity, _Checked]] = {}
        self._identity: Final = cache(identity_of)
        self._citations: Final = CitationAudit()

    def add(self, theorem: _Theorem, meanings: Meanings, absurd: Sequence[Cited] = ()) -> Dependencies:
        """The dependencies of ``theorem``.

        meanings  those of the module in which it was checked.
        absurd    the contradictory assumptions of the theorem, or its premises of the kind "vacuous".
        """
        outline = theorem.outline
        linked = any(result.kind == LINK for result in theorem.results)
        collector = _Collector(theorem, self._identity)
        collector.add_absurd(absurd)
        for cited in dict.fromkeys(c for r in theorem.results for c in r.rests_on):
            if cited.kind != "theorem":
                collector.add_trusted(cited)
            elif self._citations.is_misread(cited, meanings, outline.place if linked else None):
                collector.add_unchecked(cited, MISREAD)
            elif (known := self._known.get(self._identity(cited.fact, cited.place))) is None:
                collector.add_unchecked(cited, "not checked")
            else:
                collector.add_checked(cited, known, linked)
        dependencies = collector.finish()
        checked = _Checked(dependencies, _state(theorem), collector.own_contradictions)
        self._known[self._identity(outline.id, outline.place)] = checked
        self._citations.add(outline, theorem.results, meanings)
        return dependencies


class _Collector:
    """Collects the dependencies of one theorem, citation by citation."""

    def __init__(self, theorem: _Theorem, identity: Callable[[str, Place], Identity]) -> None:
        self._id: Final = theorem.outline.id
        self._identity: Final = identity
        self._all: Final[dict[tuple[str, str, str], Dependency]] = {}
        self._open: Final[dict[Identity, OpenFact]] = {}
        self._indirectly_open: Final[list[OpenFact]] = []
        self._trusted: Final[list[str]] = []
        self._assumed: Final[list[str]] = []
        self._solvers: Final = {name for result in theorem.results for name in _solvers(result)}
        self.own_contradictions: tuple[OpenFact, ...] = ()
        for dependency in _own(theorem):
            self._put(dependency)

    def add_absurd(self, facts: Sequence[Cited]) -> None:
        found = []
        for fact in facts:
            name = f"{fact.fact}/{fact.name}" if fact.fact == self._id else fact.fact
            state = "vacuous" if fact.kind == "vacuous" else "contradictory"
            found.append(OpenFact(fact.name, fact.fact, state, fact.place))
            self._open[self._identity(name, fact.place)] = found[-1]
        # If the contradiction needs the theorem's own premise, the other facts are not to blame.
        if any(fact.fact == self._id for fact in facts):
            self.own_contradictions = tuple(found)

    def add_trusted(self, cited: Cited) -> None:
        self._put(Dependency(cited.kind, cited.fact, (self._id,), cited.place))
        self._trusted.append(cited.name)
        if cited.kind != "trusted-library":
            self._assumed.append(cited.name)

    def add_unchecked(self, cited: Cited, state: str) -> None:
        self._put(Dependency("unchecked", cited.fact, (self._id,), cited.place))
        self._add_open(cited, state)

    def add_checked(self, cited: Cited, known: _Checked, is_link: bool) -> None:
        below = known.dependencies
        self._solvers.update(below.solvers)
        for dependency in below.all:
            self._put(replace(dependency, chain=(self._id, *dependency.chain)))
        if known.state:
            self._add_open(cited, known.state)
            return
        self._indirectly_open.extend(fact for fact in below.open if fact not in known.own_contradictions)
        if is_link:  # the same premise is just as impossible here
            self.own_contradictions += known.own_contradictions
            self._open.update(
                {self._identity(f"{f.id}/{f.name}", f.place): f for f in known.own_contradictions}
            )
        self._trusted.extend(below.trusted)
        self._assumed.extend(below.assumed)

    def finish(self) -> Dependencies:
        for fact in self._indirectly_open:
            self._open.setdefault(self._identity(fact.id, fact.place), replace(fact, name=fact.id))
        order = list(KINDS)
        return Dependencies(
            trusted=tuple(dict.fromkeys(self._trusted)),
            open=tuple(self._open.values()),
            all=tuple(sorted(self._all.values(), key=lambda one: (order.index(one.kind), one.name))),
            solvers=tuple(sorted(self._solvers)),
            assumed=tuple(dict.fromkeys(self._assumed)),
        )

    def _add_open(self, cited: Cited, state: str) -> None:
        key = self._identity(cited.fact, cited.place)
        if state == MISREAD or key not in self._open:
            self._open[key] = OpenFact(cited.name, cited.fact, state, cited.place)

    def _put(self, dependency: Dependency) -> None:
        """Keep the shortest chain to each dependency."""
        file = "" if dependency.place is None else self._identity("", dependency.place).file
        key = dependency.kind, dependency.name, "" if dependency.kind == "ptl" else file
        if key not in self._all or len(dependency.chain) < len(self._all[key].chain):
            self._all[key] = dependency


def _own(theorem: _Theorem) -> Iterator[Dependency]:
    """The dependencies of the theorem's own steps, including "ptl" if the temporal procedure was used."""
    outline = theorem.outline
    chain = (outline.id,)
    for result in theorem.results:
        if result.kind == LINK:
            yield from (Dependency(LINK, cited.fact, chain, cited.place) for cited in result.rests_on)
        match result.verdict:
            case Proved() as proof:
                if is_temporal_encoding(proof.encoding):
                    yield Dependency("ptl", f"ptl {proof.encoding.partition('/')[2]}", chain, result.place)
            case Omitted():
                yield Dependency("omitted", result.step, chain, result.place)
            case failed:
                yield Dependency("unproved", result.step, chain, result.place, word(failed))
    if theorem.left_out:
        yield Dependency("unchecked", outline.id, chain, outline.head)
    elif not theorem.results:
        yield Dependency("omitted", outline.id, chain, outline.head)


def _solvers(result: Result) -> Iterator[str]:
    """The solvers that proved it; none if the goal is one of the facts."""
    if isinstance(result.verdict, Proved) and result.verdict.solver != "trivial":
        versions = result.verdict.version.split("+")
        for solver, version in zip(result.verdict.solver.split("+"), versions, strict=False):
            yield f"{solver} {version}"


def _state(theorem: _Theorem) -> str:
    """The worst state of the theorem's own steps."""
    found = worst([r.verdict for r in theorem.results])
    if found is None or isinstance(found, Proved):
        if theorem.left_out:
            return "not checked"
        return "omitted" if found is None else ""
    return word(found)
