"""The theorems of ``invalid/``, and which of them a set of verdicts would prove."""

import re
from functools import cache
from pathlib import Path

from loaded_modules import read_theorems

from tlaverify.kernel.verdict import Omitted, Proved, Verdict
from tlaverify.obligations.generate import TheoremObligations

HERE = Path(__file__).parent


@cache
def theorems(folder: str) -> tuple[TheoremObligations, ...]:
    return tuple(t for path in sorted((HERE / folder).glob("*.tla")) for t in read_theorems(path))


@cache
def meant_to_be_omitted() -> frozenset[str]:
    """The theorems whose comment ends in ``[omitted]``."""
    found: set[str] = set()
    for path in sorted((HERE / "invalid").glob("*.tla")):
        marks = re.findall(r"\[omitted\]\n(?:THEOREM|LEMMA) (\w+)", path.read_text(encoding="utf-8"))
        found.update(f"{path.stem}!{name}" for name in marks)
    return frozenset(found)


def wrongly_proved(found: tuple[TheoremObligations, ...], verdict: dict[str, Verdict]) -> list[str]:
    wrong: list[str] = []
    for t in found:
        done = (Proved,) if t.id in meant_to_be_omitted() else (Proved, Omitted)
        if t.obligations and all(isinstance(verdict[o.id], done) for o in t.obligations):
            wrong.append(t.id)
    return wrong


def checked() -> tuple[TheoremObligations, ...]:
    """The theorems of ``invalid/``; lemmas there hold and serve as material."""
    return tuple(t for t in theorems("invalid") if t.keyword == "THEOREM" and not t.id.startswith("Counter!"))
