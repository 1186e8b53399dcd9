"""Create the ledger of a module from the results of a run."""

import re
from collections.abc import Collection, Iterable, Iterator, Mapping
from pathlib import Path
from typing import Final

from tlaverify.check.audit.dependencies import Dependencies
from tlaverify.check.ledger.compare import rename_id
from tlaverify.check.ledger.files import LedgerProblem, ledger_file, read_ledger
from tlaverify.check.ledger.model import (
    PHRASES,
    AssumptionRecord,
    DefinitionPiece,
    DefinitionRecord,
    Ledger,
    ObligationLine,
    Recorded,
    TheoremLine,
)
from tlaverify.check.ledger.pieces import cut_definition, join_digests
from tlaverify.check.proofs.digests import find_generated
from tlaverify.check.session.outcome.results import ModuleRun, rank, reason
from tlaverify.check.session.outcome.transcribe import checked
from tlaverify.kernel.sequent import Obligation, Place
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Symbol, free_name
from tlaverify.kernel.verdict import Proved, text_digest, word
from tlaverify.language.semantics.files import named_path
from tlaverify.language.semantics.load import library_modules
from tlaverify.language.semantics.meaning import (
    definition_digest,
    obligation_digest,
    reached,
    statement_digest,
)
from tlaverify.language.semantics.program import AssumedUnit, DefinedUnit, ModuleInfo, Program
from tlaverify.language.syntax.blank import blank
from tlaverify.solvers.schedule.result import Confirmation, Result

RECORDED_KINDS: Final = ("assume", "axiom", "trusted-library", "omitted", "unproved", "unchecked", "link")
"""The kinds in a ledger's ``rests_on``; "unproved" is replaced by its state.  The use of the temporal
decision procedure is recorded with the obligations."""


def record(
    run: ModuleRun, info: ModuleInfo, program: Program, obligations: Mapping[str, Obligation], folder: Path
) -> Recorded:
    """The ledger of one module of a run.

    obligations  the module's obligations by id.
    folder       the folder of the ledger.

    Raises ValueError if the module's file has no path relative to ``folder``.
    """
    # a nested or appended module has definitions that the main module does not know
    lookup = {s: d for module in reversed(info.in_file) for s, d in module.definitions.items()}.get
    units = {f"{module.name}!{unit.id}": unit for module in info.in_file for unit in module.theorems}
    digests = {r.id: obligation_digest(obligations[r.id]) for t in run.theorems for r in t.results}
    names = _stable_names(run, info, digests)
    roles = _roles(info)
    places: dict[str, Place] = {}
    reasons: dict[str, str] = {}
    reaches: dict[str, tuple[str, ...]] = {}
    chains: dict[tuple[str, str], tuple[str, ...]] = {}
    theorems: list[TheoremLine] = []
    lines: list[ObligationLine] = []
    for theorem in run.theorems:
        own = theorem.outline.id
        name = names[own]
        places[name] = theorem.outline.head
        unit = units.get(own)
        if unit is not None:
            reaches[name] = tuple(_qualify_name(s) for s in reached(unit.statement, lookup))
        rests = []
        for kind, support, chain in _rests_on(own, theorem.dependencies):
            rest = f"{kind} {rename_id(support, names)}"
            rests.append(rest)
            chains[name, rest] = tuple(rename_id(c, names) for c in chain)
        statement = "" if unit is None else statement_digest(unit.statement, lookup)
        rests.sort(key=natural)
        theorems.append(
            TheoremLine(
                name,
                statement,
                theorem.verdict,
                tuple(rests),
                role=roles.get(own, ""),
                doubts=PHRASES.join(theorem.judgement.doubts),
                bounds=PHRASES.join(theorem.judgement.bounds),
            )
        )
        for result in theorem.results:
            line = _line(rename_id(result.id, names), digests[result.id], result)
            lines.append(line)
            places[line.step] = result.place
            second = result.confirmation
            why = reason(result.verdict) or ("" if second is None else second.reason)
            reasons[line.step] = "\n".join((why, *checked(theorem.outline, result).counterexample))
    stated = record_specification(info, program, relative_path(Path(run.path), folder))
    ledger = replace(
        stated.ledger,
        theorems=tuple(sorted(theorems, key=lambda t: natural(t.theorem))),
        obligations=tuple(sorted(lines, key=lambda o: natural(o.step))),
    )
    return Recorded(ledger, {**places, **stated.places}, reasons, reaches, chains, pieces=stated.pieces)


