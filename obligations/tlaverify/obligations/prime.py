"""Distribute primes: ``(x + c)'`` becomes ``x' + c``.

The prime of an expression is its value in the next state.  So a prime moves into every operator whose value
only depends on the values of its arguments, and disappears at constants and rigid bound variables.
It cannot move into ENABLED, nor into an unexpanded operator that itself depends on the state. Source:
"Specifying Systems", 17.4; the levels are those of 17.2.
"""

from tlaverify.kernel.diagnostic import Diagnostic, DiagnosticError
from tlaverify.kernel.lint import checked_pass
from tlaverify.kernel.operators import OPERATOR_LEVEL, is_operator
from tlaverify.kernel.rewrite import map_children
from tlaverify.kernel.sequent import Definitions
from tlaverify.kernel.term import Apply, Bind, Kind, Let, Level, Symbol, Term, builtin, is_builtin
from tlaverify.obligations.expand import Expander


@checked_pass()
def distribute_prime(term: Term, definitions: Definitions) -> Term:
    """Move every prime in ``term`` inwards as far as possible.

    A prime remains on a VARIABLE, on a declared operator of level STATE, on ENABLED, on a bound variable that
    is not rigid, and on a DEFINED operator that depends on the state, whose arguments then stay unprimed.

    ``definitions`` are not expanded.  They tell whether a prime can move to the arguments of a DEFINED
    operator of constant level.

    Raises DiagnosticError for a prime within a prime or around a temporal formula.

    ``({x, c} \\cup {f[i] : i \\in S})'`` becomes ``{x', c} \\cup {f'[i] : i \\in S'}``.
    """
    return _Distributor(definitions).walk(term)


class _Distributor:
    def __init__(self, definitions: Definitions) -> None:
        self._definitions = definitions
        self._walked: dict[Term, Term] = {}
        self._primed: dict[Term, Term] = {}

    def walk(self, term: Term) -> Term:
        """Rewrite a term that is not under a prime."""
        known = self._walked.get(term)
        if known is None:
            known = self.prime(term.args[0]) if is_builtin(term, "'") else map_children(term, self.walk)
            self._walked[term] = known
        return known

    def prime(self, term: Term) -> Term:
        """Rewrite a term that is under a prime."""
        known = self._primed.get(term)
        if known is None:
            known = self._primed[term] = self._prime(term)
        return known

    def _prime(self, term: Term) -> Term:
        if isinstance(term, Apply):
            return self._prime_apply(term)
        if isinstance(term, Bind):
            if term.binder.temporal:
                raise _refuse("a temporal formula")
            return map_children(term, self.prime)
        if isinstance(term, Let):
            if any(d.recursive for d in term.defs):
                return builtin("'", term)
            return self.prime(Expander({}, frozenset()).expand(term))
        return term  # a literal

    def _prime_apply(self, term: Apply) -> Term:
        op, args = term.op, term.args
        if op.kind is Kind.BOUND and not args and op.rigid:
            return term
        if op.kind in (Kind.VARIABLE, Kind.BOUND):
            return builtin("'", term)
        if op.kind is Kind.BUILTIN:
            level = OPERATOR_LEVEL.get(op.name, Level.CONSTANT)
            if level is Level.TEMPORAL:
                raise _refuse("a temporal formula")
            if level is Level.ACTION:
                raise _refuse("an action")
            if op.name == "ENABLED":
                return builtin("'", self.walk(term))
        elif op.level > Level.STATE:
            raise _refuse(f"{op.name}, which is not a state function")
        elif not self._commutes(op, args):
            return builtin("'", term)
        try:
            return Apply(op, tuple(self.prime(a) for a in args))
        except DiagnosticError:
            if op.kind is not Kind.DEFINED:
                raise
            return builtin("'", term)  # an argument that the definition ignores may be an action

    def _commutes(self, op: Symbol, args: tuple[Term, ...]) -> bool:
        """Whether ``Op(e)'`` equals ``Op(e')``."""
        if op.level is not Level.CONSTANT or any(is_operator(a) for a in args):
            return False
        definition = self._definitions.get(op)
        return op.kind is not Kind.DEFINED or definition is None or all(definition.leibniz)


def _refuse(what: str) -> DiagnosticError:
    return DiagnosticError([Diagnostic("double-prime", f"a prime is applied to {what}")])
