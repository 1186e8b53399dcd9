"""Find the TLC model of a specification."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path

from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.kernel.sequent import Place
from tlaverify.semantics.program import ModuleInfo
from tlaverify.session.workspace import Workspace
from tlaverify.states.constants.modelled import Modelled
from tlaverify.states.tlc.configuration import Configuration
from tlaverify.states.tlc.configured import modelled, system_of_model
from tlaverify.states.tlc.find import configurations_of, load_configuration, module_of
from tlaverify.systems.system import TransitionSystem


@dataclass(frozen=True, slots=True)
class TlcModel:
    """A TLC configuration with its module.

    module  the module of the configuration: that of the specification, or one that extends it.
    place   the configuration's file.
    """

    module: ModuleInfo
    configuration: Configuration
    place: Place

    @property
    def name(self) -> str:
        """The file name, such as ``Queue.cfg``."""
        return Path(self.place.path).name

    @property
    def invariants(self) -> tuple[str, ...]:
        return tuple(dict.fromkeys(self.configuration.named("invariants")))

    @property
    def specified(self) -> tuple[str, ...]:
        """The names given for SPECIFICATION, INIT and NEXT."""
        sections = ("specification", "init", "next")
        return tuple(n for s in sections for n in self.configuration.named(s))

    @property
    def replaced(self) -> tuple[str, ...]:
        """The definitions that the configuration replaces.  With these, the model belongs to another
        specification."""
        constants = {c.name for c in self.module.constants}
        known = (*self.configuration.replaced, *self.configuration.values)
        return tuple(n for n in known if n not in constants and self.module.scope.lookup(n) is not None)

    def system(self, module: ModuleInfo) -> TransitionSystem:
        """The system that the configuration names, read in ``module``.  Raises DiagnosticError."""
        return system_of_model(module, self.configuration, self.place)

    def examples(self, system: TransitionSystem) -> Modelled:
        """The system with the configuration's constants as examples.  Raises DiagnosticError."""
        return modelled(system, self.configuration, self.place, self.module)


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
    return TlcModel(snapshot.program.main, configuration, place)
