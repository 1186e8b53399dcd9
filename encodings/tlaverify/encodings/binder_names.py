"""Give the binders in an instance of a lemma the variable names that they have in the sequent."""

from __future__ import annotations

from tlaverify.kernel import rules
from tlaverify.kernel.rewrite import canonical, subterms
from tlaverify.kernel.rules import Fact
from tlaverify.kernel.term import Bind


def spell_like(fact: Fact, wanted: Bind) -> Fact:
    """The fact with ``wanted`` for the terms that differ from it only in names, so that ``==`` finds them."""
    form = canonical(wanted)
    binders = (t for t in subterms(fact.term) if isinstance(t, Bind) and t.binder is wanted.binder)
    same = dict.fromkeys(t for t in binders if not t.free and canonical(t) == form)
    return rules.rewrite(fact, [rules.renaming(t, wanted) for t in same])
