"""Check that an instance satisfies the specification's assumptions.

It does if its ASSUMEs hold and the configuration replaces no definition.
"""

from typing import Final

from tlaverify.kernel.term import Apply, Kind, Term
from tlaverify.language.semantics.printing import show
from tlaverify.models.evaluate.evaluate import Interpretation, truth
from tlaverify.models.states.compile.facts import TermProperties
from tlaverify.models.states.instance import Instance
from tlaverify.models.states.problems import NotExplored
from tlaverify.models.systems.read import restrictions
from tlaverify.models.systems.system import TransitionSystem

_MAX_STEPS: Final = 300_000


def continuations(system: TransitionSystem) -> list[str]:
    """Describe when a finite behaviour also satisfies the specification's remaining conjuncts."""
    return [f"the behaviour satisfies {show(formula, 1_000)}" for formula in restrictions(system)]


def conditions(instance: Instance) -> tuple[str, ...]:
    """The conditions under which the instance's behaviours are behaviours of the specification.

    Each is a text such as ``ASSUME Even holds for N = 4``.  Conditions that are known to hold are left out.

    Raises NotExplored if an ASSUME is false.
    """
    replaced = [s.name for s in (*instance.constants, *instance.replaced) if s.kind is not Kind.CONSTANT]
    replacements = [f"{name} has the configuration's definition" for name in replaced]
    system = instance.system
    replacements += continuations(system)
    given = {s: d for s, d in instance.replaced.items() if s.kind is Kind.CONSTANT}
    definitions = {**system.definitions, **given}
    for fact in system.assumptions:
        statement, name = fact.hypothesis.statement, fact.hypothesis.name
        if not isinstance(statement, Term):
            continue
        found = truth(
            statement, Interpretation(instance.constants, definitions=definitions, steps=_MAX_STEPS)
        )
        if found is True:
            continue
        used = {t.op: None for t in TermProperties(definitions).all_of(statement) if isinstance(t, Apply)}
        values = instance.show_constants(used)
        about = f" for {values}" if values else ""
        if found is False:
            raise NotExplored(f"ASSUME {name or show(statement)} is false{about}", fact.hypothesis.place)
        replacements.append(f"ASSUME {name or show(statement)} holds{about}")
    return tuple(replacements)
