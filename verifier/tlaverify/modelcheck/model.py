"""A TLC configuration with its module: what it checks, and the model that it describes."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from pathlib import Path

from tlaverify.evaluate.values import Model
from tlaverify.kernel.diagnostic import DiagnosticError, error_at
from tlaverify.kernel.rewrite import subterms
from tlaverify.kernel.sequent import Definition, Place
from tlaverify.kernel.term import Apply, Bind, Binder, Kind, Level, Symbol, Term, is_builtin, negation, ref
from tlaverify.modelcheck.results import ASSERTIONS, DEADLOCK, Check, CheckKind
from tlaverify.semantics.levels import level_of
from tlaverify.semantics.program import ModuleInfo, Program
from tlaverify.semantics.scope import Defined
from tlaverify.session.workspace import Workspace
from tlaverify.states.constants.modelled import Modelled
from tlaverify.states.instance import Instance
from tlaverify.states.problems import NotExplored
from tlaverify.states.tlc.configuration import Configuration
from tlaverify.states.tlc.configured import formula_named, instance_of, modelled, system_of_model
from tlaverify.states.tlc.find import configurations_of, load_configuration, module_of
from tlaverify.systems.actions import disjuncts
from tlaverify.systems.read import in_module
from tlaverify.systems.system import TransitionSystem
from tlaverify.systems.unfold import unfold_head


@dataclass(frozen=True, slots=True)
class FiniteModel:
    """An instance, and the limits of its exploration.

    name                the file name of the configuration; empty for a small instance.
    constraints         by name, the predicates outside which states are not explored.
    action_constraints  by name, the actions outside which steps are not taken.
    symmetry, view      the terms of SYMMETRY and VIEW.
    """

    instance: Instance
    name: str = ""
    constraints: Mapping[str, Term] = field(default_factory=dict)
    action_constraints: Mapping[str, Term] = field(default_factory=dict)
    symmetry: Term | None = None
    view: Term | None = None

    def replaced_in(self, terms: Iterable[Term]) -> tuple[str, ...]:
        r"""The definitions under the specification and these terms that the configuration replaces.

        A model value for ``CHOOSE v : v \notin S`` is a possible meaning of it, and does not count.
        """
        instance = self.instance
        used = symbols_under([instance.system.specification, *terms], instance.definitions)
        given = (*instance.constants, *instance.replaced)
        changed = (s for s in given if s.kind is not Kind.CONSTANT and s in used)
        return tuple(dict.fromkeys(s.name for s in changed if not _is_outsider(instance, s)))


def symbols_under(terms: Iterable[Term], definitions: Mapping[Symbol, Definition]) -> dict[Symbol, None]:
    """The symbols in the terms and in the definitions that they use, also in those of replaced constants."""
    found: dict[Symbol, None] = {}
    todo = list(terms)
    for term in todo:  # grows during the iteration
        for op in (t.op for t in subterms(term) if isinstance(t, Apply) and t.op not in found):
            found[op] = None
            todo += [definitions[op].body] if op in definitions else []
    return found


def _is_outsider(instance: Instance, symbol: Symbol) -> bool:
    r"""Whether the symbol is ``CHOOSE v : v \notin S``, and has a model value that is not in S."""
    definition, value = instance.system.definitions.get(symbol), instance.constants.get(symbol)
    body = None if definition is None else definition.body
    if not isinstance(value, Model) or not isinstance(body, Bind) or body.binder is not Binder.CHOOSE:
        return False
    chosen, inside = body.bounds[0], negation(body.body)
    if chosen.domain is not None or not is_builtin(inside, "\\in") or inside.args[0] != ref(chosen.symbol):
        return False
    try:
        return bool(instance.call(instance.predicate(body.body, [chosen.symbol]), (), value))
    except NotExplored:
        return False


@dataclass(frozen=True, slots=True)
class TlcModel:
    """A TLC configuration with its module.

    program  the configuration's module, which is the specification's or extends it, with all that it uses.
    place    the configuration's file.
    """

    program: Program
    configuration: Configuration
    place: Place

    @property
    def module(self) -> ModuleInfo:
        return self.program.main

    @property
    def name(self) -> str:
        """The file name, such as ``Queue.cfg``."""
        return Path(self.place.path).name

    @property
    def specified(self) -> tuple[str, ...]:
        """The names given for SPECIFICATION, INIT and NEXT."""
        sections = ("specification", "init", "next")
        return tuple(n for s in sections for n in self.configuration.named(s))

    def system(self) -> TransitionSystem:
        """The system that the configuration names.  Raises DiagnosticError."""
        return system_of_model(self.module, self.configuration, self.place)

    def examples(self, system: TransitionSystem) -> Modelled:
        """The system with the configuration's constants as examples.  Raises DiagnosticError."""
        return modelled(system, self.configuration, self.place, self.module)

    def checks(self, system: TransitionSystem) -> tuple[Check, ...]:
        """What TLC checks of the system with this configuration.  Raises DiagnosticError.

        ``results.EVALUATION`` and the ASSUMEs belong to every model, and are not among them.
        """
        named = [
            *(check_of(self.module, n, f) for n, f in self._formulas("invariants", Level.STATE)),
            *(check_of(self.module, n, f, True) for n, f in self._formulas("properties", Level.TEMPORAL)),
            *(Check(CheckKind.POSSIBLE, n, f) for n, f in self._formulas("possible", Level.ACTION)),
            *(
                Check(CheckKind.POSTCONDITION, n, f)
                for n, f in self._formulas("postconditions", Level.ACTION)
            ),
        ]
        if not system.variables:
            return tuple(named)
        deadlock = self.configuration.named("check_deadlock") != ("FALSE",)
        replacements = map(self.module.scope.lookup, self.configuration.replaced.values())
        bodies = [entry.definition.body for entry in replacements if isinstance(entry, Defined)]
        used = symbols_under([system.init, system.next, *bodies], self.module.definitions)
        asserts = any((s.scope, s.name) == ("TLC", "Assert") for s in used)
        return (*named, *[DEADLOCK] * deadlock, *[ASSERTIONS] * asserts)

    def finite(self, system: TransitionSystem) -> FiniteModel:
        """The model of the system under this configuration.  Raises DiagnosticError."""
        if system.variables != self.module.variables:
            message = f"module {self.module.name} has other variables than {system.name}"
            raise error_at("configuration", message, self.place)
        symmetry, view = (dict(self._formulas(section, Level.STATE)) for section in ("symmetry", "view"))
        system = in_module(system, self.module)
        instance = instance_of(system, self.configuration, self.place)
        if any(s.level is Level.ACTION for s in (*instance.replaced, *instance.constants)):
            actions = disjuncts(system.next, instance.definitions, system.place)  # those of the replacements
            instance = instance_of(replace(system, actions=actions), self.configuration, self.place)
        return FiniteModel(
            instance, self.name,
            dict(self._formulas("constraints", Level.STATE)),
            dict(self._formulas("action_constraints", Level.ACTION)),
            next(iter(symmetry.values()), None), next(iter(view.values()), None),
        )

    def _formulas(self, section: str, highest: Level) -> Iterator[tuple[str, Term]]:
        for name in dict.fromkeys(self.configuration.named(section)):
            formula = formula_named(self.module, name, self.place)
            if level_of(formula, self.module.definitions) > highest:
                wanted = "a state predicate" if highest is Level.STATE else "a state predicate or an action"
                raise error_at("configuration", f"{name} is not {wanted}", self.place)
            yield name, formula


