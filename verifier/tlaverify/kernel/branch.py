r"""The hypotheses of a sequent as a branch of a tableau: add a fact, name a witness, split into cases, drop.

A branch takes each new hypothesis apart as far as that needs no case distinction.  For ``\E x \in S : P(x)``
it names a witness: a Skolem constant c that occurs nowhere else, with ``c \in S`` and ``P(c)``.

Source: M. Fitting, "First-Order Logic and Automated Theorem Proving", 1996, section 6.1 (the alpha, beta and
delta rules).
"""

from collections.abc import Iterable, Set
from functools import lru_cache
from typing import Final

from tlaverify.kernel.binders import open_bind
from tlaverify.kernel.rewrite import subterms
from tlaverify.kernel.rules import Fact, RuleError, consequence
from tlaverify.kernel.shapes import is_existential, is_universal
from tlaverify.kernel.term import Apply, Bind, Kind, Symbol, Term, builtin, free_name, is_builtin, ref
from tlaverify.kernel.work import at_most

SKOLEM: Final = "skolem$"  # not a legal module name
"""The scope of Skolem constants."""

_MAX_SUBTERMS: Final = 4_000_000


class Branch:
    """A list of hypotheses.  ``others`` are the terms outside the list that a Skolem constant must avoid."""

    __slots__ = ("_constants", "_hypotheses", "_known", "_taken")

    def __init__(self, hypotheses: Iterable[Term] = (), others: Iterable[Term] = ()) -> None:
        given = tuple(hypotheses)
        self._hypotheses: dict[Term, None] = {}
        self._known: set[Term] = set()
        self._constants: list[Symbol] = []
        self._taken: set[str] = set().union(*map(_names, (*given, *others)))
        for hypothesis in given:
            self.assume_part(hypothesis)

    @property
    def hypotheses(self) -> tuple[Term, ...]:
        """The hypotheses, taken apart, in the order in which they were added."""
        return tuple(self._hypotheses)

    @property
    def known(self) -> Set[Term]:
        """All formulas that were added, also those that were taken apart or dropped."""
        return self._known

    @property
    def constants(self) -> tuple[Symbol, ...]:
        """The Skolem constants."""
        return tuple(self._constants)

    def copy(self) -> Branch:
        """An independent branch with the same hypotheses."""
        new = Branch()
        new._hypotheses, new._known = dict(self._hypotheses), set(self._known)
        new._constants, new._taken = list(self._constants), set(self._taken)
        return new

    def add(self, fact: Fact, goal: Term | None = None) -> None:
        """Add a consequence of the hypotheses.  Raises RuleError if the fact does not follow from them.

        goal  the goal of the sequent, if the fact may use its negation.  The caller must then keep this goal,
              or replace it by FALSE.
        """
        self.assume(consequence(fact, self._known if goal is None else self._known | {builtin("~", goal)}))

    def assume(self, formula: Term) -> None:
        """Add a formula that the caller vouches for, such as an instance of an axiom."""
        self.avoid(formula)
        self.assume_part(formula)

    def avoid(self, term: Term) -> None:
        """Make later Skolem constants distinct from the constants in ``term``."""
        self._taken |= _names(term)

    def drop(self, hypothesis: Term) -> None:
        """Remove a hypothesis.  This is sound by weakening."""
        del self._hypotheses[hypothesis]

    def cases(self, fact: Fact, instead_of: Term) -> list[Branch]:
        """One branch for each case of a fact; each case takes the place of the hypothesis ``instead_of``.

        Raises RuleError unless the fact follows from the hypotheses, and is a disjunction or an IF.
        """
        formula = consequence(fact, self._known)
        if formula is not instead_of:
            self.avoid(formula)
        if is_builtin(formula, "IF"):
            test, yes, no = formula.args
            parts: tuple[Term, ...] = builtin("/\\", test, yes), builtin("/\\", builtin("~", test), no)
        elif is_builtin(formula, "\\/"):
            parts = formula.args
        else:
            raise RuleError("the fact has no cases")
        out = []
        for case in parts:
            out.append(self.copy())
            out[-1].drop(instead_of)
            out[-1].assume_part(case)
        return out

    def name_witness(self, quantified: Bind) -> Term:
        """The body of a quantifier for new Skolem constants, whose domains become hypotheses.

        The quantifier is an existential hypothesis or a universal goal, or a part of one.
        """
        bounds, body = open_bind(quantified, self._constant)
        for b in bounds:
            if b.domain is not None:
                self.assume_part(builtin("\\in", ref(b.symbol), b.domain))
        return body

    def _constant(self, variable: Symbol) -> Symbol:
        name = free_name(variable.name.split("$")[0], self._taken.__contains__, "_")
        self._taken.add(name)
        self._constants.append(Symbol(name, Kind.CONSTANT, 0, scope=SKOLEM))
        return self._constants[-1]

    def assume_part(self, h: Term) -> None:
        """Like ``assume``, for a formula whose constants all occur in the sequent already."""
        self._known.add(h)
        if is_existential(h):
            self.assume_part(self.name_witness(h))
            return
        parts = self._parts(h)
        if parts is None:
            self._hypotheses[h] = None
        for part in parts or ():
            self.assume_part(part)

    def _parts(self, h: Term) -> Iterable[Term] | None:
        """Formulas whose conjunction is equivalent to ``h``; None if it is not taken apart."""
        if not isinstance(h, Apply) or h.op.kind is not Kind.BUILTIN:
            return None
        match h.op.name:
            case "/\\" | "TRUE":
                return h.args
            case "~":
                return self._negated_parts(h.args[0])
            case "=":
                a, b = h.args
                if is_builtin(a, "<<>>") and is_builtin(b, "<<>>") and len(a.args) == len(b.args):
                    return [builtin("=", *pair) for pair in zip(a.args, b.args, strict=True)]
        return None

    def _negated_parts(self, h: Term) -> Iterable[Term] | None:
        if is_universal(h):
            return (builtin("~", self.name_witness(h)),)
        if is_builtin(h, "~"):
            return h.args
        if is_builtin(h, "\\/"):
            return [builtin("~", a) for a in h.args]
        if is_builtin(h, "=>"):
            return h.args[0], builtin("~", h.args[1])
        return None


@lru_cache(4096)
def _names(term: Term) -> frozenset[str]:
    """The names of the constants and variables in the term.  Obligations share many terms."""
    with at_most(_MAX_SUBTERMS, "read a fact; cite fewer facts and definitions"):
        return frozenset(t.op.name for t in subterms(term) if isinstance(t, Apply) and not t.args)
