"""``verify explain --show STEP``: print the obligations as TLA+ or as SMT-LIB."""

from collections.abc import Sequence
from dataclasses import dataclass

from tlaverify.api.documents.show import script_lines, show_document
from tlaverify.check.session.exits import exit_for
from tlaverify.check.session.usage import UsageProblem
from tlaverify.frontends.cli.flags import Flags, option, switch
from tlaverify.frontends.cli.output.reply import reply
from tlaverify.frontends.cli.selected import open_selected
from tlaverify.report.sequent import sequent_lines
lazy from tlaverify.encodings.encode import STRATEGIES


@dataclass(frozen=True, slots=True)
class ShowFlags(Flags):
    """The flags of ``verify explain --show``."""

    smt2: bool = switch("Print the SMT-LIB text that the solvers are given.")
    encoding: str | None = option("NAMES", "With --smt2: these encodings (default: the first that applies).")


def verify_show(selectors: Sequence[str], flags: ShowFlags) -> int:
    """Print an obligation: the context above the line, the goal below."""
    example = "a theorem, a step, an obligation or FILE:LINE"
    settings, console, project = open_selected(selectors, flags, example)
    encodings = settings.encoding if flags.encoding or flags.smt2 else ()
    if unknown := [name for name in encodings if name not in STRATEGIES]:
        raise UsageProblem(f"there is no encoding {unknown[0]}", f"there are {', '.join(STRATEGIES)}")
    chosen = project.obligations
    if console.machine:
        return reply(show_document(project, flags.smt2, settings.encoding))
    for number, one in enumerate(chosen):
        if number:
            console.text()
        console.lines(script_lines(one, settings.encoding) if flags.smt2 else sequent_lines(one))
    return exit_for(project, nothing=not chosen)
