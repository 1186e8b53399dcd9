"""CHOOSE: a symbol for each predicate; the chosen value has no known form."""

from tlaverify.encodings import smt
from tlaverify.encodings.encoder import BindRule, Encoder, Env
from tlaverify.encodings.smt import FALSE, U
from tlaverify.encodings.values import UVal, Value
from tlaverify.kernel.term import Bind, is_builtin, ref


def _choose(enc: Encoder, t: Bind, env: Env) -> Value:
    """``CHOOSE x \\in S : P``: a symbol for the predicate, applied to its free variables.

    Its axiom is ``(\\E x : x \\in S /\\ P) => P(choice)``.  Source: "Specifying Systems", section 16.1.2.
    """
    (bound,) = t.bounds
    domain = None if bound.domain is None else enc.value(bound.domain, env)
    with enc.deeper():
        x = enc.fresh_var(bound.symbol.name, U)
        inside = smt.TRUE if domain is None else enc.member(UVal(x), domain)
        with enc.assuming(inside):
            body = smt.conj(
                (inside, FALSE if inside == FALSE else enc.formula(t.body, {**env, bound.symbol: UVal(x)}))
            )
    return UVal(enc.closure("choose", x, body, total=domain is None and _chooses_outside_set(t)))


def _chooses_outside_set(t: Bind) -> bool:
    """Whether the term is ``CHOOSE x : x \\notin S``: such an x always exists, as no set has all values."""
    (bound,) = t.bounds
    if not is_builtin(t.body, "~") or not is_builtin(t.body.args[0], "\\in"):
        return False
    element, excluded = t.body.args[0].args
    return element == ref(bound.symbol) and bound.symbol not in excluded.free


BINDERS: dict[str, BindRule] = {"CHOOSE": _choose}
