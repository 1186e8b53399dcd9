"""Say which of three things has happened, with one short diagnostic for each theorem.

A property is now false; or no violation was found and a proof needs repair; or all is proved and a meaning
has changed.
"""

from collections.abc import Container, Iterator, Mapping, Sequence
from itertools import islice
from typing import Final

from tlaverify.check.ledger.compare import ACCEPT, MAX_NAMED, Change, name_some
from tlaverify.check.ledger.coverage import CheckOutcome
from tlaverify.check.ledger.pieces import first_line
from tlaverify.kernel.diagnostic import Annotation, Diagnostic
from tlaverify.kernel.structs import replace
from tlaverify.models.modelcheck.results import CheckKind, Status
from tlaverify.obligations.step_outline import theorem_id

NEEDS_REPAIR: Final = "no violation was found, and the proof needs repair"
STALE: Final = "only the proof is stale"
RESTATED: Final = "all proofs pass, but the specification changed"
_MAX_NOTE_LINES: Final = 12
_ASSUMED: Final = ("(assume)", "(axiom)")
_ABOUT_MODEL: Final = (CheckKind.MODEL, CheckKind.ASSUMPTIONS, CheckKind.INITIAL, CheckKind.FAIRNESS)
_STEP_CODES: Final = ("ledger-unproved", "ledger-new")


def diagnostic_of(change: Change) -> Diagnostic:
    """The diagnostic for a change that makes the check fail."""
    places = [Annotation(first_line(change.place))] if change.place is not None else []
    if change.cause is not None:  # it comes first, because a pull request shows the annotation at this place
        places.insert(0, change.cause)
    return Diagnostic(change.code, change.message, tuple(places), notes=change.notes, hints=change.hints)


def broken_theorems(changes: Sequence[Change]) -> list[str]:
    """The theorems with a step that is newly unproved."""
    return list(dict.fromkeys(theorem_id(c.name) for c in changes if c.code in _STEP_CODES and "/" in c.name))


def condense_changes(
    changes: Sequence[Change],
    repairs: Mapping[str, str],
    false: Sequence[str],
    finished: bool = True,
    lemmas: Mapping[str, Sequence[str]] = frozendict(),
    *,
    stale: Container[str] = (),
) -> Iterator[Diagnostic]:
    """One diagnostic for each theorem with failing changes; the theorems that cite a broken one share its.

    repairs  by module, the command that repairs it.
    false    the modules with a false property.  Their broken proofs get no diagnostic of their own.
    finished  whether all tests of models are finished.
    lemmas   by module, sentences about its false lemmas.
    stale    the modules whose invariants are known to be still inductive.
    """
    broken, groups = broken_theorems(changes), dict[str, list[Change]]()
    for change in (c for c in changes if c.fails):
        groups.setdefault(theorem_id(change.name), []).append(change)
    resting = {root: [c for c in changes if f" now rests on {root} (" in c.message] for root in broken}
    following = {c.name for root in broken for c in resting[root]}
    clean = finished and not false and not any(c.regression for c in changes)
    unreadable = [name for name, group in groups.items() if any(NEEDS_REPAIR in h for h in group[0].hints)]
    restated: dict[object, list[Change]] = {}
    for name, group in groups.items():
        module = name.partition("!")[0]
        if name in broken and module not in false:
            verdict = STALE if module in stale else NEEDS_REPAIR
            found = _describe_broken_theorem(name, group, resting[name], repairs.get(module), verdict)
            yield replace(found, notes=(*lemmas.get(module, ())[:MAX_NAMED], *found.notes))
        elif name in broken or name in following:
            assumed = (c for c in group if c.code == "ledger-assumption" and c.message.endswith(_ASSUMED))
            yield from map(diagnostic_of, islice(assumed, 1))
        elif _only_conditional(group) and any(root.partition("!")[0] == module for root in broken):
            continue  # a generated lemma, whose assumptions the ledger does not list
        elif any(c.regression for c in group):
            if name not in unreadable or module not in false:
                yield _join_changes(group, clean)
        elif not (broken or false or unreadable):  # a new meaning matters once the proofs hold
            cause = group[0].cause if group[0].code == "ledger-statement" else None
            restated.setdefault((module, cause) if cause else name, []).extend(group)
    yield from (_join_changes(group, clean) for group in restated.values())


