"""The commands ``verify all`` and ``verify check``."""

from __future__ import annotations

from collections.abc import Sequence

from tlaverify.frontends.cli.flags import RunFlags


def verify_all(selectors: Sequence[str], flags: RunFlags) -> int:
    """Verify every theorem of every module found."""
    from tlaverify.frontends.cli.config import read_settings
    from tlaverify.frontends.cli.prove import prove

    return prove(selectors, flags, read_settings(flags.settings()), flags.reports or (), with_cited=True)


def verify_check(selectors: Sequence[str], flags: RunFlags) -> int:
    """Verify the theorems and steps that are selected."""
    from tlaverify.frontends.cli.config import UsageProblem, read_settings
    from tlaverify.frontends.cli.prove import prove

    if not selectors and flags.keywords is None:
        raise UsageProblem(
            "nothing is selected", "name a theorem, a step or a file, or use -k; or: verify all"
        )
    return prove(selectors, flags, read_settings(flags.settings()), flags.reports or ())