def record_specification(info: ModuleInfo, program: Program, path: str = "") -> Recorded:
    """A ledger that has only the module's assumptions and definitions, with their places."""
    assumptions, definitions = _record_assumptions(info, program), _record_definitions(info, program)
    places = {stated.assumption: place for stated, place in assumptions.items()}
    places.update((name, place) for name, (_, place) in definitions.items())
    pieces = _cut_definitions({name: place for name, (_, place) in definitions.items()}, program)
    listed = (replace(d, pieces=join_digests(pieces.get(d.definition, ()))) for d, _ in definitions.values())
    ledger = Ledger(
        info.name,
        path,
        tuple(sorted(assumptions, key=lambda a: natural(a.assumption))),
        tuple(sorted(listed, key=lambda d: natural(d.definition))),
    )
    return Recorded(ledger, places, pieces=pieces)


def _cut_definitions(places: Mapping[str, Place], program: Program) -> dict[str, tuple[DefinitionPiece, ...]]:
    paths = {place.path for place in places.values()}
    sources = (m.source for m in program.modules.values() if m.source.path in paths)
    # The source of a module that follows another in its file begins with empty lines.
    texts = [blank(source, []) for source in dict.fromkeys(sources)]
    found = ((n, cut_definition(t, p)) for n, p in places.items() for t in texts if t.source.path == p.path)
    return {name: pieces for name, pieces in found if pieces}


def _roles(info: ModuleInfo) -> dict[str, str]:
    """The roles of the generated theorems, by id.  A person's theorem has none."""
    generated = find_generated(info.node, info.source.text)
    return {f"{info.name}!{n}": "auxiliary" if n in generated.cited else "generated" for n in generated.names}


def relative_path(file: Path, folder: Path) -> str:
    """The path of ``file`` relative to ``folder``, with forward slashes.  Raises ValueError if impossible."""
    return named_path(file).relative_to(folder.resolve(), walk_up=True).as_posix()


def natural(text: str) -> tuple[tuple[int, int | str], ...]:
    """A sort key that compares numbers by value: ``<2>10`` comes after ``<2>9``."""
    return tuple((0, int(p)) if p.isdecimal() else (1, p) for p in re.split(r"(\d+)", text) if p)


def _line(name: str, digest: str, result: Result) -> ObligationLine:
    """The solver is recorded for proved obligations only: which others were tried depends on budgets."""
    verdict = result.verdict
    by = (verdict.encoding, verdict.solver, verdict.version) if isinstance(verdict, Proved) else ("", "", "")
    second = "" if result.confirmation is None else _format_confirmation(result.confirmation)
    return ObligationLine(name, digest, word(verdict), *by, confirmed=second)


def _format_confirmation(confirmation: Confirmation) -> str:
    if confirmation.alike and not confirmation.reason and not confirmation.solver:
        return "needs none"
    encoding = confirmation.encoding or ("one text" if confirmation.alike else "no encoding")
    return f"{confirmation.solver or 'no solver'}, {encoding}"


def _rests_on(theorem: str, dependencies: Dependencies) -> Iterator[tuple[str, str, tuple[str, ...]]]:
    """The kind, name and chain of each dependency that the ledger lists for a theorem.

    Unproved steps of other theorems are combined: the ledger lists their theorem with its worst state.
    Unproved steps of the theorem itself have entries of their own.
    """
    open_: dict[str, tuple[str, tuple[str, ...]]] = {}
    for support in dependencies.named(RECORDED_KINDS):
        if support.kind not in ("omitted", "unproved"):
            yield support.kind, support.name, support.chain
        elif support.chain[-1] != theorem:
            state, other = support.state or support.kind, support.chain[-1]
            if other not in open_ or rank(state) > rank(open_[other][0]):
                open_[other] = state, support.chain
    for other, (state, chain) in open_.items():
        yield state, other, chain


