r"""Cite lemmas about cardinalities that tlapm can instantiate.

Before: ``BY ReadersFinite``
After:  ``BY ReadersFinite, EqualSizes, SubsetSizes``

Our encodings compare the sets that a step counts. tlapm does not, and it applies a theorem about
``S \cup {x}`` only if that term occurs. The lemmas in ``laws/Counting.tla`` speak of elements instead.
"""

from typing import Final

from tlaverify.check.proofs.comments import Comment
from tlaverify.check.proofs.draft import ByProof
from tlaverify.induction.engine.effort import ALL_PASSES, FIRST_PASSES
from tlaverify.induction.graph.facts.laws import read_laws
from tlaverify.induction.graph.outline import Outline
from tlaverify.induction.graph.trials import CellTrials
from tlaverify.induction.graph.writer import replace_leaves, write_proof
from tlaverify.induction.graph.written import WrittenGraph
from tlaverify.induction.problem.finiteness import counts_state
from tlaverify.kernel.mentions import mentions_next, symbols_in
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Term, conjunction

_MAX_FAILURES: Final = 2
"""After this many steps have failed with the whole portfolio, the others get only its first passes.

Each such failure takes seconds, and the proof is valid without the change.
"""


def cite_counting_lemmas(graph: WrittenGraph, outline: Outline, trials: CellTrials) -> None:
    """Change the steps of the inductions that count a set in the state, if they stay proved."""
    if not any(counts_state(row.formula, graph.system.definitions) for row in graph.rows.values()):
        return
    equal, subsets = _add_lemmas(graph, outline)
    old, new = {}, {}
    for obligation, leaf in trials.list_leaves(graph, outline):
        theorem = obligation.step.split("!")[1]
        if theorem not in outline.below and (proof := _cite_lemmas(obligation, leaf, equal, subsets)):
            old[obligation.step], new[obligation.step] = leaf, proof
    if not new:
        return
    warnings = _count_warnings(graph, outline, trials)
    replace_leaves(graph, outline, new, {})
    if _count_warnings(graph, outline, trials) > warnings:  # the library has a name of the user's, as Range
        replace_leaves(graph, outline, old, {})
        return
    changed = [obligation for obligation, _ in trials.list_leaves(graph, outline) if obligation.step in new]
    failures = 0
    for obligation, first in zip(changed, trials.run(changed, FIRST_PASSES), strict=True):
        if first.proved or (failures < _MAX_FAILURES and trials.prove_all([obligation], ALL_PASSES)):
            del old[obligation.step]
        else:
            failures += 1
    replace_leaves(graph, outline, old, {})


def _count_warnings(graph: WrittenGraph, outline: Outline, trials: CellTrials) -> int:
    return len(trials.read(write_proof(graph, outline, with_numbers=False).text()).warnings)


def _add_lemmas(graph: WrittenGraph, outline: Outline) -> list[str]:
    """Add the two lemmas, and return their names."""
    names = {name: outline.take_name(name) for name in ("EqualSizes", "SubsetSizes")}
    declared = {*outline.declared, *graph.rows, *outline.above, *outline.below}
    for old, new in names.items():
        outline.above[new] = replace(
            read_laws("Counting").copy_unit(old, names, declared), comment=Comment.COUNTING
        )
    # Our encodings know the basic facts, so no step may have cited this module yet.
    outline.libraries.update(
        dict.fromkeys((*names.values(), "FS_EmptySet", "FS_Interval"), ("FiniteSetTheorems",))
    )
    return list(names.values())


def _cite_lemmas(obligation: Obligation, leaf: ByProof, equal: str, subsets: str) -> ByProof | None:
    """None if the step counts no set in the state."""
    visible = {s: d for s, d in obligation.definitions.items() if s in obligation.visible}
    if not counts_state(obligation.goal, visible):
        return None
    kept = list(leaf.facts)
    stated = (h.statement for h in obligation.hypotheses if h.name in kept)
    whole = conjunction([obligation.goal, *(s for s in stated if isinstance(s, Term))])
    operators = {symbol.name for symbol in symbols_in(whole, visible)}
    if "IsFiniteSet" in operators:
        kept.append(subsets)
    elif ".." in operators:
        kept += ("FS_Interval", subsets)
    elif not mentions_next(obligation.goal, visible):
        kept.append("FS_EmptySet")
    return replace(leaf, facts=(*kept, equal))
