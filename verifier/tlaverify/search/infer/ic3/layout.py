"""How a type divides a variable into sets and single values.  This is the same for all sizes."""

from collections.abc import Iterator
from enum import Enum, auto

from msgspec import Struct

from tlaverify.encodings.finite.symbolic import TooLarge
from tlaverify.kernel.term import Term, builtin, conjunction, is_builtin, is_builtin_of
from tlaverify.search.infer.ic3.sorts import SortTable, list_fields


class LayoutForm(Enum):
    SCALAR = auto()
    """Exactly one instance of the patterns."""
    SET = auto()
    FUNCTION = auto()
    """Also a record or a tuple."""
    SEQUENCE = auto()
    PARTIAL_FUNCTION = auto()


class TypeLayout(Struct, frozen=True):
    """A part of the state.

    path      its term, such as ``queue[p][i].body``.
    exists    the conditions under which the path has a value.
    members   the set of the instances of the patterns that can occur; None if all can.
    patterns  for the value, the elements or the keys.
    parts     for each pattern of a key, the value there.
    """

    form: LayoutForm
    path: Term
    exists: tuple[Term, ...]
    members: Term | None
    patterns: tuple[Term, ...]
    parts: tuple[TypeLayout, ...] = ()

    def walk(self) -> Iterator[TypeLayout]:
        """The part, and all parts inside it."""
        yield self
        for part in self.parts:
            yield from part.walk()

    def list_tests(self) -> list[Term]:
        """The formulas of which each latch is an instance."""
        if self.form is LayoutForm.FUNCTION:
            return []
        if self.form is LayoutForm.SCALAR:
            tests = [builtin("=", self.path, pattern) for pattern in self.patterns]
        else:
            whole = self.path if self.form is LayoutForm.SET else builtin("DOMAIN", self.path)
            tests = [builtin("\\in", pattern, whole) for pattern in self.patterns]
        return [conjunction([*self.exists, test]) for test in tests]


def lay_out(sorts: SortTable, path: Term, type_: Term, exists: tuple[Term, ...] = ()) -> TypeLayout:
    """Raises TooLarge, also for a type whose values have no patterns."""
    head = sorts.strip_filters(type_)
    if is_builtin_of(head, ("RECSET", "\\X")):
        fields = list_fields(head)
        parts = (lay_out(sorts, builtin("APPLY", path, key), own, exists) for key, own in fields.items())
        return TypeLayout(LayoutForm.FUNCTION, path, exists, None, tuple(fields), parts=tuple(parts))
    if is_builtin(head, "[->]"):
        return _lay_out_entries(
            sorts, TypeLayout(LayoutForm.FUNCTION, path, exists, head.args[0], ()), head, head.args[1]
        )
    if is_builtin(head, "Seq"):
        return _lay_out_entries(
            sorts, TypeLayout(LayoutForm.SEQUENCE, path, exists, None, ()), head, head.args[0]
        )
    if partial := sorts.match_partial(head):
        keys, values = partial
        return _lay_out_entries(
            sorts, TypeLayout(LayoutForm.PARTIAL_FUNCTION, path, exists, keys, ()), head, values
        )
    if is_builtin(head, "SUBSET"):
        return TypeLayout(
            LayoutForm.SET, path, exists, head.args[0], tuple(sorts.list_patterns(head.args[0]))
        )
    if not (patterns := sorts.list_patterns(type_)):
        raise TooLarge
    return TypeLayout(LayoutForm.SCALAR, path, exists, type_, tuple(patterns))


def _lay_out_entries(sorts: SortTable, whole: TypeLayout, functions: Term, values: Term) -> TypeLayout:
    keys = tuple(sorts.list_keys(functions))
    parts = []
    for key in keys:
        exists = whole.exists
        if whole.form is not LayoutForm.FUNCTION:
            exists = (*exists, builtin("\\in", key, builtin("DOMAIN", whole.path)))
        parts.append(lay_out(sorts, builtin("APPLY", whole.path, key), values, exists))
    return TypeLayout(whole.form, whole.path, whole.exists, whole.members, keys, parts=tuple(parts))
