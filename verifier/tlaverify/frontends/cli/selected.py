"""What most commands begin with: the settings, the console, and the selected modules."""

from collections.abc import Sequence

from tlaverify.api.settings import Settings
from tlaverify.check.session.selection.cited import add_cited
from tlaverify.check.session.selection.project import Project, open_project
from tlaverify.check.session.usage import UsageProblem
from tlaverify.frontends.cli.config import read_settings
from tlaverify.frontends.cli.flags import Flags
from tlaverify.frontends.cli.output.console import Console, open_console
from tlaverify.frontends.cli.output.reply import asked_for


def open_selected(
    selectors: Sequence[str],
    flags: Flags,
    example: str = "",
    *,
    with_cited: bool = False,
    formats: Sequence[str] = (),
) -> tuple[Settings, Console, Project]:
    """Read the selected modules, and print what is wrong with them.

    example  what can be selected, if an empty selection does not mean everything.
    with_cited  whether to add the theorems on which the selected ones depend, and the links to proofs.
    formats  the only ones that the settings may ask for; by default, any.

    Raises UsageProblem.
    """
    if example and not selectors and flags.keywords is None:
        raise UsageProblem("nothing is selected", f"name {example}")
    settings = read_settings(flags.settings())
    if (given := getattr(flags, "output_format", None)) not in (None, "text", "json", "github"):
        raise UsageProblem(f"this command cannot print {given}", "formats: text, json, github")
    console = open_console(settings, *formats)
    project = open_project(selectors, settings.folders, flags.keywords)
    if with_cited:
        project = add_cited(project)
    asked_for(project.asked)
    console.diagnostics(project.diagnostics)
    return settings, console, project
