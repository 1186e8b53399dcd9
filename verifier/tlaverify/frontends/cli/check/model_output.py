"""The files of a model that ``verify check`` has explored."""

from pathlib import Path

from tlaverify.api.exploring import ExploredModel
from tlaverify.api.model_files import save_output
from tlaverify.check.session.files import shown_path
from tlaverify.check.session.usage import UsageProblem
from tlaverify.frontends.cli.flags import RunFlags
from tlaverify.frontends.cli.output.console import Console
from tlaverify.frontends.cli.output.traces import write_file, write_trace
from tlaverify.kernel.diagnostic import Diagnostic
from tlaverify.models.states.problems import NotExplored
from tlaverify.report.state_graph import dot_lines


def write_files(result: ExploredModel, flags: RunFlags, ledgers: Path, console: Console) -> None:
    """Write what the specification and the flags ask for.  Raises UsageProblem."""
    if result.model is None:
        return
    exploration = result.model.exploration
    for file, problem in save_output(exploration, ledgers).items():
        if problem:
            message = f"{file} is not written: {problem}"
            console.diagnostics([Diagnostic("output", message, severity="warning")])
        else:
            console.text(f"the model has written {shown_path(file)}")
    if flags.itf is not None:
        findings = [outcome.finding for outcome in result.outcomes]
        traces = [f.violation.trace for f in findings if f.violation]
        traces += (f.witness for f in findings if f.witness)
        if traces:
            write_trace(traces[0], flags.itf, None)
        console.text(f"the trace is in {flags.itf}" if traces else f"there is no trace for {flags.itf}")
    if flags.graph is not None and exploration.checker is not None:
        extent = exploration.coverage.extent
        try:
            graph = exploration.checker.labelled_graph()
        except NotExplored as error:
            raise UsageProblem(f"this model has no --graph: {error.reason}") from None
        lines = dot_lines(graph, f"{extent} of {result.name}")
        write_file(flags.graph, "\n".join(lines) + "\n")
        console.text(f"the graph of {extent} is in {flags.graph}")
