"""Lemmas in plain English: ``a Proc whose pc is "done" is in served``."""

from __future__ import annotations

from tlaverify.explain.layout import enumerated
from tlaverify.kernel.term import Apply, Kind, Str, Term, is_builtin, ref
from tlaverify.language.semantics.printing import show
from tlaverify.search.infer.clauses.lemma import Lemma, Literal


def write_sentence(lemma: Lemma) -> str:
    """Translate the lemma into English, without a full stop. Returns "" if it is too complex.

    Only lemmas with one variable, or with two variables of the same sort, are translated.
    """
    given = [x for x in lemma.literals if x.positive]
    shown = [x for x in lemma.literals if not x.positive]
    sorts = [show(s) for s in lemma.sorts]
    if len(sorts) == 2 and sorts[0] == sorts[1] and len(given) == 2 and not shown:
        one, two = given
        if [g.relation for g in lemma.guards] == ["#"] and one.atom is two.atom and len(one.variables) == 1:
            what = _write_predicate(one)
            return f"at most one {sorts[0]} {what}" if what else ""
        return ""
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
    if is_builtin(term, "\\in") and term.args[0] == self and _is_plain(term.args[1], self):
        return f"is in {show(term.args[1])}"
    if is_builtin(term, "APPLY") and term.args[1] == self and _is_plain(term.args[0], self):
        return f"has {show(term.args[0])}"
    if is_builtin(term, "=") and term.args[0] == self and _is_plain(term.args[1], self):
        return f"is {show(term.args[1])}"
    if not is_builtin(term, "=") and not is_builtin(term, "\\in"):
        return ""
    left, right = term.args
    if not is_builtin(left, "APPLY") or left.args[1] != self or not _is_plain(left.args[0], self):
        return ""
    if is_builtin(term, "\\in") and is_builtin(right, "{}") and all(isinstance(v, Str) for v in right.args):
        return f"has {show(left.args[0])} {enumerated([show(v) for v in right.args], 'or')}"
    if is_builtin(term, "=") and self.op not in right.free:
        return f"has {show(left.args[0])} {show(right)}"
    return ""


def _is_plain(term: Term, self: Term) -> bool:
    """Whether the term is a name of the module."""
    named = isinstance(term, Apply) and term.op.kind in (Kind.VARIABLE, Kind.CONSTANT, Kind.DEFINED)
    return named and isinstance(term, Apply) and not term.args and term != self
