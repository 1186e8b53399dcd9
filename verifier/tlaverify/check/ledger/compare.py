"""Compare a run with the ledger, and decide which differences are regressions."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Final

from msgspec import Struct

from tlaverify.check.ledger.model import PHRASES, Ledger, ModelLedger, ObligationLine, Recorded
from tlaverify.check.ledger.pieces import mark_changes
from tlaverify.kernel.diagnostic import Annotation
from tlaverify.kernel.sequent import Place
from tlaverify.kernel.structs import replace
from tlaverify.kernel.words import plural
from tlaverify.obligations.step_outline import theorem_id

MAX_NAMED: Final = 6


class Change(Struct, frozen=True):
    """One difference between a run and the ledger.

    code    the diagnostic's code if ``verify ledger check`` fails because of it; empty if it is only
            reported.
    name    the theorem, step, assumption or module concerned.
    cause   the mark in a changed definition that the theorem's statement uses.
    """

    code: str
    name: str
    message: str
    notes: tuple[str, ...] = ()
    place: Place | None = None
    cause: Annotation | None = None
    hints: tuple[str, ...] = ()

    @property
    def fails(self) -> bool:
        """Whether ``verify ledger check`` fails for it."""
        return bool(self.code)

    @property
    def restated(self) -> bool:
        """Whether a theorem, an assumption or a model has a new meaning.

        That is not a regression: only a person can decide whether the change is intended.
        """
        return self.code in ("ledger-statement", "ledger-model")

    @property
    def regression(self) -> bool:
        """Whether the run is worse than the ledger."""
        return self.fails and not self.restated


def compare(old: Ledger, now: Recorded) -> list[Change]:
    """The changes from ``old`` to the results of a run: regressions first, then in the ledger's order.

    A regression is an assumption or a dependency that the ledger does not list, a theorem that is gone or no
    longer proved, a new doubt, an obligation that is no longer proved, or an unproved one that is not listed.
    A changed proof of the same theorem is not a regression.
    """
    words = _Comparison(_follow_unnamed(old, now.ledger), now)
    changes = [*words.assumptions(), *words.theorems(), *words.obligations()]
    changes += words.lost_theorems(changes)
    changes += words.doubts()
    return sorted(changes, key=lambda c: (not c.regression, not c.fails))


def _follow_unnamed(old: Ledger, new: Ledger) -> Ledger:
    """Rename each unnamed theorem whose text has changed while its meaning has not."""
    before, after = ({t.theorem: t for t in one.theorems if "!unnamed " in t.theorem} for one in (old, new))
    fresh = [line for name, line in after.items() if name not in before]
    names: dict[str, str] = {}
    for line in (line for name, line in before.items() if name not in after):
        if same := next((other for other in fresh if other.statement == line.statement), None):
            names[line.theorem] = same.theorem
            fresh.remove(same)

    def rename_support(rest: str) -> str:
        kind, _, name = rest.partition(" ")
        return f"{kind} {rename_id(name, names)}"

    theorems = tuple(
        replace(t, theorem=rename_id(t.theorem, names), rests_on=tuple(map(rename_support, t.rests_on)))
        for t in old.theorems
    )
    obligations = tuple(replace(o, step=rename_id(o.step, names)) for o in old.obligations)
    return replace(old, theorems=theorems, obligations=obligations)


def rename_id(name: str, names: Mapping[str, str]) -> str:
    """The id of a theorem, step or obligation, with the new name that ``names`` has for its theorem."""
    theorem = theorem_id(name)
    return names.get(theorem, theorem) + name.removeprefix(theorem)


def new_module(now: Recorded, others: Sequence[Ledger], modelled: Iterable[tuple[str, str]]) -> list[Change]:
    """The changes if the module has no ledger.

    Everything unproved is a regression, and a person must accept each assumption that no ledger knows.

    others    the ledgers of the other modules.
    modelled  the name and the digest of each assumption in the ledgers of TLC models.
    """
    ledger = now.ledger
    empty = Ledger(ledger.module, ledger.path)
    news = Change("", ledger.module, "the module has no ledger yet: verify ledger update writes one")
    words = _Comparison(empty, now)
    failing = [*words.open_steps(), *words.unconfirmed()]
    assumed = (
        Change("ledger-statement", name, f"new {keyword} {name}", (), now.places.get(name), hints=(ACCEPT,))
        for name, keyword in _unlisted_assumptions(ledger, others, modelled).items()
    )
    return [*failing, *words.lost_theorems(failing), *words.doubts(), *assumed, news]


def _unlisted_assumptions(
    ledger: Ledger, others: Sequence[Ledger], modelled: Iterable[tuple[str, str]]
) -> dict[str, str]:
    """The keyword of each assumption, also of an instantiated module, that no ledger lists."""
    listed = {*modelled, *((a.assumption, a.statement) for other in others for a in other.assumptions)}
    names = {a.assumption for one in (ledger, *others) for a in one.assumptions}
    names |= {rest.partition(" ")[2] for other in others for t in other.theorems for rest in t.rests_on}
    used = (rest.partition(" ") for theorem in ledger.theorems for rest in theorem.rests_on)
    return {
        **{a.assumption: a.keyword for a in ledger.assumptions if (a.assumption, a.statement) not in listed},
        **{name: kind.upper() for kind, _, name in used if kind in ("assume", "axiom") and name not in names},
    }


class _Comparison:
    def __init__(self, old: Ledger, now: Recorded) -> None:
        self.old: Final = old
        self.now: Final = now
        self.new: Final = now.ledger
        self._changed: Final = changed_definitions(old, now.ledger)

    def assumptions(self) -> Iterator[Change]:
        before = {a.assumption: a for a in self.old.assumptions}
        after = {a.assumption: a for a in self.new.assumptions}
        for name, stated in after.items():
            if name not in before:
                yield self._bad("ledger-assumption", name, f"new {stated.keyword} {name}")
            elif before[name].statement != stated.statement:
                message = f"{stated.keyword} {name} differs from its entry in the ledger"
                yield self._bad("ledger-statement", name, message, self._causes())
            elif before[name].keyword != stated.keyword:
                yield Change("", name, f"{name} is {stated.keyword} now, was {before[name].keyword}")
        for name, stated in before.items():
            if name not in after:
                yield Change("", name, f"{stated.keyword} {name} is gone")

    def theorems(self) -> Iterator[Change]:
        before = {t.theorem: t for t in self.old.theorems}
        after = {t.theorem: t for t in self.new.theorems}
        for name, line in before.items():
            if name in after:
                continue
            if line.role:  # the ledger of the model says whether its check is still covered
                message = f"the generated theorem {name} is gone"
                if line.role == "generated":
                    yield self._bad("ledger-statement", name, message)
                else:
                    yield Change("", name, message)
                continue
            fresh = (t for t in after.values() if t.theorem not in before)
            same = [t.theorem for t in fresh if t.statement == line.statement != ""]
            hint = (f"{same[0]} states the same: renamed?",) if same else ()
            yield self._bad("ledger-missing", name, f"theorem {name} is gone", hint)
        for name, line in after.items():
            listed = before.get(name)
            if listed is None:
                yield Change("", name, f"new theorem {name}: {line.verdict}")
                continue
            if listed.role == line.role == "auxiliary":  # the theorems that cite it say what counts
                if listed.statement != line.statement:
                    yield Change("", name, f"the auxiliary lemma {name} has changed")
                continue
            if listed.statement != line.statement:
                causes = self._causes(self.now.reaches.get(name, ()))
                notes = causes or ("its own statement changed",)
                message = f"theorem {name} differs from its entry in the ledger"
                yield self._bad("ledger-statement", name, message, notes)
            dependencies = {_without_state(rest) for rest in listed.rests_on}
            for rest in line.rests_on:
                if _without_state(rest) not in dependencies:
                    chain = self.now.chains.get((name, rest), ())
                    kind, _, what = rest.partition(" ")
                    through = " -> ".join([*chain, *([what] if what not in chain else [])])
                    known = kind == "trusted-library" or what in {a.assumption for a in self.old.assumptions}
                    repaired = known and listed.statement != line.statement  # a person must accept it anyway
                    yield self._bad(
                        "ledger-statement" if repaired else "ledger-assumption",
                        name,
                        f"theorem {name} now rests on {what} ({kind})",
                        (f"by way of {through}",),
                    )
            dependencies = {_without_state(rest) for rest in line.rests_on}
            for rest in listed.rests_on:
                if _without_state(rest) not in dependencies:
                    kind, _, what = rest.partition(" ")
                    yield Change("", name, f"theorem {name} no longer rests on {what} ({kind})")

    def lost_theorems(self, changes: Iterable[Change]) -> list[Change]:
        """Unproved theorems that the ledger lists as proved, or does not list.

        Theorems for which ``changes`` already has a regression are left out.
        """
        failing = {theorem_id(c.name) for c in changes if c.regression}
        before = {t.theorem: t.verdict for t in self.old.theorems}
        out = []
        for line in self.new.theorems:
            name, listed = line.theorem, before.get(line.theorem)
            if line.verdict == "proved" or name in failing or listed not in ("proved", None):
                continue
            code = "ledger-new" if listed is None else "ledger-unproved"
            how = "and no ledger lists it" if listed is None else "but the ledger lists it as proved"
            out.append(self._bad(code, name, f"theorem {name} is {line.verdict}, {how}"))
        return out

    def doubts(self) -> Iterator[Change]:
        """A proof that may be vacuous, or that is only about tiny sets, fails unless the ledger says so."""
        before = {t.theorem: t for t in self.old.theorems}
        for line in self.new.theorems:
            name = line.theorem
            listed = before.get(name)
            known = [*listed.doubts.split(PHRASES), *listed.bounds.split(PHRASES)] if listed else []
            for text, problem in (line.doubts, "may be vacuous"), (line.bounds, "is only about tiny sets"):
                if not (
                    new := tuple(phrase for phrase in text.split(PHRASES) if phrase and phrase not in known)
                ):
                    continue
                message = f"theorem {name} {problem}"
                if listed and self.old.format == 1:  # that format could not record it
                    yield Change("", name, message, new)
                else:
                    yield self._bad("ledger-doubt", name, f"{message}, and no ledger says so", new)

    def obligations(self) -> Iterator[Change]:
        before = {o.step: o for o in self.old.obligations}
        after = {o.step: o for o in self.new.obligations}
        for name, line in after.items():
            listed = before.get(name)
            if listed is not None:
                yield from self._obligation(listed, line)
        yield from self.open_steps()
        yield from self.unconfirmed()
        yield from _group_changes(
            "new and proved", (n for n, o in after.items() if n not in before and _is_proved(o))
        )
        yield from _group_changes("gone", (n for n in before if n not in after))
        yield from self._versions(before, after)

    def open_steps(self) -> Iterator[Change]:
        """Unproved obligations that the ledger does not list."""
        listed = {o.step for o in self.old.obligations}
        for line in self.new.obligations:
            if line.step not in listed and not _is_proved(line):
                message = f"{line.step} is {line.verdict}, and no ledger lists it"
                yield self._bad("ledger-new", line.step, message, self._why(line.step))

    def unconfirmed(self) -> Iterator[Change]:
        """Proofs without the requested confirmation, unless the ledger lists them as unconfirmed."""
        before = {o.step: _find_missing_confirmations(o) for o in self.old.obligations}
        for line in self.new.obligations:
            missing = _find_missing_confirmations(line) - before.get(line.step, frozenset())
            if missing:
                by = " and ".join(sorted(missing)).replace("no ", "no other ")
                message = f"{line.step} is proved by {line.solver}, and {by} confirms it"
                yield self._bad("ledger-unconfirmed", line.step, message, self._why(line.step))

    def _obligation(self, listed: ObligationLine, line: ObligationLine) -> Iterator[Change]:
        name = line.step
        same = listed.statement == line.statement
        if _is_proved(listed) and not _is_proved(line):
            notes = [*self._why(name)]
            if same:
                notes.append("the obligation is the same as when the ledger was written")
                notes.append(f"it was proved by {listed.solver} {listed.version} on {listed.encoding}")
            else:
                notes.append("the obligation has changed since the ledger was written")
                notes.extend(self._causes(self._find_used_definitions(name)) or self._causes())
            state = "has an error" if line.verdict == "error" else f"is {line.verdict}"
            message = f"{name} {state}; the ledger lists it as proved"
            yield self._bad("ledger-unproved", name, message, tuple(notes))
        elif listed.verdict != line.verdict:
            yield Change("", name, f"{name} is {line.verdict}, was {listed.verdict}")
        elif not same:
            yield Change("", name, f"{name} is now a different obligation, and {line.verdict}")

    def _versions(
        self, before: dict[str, ObligationLine], after: dict[str, ObligationLine]
    ) -> Iterator[Change]:
        """Changes of the solver that proves an obligation: one line for each pair of solvers."""
        moved: dict[tuple[str, str], list[str]] = {}
        for name, line in after.items():
            listed = before.get(name)
            if listed is None or not _is_proved(listed) or not _is_proved(line):
                continue
            if _identify_tools(listed) != _identify_tools(line):
                moved.setdefault((_prover(listed), _prover(line)), []).append(name)
        for (was, now), names in moved.items():
            shown = f"{names[0]} is" if len(names) == 1 else f"{len(names)} obligations are"
            yield Change("", self.new.module, f"{shown} proved by {now}, was {was}")

    def _bad(self, code: str, name: str, message: str, notes: tuple[str, ...] = ()) -> Change:
        changed = [n for n in self._changed if n in self._find_used_definitions(name)]
        marks = mark_changes(changed, self.old.definitions, self.now.places, self.now.pieces)
        cause = next(iter(marks.values()), None)
        hints = (ACCEPT,) if code == "ledger-statement" else ()
        return Change(code, name, message, notes, place=self.now.places.get(name), cause=cause, hints=hints)

    def _find_used_definitions(self, name: str) -> tuple[str, ...]:
        """The definitions that the statement of a theorem uses; for a step, those of its theorem."""
        return self.now.reaches.get(theorem_id(name), ())

    def _why(self, name: str) -> tuple[str, ...]:
        reason = self.now.reasons.get(name, "")
        return (reason,) if reason else ()

    def _causes(self, among: Iterable[str] | None = None) -> tuple[str, ...]:
        """The changed definitions among those in ``among``."""
        names = self._changed if among is None else [n for n in self._changed if n in set(among)]
        if not names:
            return ()
        return (f"changed definitions: {name_some(names)}",)


def name_some(names: Sequence[str]) -> str:
    """The first names, and the number of the others."""
    more = f" and {len(names) - MAX_NAMED} more" if len(names) > MAX_NAMED else ""
    return ", ".join(names[:MAX_NAMED]) + more


def changed_definitions(old: Ledger | ModelLedger, new: Ledger | ModelLedger) -> list[str]:
    """The definitions whose text changed, the new ones, and those that are gone."""
    before = {d.definition: d.statement for d in old.definitions}
    after = {d.definition: d.statement for d in new.definitions}
    return [n for n in after if before.get(n) != after[n]] + [f"{n} (gone)" for n in before if n not in after]


ACCEPT: Final = "if that was intended, run `verify ledger update`"


def _without_state(rest: str) -> str:
    """A dependency without its state, because the state of an unproved theorem may depend on budgets."""
    kind, _, name = rest.partition(" ")
    return f"unproved {name}" if kind in ("refuted", "unknown", "error") else rest


def _is_proved(line: ObligationLine) -> bool:
    return line.verdict == "proved"


def _find_missing_confirmations(line: ObligationLine) -> frozenset[str]:
    """The parts of a requested confirmation that are missing."""
    return frozenset(part for part in line.confirmed.split(", ") if part in ("no solver", "no encoding"))


def _identify_tools(line: ObligationLine) -> tuple[str, str, str]:
    """The solver, its version, and the version of the encoder.

    Which encoding succeeds first depends on the hints and the cache, so it is no change of the project.
    """
    return line.solver, line.version, line.encoding.partition("/")[2]


def _prover(line: ObligationLine) -> str:
    return f"{line.solver} {line.version} on {line.encoding}"


def _group_changes(what: str, names: Iterable[str]) -> Iterator[Change]:
    """One line for many obligations with the same change."""
    affected = list(names)
    if affected:
        first = ", ".join(affected[:3]) + (" ..." if len(affected) > 3 else "")
        yield Change("", affected[0], f"{plural(len(affected), 'obligation')} {what}: {first}")
