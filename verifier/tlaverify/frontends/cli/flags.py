"""The flags that several commands share.  Each command gets a single ``Flags`` value."""

import inspect
import os
import re
import typing
from collections.abc import Callable, Sequence
from dataclasses import Field, dataclass, field, fields
from pathlib import Path
from typing import Annotated, Any, ClassVar, Final

lazy import typer

from tlaverify.check.session.usage import UsageProblem
from tlaverify.frontends.cli.output.reply import asked_for
from tlaverify.frontends.cli.signals import listen
from tlaverify.kernel.structs import list_fields, replace
from tlaverify.models.states.tlc.record import ModelRecord
lazy from tlaverify.api.check_request import ModelTask
lazy from tlaverify.api.settings import Settings
lazy from tlaverify.frontends.cli.output.trace_file import record_trace
lazy from tlaverify.models.modelcheck.resources import Simulation

_SYMBOLIC_DEPTH: Final = 10
"""As in Apalache."""


def option(metavar: str, help: str, names: str = "", *, default: object = None) -> Any:
    """Declare a flag that takes a value, without importing typer."""
    return field(default=default, metadata={"names": names, "typer": {"metavar": metavar, "help": help}})


def switch(help: str, names: str = "", *, default: bool | None = False) -> Any:
    """Declare a flag that takes no value."""
    return field(default=default, metadata={"names": names, "typer": {"help": help}})


def list_names(flag: Field[Any]) -> Sequence[str]:
    """The declared names, which spaces separate, or else the one that is made from the name of the field."""
    return flag.metadata["names"].split() or [f"--{flag.name.replace('_', '-')}"]


@dataclass(frozen=True, slots=True)
class Flags:
    """The flags of all commands that read modules; None for a flag that was not given."""

    UNLISTED: ClassVar[tuple[str, ...]] = ()
    """The inherited flags that do not work in the command.  It refuses them, and its help omits them."""

    keywords: str | None = option("EXPR", "Select the ids that match, such as 'Inv and not QED'.", "-k")
    roots: list[Path] | None = option("DIR", "Also look for modules here; may be repeated.", "-I")
    json: bool = switch("The same as --output-format json.")
    quiet: bool | None = switch("Print only failures and the summary.", "--quiet -q", default=None)
    no_color: bool = switch("No colours (NO_COLOR does the same).")

    def settings(self) -> dict[str, Any]:
        """The given flags, by the names of the settings that they override.  Raises UsageProblem."""
        said = {name: getattr(self, name) for name in list_fields(self) if name in list_fields(Settings)}
        said["roots"] = [str(r) for r in self.roots] if self.roots else None
        if self.json and said.get("output_format") not in (None, "json"):
            raise UsageProblem(
                f"--json conflicts with --output-format {said['output_format']}", "give only one"
            )
        if self.json:
            said["output_format"] = "json"
        for name in ("color", "cache", "hints"):
            said[name] = False if getattr(self, f"no_{name}", False) else None
        return said


@dataclass(frozen=True, slots=True)
class ProofFlags(Flags):
    """The flags of commands that prove obligations."""

    jobs: int | None = option("N", "Worker processes (default: one for each core).", "--jobs -j")
    budget: float | None = option("FACTOR", "Multiply the effort of the solvers and searches (default 1).")
    time_limit: float | None = option("SECONDS", "Stop after this time, and report what is known.")
    timeout: float | None = option(
        "SECONDS", "Stop a single solver query after this time.", "--query-timeout"
    )
    memory: int | None = option("MIB", "The memory limit of a solver or a model (default 2048).")
    seed: int | None = option("N", "The seed of the solvers (default 0), or of a simulation.")
    solver: str | None = option("NAMES", "Comma-separated solvers (default z3,cvc5).")
    encoding: str | None = option("NAMES", "Comma-separated encodings (default: all).")
    fail_fast: bool | None = switch(
        "Stop at the first unproved obligation or violation.", "--fail-fast -x", default=None
    )
    cache_dir: str | None = option("DIR", "Keep the cache here (default: the user's cache folder).")
    no_cache: bool = switch("Do not read or write the cache.")
    no_hints: bool = switch("Ignore recorded proof hints: slower, same verdicts.", "--no-proof-hints")
    recheck: str | None = option("SHARE", "Re-prove this fraction of the cached results, such as 5%.")
    cluster: str | None = option(
        "ADDRESS", "Prove and explore on the workers of the Dask scheduler at tcp://HOST:PORT."
    )
    output_format: str | None = option("FORMAT", "text, json, jsonl, github, junit, sarif or markdown.")


@dataclass(frozen=True, slots=True)
class SearchFlags(ProofFlags):
    """The flags of commands that decide cells or search for lemmas."""

    trace: Path | None = option("FILE", "Record each attempt at a cell, as a line of JSON.")
    without: list[str] | None = option("NAME", "Do not use this tactic of the trace; may be repeated.")


