"""A state's key stays valid and unique while the cells grow."""

from tlaverify.models.states.cells import StateLayout


def test_keys_survive_the_growth_of_several_large_cells() -> None:
    """The first large cell changes to a counter of its own on the way; the second one does not."""
    layout = StateLayout(lambda value: None)
    first_two = layout.of_variables([0, 1])
    states = [(n, n % 3, n // 2) for n in range(20_000)]
    keys = [layout.key(state) for state in states]
    assert len(set(keys)) == len(keys) and keys == [layout.key(state) for state in states]
    assert [layout.state(key) for key in keys] == states
    parts = layout.states([key & first_two.mask for key in keys], first_two)
    assert list(parts) == [(a, b, 0) for a, b, _ in states]
