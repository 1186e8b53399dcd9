"""Find out which action needs each lemma.

The search knows most reasons from its counterexamples.  For the others, the prover tries a cell that assumes
the lemma without it, one action at a time.
"""

from collections.abc import Iterator
from functools import partial
from typing import Final

from tlaverify.check.proofs.comments import Comment
from tlaverify.induction.graph.cells import CellProof
from tlaverify.induction.graph.graph import Role
from tlaverify.induction.graph.outline import Outline
from tlaverify.induction.graph.trials import CellTrials
from tlaverify.induction.graph.written import WrittenGraph
from tlaverify.induction.problem.dependencies import get_dependencies
from tlaverify.kernel.structs import replace
from tlaverify.search.shortening.steps import check_edits

_MAX_TRIALS: Final = 30
"""Each trial reads the module again.  The comments of further lemmas name no action."""


def explain_lemmas(graph: WrittenGraph, outline: Outline, trials: CellTrials) -> None:
    """Complete ``graph.reasons``, and give each lemma a comment."""
    search = _ActionSearch(graph, outline, trials)
    targets = [*graph.select(Role.GOAL, Role.TYPES), *graph.select(Role.STEP_GOAL)]
    explained = set(targets)
    for with_prover in (False, True):  # the known reasons cost nothing
        for index, target in enumerate(targets):  # grows during the iteration
            cell = graph.rows[target].consecution
            for lemma in cell.dependencies:
                # Two comments that only point at each other would explain nothing.
                if lemma in explained or lemma in targets[:index] or lemma not in graph.rows:
                    continue
                if (lemma, target) not in graph.reasons and not with_prover:
                    continue
                action = graph.reasons.get((lemma, target)) or search.find(lemma, cell)
                _note_reason(graph, lemma, target, action)
                if lemma not in targets:
                    targets.append(lemma)
                if action or cell.is_consequence:
                    explained.add(lemma)


def _note_reason(graph: WrittenGraph, lemma: str, target: str, action: str) -> None:
    row = graph.rows[lemma]
    if not action:
        row.comment = row.comment or Comment.IMPLIES.format(target)
        return
    graph.reasons[lemma, target] = action
    form = Comment.SATISFIES if graph.rows[target].role is Role.STEP_GOAL else Comment.PRESERVES
    row.comment = form.format(action.partition("(")[0], target)


class _ActionSearch:
    def __init__(self, graph: WrittenGraph, outline: Outline, trials: CellTrials) -> None:
        self._graph, self._outline, self._trials = graph, outline, trials
        self._trials_left = _MAX_TRIALS
        self._too_hard: Final[set[str]] = set()

    def find(self, lemma: str, cell: CellProof) -> str:
        """An action for which the cell needs the lemma; empty if none is found."""
        if not self._trials_left or cell.conjunct in self._too_hard or not self._graph.rows[lemma].definition:
            return ""
        self._trials_left -= 1
        check = partial(check_edits, self._graph, self._outline, self._trials)
        cases = [(action, case) for action, case in self._split(cell) if lemma in case.premises]
        results = check([case.rename({lemma: ""}) for _, case in cases])
        for (action, case), proved in zip(cases, results, strict=True):
            if proved:
                continue
            # The failure is the lemma's fault only if the case is easy with it.
            if all(check([case])):
                return action
            self._too_hard.add(cell.conjunct)
            break
        return ""

    def _split(self, cell: CellProof) -> Iterator[tuple[str, CellProof]]:
        """The name and the cell of each action that may break the conjunct."""
        if cell.is_consequence or not (cell.is_leaf or cell.cases):
            return
        system, row = self._graph.system, self._graph.rows[cell.conjunct]
        read = system.find_variables(row.formula)
        cases = cell.cases or [replace(cell, action=text) for text in self._outline.system.actions]
        for action, case in zip(system.actions, cases, strict=True):
            assigned = get_dependencies(system).assigned[action.closed]
            if row.role is Role.STEP_GOAL or not assigned or not assigned.isdisjoint(read):
                yield action.name, case