@dataclass(frozen=True, slots=True)
class ConfirmFlags(ProofFlags):
    """The flags of commands that can confirm results with a second solver."""

    confirm: bool | None = switch(
        "Prove again with another solver and encoding, and test each theorem.", default=None
    )


@dataclass(frozen=True)
class ModelFlags:
    """The flags that describe a TLC model.  They override the settings, which override the configuration."""

    config: Path | None = option("FILE", "TLC's configuration (default: detected).")
    constants: list[str] | None = option(
        "NAME=VALUE", "Give a constant this value; may be repeated.", "--set"
    )
    init: str | None = option("NAME", "The initial predicate, like INIT.")
    next: str | None = option("NAME", "The next-state relation, like NEXT.")
    cinit: str | None = option("NAME", "A predicate that fixes the constants.")
    no_deadlock: bool = switch("Do not check for deadlock, like TLC's -deadlock.")
    expect_violation: str | None = option("NAME", "Pass only if this property, or `deadlock`, is violated.")
    env: list[str] | None = option("NAME=VALUE", "A variable for IOEnv; may be repeated.")
    data: list[Path] | None = option("DIR", "Let the model read data here; may be repeated.")

    def record(self) -> ModelRecord:
        """What the flags say of the model.  Raises UsageProblem."""
        variables = [entry.partition("=") for entry in self.env or ()]
        if not all(name and sign for name, sign, _ in variables):
            raise UsageProblem("--env takes NAME=VALUE")
        for flag, entries in (("--set", self.constants), ("--env", self.env)):
            names = [re.split("=|<-", entry)[0].strip() for entry in dict.fromkeys(entries or ())]
            if twice := next((name for name in names if names.count(name) > 1), None):
                raise UsageProblem(f"{flag} gives {twice} two values", "run the command once for each")
        if missing := next((folder for folder in self.data or () if not folder.is_dir()), None):
            raise UsageProblem(f"--data {missing}: there is no such folder")
        if self.expect_violation == "":
            raise UsageProblem("--expect-violation takes the name of a check")
        if "" in (self.init, self.next, self.cinit):
            raise UsageProblem("--init, --next and --cinit take the name of a definition")
        return ModelRecord(
            self.config,
            deadlock=False if self.no_deadlock else None,
            constants=tuple(self.constants or ()),
            environment=tuple((name, value) for name, _, value in variables),
            data=tuple(folder.resolve() for folder in self.data or ()),
            expect_violation=self.expect_violation or "",
            init=self.init or "",
            next=self.next or "",
            cinit=self.cinit or "",
        )


@dataclass(frozen=True)
class ReportFlags:
    """The flag of commands that write reports of their run."""

    reports: list[Path] | None = option(
        "FILE",
        "Write a report too: .html, .xml (JUnit), .sarif, .json, .jsonl or .md; may be repeated.",
        "--report",
    )


