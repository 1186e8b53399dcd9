"""Name and write the assumptions that a generated proof cannot cite as they are."""

from __future__ import annotations

from typing import Final

from tlaverify.check.proofs.comments import Comment
from tlaverify.check.proofs.draft import ByProof
from tlaverify.check.proofs.module import ModuleUnit
from tlaverify.check.proofs.spelling import assumption_text
from tlaverify.induction.problem.nouns import take_first_words, to_camel_case
from tlaverify.kernel.mentions import symbols_in
from tlaverify.kernel.term import Apply, Kind, Term
from tlaverify.language.semantics.program import ModuleInfo

_KINDS: Final = {
    "\\in": "Type",
    "\\subseteq": "Type",
    "IsFiniteSet": "Finite",
    "<": "Bound",
    "<=": "Bound",
    "=": "Value",
}


def name_assumption(formula: Term) -> str:
    r"""``NType`` for ``N \in Nat``, and ``KeysFinite`` for ``IsFiniteSet(Keys)``."""
    constants = take_first_words(
        (to_camel_case(s.name) for s in symbols_in(formula) if s.kind is Kind.CONSTANT), 2
    )
    operator = formula.op.name if isinstance(formula, Apply) and constants else ""
    return "".join(constants) + _KINDS.get(operator, "Assumption")


def write_added_assumption(name: str, text: str, origin: str) -> ModuleUnit:
    """``origin`` is ``--assume`` or the name of a TLC configuration."""
    comment = Comment.ASKED if origin == "--assume" else Comment.ADDED.format(origin)
    return ModuleUnit("ASSUME", name, text, comment=comment)


def write_unnamed_assumption(name: str, formula: Term, text: str, module: ModuleInfo) -> ModuleUnit:
    """A lemma that cites an ASSUME by its formula.  Unlike a copy, it fails if the ASSUME is weakened."""
    text = assumption_text(formula, module.assumes, module.scope) or text
    comment = Comment.UNNAMED.format(
        next((a.module for a in module.assumes if a.statement == formula), module.name)
    )
    return ModuleUnit("LEMMA", name, text, ByProof((text,)), comment)
