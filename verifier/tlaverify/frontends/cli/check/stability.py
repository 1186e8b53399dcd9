"""``verify check --stability``: find proofs that depend on the solvers' random seed."""

import time
from collections.abc import Sequence
from dataclasses import dataclass

from tlaverify.api.checking import check_project
from tlaverify.api.documents.check import check_document
from tlaverify.api.seeds import try_seeds
from tlaverify.check.session.usage import UsageProblem
from tlaverify.frontends.cli.check.command import print_conclusion
from tlaverify.frontends.cli.check.printer import ConsoleObserver
from tlaverify.frontends.cli.flags import ProofFlags, option
from tlaverify.frontends.cli.output.reply import reply
from tlaverify.frontends.cli.output.reports import transcript_of
from tlaverify.frontends.cli.selected import open_selected
from tlaverify.kernel.structs import replace
from tlaverify.report.tree import should_fold
from tlaverify.solvers.schedule.worker_pool import WorkerPool


@dataclass(frozen=True, slots=True)
class StabilityFlags(ProofFlags):
    """The flags of ``verify check --stability``."""

    UNLISTED = ("recheck",)

    seeds: int = option("N", "The number of extra random seeds.", default=10)


def verify_stability(selectors: Sequence[str], flags: StabilityFlags) -> int:
    """Find brittle proofs: a step counts as proved only if it is proved with every seed."""
    if flags.seeds < 1:
        raise UsageProblem("--seeds must be at least 1")
    started = time.perf_counter()
    settings, console, project = open_selected(selectors, flags, with_cited=True)
    options = replace(settings.make_options(), hints=False)  # a hint would hide that a proof is hard
    seeds = range(settings.seed, settings.seed + flags.seeds + 1)
    observer = ConsoleObserver(settings, console, should_fold(project.modules))
    with WorkerPool(options) as pool:
        worst = try_seeds(project.obligations, seeds, options, pool, console.progress)
        result = check_project(project, options, pool, observer, started=started, known=worst)
    if settings.output_format == "json":
        reply(check_document(result))
    print_conclusion(result.run, transcript_of(result, settings, result.exit_code), settings, console, ())
    return result.exit_code
