"""The regression drill: after each edit the gate gives the right code and names the cause."""

import pytest

pytestmark = pytest.mark.slow

LOCK = "specs/Lock.tla"
PAIRS = "specs/Pairs.tla"
BY_LIMIT = "  BY <1>1, LimitAssumption DEF Take, Bounded\n"
KEEP = "LEMMA Keep == Bounded /\\ [Next]_held => Bounded'\n"


def replacing(file, *pairs):
    def edit(workspace):
        for old, new in pairs:
            workspace.edit(file, old, new)

    return edit


def reorder(workspace):
    """Keep before Start, Drop before Take."""
    text = workspace.file(LOCK).read_text()
    start, keep, safe = text.index("LEMMA Start"), text.index("LEMMA Keep"), text.index("THEOREM Safe")
    text = text[:start] + text[keep:safe] + text[start:keep] + text[safe:]
    take, drop, follow = text.index("Take =="), text.index("Drop =="), text.index("Next ==")
    workspace.file(LOCK).write_text(text[:take] + text[drop:follow] + text[take:drop] + text[follow:])


def one_line_proof(workspace):
    text = workspace.file(LOCK).read_text()
    start, end = text.index(KEEP) + len(KEEP), text.index("THEOREM Safe")
    proof = "  BY LimitAssumption DEF Next, Take, Drop, Bounded\n\n"
    workspace.file(LOCK).write_text(text[:start] + proof + text[end:])


def remove_safe(workspace):
    text = workspace.file(LOCK).read_text()
    start, end = text.index("THEOREM Safe"), text.index("THEOREM \\A")
    workspace.file(LOCK).write_text(text[:start] + text[end:])


def truncate(workspace):
    file = workspace.file("record/Lock.json")
    file.write_bytes(file.read_bytes()[:300])


def delete(name):
    return lambda workspace: workspace.file(name).unlink()


PASS = {
    "comment": (
        replacing(LOCK, ("EXTENDS", "\\* Who holds it?\n\n(* Nobody. *)\nEXTENDS")),
        "nothing differs from 2 ledgers",
    ),
    "reorder": (reorder, "nothing differs from 2 ledgers"),
    "bound variable": (
        replacing(LOCK, ("\\A n \\in Nat : n < n + 1", "\\A k \\in Nat : k < k + 1")),
        "nothing differs from 2 ledgers",
    ),
    "operator renamed": (replacing(LOCK, ("Take", "Acquire")), "none of them a regression"),
    "proof rewritten": (one_line_proof, "none of them a regression"),
    "new theorem": (
        replacing(PAIRS, ("====", "THEOREM Same == \\A a : a = a\n  OBVIOUS\n====")),
        "none of them a regression",
    ),
    "other solver release": (
        lambda w: w.edit("record/Pairs.json", '"version": "', '"version": "0.'),
        "none of them a regression",
    ),
    "ledger deleted": (delete("record/Pairs.json"), "none of them a regression"),
}


@pytest.mark.parametrize("name", PASS)
def test_the_gate_lets_pass(workspace, name):
    edit, words = PASS[name]
    edit(workspace)
    done = workspace.verify("ledger", "check")
    assert done.returncode == 0, done.stdout + done.stderr
    assert words in done.stdout
    assert done.stderr == ""


