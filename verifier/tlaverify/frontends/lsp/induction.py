"""The command that checks whether a definition is an inductive invariant, and shows its table."""

from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from pathlib import Path
from typing import Any, Final

from tlaverify.api.job import ModuleText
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
lazy from tlaverify import api
lazy from tlaverify.induction.table.written.target import ProofTarget
lazy from tlaverify.report.inductive.page import table_page
lazy from tlaverify.report.inductive.text import next_step_lines, table_text, written_lines
lazy from tlaverify.report.inductive.words import summary

_WIDTH: Final = 100


def list_tables(state: ModuleState, line: int) -> Iterator[tuple[str, list[str], dict[str, Any]]]:
    """The commands for the state predicate at a line (from 1): the title, invariants and choices of each."""
    if (module := state.module) is None:
        return
    units = (u for u in module.node.units if isinstance(u, ast.OpDef))
    name = next((u.name for u in units if u.span.line <= line <= u.span.end_line), "")
    defined = {own: entry.definition for own, entry in module.exports.items() if isinstance(entry, Defined)}
    if name not in defined or name not in (predicates := list_state_predicates(module)):
        return
    yield f"Check whether {name} is inductive", [name], {}
    with suppress(DiagnosticError):  # also with the types, if it lacks them
        system = read_system(module)
        types, own = find_typing(system), extract_typing(system, ref(defined[name].symbol), name)
        if types is not None and types.name and (own is None or types.types.keys() - own.types.keys()):
            yield f"Check whether {types.name} /\\ {name} is inductive", [types.name, name], {}
    yield f"Find the first counterexample to induction of {name}", [name], {"fail_fast": True}
    yield f"Check {name} for the model's constants only", [name], {"fixed_constants": True}
    yield f"Write the proof of {name}, with a lemma for each open cell", [name], {"write": True}
    for whole in predicates:
        if whole in defined and ref(defined[name].symbol) in conjuncts(defined[whole].body):
            yield f"Check only the row {name} of {whole}", [whole], {"only": [name]}


def _require_saved(*modules: ModuleText) -> None:
    for path, text in ((Path(module.path), module.text) for module in modules):
        if not path.is_file() or read_source(path).text.splitlines() != text.splitlines():
            raise NothingFound(f"save {path.name} first")


def induction_table(
    search: Search, invariants: Sequence[str], cache: Path | None, choices: Mapping[str, Any]
) -> str:
    """Make no edit, but show the table of ``verify inductive``, as text and as a page.

    choices  ``only``, ``fail_fast``, ``fixed_constants`` and ``write``, like the flags of that command.
    """
    module, job, path = search.module_text, search.job, search.state.path
    file = path.with_name(f"{path.stem}Inductive.tla") if choices.get("write") else None
    flags = {name: choices[name] for name in ("only", "fail_fast", "fixed_constants") if name in choices}
    if file:
        _require_saved(module, *job.texts)
    target = ProofTarget.read(file) if file else None
    result = api.inductive(module, invariants, cache=cache, proof_file=file, job=job, **flags)
    table, last = result.table, None
    if target and table and (table.proof or table.draft) and not table.interrupted:
        last = [*target.write(table), *written_lines(table, target.path, _WIDTH)]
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
