"""Lemmas as TLA+ formulas, and in plain English: ``a Proc whose pc is "done" is in served``."""

import re
from collections.abc import Iterable, Sequence
from typing import Final

from tlaverify.explain.layout import enumerated
from tlaverify.induction.problem.fresh_names import take_unused_name
from tlaverify.kernel.binders import bind, forall, fresh, fresh_like, instantiate
from tlaverify.kernel.rewrite import conjuncts, map_children
from tlaverify.kernel.term import (
    Apply,
    Bind,
    Bound,
    Kind,
    Str,
    Symbol,
    Term,
    builtin,
    conjunction,
    disjunction,
    is_builtin,
    is_builtin_of,
    ref,
)
from tlaverify.language.semantics.printing import show
from tlaverify.search.infer.clauses.lemma import Lemma, Literal, TypeLemma

_MADE: Final = re.compile(r"[axyz]\d+(\W\d+)?\Z")
"""The names of variables that generated quantifiers bind."""


def state_lemma(lemma: Lemma, taken: Iterable[str] = ()) -> Term:
    r"""``\A n, m \in Node : <<n, m>> \in votes => voted[n]``: the positive literals imply one of the others.

    taken  names that the bound variables must not have.
    """
    if isinstance(lemma, TypeLemma):
        return lemma.formula
    used = set(taken)
    symbols = _name_variables(lemma, used)
    given: list[Term] = []
    shown: list[Term] = []
    for guard in lemma.guards:
        left, right = ref(symbols[guard.left]), ref(symbols[guard.right])
        match guard.relation:
            case "#":
                shown.append(builtin("=", left, right))
            case "\\notin":
                shown.append(builtin("\\in", left, right))
            case relation:
                given.append(builtin(relation, left, right))
    for literal in lemma.literals:
        formula = literal.atom.apply(ref(symbols[v]) for v in literal.variables)
        if literal.positive:
            given += [part for part in conjuncts(formula) if part not in given]
        else:
            shown.append(formula)
    shown = [conjunction([part for part in conjuncts(t) if part not in given]) for t in shown]
    body = rename_generated(build_implication(given, shown), used)
    return forall((Bound(s, d) for s, d in zip(symbols, lemma.sorts, strict=True)), body)


def build_implication(given: list[Term], shown: list[Term]) -> Term:
    """The formula that the premises ``given`` imply one of the formulas ``shown``."""
    if given and shown:
        return builtin("=>", conjunction(given), disjunction(shown))
    return disjunction(shown) if shown else builtin("~", conjunction(given))


def state_one_of(term: Term, values: Sequence[Term]) -> Apply:
    r"""``term \in {a, b}``, or ``term = a`` for a single value."""
    if len(values) == 1:
        return builtin("=", term, values[0])
    return builtin("\\in", term, builtin("{}", *values))


def _name_variables(lemma: Lemma, taken: set[str]) -> tuple[Symbol, ...]:
    """Name each variable after the first letter of its sort: ``n1``, ``n2`` for Node, ``q`` for Quorum."""
    letters = [_choose_letter(sort) for sort in lemma.sorts]
    out = []
    for i, letter in enumerate(letters):
        alone = letters.count(letter) == 1
        name = letter if alone else f"{letter}{letters[:i].count(letter) + 1}"
        while name in taken:
            name += "_"
        taken.add(name)
        out.append(fresh(name))
    return tuple(out)


def rename_generated(term: Term, taken: set[str]) -> Term:
    r"""Rename generated bound variables after their domains: ``\E a0 \in Quorum`` gets ``q``."""
    if isinstance(term, Bind):
        taken = set(taken)
        bounds = []
        for bound in term.bounds:
            name = bound.symbol.name
            if _MADE.match(name) and bound.domain is not None:
                name = _choose_letter(bound.domain)
            bounds.append(Bound(fresh_like(bound.symbol, take_unused_name(name, taken)), bound.domain))
        body = instantiate(term, [ref(b.symbol) for b in bounds])
        return bind(term.binder, bounds, rename_generated(body, taken))
    return map_children(term, lambda t: rename_generated(t, taken))


def _choose_letter(sort: Term) -> str:
    if is_builtin(sort, "SUBSET"):
        return "s"
    if isinstance(sort, Apply) and (is_builtin(sort, "..") or sort.op.name in ("Nat", "Int")):
        return "i"
    return next((c for c in show(sort) if c.isalpha()), "x").lower()


def write_sentence(lemma: Lemma) -> str:
    """Translate the lemma into English, without a full stop. Returns "" if it is too complex.

    Only lemmas with one variable, or with two variables of the same sort, are translated.
    """
    given = [x for x in lemma.literals if x.positive]
    shown = [x for x in lemma.literals if not x.positive]
    sorts = [show(s) for s in lemma.sorts]
    is_pair = len(sorts) == 2 and sorts[0] == sorts[1] and [g.relation for g in lemma.guards] == ["#"]
    if is_pair and len(given) == 2 and not shown and given[0].atom is given[1].atom:
        what = _write_predicate(given[0])
        return f"at most one {sorts[0]} {what}" if what else ""
    if len(sorts) != 1 or lemma.guards:
        return ""
    conditions, results = [*map(_write_predicate, given)], [*map(_write_predicate, shown)]
    if not all((*conditions, *results)):
        return ""
    if not given:
        return f"each {sorts[0]} {' or '.join(results)}"
    if not shown:
        *most, last = conditions
        return f"no {sorts[0]} that {' and '.join(most)} {last}" if most else f"no {sorts[0]} {last}"
    return f"each {sorts[0]} that {' and '.join(conditions)} {' or '.join(results)}"


def _write_predicate(literal: Literal) -> str:
    """Translate a unary atom into a verb phrase such as ``is in owner``, or return ""."""
    atom = literal.atom
    if len(atom.parameters) != 1:
        return ""
    self, term = ref(atom.parameters[0]), atom.term
    if is_builtin(term, "APPLY") and term.args[1] == self and _is_plain(term.args[0]):
        return f"has {show(term.args[0])}"
    if not is_builtin_of(term, ("=", "\\in")):
        return ""
    left, right = term.args
    if left == self and _is_plain(right):
        return f"is {show(right)}" if is_builtin(term, "=") else f"is in {show(right)}"
    if not is_builtin(left, "APPLY") or left.args[1] != self or not _is_plain(left.args[0]):
        return ""
    if is_builtin(term, "\\in") and is_builtin(right, "{}") and all(isinstance(v, Str) for v in right.args):
        return f"has {show(left.args[0])} {enumerated([show(v) for v in right.args], 'or')}"
    if is_builtin(term, "=") and self.op not in right.free:
        return f"has {show(left.args[0])} {show(right)}"
    return ""


def _is_plain(term: Term) -> bool:
    """Whether the term is a name of the module."""
    kinds = Kind.VARIABLE, Kind.CONSTANT, Kind.DEFINED
    return isinstance(term, Apply) and term.op.kind in kinds and not term.args
