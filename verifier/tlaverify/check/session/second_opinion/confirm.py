"""Confirm proofs: prove each proved obligation again, with another solver and from another encoding.

A wrong proof then needs two defects that agree.  Only proved obligations are tried again, and no verdict
changes: a failure of the second proof does not contradict the first.
"""

from collections.abc import Iterator, Mapping, Sequence
from typing import Final

from msgspec import Struct

from tlaverify.check.audit.citations import LINK
from tlaverify.check.session.outcome.results import reason
from tlaverify.kernel.diagnostic import Annotation, Diagnostic
from tlaverify.kernel.sequent import Obligation, Place
from tlaverify.kernel.structs import replace
from tlaverify.kernel.verdict import Answer, Proved, is_temporal_encoding
from tlaverify.solvers.schedule.result import Confirmation, Result
lazy from tlaverify.check.session.outcome.results import Run, TheoremRun
lazy from tlaverify.solvers.schedule.options import Options
lazy from tlaverify.solvers.schedule.run import run_or_raise
lazy from tlaverify.solvers.schedule.sqlite_cache import SqliteCache
lazy from tlaverify.solvers.schedule.worker_pool import WorkerPool

DISAGREE: Final = "solvers-disagree"

_ENCODINGS: Final = (
    "untyped",
    "typed-def",
    "typed-inl",
    "typed-inst",
    "untyped-split",
    "typed-split",
    "typed-sizes",
)
"""The encodings, starting with the one that differs most from the others."""

_TRIVIAL: Final = "trivial"
"""The "solver" of a goal that is identical to a hypothesis: there is nothing to confirm."""

_UNREAD: Final = Confirmation(reason="its module was not read")


class _Proof(Struct):
    """A proved obligation and its confirmations; ``failed`` is the reason of the first failed attempt."""

    obligation: Obligation
    result: Result
    proved: Proved
    solver: str = ""
    encoding: str = ""
    alike: bool = True
    failed: str = ""
    disagrees: str = ""

    @property
    def asked(self) -> frozenset[str]:
        """The digests of the queries that the first proof used."""
        return _digests_with_answer(self.result, Answer.UNSAT)

    def note(self, second: Result) -> None:
        """Record the result of another attempt."""
        refuting = self.asked & _digests_with_answer(second, Answer.SAT)
        if refuting:
            names = {a.solver for a in second.attempts if a.digest in refuting}
            self.disagrees = f"{self.proved.solver} says unsat and {'+'.join(sorted(names))} sat of one query"
        asked = {a.digest for a in second.attempts if a.digest}
        self.alike = self.alike and asked <= self.asked
        if not isinstance(second.verdict, Proved):
            self.failed = self.failed or reason(second.verdict)
            return
        by = second.verdict
        if not _parts(by.solver) & _parts(self.proved.solver):
            self.solver = self.solver or by.solver
        if not asked <= self.asked and _strategy(by) != _strategy(self.proved):
            self.encoding = self.encoding or _strategy(by)


