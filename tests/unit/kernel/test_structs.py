"""Structs and dataclasses are copied and listed alike, and none is declared with the other's ``field``."""

import dataclasses
import pkgutil
from importlib import import_module

import pytest
from msgspec import Struct

import tlaverify
from tlaverify.induction.engine.effort import Effort
from tlaverify.kernel.sequent import Place
from tlaverify.kernel.structs import list_fields, replace
from tlaverify.language.syntax import ast


@pytest.mark.parametrize("record", [Effort("first", 1.0), Place("A.tla", 1, 2, 3, 4)])
def test_a_copy_differs_in_the_named_field(record) -> None:
    first, *others = list_fields(record)
    copy = replace(record, **{first: "other"})
    assert getattr(copy, first) == "other" != getattr(record, first)
    assert all(getattr(copy, name) == getattr(record, name) for name in others)
    with pytest.raises(TypeError):
        replace(record, missing=1)


def test_nodes_are_compared_without_their_spans() -> None:
    one, moved = ast.Name("x"), ast.Name("x", span=ast.Span(1, 1, 1, 2))
    assert (one == moved, one != moved, hash(one) == hash(moved)) == (True, False, True)
    assert one != ast.Name("y")
    assert ast.Select("x") != ast.Args("x")  # type: ignore[arg-type, comparison-overlap]


def test_no_struct_has_a_field_of_a_dataclass_as_its_default() -> None:
    """Neither msgspec nor mypy objects to that, and the field would then be the value."""
    names = [found.name for found in pkgutil.walk_packages(tlaverify.__path__, "tlaverify.")]
    modules = [import_module(name) for name in names if not name.endswith("__main__")]
    values = (value for module in modules for value in vars(module).values())
    kinds = [kind for kind in values if isinstance(kind, type) and issubclass(kind, Struct)]
    assert len(kinds) > 100
    for kind in kinds:
        assert not any(isinstance(default, dataclasses.Field) for default in kind.__struct_defaults__), kind
