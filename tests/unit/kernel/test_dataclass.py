"""The quick dataclass behaves as the standard one, but that it can be changed."""

from __future__ import annotations

import dataclasses
import pickle
from typing import Any

import pytest

from tlaverify.kernel.dataclass import dataclass


@dataclass(frozen=True, slots=True)
class Quick:
    name: str
    size: int = 0
    place: object = dataclasses.field(default=None, compare=False, repr=False)


@dataclasses.dataclass(frozen=True, slots=True)
class Standard:
    name: str
    size: int = 0
    place: object = dataclasses.field(default=None, compare=False, repr=False)


@dataclass(frozen=True, slots=True)
class Placed:
    place: int = dataclasses.field(default=0, kw_only=True)


@dataclass(frozen=True, slots=True)
class Named(Placed):
    name: str
    parts: list[str] = dataclasses.field(default_factory=list)


@dataclass(frozen=True, slots=True, eq=False)
class Single:
    name: str


@pytest.mark.parametrize("kind", [Quick, Standard])
def test_values_are_compared_by_their_fields(kind: Any) -> None:
    one = kind("a", place="here")
    assert one == kind("a", 0, "there") != kind("a", 1)
    assert len({one, kind("a"), kind("b")}) == 2
    assert dataclasses.replace(one, size=2) == kind("a", 2)
    assert repr(one) == f"{kind.__name__}(name='a', size=0)"
    copy = pickle.loads(pickle.dumps(one))
    assert (copy, copy.place) == (one, "here")
    match one:
        case kind(name, size):
            assert (name, size) == ("a", 0)
    with pytest.raises(TypeError):
        kind()


def test_fields_that_are_given_by_name_only_may_stand_first() -> None:
    one = Named("a", place=3)
    assert (one.place, one.name, one.parts) == (3, "a", [])
    assert one.parts is not Named("a").parts
    assert pickle.loads(pickle.dumps(one)) == one != Named("a")
    with pytest.raises(TypeError):
        Named("a", [], 3)  # type: ignore[call-arg]


def test_values_without_equality_are_themselves_only() -> None:
    assert Single("a") != Single("a")
    assert pickle.loads(pickle.dumps(Single("a"))).name == "a"
    assert Quick("a") != Standard("a")  # type: ignore[comparison-overlap]


def test_what_has_more_to_its_making_needs_the_standard_one() -> None:
    with pytest.raises(TypeError):

        @dataclass(frozen=True, slots=True)
        class Checked:
            size: int

            def __post_init__(self) -> None: ...
