"""Repair a module of ``verify inductive --write`` by asking its question again.

The cache has the cells that an edit has not changed.  The result is the file that the command would write.
"""

from pathlib import Path

from tlaverify.check.proofs.digests import is_proof_file
from tlaverify.check.proofs.recipe import Recipe, is_from_table, read_digests, recipe_of
from tlaverify.check.session.caching import Caches
from tlaverify.check.session.usage import UsageProblem
from tlaverify.induction.graph.attempts import MOST_PASSES
from tlaverify.induction.question.subject import Question
from tlaverify.induction.table.options import InductiveOptions
from tlaverify.induction.table.table import InductionTable
from tlaverify.induction.table.written.proof_file import read_proof_file
from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.kernel.structs import replace
from tlaverify.language.syntax.source import source_of
from tlaverify.models.states.tlc.record import ModelRecord
from tlaverify.search.repair.protected import find_objection
from tlaverify.search.repair.workbench import Version, Workbench
lazy from tlaverify.induction.table.run import check_candidate


def fill_table_again(
    bench: Workbench, text: str, version: Version, caches: Caches | None
) -> InductionTable | None:
    """The table up to its first counterexample; None if the module has none, or needs no repair.

    text     the file as it is.
    version  the same after any renamings.
    """
    if not (is_proof_file(text) and is_from_table(text)):
        return None
    if version.text == text and not _has_failing_step(bench, version):
        return None
    try:
        question = read_question(bench.path, recipe_of(text))
        options = InductiveOptions(
            roots=question.list_roots(bench.roots),
            proof_file=bench.path,
            last_proof=text,
            on_proof=bench.learn,
            cache=caches,
            status=bench.status,
            wants_proof=True,
            fail_fast=True,
        )
        table = check_candidate(question, bench.prover, options, bench.workspace)
    except DiagnosticError, UsageProblem:  # the command may have a name that is gone
        return None
    if table.interrupted:
        raise KeyboardInterrupt
    return table


def _has_failing_step(bench: Workbench, version: Version) -> bool:
    """The small steps come first, as a new action breaks only a QED."""
    steps = sorted(version.obligations, key=lambda obligation: len(obligation.visible))
    suspects = ([step] for step in steps if not bench.prove_quickly([step])[0])
    return not all(bench.trials.check(step, MOST_PASSES)[0].proved for step in suspects)


def take_proof(
    bench: Workbench, text: str, baseline: Version, protected: frozenset[str], table: InductionTable
) -> Version | None:
    """The table's proof, if it changes nothing but generated proofs of the file ``text``."""
    if (new := table.proof) is None or recipe_of(new).words != recipe_of(text).words:
        return None
    if read_digests(new) == read_digests(text):
        return None
    old_file, new_file = (read_proof_file(source_of(bench.path, one)) for one in (text, new))
    if new_file.tail != old_file.tail:  # the user has edited a generated part
        return None
    version = bench.read(new, [f"the table has proved {table.candidate.title} again"])
    if find_objection(baseline, version, protected):
        return None
    return replace(version, changes=(*baseline.changes, *version.changes))


def read_question(proof: Path, recipe: Recipe) -> Question:
    """The question of the command that has written the file ``proof``."""

    def read_flag(flag: str) -> str:
        return "".join(recipe.values(flag)[:1])

    folder, configuration = proof.parent, read_flag("--config")
    return Question(
        folder / "".join(recipe.words[2:3]),
        recipe.values("--invariant"),
        read_flag("--spec"),
        assumed=recipe.values("--assume"),
        configuration=folder / configuration if configuration else None,
        lemmas=recipe.values("--lemma"),
        overrides=ModelRecord(
            deadlock=False if "--no-deadlock" in recipe.words else None,
            constants=recipe.values("--set"),
            init=read_flag("--init"),
            next=read_flag("--next"),
            cinit=read_flag("--cinit"),
        ),
    )
