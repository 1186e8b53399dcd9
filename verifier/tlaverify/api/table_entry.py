"""Add the question of a finished table to the settings, so that the gate repeats it."""

import json
import re
from collections.abc import Iterator, Sequence
from pathlib import Path

from tlaverify.api.tables import find_tables
from tlaverify.check.session.module_files import create_file, replace_file
from tlaverify.check.session.usage import UsageProblem
from tlaverify.induction.table.table import InductionTable
from tlaverify.kernel.text_files import decode_text, encode_text
from tlaverify.language.semantics.files import named_path
from tlaverify.language.semantics.naming import NamesAt
from tlaverify.language.semantics.printing import ONE_LINE, show
from tlaverify.models.states.tlc.project import read_project


def find_obstacle(table: InductionTable) -> str:
    """Why the question cannot be an ``[[inductive]]`` table; empty if it can."""
    question, overrides = table.question, table.question.overrides
    if not table.passes:
        return "the invariant does not pass"
    if question.lemmas:
        return "the settings cannot hold a --lemma; define it in a module, and name it with --invariant"
    if overrides.environment or overrides.data:
        return "the settings cannot hold --env or --data for an invariant"
    is_by_line = any(name.startswith("line ") for name in _list_names(table))
    if is_by_line or (_has_unnamed_theorem(table) and not table.subject.system.name.isidentifier()):
        return "the settings can only refer to a theorem or a specification that has a name"
    module = named_path(question.file)
    if any({*known.invariants} == {*_list_names(table)} for known in find_tables([module], [module])):
        return "the settings already have a table for this invariant; edit it to ask another question"
    return ""


def _has_unnamed_theorem(table: InductionTable) -> bool:
    """Such a theorem goes by the number of its line, which any edit can change."""
    return bool(table.subject.theorem) and not table.subject.theorem.isidentifier()


def _list_names(table: InductionTable) -> Sequence[str]:
    """The name of a theorem also selects the specification that it is about."""
    theorem = "" if _has_unnamed_theorem(table) else table.subject.theorem
    return table.question.properties or ([theorem] if theorem else table.candidate.invariants)


def add_entry(table: InductionTable, settings: Path) -> str:
    """Append the entry to the file of settings, or create that file.  Returns the entry.

    Raises UsageProblem, and DiagnosticError if the settings would not be valid.  The file then stays.
    """
    if obstacle := find_obstacle(table):
        raise UsageProblem(f"{settings.name} is not changed: {obstacle}")
    title = "[[tool.tlaverify.inductive]]" if settings.name == "pyproject.toml" else "[[inductive]]"
    entry = "\n".join([title, *_list_lines(table, settings.parent), ""])
    before = settings.read_bytes() if settings.exists() else b""
    after = (before + b"\n" * (2 - before.endswith(b"\n")) if before else b"") + encode_text(entry)
    read_project(settings, decode_text(after))
    if settings.exists():
        replace_file(settings, before, after)
    else:
        create_file(settings, after)
    return entry


def _list_lines(table: InductionTable, folder: Path) -> Iterator[str]:
    question, subject, overrides = table.question, table.subject, table.question.overrides

    def name_file(file: Path) -> str:
        path = named_path(file)
        return (path.relative_to(folder) if path.is_relative_to(folder) else path).as_posix()

    def quote(value: object) -> str:
        return json.dumps(value, ensure_ascii=False)

    # An entry names its invariants, and would then be about the module's Spec.
    configuration = question.configuration
    if subject.model and subject.differs_from_spec and not question.properties:
        configuration = Path(subject.model.place.path)
    names = NamesAt(subject.system.module.scope)
    values = {
        "module": name_file(question.file),
        "invariants": _list_names(table),
        "spec": subject.system.name if _has_unnamed_theorem(table) else question.specification,
        "config": configuration and name_file(configuration),
        "init": overrides.init,
        "next": overrides.next,
        "cinit": overrides.cinit,
        "assume": [*question.assumed, *(show(guess, ONE_LINE, names=names) for guess in table.scope.guesses)],
        "fixed-constants": table.scope.only_model,
    }
    yield from (f"{key} = {quote(value)}" for key, value in values.items() if value)
    if overrides.constants:
        pairs = (re.split("=|(?=<-)", entry, maxsplit=1) for entry in overrides.constants)
        entries = [f"{quote(name.strip())} = {quote(value.strip())}" for name, value in pairs]
        yield f"set = {{ {', '.join(entries)} }}"
