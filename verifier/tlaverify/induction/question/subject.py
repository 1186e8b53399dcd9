"""Decide what a question is about: the module, the specification, the TLC model and the checks.

This is decided once, as terms of the user's own modules.  Added assumptions cannot change it.
"""

import re
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from pathlib import Path
from typing import Literal

from msgspec import Struct, field

from tlaverify.check.session.modules.find_model import find_model, find_record
from tlaverify.check.session.modules.formulas import extend_module
from tlaverify.check.session.modules.snapshot import warnings_of_all
from tlaverify.check.session.modules.translations import judge_staleness, require_current_translations
from tlaverify.check.session.modules.workspace import Workspace
from tlaverify.check.session.usage import UsageProblem
from tlaverify.kernel.diagnostic import Annotation, Diagnostic, DiagnosticError, error_at
from tlaverify.kernel.escapes import quote_path, quote_word
from tlaverify.kernel.mentions import symbols_under
from tlaverify.kernel.operators import is_formula
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Kind, Level, Symbol, Term, ref
from tlaverify.language.semantics.levels import level_of
from tlaverify.language.semantics.load import library_modules
from tlaverify.language.semantics.naming import NamesAt
from tlaverify.language.semantics.printing import ONE_LINE, show
from tlaverify.language.semantics.problems import did_you_mean
from tlaverify.language.semantics.program import ModuleInfo, Program
from tlaverify.language.semantics.readings import FREE_CHOICE
from tlaverify.language.semantics.scope import Defined
from tlaverify.language.syntax import ast
from tlaverify.models.modelcheck.model import TlcModel, check_of
from tlaverify.models.modelcheck.results import Check, CheckKind
from tlaverify.models.modelcheck.specifications import (
    default_system,
    have_same_behaviours,
    have_same_prefixes,
    have_same_steps,
    list_rivals,
    own_spec,
    refuse_rivals,
    require_one_specification,
    starts_within,
    steps_within,
)
from tlaverify.models.modelcheck.warnings import is_about_initial_states, question_warnings, stub_problem
from tlaverify.models.states.tlc.find import configurations_of, own_configurations
from tlaverify.models.states.tlc.record import NO_OVERRIDES, ModelRecord
from tlaverify.models.systems.initialisers import read_initialiser
from tlaverify.models.systems.read import implication, in_module, read_claim, read_system
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.models.systems.unfold import unfold_head


class Question(Struct, frozen=True):
    """A question about the specification in ``file``.

    properties     the names of definitions or theorems.  If there are none, the question is about every check
                   of the configuration, or else about the first theorem without a proof.
    specification  the name of the specification; empty for the one that ``read_subject`` finds.
    typing         the name of the type invariant; empty if it is to be found.
    assumed, hints  formulas in the module's scope.
    configuration  the TLC configuration; None for the one beside the module, if there is one.
    lemmas         formulas in the module's scope that ``verify inductive`` adds to the properties.
    overrides      what the user changes in the model, on top of the project's settings.
    property_flag, hint_flag  the flags of the user's command for properties and hints, for messages.
    """

    file: Path
    properties: tuple[str, ...] = ()
    specification: str = ""
    typing: str = ""
    assumed: tuple[str, ...] = ()
    hints: tuple[str, ...] = ()
    configuration: Path | None = None
    lemmas: tuple[str, ...] = ()
    overrides: ModelRecord = NO_OVERRIDES
    property_flag: str = "--property"
    hint_flag: str = "--hint"

    def list_configurations(self) -> list[Path]:
        """Those that the question may be about, if it names none.  The first is the most likely."""
        if (self.specification or self.overrides.names_steps) and (self.properties or self.lemmas):
            return own_configurations(self.file)
        return list(configurations_of(self.file))

    def choose_configuration(self) -> Path | None:
        """The configuration to read; the module's own file if only flags describe the model."""
        flags_alone = None if self.overrides == NO_OVERRIDES else self.file
        return self.configuration or next(iter(self.list_configurations()), flags_alone)

    def list_roots(self, given: Sequence[Path]) -> tuple[Path, ...]:
        """The include folders of the model, and then the given ones.  Raises DiagnosticError."""
        configuration = self.choose_configuration()
        own = find_record(self.file, configuration, self.overrides).include if configuration else ()
        return (*own, *given)

    def spell_command(self, command: Literal["infer", "inductive"], *more: str) -> str:
        """The command line that asks this question, with ``more`` words at its end."""
        infers = command == "infer"  # each command gets only the flags that it has
        given = (
            *(("property" if infers else "invariant", name) for name in self.properties),
            *(("lemma", formula) for formula in self.lemmas if not infers),
            ("spec", self.specification),
            ("types", self.typing if infers else ""),
            ("config", self.configuration),
            *(("assume", formula) for formula in self.assumed),
            *(("hint", formula) for formula in self.hints if infers),
        )
        words = (word for flag, value in given if value for word in (f"--{flag}", str(value)))
        flags = (*words, *self.overrides.flags(), *more)
        return " ".join(["verify", command, quote_path(self.file), *map(quote_word, flags)])


