"""Find definitions and uses of names, for editors without these features."""

from __future__ import annotations

import re
from collections.abc import Iterator
from functools import cache
from pathlib import Path
from typing import TYPE_CHECKING, Final

from lsprotocol import types

from tlaverify.frontends.lsp.names import list_around, occurrences, step_list, word_at
from tlaverify.frontends.lsp.state import ModuleState
from tlaverify.frontends.lsp.text import TextLines, range_of, text_of
from tlaverify.kernel.sequent import Place
from tlaverify.language.semantics.load import library_modules
from tlaverify.language.semantics.scope import Declared, Defined, FactEntry, place_of
from tlaverify.models.systems.read import find_entry
from tlaverify.obligations.step_outline import StepOutline

if TYPE_CHECKING:
    from tlaverify.frontends.lsp.lsp import Server

_THEOREM: Final = re.compile(
    r"^(?:THEOREM|LEMMA|PROPOSITION|COROLLARY|AXIOM)\s+(\w+)\s*==(.*?)(?=^\S|\Z)", re.MULTILINE | re.DOTALL
)
_INSTANCES: Final = re.compile(r"(?:\w+!)*\Z")
_MAX_SYMBOLS: Final = 200
"""An editor asks again after each keystroke, so a longer list would only delay it."""


def register_names(server: Server) -> None:
    """Register references and highlights, for every editor."""

    @server.feature(types.TEXT_DOCUMENT_REFERENCES)
    async def references(ls: Server, params: types.ReferenceParams) -> list[types.Location]:
        uri = params.text_document.uri
        return [types.Location(uri, r) for r in await _ranges(ls, uri, params.position)]

    @server.feature(types.TEXT_DOCUMENT_DOCUMENT_HIGHLIGHT)
    async def highlights(ls: Server, params: types.DocumentHighlightParams) -> list[types.DocumentHighlight]:
        found = await _ranges(ls, params.text_document.uri, params.position)
        return [types.DocumentHighlight(r) for r in found]


async def _ranges(ls: Server, uri: str, position: types.Position) -> list[types.Range]:
    state = await ls.read(uri)
    if state is None or state.snapshot is None:
        return []
    text = text_of(state.text)
    word = word_at(text, position)
    return [] if word is None else [w.range(text) for w in occurrences(text, word, state.snapshot.outline)]


def register_lookup(server: Server) -> None:
    """Register symbols, definitions and completion, for editors without the TLA+ extension."""

    @server.feature(types.TEXT_DOCUMENT_DEFINITION)
    async def definition(ls: Server, params: types.DefinitionParams) -> types.Location | None:
        state = await ls.read(params.text_document.uri)
        place = None if state is None else _place(state, params.position)
        if state is None or place is None:
            return None
        if place.path == str(state.path):
            return types.Location(params.text_document.uri, text_of(state.text).range(place))
        return types.Location(Path(place.path).resolve().as_uri(), range_of(place))

    @server.feature(types.TEXT_DOCUMENT_DOCUMENT_SYMBOL)
    async def symbols(ls: Server, params: types.DocumentSymbolParams) -> list[types.DocumentSymbol]:
        state = await ls.read(params.text_document.uri)
        return [] if state is None else [*_symbols(state)]

    @server.feature(types.TEXT_DOCUMENT_COMPLETION)
    async def completion(ls: Server, params: types.CompletionParams) -> list[types.CompletionItem]:
        state = await ls.read(params.text_document.uri)
        return [] if state is None else [*_completions(state, params.position.line + 1)]

    @server.feature(types.WORKSPACE_SYMBOL)
    def found(ls: Server, params: types.WorkspaceSymbolParams) -> list[types.SymbolInformation]:
        """Search the theorems of the package library by name and content."""
        words = params.query.lower().split()
        fits = ((n, m, p) for n, m, p, said in _library_theorems() if all(w in said for w in words))
        return [
            types.SymbolInformation(
                types.Location(Path(place.path).as_uri(), range_of(place)),
                name,
                types.SymbolKind.Property,
                container_name=module,
            )
            for name, module, place in [*fits][:_MAX_SYMBOLS]
        ]