def confirm(
    proved: Sequence[tuple[Obligation, Result]],
    options: Options,
    pool: WorkerPool | None = None,
    cache: SqliteCache | None = None,
) -> list[Confirmation]:
    """Try to confirm each of these proofs.  Returns one Confirmation for each, in the same order.

    First it tries the other solvers, then each encoding that the first proof did not use, until one with a
    different text succeeds.  The certificate of a temporal step has only one encoding.
    Raises KeyboardInterrupt.
    """
    proofs = [_Proof(o, r, r.verdict) for o, r in proved if isinstance(r.verdict, Proved)]
    if len(proofs) < len(proved):
        raise ValueError("only proved results can be confirmed")
    solved = [proof for proof in proofs if proof.proved.solver != _TRIVIAL]

    def again(chosen: Sequence[_Proof], **changes: tuple[str, ...]) -> None:
        if not chosen:
            return
        under = replace(
            options,
            portfolio="confirm",
            refuter="",
            parts=False,
            fail_fast=False,
            encodings=None,
            hints=False,
        )
        try:
            results = run_or_raise([p.obligation for p in chosen], replace(under, **changes), cache, pool)  # type: ignore[arg-type]
        except ValueError as problem:  # the portfolio has no pass for these solvers or encodings
            for proof in chosen:
                proof.failed = proof.failed or str(problem)
            return
        for proof, second in zip(chosen, results, strict=True):
            proof.note(second)

    for solver in dict.fromkeys(p.proved.solver for p in solved):
        others = tuple(s for s in options.solvers if s not in _parts(solver))
        again([p for p in solved if p.proved.solver == solver], solvers=others)
    encoded = [p for p in solved if not is_temporal_encoding(p.proved.encoding)]
    for encoding in _ENCODINGS:
        left = [p for p in encoded if not p.encoding and _strategy(p.proved) != encoding]
        again(left, encodings=(encoding,))
    return [_confirmation(p) for p in proofs]


def _confirmation(proof: _Proof) -> Confirmation:
    if proof.proved.solver == _TRIVIAL:
        return Confirmation(alike=True)
    whole = proof.solver and (proof.encoding or proof.alike)
    why = "" if whole else proof.failed or "there is no other"
    return Confirmation(proof.solver, proof.encoding, proof.alike, why, proof.disagrees)


def _digests_with_answer(result: Result, answer: Answer) -> frozenset[str]:
    return frozenset(a.digest for a in result.attempts if a.outcome and a.outcome.answer is answer)


def _parts(solver: str) -> frozenset[str]:
    """The solvers of a proof; there can be several if it has several queries."""
    return frozenset(solver.split("+"))


def _strategy(proved: Proved) -> str:
    return proved.encoding.partition("/")[0]


def confirmed_run(
    run: Run, obligations: Sequence[Obligation], options: Options, pool: WorkerPool, cache: SqliteCache | None
) -> Run:
    """The run with a ``Confirmation`` for each proved result.  After Ctrl-C, it is marked as interrupted."""
    known = {(o.id, o.place): o for o in obligations}
    proved = [(known[r.id, r.place], r) for r in run.results if r.proved and (r.id, r.place) in known]
    try:
        found = confirm(proved, options, pool, cache)
    except KeyboardInterrupt:
        return replace(run, interrupted=True)
    confirmations = {(r.id, r.place): c for (_, r), c in zip(proved, found, strict=True)}
    selected = {theorem.outline.place for theorem in run.theorems if not theorem.partial}
    for link in (result for result in run.results if result.kind == LINK):
        (target,) = link.rests_on
        if target.place not in selected:
            confirmations[link.id, link.place] = Confirmation(reason=f"select its proof, {target.fact}, too")
    return with_confirmations(run, confirmations)


def with_confirmations(run: Run, confirmations: Mapping[tuple[str, Place], Confirmation]) -> Run:
    """Attach the confirmations, by id and place.  A proved result without one counts as unconfirmed."""

    def theorem(one: TheoremRun) -> TheoremRun:
        results = (
            replace(r, confirmation=confirmations.get((r.id, r.place), _UNREAD)) if r.proved else r
            for r in one.results
        )
        return replace(one, results=tuple(results))

    modules = (replace(m, theorems=tuple(map(theorem, m.theorems))) for m in run.modules)
    return replace(run, modules=tuple(modules))


def disagreeing(run: Run) -> Iterator[Diagnostic]:
    """An error for each query that one solver finds satisfiable and another one unsatisfiable."""
    for result in run.results:
        confirmation = result.confirmation
        if confirmation is not None and confirmation.disagrees:
            hint = "do not rely on this proof; report the query: verify explain --show prints the obligation"
            yield Diagnostic(
                DISAGREE, f"{result.id}: {confirmation.disagrees}", (Annotation(result.place),), hints=(hint,)
            )
