"""Both levels of the cache for a run: the outcomes of solvers, and the results of whole modules."""

from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from pathlib import Path
lazy from random import random

from msgspec import Struct
lazy from platformdirs import user_cache_path

from tlaverify.check.audit.citations import LINK
from tlaverify.check.session.selection.project import SelectedModule
from tlaverify.kernel.diagnostic import Diagnostic, warn_of
from tlaverify.kernel.structs import replace
from tlaverify.kernel.verdict import Cause, Omitted, Unknown, word
from tlaverify.solvers.schedule.cache import DISAGREES
from tlaverify.solvers.schedule.module_cache import ModuleCache
from tlaverify.solvers.schedule.options import Options
from tlaverify.solvers.schedule.record import Meanings, ModuleRecord, is_reproducible, position_of
from tlaverify.solvers.schedule.result import Result
from tlaverify.solvers.schedule.sqlite_cache import SqliteCache
lazy from tlaverify.check.session.modules.unchanged import theorem_keys
lazy from tlaverify.language.semantics.load import load_module
lazy from tlaverify.language.semantics.printing import show
lazy from tlaverify.obligations.generate import obligations_of
lazy from tlaverify.solvers.schedule.run import run


def user_cache_folder() -> Path:
    """The user's cache folder on this platform.  Raises RuntimeError if the user has no home folder."""
    return user_cache_path("tlaverify", appauthor=False, opinion=False)


class Caches(Struct, frozen=True):
    """Both levels of the cache for one run: the outcomes of solvers, and the results of whole modules.

    Both are stored in the same database.
    """

    outcomes: SqliteCache
    modules: ModuleCache

    def find(self, path: Path, roots: Sequence[Path]) -> ModuleRecord | None:
        """Return the cached record of a module, so that the module need not be parsed.

        Returns None if the record has an unknown verdict, because suggestions need the module's obligations.
        """
        record = self.modules.find(path, roots)
        if record is None:
            return None
        open_ = any(isinstance(r.verdict, Unknown) for rs in record.results.values() for r in rs)
        return None if open_ else record

    def keep(self, modules: Sequence[SelectedModule], results: Mapping[str, Result], finished: bool) -> None:
        """Store the results of a run: the time of each obligation, and the results of whole modules.

        finished  the run was not interrupted; only then were the modules checked for contradictory
                  assumptions.  A module that has contradictions is not stored, and is read again each time.
        """
        for module in modules:
            self._keep_figures(module, results)
            obligations = [o for theorem in module.known for o in theorem.obligations]
            if obligations:
                self.modules.keep_verdicts(module.path, obligations, results)
            if finished and not module.contradictions:
                self._keep_record(module, results)
        self.outcomes.close()

    def _keep_record(self, module: SelectedModule, results: Mapping[str, Result]) -> None:
        """Store the record of a module that was selected as a whole, or only read for others."""
        if module.program is None or (module.theorems and not module.whole):
            return
        record = replace(_record(module, results), keys=theorem_keys(module.program))
        if module.whole:
            everything = [results[name] for theorem in module.theorems for name in theorem.ids]
            self.modules.keep_whole(module.path, module.program.states, everything, results)
        elif before := self.modules.find_exactly(module.path, module.roots, module.program.states):
            statements = {**record.meanings.statements, **before.meanings.statements}
            record = replace(
                before,
                results={**record.results, **before.results},
                goals={**record.goals, **before.goals},
                meanings=replace(before.meanings, statements=statements),
                lemmas=before.lemmas.difference(record.premises) | record.lemmas,
                premises={**before.premises, **record.premises},
                searched={**before.searched, **record.searched},
            )
        self.modules.keep(module.path, module.roots, module.program.states, record)

    def expected(self, modules: Sequence[SelectedModule]) -> dict[str, float]:
        """The seconds that each obligation took in its last run, by id."""
        return {**self.modules.seconds(module.path) for module in modules if module.record is None}

    def _keep_figures(self, module: SelectedModule, results: Mapping[str, Result]) -> None:
        names = [name for theorem in module.known for name in theorem.ids]
        took = {
            name: round(results[name].encode_seconds + results[name].solver_seconds, 4)
            for name in names
            if module.record is None and not any(a.cached for a in results[name].attempts)
        }
        if any(took.values()):
            self.modules.keep_seconds(module.path, took)


