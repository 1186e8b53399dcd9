r"""Instances of the implicit lemmas about sets of functions and about sequences.

Before: ``UNION {[1..k -> S] : k \in K}`` occurs in the sequent, and so does Seq or Len.
After:  a hypothesis says that its elements are the sequences over S whose length is in K.
"""

from collections.abc import Container, Iterator, Sequence
from itertools import islice
from typing import Final

from tlaverify.encodings.lemmas import Lemmas
from tlaverify.kernel.rewrite import all_subterms
from tlaverify.kernel.rules import Fact
from tlaverify.kernel.term import Bind, Binder, Num, Term, builtin, is_builtin, is_builtin_of, ref

_MAX_FACTS: Final = 6


def function_set_facts(hypotheses: Sequence[Term], goal: Term, lemmas: Lemmas) -> Iterator[Fact]:
    """The instances for the closed terms of the sequent, first for those of the goal."""
    parts = dict.fromkeys(all_subterms((goal, *hypotheses)))
    sequences = any(is_builtin_of(t, ("Seq", "Len")) for t in parts)
    closed = [t for t in parts if not t.free]
    tested = (s for t in closed for s in _tested_sets(t))
    facts = [lemmas.instance("SomeFunction", *s.args) for s in tested if is_builtin(s, "[->]")]
    if sequences:
        facts += islice((fact for t in closed for fact in _sequence_facts(t, parts, lemmas)), _MAX_FACTS)
    yield from facts[:_MAX_FACTS]


def _tested_sets(term: Term) -> Sequence[Term]:
    """The sets for which the term asks whether they have an element."""
    if is_builtin(term, "=") and builtin("{}") in term.args:
        return term.args
    if isinstance(term, Bind) and term.binder in (Binder.EXISTS, Binder.CHOOSE):
        return term.domains
    return ()


def _sequence_facts(term: Term, parts: Container[Term], lemmas: Lemmas) -> Iterator[Fact]:
    if is_builtin(term, "\\o") and all(builtin("Len", a) in parts for a in term.args):
        yield lemmas.instance("LengthOfConcatenation", *term.args)
    if (found := _length_and_range(term)) is not None:
        yield lemmas.instance("SequencesOfLength", *found)
    if is_builtin(term, "UNION") and isinstance(sets := term.args[0], Bind) and len(sets.bounds) == 1:
        found, (bound,) = _length_and_range(sets.body), sets.bounds
        if found and found[0] == ref(bound.symbol) and not found[1].free and bound.domain is not None:
            yield lemmas.instance("SequencesOfLengths", bound.domain, found[1])


def _length_and_range(term: Term) -> tuple[Term, Term] | None:
    """n and S for ``[1..n -> S]``."""
    if is_builtin(term, "[->]") and is_builtin(indices := term.args[0], "..") and indices.args[0] == Num(1):
        return indices.args[1], term.args[1]
    return None
