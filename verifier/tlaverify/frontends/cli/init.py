"""``verify init``: set up a repository so that its proofs are checked after each change.

``verify init --new NAME`` writes a module to begin with.
"""

from collections.abc import Iterator
from importlib import resources
from pathlib import Path
from typing import Annotated, Final

import typer

from tlaverify.api.configurations import configurations
from tlaverify.api.documents.short import FileJson, FilesJson
from tlaverify.api.propose_models import propose_models
from tlaverify.check.session.exits import Exit
from tlaverify.check.session.files import shown_path
from tlaverify.check.session.usage import UsageProblem, writing
from tlaverify.frontends.cli.config import find_configuration, read_settings
from tlaverify.frontends.cli.output.console import make_console
from tlaverify.frontends.cli.output.reply import reply
from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.kernel.escapes import quote_path
from tlaverify.kernel.text_files import encode_text, read_text
from tlaverify.kernel.writing import append_whole, write_new
from tlaverify.language.semantics.load import library_modules
from tlaverify.language.syntax.parse import parse_module
from tlaverify.language.syntax.source import Source
from tlaverify.report.document import Document, Suggestion

_SKILLS: Final = ".agents/skills"
_WORKFLOW: Final = ".github/workflows/proofs.yml"
_UNSAID: Final = "PATH/tlaverify@COMMIT"
"""A placeholder in the workflow, which the user replaces by the repository and commit of this program."""


def command(
    skill: Annotated[
        bool, typer.Option("--skill", help=f"Also install the instructions for assistants in {_SKILLS}.")
    ] = False,
    skill_dir: Annotated[
        Path | None,
        typer.Option(metavar="DIR", help="Install them in this skills folder, such as .claude/skills."),
    ] = None,
    json: Annotated[bool, typer.Option("--json", help="Print a JSON document.")] = False,
) -> int:
    """Set up a repository: settings, folder of the ledgers, GitHub workflow, pre-commit hook.

    No file is replaced.
    """
    console = make_console(json)
    here = Path.cwd()
    top = next((folder for folder in (here, *here.parents) if (folder / ".git").exists()), here)
    if top != here:
        console.text(f"in {top}, the repository root:")
    texts: dict[str, str] = {}
    files: list[FileJson] = []
    skills = top / _SKILLS if skill else None
    if skill_dir is not None:
        skills = skill_dir.absolute()
    for starter, file, purpose in _files(top, skills):
        text = _read_starter(starter)
        name = (file.relative_to(top) if file.is_relative_to(top) else file).as_posix()
        with writing(file):
            written = write_new(file, text.encode())
            texts[name] = read_text(file)
        console.text(f"{'wrote' if written else 'kept '} {name}: {purpose}")
        files.append(FileJson(name, "written" if written else "unchanged"))
        if "verify" not in texts[name]:
            console.text("      it does not mention verify yet; what to add:\n")
            console.text("".join(f"    {line}\n" for line in text.splitlines()))
    steps = [
        ("verify ledger update", "as soon as there is a theorem or a .cfg; commit what it writes"),
        ("pre-commit install", "turns the hook on, once in each clone"),
    ]
    settings = read_settings({}, {}, top)
    found = configurations([str(top)], settings.folders, settings.skip_models)
    console.lines(_propose_models(top, [*found.values()], files[0]))
    if models := len(found):
        steps[:1] = [
            ("verify infer . --write", f"writes a proof beside each TLC model ({models} found); optional"),
            ("verify ledger update", "records the models and the proofs; commit what it writes"),
        ]
    edits = [f"in {_WORKFLOW}, fill in the repository of tlaverify: {_UNSAID}"]
    edits *= _UNSAID in texts[_WORKFLOW]
    console.text("\nnext:")
    console.lines([*(f"  {line:<22} {why}" for line, why in steps), *(f"  {edit}" for edit in edits)])
    if json:
        following = (*(Suggestion(f"{line}: {why}", line) for line, why in steps), *map(Suggestion, edits))
        reply(Document("init", Exit.PROVED, FilesJson(files), (), following))
    return 0


def _read_starter(name: str) -> str:
    """The text of a template in the folder ``starters``."""
    return (resources.files("tlaverify.frontends.cli") / "starters" / name).read_text(encoding="utf-8")


def _propose_models(top: Path, configurations: list[Path], settings: FileJson) -> list[str]:
    """Add the proposed models to the file of settings, if it is new.  Returns the lines to print."""
    name, tables = settings.path, propose_models(top, configurations)
    if not tables:
        return []
    if settings.action == "written":
        with writing(top / name):
            append_whole(top / name, encode_text(tables))
        return ["", f"review the [[models]] in {name}, and remove the # before each guess that is right"]
    if name == "pyproject.toml":
        tables = tables.replace("[[models]]", "[[tool.tlaverify.models]]")
    return ["", f"proposed for {name}:", *(f"    {line}".rstrip() for line in tables.splitlines())]


def _files(top: Path, skills: Path | None) -> Iterator[tuple[str, Path, str]]:
    """The files to write below ``top``: for each, its template, its path and its purpose.

    skills  the folder in which assistants look for skills; None: install no skill.

    The settings come first: they say where the ledgers are.  Raises UsageProblem if they cannot be read.
    """
    found = find_configuration(top)
    own = found[0] if found is not None and found[0].parent == top else top / "tlaverify.toml"
    yield "tlaverify.toml", own, "where the modules and the ledgers are"
    ledgers = read_settings({}, {}, top).ledgers or top / "ledgers"
    yield "ledgers.md", ledgers / "README.md", "the folder for ledgers, which record what is proved"
    yield "proofs.yml", top / _WORKFLOW, "GitHub checks the proofs after each push"
    yield "pre-commit.yaml", top / ".pre-commit-config.yaml", "pre-commit checks them before each commit"
    if skills is not None:
        yield "tlaverify/SKILL.md", skills / "tlaverify" / "SKILL.md", "instructions for coding assistants"


def write_example(
    name: Annotated[str, typer.Argument(metavar="NAME", help="The module's name; specs/NAME for a folder.")],
    json: Annotated[bool, typer.Option("--json", help="Print a JSON document.")] = False,
) -> int:
    """Write a small example module, with a bug to find and fix."""
    file = Path(f"{name.removesuffix('.tla')}.tla")
    _demand_module_name(file.stem)
    with writing(file, "name another folder"):
        written = write_new(file, _read_starter("Tickets.tla").replace("Tickets", file.stem).encode())
    if not written:
        raise UsageProblem(f"{file} already exists", "choose another name")
    console = make_console(json)
    shown = shown_path(file)
    console.text(f"wrote {shown}, a small system with a mistake")
    infer = f"verify infer {quote_path(shown)} --property SoldOnce"
    console.text(f"next: {infer}")
    if json:
        step = Suggestion(f"{infer} finds the mistake", infer)
        reply(Document("new", Exit.PROVED, FilesJson([FileJson(shown, "written")]), (), (step,)))
    return 0


def _demand_module_name(name: str) -> None:
    """Raise UsageProblem if a user's module cannot have this name."""
    try:
        fits = parse_module(Source(name, f"---- MODULE {name} ----\n====\n")).name == name
    except DiagnosticError:
        fits = False
    if not fits:
        raise UsageProblem(
            f"no module can be called {name!r}",
            "use letters, digits and _, and avoid TLA+ keywords; for example: verify init --new Tickets",
        )
    if name in library_modules():
        raise UsageProblem(f"{name} is a library module", f"choose another name: verify init --new My{name}")
