"""Find a counterexample to an obligation in a small scope, and locate the false subformula.

Types: ``Counterexample``, ``Case``, ``Reading``.

Source: Blanchette and Nipkow, "Nitpick: a counterexample generator for higher-order logic" (ITP 2010).
"""
