"""Prove the invariant for all constants, with the ordinary solver portfolio."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Final

from tlaverify.infer.certify.proof import THEOREMS, Claim, proof_module
from tlaverify.infer.cti.refusal import NotSearched
from tlaverify.infer.problem.counting import counted_sets, counts_state
from tlaverify.kernel.diagnostic import Diagnostic
from tlaverify.kernel.mentions import symbols_in
from tlaverify.kernel.rewrite import subterms
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.statement import obligation_digest
from tlaverify.kernel.term import Num, Term, builtin, is_builtin
from tlaverify.kernel.verdict import Cause, Unknown
from tlaverify.schedule.job import Goal
from tlaverify.schedule.options import Options
from tlaverify.schedule.result import Result, result_for
from tlaverify.session.prove import Prover
from tlaverify.session.snapshot import Snapshot
from tlaverify.session.workspace import Workspace

_FACTS: Final = (
    ("FS_EmptySet", "FS_Interval", "PartIsFinite", "OneElementMore"),
    (),
    ("FS_EmptySet", "FS_Singleton", "FS_CardinalityType"),
    ("FS_AddElement", "FS_RemoveElement", "FS_Subset", "FS_CardinalityType"),
)
"""The facts about finite sets that steps cite.  All steps cite the first group; unproved steps then try
the others."""
_LONG: Final = 0.5
"""The effort for long queries."""
_FOR_FAMILIES: Final = 0.2
"""The effort with which each step looks for the facts about families that it needs."""
_OF_TYPED: Final = 0.2
"""The part of the ordinary budget that the typed encoding has in the portfolio "first"."""
_AT_ONCE: Final = 2
"""So many steps are tried before a proof that may be given up is given up because one of them failed."""
_NOT_TRIED: Final = Unknown("an earlier step is not proved")
_HAS_TYPES: Final = re.compile(rf"!({THEOREMS[1]}|{THEOREMS[2]})\d*!<1>1(!<2>\d+)?\Z")
_OF_PART: Final = re.compile(rf"!(?:{THEOREMS[1]}|{THEOREMS[2]})\d*!<1>(\d+)")
_KEPT: Final = re.compile(rf"!{THEOREMS[2]}\d*!<1>\d+(!<2>\d+)?\Z")
QUICK: Final = 0.05
"""The effort for a proof that is likely to fail."""


@dataclass(frozen=True, slots=True)
class Checked:
    """The text of the module with the proof, and the results of its obligations.

    module       the parsed module; the results are in the order of its theorems' obligations.
    claim        what the text was made from.
    interrupted  whether Ctrl-C ended the run; obligations without a result are then unknown.
    """

    text: str
    results: tuple[Result, ...]
    module: Snapshot
    claim: Claim
    interrupted: bool = False

    @property
    def unproved(self) -> tuple[Result, ...]:
        return tuple(r for r in self.results if not r.proved)


@dataclass(frozen=True, slots=True)
class ProofChecker:
    """Everything that is needed to write and check proofs.

    path   the path of the module with the proof; the file is not written.
    roots  the folders in which to find the modules that it extends.
    told   called with each result.
    complete  searches proofs of the open steps; returns the text with them, or None.
    effort  the part of the prover's budget to use; below 1 if the proof is likely to fail.
    brief   whether to give up as soon as a step fails that is not about types; the others are then unknown.
    first_pass  whether to run only the portfolio's first passes.  They prove most steps, and fail quickly.
    known   earlier results by the obligation's digest; unproved ones also by the options.  Most
            proofs that are tried one after the other differ in a few steps only.
    """

    path: Path
    roots: tuple[Path, ...]
    workspace: Workspace
    prover: Prover
    told: Callable[[Result], None] = lambda _: None
    complete: Callable[[Checked], str | None] = lambda _: None
    effort: float = 1.0
    brief: bool = False
    first_pass: bool = False
    known: dict[str | tuple[str, Options], Result] = field(default_factory=dict)


def check_proof(claim: Claim, checker: ProofChecker) -> Checked:
    """Write the proof and check it.

    If steps fail, it is tried again: first for each action by itself, then with the whole invariant as their
    premise, then with other facts about finite sets.
    """
    if claim.families:
        quick = _check_families(claim, replace(checker, effort=min(checker.effort, _FOR_FAMILIES)))
        return quick if quick.interrupted else _check_families(quick.claim, checker)
    claim = replace(claim, facts=_first_facts(claim))
    counts = _is_about_sizes(claim)
    if counts and not claim.states:
        claim = _with_quick_facts(claim, replace(checker, effort=QUICK, first_pass=True))
    checked = check_once(claim, checker)
    if claim.states:
        return checked
    claim, checked = _by_action(claim, checked, checker)
    kept = f"{THEOREMS[2]}!<1>"
    steps = [_step(r) for r in checked.unproved]
    failed = {int(n) for s in steps if s.startswith(kept) and (n := s.removeprefix(kept)).isdigit()}
    if failed and not checked.interrupted:  # the proof that types are preserved may need lemmas
        every = tuple(p.name for p in claim.parts)
        parts = (replace(p, needs=every) if i in failed else p for i, p in enumerate(claim.parts, 1))
        again = replace(claim, parts=tuple(parts))
        again = replace(again, facts={**_first_facts(again), **claim.facts})
        if again != claim:
            claim, checked = again, check_once(again, checker)
    if not counts or checker.effort < 1:
        return checked
    for facts in _FACTS[1:]:
        if not checked.unproved or checked.interrupted:
            break
        claim = replace(claim, facts={**claim.facts, **{_step(r): facts for r in checked.unproved}})
        checked = check_once(claim, checker)
    return checked


def _with_quick_facts(claim: Claim, checker: ProofChecker) -> Claim:
    """The claim with the facts about finite sets with which quick queries prove its steps.

    With facts that do not help, the solvers would use up their whole budget.
    """
    tried: set[str] = set()
    while open_ := _failed(check_once(claim, checker)) - tried:  # a brief check shows few at a time
        tried |= open_
        for facts in _FACTS[1:]:
            if open_:
                trial = replace(claim, facts={**claim.facts, **dict.fromkeys(open_, facts)})
                left = {_step(r) for r in check_once(trial, checker).unproved}
                claim = replace(claim, facts={**claim.facts, **dict.fromkeys(open_ - left, facts)})
                open_ &= left
    return claim


def _failed(checked: Checked) -> set[str]:
    """The steps that were tried in vain."""
    return {_step(r) for r in checked.unproved if r.verdict != _NOT_TRIED}


def check_at_once(claim: Claim, checker: ProofChecker) -> Checked:
    """Check the proof with the first pass of the portfolio, and give up early.  Raises KeyboardInterrupt.

    Only the steps that fail without them cite the ``optional`` assumptions.
    """
    claim, first = replace(claim, facts=_first_facts(claim)), replace(checker, brief=True, first_pass=True)
    may_help = [a for a in claim.optional if not _counts(claim, [a]) or _is_about_sizes(claim)]
    while True:
        checked = check_once(claim, first)
        failed = _failed(checked)
        if not failed or not may_help or not failed.isdisjoint(claim.assuming):
            return checked
        claim = replace(claim, assuming=claim.assuming | failed)


def resumed(checked: Checked) -> Claim:
    """The claim after ``check_at_once``: its proved steps stay as they are, the others cite everything."""
    return replace(checked.claim, assuming=checked.claim.assuming.union(map(_step, checked.unproved)))


def _check_families(claim: Claim, checker: ProofChecker) -> Checked:
    """Check a proof whose steps cite facts about families of sets.

    Facts that a step does not need may mislead the solvers.  So unproved steps try each fact alone, and none.
    """
    checked = check_once(claim, checker)
    for choice in range(max(map(len, claim.families.values())) + 1):
        if not checked.unproved or checked.interrupted:
            break
        open_ = {_full_step(r) for r in checked.unproved}
        trial = replace(claim, only={**claim.only, **dict.fromkeys(open_, choice)})
        again = check_once(trial, checker)
        left = {_full_step(r) for r in again.unproved}
        if left < open_:
            claim = replace(claim, only={**claim.only, **dict.fromkeys(open_ - left, choice)})
            checked = check_once(claim, checker)
        if again.interrupted:
            return replace(checked, interrupted=True)
    return checked


def _by_action(claim: Claim, checked: Checked, checker: ProofChecker) -> tuple[Claim, Checked]:
    """Prove steps for each action by itself if their queries were too long for the solvers."""
    kept = [f"{THEOREMS[2]}!<1>{i}" for i, _ in enumerate(claim.parts, 1)]
    long = {_step(r) for r in checked.unproved if _is_cut_short(r)}
    if checked.interrupted or len(claim.system.actions) < 2 or long.isdisjoint(kept):
        return claim, checked
    names = (p.name for step, p in zip(kept, claim.parts, strict=True) if step in long)
    split = replace(claim, by_action=frozenset(names))
    again = check_once(split, checker)
    if checker.effort < _LONG and not again.interrupted:
        again = _check_again(again, replace(checker, effort=_LONG))
    if again.interrupted:
        return claim, replace(checked, interrupted=True)
    return (split, again) if len(again.unproved) <= len(checked.unproved) else (claim, checked)


def _is_cut_short(result: Result) -> bool:
    """Whether the solvers ran out of resources before any of them had searched to the end.

    So it is for the long queries of large specifications.  A property that needs lemmas looks different.
    """
    verdict = result.verdict
    if not isinstance(verdict, Unknown) or verdict == _NOT_TRIED:
        return False
    outcomes = (a.outcome for a in result.attempts if "uninterpreted" not in a.encoding)  # it always gives up
    return all(o is None or o.cause is not Cause.INCOMPLETE for o in outcomes)


def _in_turn(places: list[int]) -> list[list[int]]:
    """Groups that get larger, because a proof that fails mostly does so early."""
    groups, start = [], 0
    while start < len(places):
        end = start + max(_AT_ONCE, start // 2)
        groups.append(places[start:end])
        start = end
    return groups


def is_hopeless(results: Iterable[Result]) -> bool:
    """Whether a step failed that a proof with other types needs, too."""
    return not all(r.proved or is_about_types(r) for r in results)


def _ends(claim: Claim, results: Iterable[Result], checker: ProofChecker) -> bool:
    """Whether a brief check ends with these results.  Long queries about single actions are tried again with
    more effort."""
    if checker.first_pass:
        return not all(r.proved for r in results)
    return is_hopeless(r for r in results if not (claim.by_action and _is_cut_short(r)))


def failed_parts(checked: Checked) -> set[int]:
    """The positions, from 0, of the invariant's parts with a step that was tried in vain."""
    found = (_OF_PART.search(r.step) for r in checked.unproved if r.verdict != _NOT_TRIED)
    return {int(match[1]) - 1 for match in found if match}


