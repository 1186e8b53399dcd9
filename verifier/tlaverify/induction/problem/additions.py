"""Add assumptions and hints from the command line or a TLC configuration to a module."""

from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Final

from msgspec import Struct, field

from tlaverify.check.session.modules.formulas import extend_module
from tlaverify.check.session.modules.workspace import Workspace
from tlaverify.induction.problem.fresh_names import pick_unused_name
from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.kernel.hypotheses import module_assumption
from tlaverify.kernel.mentions import symbols_in
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Term, builtin, is_builtin
from tlaverify.language.semantics.program import ModuleInfo
from tlaverify.language.semantics.scope import Defined
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.obligations.context import ContextFact

_FINITE: Final = ("Cardinality", "IsFiniteSet")
STANDARD_HOMES: Final = {"Nat": "Naturals", "Int": "Integers", **dict.fromkeys(_FINITE, "FiniteSets")}
"""The standard modules that define the operators in added assumptions."""
IMPLIED: Final = "implied by the ASSUMEs"
SWITCH: Final = "a switch of the model"


class Additions(Struct, frozen=True):
    """What was added to a module.

    module   the name of the original module.
    assumed  for each added assumption, its name and its origin: ``--assume`` or a TLC configuration.
    hints    the added predicates.
    extends  the standard modules that the additions need.
    places   other origins than the configuration: ``IMPLIED``, ``SWITCH``, or an instantiated ASSUME.
    """

    module: str = ""
    assumed: Mapping[str, str] = field(default_factory=dict)
    hints: tuple[Term, ...] = ()
    extends: tuple[str, ...] = ()
    places: Mapping[Term, str] = field(default_factory=dict)


def open_module(
    workspace: Workspace,
    file: Path,
    roots: Sequence[Path],
    assumed: Sequence[str],
    hints: Sequence[str],
    using: Sequence[Term] = (),
    hint_flag: str = "--hint",
) -> tuple[ModuleInfo, Additions]:
    """Read the module in ``file``. If there are additions, return a module that extends it with them.

    assumed, hints  formulas in the module's scope, from the command line.
    using           formulas for ``add_assumptions``, whose standard operators must be in scope.
    hint_flag       the flag that an error in a hint names.

    Raises DiagnosticError for a module or formula that cannot be read.
    """
    snapshot = workspace.snapshot(file, roots)
    if snapshot.program is None:
        raise DiagnosticError(snapshot.diagnostics)
    module = snapshot.program.main
    operators = {s.name for formula in using for s in symbols_in(formula)}
    operators |= {name for name in _FINITE for text in (*assumed, *hints) if name in text}
    extends = tuple(
        dict.fromkeys(m for n, m in STANDARD_HOMES.items() if n in operators and not module.scope.lookup(n))
    )
    if not assumed and not hints and not extends:
        return module, Additions(module.name)
    taken = module.scope.names
    names = tuple(pick_unused_name(f"Assumed{i}", taken) for i in range(1, len(assumed) + 1))
    own = tuple(pick_unused_name(f"Hint{i}", taken) for i in range(1, len(hints) + 1))
    given = [("--assume", f"ASSUME {n} ==", f) for n, f in zip(names, assumed, strict=True)]
    # LOCAL keeps a hint from being taken for the module's type invariant, which a proof would cite by name.
    given += [(hint_flag, f"LOCAL {n} ==", f) for n, f in zip(own, hints, strict=True)]
    found = extend_module(workspace, file, roots, given, extends).main
    bodies = [found.scope.lookup(n) for n in own]
    terms = tuple(b.definition.body for b in bodies if isinstance(b, Defined))
    return found, Additions(module.name, dict.fromkeys(names, "--assume"), terms, extends)


def add_assumptions(
    system: TransitionSystem, additions: Additions, formulas: Sequence[Term], origin: str
) -> tuple[TransitionSystem, Additions]:
    """Add constant formulas to the system's assumptions. ``origin`` is the name of the TLC configuration."""
    origins, facts = dict(additions.assumed), list(system.assumptions)
    for formula in formulas:
        name = pick_unused_name(f"Assumed{len(origins) + 1}", {*system.module.scope.names, *origins})
        origins[name] = origin
        facts.append(ContextFact(module_assumption(as_parsed(formula), name, system.place), usable=True))
    return replace(system, assumptions=tuple(facts)), replace(additions, assumed=origins)


def as_parsed(formula: Term) -> Term:
    r"""``~(e \in S)`` for ``e \notin S``: the parser's form, in which a written proof will have it."""
    return builtin("~", builtin("\\in", *formula.args)) if is_builtin(formula, "\\notin") else formula


def list_missing_modules(module: ModuleInfo, formulas: Sequence[Term]) -> tuple[str, ...]:
    """The standard modules that a proof must extend in order to state these types."""
    used = {symbol.name for formula in formulas for symbol in symbols_in(formula)}
    homes = {**STANDARD_HOMES, "Seq": "Sequences"}
    return tuple(
        {home: None for name, home in homes.items() if name in used and not module.scope.lookup(name)}
    )