def check_of(module: ModuleInfo, name: str, formula: Term, temporal: bool = False) -> Check:
    """The check of a named formula.  ``[]P`` is the invariant P.

    temporal  whether a state predicate is a PROPERTY, which is about the initial states only.
    """
    inner = unfold_head(formula, module.definitions)
    if is_builtin(inner, "[]") and level_of(inner.args[0], module.definitions) <= Level.STATE:
        return Check(CheckKind.INVARIANT, name, inner.args[0])
    invariant = not temporal and level_of(formula, module.definitions) <= Level.STATE
    return Check(CheckKind.INVARIANT if invariant else CheckKind.PROPERTY, name, formula)


def find_model(
    workspace: Workspace, file: Path, roots: Sequence[Path], named: Path | None = None
) -> TlcModel | None:
    """The first TLC model for the specification in ``file`` (``configurations_of``); None if there is none.

    named  the configuration to use, if the user named one.

    Raises DiagnosticError if the configuration or its module cannot be read.
    """
    found = named or next(configurations_of(file), None)
    if found is None:
        return None
    configuration, place = load_configuration(found)
    target = module_of(found, file)
    snapshot = workspace.snapshot(target, roots if target == file else (file.parent, *roots))
    if snapshot.program is None:
        raise DiagnosticError(snapshot.diagnostics)
    return TlcModel(snapshot.program, configuration, place)
