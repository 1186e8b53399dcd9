"""The transcript of a behaviour that violates a property, for the reports that show its picture."""

from __future__ import annotations

from tlaverify.check.session.outcome.results import ModuleRun, Run
from tlaverify.check.session.outcome.transcribe import transcribe
from tlaverify.check.session.outcome.transcript import Circumstances, Transcript
from tlaverify.explain.render.picture import Picture
from tlaverify.kernel.diagnostic import Annotation, Diagnostic
from tlaverify.models.traces.trace import Trace


def behaviour_transcript(trace: Trace, picture: Picture, made: Circumstances, seconds: float) -> Transcript:
    """A transcript whose only diagnostic is the violation; ``seconds`` is the duration of the search."""
    system = trace.instance.system
    source = system.module.source
    notes = ("\n".join(picture.text),)
    diagnostic = Diagnostic("refuted", picture.headline, (Annotation(system.place),), notes=notes)
    run = Run((ModuleRun(system.module.name, source.path, ()),), (diagnostic,), wall_s=seconds)
    return transcribe(run, made, texts={source.path: source.text})
