"""Keep the result for each theorem's premise, for later runs and for the editor."""

from collections.abc import Mapping
from contextlib import suppress
from pathlib import Path
from typing import Final

from msgspec import Struct, to_builtins

from tlaverify.check.session.selection.cited import Assumed
from tlaverify.check.session.selection.project import SelectedModule
from tlaverify.kernel.premise import PremiseFindings
from tlaverify.kernel.sequent import Cited
from tlaverify.kernel.verdict import text_digest
from tlaverify.solvers.schedule.module_cache import ModuleCache
from tlaverify.solvers.schedule.record import position_of
from tlaverify.solvers.schedule.stored import structure

_KIND: Final = "premises"


class ExaminedPremise(Struct, frozen=True):
    """The result for one theorem.

    blamed    if there is evidence, the facts or the specification, as reports name them.
    is_lemma  whether the theorem's own premise was left out (``vacuity.lemmas``).
    """

    findings: PremiseFindings
    blamed: tuple[Cited, ...] = ()
    is_lemma: bool = False


def digest_premises(module: SelectedModule, assumed: Assumed) -> dict[str, str]:
    """By a theorem's id, a digest of its meaning, of all assumptions, and of those that it rests on."""
    meanings = module.meanings
    every = text_digest(" ".join(sorted(meanings.assumptions.values())))
    digests = {}
    for theorem in module.known:
        name = theorem.outline.id
        statement = meanings.statements.get(position_of(theorem.outline.place), name)
        digests[name] = text_digest(" ".join([statement, every, *sorted(assumed[module.path].get(name, ()))]))
    return digests


def recall_premises(
    memory: ModuleCache, path: Path, digests: Mapping[str, str]
) -> dict[str, ExaminedPremise]:
    """The stored results, by a theorem's id.  A theorem that is missing was not examined."""
    found = {}
    for name, stored in zip(digests, memory.recall_keys(_KIND, path, digests.values()), strict=True):
        with suppress(ValueError):
            found[name] = structure(stored, ExaminedPremise)
    return found


def remember_premises(memory: ModuleCache, path: Path, results: Mapping[str, ExaminedPremise]) -> None:
    """Store the results, which are given by the digests of ``digest_premises``."""
    if results:
        memory.remember_keys(_KIND, path, ((key, to_builtins(found)) for key, found in results.items()))