class Subject(Struct, frozen=True):
    """What a question is about.

    program   the user's modules.  The main one has the specification and all properties.
    checks    the checks to answer.
    skipped   the other checks of the configuration, and the other open theorems, each with the reason.
    warnings  the warnings about the text of all these modules.
    theorem   the id of the open theorem that gives the check, if nothing else names a property.
    step_start  the model's INIT, if ``system`` has the module's own Init instead of it or besides it.
    bounds    the n of each variable that this INIT draws with ``Gen(n)``, if it restates the invariant.
    initialiser  the text of the formula that ``--cinit`` assumes, if any.
    generated  each ``Gen(n)`` that limits a choice in ``system``.
    is_named  whether ``--spec`` or a theorem names the specification.
    """

    program: Program
    system: TransitionSystem
    model: TlcModel | None
    checks: tuple[Check, ...]
    skipped: tuple[tuple[Check, str], ...] = ()
    warnings: tuple[Diagnostic, ...] = ()
    theorem: str = ""
    step_start: Term | None = None
    bounds: Mapping[Symbol, Term] = field(default_factory=dict)
    initialiser: tuple[str, ...] = ()
    generated: tuple[str, ...] = ()
    is_named: bool = False

    @property
    def has_steps_of_model(self) -> bool:
        """Whether there is a model, and it has the initial predicate and the steps of ``system``."""
        return self.model is not None and have_same_steps(self.system, self.model.system())

    @property
    def differs_from_spec(self) -> bool:
        """Whether one of the user's modules has a ``Spec`` with other steps."""
        specs = (own_spec(module) for module in self.program.modules.values() if not module.library)
        return any(own is not None and not have_same_steps(own, self.system) for own in specs)


def refuse_free_choices(subject: Subject, *hints: str) -> None:
    """Raise DiagnosticError if the subject uses Gen or Guess.  A proof would be about only one choice."""
    system = subject.system
    terms = [system.specification, *system.assumed, *(c.formula for c in subject.checks if c.formula)]
    if stub := stub_problem(terms, system.definitions):
        raise error_at("free-choice", stub, system.place, hints=(*hints, FREE_CHOICE))


def read_subject(question: Question, workspace: Workspace, roots: Sequence[Path]) -> Subject:
    """Like ``open_subject``, but it refuses free choices."""
    subject = open_subject(question, workspace, roots)
    refuse_free_choices(subject)
    return subject


def open_subject(question: Question, workspace: Workspace, roots: Sequence[Path]) -> Subject:
    """The subject of a question.  Raises DiagnosticError if an input cannot be read or a name is unknown.

    If the user names a property, a configuration that is only a guess may not fit.  It is then ignored, with
    a warning.
    """
    if question.configuration is not None and not question.configuration.exists():
        raise UsageProblem(f"there is no file {question.configuration}")
    snapshot = workspace.snapshot(question.file, roots)
    if snapshot.program is None:
        raise DiagnosticError(snapshot.diagnostics)
    own = snapshot.program
    require_current_translations(own)
    if name := question.overrides.cinit:  # it is an assumption, and does not describe a model
        text = show(read_initialiser(own.main, name), ONE_LINE, names=NamesAt(own.main.scope))
        plain = replace(question, overrides=replace(question.overrides, cinit=""))
        return replace(open_subject(plain, workspace, roots), initialiser=(text,))
    try:
        model = _inherit_model(question, own, workspace, roots)
        if model is None and (configuration := question.choose_configuration()):
            model = find_model(workspace, question.file, roots, configuration, question.overrides)
        if model is not None:
            model.checks(model.examples(model.system()))  # only to learn whether the configuration fits
    except DiagnosticError as error:
        describes_model = question.configuration is not None or question.overrides != NO_OVERRIDES
        cause = error.diagnostics[0]
        if describes_model or not question.properties or cause.code == "unreadable-file":
            raise
        if own_configurations(question.file):  # it may name another specification, or switch off a bug
            raise
        where = f" ({Path(cause.annotations[0].place.path).name})" if cause.annotations else ""
        message = f"searching without a TLC configuration: {cause.message}{where}"
        ignored = replace(cause, message=message, severity="warning")
        subject = _build_subject(question, own, None)
        return replace(subject, warnings=(*subject.warnings, ignored))
    return _build_subject(question, own, model)


