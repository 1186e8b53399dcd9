"""The flags that several commands share.  Each command gets a single ``Flags`` value."""

from __future__ import annotations

import inspect
import os
import re
import typing
from collections.abc import Callable, Sequence
from dataclasses import dataclass, fields
from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Any, ClassVar, Final

from tlaverify.check.session.usage import UsageProblem
from tlaverify.frontends.cli.output.reply import asked_for
from tlaverify.frontends.cli.signals import listen
from tlaverify.kernel.structs import list_fields, replace
from tlaverify.models.states.tlc.record import ModelRecord

if TYPE_CHECKING:  # ``with_flags`` evaluates the annotations with typer, ``quick`` without it
    import typer

    from tlaverify.api.model_task import ModelTask

_SYMBOLIC_DEPTH: Final = 10
"""As in Apalache."""


@dataclass(frozen=True, slots=True)
class Flags:
    """The flags of all commands that read modules; None for a flag that was not given."""

    UNLISTED: ClassVar[tuple[str, ...]] = ()
    """The inherited flags that do not work in the command.  It refuses them, and its help omits them."""

    keywords: Annotated[
        str | None,
        typer.Option("-k", metavar="EXPR", help="Select the ids that match, such as 'Inv and not QED'."),
    ] = None
    roots: Annotated[
        list[Path] | None,
        typer.Option("-I", metavar="DIR", help="Also look for modules here; may be repeated."),
    ] = None
    json: Annotated[bool, typer.Option("--json", help="The same as --output-format json.")] = False
    quiet: Annotated[
        bool | None, typer.Option("--quiet", "-q", help="Print only failures and the summary.")
    ] = None
    no_color: Annotated[bool, typer.Option("--no-color", help="No colours (NO_COLOR does the same).")] = False

    def settings(self) -> dict[str, Any]:
        """The given flags, by the names of the settings that they override.  Raises UsageProblem."""
        from tlaverify.frontends.cli.config import Settings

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

    jobs: Annotated[
        int | None,
        typer.Option("--jobs", "-j", metavar="N", help="Worker processes (default: one for each core)."),
    ] = None
    budget: Annotated[
        float | None,
        typer.Option(metavar="FACTOR", help="Multiply the effort of the solvers and searches (default 1)."),
    ] = None
    time_limit: Annotated[
        float | None, typer.Option(metavar="SECONDS", help="Stop after this time, and report what is known.")
    ] = None
    timeout: Annotated[
        float | None,
        typer.Option(
            "--query-timeout", metavar="SECONDS", help="Stop a single solver query after this time."
        ),
    ] = None
    memory: Annotated[
        int | None,
        typer.Option(metavar="MIB", help="The memory limit of a solver or a model (default 2048)."),
    ] = None
    seed: Annotated[
        int | None, typer.Option(metavar="N", help="The seed of the solvers (default 0), or of a simulation.")
    ] = None
    solver: Annotated[
        str | None, typer.Option(metavar="NAMES", help="Comma-separated solvers (default z3,cvc5).")
    ] = None
    encoding: Annotated[
        str | None, typer.Option(metavar="NAMES", help="Comma-separated encodings (default: all).")
    ] = None
    fail_fast: Annotated[
        bool | None,
        typer.Option("--fail-fast", "-x", help="Stop at the first unproved obligation or violation."),
    ] = None
    cache_dir: Annotated[
        str | None,
        typer.Option(metavar="DIR", help="Keep the cache here (default: the user's cache folder)."),
    ] = None
    no_cache: Annotated[bool, typer.Option("--no-cache", help="Do not read or write the cache.")] = False
    no_hints: Annotated[
        bool, typer.Option("--no-proof-hints", help="Ignore recorded proof hints: slower, same verdicts.")
    ] = False
    recheck: Annotated[
        str | None,
        typer.Option(metavar="SHARE", help="Re-prove this fraction of the cached results, such as 5%."),
    ] = None
    cluster: Annotated[
        str | None,
        typer.Option(
            metavar="ADDRESS",
            help="Prove and explore on the workers of the Dask scheduler at tcp://HOST:PORT.",
        ),
    ] = None
    output_format: Annotated[
        str | None,
        typer.Option(
            "--output-format", metavar="FORMAT", help="text, json, jsonl, github, junit, sarif or markdown."
        ),
    ] = None


@dataclass(frozen=True, slots=True)
class ConfirmFlags(ProofFlags):
    """The flags of commands that can confirm results with a second solver."""

    confirm: Annotated[
        bool | None,
        typer.Option(
            "--confirm", help="Prove again with another solver and encoding, and test each theorem."
        ),
    ] = None


@dataclass(frozen=True)
class ModelFlags:
    """The flags that describe a TLC model.  They override the settings, which override the configuration."""

    config: Annotated[
        Path | None, typer.Option("--config", metavar="FILE", help="TLC's configuration (default: detected).")
    ] = None
    constants: Annotated[
        list[str] | None,
        typer.Option("--set", metavar="NAME=VALUE", help="Give a constant this value; may be repeated."),
    ] = None
    init: Annotated[
        str | None, typer.Option("--init", metavar="NAME", help="The initial predicate, like INIT.")
    ] = None
    next: Annotated[
        str | None, typer.Option("--next", metavar="NAME", help="The next-state relation, like NEXT.")
    ] = None
    cinit: Annotated[
        str | None, typer.Option("--cinit", metavar="NAME", help="A predicate that fixes the constants.")
    ] = None
    no_deadlock: Annotated[
        bool, typer.Option("--no-deadlock", help="Do not check for deadlock, like TLC's -deadlock.")
    ] = False
    expect_violation: Annotated[
        str | None,
        typer.Option(metavar="NAME", help="Pass only if this property, or `deadlock`, is violated."),
    ] = None
    env: Annotated[
        list[str] | None, typer.Option(metavar="NAME=VALUE", help="A variable for IOEnv; may be repeated.")
    ] = None
    data: Annotated[
        list[Path] | None, typer.Option(metavar="DIR", help="Let the model read data here; may be repeated.")
    ] = None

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

    reports: Annotated[
        list[Path] | None,
        typer.Option(
            "--report",
            metavar="FILE",
            help="Write a report too: .html, .xml (JUnit), .sarif, .json, .jsonl or .md; may be repeated.",
        ),
    ] = None


