"""``api.try_proofs`` says "proved" only of a proof of the very step that was named."""

import pytest

from tlaverify import api
from tlaverify.api.documents.try_proofs import try_document
from tlaverify.check.session.usage import UsageProblem

pytestmark = pytest.mark.mostly_slow(4)

MODULE = api.ModuleText(
    "M.tla",
    r"""---- MODULE M ----
EXTENDS Integers
Double(n) == n + n
LEMMA Gap == FALSE
  OMITTED
THEOREM Even == \A n \in Int : Double(n) = 2 * n
<1> TAKE n \in Int
<1>1. Double(n) = n + n \* by definition
<1>2. n > 0 OBVIOUS <1>3. n + n = 2 * n
  BY Gap
<1>4. QED
  BY <1>1, <1>3
THEOREM Wrong == \A n \in Int : n > 0
THEOREM Last == \A n \in Int : n > 1
====
""",
)
JOB = api.Job(api.Options(jobs=1, budget=0.1))


def verdicts(selector: str, *proofs: str) -> list[str]:
    return [c.verdict for c in api.try_proofs(MODULE, selector, proofs, job=JOB).candidates]


def test_each_candidate_gets_its_verdict() -> None:
    expected = {
        "BY DEF Double": "proved",
        "PROOF BY DEF Double \\* that is all\n": "proved",
        "<2>1. Double(n) = n + n\n  BY DEF Double\n<2> QED\n  BY <2>1": "proved",
        "<2>1. Double(n) = n + n\n<2> QED\n  BY <2>1": "omitted",
        "OMITTED": "omitted",
        "BY Gap": "conditional",
        "BY DEF Triple": "error",
        "BY DEF": "rejected",
        "": "rejected",
    }
    assert verdicts("Even!<1>1", *expected) == list(expected.values())
    assert verdicts("M!Even!<1>4", "BY <1>1, <1>3") == ["proved"]
    assert verdicts("Even!<1>3", "OBVIOUS") == ["proved"]


SMUGGLED = [
    "\\/ TRUE\nOBVIOUS",
    "=> TRUE OBVIOUS",
    "OMITTED\nTHEOREM Other == TRUE\nOBVIOUS",
    "BY Magic\nAXIOM Magic == FALSE",
    "OMITTED\n<1>9. TRUE\nOBVIOUS",
    "<1>9. FALSE\n<1> QED BY <1>9",
    "<2>9. FALSE OMITTED\n<2> QED BY <2>9",
    "<*>9. FALSE\n<*> QED BY <*>9",
    "<+> SUFFICES TRUE\n<*> QED OBVIOUS",
    "<+> USE FALSE\n<*> QED OBVIOUS",
    "<+> HAVE FALSE\n<*> QED OBVIOUS",
    "<+> PICK m : FALSE OMITTED\n<*> QED OBVIOUS",
    "<+> DEFINE Q == TRUE\n<*> QED BY DEF Q",
    "BY FALSE",
    "BY Gap",
    "BY Wrong, Last",
    "OBVIOUS (*",
    "OBVIOUS \\*",
    "OBVIOUS\n====\n---- MODULE M ----\nTHEOREM Last == TRUE OBVIOUS",
    "OBVIOUS\r====",
    "(* no proof *)",
]


@pytest.mark.parametrize("false", ["Even!<1>2", "Wrong", "Last"])
def test_no_text_proves_a_false_statement(false: str) -> None:
    assert "proved" not in verdicts(false, *SMUGGLED)


@pytest.mark.parametrize(
    "rest", ["\n<1>9. FALSE OMITTED", "\n<1> USE FALSE", "\n====", "\nAXIOM FALSE", " (* open", "\n<1> QED"]
)
def test_a_good_proof_with_more_text_is_rejected(rest: str) -> None:
    assert verdicts("Even!<1>1", f"BY DEF Double{rest}") == ["rejected"]


@pytest.mark.parametrize("rest", ["\n====", "\nAXIOM FALSE", "\n====\n---- MODULE N ----", "\n----"])
def test_nothing_may_follow_the_proof_of_the_last_theorem(rest: str) -> None:
    module = api.ModuleText("N.tla", "---- MODULE N ----\nTHEOREM T == TRUE\n====\n")
    tried = api.try_proofs(module, "T", ["OBVIOUS", f"OBVIOUS{rest}"], job=JOB).candidates
    assert [one.verdict for one in tried] == ["proved", "rejected"]


@pytest.mark.parametrize(("rest", "code"), [("", 0), ("ASSUME Nope\n", 4), ("THEOREM Other\n", 4)])
def test_an_error_that_the_candidate_repairs_does_not_count(rest: str, code: int) -> None:
    module = api.ModuleText("M.tla", f"---- MODULE M ----\nTHEOREM T == TRUE BY Nope\n{rest}====\n")
    document = try_document(api.try_proofs(module, "T", ["OBVIOUS"], job=JOB))
    assert document.exit == code and bool(document.diagnostics) == bool(code)


def test_contradictory_assumptions_prove_nothing() -> None:
    text = "---- MODULE N ----\nCONSTANT c\nASSUME A == c = 1 /\\ c = 2\nTHEOREM T == c = 3\n<1> QED\n====\n"
    for selector, proof in (("T", "BY A"), ("T!<1>QED", "BY A")):
        assert not api.try_proofs(api.ModuleText("N.tla", text), selector, [proof], job=JOB).proved


def test_a_lemma_that_the_context_uses_is_audited() -> None:
    text = "---- MODULE N ----\nLEMMA G == FALSE\nTHEOREM T == 1 = 2\n<1> USE G\n<1> QED\n====\n"
    (tried,) = api.try_proofs(api.ModuleText("N.tla", text), "T!<1>QED", ["OBVIOUS"], job=JOB).candidates
    assert tried.verdict == "conditional"


@pytest.mark.parametrize("selector", ["Even!<1>#1", "*", ""])
def test_one_step_with_a_proof_must_be_named(selector: str) -> None:
    with pytest.raises(UsageProblem):
        verdicts(selector, "OBVIOUS")


def test_a_cancelled_job_lists_the_other_candidates() -> None:
    token = api.Cancellation()
    job = api.Job(JOB.options, (), (), lambda line: token.cancel() if "2 of" in line else None, token)
    result = api.try_proofs(MODULE, "Even!<1>1", ["BY DEF Double"] * 2, job=job)
    assert result.interrupted and [c.verdict for c in result.candidates] == ["proved", "not checked"]
