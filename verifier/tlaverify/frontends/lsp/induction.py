"""The command that checks whether a definition is an inductive invariant, and shows its table."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from pathlib import Path
from typing import Final

from tlaverify.check.session.prove import Cancellation, Prover
from tlaverify.frontends.lsp.invariants import Surroundings
from tlaverify.frontends.lsp.proposals import EditProposal, NothingFound
from tlaverify.frontends.lsp.state import ModuleState
from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.kernel.term import ref
from tlaverify.language.semantics.scope import Defined
from tlaverify.language.syntax import ast
from tlaverify.models.systems.read import read_system

_WIDTH: Final = 100


def candidates_at(state: ModuleState, line: int) -> Iterator[tuple[str, ...]]:
    """The state predicate that is defined at a line (from 1); then also with the types, if it lacks them."""
    if state.snapshot is None or state.snapshot.program is None:
        return
    module = state.snapshot.program.main
    units = (u for u in module.node.units if isinstance(u, ast.OpDef))
    name = next((u.name for u in units if u.span.line <= line <= u.span.end_line), "")
    if not isinstance(entry := module.exports.get(name), Defined):
        return
    from tlaverify.induction.problem.types import extract_typing, find_typing
    from tlaverify.induction.question.subject import list_state_predicates

    if name in list_state_predicates(module):
        yield (name,)
        with suppress(DiagnosticError):
            system = read_system(module)
            types, own = find_typing(system), extract_typing(system, ref(entry.definition.symbol), name)
            if types is not None and types.name and (own is None or types.types.keys() - own.types.keys()):
                yield types.name, name


def induction_table(
    state: ModuleState, invariants: Sequence[str], around: Surroundings, cache: Path | None
) -> EditProposal:
    """A proposal without an edit. It shows the table of ``verify inductive``, as text and as a page."""

    def work(prover: Prover, token: Cancellation, on_progress: Callable[[str], None]) -> str:
        from tlaverify import api
        from tlaverify.report.inductive.page import table_page
        from tlaverify.report.inductive.text import next_step_lines, table_text
        from tlaverify.report.inductive.words import summary

        module, job = around.job(state, prover, token, on_progress)
        result = api.inductive(module, invariants, cache=cache, job=job)
        if (table := result.table) is None:
            raise NothingFound("\n".join(d.message for d in result.diagnostics) or "the check was stopped")
        warnings = (f"{d.severity}: {d.message}" for d in result.diagnostics)
        lines = (*warnings, *table_text(table, _WIDTH, verbose=True), *next_step_lines(table, _WIDTH), "")
        raise NothingFound(summary(table), "\n".join(lines), table_page(table, result.diagnostics), "table")

    return EditProposal("Invariant checked", work)
