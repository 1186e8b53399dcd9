"""Name lemmas after their content: ``DecisionHasQuorum``, ``OneOwner``, ``NoReaderWithWriter``."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence
from itertools import combinations
from typing import Final

from tlaverify.kernel.mentions import variables_in
from tlaverify.kernel.rewrite import conjuncts, subterms
from tlaverify.kernel.term import (
    Apply,
    Bind,
    Binder,
    Kind,
    Str,
    Term,
    is_builtin,
    is_builtin_of,
    negation,
    ref,
)
from tlaverify.search.infer.clauses.lemma import Lemma, Literal
from tlaverify.search.infer.clauses.nouns import camel, first_words, is_guard, noun
from tlaverify.search.infer.clauses.simplify import ORDERS, opposite
from tlaverify.search.infer.problem.atoms import Atom
from tlaverify.search.infer.problem.fresh_names import unused_name

_MAX_NAME_LENGTH: Final = 26
"""The largest length of a name, without its number."""
_LINKS: Final = frozenset(("With", "Needs", "Has", "Or", "Equals", "Is", "UpTo", "Below", "Within", "In"))


def name_lemmas(lemmas: Sequence[Lemma], taken: Iterable[str]) -> dict[Lemma, str]:
    """Give each lemma a unique name, and avoid the names in ``taken``."""
    used = set(taken)
    out = {}
    for lemma in lemmas:
        found = (
            n.replace("-", "Minus") for n in _names(_as_clause(lemma))
        )  # a noun may be a negative number
        names = list(dict.fromkeys(n for n in (*found, *_after_variables(lemma)) if n[0].isalpha()))
        names = [n for n in names if _is_readable(n)]
        first = names[0] if names else "Lemma"
        name = next((n for n in names if n not in used), "") or unused_name(first, used)
        used.add(name)
        out[lemma] = name
    return out


def _is_readable(name: str) -> bool:
    """Whether the name is short and states at most one relation.  Only a comparison may repeat a word."""
    words = re.findall(r"UpTo|[A-Z][a-z0-9]*", name)
    links = [word for word in words if word in _LINKS]
    is_simple = len(links) <= 1 and (len(set(words)) == len(words) or links in (["UpTo"], ["Below"]))
    return is_simple and len(name) <= _MAX_NAME_LENGTH


def _as_clause(lemma: Lemma) -> Lemma:
    r"""Read a lemma that is one formula ``\A ... : A /\ B => C`` as its literals, which give better names."""
    if len(lemma.literals) != 1 or lemma.sorts or lemma.literals[0].positive:
        return lemma
    body = lemma.literals[0].atom.term
    while isinstance(body, Bind) and body.binder is Binder.FORALL:
        body = body.body
    given, shown = (list(conjuncts(body.args[0])), body.args[1]) if is_builtin(body, "=>") else ([], body)
    literals = []
    for number, term in enumerate((*given, negation(shown))):
        positive = not is_builtin(term, "~")
        atom = Atom(number, term if positive else negation(term), (), (), 0)
        literals.append(Literal(atom, (), positive))
    return Lemma((), (), literals)


def _after_variables(lemma: Lemma) -> Iterator[str]:
    """Names such as ``LogHighestInv``, for a lemma that no short phrase describes."""
    variables = [camel(v.name) for x in lemma.literals for v in variables_in(x.atom.term, {})]
    tests = (t for x in lemma.literals for t in subterms(x.atom.term) if is_builtin_of(t, ("=", "{}")))
    labels = [camel(value.value) for test in tests for value in test.args if isinstance(value, Str)]
    words = [*dict.fromkeys((*variables, *labels))]
    if labels and variables:
        yield f"{labels[0]}{variables[-1]}Inv"
    yield from (f"{''.join(chosen)}Inv" for most in (2, 1, 3) for chosen in combinations(words, most))


def _names(lemma: Lemma) -> Iterator[str]:
    """Possible names, the most descriptive first."""
    literals = sorted(lemma.literals, key=lambda x: (x.atom.index, x.variables))
    given = [x.atom.term for x in literals if x.positive]
    shown = [x.atom.term for x in literals if not x.positive]
    if not given and len(shown) == 1 and is_builtin(shown[0], "\\in") and not shown[0].free:
        variables = variables_in(shown[0], {})
        if len(variables) == 1 and shown[0].args[0] == ref(variables[0]):
            yield f"{camel(variables[0].name)}Type"
    if _unique(lemma):
        what = noun(given[0]) or "State"
        yield f"One{what}" if len(lemma.sorts) == 2 else f"Unique{what}"
        yield f"One{camel(_sort_name(lemma))}Of{what}"
        return
    if len(given) == len(shown) == 1 and given == shown:
        yield f"{noun(given[0]) or 'State'}ForAll"
        return
    given = [term for term in given if not is_guard(term)]
    is_distinct = [g.relation for g in lemma.guards] == ["#"]
    if is_distinct:
        yield from (f"Unique{noun(t).removeprefix('Same')}" for t in given if noun(t).startswith("Same"))
    orders = shown or [opposite(term) for term in given if is_builtin_of(term, ORDERS)][:1]
    if len(orders) == 1 and is_builtin_of(orders[0], ORDERS):  # the bound says more than its conditions
        bound = noun(orders[0])
        bound += "" if any(link in bound for link in _LINKS) else "Bound"
        conditions = (noun(t) for t in given if not is_builtin_of(t, ("\\in", *ORDERS)))
        yield from (f"{bound}If{condition}" for condition in conditions if condition)
        yield bound
    equal = not shown and len(given) == 2 and is_distinct
    for most in (2, 1, len(literals)):
        for one, two in ((False, False), (False, True), (True, False), (True, True)):
            nouns = [noun(t, one) for t in given], [noun(t, two) for t in shown]
            if equal:
                yield "Equals".join(nouns[0])
            yield from _phrases(*nouns, most, shown)


def _phrases(given: list[str], shown: list[str], most: int, terms: Sequence[Term]) -> Iterator[str]:
    """Yield names that read like a sentence, with at most ``most`` nouns on each side."""
    one, two = first_words(given, most), first_words(shown, most)
    if one and two:
        two = [n for n in two if n not in one]
        if two:
            verb = "Has" if any(isinstance(t, Bind) for t in terms) else "Needs"
            yield f"{'With'.join(one)}{verb}{'Or'.join(two)}"
    elif one:
        if len(set(given)) <= most:  # without one of its conditions, the name would claim too much
            yield f"No{'With'.join(one)}"
    elif two:
        if len(set(shown)) > 1:
            if most > 1:
                yield "Or".join(two)
        else:
            yield two[0] if _is_relation(terms[0]) else f"Always{two[0]}"


def _is_relation(term: Term) -> bool:
    """Whether the atom's name already states a relation, as in ``TicketUpToNext``."""
    return is_builtin_of(term, ("=", "<=", "<", "\\subseteq"))


def _unique(lemma: Lemma) -> bool:
    """Whether the lemma says that at most one element satisfies an atom."""
    if len(lemma.literals) != 2 or [g.relation for g in lemma.guards] not in (["#"], ["<"]):
        return False
    one, two = lemma.literals
    return one.positive and two.positive and one.atom is two.atom


def _sort_name(lemma: Lemma) -> str:
    """The name of the sort that a uniqueness lemma quantifies over."""
    sort = lemma.sorts[lemma.guards[0].left]
    return sort.op.name if isinstance(sort, Apply) and sort.op.kind is not Kind.BUILTIN else ""
