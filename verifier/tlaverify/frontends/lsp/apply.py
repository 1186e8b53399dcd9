"""Send edits to the editor, always for its current text."""

from collections.abc import Callable, Mapping, Sequence

from lsprotocol import types

from tlaverify.frontends.lsp.fixes import changed_lines
from tlaverify.frontends.lsp.lsp import Server
from tlaverify.frontends.lsp.text import TextLines, path_of, text_of


def edit_of(ls: Server, uri: str, version: int, edits: Sequence[types.TextEdit]) -> types.WorkspaceEdit:
    """Edits for one version of a module.  An editor that supports versions applies them to no other
    version."""
    return edits_of(ls, {uri: (version, edits)})


def edits_of(
    ls: Server, edits: Mapping[str, tuple[int | None, Sequence[types.TextEdit]]]
) -> types.WorkspaceEdit:
    """Edits for several modules.  Modules that are not open have no version."""
    if not ls.supports("workspace.workspace_edit.document_changes"):
        return types.WorkspaceEdit({uri: own for uri, (_, own) in edits.items()})
    return types.WorkspaceEdit(
        document_changes=[
            types.TextDocumentEdit(types.OptionalVersionedTextDocumentIdentifier(uri, version), own)
            for uri, (version, own) in edits.items()
        ]
    )


async def apply_change(ls: Server, uri: str, title: str, change: Callable[[TextLines], str | None]) -> None:
    """Apply a change to the editor's current text, or report that the theorem has changed.

    change  returns the new text for the current one; None if it no longer applies.

    An editor refuses an edit if its text has changed in the meantime.  The edit is then computed again for
    the new text.
    """
    while path_of(uri) in ls.documents:
        document = ls.workspace.get_text_document(uri)
        # the text can change during the next request
        now, version = text_of(document.source), document.version or 0
        if (text := change(now)) is None:
            ls.say("this theorem has changed in the meantime: nothing was edited")
            return
        edit = edit_of(ls, uri, version, changed_lines(now, text))
        answer = await ls.workspace_apply_edit_async(types.ApplyWorkspaceEditParams(edit, title))
        if answer is None or answer.applied:
            return
        if answer.failure_reason:
            ls.say(f"nothing was edited: {answer.failure_reason}")
            return
        await ls.newer_text(uri, version)
