"""``verify check --watch [PATH...]``: check the module that was saved last, and again after each save."""

import time
from collections.abc import Sequence
from pathlib import Path
from typing import Final

from tlaverify.api.settings import Settings
from tlaverify.check.session.exits import Exit
from tlaverify.check.session.selection.find_modules import find_modules
from tlaverify.check.session.selection.selectors import parse_selector
from tlaverify.check.session.usage import UsageProblem
from tlaverify.frontends.cli.check.command import run_checks
from tlaverify.frontends.cli.config import read_settings
from tlaverify.frontends.cli.flags import ProofFlags
from tlaverify.frontends.cli.guard import print_reply
from tlaverify.frontends.cli.output.console import make_console
from tlaverify.frontends.cli.signals import forget_stop, stop_requested
from tlaverify.kernel.structs import replace

_POLL_SECONDS: Final = 0.2
"""The interval in seconds at which the files are checked."""


def verify_watch(selectors: Sequence[str], flags: ProofFlags) -> int:
    """Check the module that was saved last, and then each one that is saved, until Ctrl-C."""
    settings = replace(read_settings(flags.settings()), quiet=True)
    saved = _read_modification_times(selectors, settings)
    if not saved:
        raise UsageProblem("there is no module to watch", "name a module or a folder")
    console = make_console(settings.output_format not in ("text", "github"))
    due = max(saved, key=lambda path: saved[path])
    code, checking = int(Exit.NOTHING), True
    try:
        while True:
            checking = True
            console.text(f"{due}:")
            code = run_checks([str(due)], flags, settings, only="proofs", with_remarks=True)
            if code == Exit.INTERRUPTED or stop_requested():
                return code
            print_reply(code)
            checking = False
            console.text("waiting for a module to be saved (press Ctrl-C to stop)")
            while (now := _read_modification_times(selectors, settings)) == saved:
                time.sleep(_POLL_SECONDS)
            changed = [path for path in now if now[path] != saved.get(path)]
            due = max(changed, key=lambda path: now[path]) if changed else due
            saved = now
    except KeyboardInterrupt:
        if not checking:
            forget_stop()
        return code


def _read_modification_times(selectors: Sequence[str], settings: Settings) -> dict[Path, int]:
    """The watched module files, with their modification times."""
    out = {}
    found = find_modules([parse_selector(text) for text in selectors], settings.folders)
    for file in found.files:
        try:
            out[file.path] = file.path.stat().st_mtime_ns
        except OSError:  # the file is being replaced
            continue
    return out
