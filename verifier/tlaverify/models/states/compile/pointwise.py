r"""Read the value of a function from a formula about each of its entries.

Among the functions of ``[S -> Nat]``, only ``[x \in S |-> e]`` satisfies ``\A x \in S : f[x] = e``.
"""

from tlaverify.kernel.binders import bind, forall, open_bind
from tlaverify.kernel.sequent import Definitions
from tlaverify.kernel.shapes import is_universal
from tlaverify.kernel.term import Binder, Term, builtin, is_builtin, is_builtin_of, ref
from tlaverify.models.systems.unfold import unfold_head


def find_only_value(target: Term, type_: Term, formula: Term, definitions: Definitions) -> Term | None:
    r"""The value that ``target \in type_ /\ formula`` implies for the target; None if it shows none.

    Also None unless the entries come from a set that TLC never lists.  Another set may be empty, and then
    the formula is not evaluated at all.
    """
    values = unfold_head(type_, definitions)
    if is_builtin(formula, "=") and formula.args[0] == target:
        return formula.args[1] if is_builtin_of(values, ("Nat", "Int", "STRING", "Seq")) else None
    if not (is_universal(formula) and is_builtin(values, "[->]")):
        return None
    (bound, *others), body = open_bind(formula)
    domain, entries = values.args
    if bound.domain != domain or domain.free:  # a bound variable may mean something else in each conjunct
        return None
    applied = builtin("APPLY", target, ref(bound.symbol))
    entry = find_only_value(applied, entries, forall(others, body), definitions)
    return None if entry is None else bind(Binder.FUNCTION, (bound,), entry)
