"""Examine the premises of an open module's proved theorems (``session.vacuity``)."""

from collections.abc import Iterator, Mapping, Sequence

from tlaverify.check.session.prove import Prover
from tlaverify.check.session.selection.cited import list_assumed
from tlaverify.check.session.vacuity.contexts import VacuityRun
from tlaverify.check.session.vacuity.memory import ExaminedPremise
from tlaverify.frontends.lsp.reading import ReadText, whole_module
from tlaverify.kernel.structs import replace
from tlaverify.solvers.schedule.module_cache import ModuleCache
from tlaverify.solvers.schedule.result import Result
from tlaverify.solvers.schedule.sqlite_cache import SqliteCache


def examine_proved(
    reading: ReadText, known: Mapping[str, Result], prover: Prover
) -> dict[str, ExaminedPremise]:
    """The results for the proved theorems, by the digests in ``reading.premises``.  Raises KeyboardInterrupt.

    known  all results, by digest.
    """
    whole = whole_module(reading.snapshot)
    results = dict(_list_proved(reading, known))
    module = replace(whole, theorems=tuple(t for t in whole.theorems if t.outline.id in results))
    memory = ModuleCache(prover.cache, prover.options) if isinstance(prover.cache, SqliteCache) else None
    assumed = list_assumed([*reading.cited, whole])
    every = [result for own in results.values() for result in own]
    module = VacuityRun([module], assumed, every, prover.options, prover.pool, memory=memory).examine(module)
    return {
        reading.premises[name]: ExaminedPremise(
            found, module.contradictions.get(name, ()), name in module.lemmas
        )
        for name, found in module.premises.items()
    }


def _list_proved(reading: ReadText, known: Mapping[str, Result]) -> Iterator[tuple[str, Sequence[Result]]]:
    """The theorems whose own steps are proved, with the results under the present ids."""
    for name, theorem in reading.snapshot.theorems.items():
        results = []
        for obligation, digest in zip(theorem.obligations, theorem.digests, strict=True):
            first = reading.renamed[digest][0] if digest in reading.renamed else digest
            found = known.get(digest) or known.get(first)
            if found is not None and found.proved:
                results.append(
                    replace(found, id=obligation.id, step=obligation.step, rests_on=obligation.rests_on)
                )
        if results and len(results) == len(theorem.obligations):
            yield name, results
