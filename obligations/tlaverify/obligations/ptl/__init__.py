"""A decision procedure for propositional linear temporal logic over infinite behaviours.

``formula`` builds formulas, and ``decide`` searches for a model.  Its parts: ``simplify`` reduces the
formula, ``arena`` stores its negation normal form, ``cover`` unfolds a state of the tableau, and ``search``
looks for a fair strongly connected component.
"""

from tlaverify.obligations.ptl.decide import DEFAULT_BUDGET, Closed, Exhausted, Result, Satisfiable, decide
from tlaverify.obligations.ptl.formula import Formula
from tlaverify.obligations.ptl.lasso import Lasso, holds

__all__ = [
    "DEFAULT_BUDGET",
    "Closed",
    "Exhausted",
    "Formula",
    "Lasso",
    "Result",
    "Satisfiable",
    "decide",
    "holds",
]