@dataclass(frozen=True, slots=True)
class RunFlags(ReportFlags, ModelFlags, ConfirmFlags):
    """The flags of commands that run proofs and report the results."""

    confirm_tlapm: Annotated[
        bool,
        typer.Option(
            "--confirm-tlapm", help="Or --confirm tlapm: ask tlapm whether it agrees with each step."
        ),
    ] = False
    require_confirmed: Annotated[
        bool | None,
        typer.Option("--require-confirmed", help="With --confirm: exit with 11 if a proof is not confirmed."),
    ] = None
    only: Annotated[
        str | None,
        typer.Option("--only", metavar="proofs|models", help="Check only proofs, or only TLC models."),
    ] = None
    max_states: Annotated[
        int | None,
        typer.Option("--max-states", metavar="N", help="Explore at most N states of a model (default: all)."),
    ] = None
    verbose: Annotated[
        bool, typer.Option("--verbose", "-v", help="Print how often each action of a model was taken.")
    ] = False
    properties: Annotated[
        list[str] | None,
        typer.Option(
            "--property",
            "-p",
            "--invariant",
            "--inv",
            metavar="NAME",
            help="Check only this in a model; may be repeated.",
        ),
    ] = None
    writable: Annotated[
        list[Path] | None,
        typer.Option(metavar="DIR", help="Let the model change existing data files here; may be repeated."),
    ] = None

    simulate: Annotated[bool, typer.Option("--simulate", help="Check random behaviours, not all states.")] = (
        False
    )
    symbolic: Annotated[
        bool, typer.Option("--symbolic", help="Search the first steps with a solver, without listing states.")
    ] = False
    runs: Annotated[
        int | None, typer.Option(metavar="N", help="With --simulate: the behaviours (default 1000).")
    ] = None
    depth: Annotated[
        int | None,
        typer.Option(metavar="N", help="The steps of --simulate (default 100) or --symbolic (default 10)."),
    ] = None
    reach: Annotated[
        list[str] | None,
        typer.Option(metavar="PREDICATE", help="Instead of checking, print a shortest trace to it."),
    ] = None
    graph: Annotated[
        Path | None, typer.Option(metavar="FILE.dot", help="Write the state graph for Graphviz.")
    ] = None
    itf: Annotated[
        Path | None, typer.Option(metavar="FILE", help="Write the first trace in Apalache's format ITF.")
    ] = None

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
        from tlaverify.api.model_task import ModelTask
        from tlaverify.models.modelcheck.resources import Simulation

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
            ModelFlags.record(self),
            properties=tuple(self.properties or ()),
            writable=writable,
            symbolic=self.symbolic,
        )

    def settings(self) -> dict[str, Any]:
        return ConfirmFlags.settings(self) | {"strict": self.require_confirmed}


def run_command(command: Callable[[Sequence[str], Any], int], selectors: Sequence[str], flags: Flags) -> int:
    """Run a command whose flags have been parsed.  Raises UsageProblem."""
    asked_for(selectors)
    _refuse_idle_flags(flags)
    limit = flags.time_limit if isinstance(flags, ProofFlags) else None
    if limit is not None and not limit > 0:
        raise UsageProblem(f"--time-limit: must be positive, not {limit:g}")
    listen(limit)
    return command(tuple(selectors), flags)


def _refuse_idle_flags(flags: Flags) -> None:
    for name in flags.UNLISTED:
        if getattr(flags, name) not in (None, False):
            flag = "-k" if name == "keywords" else f"--{name.replace('_', '-')}"
            raise UsageProblem(f"{flag} has no effect in this command", "see --help for its flags")
    if isinstance(flags, ProofFlags) and flags.recheck and flags.settings()["cache"] is False:
        raise UsageProblem("--recheck tests the cache, which this run does not use", "leave it out")


def with_flags(
    kind: type[Flags], command: Callable[[Sequence[str], Any], int], metavar: str, help: str
) -> Callable[..., int]:
    """Make a function for typer from ``command(selectors, flags)``; the texts describe the selectors."""

    import typer

    def call(**given: Any) -> int:
        words = given.pop("selectors", None) or ()
        return run_command(command, words, kind(**given))

    selectors = Annotated[list[str] | None, typer.Argument(metavar=metavar, help=help, show_default=False)]
    hints = typing.get_type_hints(kind, localns={"typer": typer}, include_extras=True)
    for name in kind.UNLISTED:
        typing.get_args(hints[name])[1].hidden = True
    keyword = inspect.Parameter.KEYWORD_ONLY
    parameters = [inspect.Parameter("selectors", keyword, annotation=selectors, default=None)]
    parameters += [
        inspect.Parameter(f.name, keyword, annotation=hints[f.name], default=f.default) for f in fields(kind)
    ]
    call.__signature__ = inspect.Signature(parameters)  # type: ignore[attr-defined]
    call.__annotations__ = {p.name: p.annotation for p in parameters}
    call.__doc__ = command.__doc__
    return call
