"""Prove obligations by propositional temporal logic.

leaf         decides an obligation, and returns the queries that check its certificates.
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
