"""Evaluate a constant expression, as ``verify eval`` does."""

from collections.abc import Sequence
from pathlib import Path
from typing import Final

from tlaverify.check.session.modules.find_model import find_model
from tlaverify.check.session.modules.formulas import read_expressions
from tlaverify.check.session.modules.workspace import Workspace
from tlaverify.check.session.usage import UsageProblem
from tlaverify.kernel.diagnostic import Diagnostic, DiagnosticError, error_at, warn_of
from tlaverify.kernel.mentions import symbols_under
from tlaverify.kernel.sequent import Place
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Kind, Term, builtin
from tlaverify.language.semantics.program import Program
from tlaverify.models.evaluate.values import Value
from tlaverify.models.modelcheck.model import TlcModel
from tlaverify.models.states.instance import Instance
from tlaverify.models.states.problems import NotExplored
from tlaverify.models.states.tlc.apply_record import apply_record
from tlaverify.models.states.tlc.configuration import Configuration
from tlaverify.models.states.tlc.configured import instance_of
from tlaverify.models.states.tlc.record import ModelRecord
from tlaverify.models.systems.read import system_of

_STANDARD: Final = ("Integers", "Sequences", "FiniteSets", "TLC")
_WITHOUT_MODULE: Final = (
    *_STANDARD,
    "Bags",
    "Functions",
    "FiniteSetsExt",
    "SequencesExt",
    "Json",
    "CSV",
    "IOUtils",
)


def evaluate_text(
    text: str, file: Path | None, record: ModelRecord, roots: Sequence[Path]
) -> tuple[Value, list[Diagnostic]]:
    """The value of an expression with the definitions of a module and the constants of its model.

    Also returns what it has printed, and where TLC may differ.  Raises DiagnosticError and UsageProblem.
    """
    workspace = Workspace()
    if file is None and (record.config or record.constants):
        raise UsageProblem("constants need a module", "name it after the expression")
    if file is not None and not file.is_file():
        raise UsageProblem(f"there is no file {file}")
    model = None if file is None else find_model(workspace, file, roots, record.config, record)
    if model is not None:
        assert file is not None
        file, roots = Path(model.module.path), (*model.record.include, file.parent, *roots)
    program, term = _read(workspace, text, file, roots)
    if model is None:
        configuration = apply_record(Configuration(), record, program.main)
        model = TlcModel(program, configuration, Place(program.main.path, 1, 1, 1, 1))
    instance = _instance_for(term, model, program)
    instance.run.only_shows_texts = True
    try:
        value = instance.value(term)
    except NotExplored as error:
        in_file = error.place is not None and error.place.path != program.main.path
        message = f"no value was found: {error.reason}"
        raise error_at("not-listed", message, error.place if in_file else None, hints=error.hints) from None
    remarks = [Diagnostic("output", line, severity="note") for line in instance.run.printed]
    remarks += (warn_of("two-readings", line) for line in instance.departures)
    return value, remarks


def _read(workspace: Workspace, text: str, file: Path | None, roots: Sequence[Path]) -> tuple[Program, Term]:
    given = [("eval", text)]
    try:
        program, terms = read_expressions(workspace, file, roots, given, () if file else _WITHOUT_MODULE)
    except DiagnosticError:
        if file is None:
            raise
        # These come second, because the module may have its own operators of their names.
        program, terms = read_expressions(workspace, file, roots, given, _STANDARD)
    return program, terms[0]


def _instance_for(term: Term, model: TlcModel, program: Program) -> Instance:
    """Only the constants that the term uses need values."""
    module, given = program.main, model.ordered_configuration()
    missing = [c for c in module.constants if c.name not in (*given.values, *given.replaced, *given.cases)]
    system = system_of(
        replace(module, constants=tuple(c for c in module.constants if c not in missing)),
        builtin("TRUE"),
        builtin("FALSE"),
    )
    instance = instance_of(system, given, model.place)
    for symbol in symbols_under([term], instance.definitions):
        if symbol in missing:
            raise UsageProblem(f"the constant {symbol.name} has no value", f"add --set {symbol.name}=VALUE")
        if symbol.kind is Kind.VARIABLE:
            hint = "to see a state in which a predicate holds, use verify check --reach"
            raise UsageProblem(f"the expression reads the variable {symbol.name}", hint)
    return instance
