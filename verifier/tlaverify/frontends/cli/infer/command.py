"""``verify infer MODULE``: check all of a TLC configuration, and prove the invariants for every size."""

from collections.abc import Sequence
from pathlib import Path

from tlaverify.check.session.usage import UsageProblem
from tlaverify.frontends.cli.config import read_settings
from tlaverify.frontends.cli.infer.flags import InferFlags
from tlaverify.frontends.cli.infer.model import answer_model, print_document
from tlaverify.frontends.cli.infer.write import is_generated_file
from tlaverify.frontends.cli.output.console import make_console
from tlaverify.frontends.cli.output.reports import ENDINGS, PICTURE, formats_of
from tlaverify.frontends.cli.output.traces import check_module_file
from tlaverify.frontends.cli.signals import reporting
lazy from tlaverify.frontends.cli.infer.models import answer_models


def verify_infer(selectors: Sequence[str], flags: InferFlags) -> int:
    """Check a TLC model, and prove its properties for constants of every size."""
    if not selectors:
        raise UsageProblem("name a module, a .cfg file or a folder", "verify infer specs/Lock.tla")
    if flags.max_states is not None and flags.max_states < 1:
        raise UsageProblem("--max-states must be at least 1")
    if flags.write is not None and not flags.write.is_dir() and not is_generated_file(flags.write):
        check_module_file(flags.write, "--write")
    if flags.expect_violation and flags.property:
        raise UsageProblem("--expect-violation selects its property", "leave out --property")
    if flags.partial and flags.write is None:
        raise UsageProblem("--partial needs --write", "verify infer specs/Lock.tla --write --partial")
    check_module_file(flags.tla, "--tla")
    formats_of(flags.reports or (), ENDINGS | PICTURE)
    settings = read_settings(flags.settings())
    settings.make_options()  # a wrong solver is one error, not one for each model
    console = make_console(settings.output_format != "text", settings.quiet, settings.color)
    paths = [Path(selector) for selector in selectors]
    folder = flags.write if flags.write is not None and flags.write.is_dir() else Path()
    if folder != Path() and not all(path.resolve().is_relative_to(folder.resolve()) for path in paths):
        hint = "--write without a value writes a module beside each model"
        raise UsageProblem(f"--write {folder}: proofs are not written into another folder", hint)
    several = len(paths) > 1 or paths[0].suffix != ".tla"
    if several:
        results = answer_models(paths, flags, settings, console)
    else:
        results = [answer_model(paths[0], flags, settings, console)]
    with reporting():
        return print_document(results, several, settings, console)