def _inherit_model(
    question: Question, own: Program, workspace: Workspace, roots: Sequence[Path]
) -> TlcModel | None:
    """The model of the nearest module that a module of lemmas extends, if that has no model of its own."""
    if question.configuration is not None or not question.properties or any(configurations_of(question.file)):
        return None
    for module in filter(None, map(own.modules.get, reversed(own.main.all_extends))):
        is_alike = (module.constants, module.variables) == (own.main.constants, own.main.variables)
        if module.library or not is_alike or not any(configurations_of(Path(module.path))):
            continue
        named = replace(question, file=Path(module.path)).list_configurations()
        if named and (model := find_model(workspace, Path(module.path), roots, named[0], question.overrides)):
            if model.module.name not in own.main.all_extends:
                folders = [Path(model.module.path).parent, *roots]
                own = extend_module(workspace, question.file, folders, (), [model.module.name])
            sections = dict(model.configuration.others)
            sections.pop("properties", None)
            sections["invariants"] = tuple(filter(own.main.scope.lookup, sections.get("invariants", ())))
            configuration = replace(model.configuration, others=sections, listed=())
            return replace(model, program=own, configuration=configuration)
    return None


def _build_subject(question: Question, own: Program, model: TlcModel | None) -> Subject:
    wider = own if model is None else model.program
    named = [find_check(_choose_module(own.main, wider.main, n), n) for n in question.properties]
    configured = () if model is None else model.checks(model.system())
    named = [
        (check if claimed else _restore_temporal_check(check, own.main, model), claimed)
        for check, claimed in named
    ]
    at_the_end = {c.name: c for c in configured if c.kind is CheckKind.POSTCONDITION}
    named = [(at_the_end.get(check.name, check), claimed) for check, claimed in named]
    theorems: list[tuple[str, Check]] = []
    if not named and not any(c.formula is not None for c in configured):
        theorems = sorted(_list_open_theorems(own.main), key=lambda t: t[1].kind is not CheckKind.INVARIANT)
        named = [find_check(own.main, name) for name, _ in theorems[:1]]
        if not named and model is None and not question.lemmas:
            names = ", ".join(list_state_predicates(own.main)) or "P"
            hint = f"name a state predicate with {question.property_flag}: {names}"
            raise _make_refusal(own.main, "no property is named", hint)
    system = _choose_system(question, own.main, model, named)
    if named and model is not None and _only_names_steps(question) and model.record.config == question.file:
        model = None  # it has only served to build the system
    checks, skipped = tuple(dict.fromkeys(check for check, _ in named)), list[tuple[Check, str]]()
    if model is not None:
        taken = {check.name for check in checks}
        others = [c for c in model.checks(in_module(system, wider.main)) if c.name not in taken]
        if question.properties:
            skipped = [(c, "not selected by --property") for c in others]
        elif question.specification or have_same_steps(system, model.system()):
            checks += tuple(others)
        else:
            skipped = [(c, f"{model.name} is about {model.system().name}") for c in configured]
    why = "only the first theorem without a proof is checked; name the others"
    skipped += [(check, why) for _, check in theorems[1:] if check not in checks]
    terms = [system.specification, *(c.formula for c in checks if c.formula is not None)]
    known = {*own.main.definitions, *own.main.constants, *own.main.variables}
    mentioned = symbols_under(terms, wider.main.definitions)
    needed = (symbol for symbol in mentioned if symbol.kind not in (Kind.BUILTIN, Kind.BOUND))
    program = own if system.variables == own.main.variables and known.issuperset(needed) else wider
    system = in_module(system, program.main)
    warnings = (
        *_list_warnings(wider),
        *_warn_of_other_specification(question, own.main, system, checks),
        *question_warnings(model, system, checks),
        *_warn_of_other_kind(checks, configured, model),
    )
    theorem = theorems[0][0] if theorems else ""
    is_named = bool(question.specification) or any(claimed is not None for _, claimed in named)
    return Subject(
        program,
        system,
        model,
        checks,
        skipped=tuple(skipped),
        warnings=warnings,
        theorem=theorem,
        is_named=is_named,
    )


