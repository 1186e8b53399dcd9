"""Models in which a cache or a lazy value could change the answer."""

import subprocess

import pytest


@pytest.mark.parametrize(
    ("name", "code", "words"),
    [
        ("PrimedArgument", 10, "P violated after 1 step"),
        ("UnusedValue", 10, "Inv violated after 650 steps"),
        ("EmptyDomain", 10, "no undefined value violated after 651 steps"),
        ("RecursiveUnion", 0, "true in all 2 states"),
        ("UnionInCase", 0, "true in all 1 state"),
    ],
)
def test_the_answer_is_that_of_plain_evaluation(folder, name: str, code: int, words: str) -> None:
    folder.copy("caches")
    assert folder.verify(f"check {name}.tla --max-states 2000") == code and words in folder.output


def test_the_memory_limit_counts_nested_values(folder, installed: str) -> None:
    folder.copy("caches")
    command = [installed, "check", "NestedValues.tla", "--memory", "64"]
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    assert done.returncode == 11 and "true in the first" in done.stdout
