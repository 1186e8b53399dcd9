"""The machine-readable formats, by name."""

from typing import TYPE_CHECKING

from tlaverify.check.session.outcome.results import ModuleRun, Run
from tlaverify.check.session.outcome.transcribe import transcribe
from tlaverify.check.session.outcome.transcript import Circumstances, Sequents, Transcript
from tlaverify.kernel.diagnostic import Annotation, Diagnostic
from tlaverify.report.failures import failures

if TYPE_CHECKING:
    from tlaverify.explain.render.picture import Picture
    from tlaverify.models.traces.trace import Trace
    from tlaverify.report.html.proof_graph import LemmaDiagram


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
    match name:
        case "json":
            from tlaverify.report.document import to_json
            from tlaverify.report.json_report import run_document

            return to_json(run_document(run, sequents).as_object())
        case "jsonl":
            from tlaverify.report.json_report import json_lines

            return "\n".join(json_lines(run))
        case "github":
            from tlaverify.report.github import workflow_commands

            return workflow_commands([*run.diagnostics, *failures(run)])
        case "junit":
            from tlaverify.report.junit import to_junit

            return to_junit(run)
        case "sarif":
            from tlaverify.report.sarif import to_sarif

            return to_sarif(run)
        case "markdown":
            from tlaverify.report.markdown import markdown_lines

            return "\n".join(markdown_lines(run))
        case "svg" if picture is not None:
            from tlaverify.report.html.behaviour import behaviour_picture

            return behaviour_picture(picture)
        case "html" if picture is not None:
            from tlaverify.report.html.behaviour import behaviour_page

            return behaviour_page(run, picture)
        case "html":
            from tlaverify.report.html.page import to_html
            from tlaverify.report.sequent import sequent_lines

            return to_html(run, {name: "\n".join(sequent_lines(o)) for name, o in sequents().items()}, graph)
    raise ValueError(f"there is no format {name!r}")


def behaviour_transcript(trace: Trace, picture: Picture, made: Circumstances, seconds: float) -> Transcript:
    """A transcript whose only diagnostic is the violation; ``seconds`` is the duration of the search."""
    system = trace.instance.system
    source = system.module.source
    notes = ("\n".join(picture.text),)
    diagnostic = Diagnostic("refuted", picture.headline, (Annotation(system.place),), notes=notes)
    run = Run((ModuleRun(system.module.name, source.path, ()),), (diagnostic,), wall_s=seconds)
    return transcribe(run, made, texts={source.path: source.text})
