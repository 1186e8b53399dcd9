"""Prove obligations by propositional temporal logic.

abstraction  makes the propositional formula, and explains why this is sound.
normal       decides which formulas share an atom.
unprime      decides which atoms are about the next instant.
local        converts ASSUME/PROVE facts to formulas.
enabled      derives facts about ENABLED from facts about actions.
distribute   prepares temporal formulas for first-order reasoning.
arbitrary    proves quantified temporal goals for arbitrary constants.
present      explains a failure by facts that hold now but are needed at all instants.
substituted  explains a failure in which WF of a substituted action was taken for the INSTANCE's fairness.
"""

from tlaverify.obligations.temporal.abstraction import Abstraction, abstract_obligation
from tlaverify.obligations.temporal.leaf import decide_temporal
from tlaverify.obligations.temporal.present import facts_of_the_present
from tlaverify.obligations.temporal.substituted import mistaken_fairness

__all__ = [
    "Abstraction",
    "abstract_obligation",
    "decide_temporal",
    "facts_of_the_present",
    "mistaken_fairness",
]
