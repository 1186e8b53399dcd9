"""Set up the evaluator for a counterexample."""

from __future__ import annotations

from tlaverify.models.evaluate.evaluate import Interpretation, candidate_values
from tlaverify.models.evaluate.frames import Frame
from tlaverify.models.evaluate.machine import Machine
from tlaverify.models.evaluate.work import Work


def machine_of(meaning: Interpretation) -> tuple[Machine, Frame]:
    """The evaluator for the interpretation, and its first state."""
    following = None if meaning.next_state is None else Frame(dict(meaning.next_state), None)
    work = Work(
        models=candidate_values(meaning),
        witnesses=meaning.witnesses,
        apart=meaning.apart,
        order=meaning.order,
    )
    machine = Machine(meaning, work)
    return machine, Frame(dict(meaning.state), following)
