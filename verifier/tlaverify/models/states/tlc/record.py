"""Everything that says which model is checked, and how."""

import hashlib
import os
from collections.abc import Iterator
from pathlib import Path
from typing import TYPE_CHECKING, Final

from msgspec import Struct

if TYPE_CHECKING:
    from tlaverify.models.evaluate.values import Value

DEADLOCK_NAME: Final = "deadlock"
ASSERTIONS_NAME: Final = "assertions"
"""What users call the two checks that have no definition."""


class ModelRecord(Struct, frozen=True):
    """A model, or what one source says of it: a table of the settings, or the flags.

    config       the .cfg file, or the module's file if it has a CONFIG part or there is no configuration.
    module       the root module; None if it must be found from ``config``.
    include      more folders in which to look for modules.
    deadlock     whether a deadlock is an error; None leaves that to the configuration.
    constants    entries such as ``N = 3``, which override the configuration's.  The last one for a name wins.
    properties   the only checks to make; empty for those of the configuration.
    environment  the names and values of variables for ``IOEnv``.
    data         more folders from which the specification may read files.
    writable     the folders in which it may also change files that it has not created.
    expect_violation  the check that must fail; empty if the model must pass.
    init, next   the names that override the configuration's INIT and NEXT, or its SPECIFICATION.
    specification  the name that overrides all three.
    cinit        the name of a predicate that the constants satisfy.
    initialised  one of the choices of constants that ``cinit`` allows.
    is_example   whether that choice stands for all, over which a symbolic search ranges.
    symbolic     whether the model is for ``--symbolic``, which reads it as Apalache would.
    """

    config: Path | None = None
    module: Path | None = None
    include: tuple[Path, ...] = ()
    deadlock: bool | None = None
    constants: tuple[str, ...] = ()
    properties: tuple[str, ...] = ()
    environment: tuple[tuple[str, str], ...] = ()
    data: tuple[Path, ...] = ()
    expect_violation: str = ""
    writable: tuple[Path, ...] = ()
    init: str = ""
    next: str = ""
    cinit: str = ""
    initialised: tuple[tuple[str, Value], ...] = ()
    is_example: bool = False
    symbolic: bool = False
    specification: str = ""

    @property
    def selected(self) -> tuple[str, ...]:
        """The names of the checks to make; empty for those of the configuration."""
        return tuple(dict.fromkeys(filter(None, (*self.properties, self.expect_violation))))

    @property
    def names_steps(self) -> bool:
        """Whether it names both Init and Next, or a whole specification."""
        return bool(self.specification or (self.init and self.next))

    @property
    def needs_no_guess(self) -> bool:
        """Whether it names all that is checked.  For Apalache, Init and Next go without saying."""
        return bool(self.selected) and (self.names_steps or self.symbolic)

    def overridden_by(self, other: ModelRecord) -> ModelRecord:
        """Combine two sources.  If ``other`` selects checks, it also decides the expected result."""
        selecting = other if other.selected else self
        deadlock = None if DEADLOCK_NAME in other.selected else self.deadlock
        return ModelRecord(
            config=other.config or self.config,
            module=other.module or self.module,
            include=tuple(dict.fromkeys((*other.include, *self.include))),
            deadlock=deadlock if other.deadlock is None else other.deadlock,
            constants=(*self.constants, *other.constants),
            properties=selecting.properties,
            environment=tuple(dict((*self.environment, *other.environment)).items()),
            data=tuple(dict.fromkeys((*other.data, *self.data))),
            writable=tuple(dict.fromkeys((*other.writable, *self.writable))),
            expect_violation=selecting.expect_violation,
            init=other.init or self.init,
            next=other.next or self.next,
            cinit=other.cinit or self.cinit,
            initialised=other.initialised or self.initialised,
            is_example=other.is_example,
            symbolic=other.symbolic,
            specification=other.specification or self.specification,
        )

    def flags(self) -> Iterator[str]:
        """The words of a command line that give the same behaviours."""
        named = {
            "--spec": self.specification,
            "--init": self.init,
            "--next": self.next,
            "--cinit": self.cinit,
        }
        for flag, name in named.items():
            if name:
                yield from (flag, name)
        if self.deadlock is False:
            yield "--no-deadlock"
        for entry in self.constants:
            yield from ("--set", entry)
        for name, value in self.environment:
            yield from ("--env", f"{name}={value}")
        for folder in self.data:
            yield from ("--data", str(folder))


NO_OVERRIDES: Final = ModelRecord()


class InductiveRecord(Struct, frozen=True):
    """An ``[[inductive]]`` table of the settings: a question of ``verify inductive`` for the gate."""

    module: Path
    invariants: tuple[str, ...]
    model: ModelRecord = NO_OVERRIDES
    assumed: tuple[str, ...] = ()
    fixed_constants: bool = False
    name: str = ""
    specification: str = ""

    @property
    def title(self) -> str:
        """Unique among the tables about one module."""
        return self.name or ", ".join(sorted(self.invariants))


def environment_digest() -> str:
    """Identifies what ``IOEnv`` reads.  A model may compute a variable's name, so all of them count."""
    return hashlib.sha256(ascii(sorted(os.environ.items())).encode()).hexdigest()
