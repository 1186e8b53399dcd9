"""Reachable states of small instances: the positive examples from which lemmas are learned.

Types: a ``Size`` chooses the constants; ``Instances`` explores each once; a ``Sample`` holds one bit vector
for each ground atom.

Source: Yao et al., "DistAI: data-driven automated invariant learning for distributed protocols" (OSDI 2021).
"""
