"""Turn each step of a proof into the obligation that TLAPS generates, and make it first-order.

``generate`` is the entry point, and ``Context`` holds the facts and definitions at a step.  ``prepare``
expands definitions, distributes primes and hides what is not first-order (ADR 004).

    recursion  axioms for recursive definitions, and the conditions under which they hold
    temporal   from a temporal step to a formula of propositional temporal logic (ADR 003)
    ptl        the search for a model of such a formula, and the certificate that there is none (ADR 050)
"""
