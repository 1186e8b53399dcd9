"""Report a bug in this program: details go to a report file, and the user sees no stack trace."""

import os
import sys
from pathlib import Path
lazy import platform
lazy import tempfile
lazy import traceback

from tlaverify.kernel.diagnostic import Diagnostic


def version() -> str:
    """The installed version; ``unknown`` if the program runs from a source tree without installation.

    (``importlib.metadata`` returns the same, but importing it takes too long for quick commands.)
    """
    installed = (home for place in sys.path for home in Path(place).glob("tlaverify-*.dist-info"))
    return next((home.name.split("-")[1].removesuffix(".dist") for home in installed), "unknown")


def internal_error(error: BaseException, doing: str) -> Diagnostic:
    """The diagnostic for an unexpected exception, with the path of the report file."""
    text = "\n".join(
        [
            f"tlaverify {version()}, Python {platform.python_version()}, {platform.platform()}",
            f"arguments: {sys.argv[1:]!r}",
            f"{doing}:",
            "".join(traceback.format_exception(error)),
        ]
    )
    kind = type(error).__name__
    what = str(error).split("\n", 1)[0]
    try:
        handle, name = tempfile.mkstemp(prefix="tlaverify-error-", suffix=".txt", text=True)
        with os.fdopen(handle, "w", encoding="utf-8", errors="backslashreplace") as file:
            file.write(text)
        note = f"a report for the developers is in {Path(name)}"
    except OSError as problem:
        note = f"no report could be written: {problem}"
    return Diagnostic(
        "internal",
        f"{doing}: {kind}{f': {what}' if what else ''}",
        notes=(note,),
        hints=("this is a bug in tlaverify, not in your module; it never counts as a proof",),
    )
