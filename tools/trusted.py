"""List the trusted files with their lines in ARCHITECTURE.md: ``python tools/trusted.py``.

A file is trusted if a mistake in it can make a false theorem ``proved``.  The list has the modules that
``ROOTS`` import, directly or not, without those in ``UNTRUSTED``; and it has the modules in ``ALONE``.
"""

from __future__ import annotations

import re
import textwrap
from itertools import groupby
from pathlib import Path

import grimp

ROOT = Path(__file__).resolve().parent.parent
DOCUMENT = ROOT / "ARCHITECTURE.md"
BLOCK = re.compile(r"(?<=<!-- tools/trusted.py writes this list -->\n```\n).*?(?=```)", re.DOTALL)

ROOTS = ("semantics.load", "obligations.generate", "obligations.temporal.leaf", "encodings.encode")
"""From the text of a module to the evidence for an obligation."""
UNTRUSTED = (
    "encodings.horizon", "encodings.instances", "encodings.matching", "encodings.witnesses",
    "encodings.equations", "encodings.cases", "encodings.unfold", "kernel.lint",
)
"""Passes whose results the kernel's rules derive, and the checker of terms."""
ALONE = (
    "audit.dependencies", "session.cited", "session.run", "session.results", "session.unchanged",
    "schedule.result", "schedule.record", "schedule.sqlite_cache", "schedule.module_cache", "solvers.request",
    "solvers.driver", "solvers.z3_engine", "solvers.cvc5_engine", "solvers.command_engine",
    "session.certificate", "session.standing",
)
"""Modules that read solvers' answers, store verdicts or combine them.  Their other imports only report."""


def trusted() -> list[Path]:
    """The trusted files, sorted."""
    graph = grimp.build_graph("tlaverify", exclude_type_checking_imports=True, cache_dir=None)
    skipped = {f"tlaverify.{name}" for name in UNTRUSTED}
    found = [f"tlaverify.{name}" for name in ROOTS]
    for module in found:  # grows during the iteration
        found += graph.find_modules_directly_imported_by(module) - skipped - set(found)
    modules = (m.removeprefix("tlaverify.").replace(".", "/") for m in (*found, *ALONE))
    return sorted({_file(module) for module in modules}, key=lambda file: (_folder(file), file.name))


def _file(module: str) -> Path:
    (file,) = (f for end in (".py", "/__init__.py") for f in ROOT.glob(f"*/tlaverify/{module}{end}"))
    return file


def _folder(file: Path) -> str:
    return "/".join(file.relative_to(ROOT).parts[2:-1]) + "/"


def listing() -> str:
    """Each folder with its trusted files and their numbers of lines, and the total."""
    lines = {file: len(file.read_text(encoding="utf-8").splitlines()) for file in trusted()}
    out = []
    for folder, group in groupby(lines, _folder):
        files = list(group)
        head = f"{folder:<23}{sum(lines[f] for f in files):>6}  "
        names = " ".join(f"{f.stem}:{lines[f]}" for f in files)
        out.append(textwrap.fill(names, 120, initial_indent=head, subsequent_indent=" " * len(head)))
    return "\n".join((*out, f"{f'{len(lines)} files':<23}{sum(lines.values()):>6}", ""))


if __name__ == "__main__":
    text = DOCUMENT.read_text(encoding="utf-8")
    DOCUMENT.write_text(BLOCK.sub(lambda _: listing(), text), encoding="utf-8")