def is_about_types(result: Result) -> bool:
    """Whether the step belongs to the proof that the type invariant holds."""
    return _HAS_TYPES.search(result.step) is not None


def _check_again(checked: Checked, checker: ProofChecker) -> Checked:
    """Try those unproved obligations once more whose queries are long."""
    places = [i for i, r in enumerate(checked.results) if not r.proved and _is_cut_short(r)]
    obligations = [o for t in checked.module.theorems.values() for o in t.obligations]
    results = list(checked.results)
    try:
        for group in _in_turn(places) if checker.brief else [places]:
            goals = [Goal(obligations[i]) for i in group]
            for number, result in checker.prover.results(goals, options_of(checker)):
                results[group[number]] = result
            if checker.brief and is_hopeless(results[i] for i in group):
                break
    except KeyboardInterrupt:
        return replace(checked, interrupted=True)
    return replace(checked, results=tuple(results))


def options_of(checker: ProofChecker, sizes: bool = True) -> Options:
    """The prover's options for the desk's effort; ``sizes`` says whether cardinalities may matter."""
    options = checker.prover.options
    if checker.effort == 1:
        return options
    options = replace(options, refuter="")
    if not checker.first_pass or "z3" not in options.solvers or options.encodings is not None:
        return replace(options, budget=checker.effort * options.budget)
    first = replace(options, portfolio="first")
    if sizes:  # the pass for cardinalities needs its whole budget, which is small
        return first
    return replace(first, budget=checker.effort * options.budget / _OF_TYPED, encodings=("typed-def",))


