r"""Replace quantifiers by the instances that a search has chosen, so that the solver gets a ground query.

Each ``\A x : P(x, a, b)`` becomes an atom ``all?7(a, b)``, whose arguments are its largest terms without x.
``\E`` is its dual.  There are two kinds of lemmas about such an atom:

    all?7(a, b) => P(t, a, b)                         an instance, for any ground term t
    ~all?7(a, b) => ~P(witness?7.0(a, b), a, b)       a witness

Soundness.  Extend a model of the assertions: each atom means its formula, and each witness function chooses a
counterexample if there is one.  Then all lemmas are true.  A search only names the atom and the terms.  It
cannot supply a formula, nor choose the name of a witness, which belongs to one variable of one quantifier.
"""

import re
from collections.abc import Iterable, Sequence
from typing import Final, NamedTuple

from msgspec import Struct

from tlaverify.encodings import smt
from tlaverify.encodings.names import symbol_text
from tlaverify.encodings.normal_form import normalise
from tlaverify.encodings.smt import BOOL, INT, Expr, U
from tlaverify.encodings.statement import list_subterms, text
from tlaverify.kernel.rules import RuleError

_NUMERAL: Final = re.compile("0|-?[1-9][0-9]*")
_SIGNATURES: Final[dict[smt.Op, list[tuple[str, ...]]]] = {
    **{op: [(INT, INT, INT)] for op in (smt.PLUS, smt.TIMES, smt.DIV, smt.MOD)},
    smt.MINUS: [(INT, INT), (INT, INT, INT)],
    smt.LE: [(INT, INT, BOOL)],
    smt.NOT: [(BOOL, BOOL)],
    smt.EQ: [(sort, sort, BOOL) for sort in (U, INT, BOOL)],
    smt.ITE: [(BOOL, sort, sort, sort) for sort in (U, INT, BOOL)],
}
"""The sorts of the arguments and of the result."""


class Quantifier(Struct, frozen=True, eq=False):
    r"""``name(params)`` means ``\A bound : body``.  The body has atoms in place of its own quantifiers.

    trigger  the pattern of an axiom, as advice for the search.
    """

    name: str
    params: tuple[Expr, ...]
    bound: tuple[Expr, ...]
    body: Expr
    trigger: tuple[Expr, ...]

    def list_witnesses(self, atom: Expr) -> tuple[Expr, ...]:
        return tuple(smt.app(f"{self.name} witness {n}", atom.args, v.sort) for n, v in enumerate(self.bound))


class GroundInstance(NamedTuple):
    """An atom with terms for its quantifier's variables; without terms, it stands for the witness."""

    atom: Expr
    terms: tuple[Expr, ...] = ()


class GroundProblem:
    """Assertions with atoms in place of their quantifiers.  They must be in negation normal form."""

    def __init__(self, assertions: Iterable[Expr]) -> None:
        self.quantifiers: Final[dict[str, Quantifier]] = {}
        self._by_shape: Final[dict[tuple[Expr, tuple[Expr, ...], tuple[Expr, ...]], str]] = {}
        self._abstracted: Final[dict[Expr, Expr]] = {}
        self.assertions: Final = tuple(map(self._abstract, assertions))

    def _abstract(self, e: Expr) -> Expr:
        if not e.quantified:
            return e
        if e not in self._abstracted:
            if e.op is smt.FORALL:
                own = self._name(e, e.args[0])
            elif e.op is smt.EXISTS:
                own = smt.not_(self._name(e, normalise(e.args[0], False)))
            else:
                own = smt.rebuild(e, tuple(map(self._abstract, e.args)))
            self._abstracted[e] = own
        return self._abstracted[e]

    def _name(self, quantifier: Expr, body: Expr) -> Expr:
        """Formulas of the same shape get the same predicate, so that equal arguments make them equivalent."""
        bound = {v: smt.var(f"b{n}", v.sort) for n, v in enumerate(quantifier.bound)}
        params: dict[Expr, Expr] = {}

        def lift(e: Expr) -> Expr:
            is_term = e.op is smt.VARIABLE or (e.sort != BOOL and e.op is not smt.LITERAL)
            if is_term and e.free.isdisjoint(bound) and not e.name.startswith('"'):
                return params.setdefault(e, smt.var(f"p{len(params)}", e.sort))
            return bound.get(e) or e.with_args(tuple(map(lift, e.args)))

        shape = lift(self._abstract(body))
        trigger = tuple(lift(term) for pattern in quantifier.pats[:1] for term in pattern)
        own = tuple(params.values()), tuple(bound.values())
        name = self._by_shape.setdefault((shape, *own), f"all?{len(self._by_shape)}")
        self.quantifiers.setdefault(name, Quantifier(name, *own, shape, trigger))
        return smt.app(name, tuple(params), BOOL)

    def substitute(self, instance: GroundInstance) -> Expr:
        """The body of the atom's quantifier, for the terms or for the witnesses."""
        quantifier = self.quantifiers[instance.atom.name]
        values = (*instance.atom.args, *(instance.terms or quantifier.list_witnesses(instance.atom)))
        variables = (*quantifier.params, *quantifier.bound)
        if [v.sort for v in variables] != [value.sort for value in values]:
            raise RuleError("the terms of an instance have the wrong sorts")
        return smt.replace(quantifier.body, dict(zip(variables, values, strict=True)))

    def state_lemma(self, instance: GroundInstance, body: Expr) -> Expr:
        """``body`` must be the result of ``substitute``."""
        return smt.implies(instance.atom, body) if instance.terms else smt.implies(body, instance.atom)

    def write(self, instances: Sequence[GroundInstance]) -> str:
        """A script that is satisfiable if the assertions are.  Raises RuleError for a malformed instance."""
        for atom, terms in instances:
            quantifier = self.quantifiers.get(atom.name)
            is_atom = atom.op is smt.APPLY and atom.sort == BOOL
            if not (quantifier and is_atom and len(atom.args) == len(quantifier.params)):
                raise RuleError("an instance belongs to no quantifier")
            if not all(map(_is_ground, list_subterms(atom, *terms))):
                raise RuleError("an instance has a term that is not ground")
        formulas = (*self.assertions, *(self.state_lemma(i, self.substitute(i)) for i in instances))
        declared: dict[str, str] = {}
        for e in (e for e in list_subterms(*formulas) if e.op is smt.APPLY):
            signature = f"({' '.join(argument.sort for argument in e.args)}) {e.sort}"
            if declared.setdefault(e.name, signature) != signature:  # a solver may confuse the two
                raise RuleError("an instance uses a symbol with other sorts")
        symbols = (f"(declare-fun {symbol_text(name)} {signature})" for name, signature in declared.items())
        asserted = (f"(assert {text(formula)})" for formula in formulas)
        return "\n".join(("(set-logic ALL)", f"(declare-sort {U} 0)", *symbols, *asserted, ""))


def _is_ground(e: Expr) -> bool:
    """Whether the top of the term is as ``smt`` makes it.  Its simplifications are only right for those."""
    sorts = (*(argument.sort for argument in e.args), e.sort)
    if e.bound or not {U, INT, BOOL}.issuperset(sorts):
        return False
    if e.op is smt.APPLY:
        return bool(e.name) and e.name.isprintable()
    if e.op is smt.LITERAL:
        return e in (smt.TRUE, smt.FALSE) or (sorts == (INT,) and bool(_NUMERAL.fullmatch(e.name)))
    if e.op in (smt.AND, smt.OR):
        return not e.name and len(e.args) > 1 and set(sorts) == {BOOL}
    return not e.name and sorts in _SIGNATURES.get(e.op, ())
