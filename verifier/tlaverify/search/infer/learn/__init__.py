"""The synthesis loop: for each counterexample to induction, a learner proposes clauses that exclude it.

Types: ``Synthesis`` is the loop, and a ``LemmaProposal`` is its result.

Sources: Garg et al., "ICE: a robust framework for learning invariants" (CAV 2014); Schultz et al.,
"Scalable, interpretable distributed protocol verification by inductive proof slicing" (2024).
"""
