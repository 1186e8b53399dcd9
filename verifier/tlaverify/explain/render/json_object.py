"""A counterexample as plain values for JSON; values are TLA+ text, and ITF under ``itf``."""

from tlaverify.explain.counterexample.blame import Blame
from tlaverify.explain.counterexample.reading import Reading, Values
from tlaverify.explain.render.itf import reading_itf
from tlaverify.explain.render.json_types import ActionObject, CounterexampleObject, FalseFormula
from tlaverify.explain.render.text import headline
from tlaverify.language.semantics.printing import ONE_LINE
from tlaverify.models.evaluate.action_taken import ActionTaken


def counterexample_object(reading: Reading) -> CounterexampleObject:
    """The contents of the reading; ``next_state`` is empty if the counterexample has a single state."""
    layout = reading.layout()

    def values(pairs: Values) -> dict[str, str]:
        return {name: layout.flat(value) for name, value in pairs}

    def action(found: ActionTaken) -> ActionObject:
        return {
            "name": found.name,
            "arguments": [None if v is None else layout.flat(v) for v in found.arguments],
            "witnesses": values(found.witnesses),
        }

    def reason(found: Blame) -> FalseFormula:
        return {
            "formula": layout.formula(found.term, ONE_LINE),
            "holds": found.holds,
            "state": "after" if found.primed else "before",
            "values": values(found.values),
            "parts": {layout.formula(t, ONE_LINE): layout.flat(v) for t, v in found.parts},
            "note": found.note,
            "culprit": None if found.culprit is None else layout.flat(found.culprit),
            "alternatives": [reason(r) for _, r in found.each],
        }

    return {
        "not_inductive": reading.inductive,
        "headline": headline(reading),
        "assumed": list(reading.assumed),
        "constants": values(reading.constants),
        "operators": values(reading.table),
        "state": values(reading.before),
        "action": action(reading.action) if reading.action else None,
        "next_state": values(reading.after),
        "changed": [name for name, _ in reading.changed()],
        "false": [reason(r) for r in reading.reasons],
        "undecided_assumptions": list(reading.undecided),
        "itf": reading_itf(reading, headline(reading)),
    }