def _only_names_steps(question: Question) -> bool:
    """Whether nothing but ``--init`` and ``--next`` describes a model."""
    rest = replace(question.overrides, init="", next="")
    return rest == NO_OVERRIDES and not question.list_configurations()


def _restore_temporal_check(check: Check, module: ModuleInfo, model: TlcModel | None) -> Check:
    """The check of ``P == []Q`` as a temporal property, if the model replaces a temporal part of P."""
    entry = module.scope.lookup(check.name) or (model and model.module.scope.lookup(check.name))
    if model is None or not isinstance(entry, Defined) or entry.info.level is not Level.TEMPORAL:
        return check
    formula = ref(entry.definition.symbol)
    return Check(CheckKind.PROPERTY, check.name, formula) if model.replaces_temporal(formula) else check


def _choose_system(
    question: Question,
    module: ModuleInfo,
    model: TlcModel | None,
    named: Sequence[tuple[Check, TransitionSystem | None]],
) -> TransitionSystem:
    """The specification that the question is about.

    It is the first of: the one that the flags name, that of the named theorems, that of the configuration,
    and the module's own.

    named  the checks that the user names, each with its specification if it is a theorem.
    """
    checks = [check for check, _ in named]
    claimed = [system for _, system in named if system is not None]
    if model is not None and (model.record.init or model.record.next):
        if question.specification or claimed:
            message = "--init and --next conflict with the specification that --spec or a theorem names"
            raise _make_refusal(module, message, f"name a definition with {question.property_flag}")
        return model.system()
    if name := question.specification:
        home = module if model is None or _has(module, name) else model.module
        if not _has(home, name):
            raise _refuse_unknown(home, name)
        return read_system(home, name)
    if len({system.specification for system in claimed}) > 1:
        raise _make_refusal(module, "the theorems are about different specifications", "name one at a time")
    if claimed:
        return claimed[0]
    if model is None:
        require_one_specification(module, checks)
        return default_system(module)
    configured = model.system()
    if configured.variables and not model.specified:
        require_one_specification(model.module, checks or model.checks(configured))
    own = own_spec(module)
    if own is None or not question.properties or question.configuration is not None:
        return configured
    return _choose_between(own, model, checks, _is_own_model(question, Path(model.place.path), module))


def _is_own_model(question: Question, configuration: Path, module: ModuleInfo) -> bool:
    """Whether the user has tied the configuration to the module, by its name or in the settings."""
    is_namesake = configuration.stem in (module.name, *module.all_extends)
    return is_namesake or configuration in own_configurations(question.file)


def _choose_between(
    own: TransitionSystem, model: TlcModel, checks: Sequence[Check], is_own_model: bool
) -> TransitionSystem:
    """The system for named properties, if the module has a ``Spec`` and the user names no configuration.

    ``verify check`` explores the model's system.  ``Spec`` must not hide what that would find.
    """
    configured = model.system()
    if have_same_behaviours(own, configured) or (is_own_model and model.configuration.named("specification")):
        return configured
    if have_same_prefixes(own, configured) and not list_rivals(own, [configured], checks):
        return own  # a written proof then has the statement that people expect
    is_narrower = starts_within(configured, own)
    # Such a configuration may test an inductive step, and then says nothing about the named properties.
    is_other_test = not is_narrower and {check.name for check in checks}.isdisjoint(
        model.configuration.listed
    )
    if is_own_model and not is_other_test:
        return configured
    if not is_own_model and (is_other_test or (is_narrower and steps_within(configured, own))):
        return own  # the neighbour only lends its constants
    hints = (
        "for the module's own, give --spec Spec",
        f"for the other, give --config {quote_path(model.place.path)}",
    )
    raise refuse_rivals(
        f"the module and {model.name} have different specifications", [own, configured], *hints
    )


def _warn_of_other_kind(
    checks: Sequence[Check], configured: Sequence[Check], model: TlcModel | None
) -> Iterator[Diagnostic]:
    """A warning if a named predicate is checked in all states, but by TLC only in the initial ones."""
    invariants = {c.name for c in checks if c.kind is CheckKind.INVARIANT and c not in configured}
    for check in configured:
        if model is not None and check.name in invariants and is_about_initial_states(check, model.system()):
            yield Diagnostic(
                "other-question",
                f"{check.name} is checked as an invariant here",
                severity="warning",
                notes=(f"{model.name} has it under PROPERTY, where it is about the initial states only",),
            )


