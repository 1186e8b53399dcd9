r"""Remove from an initial predicate the variables that can always be given a value.

``x = [b \in Nat |-> {}] /\ y \in [Nat -> Value] /\ z \in Node /\ z # Root``  becomes
``(\E e \in Value : TRUE) \/ Nat = {}``  and  ``z \in Node /\ z # Root``.

For all constants, some state satisfies the result exactly if one satisfies the predicate.  Mostly nothing is
left, so no state must be built, however large or infinite its values are.
"""

from collections import Counter

from tlaverify.explain.vacuity.sets import EMPTY, ConstantSet
from tlaverify.kernel.mentions import variables_in
from tlaverify.kernel.sequent import Definitions
from tlaverify.kernel.shapes import is_variable
from tlaverify.kernel.term import Str, Symbol, Term, builtin, conjunction, is_builtin, is_builtin_of
from tlaverify.models.systems.unfold import all_conjuncts, unfold_head


def eliminate_variables(init: Term, definitions: Definitions) -> Term:
    """What remains of the predicate; TRUE if nothing does."""
    parts = [unfold_head(part, definitions) for part in all_conjuncts(init, definitions)]
    while True:
        uses = Counter(variable for part in parts for variable in variables_in(part, definitions))
        reduced = [rest for part in parts for rest in _reduce(part, uses, definitions)]
        if reduced == parts:
            return conjunction(parts)
        parts = reduced


def _reduce(part: Term, uses: Counter[Symbol], definitions: Definitions) -> list[Term]:
    """The conditions under which the conjunct can give a value to a variable that no other mentions."""
    if not is_builtin_of(part, ("=", "\\in", "\\subseteq")):
        return [part]
    target, source = part.args
    if not is_variable(target) or uses[target.op] > 1 or target.op in variables_in(source, definitions):
        return [part]
    return _list_conditions(source, definitions) if is_builtin(part, "\\in") else []


def _list_conditions(members: Term, definitions: Definitions) -> list[Term]:
    """Formulas that all hold exactly if the set has an element."""
    whole = unfold_head(members, definitions)
    if is_builtin_of(whole, ("SUBSET", "Seq", "BOOLEAN", "Nat", "Int", "STRING")):
        return []
    if is_builtin_of(whole, ("\\X", "RECSET")):
        sets = (part for part in whole.args if not isinstance(part, Str))
        return [condition for part in sets for condition in _list_conditions(part, definitions)]
    if is_builtin(whole, "[->]"):
        conditions = _list_conditions(whole.args[1], definitions)
        return conditions and [builtin("\\/", conjunction(conditions), builtin("=", whole.args[0], EMPTY))]
    return [ConstantSet("", members).has_one]
