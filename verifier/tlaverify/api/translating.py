"""Write the translation of a PlusCal algorithm into its file, as ``verify translate`` does."""

import codecs
import os
from contextlib import suppress
from itertools import count
from pathlib import Path
from typing import Literal

from msgspec import Struct

from tlaverify.check.session.exits import Exit
from tlaverify.check.session.selection.find_modules import find_modules
from tlaverify.check.session.selection.folders import Folders
from tlaverify.kernel.diagnostic import Diagnostic, DiagnosticError, error_at
from tlaverify.kernel.text_files import decode_text, encode_text
from tlaverify.kernel.writing import write_atomically, write_new
from tlaverify.language.semantics.translations import STALE, check_translation
from tlaverify.language.syntax import ast
from tlaverify.language.syntax.pluscal.insert import insert_translation, may_be_edited
from tlaverify.language.syntax.pluscal.locate import Located, locate, only_quotes, written_translation
from tlaverify.language.syntax.pluscal.translate import translate
from tlaverify.language.syntax.recover import parse_readable
from tlaverify.language.syntax.source import Source, read_source
from tlaverify.models.states.tlc.project import is_edited_translation


class TranslatedFile(Struct, frozen=True):
    """What was done to a file.  ``backup`` has its old text, if that may have been edited by hand."""

    file: Path
    action: Literal["translated", "up to date", "edited on purpose", "not translated"]
    diagnostics: tuple[Diagnostic, ...] = ()
    exit: Exit = Exit.PROVED
    backup: Path | None = None


def translate_path(path: Path) -> list[TranslatedFile]:
    """Translate a module, or those below a folder.  It is an error if there is no algorithm at all."""
    results = []
    for file in (found.path for found in find_modules([], Folders((path,))).files):
        try:
            if result := _translate_file(file):
                results.append(result)
        except DiagnosticError as error:
            results.append(TranslatedFile(file, "not translated", error.diagnostics, Exit.UNREADABLE))
        except OSError as error:
            problem = Diagnostic("usage", f"cannot write {file}: {error.strerror}")
            results.append(TranslatedFile(file, "not translated", (problem,), Exit.USAGE))
    hint = "an algorithm stands in a comment: (* --algorithm Name ... *)"
    nothing = Diagnostic("nothing-selected", f"{path} has no algorithm", hints=(hint,))
    return results or [TranslatedFile(path, "not translated", (nothing,), Exit.NOTHING)]


def _translate_file(file: Path) -> TranslatedFile | None:
    """Write the translation, unless the file has one with the same meaning; None without an algorithm.

    Raises DiagnosticError or OSError, and then leaves the file as it is.
    """
    source = read_source(file)
    node = None
    data = file.read_bytes()
    located = locate(source.text)
    if located is None:
        return None
    if is_edited_translation(file):
        return TranslatedFile(file, "edited on purpose")
    with suppress(DiagnosticError):  # the mistake may be in the old translation
        node = parse_readable(source)
    if node and written_translation(node, located):
        warnings = check_translation(node, source)
        if all(warning.code != STALE for warning in warnings):
            return TranslatedFile(file, "up to date", warnings)
    _require_place(source, located, node)
    translation = translate(source, located)
    mark = codecs.BOM_UTF8 if data.startswith(codecs.BOM_UTF8) else b""
    text = insert_translation(decode_text(data), located, translation.text)
    if not os.access(file, os.W_OK):
        raise PermissionError(0, "the file is read-only")
    backup = _back_up(file, data) if may_be_edited(source, located) else None
    write_atomically(file.resolve(), mark + encode_text(text))
    return TranslatedFile(file, "translated", translation.departures, backup=backup)


def _require_place(source: Source, located: Located, node: ast.Module | None) -> None:
    """Raises DiagnosticError unless it is clear which text the translation replaces."""
    if located.begin and not located.end:
        problem = "END TRANSLATION is missing"
    elif located.begin <= located.span.line <= located.end:
        problem = "the algorithm stands between BEGIN TRANSLATION and END TRANSLATION"
    elif node and not located.begin and only_quotes(node):
        problem = "the module defines Init or Next already"
    elif node and not node.span.line <= (located.begin or located.span.line) <= node.span.end_line:
        problem = "the translation would stand outside the module"
    else:
        return
    hint = "put the lines \\* BEGIN TRANSLATION and \\* END TRANSLATION around the place of the translation"
    raise error_at("pluscal", problem, source.place(located.span), hints=(hint,))


def _back_up(file: Path, data: bytes) -> Path:
    names = (file.with_suffix(f".{number}.old" if number > 1 else ".old") for number in count(1))
    return next(name for name in names if write_new(name, data))
