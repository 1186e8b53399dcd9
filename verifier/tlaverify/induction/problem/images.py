r"""Restate a set of records by its fields.  A circuit would list an image, and so cut an infinite one.

Before: ``{[type |-> "req", clock |-> c] : c \in Nat}``
After:  ``[type : {"req"}, clock : Nat]``
"""

from collections import Counter
from itertools import batched, chain

from tlaverify.kernel.binders import open_bind
from tlaverify.kernel.rewrite import map_children
from tlaverify.kernel.sequent import Definitions
from tlaverify.kernel.shapes import is_image
from tlaverify.kernel.term import Term, builtin, is_builtin, is_builtin_of, ref
from tlaverify.models.systems.unfold import unfold_head


def state_by_fields(type_: Term, definitions: Definitions) -> Term:
    """An equal type.  Only the definitions that hide such an image are unfolded."""
    head = unfold_head(type_, definitions)
    if is_builtin_of(head, ("\\cup", "[->]", "Seq", "SUBSET", "RECSET", "\\X")):
        restated = map_children(head, lambda part: state_by_fields(part, definitions))
        return type_ if restated == head else restated
    if not is_image(head):
        return type_
    bounds, body = open_bind(head)
    record = unfold_head(body, definitions)
    domains: dict[Term, Term] = {ref(bound.symbol): bound.domain for bound in bounds if bound.domain}
    if not is_builtin(record, "REC") or Counter(f for f in record.args if f.free) != Counter(domains.keys()):
        return type_
    pairs = batched(record.args, 2, strict=True)
    return builtin("RECSET", *chain(*((key, domains.get(own, builtin("{}", own))) for key, own in pairs)))