def _first_facts(claim: Claim) -> dict[str, tuple[str, ...]]:
    """The facts that each step cites at first, about cardinalities and about sets with two elements."""
    facts: dict[str, tuple[str, ...]] = dict.fromkeys(_counting(claim), _FACTS[0])
    two = (t for s in _assumed(claim) for t in subterms(s) if is_builtin(t, "="))
    if any(Num(2) in t.args and _counts(claim, t.args) for t in two):
        for i, _ in enumerate(claim.parts, 1):
            step = f"{THEOREMS[2]}!<1>{i}"
            facts[step] = (*facts.get(step, ()), "TwoElements")
    return facts


def _counting(claim: Claim) -> Iterator[str]:
    """The steps that mention the cardinality of a set in the state."""
    counting = {p.name for p in claim.parts if counts_state(p.formula, claim.system.definitions)}
    for i, part in enumerate(claim.parts, 1):
        if part.name in counting:
            yield f"{THEOREMS[1]}!<1>{i}"
        if counting & {part.name, *part.needs}:
            yield f"{THEOREMS[2]}!<1>{i}"


def _assumed(claim: Claim) -> list[Term]:
    found = (f.hypothesis.statement for f in claim.system.assumptions)
    return [s for s in found if isinstance(s, Term)]


def _is_about_sizes(claim: Claim) -> bool:
    """Whether the proof may need facts about finite sets.  An assumption that a set is finite needs none."""
    system = claim.system
    sizes = (a for a in _assumed(claim) if any(counted_sets(a, system.definitions)))
    return _counts(claim, [system.init, system.next, *(p.formula for p in claim.parts), *sizes])


