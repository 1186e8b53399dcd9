"""Name a simplified lemma by reading it aloud: ``DoneImpliesNoOwner``, ``LogTokenAtMostHighest``."""

import re
from collections.abc import Container, Iterator
from itertools import combinations
from typing import Final

from tlaverify.induction.problem.formulas import split_clause
from tlaverify.induction.problem.fresh_names import pick_unused_name, take_first_words, to_camel_case
from tlaverify.kernel.binders import open_bind
from tlaverify.kernel.mentions import variables_in
from tlaverify.kernel.shapes import is_declared, is_variable
from tlaverify.kernel.term import (
    Apply,
    Bind,
    Binder,
    Kind,
    Num,
    Str,
    Symbol,
    Term,
    is_builtin,
    is_builtin_of,
    negation,
)
from tlaverify.search.shortening.simplify import ORDERS

_MAX_LENGTH: Final = 32
"""Three such names fit into one line of a step."""
_RELATION: Final = re.compile("(Is|In|AtMost|Below|Within)[A-Z]")
"""A name with two relations is hard to parse."""
_NUMERALS: Final = {0: "Zero", 1: "One", 2: "Two"}


def name_lemma(lemma: Term, taken: Container[str]) -> str:
    """The most telling name for the lemma that is not taken; if all are, the first one with a number."""
    titles = suggest_titles(lemma) or ["Lemma"]
    free = (title for title in titles if title not in taken)
    return next(free, "") or pick_unused_name(titles[0], taken)


def suggest_titles(lemma: Term) -> list[str]:
    """Names for the lemma, the most telling first."""
    return [name for name in _generate_titles(lemma) if name[:1].isalpha() and len(name) <= _MAX_LENGTH]


def _generate_titles(lemma: Term) -> Iterator[str]:
    bounds, given, shown = split_clause(lemma)
    if not shown:
        given, shown = given[:-1], [negation(given[-1])]
    sets = ((b.symbol, b.domain) for b in bounds if b.domain is not None)
    words = _Words({s: to_camel_case(d.op.name) for s, d in sets if is_variable(d)})
    conditions = [*dict.fromkeys(words.claim(t) for t in given if not _compares_variables(t))]
    subjects = [to_camel_case(variable.name) for variable in variables_in(lemma, {})]
    simple = [c for c in conditions if c and not _RELATION.search(c)]
    results = [words.claim(t) for t in shown]
    if len(shown) == 1 and is_builtin(shown[0], "=") and _compares_variables(shown[0]):
        yield from (f"Unique{c.removeprefix('Same')}" for c in conditions if c.startswith("Same"))
        if len(conditions) == 1 and conditions[0]:
            yield f"Unique{conditions[0]}"
    elif results and all(results):
        result = "Or".join(results)
        if len(conditions) == 1 and conditions[0].startswith("Same") and result.startswith("Same"):
            yield f"{conditions[0].removeprefix('Same')}Fixes{words.name_field(shown[0])}"
        if conditions == results and any(is_builtin_of(t, ORDERS) for t in given):
            yield from (f"{subject}InOrder" for subject in subjects[:1])
        if simple == conditions and result not in conditions:
            yield f"{'And'.join(conditions)}Implies{result}" if conditions else result
        if len(conditions) == 1 and simple and result not in conditions:
            yield f"{result}If{conditions[0]}"
        if len(shown) == 1 and is_builtin_of(shown[0], ORDERS):  # a bound says more than its conditions
            yield from (f"{result}If{condition}" for condition in simple)
    if len(shown) == 1 and is_builtin_of(shown[0], ORDERS):
        low, high = map(words.name_value, shown[0].args)
        if not low and high and len(conditions) == 1 and conditions[0]:
            yield f"{high}Bounds{conditions[0]}"
        yield from (f"{side}Bound" for side in (low, high) if side)
    limits = [words.name_value(side) for t in given if is_builtin_of(t, ORDERS) for side in t.args]
    if len(results) == 1 and results[0].startswith("Some") and len(limits) == 4 and not any(limits[1:3]):
        yield f"{results[0].removeprefix('Some')}Covers{limits[0]}To{limits[3]}"
    # Any other phrase would claim too much, so the name only says what the lemma is about.
    yield from (f"{c}{s}Inv" for c in simple[:1] for s in reversed(subjects) if s not in c)
    yield from (f"{''.join(chosen)}Inv" for most in (2, 3, 1) for chosen in combinations(subjects, most))


