"""Instantiate lemmas about all sets with the sets in the sequent.

Before: ``\\A S : \\A s \\in Seq(S) : P(S, s)`` is a hypothesis, and ``Seq(Nat)`` occurs in the sequent.
After:  ``\\A s \\in Seq(Nat) : P(Nat, s)`` is a hypothesis, too.

A solver may find no term to instantiate S with, because the encoder expands ``s \\in Seq(Nat)``.  The same
holds for a set such as ``{x \\in T : Q(x)}`` and the lemma ``IsFiniteSet(S) => P(S)``.

Such instances quantify over all sequences, including those that the instances themselves produce, and most
proofs do not need them.  So only some strategies add them, such as ``typed-sizes`` and ``typed-inst``.
"""

from collections.abc import Container, Iterable, Iterator, Mapping, Sequence
from itertools import islice
from typing import Final

from tlaverify.encodings.named import is_written_out
from tlaverify.kernel import rules
from tlaverify.kernel.rewrite import all_subterms, canonical, subterms
from tlaverify.kernel.rules import Fact
from tlaverify.kernel.shapes import is_function
from tlaverify.kernel.term import Apply, Bind, Kind, Symbol, Term, builtin, is_builtin, is_builtin_of, ref

_FORMS: Final = ("Seq", "[->]", "SUBSET", "\\X")
_MAX_MATCHES: Final = 4
_MAX_SUBSETS: Final = 6


def instances(hypotheses: Sequence[Term], goal: Term) -> list[Fact]:
    """Instances of the hypotheses that quantify over all values, or over all subsets of a set.

    They are instantiated with sets that occur in the sequent, and follow from the hypotheses.
    """
    subsets = [
        *_for_subsets(hypotheses, goal),
        *_for_inclusions(hypotheses),
        *_for_singletons(hypotheses, goal),
    ]
    sought = [h for h in hypotheses if any(_patterns(h))]
    if not sought:
        return subsets
    calls = list_closed_calls((*hypotheses, goal))
    present = [t for t in calls if _is_form(t) or _is_about_a_set(t)]
    made = (instance(rules.assume(h), values) for h in sought for values in _matches(h, present))
    return new_facts((*subsets, *map(rules.compute, made)), hypotheses)


def list_closed_calls(statements: Sequence[Term]) -> dict[Apply, None]:
    parts = all_subterms(statements)
    return dict.fromkeys(t for t in parts if isinstance(t, Apply) and t.args and not t.free)


def new_facts(facts: Iterable[Fact], hypotheses: Container[Term] = ()) -> list[Fact]:
    """The facts in their order, without repetitions and without those that are among ``hypotheses``."""
    return [f for term, f in {f.term: f for f in facts}.items() if term not in hypotheses]


def _for_subsets(hypotheses: Sequence[Term], goal: Term) -> list[Fact]:
    """Instances of ``\\A K \\in SUBSET D : P(K)`` for the explicit sets in the sequent, first the goal's.

    The encoder describes these sets by their elements only, so that a solver has no term for them.
    """
    bounds = ((h, b.symbol, b.domain) for h in hypotheses for b in rules.prefix(h)[0])
    over = [(h, s) for h, s, domain in bounds if domain is not None and is_builtin(domain, "SUBSET")]
    if not over:
        return []
    parts = all_subterms((goal, *hypotheses))
    sets = dict.fromkeys(t for t in parts if not t.free and is_written_out(t) and not is_function(t))
    made = (instance(rules.assume(h), {symbol: s}) for h, symbol in over for s in islice(sets, _MAX_SUBSETS))
    return new_facts(made, hypotheses)


def _for_inclusions(hypotheses: Sequence[Term]) -> list[Fact]:
    r"""Instances of ``\A n : \A K \in SUBSET (1..n) : P`` for a hypothesis ``S \subseteq 1..e``.

    The encoder states the inclusion element by element, so that a solver has no trigger for n.
    """
    inclusions = [h.args for h in hypotheses if is_builtin(h, "\\subseteq")]
    made = []
    for h in hypotheses if inclusions else ():
        bounds = rules.prefix(h)[0]
        variables = {bound.symbol for bound in bounds}
        for bound in bounds:
            pattern = bound.domain.args[0] if is_builtin(bound.domain, "SUBSET") else None
            if not is_builtin(pattern, ".."):
                continue
            for part, whole in inclusions:
                if is_builtin(whole, "..") and (values := _match(pattern, whole, variables)):
                    made.append(instance(rules.assume(h), {**values, bound.symbol: part}))
    return new_facts(made[:_MAX_SUBSETS], hypotheses)


