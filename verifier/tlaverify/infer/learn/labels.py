r"""Merge lemmas that differ only in a label into one lemma about ``pc[p] \in {"read", "write"}``."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import Any

from tlaverify.infer.clauses.lemma import Lemma
from tlaverify.infer.learn.proof_graph import ProofGraph
from tlaverify.infer.learn.reasons import Reason
from tlaverify.kernel.term import Str, Term, builtin, is_builtin


def join_labels(graph: ProofGraph, why: Sequence[Reason]) -> tuple[ProofGraph, tuple[Reason, ...]]:
    """Merge the lemmas that differ only in a label.  Return the new graph and the updated reasons."""
    joined = _joined(graph.lemmas)
    new = {x: None if x is None else joined[x] for x in (None, *graph.lemmas)}
    needs: dict[Lemma | None, dict[Lemma, None]] = {}
    for target, own in graph.needs.items():
        known = needs.setdefault(new[target], {})
        known.update({n: None for x in own if (n := new[x]) is not None and n != new[target]})
    lemmas = tuple(dict.fromkeys(n for x in graph.lemmas if (n := new[x]) is not None))
    merged: dict[tuple[Lemma | None, ...], Reason] = {}
    for reason in why:
        lemma, target = new[reason.lemma], new[reason.target]
        if lemma is not None and lemma != target:
            merged.setdefault((lemma, target), Reason(lemma, target, reason.action))
    return ProofGraph(lemmas, {t: tuple(own) for t, own in needs.items()}), tuple(merged.values())


def _joined(lemmas: Sequence[Lemma]) -> dict[Lemma, Lemma]:
    """Map each lemma to its merged lemma, or to itself."""
    groups: dict[Any, list[tuple[Lemma, int]]] = {}
    for lemma in lemmas:
        for n, key in _holes(lemma):
            groups.setdefault(key, []).append((lemma, n))
    out = {x: x for x in lemmas}
    for number, group in enumerate(sorted(groups.values(), key=len, reverse=True), 1):
        free = [(x, n) for x, n in group if out[x] is x]
        if len(free) < 2:
            continue
        first, at = free[0]
        subject, _ = _label(first.literals[at].atom.term)
        labels = dict.fromkeys(_label(x.literals[n].atom.term)[1] for x, n in free)
        term = builtin("\\in", subject, builtin("{}", *labels))
        literal = replace(first.literals[at], atom=replace(first.literals[at].atom, index=-number, term=term))
        literals = [literal if n == at else x for n, x in enumerate(first.literals)]
        whole = Lemma(first.sorts, first.guards, literals)
        out.update({x: whole for x, _ in free})
    return out


def _holes(lemma: Lemma) -> Iterator[tuple[int, Any]]:
    """Yield (index of a literal that compares with a label, the lemma's key without the label)."""
    for n, literal in enumerate(lemma.literals):
        if literal.positive and _is_label(literal.atom.term):
            rest = (x for x in lemma.literals if x is not literal)
            others = frozenset((x.atom.index, x.variables, x.positive) for x in rest)
            subject, _ = _label(literal.atom.term)
            yield n, (lemma.sorts, lemma.guards, subject, literal.variables, others)


def _is_label(term: Term) -> bool:
    return is_builtin(term, "=") and isinstance(term.args[1], Str) and not isinstance(term.args[0], Str)


def _label(term: Term) -> tuple[Term, Term]:
    assert is_builtin(term, "=")
    return term.args[0], term.args[1]
