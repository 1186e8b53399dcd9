"""Which variables the typed encodings replace by their values."""

from pathlib import Path

from loaded_modules import read_theorems

from tlaverify.encodings.encode import encode

EQUAL_ROWS = Path(__file__).parents[2] / "soundness/valid/EqualRows.tla"


def test_the_next_state_keeps_its_form_if_the_sets_of_parameters_mention_each_other() -> None:
    (obligation,) = read_theorems(EQUAL_ROWS)[-1].obligations
    assert not any("term'" in query.text for query in encode(obligation, "typed-inl"))
    assert all("term'" in query.text for query in encode(obligation, "untyped"))
