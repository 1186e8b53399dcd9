"""Dataclasses behave as usual when their methods are compiled on first use."""

from __future__ import annotations

import subprocess
import sys

SCRIPT = """
import pickle
from dataclasses import FrozenInstanceError, replace
from tlaverify.frontends.cli.lazy_methods import defer_dataclass_methods
defer_dataclass_methods()
from tlaverify.kernel.diagnostic import Annotation

class Derived(Annotation):
    pass

for kind in (Derived, Annotation, Annotation):
    one = kind(None, label="here")
    assert one == replace(one) == pickle.loads(pickle.dumps(one)) != replace(one, label="there")
    assert hash(one) == hash((None, "here"))
    assert repr(one) == f"{kind.__name__}(place=None, label='here')"
    try:
        one.label = "there"
    except FrozenInstanceError:
        print("frozen")
assert Annotation.__eq__.__code__.co_name == "__eq__", "the stub is gone"
"""


def test_the_first_call_of_a_method_is_like_the_later_ones() -> None:
    result = subprocess.run([sys.executable, "-c", SCRIPT], capture_output=True, text=True)
    assert (result.stdout.split(), result.stderr) == (["frozen"] * 3, "")
