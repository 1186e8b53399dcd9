"""The machine-readable formats, by name."""

from tlaverify.check.session.outcome.results import ModuleRun, Run
from tlaverify.check.session.outcome.transcribe import transcribe
from tlaverify.check.session.outcome.transcript import Circumstances, Sequents, Transcript
from tlaverify.kernel.diagnostic import Annotation, Diagnostic
from tlaverify.kernel.picture import Picture
from tlaverify.report.failures import failures, qualified_passes
lazy from tlaverify.models.traces.trace import Trace
lazy from tlaverify.report.document import to_json
lazy from tlaverify.report.github import workflow_commands
lazy from tlaverify.report.html.behaviour import behaviour_page, behaviour_picture
lazy from tlaverify.report.html.page import to_html
lazy from tlaverify.report.html.proof_graph import LemmaDiagram
lazy from tlaverify.report.json_report import json_lines, run_document
lazy from tlaverify.report.junit import to_junit
lazy from tlaverify.report.markdown import markdown_lines
lazy from tlaverify.report.sarif import to_sarif
lazy from tlaverify.report.sequent import sequent_lines


def document(
    name: str,
    run: Transcript,
    sequents: Sequents = dict,
    graph: LemmaDiagram | None = None,
    picture: Picture | None = None,
) -> str:
    """The run as one document, without a final newline.

    name      json, jsonl, github, junit, sarif, markdown or html; svg for a behaviour.
    sequents  returns the obligations by id, for the formats that show them.
    graph     the proof graph of an invariant that was found, for the HTML page.
    picture   the behaviour that the run is about, if it refutes a property.

    Raises ValueError for an unknown format.
    """
    selected = run
    if name not in ("json", "jsonl"):  # these keep the cited theorems apart
        run = run.with_cited()
    match name:
        case "json":
            return to_json(run_document(run, sequents).as_object())
        case "jsonl":
            return "\n".join(json_lines(run))
        case "github":
            return workflow_commands([*run.diagnostics, *failures(run), *qualified_passes(run)])
        case "junit":
            return to_junit(run)
        case "sarif":
            return to_sarif(run)
        case "markdown":
            return "\n".join(markdown_lines(run))
        case "svg" if picture is not None:
            return behaviour_picture(picture)
        case "html" if picture is not None:
            return behaviour_page(run, picture)
        case "html":
            # The cited theorems may be far more than the selected ones, and a statement takes long to print.
            failed = (o for o in run.obligations if o.verdict != "proved" and not o.is_unfinished)
            shown = {o.id for o in (*selected.obligations, *failed)}
            texts = {name: "\n".join(sequent_lines(o)) for name, o in sequents().items() if name in shown}
            return to_html(run, texts, graph)
    raise ValueError(f"there is no format {name!r}")


def behaviour_transcript(trace: Trace, picture: Picture, made: Circumstances, seconds: float) -> Transcript:
    """A transcript whose only diagnostic is the violation; ``seconds`` is the duration of the search."""
    system = trace.instance.system
    source = system.module.source
    notes = ("\n".join(picture.text),)
    diagnostic = Diagnostic("refuted", picture.headline, (Annotation(system.place),), notes=notes)
    run = Run((ModuleRun(system.module.name, source.path, ()),), (diagnostic,), wall_s=seconds)
    return transcribe(run, made, texts={source.path: source.text})
