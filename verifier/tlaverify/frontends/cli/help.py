"""The layout of ``--help``: commands and options stand in groups, the everyday ones first."""

from copy import copy
from typing import Any, Final

from typer.core import TyperCommand, TyperGroup

from tlaverify.check.session.usage import UsageProblem
from tlaverify.frontends.cli.modes import MODES, modes_of

GROUPS: Final = {
    "Everyday commands": {
        "check": "Check the TLC models and proofs of files, or single lemmas",
        "all": "Check all TLC models and proofs of the project",
        "infer": "Find a bug in a TLC model, or prove it for every size",
        "translate": "Translate PlusCal algorithms to TLA+",
        "eval": "Print the value of an expression",
        "ledger": "Record what is proved, and check against that record in CI",
        "init": "Set up a repository, or create an example module",
    },
    "Write proofs": {
        "inductive": "If infer finds no proof, build the invariant lemma by lemma",
        "prove": "Search for a proof of a theorem or step",
        "explain": "Explain why a proof step fails, or what it rests on",
        "repair": "Repair proofs after the specification has changed",
    },
    "Integrate": {
        "lsp": "Run the language server for editors",
        "mcp": "Run the MCP server for coding assistants",
    },
}

_OPTIONS: Final = {
    "Model options": (
        "config", "constants", "no_deadlock", "properties", "expect_violation", "env", "data", "writable",
    ),
    "Output options": ("quiet", "verbose", "json", "output_format", "reports", "no_color"),
    "Solver options": (
        "jobs", "timeout", "memory", "seed", "solver", "encoding", "cluster", "confirm", "confirm_tlapm",
        "require_confirmed", "strict",
    ),
    "Cache options": ("cache_dir", "no_cache", "no_hints", "recheck", "trust_cache"),
}  # fmt: skip
_SHARED: Final = ("keywords", "budget", "time_limit", "fail_fast", "roots", "help")
"""The options that follow a command's own ones under the first heading."""


class GroupedCommands(TyperGroup):
    def format_options(self, ctx: Any, formatter: Any) -> None:
        column = max(len(name) for group in GROUPS.values() for name in group)
        for heading, group in GROUPS.items():
            with formatter.section(heading):
                formatter.write_dl([(name.ljust(column), text) for name, text in group.items()])
        with formatter.section("Options"):
            records = [r for p in self.get_params(ctx) if (r := p.get_help_record(ctx))]
            formatter.write_dl([*_mode_records(""), *records])


class GroupedOptions(TyperCommand):
    def parse_args(self, ctx: Any, args: list[str]) -> list[str]:
        """Refuse two values for a flag that takes one.  Typer would silently drop the first."""
        collecting: Any = copy(self)
        collecting.params = [*map(copy, self.params)]
        single = [p for p in collecting.params if p.param_type_name == "option" and not p.multiple]
        for option in single:
            option.multiple = True
        given = collecting.make_parser(ctx).parse_args([*args])[0]
        for option in single:
            if len(set(given.get(option.name) or ())) > 1 and not ctx.resilient_parsing:
                raise UsageProblem(f"{option.opts[0]} is given twice, with different values", "give only one")
        return super().parse_args(ctx, args)

    def format_options(self, ctx: Any, formatter: Any) -> None:
        sections: dict[str, list[tuple[str, str]]] = {h: [] for h in ("Arguments", "Options", *_OPTIONS)}
        for parameter in sorted(self.get_params(ctx), key=lambda p: p.name in _SHARED):
            if (record := parameter.get_help_record(ctx)) is None:
                continue
            if parameter.param_type_name == "argument":  # typer appends the Python type to its name
                sections["Arguments"].append((record[0].partition(" <")[0], record[1]))
            else:
                headings = (h for h, names in _OPTIONS.items() if parameter.name in names)
                sections[next(headings, "Options")].append(record)
        sections["Modes, each with its own --help"] = _mode_records(ctx.command_path.removeprefix("verify "))
        for heading, records in sections.items():
            if records:
                with formatter.section(heading):
                    formatter.write_dl(records)


def _mode_records(command: str) -> list[tuple[str, str]]:
    return [(flag, MODES[mode]) for flag, mode in modes_of(command).items()]
