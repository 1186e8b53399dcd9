"""Check whether the presuppositions of an open module's theorems are consistent (``vacuity.consistency``)."""

from collections.abc import Mapping, Sequence

from tlaverify.check.session.caching import Caches
from tlaverify.check.session.modules.snapshot import Snapshot
from tlaverify.check.session.prove import Prover
from tlaverify.check.session.selection.cited import list_assumed
from tlaverify.check.session.selection.project import SelectedModule
from tlaverify.check.session.vacuity.contexts import with_consistency
from tlaverify.kernel.sequent import Cited
from tlaverify.kernel.structs import replace
from tlaverify.solvers.schedule.module_cache import ModuleCache
from tlaverify.solvers.schedule.result import Result
from tlaverify.solvers.schedule.sqlite_cache import SqliteCache

Contradictions = dict[tuple[str, ...], tuple[Cited, ...]]
"""For each theorem, by the digests of its obligations: the presuppositions that imply FALSE."""


def find_contradictions(
    module: SelectedModule,
    cited: Sequence[SelectedModule],
    known: Mapping[str, Result],
    results: Sequence[Result],
    prover: Prover,
) -> Contradictions:
    """Find contradictions in the presuppositions of the proved theorems.

    module   the whole module, as from ``reading.whole_module``.
    cited    the modules whose theorems it cites.
    known    all results, by digest.
    results  the new results.
    """
    snapshot = module.snapshot
    assert snapshot is not None
    proved = {
        t.id
        for t in snapshot.theorems.values()
        if all((result := known.get(digest)) is not None and result.proved for digest in t.digests)
    }
    assumed = list_assumed([*cited, module])
    module = replace(module, theorems=tuple(t for t in module.theorems if t.outline.id in proved))
    caches = None
    if isinstance(prover.cache, SqliteCache):
        caches = Caches(prover.cache, ModuleCache(prover.cache, prover.options))
    (module,) = with_consistency([module], assumed, results, prover.options, prover.pool, caches=caches)
    # An edit of a lemma's proof can end a contradiction, although the theorem's digests stay the same.
    return by_digests(snapshot, {**dict.fromkeys(proved, ()), **module.contradictions})


def by_digests(snapshot: Snapshot, found: Mapping[str, tuple[Cited, ...]]) -> Contradictions:
    return {snapshot.theorems[name].digests: facts for name, facts in found.items()}