def _for_singletons(hypotheses: Sequence[Term], goal: Term) -> list[Fact]:
    """Instances of ``\\A x : P({x})`` for the elements of enumerations, because ``{a, b}`` may be ``{a}``."""
    over = []
    for h in hypotheses:
        bounds, conclusion = rules.prefix(h)
        is_unbounded = len(bounds) == 1 and bounds[0].domain is None
        if is_unbounded and builtin("{}", ref(bounds[0].symbol)) in subterms(conclusion):
            over.append(rules.assume(h))
    if not over:
        return []
    parts = all_subterms((goal, *hypotheses))
    elements = dict.fromkeys(e for t in parts if is_builtin(t, "{}") and not t.free for e in t.args)
    return new_facts(
        (rules.instantiate(h, [e]) for h in over for e in islice(elements, _MAX_MATCHES)), hypotheses
    )


def _is_form(t: Term) -> bool:
    return is_builtin_of(t, _FORMS)


def _is_about_a_set(t: Apply) -> bool:
    """Whether the term applies a defined operator to an explicit set or function."""
    return t.op.kind is not Kind.BUILTIN and any(map(_is_known_by_its_elements, t.args))


def _is_known_by_its_elements(t: Term) -> bool:
    return is_written_out(t) or (is_builtin(t, "{}") and bool(t.args))


def _patterns(h: Term) -> Iterator[tuple[Apply, set[Symbol]]]:
    """The subterms of a hypothesis to look for in the sequent, and the variables that a match determines.

    There are two kinds: sets such as ``Seq(S)`` or ``S \\X T`` with an unbounded variable, if they are the
    domain of a quantifier or the argument of a defined operator; and defined operators applied to any of the
    variables.
    """
    bounds = rules.prefix(h)[0]
    free = {b.symbol for b in bounds if b.domain is None}
    every = {b.symbol for b in bounds}
    if not every:
        return
    about = [t for t in subterms(h) if isinstance(t, Apply) and t.op.kind is not Kind.BUILTIN and t.args]
    domains = [b.domain for b in bounds if b.domain is not None]
    for d in dict.fromkeys((*domains, *(a for t in about for a in t.args))):
        if isinstance(d, Apply) and _is_form(d) and any(_variable(a) in free for a in d.args):
            yield d, free
    for t in about:
        if any(_variable(a) in every for a in t.args):
            yield t, every


def _variable(t: Term) -> Symbol | None:
    return t.op if isinstance(t, Apply) and t.op.kind is Kind.BOUND and not t.args else None


def _matches(h: Term, present: Sequence[Apply]) -> list[dict[Symbol, Term]]:
    """The values of the variables for which a pattern of ``h`` equals one of the terms ``present``."""
    out: list[dict[Symbol, Term]] = []
    for pattern, variables in _patterns(h):
        for t in present:
            values = _match(pattern, t, variables) if t.op == pattern.op else None
            if not values or values in out:
                continue
            if _is_form(t) or any(map(_is_known_by_its_elements, values.values())):
                out.append(values)
    return out[:_MAX_MATCHES]


def _match(pattern: Apply, t: Apply, variables: set[Symbol]) -> dict[Symbol, Term] | None:
    values: dict[Symbol, Term] = {}
    for a, b in zip(pattern.args, t.args, strict=True):
        v = _variable(a)
        if v in variables and v is not None:
            if values.setdefault(v, b) != b:
                return None
        elif a != b:
            return None
    return values


def instance(fact: Fact, values: Mapping[Symbol, Term]) -> Fact:
    """The fact with values for some variables of its outer quantifiers (``rules.instantiate``)."""
    return rules.instantiate(fact, [values.get(b.symbol) for b in rules.prefix(fact.term)[0]])


def spell_like(fact: Fact, wanted: Bind) -> Fact:
    """The fact with ``wanted`` for the terms that differ from it only in names, so that ``==`` finds them."""
    form = canonical(wanted)
    binders = (t for t in subterms(fact.term) if isinstance(t, Bind) and t.binder is wanted.binder)
    same = dict.fromkeys(t for t in binders if not t.free and canonical(t) == form)
    return rules.rewrite(fact, [rules.renaming(t, wanted) for t in same])