def definition_text(state: ModuleState, position: types.Position) -> str:
    """The text of the definition for the name at a position; empty if there is none elsewhere."""
    place = _place(state, position)
    if place is None or place.line == position.line + 1:
        return ""
    try:
        here = place.path == str(state.path)
        text = state.text if here else Path(place.path).read_text(encoding="utf-8", errors="replace")
    except OSError:
        return ""
    lines = TextLines(text).lines[place.line - 1 : place.end_line]
    return "\n".join(lines[:20]).rstrip()


def _place(state: ModuleState, position: types.Position) -> Place | None:
    """The place where the name at a position is defined, declared or stated."""
    snapshot = state.snapshot
    word = word_at(text_of(state.text), position)
    if snapshot is None or snapshot.program is None or word is None:
        return None
    if word.is_step:
        proof = step_list(snapshot.outline, word)
        steps = proof.children if proof is not None else ()
        return next((s.head for s in steps if word.text in (s.name, s.alias)), None)
    before = text_of(state.text).lines[word.line - 1][: word.column - 1]
    instances = _INSTANCES.search(before)
    entry = find_entry(snapshot.program.main, f"{instances[0] if instances else ''}{word.text}")
    if isinstance(entry, FactEntry):
        outline = snapshot.theorems.get(f"{entry.module}!{entry.name}")
        return outline.outline.head if outline is not None else entry.place
    return place_of(entry) if isinstance(entry, Declared | Defined) else None


def _symbols(state: ModuleState) -> Iterator[types.DocumentSymbol]:
    snapshot, text = state.snapshot, text_of(state.text)
    if snapshot is None or snapshot.program is None:
        return
    found = [_step_symbol(text, theorem) for theorem in snapshot.outline]
    for name, entry in snapshot.program.main.scope.names.items():
        place = entry.definition.place if isinstance(entry, Defined) else None
        if place is not None and place.path == str(state.path):
            where = text.range(place)
            found.append(types.DocumentSymbol(name, types.SymbolKind.Function, where, where))
    yield from sorted(found, key=lambda s: (s.range.start.line, s.range.start.character))


def _step_symbol(text: TextLines, step: StepOutline) -> types.DocumentSymbol:
    return types.DocumentSymbol(
        step.name,
        types.SymbolKind.Property,
        text.range(step.place),
        text.range(step.head),
        detail=step.keyword,
        children=[_step_symbol(text, child) for child in step.children],
    )


def _completions(state: ModuleState, line: int) -> Iterator[types.CompletionItem]:
    """The steps that can be cited at a line, and the facts and definitions of the module."""
    snapshot = state.snapshot
    if snapshot is None or snapshot.program is None:
        return
    for around in list_around(snapshot.outline, line):
        for step in around.children:
            if step.place.line <= line and "#" not in step.name and not step.name.endswith("QED"):
                yield types.CompletionItem(step.name, kind=types.CompletionItemKind.Reference)
    kinds = {
        Defined: types.CompletionItemKind.Function,
        FactEntry: types.CompletionItemKind.Property,
        Declared: types.CompletionItemKind.Variable,
    }
    for name, entry in snapshot.program.main.scope.names.items():
        if type(entry) in kinds:
            yield types.CompletionItem(name, kind=kinds[type(entry)])


@cache
def _library_theorems() -> tuple[tuple[str, str, Place, str], ...]:
    """The library's theorems, each with its module, place and text in lower case."""
    out = []
    for module, path in library_modules().items():
        text = Path(path).read_text(encoding="utf-8")
        for match in _THEOREM.finditer(text):
            line = text.count("\n", 0, match.start()) + 1
            place = Place(path, line, 1, line, 1)
            out.append((match[1], module, place, f"{module} {match[0]}".lower()))
    return tuple(out)
