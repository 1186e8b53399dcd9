"""Dataclasses behave as usual when their methods are compiled on first use."""

from __future__ import annotations

import subprocess
import sys

SCRIPT = """
import pickle
from dataclasses import FrozenInstanceError, replace
from tlaverify.frontends.cli.lazy_methods import defer_dataclass_methods
defer_dataclass_methods()
from tlaverify.induction.engine.effort import Effort

class Derived(Effort):
    pass

for kind in (Derived, Effort, Effort):
    one = kind("first", factor=1.0)
    assert one == replace(one) == pickle.loads(pickle.dumps(one)) != replace(one, factor=2.0)
    assert hash(one) == hash(("first", 1.0, None))
    assert repr(one) == f"{kind.__name__}(portfolio='first', factor=1.0, encodings=None)"
    try:
        one.factor = 3.0
    except FrozenInstanceError:
        print("frozen")
assert Effort.__eq__.__code__.co_name == "__eq__", "the stub is gone"
"""


def test_the_first_call_of_a_method_is_like_the_later_ones() -> None:
    result = subprocess.run([sys.executable, "-c", SCRIPT], capture_output=True, text=True)
    assert (result.stdout.split(), result.stderr) == (["frozen"] * 3, "")
