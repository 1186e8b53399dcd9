"""Each way to record the progress of a loop tells which entries it has filled."""

import pytest

from tlaverify.kernel.binders import fresh
from tlaverify.kernel.term import Num, Term, builtin, ref
from tlaverify.language.semantics.printing import show
from tlaverify.search.infer.mining.loops import list_loops

COPY, SOURCE, AT, KEY, OTHER = (ref(fresh(name)) for name in ("copy", "source", "at", "key", "k"))


def fill(key: Term) -> Term:
    return builtin("EXCEPT", COPY, key, builtin("APPLY", SOURCE, key))


@pytest.mark.parametrize(
    ("copy", "at", "filled"),
    [
        (fill(AT), builtin("+", AT, Num(1)), "k < at"),
        (fill(AT), builtin("-", AT, Num(1)), "at < k"),
        (fill(KEY), builtin("\\cup", AT, builtin("{}", KEY)), r"k \in at"),
        (fill(KEY), builtin("\\", AT, builtin("{}", KEY)), r"k \notin at"),
        (fill(KEY), builtin("EXCEPT", AT, KEY, builtin("TRUE")), "at[k]"),
        (fill(KEY), builtin("EXCEPT", AT, KEY, builtin("FALSE")), "~at[k]"),
        (builtin("Append", COPY, builtin("APPLY", SOURCE, AT)), builtin("+", AT, Num(1)), "TRUE"),
    ],
)
def test_a_wrong_entry_is_a_filled_one_that_differs(copy: Term, at: Term, filled: str) -> None:
    (loop,) = list_loops({COPY: copy, AT: at})
    assert loop.source == SOURCE
    assert [show(literal) for literal in loop.state_wrong_entry(OTHER)] == [filled, "copy[k] # source[k]"]


def test_a_counter_that_is_no_key_makes_no_loop() -> None:
    assert not list(list_loops({COPY: fill(KEY), AT: builtin("+", AT, Num(1))}))
