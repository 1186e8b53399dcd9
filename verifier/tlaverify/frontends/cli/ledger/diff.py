"""``verify ledger diff``: print what has changed since the ledgers were written."""

from __future__ import annotations

from collections.abc import Sequence

from tlaverify.frontends.cli.flags import with_flags
from tlaverify.frontends.cli.ledger.check import print_comparison
from tlaverify.frontends.cli.ledger.flags import PATHS, LedgerFlags


def ledger_diff(selectors: Sequence[str], flags: LedgerFlags) -> int:
    """Show what has changed since the ledgers were written.

    The exit codes are those of verify ledger check.
    """
    return print_comparison(selectors, flags, all_changes=True)


command = with_flags(LedgerFlags, ledger_diff, *PATHS)
