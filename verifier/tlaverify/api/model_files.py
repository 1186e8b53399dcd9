"""Save what a model has written, and change no other file without the user's consent."""

import os
from collections.abc import Sequence
from contextlib import suppress
from hashlib import sha256
from pathlib import Path

from tlaverify.check.ledger.files import LedgerProblem, read_ledger
from tlaverify.check.ledger.model import Ledger, ModelLedger
from tlaverify.check.session.caching import user_cache_folder
from tlaverify.check.session.files import shown_path
from tlaverify.check.session.usage import UsageProblem, describe_failure
from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.kernel.escapes import quote_path
from tlaverify.kernel.writing import append_whole, write_atomically
from tlaverify.models.modelcheck.exploration import Exploration
from tlaverify.models.states.overrides.files import DATA_SUFFIXES, Output
from tlaverify.models.states.tlc.project import settings_above


def save_output(exploration: Exploration, ledgers: Path) -> dict[Path, str]:
    """Write the model's files.  Returns for each why the model may not write it, or "".

    ledgers  the ledger folder of the command.  Those of other projects are protected, too.

    Raises UsageProblem if the writing fails.
    """
    files = exploration.files
    model = exploration.model
    problems = {}
    for file, output in files.written.items():
        try:
            if not files.is_visible_data(file) or (file.exists() and not file.is_file()):
                problems[file] = f"a model may write only visible data files ({', '.join(DATA_SUFFIXES)})"
            elif _is_ledger(file, ledgers):
                problems[file] = "a model may not write ledgers"
            elif not output.is_known:
                problems[file] = "its text has a value that only TLC knows; --itf FILE writes a trace"
            else:
                problems[file] = _save(file, output, _Receipt(model.module.path, file), model.record.writable)
        except OSError as error:
            raise UsageProblem(f"cannot write {file}: {describe_failure(error)}") from None
        except DiagnosticError as error:
            problems[file] = f"the settings above it cannot be read: {error}"
    return problems


def _is_ledger(file: Path, ledgers: Path) -> bool:
    """Whether the file is a ledger, or a gate would take it for one."""
    if _is_below(file, [ledgers, *(settings.ledgers for settings in settings_above(file))]):
        return True
    if file.suffix == ".json":
        with suppress(LedgerProblem):
            read_ledger(file, Ledger)
            return True
        with suppress(LedgerProblem):
            read_ledger(file, ModelLedger)
            return True
    return file.match("ledgers/*.json") or file.match("ledgers/models/*.json")


def _is_below(file: Path, folders: Sequence[Path]) -> bool:
    return any(file.is_relative_to(os.path.realpath(folder)) for folder in folders)


def _save(file: Path, output: Output, receipt: _Receipt, writable: Sequence[Path]) -> str:
    new = output.text.encode(errors="replace")
    old = file.read_bytes() if file.exists() else None
    if old == new and not output.appends:
        return ""
    own = 0 if old is None else receipt.count_own_bytes(old)
    is_all_own = old is None or own == len(old)
    if not (is_all_own or (output.appends and own) or _is_below(file, writable)):
        folder = quote_path(shown_path(file.parent))
        return f"it has text that is not from this model; to allow the change, add --writable {folder}"
    file.parent.mkdir(parents=True, exist_ok=True)
    if output.appends:
        append_whole(file, new)
    elif old is None or os.access(file, os.W_OK):
        write_atomically(file, new)
    else:
        raise PermissionError(0, "the file is read-only")
    if is_all_own:
        receipt.keep(file.read_bytes())
    return ""


class _Receipt:
    """The size and digest of a file that a module has created.  No project can bring its own receipts."""

    def __init__(self, module: str, file: Path) -> None:
        name = sha256(ascii((os.path.realpath(module), str(file))).encode()).hexdigest()
        self._path = user_cache_folder() / "written" / name

    def count_own_bytes(self, content: bytes) -> int | None:
        """The size of what the module has written, if the content still begins with that."""
        with suppress(OSError, ValueError):
            size, digest = self._path.read_text(encoding="ascii").split()
            if sha256(content[: int(size)]).hexdigest() == digest:
                return int(size)
        return None

    def keep(self, content: bytes) -> None:
        with suppress(OSError):  # the next run then asks for consent
            self._path.parent.mkdir(parents=True, exist_ok=True)
            write_atomically(self._path, f"{len(content)} {sha256(content).hexdigest()}".encode())
