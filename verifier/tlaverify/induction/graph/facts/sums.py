"""Theorems about a sum whose summands change, as ``Sum(balance, Account)`` does after an EXCEPT.

A sum over a set or a number changes by the changes of its summands, if at most two of them change.  In the
texts, ``Total(T)`` is the sum over T, ``Term(i)`` is the summand, and ``Range`` is the specification's range.
"""

from __future__ import annotations

import re
from dataclasses import replace
from typing import Final

from tlaverify.check.proofs.draft import DraftStep, StepsProof
from tlaverify.check.proofs.module import ModuleUnit
from tlaverify.check.proofs.template import template_units
from tlaverify.induction.graph.facts.writer import FactWriter, OperatorFacts, read_template
from tlaverify.induction.problem.folds import ELEMENT, FoldCall
from tlaverify.kernel.rewrite import substitute
from tlaverify.kernel.term import Term, ref

_LIBRARIES: Final = {"set": "FiniteSetTheorems", "number": "NaturalsInduction"}
_OPERATORS: Final = ("Total", "Term", "Summable", "Bounds", "Part")
_HEAD: Final = "Total(T) == CALL\nTerm(i) == SUMMAND\nRange == RANGE\n"


def write_sum_facts(writer: FactWriter, fold: FoldCall, summand: Term) -> OperatorFacts:
    """The variables of the site's scope become parameters of each definition and theorem."""
    text, names = _HEAD + read_template(f"sum_over_{fold.over}"), writer.names
    scope = ", ".join(writer.print(ref(bound.symbol)) for bound in writer.site.scope)
    if scope:
        text = add_scope(text).replace("Range", "Range(SCOPE)")
    words = {
        "SCOPE": scope,
        "CALL": writer.print(fold.apply_to(writer.refer("T"))),
        "SUMMAND": writer.print(substitute(summand, {ELEMENT: writer.refer("i")})),
        "RANGE": writer.print(fold.range),
        "Recursion": ", ".join(writer.list_definitions([fold.apply_to(writer.refer("T"))])),
    }
    return OperatorFacts(
        writer.site,
        units=tuple(quantify_theorem(unit, scope) for unit in template_units(text, names | words)),
        value=names["Value"],
        change=names["Change"],
        definitions=(*(names[name] for name in (*_OPERATORS, "Range")), *writer.list_definitions([summand])),
        folded=fold.call.op,
        extends=(_LIBRARIES[fold.over],),
    )


def add_scope(text: str) -> str:
    """Give the operators of a text about sums the parameters SCOPE."""
    return re.sub(rf"\b({'|'.join(_OPERATORS)})\(", r"\1(SCOPE, ", text)


def quantify_theorem(unit: ModuleUnit, scope: str) -> ModuleUnit:
    """State a theorem for all values of the variables in ``scope``."""
    if not scope or not isinstance(unit.proof, StepsProof):
        return unit
    statement = f"\\A {scope} :\n{unit.statement}".replace("\n", "\n  ")
    return replace(
        unit, statement=statement, proof=StepsProof((DraftStep("", f"TAKE {scope}"), *unit.proof.steps))
    )
