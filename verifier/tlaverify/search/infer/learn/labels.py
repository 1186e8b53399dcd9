r"""Widen a lemma about one label to all labels at which it holds.

    pc[p] = "write" => lock = p   becomes   pc[p] \in {"read", "write", "release"} => lock = p

Without this step, mutual exclusion of n labels needs a lemma for each of their pairs.
"""

from __future__ import annotations

from collections.abc import Callable

from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Apply, Kind, Str, Term, builtin, is_builtin
from tlaverify.search.infer.clauses.lemma import Lemma, Literal
from tlaverify.search.infer.grammar.vocabulary import AtomTable
from tlaverify.search.infer.samples.atoms import Atom


def widen_labels(lemma: Lemma, table: AtomTable, holds: Callable[[Lemma], bool]) -> Lemma:
    """Widen each premise that compares a part of the state with a label. ``holds`` tests a lemma."""

    def occurs(atom: Atom) -> bool:
        return not holds(Lemma(atom.sorts, (), [Literal(atom, tuple(range(len(atom.sorts))), True)]))

    alone = len(lemma.literals) == 1
    for n, literal in enumerate(lemma.literals):
        if not literal.positive or (compared := _split_comparison(literal.atom)) is None:
            continue
        labels = []
        for atom in table.atoms:
            other = _split_comparison(atom) if atom.sorts == literal.atom.sorts else None
            if other is None or other[0] != compared[0]:
                continue
            if atom is literal.atom or (holds(_replace_atom(lemma, n, atom)) and (alone or occurs(atom))):
                labels.append(other[1])
        if len(labels) > 1:
            term = builtin("\\in", compared[0], builtin("{}", *labels))
            lemma = _replace_atom(lemma, n, table.adopt(replace(literal.atom, term=term)))
    return lemma


def _replace_atom(lemma: Lemma, n: int, atom: Atom) -> Lemma:
    literals = [replace(x, atom=atom) if i == n else x for i, x in enumerate(lemma.literals)]
    return Lemma(lemma.sorts, lemma.guards, literals)


def _split_comparison(atom: Atom) -> tuple[Term, Term] | None:
    """The two sides of an equation with a label: a string or a declared constant. None for other atoms."""
    if not is_builtin(atom.term, "="):
        return None
    subject, label = atom.term.args
    constant = isinstance(label, Apply) and label.op.kind is Kind.CONSTANT and not label.args
    return (subject, label) if isinstance(label, Str) or constant else None
