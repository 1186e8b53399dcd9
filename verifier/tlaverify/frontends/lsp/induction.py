"""The command that checks whether a definition is an inductive invariant, and shows its table."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from pathlib import Path
from typing import Any, Final

from tlaverify.frontends.lsp.proposals import NothingFound, Search
from tlaverify.frontends.lsp.state import ModuleState
from tlaverify.induction.problem.types import extract_typing, find_typing
from tlaverify.induction.question.subject import list_state_predicates
from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.kernel.rewrite import conjuncts
from tlaverify.kernel.term import ref
from tlaverify.language.semantics.scope import Defined
from tlaverify.language.syntax import ast
from tlaverify.language.syntax.source import read_source
from tlaverify.models.systems.read import read_system

_WIDTH: Final = 100


def candidates_at(state: ModuleState, line: int) -> Iterator[tuple[str, ...]]:
    """The state predicate that is defined at a line (from 1); then also with the types, if it lacks them."""
    if (module := state.module) is None:
        return
    units = (u for u in module.node.units if isinstance(u, ast.OpDef))
    name = next((u.name for u in units if u.span.line <= line <= u.span.end_line), "")
    if not isinstance(entry := module.exports.get(name), Defined):
        return
    if name in list_state_predicates(module):
        yield (name,)
        with suppress(DiagnosticError):
            system = read_system(module)
            types, own = find_typing(system), extract_typing(system, ref(entry.definition.symbol), name)
            if types is not None and types.name and (own is None or types.types.keys() - own.types.keys()):
                yield types.name, name


def list_variants(state: ModuleState, line: int) -> Iterator[tuple[str, str, dict[str, Any]]]:
    """More commands for the predicate at a line: the title, the invariant, and the choices of each."""
    candidate = next(candidates_at(state, line), None)
    if candidate is None or state.module is None:
        return
    name, exports = candidate[0], state.module.exports
    yield f"Find the first counterexample to induction of {name}", name, {"fail_fast": True}
    yield f"Check {name} for the model's constants only", name, {"fixed_constants": True}
    yield f"Write the proof of {name}, with a lemma for each open cell", name, {"write": True}
    defined = {own: entry.definition for own, entry in exports.items() if isinstance(entry, Defined)}
    for whole in list_state_predicates(state.module):
        if whole in defined and ref(defined[name].symbol) in conjuncts(defined[whole].body):
            yield f"Check only the row {name} of {whole}", whole, {"only": [name]}


def _require_saved(texts: Mapping[Path, str]) -> None:
    for path, text in texts.items():
        if not path.is_file() or read_source(path).text.splitlines() != text.splitlines():
            raise NothingFound(f"save {path.name} first")


def induction_table(
    search: Search, invariants: Sequence[str], cache: Path | None, choices: Mapping[str, Any]
) -> str:
    """Make no edit, but show the table of ``verify inductive``, as text and as a page.

    choices  ``only``, ``fail_fast``, ``fixed_constants`` and ``write``, like the flags of that command.
    """
    from tlaverify import api
    from tlaverify.induction.table.written.target import ProofTarget
    from tlaverify.report.inductive.page import table_page
    from tlaverify.report.inductive.text import next_step_lines, table_text, written_lines
    from tlaverify.report.inductive.words import summary

    module, job, path = search.module_text, search.job, search.state.path
    file = path.with_name(f"{path.stem}Inductive.tla") if choices.get("write") else None
    flags = {name: choices[name] for name in ("only", "fail_fast", "fixed_constants") if name in choices}
    _require_saved(search.texts if file else {})
    try:
        target = ProofTarget.read(file) if file else None
        result = api.inductive(module, invariants, cache=cache, proof_file=file, job=job, **flags)
        table, last = result.table, None
        if target and table and (table.proof or table.draft) and not table.interrupted:
            last = [*target.write(table), *written_lines(table, target.path, _WIDTH)]
    except DiagnosticError as error:
        raise NothingFound(error.diagnostics[0].message) from None
    if table is None:
        raise NothingFound("\n".join(d.message for d in result.diagnostics) or "the check was stopped")
    warnings = (f"{d.severity}: {d.message}" for d in result.diagnostics)
    lines = (
        *warnings,
        *table_text(table, _WIDTH, verbose=True),
        *(last or next_step_lines(table, _WIDTH)),
        "",
    )
    raise NothingFound(summary(table), "\n".join(lines), table_page(table, result.diagnostics), "table")
