"""``verify --schema COMMAND``: print the JSON Schema of a command's document."""

from typing import Annotated

import typer

from tlaverify.check.session.usage import UsageProblem
from tlaverify.frontends.cli.output.console import make_console
from tlaverify.report.document import to_json
from tlaverify.report.schemas import FOLDER, read_schema, schema_name, schema_names


def command(
    words: Annotated[
        list[str] | None,
        typer.Argument(metavar="[COMMAND]", help="A command, such as ledger check.", show_default=False),
    ] = None,
) -> int:
    """Print the JSON Schema of what COMMAND --json prints; without a command, list the schemas' files."""
    console = make_console()
    if not words:
        console.lines(f"{name:<14} {FOLDER / f'{name}.json'}" for name in schema_names())
    elif (name := schema_name(" ".join(words))) is None:
        raise UsageProblem(f"{' '.join(words)} has no schema", f"there are: {', '.join(schema_names())}")
    else:
        console.document(to_json(read_schema(name)))
    return 0
