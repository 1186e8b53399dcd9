"""Unfold recursive definitions for the terms in a sequent.

Before: ``\\A n \\in Nat : Sum(n) = IF n = 0 THEN 0 ELSE n + Sum(n - 1)``, and ``Sum(k + 1)`` occurs.
After:  only the equation for ``k + 1``; for ``Sum(3)``, the equations for 3, 2, 1 and 0.

With the universal axiom itself, a solver would enter a matching loop: Sum(k), Sum(k - 1), Sum(k - 2) ...
"""

from collections.abc import Iterator, Sequence
from functools import lru_cache
from typing import Final

from tlaverify.encodings.instances import list_closed_calls
from tlaverify.encodings.lemmas import Lemmas
from tlaverify.encodings.matching import match
from tlaverify.kernel import rules
from tlaverify.kernel.binders import fresh, lambda_
from tlaverify.kernel.compute import is_literal
from tlaverify.kernel.rewrite import replace_terms
from tlaverify.kernel.rules import Fact
from tlaverify.kernel.term import Apply, Term, is_builtin, is_builtin_of, ref
from tlaverify.kernel.work import at_most
from tlaverify.obligations.prepare import MAX_STEPS
from tlaverify.obligations.recursion import Axiom, Unfolding

_MAX_INSTANCES: Final = 24
"""The limit on instances of one definition's axioms for the terms in the sequent."""
_MAX_FURTHER_INSTANCES: Final = 60
"""The largest number of further instances, for arguments that are explicit numbers, tuples or sets."""
_LEMMAS_BY_OPERATOR: Final = {"Append": "EndsOfAppend", "\\o": "EndsOfConcatenation"}


def unfolded(unfolding: Unfolding, hypotheses: Sequence[Term], goal: Term) -> tuple[Fact, ...]:
    """Instances of a definition's axioms for the closed terms in the sequent.

    The instances contain new calls.  A new call is unfolded in turn only if its arguments are literals or
    occur in the sequent.  Other calls only get the type axioms.
    """
    found: dict[Term, Fact] = {}
    own = list_closed_calls((goal, *hypotheses))
    flatten = any(len(_arguments(axiom.pattern, True)) > 2 for axiom in unfolding.axioms)
    given = frozenset((t.op, n, a) for t in own for n, a in enumerate(_arguments(t, flatten)))
    for term in own:
        if len(found) < _MAX_INSTANCES:
            found |= {f.term: f for f in _axiom_instances(unfolding.axioms, term)}
    type_axioms = tuple(axiom for axiom in unfolding.axioms if not axiom.unfolds)
    todo = list(found)
    for statement in todo:  # the loop appends to the list
        for term in list_closed_calls((statement,)):
            if len(todo) > _MAX_INSTANCES + _MAX_FURTHER_INSTANCES:
                break
            args = enumerate(_arguments(term, flatten))
            unfold_further = all(is_literal(a) or (term.op, n, a) in given for n, a in args)
            axioms = unfolding.axioms if unfold_further else type_axioms
            new = {f.term: f for f in _axiom_instances(axioms, term) if f.term not in found}
            found |= new
            todo.extend(s for s in new if axioms is not type_axioms)
    return tuple(found.values())


def sequence_facts(unfolding: Unfolding, instances: Sequence[Fact], lemmas: Lemmas) -> Iterator[Fact]:
    r"""Say that ``F(Tail(s \o t))`` is ``F(Tail(s) \o t)``, and the like, for the calls in the instances.

    An induction has its hypothesis for the second form, and a solver does not compare the two arguments.
    """
    hole = fresh("q")
    for call in list_closed_calls([fact.term for fact in instances]):
        for values in _matches(unfolding.axioms[0], call):
            for rest in values:
                whole = rest.args[0] if is_builtin_of(rest, ("Tail", "SubSeq")) else None
                if is_builtin_of(whole, _LEMMAS_BY_OPERATOR):
                    operator = lambda_([hole], replace_terms(call, {rest: ref(hole)}))
                    yield lemmas.instance(_LEMMAS_BY_OPERATOR[whole.op.name], operator, *whole.args)


def _arguments(term: Term, flatten: bool) -> tuple[Term, ...]:
    """The arguments of ``term``.  With ``flatten``, ``f[a, b]`` gives f, a and b instead of f and a tuple.

    ``f[a, b]`` stands for ``f[<<a, b>>]``.  The tuple as a whole must not count as a literal: in
    ``<<0, s>>``, s can be a sequence of any length.
    """
    if not isinstance(term, Apply):
        return ()
    if flatten and is_builtin(term, "APPLY") and is_builtin(term.args[1], "<<>>"):
        return (term.args[0], *term.args[1].args)
    return term.args


def _axiom_instances(axioms: Sequence[Axiom], term: Apply) -> Iterator[Fact]:
    """The instances of the axioms for one term."""
    for axiom in axioms:
        if not isinstance(axiom.pattern, Apply) or axiom.pattern.op != term.op:
            continue
        yield from (_computed_instance(axiom.statement, values) for values in _matches(axiom, term))


def _matches(axiom: Axiom, term: Term) -> Iterator[tuple[Term, ...]]:
    """The values of the axiom's variables with which its pattern is the term, if there are any."""
    variables = frozenset(axiom.variables)
    values = match(axiom.pattern, term, variables, {})
    if values is not None and values.keys() == variables:
        yield tuple(values[v] for v in axiom.variables)


@lru_cache(512)  # all cases and encodings of an obligation need the same instances, as do its variants
def _computed_instance(statement: Term, values: tuple[Term, ...]) -> Fact:
    """The instance with its constants folded.  Raises OutOfWork."""
    # A limit of its own, because the caller's budget must not depend on what is cached.
    with at_most(MAX_STEPS, "unfold a recursive definition"):
        return rules.compute(rules.instantiate(rules.assume(statement), values))