FAIL = {
    "lemma renamed": (
        replacing(LOCK, ("Keep", "Preserve")),
        ["error[ledger-missing]: theorem Lock!Keep is gone", "Lock!Preserve states the same: renamed?"],
    ),
    "guard weakened": (
        replacing(LOCK, ("held < Limit", "held <= Limit")),
        [
            "error[violated]: the property Bounded is now false",
            "specs/Lock.tla:8:9",
            "a property is false: the specification needs a fix",
        ],
    ),
    "conjunct dropped": (
        replacing(LOCK, ("Drop == /\\ held > 0\n        /\\ held'", "Drop == /\\ held'")),
        ["the property Bounded is now false, after 1 step", "specs/Lock.tla:10:9", "1. Drop: held' = -1"],
    ),
    "guard strengthened, all still proved": (
        replacing(LOCK, ("held < Limit", "held + 1 < Limit")),
        ["theorem Lock!Safe differs from its entry in the ledger", "changed definitions: Lock!Take"],
    ),
    "invariant made empty, all still proved": (
        replacing(LOCK, ("Bounded == held \\in 0..Limit", "Bounded == TRUE")),
        ["theorem Lock!Safe differs from its entry in the ledger", "changed definitions: Lock!Bounded"],
    ),
    "OMITTED": (
        replacing(LOCK, ("  BY LimitAssumption DEF Init, Bounded", "  OMITTED")),
        [
            "Lock!Start/goal is omitted; the ledger lists it as proved",
            "the obligation has changed",
            "theorem Lock!Safe now rests on Lock!Start (omitted)",
            "by way of Lock!Safe -> Lock!Start",
        ],
    ),
    "statement changed": (
        replacing(PAIRS, ("a = b => b = a", "a = b => a = a")),
        ["error[ledger-statement]: theorem Pairs!Swap", "its own statement changed", "Pairs.tla:2:"],
    ),
    "theorem removed": (remove_safe, ["error[ledger-missing]: theorem Lock!Safe is gone"]),
    "new assumption": (
        replacing(LOCK, ("VARIABLE", "ASSUME Small == Limit < 9\nVARIABLE")),
        ["error[ledger-assumption]: new ASSUME Lock!Small", "Lock.tla:5:"],
    ),
    "assumption changed": (
        replacing(LOCK, ("Limit \\in Nat", "Limit \\in {7}")),
        ["ASSUME Lock!LimitAssumption differs from its entry"],
    ),
    "extra assumption sneaks in": (
        replacing(PAIRS, ("THEOREM", "AXIOM Magic == FALSE\nTHEOREM"), ("  OBVIOUS", "  BY Magic")),
        ["new AXIOM Pairs!Magic", "theorem Pairs!Swap now rests on Pairs!Magic (axiom)"],
    ),
    "new unproved theorem": (
        replacing(PAIRS, ("====", "THEOREM Odd == \\A a, b : a = b\n  OBVIOUS\n====")),
        ["error[ledger-new]: Pairs!Odd/goal is", "and no ledger lists it", "Pairs.tla:4:"],
    ),
    "proof lost": (
        replacing(LOCK, (BY_LIMIT, "  OBVIOUS\n")),
        ["Lock.tla:22: Lock!Keep: only the proof is stale", "  Lock!Keep!<1>1/goal is"],
    ),
    "ledger truncated": (
        truncate,
        ["error[ledger]: the ledger record/Lock.json is not valid JSON", "= hint:"],
    ),
    "ledger of another kind": (
        lambda w: w.file("record/Lock.json").write_text("[]"),
        ["is not a ledger"],
    ),
    "newer ledger": (
        lambda w: w.edit("record/Lock.json", '"format": 2', '"format": 3'),
        ["has format 3; this version of verify reads formats up to 2", "= hint: install the version"],
    ),
    "ledger without a format": (
        lambda w: w.edit("record/Lock.json", '"format": 2', '"format": 0'),
        ["it has no format number", "= hint: restore a committed version"],
    ),
    "a line twice": (
        lambda w: w.file("record/Pairs.json").write_text(
            w.file("record/Pairs.json").read_text().replace(
                '"theorems": [\n', '"theorems": [\n  {"theorem": "Pairs!Swap", "statement": "", '
                '"verdict": "proved", "rests_on": []},\n',
            )
        ),
        ["does not fit format 2: Pairs!Swap is listed twice"],
    ),
    "module deleted": (delete(PAIRS), ["error[ledger-missing]: module Pairs is gone: specs/Pairs.tla"]),
    "theorem that cannot be read": (
        replacing(PAIRS, ("THEOREM Swap ==", "THEOREM Swap == ==")),
        ["error[ledger-missing]: theorem Pairs!Swap is gone"],
    ),
    "module that cannot be read": (
        replacing(PAIRS, ("THEOREM Swap ==", "Odd == == 1\nTHEOREM Swap ==")),
        ["error[ledger-missing]: module Pairs cannot be read: specs/Pairs.tla"],
    ),
    "no ledgers": (
        lambda w: [w.file(f"record/{n}.json").unlink() for n in ("Lock", "Pairs")],
        ["there is no ledger in record", "= hint: verify ledger update"],
    ),
}  # fmt: skip


@pytest.mark.parametrize("name", FAIL)
def test_the_gate_stops(workspace, name):
    edit, words = FAIL[name]
    edit(workspace)
    before = workspace.state()
    done = workspace.verify("ledger", "check")
    assert done.returncode == (10 if name in ("guard weakened", "conjunct dropped") else 13), (
        done.stdout + done.stderr
    )
    for text in words:
        assert text in done.stdout
    assert "Traceback" not in done.stderr
    assert workspace.state() == before, "check writes nothing"


def test_an_unreadable_module_that_no_ledger_lists_is_4(workspace):
    workspace.file("specs/Broken.tla").write_text("---- MODULE Broken ----\nX == /\\\n====\n")
    done = workspace.verify("ledger", "check")
    assert done.returncode == 4
    assert "Broken.tla" in done.stderr