def _warn_of_other_specification(
    question: Question, module: ModuleInfo, system: TransitionSystem, checks: Sequence[Check]
) -> Iterator[Diagnostic]:
    """A note if the user may take the answer for one about ``Spec``."""
    own = None if question.specification else own_spec(module)
    if own is not None and list_rivals(system, [own], checks):
        yield Diagnostic(
            "other-question",
            f"the answers are about {system.name}, not about Spec",
            (Annotation(own.place),),
            "note",
            hints=("--spec Spec selects this one",),
        )


def _choose_module(own: ModuleInfo, modelled: ModuleInfo, name: str) -> ModuleInfo:
    """Where the name is looked up.  A LOCAL definition must not hide the one that the model checks."""
    is_hidden = name not in own.exports and isinstance(modelled.scope.lookup(name), Defined)
    is_local = is_hidden and isinstance(own.scope.lookup(name), Defined)
    return own if _has(own, name) and not is_local else modelled


def _has(module: ModuleInfo, name: str) -> bool:
    theorems = (n for theorem in module.theorems for n in (theorem.id, theorem.name))
    return module.scope.lookup(name.partition("!")[0]) is not None or name in theorems


def find_check(module: ModuleInfo, name: str) -> tuple[Check, TransitionSystem | None]:
    """The check for a definition or a theorem, and the specification that the theorem is about."""
    entry = module.scope.lookup(name)
    if isinstance(entry, Defined) and not entry.definition.params:
        formula = ref(entry.definition.symbol)
        if level_of(formula, module.definitions) is Level.ACTION:
            hint = f"define [][{name}]_vars to say that every step satisfies it"
            raise _make_refusal(module, f"{name} is an action, not a property", hint)
        return check_of(module, name, formula), None
    theorem = next((t for t in module.theorems if name in (t.id, t.name)), None)
    if theorem is None:
        raise _refuse_unknown(module, name)
    if (claim := read_claim(module, theorem)) is not None:
        shown = next(iter(symbols_under([claim.invariant], {})), None)
        title = shown.name if shown is not None and claim.invariant == ref(shown) else name
        return Check(CheckKind.INVARIANT, title, claim.invariant), read_system(module, theorem.id)
    name = theorem.name or name
    if (sides := implication(theorem.statement)) is None:
        raise _make_refusal(module, f"{name} does not claim an invariant", "Spec => []P does")
    return check_of(module, name, sides[1], temporal=True), read_system(module, theorem.id)


def _list_open_theorems(module: ModuleInfo) -> Iterator[tuple[str, Check]]:
    """The id and the check of each theorem ``Spec => Property`` without a proof."""
    for theorem in module.theorems:
        if theorem.node.proof is None or isinstance(theorem.node.proof, ast.OmittedProof):
            with suppress(DiagnosticError):  # it is about no specification
                yield theorem.id, find_check(module, theorem.id)[0]


def list_state_predicates(module: ModuleInfo) -> Iterator[str]:
    """The names of the module's state predicates, except ``Init``."""
    library = library_modules()
    for name, entry in module.exports.items():
        if not isinstance(entry, Defined) or entry.definition.symbol.scope in library:
            continue
        if not entry.definition.params and name != "Init":
            body = unfold_head(entry.definition.body, module.definitions)
            if level_of(body, module.definitions) is Level.STATE and is_formula(body):
                yield name


def _list_warnings(program: Program) -> list[Diagnostic]:
    """The warnings of ``verify all`` for each of the user's modules, a stale PlusCal translation first."""
    return sorted(map(judge_staleness, warnings_of_all(program)), key=lambda d: d.code != "stale-translation")


def _refuse_unknown(module: ModuleInfo, name: str) -> DiagnosticError:
    known = [n for n, e in module.exports.items() if isinstance(e, Defined)]
    message = f"the module has no definition or theorem {name}"
    return _make_refusal(module, message, *did_you_mean(name, known))


def _make_refusal(module: ModuleInfo, message: str, *hints: str) -> DiagnosticError:
    return error_at("usage", message, module.source.place(module.node.span), hints=hints)


def split_lemma(text: str) -> tuple[str, str]:
    """The name, if any, and the formula of ``Name == formula``.  The formula keeps its columns."""
    named = re.match(r"(\s*([A-Za-z]\w*)\s*==)(?!=)", text)
    return (named[2], re.sub(r"\S", " ", named[1]) + text[named.end() :]) if named else ("", text)