def _only_conditional(group: Sequence[Change]) -> bool:
    return all(" is conditional, but " in change.message for change in group)


def needs_repair(change: Change) -> bool:
    """Whether a proof that held fails now.  A proof that is omitted or new is not a case for a repair."""
    lost = change.code == "ledger-unproved" and "/" in change.name and " is omitted;" not in change.message
    return lost or any(NEEDS_REPAIR in hint for hint in change.hints)


def _describe_broken_theorem(
    name: str, group: Sequence[Change], following: Sequence[Change], repair: str | None, verdict: str
) -> Diagnostic:
    """The first failing step in full; the other steps, and the theorems that rest on them, by name."""
    steps = sorted(
        (c for c in group if c.code in _STEP_CODES and "/" in c.name), key=lambda c: not needs_repair(c)
    )
    first, last = steps[0], list(steps[0].notes[1:])
    if others := [c.name.removeprefix(f"{name}!").partition("/")[0] for c in steps[1:]]:
        last.append(f"also not proved: {name_some(list(dict.fromkeys(others)))}")
    if following:
        more = f"; so do {name_some([c.name for c in following[1:]])}" if following[1:] else ""
        last.append(f"{following[0].message}, {following[0].notes[0]}{more}")
    last += [c.message for c in group if c.code == "ledger-assumption" and c.message.endswith(_ASSUMED)][:1]
    why = [line for note in first.notes[:1] for line in note.split("\n") if line.strip()]
    room = _MAX_NOTE_LINES - len(last)
    notes = tuple(filter(None, ("\n".join(why if len(why) <= room else [*why[: room - 1], "..."]), *last)))
    if not needs_repair(first):
        return replace(diagnostic_of(first), notes=notes)
    message, hints = f"{name}: {verdict}", (repair,) if repair else ()
    return replace(diagnostic_of(first), message=message, notes=(first.message, *notes), hints=hints)


def _join_changes(group: Sequence[Change], clean: bool) -> Diagnostic:
    """The first change, with the messages of the others as notes."""
    first, *others = group
    notes = [*first.notes, *(text for c in others for text in (c.message, *c.notes))]
    lines = [line for note in dict.fromkeys(notes) for line in note.split("\n")]
    hints = tuple(f"{RESTATED}; {h}" if h == ACCEPT else h for h in first.hints if clean or h != ACCEPT)
    shown = lines if len(lines) <= _MAX_NOTE_LINES + 2 else [*lines[: _MAX_NOTE_LINES + 1], "..."]
    return replace(diagnostic_of(first), notes=tuple(shown), hints=hints)


def unfinished_diagnostic(name: str, outcomes: Sequence[CheckOutcome], place: Annotation) -> Diagnostic:
    """The error for the problems of the model ``name``, and its checks that have not passed."""
    notes = []
    for outcome in outcomes[:MAX_NAMED]:
        finding = outcome.finding
        parts = dict.fromkeys(filter(None, (finding.phrase, finding.coverage.stopped, outcome.obstacle)))
        notes.append(f"{outcome.check.name}: {'; '.join(parts)}")
    hints = list(dict.fromkeys(hint for outcome in outcomes for hint in outcome.finding.hints))
    cut = [o.finding for o in outcomes if o.finding.status is Status.TRUE_SO_FAR and not o.finding.failed]
    if any(finding.coverage.out_of_disk for finding in cut):
        hints.append("make room on the disk, and run the command again")
    elif cut:
        limit = "--memory" if any(finding.coverage.out_of_memory for finding in cut) else "--max-states"
        hints.append(
            f"raise {limit}, make the model smaller, or prove the checks with `verify infer --write`"
        )
    uncovered = [
        o.check.name
        for o in outcomes
        if o.check.kind not in _ABOUT_MODEL and (o.proof is None or o.proof.gap)
    ]
    message = f"the test of {name} is not finished"
    if uncovered:
        message += f", and no theorem covers {name_some(uncovered)}"
    return Diagnostic("unfinished", message, (place,), notes=tuple(notes), hints=tuple(hints))