def _counts(claim: Claim, terms: Iterable[Term]) -> bool:
    """Whether the terms mention cardinalities or finiteness."""
    names = {s.name for s in symbols_in(builtin("/\\", *terms), claim.system.definitions)}
    return bool(names & {"Cardinality", "IsFiniteSet"})


def _step(result: Result) -> str:
    """``Inductive!<1>3`` of ``M!Inductive!<1>3/goal``, also for the steps in its proof."""
    return _full_step(result).partition("!<2>")[0]


def _full_step(result: Result) -> str:
    """``Inductive!<1>3!<2>1`` of ``M!Inductive!<1>3!<2>1/goal``."""
    return result.id.split("!", 1)[1].rpartition("/")[0]


def _known(obligation: Obligation, digest: str, checker: ProofChecker, options: Options) -> Result | None:
    """The earlier result for the same statement; None if there is none, or only one with another effort."""
    found = checker.known.get(digest) or checker.known.get((digest, options))
    if found is None:
        return None
    return result_for(obligation, found.verdict, found.attempts, work=found.work)


def check_once(claim: Claim, checker: ProofChecker) -> Checked:
    """Write the proof and check it as it is.  Raises NotSearched if its text cannot be read."""
    return check_text(proof_module(claim, checker.path.stem), claim, checker)


def check_text(text: str, claim: Claim, checker: ProofChecker) -> Checked:
    """Like ``check_once``, for the text of a proof of the claim."""
    snapshot = checker.workspace.change(checker.path, text, checker.roots)
    obligations = [o for t in snapshot.theorems.values() for o in t.obligations]
    wrong = [*snapshot.diagnostics, *(d for t in snapshot.theorems.values() for d in t.diagnostics)]
    if wrong:
        message = f"the text of the proof cannot be read: {wrong[0].message}"
        raise NotSearched([Diagnostic("not-searched", message)])
    if not obligations:
        raise AssertionError("the proof has no obligations")
    options = options_of(checker, bool(claim.counted or claim.facts) or _is_about_sizes(claim))
    digests = [obligation_digest(o) for o in obligations]
    told = checker.told if checker.effort == 1 else lambda _: None
    results = {i: r for i, o in enumerate(obligations) if (r := _known(o, digests[i], checker, options))}
    todo = [i for i, _ in enumerate(obligations) if i not in results]
    groups, left = [todo], _NOT_TRIED
    if claim.states:
        groups = _in_turn(todo)
    elif checker.brief:  # that each action preserves the property is what fails most often
        first = [i for i in todo if _KEPT.search(obligations[i].step)]
        groups = [*_in_turn(first), [i for i in todo if i not in first]]
        groups = [] if _ends(claim, results.values(), checker) else groups
    try:
        for number in list(results):
            known = results.pop(number)  # after Ctrl-C, it counts as not checked
            told(known)
            results[number] = known
        for group in groups:
            goals = [Goal(obligations[i]) for i in group]
            for number, result in checker.prover.results(goals, options):
                results[group[number]] = result
                if result.verdict != Unknown("interrupted"):
                    digest = digests[group[number]]
                    checker.known[digest if result.proved else (digest, options)] = result
                told(result)
            if claim.states and not all(results[i].proved for i in group):
                break
            if checker.brief and _ends(claim, (results[i] for i in group), checker):
                break
    except KeyboardInterrupt:
        if checker.first_pass:  # it is only a trial, of which nothing is reported
            raise
        left = Unknown("interrupted")
    found = tuple(results.get(i) or result_for(o, left) for i, o in enumerate(obligations))
    interrupted = any(r.verdict == Unknown("interrupted") for r in found)
    return Checked(text, found, snapshot, claim, interrupted)