@dataclass(frozen=True, slots=True)
class RunFlags(ReportFlags, ModelFlags, ConfirmFlags):
    """The flags of commands that run proofs and report the results."""

    confirm_tlapm: bool = switch("Or --confirm tlapm: ask tlapm whether it agrees with each step.")
    require_confirmed: bool | None = switch(
        "With --confirm: exit with 11 if a proof is not confirmed.", default=None
    )
    strict: bool | None = switch("Exit with 11 if a proof may be vacuous, or is not confirmed.", default=None)
    only: str | None = option("proofs|models", "Check only proofs, or only TLC models.")
    max_states: int | None = option("N", "Explore at most N states of a model (default: all).")
    verbose: bool = switch("Print how often each action of a model was taken.", "--verbose -v")
    properties: list[str] | None = option(
        "NAME", "Check only this in a model; may be repeated.", "--property -p --invariant --inv"
    )
    spec: str | None = option("NAME", "The specification of a model (default: the configuration's).")
    writable: list[Path] | None = option(
        "DIR", "Let the model change existing data files here; may be repeated."
    )

    simulate: bool = switch("Check random behaviours, not all states.")
    symbolic: bool = switch("Search the first steps with a solver, without listing states.")
    runs: int | None = option("N", "With --simulate: the behaviours (default 1000).")
    depth: int | None = option("N", "The steps of --simulate (default 100) or --symbolic (default 10).")
    reach: list[str] | None = option("PREDICATE", "Instead of checking, print a shortest trace to it.")
    graph: Path | None = option("FILE.dot", "Write the state graph for Graphviz.")
    itf: Path | None = option("FILE", "Write the first trace in Apalache's format ITF.")

    def require_one_task(self) -> None:
        """Raises UsageProblem for flags that would have no effect."""
        if self.symbolic:
            self._require_only_symbolic()
        for flag, number in (("--runs", self.runs), ("--depth", None if self.symbolic else self.depth)):
            if number is not None and (number < 1 or not self.simulate):
                other = " or --symbolic" if flag == "--depth" else ""
                raise UsageProblem(f"{flag} takes a positive number, and needs --simulate{other}")
        if self.reach and (self.properties or self.expect_violation):
            raise UsageProblem("--reach replaces the checks of the model, so none can be selected")
        if (self.simulate or self.reach) and (self.only == "proofs" or self.keywords):
            raise UsageProblem("--simulate and --reach are about models, not proofs")
        if self.spec and (self.init or self.next):
            raise UsageProblem("--init and --next conflict with --spec")
        if "" in (self.properties or ()):
            raise UsageProblem("--property takes the name of a check")
        if (self.simulate or self.reach or self.only == "models") and (self.confirm or self.confirm_tlapm):
            raise UsageProblem("--confirm is about proofs, and this command checks only models")
        if self.graph is not None and self.graph == self.itf:
            raise UsageProblem("--graph and --itf name the same file")
        for file in filter(None, (self.graph, self.itf)):
            if file.suffix in (".tla", ".cfg"):
                raise UsageProblem(f"{file} would be overwritten", "name a .dot file or a .json file")

    def _require_only_symbolic(self) -> None:
        if self.simulate or self.reach or self.graph or self.max_states:
            raise UsageProblem("--symbolic conflicts with --simulate, --reach, --graph and --max-states")
        if self.only == "proofs" or self.keywords or self.confirm or self.confirm_tlapm:
            raise UsageProblem("--symbolic is about models, not proofs")
        if self.depth is not None and self.depth < 0:
            raise UsageProblem("--depth takes a number of steps")

    def task(self, max_states: int | None, fail_fast: bool) -> ModelTask:
        """What to do with each model.  A simulation without --seed gets a new one."""
        if self.symbolic:
            return ModelTask(
                None, fail_fast, symbolic_depth=_SYMBOLIC_DEPTH if self.depth is None else self.depth
            )
        usual, simulation = Simulation(), None
        if self.simulate:
            seed = int.from_bytes(os.urandom(3)) if self.seed is None else self.seed
            simulation = Simulation(self.runs or usual.runs, self.depth or usual.depth, seed)
        return ModelTask(max_states, fail_fast, simulation, tuple(self.reach or ()))

    def record(self) -> ModelRecord:
        writable = tuple(folder.resolve() for folder in self.writable or ())
        return replace(
            super().record(),
            properties=tuple(self.properties or ()),
            writable=writable,
            symbolic=self.symbolic,
            specification=self.spec or "",
        )

    def settings(self) -> dict[str, Any]:
        return super().settings() | {"strict": self.strict or self.require_confirmed}


def run_command(command: Callable[[Sequence[str], Any], int], selectors: Sequence[str], flags: Flags) -> int:
    """Run a command whose flags have been parsed.  Raises UsageProblem."""
    asked_for(selectors)
    _refuse_idle_flags(flags)
    limit = flags.time_limit if isinstance(flags, ProofFlags) else None
    if limit is not None and not limit > 0:
        raise UsageProblem(f"--time-limit: must be positive, not {limit:g}")
    listen(limit)
    if isinstance(flags, SearchFlags) and (flags.trace or flags.without):
        with record_trace(flags.trace, flags.without or ()):
            return command(tuple(selectors), flags)
    return command(tuple(selectors), flags)


def _refuse_idle_flags(flags: Flags) -> None:
    for flag in fields(flags):
        if flag.name in flags.UNLISTED and getattr(flags, flag.name) not in (None, False):
            raise UsageProblem(
                f"{list_names(flag)[0]} has no effect in this command", "see --help for its flags"
            )
    if isinstance(flags, ProofFlags) and flags.recheck and flags.settings()["cache"] is False:
        raise UsageProblem("--recheck tests the cache, which this run does not use", "leave it out")


def with_flags(command: Callable[[Sequence[str], Any], int], metavar: str, help: str) -> Callable[..., int]:
    """Make a function for typer from ``command(selectors, flags)``; the texts describe the selectors."""
    kind = typing.get_type_hints(command)["flags"]

    def call(**given: Any) -> int:
        words = given.pop("selectors", None) or ()
        return run_command(command, words, kind(**given))

    selectors = Annotated[list[str] | None, typer.Argument(metavar=metavar, help=help, show_default=False)]
    keyword = inspect.Parameter.KEYWORD_ONLY
    parameters = [inspect.Parameter("selectors", keyword, annotation=selectors, default=None)]
    for f in fields(kind):
        declared = typer.Option(
            f.default, *list_names(f), hidden=f.name in kind.UNLISTED, **f.metadata["typer"]
        )
        parameters.append(inspect.Parameter(f.name, keyword, annotation=f.type, default=declared))
    call.__signature__ = inspect.Signature(parameters)  # type: ignore[attr-defined]
    call.__doc__ = command.__doc__
    return call