def test_what_is_listed_as_unproved_passes_and_is_counted(workspace):
    workspace.edit(PAIRS, "====", "THEOREM Open == \\A a, b : a = b\n  OMITTED\nTHEOREM Bare == 1 = 2\n====")
    assert workspace.verify("ledger", "update", "--accept-regressions").returncode == 11
    done = workspace.verify("ledger", "check")
    assert done.returncode == 0, done.stdout + done.stderr
    assert "2 theorems not proved, as the ledgers say: Pairs!Open, Pairs!Bare" in done.stdout
    assert "regression" not in done.stdout
    assert workspace.verify("ledger", "check", "--strict").returncode == 11
    workspace.edit(PAIRS, "====", "THEOREM Later == 1 = 3\n====")
    done = workspace.verify("ledger", "check")
    assert done.returncode == 13, "no ledger lists it"
    assert "Pairs!Later" in done.stdout


def test_a_changed_definition_is_no_regression_where_all_is_proved(workspace):
    workspace.edit(LOCK, "Bounded == held \\in 0..Limit", "Bounded == held \\in 0..(Limit + 1)")
    workspace.edit(LOCK, "held < Limit", "held <= Limit")
    done = workspace.verify("ledger", "check")
    assert done.returncode == 13, "whether that is meant, only a person can tell"
    assert "regressions against" not in done.stdout and "regression against" not in done.stdout
    assert "all proofs pass, but the specification changed" in done.stdout
    assert "run `verify ledger update`" in done.stdout
    assert workspace.verify("ledger", "update").returncode == 0
    assert workspace.verify("ledger", "check").returncode == 0


def test_update_does_not_record_a_bug_and_the_gate_does_not_advise_it(workspace):
    before = workspace.state()
    workspace.edit(LOCK, "held < Limit", "held <= Limit")
    gate = workspace.verify("ledger", "check")
    assert gate.returncode == 10 and "is now false" in gate.stdout
    assert "ledger update" not in gate.stdout + gate.stderr
    done = workspace.verify("ledger", "update")
    assert done.returncode == 10 and "no ledger was written" in done.stdout
    workspace.edit(LOCK, "held <= Limit", "held < Limit")
    assert workspace.state() == before
    workspace.edit(LOCK, "held < Limit", "held <= Limit")
    assert workspace.verify("ledger", "check").returncode == 10
    assert workspace.verify("ledger", "update", "--accept-regressions").returncode == 10


def test_an_annotation_stands_at_the_changed_action_with_the_counterexample(workspace):
    workspace.edit(LOCK, "held < Limit", "held <= Limit")
    done = workspace.verify("ledger", "check", "--output-format", "github", TLAVERIFY_BUDGET="1")
    assert done.returncode == 10
    line = next(one for one in done.stdout.splitlines() if "title=violated" in one)
    assert line.startswith("::error file=specs/Lock.tla,line=8,"), line
    assert "the property Bounded is now false" in line
    assert "held' = " in line and "%0A" in line


def test_diff_says_it_in_words(workspace):
    workspace.edit("record/Pairs.json", '"version": "', '"version": "0.')
    workspace.edit(LOCK, "held < Limit", "held + 1 < Limit")
    done = workspace.verify("ledger", "diff", "--no-cache")
    assert done.returncode == 13
    assert "Pairs!Swap/goal is proved by z3 " in done.stdout
    assert ", was z3 0." in done.stdout
    assert "Lock!Keep!<1>1/goal is now a different obligation, and proved" in done.stdout


def test_only_the_version_of_an_encoding_is_a_change(workspace):
    """A hint can let an earlier pass succeed than the one in the ledger."""
    workspace.edit("record/Pairs.json", '"typed-def/', '"typed-sizes/')
    assert "nothing differs" in workspace.verify("ledger", "check").stdout
    workspace.edit("record/Pairs.json", '"typed-sizes/', '"typed-sizes/0.')
    assert "on typed-sizes/0." in workspace.verify("ledger", "diff").stdout


def test_a_new_theorem_that_rests_on_an_open_one_is_a_regression(workspace):
    workspace.edit(PAIRS, "====", "LEMMA Open == 1 = 2\n  OMITTED\n====")
    assert workspace.verify("ledger", "update", "--accept-regressions").returncode == 11
    workspace.edit(PAIRS, "====", "THEOREM Rests == 2 = 3 BY Open\n====")
    done = workspace.verify("ledger", "check")
    assert done.returncode == 13, done.stdout
    assert "theorem Pairs!Rests is conditional, and no ledger lists it" in done.stdout
    workspace.file("record/Pairs.json").unlink()
    assert workspace.verify("ledger", "check").returncode == 13, "nor does a ledger that is missing"


def test_no_ledger_makes_a_proof_from_a_contradiction_pass(workspace):
    workspace.edit(PAIRS, "====", "ASSUME Absurd == 1 = 2\nTHEOREM Any == 2 = 3 BY Absurd\n====")
    assert workspace.verify("ledger", "update", "--accept-regressions").returncode == 10
    assert workspace.verify("ledger", "check").returncode == 10
