"""Move temporal operators inwards, so that first-order reasoning sees the quantifiers.

``[](P /\\ \\A i \\in S : Q)`` becomes ``[]P /\\ \\A i \\in S : []Q`` for a constant S, because i is rigid.
If S may change and Q is temporal, ``[](\\A i \\in S : Q)`` becomes ``\\A i : [](i \\in S => Q)``.
``<>`` is moved into ``\\E`` and ``\\/``.  ``P ~> Q`` becomes ``[](P => <>Q)``.  Under ``[]``,
``(\\E i \\in S : P) => Q`` becomes ``\\A i \\in S : P => Q``.  All these are equivalences.
"""

from functools import partial

from tlaverify.kernel.binders import bind, map_body, open_bind
from tlaverify.kernel.levels import Levels
from tlaverify.kernel.lint import checked_pass
from tlaverify.kernel.rewrite import map_children
from tlaverify.kernel.shapes import build_implication, is_existential, list_memberships
from tlaverify.kernel.term import Apply, Bind, Binder, Bound, Level, Term, builtin, is_builtin, is_builtin_of


@checked_pass()
def distribute_modalities(term: Term) -> Term:
    """Move the temporal operators in ``term`` inwards; visible definitions must already be expanded."""
    return _Distributor().walk(term)


class _Distributor:
    def __init__(self) -> None:
        self._levels = Levels()

    def walk(self, term: Term) -> Term:
        if self._levels.of(term) is not Level.TEMPORAL or not _has_rigid_variables(term):
            return term
        out = map_children(term, self.walk)
        if is_builtin_of(out, ("[]", "<>")):
            return self._modal(out.op.name, out.args[0])
        if is_builtin(out, "~>"):
            premise, conclusion = out.args
            return self._modal("[]", builtin("=>", premise, self._modal("<>", conclusion)))
        return out

    def _modal(self, op: str, body: Term) -> Term:
        """Move ``op`` into ``body``, through the junction and the quantifier."""
        junction, binder = ("/\\", Binder.FORALL) if op == "[]" else ("\\/", Binder.EXISTS)
        if op == "[]" and is_builtin(body, "=>"):
            body = self._lift(body)
        if is_builtin(body, op):
            return body
        if is_builtin(body, junction):
            return builtin(junction, *(self._modal(op, a) for a in body.args))
        if isinstance(body, Bind) and body.binder is binder:
            if self._levels.has_constant_domains(body):
                return map_body(body, partial(self._modal, op))
            if op == "[]" and self._levels.of(body.body) is Level.TEMPORAL:
                return map_body(unbounded(body), partial(self._modal, op))
        return builtin(op, body)

    def _lift(self, term: Apply) -> Term:
        """Replace ``(\\E i \\in S : P) => Q`` by ``\\A i \\in S : P => Q``."""
        premise, conclusion = term.args
        if not is_existential(premise):
            return term
        if not self._levels.has_constant_domains(premise):
            return term
        return map_body(premise, lambda body: self._lift(builtin("=>", body, conclusion)), Binder.FORALL)


def unbounded(term: Bind) -> Bind:
    """``\\A i : i \\in S => P`` for ``\\A i \\in S : P``."""
    bounds, body = open_bind(term)
    inside = list_memberships(bounds)
    guarded = build_implication(inside, body)
    return bind(term.binder, (Bound(b.symbol, None) for b in bounds), guarded)


def _has_rigid_variables(term: Term) -> bool:
    """Whether the variables that ``term`` binds are rigid; those of ``\\EE`` and of operators are not."""
    if isinstance(term, Bind):
        return not term.binder.temporal
    return isinstance(term, Apply)
