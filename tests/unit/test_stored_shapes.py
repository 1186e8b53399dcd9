"""A stored shape, or a JSON schema, may change only together with its number (docs/formats.md).

``tests/data/formats/shapes`` has a file for each number.  ``--write-golden`` writes a missing one, but never
replaces one.  Delete a file only while its number is unreleased.
"""

import json
import re
from collections.abc import Iterator
from pathlib import Path

import msgspec
import pytest

from tlaverify.api.settings import Settings
from tlaverify.check.ledger import model
from tlaverify.check.proofs import digests
from tlaverify.check.proofs.recipe import Recipe
from tlaverify.encodings.stating import Hint
from tlaverify.kernel.structs import list_fields
from tlaverify.models.states.tlc import project
from tlaverify.report import document, schemas
from tlaverify.solvers.schedule import hints

SHAPES = Path(__file__).parents[1] / "data/formats/shapes"
_PROSE = ("description", "title", "$comment")


def flatten(schema: object, path: str) -> Iterator[str]:
    """A line for each rule of a JSON schema, in no order, and without its prose."""
    if isinstance(schema, dict):
        for key, part in schema.items():
            if key not in _PROSE or path.endswith("properties"):
                yield from flatten(part, f"{path} {key}")
    elif isinstance(schema, list):
        for part in schema:
            yield from flatten(part, path)
    else:
        yield f"{path} {json.dumps(schema)}"


def describe_ledgers() -> Iterator[str]:
    _, parts = msgspec.json.schema_components([model.Ledger, model.ModelLedger, model.InductiveLedger])
    yield from flatten(parts, "")
    yield from (f"strength {strength}" for strength in model.STRENGTHS)


def describe_hints() -> list[str]:
    hint = Hint((frozenset({"aaaa", "bbbb"}), frozenset()), frozenset({"aaaa", "bbbb", "cccc"}))
    return hints.render_hints([hints.hint_line("KKKKKKKK", hint), hints.pass_line("PPPPPPPP", "late")]).split(
        "\n"
    )


def describe_proofs() -> list[str]:
    recipe = Recipe(("verify", "infer", "A.tla"), frozenset({"Live"}), {"Init": "01234567"})
    return f"{recipe.comment()}\n{digests.write_digests(['A == 1'])}".split("\n")


def describe_settings() -> Iterator[str]:
    yield from (*list_fields(Settings), *project.KEYS)
    for table, types in (("models", project.MODEL_TYPES), ("inductive", project.INDUCTIVE_TYPES)):
        yield from (f"{table} {key} {kind.__name__}" for key, kind in types.items())


def describe_documents() -> Iterator[str]:
    for file in schemas.FOLDER.glob("*.json"):
        yield from flatten(json.loads(file.read_text(encoding="utf-8")), file.stem)


DESCRIPTIONS = {
    f"ledgers-{model.FORMAT}": describe_ledgers,
    f"hints-{hints.FORMAT}": describe_hints,
    f"proofs-{digests.FORMAT}": describe_proofs,
    f"settings-{project.FORMAT}": describe_settings,
    f"documents-{document.FORMAT}.{document.REVISION}": describe_documents,
}


@pytest.mark.parametrize("name", DESCRIPTIONS)
def test_a_shape_changes_only_with_its_number(request, name):
    file = SHAPES / f"{name}.txt"
    lines = sorted({line.strip() for line in DESCRIPTIONS[name]()} - {""})
    if request.config.getoption("--write-golden") and not file.exists():
        file.write_text("\n".join([*lines, ""]), encoding="utf-8")
    assert file.exists(), "record the new number with --write-golden"
    assert lines == file.read_text(encoding="utf-8").splitlines(), "a new shape needs a new number"


def test_a_revision_of_the_documents_removes_nothing():
    now = {line.strip() for line in describe_documents()}
    for revision in range(document.REVISION):
        before = (SHAPES / f"documents-{document.FORMAT}.{revision}.txt").read_text(encoding="utf-8")
        assert set(before.splitlines()) - now == set(), "this needs a new format, not a new revision"


def test_the_page_of_the_formats_has_their_numbers():
    page = (Path(__file__).parents[2] / "docs/formats.md").read_text(encoding="utf-8")
    listed = dict(re.findall(r"^\| \[([\w ]+)\]\(.*?\) \| (\d+) \|", page, re.MULTILINE))
    assert {name: int(number) for name, number in listed.items()} == {
        "Ledgers": model.FORMAT,
        "Hints": hints.FORMAT,
        "Generated proofs": digests.FORMAT,
        "Settings": project.FORMAT,
        "JSON documents": document.FORMAT,
    }
