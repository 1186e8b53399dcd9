"""Find definitions and uses of names, for editors without these features."""

import re
from functools import cache
from pathlib import Path
from typing import Final

from lsprotocol import types

from tlaverify.frontends.lsp.lsp import Server
from tlaverify.frontends.lsp.names import list_around, occurrences, step_list, word_at
from tlaverify.frontends.lsp.state import ModuleState
from tlaverify.frontends.lsp.text import TextLines
from tlaverify.kernel.sequent import Place
from tlaverify.kernel.text_files import read_text
from tlaverify.language.semantics.load import library_modules
from tlaverify.language.semantics.scope import Declared, Defined, FactEntry, place_of
from tlaverify.models.systems.read import find_entry
from tlaverify.obligations.step_outline import StepOutline

_THEOREM: Final = re.compile(
    r"^(?:THEOREM|LEMMA|PROPOSITION|COROLLARY|AXIOM)\s+(\w+)\s*==(.*?)(?=^\S|\Z)", re.MULTILINE | re.DOTALL
)
_INSTANCES: Final = re.compile(r"(?:\w+!)*\Z")
_MAX_SYMBOLS: Final = 200
"""An editor asks again after each keystroke, so a longer list would only delay it."""


def register_names(server: Server) -> None:
    """Register references and highlights, for every editor."""
    server.answer(types.TEXT_DOCUMENT_REFERENCES, _references)
    server.answer(types.TEXT_DOCUMENT_DOCUMENT_HIGHLIGHT, _highlights)


def register_lookup(server: Server) -> None:
    """Register symbols, definitions and completion, for editors without the TLA+ extension."""
    server.answer(types.TEXT_DOCUMENT_DEFINITION, _definition)
    server.answer(types.TEXT_DOCUMENT_DOCUMENT_SYMBOL, _symbols)
    server.answer(types.TEXT_DOCUMENT_COMPLETION, _completions)

    @server.feature(types.WORKSPACE_SYMBOL)
    def found(params: types.WorkspaceSymbolParams) -> list[types.SymbolInformation]:
        """Search the theorems of the package library by name and content."""
        words = params.query.lower().split()
        fits = [symbol for symbol, said in _library_theorems() if all(word in said for word in words)]
        return fits[:_MAX_SYMBOLS]


def _references(state: ModuleState, params: types.TextDocumentPositionParams) -> list[types.Location]:
    word = word_at(state.lines, params.position)
    uses = [] if word is None else occurrences(state.lines, word, state.outline)
    return [types.Location(params.text_document.uri, use.range(state.lines)) for use in uses]


def _highlights(
    state: ModuleState, params: types.TextDocumentPositionParams
) -> list[types.DocumentHighlight]:
    return [types.DocumentHighlight(use.range) for use in _references(state, params)]


def _definition(state: ModuleState, params: types.DefinitionParams) -> types.Location | None:
    place = _place(state, params.position)
    return None if place is None else state.locate(place, params.text_document.uri)


def definition_text(state: ModuleState, position: types.Position) -> str:
    """The text of the definition for the name at a position; empty if there is none elsewhere."""
    place = _place(state, position)
    if place is None or place.line == position.line + 1:
        return ""
    try:
        here = place.path == str(state.path)
        text = state.text if here else read_text(place.path)
    except OSError:
        return ""
    lines = TextLines(text).lines[place.line - 1 : place.end_line]
    return "\n".join(lines[:20]).rstrip()


def _place(state: ModuleState, position: types.Position) -> Place | None:
    """The place where the name at a position is defined, declared or stated."""
    snapshot = state.snapshot
    word = word_at(state.lines, position)
    if snapshot is None or snapshot.program is None or word is None:
        return None
    if word.is_step:
        proof = step_list(snapshot.outline, word)
        steps = proof.children if proof is not None else ()
        return next((s.head for s in steps if word.text in (s.name, s.alias)), None)
    before = state.lines.lines[word.line - 1][: word.column - 1]
    instances = _INSTANCES.search(before)
    entry = find_entry(snapshot.program.main, f"{instances[0] if instances else ''}{word.text}")
    if isinstance(entry, FactEntry):
        outline = snapshot.theorems.get(f"{entry.module}!{entry.name}")
        return outline.outline.head if outline is not None else entry.place
    return place_of(entry) if isinstance(entry, Declared | Defined) else None


def _symbols(state: ModuleState, _: types.DocumentSymbolParams) -> list[types.DocumentSymbol]:
    found = [_step_symbol(state.lines, theorem) for theorem in state.outline]
    for name, entry in state.module.scope.names.items() if state.module else ():
        place = entry.definition.place if isinstance(entry, Defined) else None
        if place is not None and place.path == str(state.path):
            where = state.lines.range(place)
            found.append(types.DocumentSymbol(name, types.SymbolKind.Function, where, where))
    return sorted(found, key=lambda symbol: symbol.range.start)


def _step_symbol(text: TextLines, step: StepOutline) -> types.DocumentSymbol:
    return types.DocumentSymbol(
        step.name,
        types.SymbolKind.Property,
        text.range(step.place),
        text.range(step.head),
        detail=step.keyword,
        children=[_step_symbol(text, child) for child in step.children],
    )


def _completions(state: ModuleState, params: types.CompletionParams) -> list[types.CompletionItem]:
    """The steps that can be cited at a line, and the facts and definitions of the module."""
    line, found = params.position.line + 1, []
    for around in list_around(state.outline, line):
        for step in around.children:
            if step.place.line <= line and "#" not in step.name and not step.name.endswith("QED"):
                found.append(types.CompletionItem(step.name, kind=types.CompletionItemKind.Reference))
    kinds = {
        Defined: types.CompletionItemKind.Function,
        FactEntry: types.CompletionItemKind.Property,
        Declared: types.CompletionItemKind.Variable,
    }
    for name, entry in state.module.scope.names.items() if state.module else ():
        if type(entry) in kinds:
            found.append(types.CompletionItem(name, kind=kinds[type(entry)]))
    return found


@cache
def _library_theorems() -> list[tuple[types.SymbolInformation, str]]:
    """The library's theorems, each with its module's name and its text in lower case."""
    out = []
    for module, path in library_modules().items():
        text = Path(path).read_text(encoding="utf-8")
        for match in _THEOREM.finditer(text):
            start = types.Position(text.count("\n", 0, match.start()), 0)
            where = types.Location(Path(path).as_uri(), types.Range(start, start))
            symbol = types.SymbolInformation(
                where, match[1], types.SymbolKind.Property, container_name=module
            )
            out.append((symbol, f"{module} {match[0]}".lower()))
    return out
