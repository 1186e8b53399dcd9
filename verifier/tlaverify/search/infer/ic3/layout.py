"""How a type divides a variable into sets and single values.  This is the same for all sizes."""

from collections.abc import Iterator
from enum import Enum, auto

from msgspec import Struct

from tlaverify.encodings.finite.symbolic import TooLarge
from tlaverify.induction.problem.types import INDICES
from tlaverify.kernel.term import Term, builtin, conjunction, is_builtin, is_builtin_of
from tlaverify.search.infer.ic3.sorts import NAT, RangeSorts, list_fields


class PartForm(Enum):
    SCALAR = auto()
    """Exactly one instance of the patterns."""
    SET = auto()
    FUNCTION = auto()
    """Also a record or a tuple."""
    SEQUENCE = auto()
    PARTIAL_FUNCTION = auto()


class PartLayout(Struct, frozen=True):
    """A part of the state.

    path      its term, such as ``queue[p][i].body``.
    exists    the conditions under which the path has a value.
    members   the set of the instances of the patterns that can occur; None if all can.
    patterns  for the value, the elements or the keys.
    parts     for each pattern of a key, the value there.
    """

    form: PartForm
    path: Term
    exists: tuple[Term, ...]
    members: Term | None
    patterns: tuple[Term, ...]
    parts: tuple[PartLayout, ...] = ()

    def walk(self) -> Iterator[PartLayout]:
        """The part, and all parts inside it."""
        yield self
        for part in self.parts:
            yield from part.walk()

    def list_tests(self) -> list[Term]:
        """The formulas of which each latch is an instance."""
        if self.form is PartForm.FUNCTION:
            return []
        if self.form is PartForm.SCALAR:
            tests = [builtin("=", self.path, pattern) for pattern in self.patterns]
        else:
            whole = self.path if self.form is PartForm.SET else builtin("DOMAIN", self.path)
            tests = [builtin("\\in", pattern, whole) for pattern in self.patterns]
        return [conjunction([*self.exists, test]) for test in tests]


def lay_out(sorts: RangeSorts, path: Term, type_: Term, exists: tuple[Term, ...] = ()) -> PartLayout:
    """Raises TooLarge, also for a type whose values have no patterns."""
    head = sorts.strip_filters(type_)
    if is_builtin_of(head, ("RECSET", "\\X")):
        fields = list_fields(head)
        parts = (lay_out(sorts, builtin("APPLY", path, key), own, exists) for key, own in fields.items())
        return PartLayout(PartForm.FUNCTION, path, exists, None, tuple(fields), parts=tuple(parts))
    if is_builtin(head, "[->]"):
        return _lay_out_entries(
            sorts, PartLayout(PartForm.FUNCTION, path, exists, head.args[0], ()), head, head.args[1]
        )
    if is_builtin(head, "Seq"):
        return _lay_out_entries(
            sorts, PartLayout(PartForm.SEQUENCE, path, exists, None, ()), head, head.args[0]
        )
    if partial := sorts.match_partial(head):
        keys, values = partial
        return _lay_out_entries(
            sorts, PartLayout(PartForm.PARTIAL_FUNCTION, path, exists, keys, ()), head, values
        )
    if is_builtin(head, "SUBSET"):
        return PartLayout(PartForm.SET, path, exists, head.args[0], tuple(sorts.list_patterns(head.args[0])))
    # A positive number has the type of an index, but may well exceed our bound on lengths.
    if not (patterns := sorts.list_patterns(NAT if type_ == INDICES else type_)):
        raise TooLarge
    return PartLayout(PartForm.SCALAR, path, exists, type_, tuple(patterns))


def _lay_out_entries(sorts: RangeSorts, whole: PartLayout, functions: Term, values: Term) -> PartLayout:
    keys = tuple(sorts.list_keys(functions))
    parts = []
    for key in keys:
        exists = whole.exists
        if whole.form is not PartForm.FUNCTION:
            exists = (*exists, builtin("\\in", key, builtin("DOMAIN", whole.path)))
        parts.append(lay_out(sorts, builtin("APPLY", whole.path, key), values, exists))
    return PartLayout(whole.form, whole.path, whole.exists, whole.members, keys, parts=tuple(parts))
