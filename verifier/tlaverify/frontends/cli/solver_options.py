"""Turn the settings into the options of the scheduler."""

from __future__ import annotations

from typing import Any

from tlaverify.check.session.usage import usage_problems
from tlaverify.frontends.cli.config import Settings
from tlaverify.kernel.structs import list_fields
from tlaverify.solvers.schedule.options import REFUTER, Options


def options_of(settings: Settings, parts: bool = False) -> Options:
    """The options for the scheduler.  For ``parts`` see ``Options``; it is set if people read the results.

    A second opinion (``--confirm``) and a check of the cache (``--recheck``) are on the whole queries, so no
    hints are used then.

    Raises UsageProblem for a solver, an encoding or a portfolio that cannot be used.
    """
    names = {*list_fields(Options)} & {*list_fields(Settings)}
    shared: dict[str, Any] = {name: getattr(settings, name) for name in names}
    encodings = settings.encoding or None
    shared["hints"] = settings.hints and not settings.confirm and not settings.recheck
    options = Options(
        **shared,
        solvers=settings.solver,
        encodings=encodings,
        refuter=REFUTER,
        parts=parts,
        hint_files=(str(settings.ledger_folder),),
    )
    usual = Options()
    if (options.solvers, options.encodings, options.portfolio) != (usual.solvers, None, usual.portfolio):
        from tlaverify.solvers.schedule.tools import plan_of

        with usage_problems():
            plan_of(options)
    return options
