"""The flags of the ledger commands."""

import re
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from tlaverify.api.settings import Settings
from tlaverify.check.session.usage import UsageProblem
from tlaverify.frontends.cli.config import find_configuration, read_settings
from tlaverify.frontends.cli.flags import ConfirmFlags, ReportFlags, option, switch


@dataclass(frozen=True, slots=True)
class LedgerFlags(ConfirmFlags):
    """The flags of ``diff``."""

    UNLISTED = ("keywords", "fail_fast")

    max_states: int | None = option("N", "Explore this many states of a model.")


@dataclass(frozen=True, slots=True)
class CheckFlags(ReportFlags, LedgerFlags):
    """The flags of ``check``, which does not use the cache by default."""

    trust_cache: bool = switch("Use cached results (default: prove everything again).")

    strict: bool | None = switch("Fail if anything is unproved, even if the ledgers allow it.", default=None)

    verbose: bool = switch("Print each broken proof and each change in full.", "--verbose -v")

    def settings(self) -> dict[str, Any]:
        given = super().settings() | {"strict": self.strict}
        return given if self.trust_cache else given | {"cache": False}


@dataclass(frozen=True, slots=True)
class UpdateFlags(LedgerFlags):
    """The flags of ``update``."""

    accept_regressions: bool = switch(
        "Also record lost proofs, removed theorems and new assumptions; replace damaged ledgers."
    )


def gate_settings(flags: LedgerFlags) -> Settings:
    """The settings of a ledger command.

    Raises UsageProblem if the repository's own settings name a solver's program or another machine.  Such a
    prover could call anything proved.
    """
    settings, found = read_settings(flags.settings()), find_configuration(Path.cwd().resolve())
    for key in ("portfolio", "solver", "cluster"):
        if found is not None and re.search(r"[./\\]", str(found[1].get(key, ""))):
            raise UsageProblem(
                f"{found[0].name}: {key}: the gate does not take a prover from the repository that it checks",
                f"set TLAVERIFY_{key.upper()} instead",
                code="configuration",
            )
    return settings
