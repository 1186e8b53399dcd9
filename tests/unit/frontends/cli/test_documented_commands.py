"""The commands and flags that README and docs/ name exist."""

import re
from pathlib import Path

import typer

from tlaverify.frontends.cli.main import build_app
from tlaverify.frontends.cli.modes import resolve_mode

ROOT = Path(__file__).parents[4]
COMMAND = re.compile(r"(?:`|^(?:\$ |    )?|run: |entry: )verify ([a-z]+)([^`\n#|]*)", re.MULTILINE)
FLAG = re.compile(r"(?<=\s)--?[a-z][a-z0-9-]*")


def test_what_the_pages_tell_to_type_exists() -> None:
    commands = typer.main.get_command(build_app()).commands  # type: ignore[attr-defined]
    unknown, seen = [], 0
    for page in [ROOT / "README.md", *sorted((ROOT / "docs").glob("*.md"))]:
        for name, rest in COMMAND.findall(page.read_text(encoding="utf-8")):
            seen += 1
            resolved, *words = resolve_mode([name, *rest.split()])
            command = commands.get(resolved)
            command = getattr(command, "commands", {}).get(rest.partition(" ")[2].split(" ")[0], command)
            known = {flag for p in command.params for flag in p.opts} if command is not None else set()
            if command is None or not known.issuperset(FLAG.findall(" ".join(["", *words]))):
                unknown.append(f"{page.name}: verify {name}{rest}")
    assert seen > 50 and not unknown