def _record(module: SelectedModule, results: Mapping[str, Result]) -> ModuleRecord:
    checked = (t for t in module.known if not t.left_out)
    groups = {t.outline.id: tuple(_without_link(results[name]) for name in t.ids) for t in checked}
    goals = {
        o.id: show(o.goal, names=o.names)
        for t in module.known
        for o in t.obligations
        if not results[o.id].proved
    }
    return ModuleRecord(
        name=module.name,
        outlines=module.outlines,
        results=groups,
        diagnostics=module.warnings,
        goals=goals,
        files=module.files,
        whole=module.whole,
        lemmas=module.lemmas,
        meanings=_select_meanings(module),
        premises=module.premises,
        searched=module.searched,
    )


def _select_meanings(module: SelectedModule) -> Meanings:
    """The meanings, with the statements of only the module's own theorems and those that it cites."""
    places = [outline.place for outline in module.outlines]
    places += (cited.place for theorem in module.known for cited in theorem.rests_on)
    every = module.meanings.statements
    return replace(module.meanings, statements={p: every[p] for p in map(position_of, places) if p in every})


def _without_link(result: Result) -> Result:
    """A link depends on files that the record's key does not cover, so each run makes it again."""
    if result.kind == LINK:
        return replace(result, kind="goal", verdict=Omitted(), attempts=(), rests_on=())
    return result


def open_caches(
    folder: Path | None, options: Options, warn: Callable[[Iterable[Diagnostic]], None]
) -> Caches | None:
    """Open the caches for runs with ``options``.  ``warn`` gets the problems of the cache on disk.

    A damaged cache is replaced by a new one.
    folder  the cache's folder; None for the user's cache folder.  The result is None if there is none.
    """
    try:
        cache = SqliteCache(folder or user_cache_folder())
    except RuntimeError:  # no home folder
        return None
    cache.open()
    warn(warn_of("cache", text) for text in cache.warnings)
    return Caches(cache, ModuleCache(cache, options))


def recheck_modules(modules: Sequence[SelectedModule], options: Options, caches: Caches) -> list[Diagnostic]:
    """Prove a random share of the results in module records again (``--recheck``).

    The solvers are called for all of that share, so that both levels of the cache are checked.
    Returns an error for each contradiction.  A result that is cut short now (timeout, memory limit) is no
    contradiction.
    """
    out: list[Diagnostic] = []
    recheck_all = replace(options, fail_fast=False, recheck=1.0, hints=False)
    for module in modules:
        kept = {
            r.id: r for t in module.known for r in t.results if r.kind != LINK and random() < options.recheck
        }
        again = _proved_again(module, kept, recheck_all, caches) if kept else {}
        out += disagreements(again.values(), caches)
        for name, before in kept.items():
            now = again.get(name)
            if now is None or (is_reproducible(now) and word(now.verdict) != word(before.verdict)):
                current = "there is no such obligation" if now is None else f"it is {word(now.verdict)} now"
                message = f"{DISAGREES}: the module's record says {word(before.verdict)}, {current}"
                out.append(_disagreement(before, message, caches))
    return out


def _proved_again(
    module: SelectedModule, names: Collection[str], options: Options, caches: Caches
) -> dict[str, Result]:
    program = load_module(module.path, module.roots)
    made = [o for group in obligations_of(program.main, program) for o in group.obligations]
    return {r.id: r for r in run([o for o in made if o.id in names], options, cache=caches.outcomes).results}


def disagreements(results: Iterable[Result], caches: Caches) -> list[Diagnostic]:
    """An error for each cached outcome that the solver contradicts when it is asked again (``--recheck``)."""
    return [
        _disagreement(result, attempt.note, caches)
        for result in results
        for attempt in result.attempts
        if attempt.cause is Cause.DISAGREES
    ]


def _disagreement(result: Result, note: str, caches: Caches) -> Diagnostic:
    return Diagnostic(
        "cache",
        f"{result.id}: {note}",
        notes=("other cached results in this run may be wrong, too",),
        hints=(f"remove {caches.outcomes.folder}, and run again with --no-cache",),
    )
