"""Compare with the outcomes that Apalache's own tests record: ``python -m bench apalache_tests CHECKOUT``.

CHECKOUT has apalache-mc/apalache at 4943c45f.  Each test in ``test/tla/cli-integration-tests.md`` that is a
single ``check`` with ``--inv``, and that passes or finds a violation, runs as ``verify check --symbolic``.
The exit code is 1 if we pass one in which Apalache finds a violation.
"""

import argparse
import re
import shlex
import subprocess
import sys
from collections import Counter
from collections.abc import Iterator
from pathlib import Path
from typing import Final

VERIFY: Final = str(Path(sys.executable).with_name("verify"))
_CODES: Final = {"OK": 0, "ERROR (12)": 10}
_FLAGS: Final = {
    "--inv": "--inv",
    "--init": "--init",
    "--next": "--next",
    "--cinit": "--cinit",
    "--config": "--config",
    "--length": "--depth",
    "--no-deadlock": "--no-deadlock",
}
"""The others only tune Apalache's search, or name its output."""


def list_tests(text: str) -> Iterator[tuple[list[str], int]]:
    """The arguments of ``verify check --symbolic`` for each test, with the exit code that it should have."""
    for block in re.findall(r"^```sh\n(.*?)^```", text, re.DOTALL | re.MULTILINE):
        commands = re.findall(r"^\$ (.*)", block, re.MULTILINE)
        outcome = re.search(r"^EXITCODE: (.*)", block, re.MULTILINE)
        if len(commands) != 1 or outcome is None or outcome[1] not in _CODES:
            continue
        if commands[0].startswith("apalache-mc check") and "--inv" in commands[0]:
            yield translate(shlex.split(commands[0].split(" | ")[0])[2:]), _CODES[outcome[1]]


def translate(words: list[str]) -> list[str]:
    """As ``docs/from-apalache.md`` says."""
    arguments = [word for word in words if word.endswith(".tla")]
    for flag, _, value in (word.partition("=") for word in words):
        if flag in _FLAGS:
            arguments += (
                [f"{_FLAGS[flag]}={one}" for one in value.split(",")] if flag != "--no-deadlock" else [flag]
            )
    return arguments


def main() -> int:
    parser = argparse.ArgumentParser(description=(__doc__ or "").splitlines()[0])
    parser.add_argument("checkout", type=Path)
    parser.add_argument("-k", default="", help="a regular expression that selects commands")
    parser.add_argument("--limit", default="30", help="seconds for each command")
    flags = parser.parse_args()
    folder, counts = flags.checkout / "test" / "tla", Counter[str]()
    for arguments, expected in list_tests((folder / "cli-integration-tests.md").read_text(encoding="utf-8")):
        if not re.search(flags.k, shown := " ".join(arguments)):
            continue
        command = [
            VERIFY,
            "check",
            "--symbolic",
            *arguments,
            "-j1",
            "--no-cache",
            "--time-limit",
            flags.limit,
        ]
        code = subprocess.run(command, cwd=folder, capture_output=True, check=False).returncode
        kinds = {0: "false pass", 10: "other verdict", expected: "same"}
        counts[kind := kinds.get(code, "no verdict")] += 1
        print(f"{kind:14}{expected:3}{code:4}  {shown}", flush=True)
    print(f"{counts.total()} commands: {dict(counts)}")
    return int(counts["false pass"] > 0)


if __name__ == "__main__":
    sys.exit(main())
