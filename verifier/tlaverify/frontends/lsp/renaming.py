"""Rename steps, and symbols and facts of a module, at all their occurrences."""

import asyncio
import re
from collections.abc import Iterator, Mapping, Sequence
from itertools import chain
from pathlib import Path
from typing import Final

from lsprotocol import types
from pygls.exceptions import JsonRpcInvalidParams

from tlaverify.check.session.modules.workspace import Workspace
from tlaverify.frontends.lsp.apply import edit_of, edits_of
from tlaverify.frontends.lsp.fixes import edits_of_names
from tlaverify.frontends.lsp.lsp import Server
from tlaverify.frontends.lsp.names import Word, occurrences, replace_words, step_list, word_at, words
from tlaverify.frontends.lsp.state import ModuleState
from tlaverify.frontends.lsp.text import TextLines, text_of
from tlaverify.kernel.reachable import reachable
from tlaverify.kernel.text_files import read_text
from tlaverify.language.semantics.scope import Declared, Defined, FactEntry, place_of

_NAME: Final = re.compile(r"[A-Za-z0-9_]*[A-Za-z][A-Za-z0-9_]*")


def register_renaming(ls: Server) -> None:
    @ls.feature(types.TEXT_DOCUMENT_PREPARE_RENAME)
    async def prepared(params: types.PrepareRenameParams) -> types.PrepareRenamePlaceholder | None:
        if (state := await ls.newest(params.text_document.uri)) is None:
            return None
        word = _find_renamable_name(state, params.position)
        return types.PrepareRenamePlaceholder(word.range(state.lines), word.text)

    @ls.feature(types.TEXT_DOCUMENT_RENAME, types.RenameOptions(prepare_provider=True))
    async def renamed(params: types.RenameParams) -> types.WorkspaceEdit | None:
        uri, new = params.text_document.uri, params.new_name
        if (state := await ls.newest(uri)) is None:
            return None
        word = _find_renamable_name(state, params.position)
        if word.is_step:
            uses = occurrences(state.lines, word, state.outline)
            edits = edits_of_names(state.lines, dict.fromkeys(uses, _name_for_step(state, word, new)))
            return edit_of(ls, uri, state.version, edits)
        texts = {**_beside(state.path), **ls.checker.texts}
        found = await asyncio.to_thread(_collect_edits, state, word.text, new, texts, roots=ls.checker.roots)
        uris = {path: path.as_uri() for path in found} | {p: own.uri for p, own in ls.documents.items()}
        versions = {path: ls.workspace.get_text_document(uris[path]).version for path in ls.documents}
        return edits_of(ls, {uris[path]: (versions.get(path), edits) for path, edits in found.items()})


def _find_renamable_name(state: ModuleState, position: types.Position) -> Word:
    """The name at a position, if it can be renamed.  Raises an error for the editor if it cannot."""
    word = word_at(state.lines, position)
    if word is not None and state.module is not None:
        if word.is_step:
            return word
        entry = state.module.scope.lookup(word.text)
        place = place_of(entry) if isinstance(entry, Declared | Defined | FactEntry) else None
        if place is not None and place.path == str(state.path):
            return word
    raise JsonRpcInvalidParams("only steps and names introduced in this module can be renamed")


def _name_for_step(state: ModuleState, word: Word, given: str) -> str:
    proof = step_list(state.outline, word)
    level = word.text[: word.text.index(">") + 1]
    name = given if given.startswith("<") else level + given
    if proof is None or not re.fullmatch(rf"{re.escape(level)}\w+", name):
        raise JsonRpcInvalidParams(f"{given} is not a name for a step of this proof")
    if any(name in (step.name, step.alias) for step in proof.children):
        raise JsonRpcInvalidParams(f"there is already a step {name} in this proof")
    return name


def _beside(path: Path) -> dict[Path, str]:
    """The module files in the same folder."""
    files = (file for file in path.parent.glob("*.tla") if file != path)
    return {file: read_text(file) for file in files}


def _collect_edits(
    state: ModuleState, old: str, new: str, texts: Mapping[Path, str], roots: Sequence[Path]
) -> dict[Path, list[types.TextEdit]]:
    """The edits that rename something in this module and in all modules that use it.

    The new texts are checked.  Raises an error for the editor if one of them has new errors.
    """
    main = state.module
    assert main is not None
    if not _NAME.fullmatch(new) or main.scope.lookup(new) is not None:
        raise JsonRpcInvalidParams(f"{new} is not a valid name, or is already in use")
    before, after = Workspace(texts.items()), Workspace()
    found: dict[Path, list[types.TextEdit]] = {}
    concerned = [path for path, said in texts.items() if any(w.text == old for w in words(text_of(said)))]
    same = _extending(texts, main.name)
    for path, said in texts.items():
        text = text_of(said)
        uses = [*_uses(text, old, main.name, path.stem in same)]
        if uses and any(w.text == new for w in words(text)):
            raise JsonRpcInvalidParams(f"{path.name} has a name {new} already")
        if uses:
            found[path] = edits_of_names(text, dict.fromkeys(uses, new))
        after.edit(path, replace_words(text, uses, new))
    for path in concerned:
        problems = after.snapshot(path, roots).diagnostics
        if len(problems) > len(before.snapshot(path, roots).diagnostics):
            raise JsonRpcInvalidParams(f"{path.name} could not be read then: {problems[0].message}")
    return found


def _extending(texts: Mapping[Path, str], module: str) -> list[str]:
    """The module and all modules that import it, directly or not, by EXTENDS or an unnamed INSTANCE."""
    clauses = {path: " ".join(chain(*_EXTENDS.findall(said))) for path, said in texts.items()}
    imports = {path: re.findall(r"\w+", text) for path, text in clauses.items()}
    return list(reachable([module], lambda used: (p.stem for p, names in imports.items() if used in names)))


_EXTENDS: Final = re.compile(
    r"\bEXTENDS\s+((?:\w+\s*,\s*)*\w+)|^\s*(?:LOCAL\s+)?INSTANCE\s+(\w+)", re.MULTILINE
)


def _uses(text: TextLines, name: str, module: str, bare: bool) -> Iterator[Word]:
    """The occurrences of the name that refer to the module's symbol.

    bare  whether the name without a prefix refers to it.
    """
    whole = "\n".join(text.lines)
    instances = set(re.findall(rf"(\w+)(?:\([^()]*\))?\s*==\s*INSTANCE\s+{module}\b", whole))
    for word in words(text):
        if word.text != name:
            continue
        line = text.lines[word.line - 1]
        before, after = line[: word.column - 1], line[word.column - 1 + len(name) :].lstrip()
        if after.startswith("<-"):  # the left-hand side belongs to the instantiated module
            above = "\n".join((*text.lines[: word.line - 1], before))
            if re.findall(r"\bINSTANCE\s+(\w+)", above)[-1:] == [module]:
                yield word
        elif before.endswith("!"):
            qualifier = re.search(r"(\w+)(?:\([^()]*\))?!\Z", before)
            if qualifier is not None and qualifier[1] in instances:
                yield word
        elif bare and not _is_field(text, word, before, after):
            yield word


def _is_field(text: TextLines, word: Word, before: str, after: str) -> bool:
    """Whether the word is a field name, as ``a`` in ``[a : S, b : T]``."""
    above = before.rstrip() or "\n".join(text.lines[: word.line - 1]).rstrip()
    return above.endswith(("[", ",")) and bool(re.match(r":(?![:=>])", after))