def name_theorems(info: ModuleInfo) -> dict[str, str]:
    """The names that a ledger gives to the theorems of a file, by id.

    An unnamed theorem is identified by its statement as it is written, ``Module!unnamed 1a2b3c4d``.  So it
    keeps its name if a comment is added above it, or if a definition changes.
    """
    names: dict[str, str] = {}
    for module in info.in_file:
        for unit in module.theorems:
            name = unit.name or f"unnamed {statement_digest(unit.statement, lambda _: None)[:8]}"
            names[f"{module.name}!{unit.id}"] = _make_unique_name(f"{module.name}!{name}", names.values())
    return names


def find_proved_lines(info: ModuleInfo, ledgers: Iterable[Ledger]) -> dict[str, TheoremLine]:
    """The entries of the file's theorems that the ledgers list as proved, by id."""
    lines = {t.theorem: t for ledger in ledgers for t in ledger.theorems if t.verdict == "proved"}
    return {own: lines[name] for own, name in name_theorems(info).items() if name in lines}


def _stable_names(run: ModuleRun, info: ModuleInfo, digests: Mapping[str, str]) -> dict[str, str]:
    """Like ``name_theorems``, but a USE outside the proofs gets a name, too."""
    names = name_theorems(info)
    for theorem in (theorem for theorem in run.theorems if theorem.outline.id not in names):
        own = theorem.outline.id
        digest = text_digest(" ".join(digests[r.id] for r in theorem.results))
        names[own] = _make_unique_name(f"{own.partition('!')[0]}!USE {digest[:8]}", names.values())
    return names


def _make_unique_name(wanted: str, taken: Collection[str]) -> str:
    """``wanted``, or ``wanted-2`` and so on if it is taken."""
    return free_name(wanted, lambda n: n in taken, "-", first=2)


def _own_and_extended(info: ModuleInfo, program: Program) -> Iterator[ModuleInfo]:
    """The module, its appended modules and the modules that they extend, without the package library."""
    own = {top.name: top for top in (info, *info.appended)}
    extended = {name: program.modules.get(name) for top in own.values() for name in top.all_extends}
    return (module for module in (extended | own).values() if module is not None and not module.library)


def _record_assumptions(info: ModuleInfo, program: Program) -> dict[AssumptionRecord, Place]:
    """The assumptions of a module and of those that it extends, with their places."""
    lookup = {s: d for module in reversed(info.in_file) for s, d in module.definitions.items()}.get
    found: dict[AssumptionRecord, Place] = {}
    for module in _own_and_extended(info, program):
        for stated in (u for inner in module.with_nested for u in inner.units if isinstance(u, AssumedUnit)):
            digest, taken = statement_digest(stated.statement, lookup), {a.assumption for a in found}
            name = _make_unique_name(f"{module.name}!{stated.name or f'unnamed {digest[:8]}'}", taken)
            found[AssumptionRecord(name, stated.keyword, digest)] = stated.place
    return found


def _record_definitions(info: ModuleInfo, program: Program) -> dict[str, tuple[DefinitionRecord, Place]]:
    """The definitions of a module, of those that it extends and of their instances, by their ledger names."""
    units = (unit for module in _own_and_extended(info, program) for unit in module.units)
    placed = [(unit.definition, unit.place) for unit in units if isinstance(unit, DefinedUnit)]
    written, library = {definition.symbol for definition, _ in placed}, library_modules()
    # An edit of an instantiated module, or of a substitution, changes only these.  Named facts have no place.
    for symbol, definition in info.definitions.items():
        if definition.place and symbol not in written and symbol.scope not in library:
            placed.append((definition, definition.place))
    records: dict[str, tuple[DefinitionRecord, Place]] = {}
    for definition, place in placed:
        name = _make_unique_name(_qualify_name(definition.symbol), records)
        records[name] = DefinitionRecord(name, definition_digest(definition)), place
    return records


def _qualify_name(symbol: Symbol) -> str:
    return f"{symbol.scope}!{symbol.name}" if symbol.scope else symbol.name


def find_ledger(folder: Path, module: str, file: Path) -> Ledger | None:
    """The ledger in ``folder`` for the module with this name and file; None if it has no readable one."""
    try:
        return read_ledger(ledger_file(folder, module, relative_path(file, folder)), Ledger)
    except LedgerProblem, ValueError, PermissionError:
        return None
