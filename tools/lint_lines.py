"""Hold each package to its recorded number of lines: ``python tools/lint_lines.py [--record]``.

Exits with 1 if a package has more lines than ``lines.toml`` allows.  ``--record`` writes the present numbers
there.  A commit that raises one says why.  Never compress code to fit.
"""

import sys
import tomllib
from collections import Counter
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent
RECORD = Path(__file__).with_name("lines.toml")
SOURCES = ("verifier", "encodings", "obligations")
HEAD = "# The lines of Python that each package may have.  `tools/lint_lines.py --record` writes this.\n"


def count_lines() -> Counter[str]:
    """The lines of each package directly below ``tlaverify``."""
    lines = Counter[str]()
    for folder in (ROOT / source / "tlaverify" for source in SOURCES):
        for file in folder.rglob("*.py"):
            package = file.relative_to(folder).parts[0].removesuffix(".py")
            lines[package] += len(file.read_text(encoding="utf-8").splitlines())
    return lines


def main() -> int:
    lines = sorted(count_lines().items())
    if sys.argv[1:] == ["--record"]:
        RECORD.write_text(HEAD + "".join(f"{name} = {count}\n" for name, count in lines), encoding="utf-8")
    allowed = Counter(tomllib.loads(RECORD.read_text(encoding="utf-8")))
    grown = [
        f"{name} has {n} lines, but {RECORD.name} allows {allowed[name]}"
        for name, n in lines
        if n > allowed[name]
    ]
    print("\n".join(grown) or "No package has grown.")
    return 1 if grown else 0


if __name__ == "__main__":
    sys.exit(main())
