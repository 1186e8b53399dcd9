"""Find the TLC model of a specification."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Final

from tlaverify.kernel.diagnostic import Diagnostic, DiagnosticError
from tlaverify.kernel.sequent import Place
from tlaverify.semantics.program import ModuleInfo
from tlaverify.session.workspace import Workspace
from tlaverify.states.constants.modelled import Modelled
from tlaverify.states.tlc.configuration import Configuration, read_configuration
from tlaverify.states.tlc.configured import modelled, system_of_model
from tlaverify.systems.system import TransitionSystem

_EXTENDS: Final = re.compile(r"^\s*EXTENDS\s+(\w+(?:\s*,\s*\w+)*)", re.MULTILINE)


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
    """The TLC model for the specification in ``file``; None if there is none.

    It is ``Queue.cfg`` beside ``Queue.tla``, or else ``MCQueue.cfg`` or another configuration whose module
    extends Queue, or else one without a module that is called after Queue, such as ``Queue_small.cfg``.

    named  the configuration to use, if the user named one.

    Raises DiagnosticError if the configuration or its module cannot be read.
    """
    if named is not None and not named.is_file():
        raise DiagnosticError([Diagnostic("configuration", f"there is no file {named}")])
    found = named or next(_beside(file), None)
    if found is None:
        return None
    own = found.with_suffix(".tla")
    target = own if own.is_file() and (own == file or _extends(own, file.stem)) else file
    snapshot = workspace.snapshot(target, (target.parent, file.parent, *roots))
    if snapshot.program is None:
        raise DiagnosticError(snapshot.diagnostics)
    text = found.read_text(encoding="utf-8", errors="replace")
    return TlcModel(
        snapshot.program.main, read_configuration(text, str(found)), Place(str(found), 1, 1, 1, 1)
    )


def _beside(file: Path) -> Iterator[Path]:
    """The configurations that may belong to the specification, the most likely first."""
    own = file.with_suffix(".cfg")
    if own.is_file():
        yield own
    others = [c for c in sorted(file.parent.glob("*.cfg")) if c != own and c.with_suffix(".tla").is_file()]
    others.sort(key=lambda c: (c.stem != f"MC{file.stem}", not c.stem.startswith("MC")))
    yield from (c for c in others if _extends(c.with_suffix(".tla"), file.stem))
    yield from (c for c in sorted(file.parent.glob(f"{file.stem}[_-]*.cfg")) if c not in others)


def _extends(module: Path, name: str, depth: int = 3) -> bool:
    """Whether the module in the file extends the module ``name``, directly or through modules in the same
    folder."""
    found = _EXTENDS.search(module.read_text(encoding="utf-8", errors="replace"))
    names = re.split(r"\s*,\s*", found[1]) if found else []
    others = (module.with_name(f"{n}.tla") for n in names)
    return name in names or any(depth and o.is_file() and _extends(o, name, depth - 1) for o in others)
