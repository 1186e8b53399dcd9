"""The commands ``verify all`` and ``verify check``."""

from __future__ import annotations

from collections.abc import Sequence

from tlaverify.check.session.usage import UsageProblem
from tlaverify.frontends.cli.flags import RunFlags


def verify_all(selectors: Sequence[str], flags: RunFlags) -> int:
    """Check all proofs and TLC models of the project."""
    from tlaverify.frontends.cli.check.run import run_checks
    from tlaverify.frontends.cli.config import read_settings

    if flags.only not in (None, "proofs", "models"):
        raise UsageProblem(f"--only takes proofs or models, not {flags.only!r}")
    if flags.only == "models" and flags.keywords is not None:
        raise UsageProblem("-k selects proof steps, so it cannot be combined with --only models")
    flags.require_one_task()
    only = "models" if flags.simulate or flags.symbolic or flags.reach else flags.only
    settings = read_settings(flags.settings())
    return run_checks(selectors, flags, settings, only=only)


def verify_check(selectors: Sequence[str], flags: RunFlags) -> int:
    """Check the proofs and TLC models of files, or single lemmas.

    No proofs are searched for. The exit code is 0 only if every proof passes, and every check of every model
    holds in all states or is covered by a theorem. `verify Spec.tla` means `verify check Spec.tla`.
    """
    if not selectors and flags.keywords is None and flags.config is None:
        raise UsageProblem("nothing is selected", "name a file, a folder or a theorem, or run `verify all`")
    return verify_all(selectors, flags)
