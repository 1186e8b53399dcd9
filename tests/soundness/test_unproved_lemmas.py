"""Theorems that rest on what is not proved are not proved, by whatever way they rest on it."""

import json
import subprocess
from pathlib import Path

BASE = """\
---- MODULE Base ----
CONSTANT k
LEMMA Good == 1 = 1 OBVIOUS
LEMMA Bad == 1 = 2 OBVIOUS
LEMMA Left == 2 = 3 OMITTED
LEMMA Bare == 3 = 4
LEMMA Broken == 1 = 1 BY Nowhere
LEMMA Three == k = 3 OBVIOUS
LEMMA OnBad == 5 = 6 BY Bad
LEMMA OnGood == 1 = 1 BY Good
====
"""

MAIN = """\
---- MODULE Main ----
I == INSTANCE Base WITH k <- 3
J(k) == INSTANCE Base
---- MODULE Inner ----
LEMMA True == 1 = 1 OBVIOUS
LEMMA False == 8 = 9 OBVIOUS
====
K == INSTANCE Inner
LEMMA Own == 7 = 7 OBVIOUS
LEMMA Wrong == 7 = 8 OBVIOUS
LEMMA Unnamed == 9 = 10 OBVIOUS

\\* of another module, itself and by way of others; what is true after the substitution was never proved
THEOREM ByGood == 1 = 1 BY I!Good
THEOREM ByOnGood == 1 = 1 BY I!OnGood
THEOREM ByBad == 3 = 4 BY I!Bad  \\* if I!Bad refuted
THEOREM ByLeft == 2 = 3 BY I!Left  \\* if I!Left omitted
THEOREM ByBare == 3 = 4 BY I!Bare  \\* if I!Bare omitted
THEOREM ByBroken == 1 = 1 BY I!Broken  \\* if I!Broken error
THEOREM ByOnBad == 5 = 6 BY I!OnBad  \\* if Base!Bad refuted
THEOREM ByThree == 3 = 3 BY I!Three  \\* if I!Three refuted
THEOREM ByAny == 3 = 3 BY J(3)!Three  \\* if J!Three refuted
THEOREM InAStep == 3 = 4  \\* if I!Bad refuted
<1>1. 1 = 2 BY I!Bad
<1> QED BY <1>1

\\* of the same module, and of one that is nested in it; by a name, or word by word
THEOREM ByOwn == 7 = 7 BY Own
THEOREM ByWrong == 7 = 8 BY Wrong  \\* if Wrong refuted
THEOREM ByInner == 1 = 1 BY K!True
THEOREM ByInnerWrong == 8 = 9 BY K!False  \\* if K!False refuted
THEOREM ByTwo == 7 = 8 BY Wrong, I!Left  \\* if Wrong refuted, I!Left omitted
THEOREM ByWords == 7 = 7 BY 7 = 7
THEOREM ByWrongWords == 9 = 10 BY 9 = 10  \\* if Unnamed refuted

\\* in use without being named, and no longer
USE I!Bad
THEOREM ByUse == 1 = 2 OBVIOUS  \\* if I!Bad refuted
HIDE I!Bad
THEOREM AfterHide == 1 = 1 OBVIOUS
====
"""


def test_whatever_leads_to_an_unproved_theorem(loaded: str, tmp_path: Path) -> None:
    """The comments say what is to be found; where there is none, the theorem is proved."""
    (tmp_path / "Base.tla").write_text(BASE, encoding="utf-8")
    (tmp_path / "Main.tla").write_text(MAIN, encoding="utf-8")
    done = subprocess.run(
        [loaded, "all", "Main.tla", "--json", "--budget", "0.05", "--jobs", "1", "--no-cache"],
        cwd=tmp_path, capture_output=True, text=True, timeout=300, check=False,
    )  # fmt: skip
    assert done.returncode == 10, "Wrong was selected, and fails"
    (module,) = json.loads(done.stdout)["modules"]
    observed = {
        t["name"]: (t["verdict"], ", ".join(f"{f['name']} {f['state']}" for f in t["open"]))
        for t in module["theorems"]
    }
    wanted = {}
    for line in MAIN.splitlines():
        if line.startswith("THEOREM ") and "==" in line:
            name, open_ = line.split()[1], line.partition("\\* if ")[2]
            wanted[name] = ("conditional" if open_ else "proved", open_)
    assert {name: observed[name] for name in wanted} == wanted