def _compares_variables(formula: Term) -> bool:
    """Whether both sides are bound variables, as in ``i < j``."""
    sides = formula.args if is_builtin_of(formula, ("=", *ORDERS)) else ()
    return bool(sides) and all(isinstance(s, Apply) and s.op.kind is Kind.BOUND for s in sides)


class _Words:
    """Words for formulas and values; empty where there are none.  ``elements`` names bound variables."""

    def __init__(self, elements: dict[Symbol, str]) -> None:
        self._elements: Final = elements

    def claim(self, formula: Term, holds: bool = True) -> str:
        if is_builtin(formula, "~"):
            return self.claim(formula.args[0], not holds)
        if is_builtin(formula, "="):
            return self._name_equation(formula.args[0], formula.args[1], holds)
        if is_builtin(formula, "\\in"):
            return self._name_membership(formula.args[0], formula.args[1], holds)
        if isinstance(formula, Bind):
            word = self._name_quantifier(formula)
        elif is_builtin_of(formula, (*ORDERS, "\\subseteq")):
            word = self._name_order(formula)
        else:
            word = "" if is_builtin_of(formula, ("/\\", "\\/", "=>", "<=>")) else self.name_value(formula)
        return word if holds or not word else f"Not{word}"

    def name_value(self, term: Term) -> str:
        if isinstance(term, Num):
            return _NUMERALS.get(term.value, "")
        if not isinstance(term, Apply):
            return to_camel_case(term.value) if isinstance(term, Str) else ""
        if term.op.kind is Kind.BOUND:
            return self._elements.get(term.op, "")
        if term.op.kind is not Kind.BUILTIN:
            return to_camel_case(term.op.name)
        if is_builtin(term, "APPLY"):
            return self.name_value(term.args[0]) + self.name_field(term)
        if is_builtin_of(term, ("Len", "Head")):
            return self.name_value(term.args[0]) + term.op.name
        if is_builtin_of(term, ("+", "-")) and all(sides := [*map(self.name_value, term.args)]):
            return ("Plus" if term.op.name == "+" else "Minus").join(sides)
        return ""

    def name_field(self, term: Term) -> str:
        """The name of the field in ``r.f`` or ``r.f = e``."""
        term = term.args[0] if is_builtin(term, "=") else term
        if is_builtin(term, "APPLY") and isinstance(term.args[1], Str):
            return self.name_value(term.args[1])
        return ""

    def _name_equation(self, left: Term, right: Term, holds: bool) -> str:
        one, two, sign = self.name_value(left), self.name_value(right), "" if holds else "Not"
        if isinstance(right, Str):
            return sign + (two if len(two) > 2 else f"At{two}")
        if is_builtin_of(right, ("{}", "<<>>")) and not right.args:
            return one and f"{one}{sign}Empty"
        if not one or not two:
            return (one or two) and sign + (self.name_field(left) or self.name_field(right) or one or two)
        if isinstance(right, Num) or is_declared(right):
            return (self.name_field(left) or one) + sign + (two.capitalize() if two.isupper() else two)
        if one == two:
            return f"Same{one}" if holds else f"Distinct{one}"
        return one + ("Is" if holds else "IsNot") + two

    def _name_membership(self, element: Term, whole: Term, holds: bool) -> str:
        one, two, sign = self.name_value(element), self.name_value(whole), "" if holds else "Not"
        if is_builtin(whole, "{}"):
            labels = [*map(self.name_value, whole.args)]
            return "Or".join(labels) if holds and len(labels) <= 2 and all(labels) else ""
        if is_builtin(whole, "DOMAIN"):
            return one and sign + one
        return two and (f"{one}{sign}In{two}" if one else sign + two)

    def _name_order(self, formula: Apply) -> str:
        one, two = map(self.name_value, formula.args)
        if formula.op.name == "<" and formula.args[0] == Num(0):
            return two and f"{two}Positive"
        if one == two:
            return one and f"{one}InOrder"
        return one and two and one + {"<": "Below", "<=": "AtMost"}.get(formula.op.name, "Within") + two

    def _name_quantifier(self, formula: Bind) -> str:
        bounds, body = open_bind(formula)
        if isinstance(body, Bind):  # a member of a family of sets, such as a quorum
            return "".join(take_first_words((self.name_value(b.domain) for b in bounds if b.domain), 1))
        if formula.binder is Binder.EXISTS and is_builtin(body, "/\\"):
            body = body.args[-1]  # the guards come first
        inner = self.claim(body)
        return inner and ("All" if formula.binder is Binder.FORALL else "Some") + inner
