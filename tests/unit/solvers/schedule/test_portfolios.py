"""What is asked many times is asked as the default portfolio asks it."""

import pytest

from tlaverify.solvers.schedule.portfolio import load_portfolio


@pytest.mark.parametrize("name", ["probe", "search"])
def test_quick_passes_have_the_options_of_the_default(name: str) -> None:
    """A search that asks otherwise does not find what the check of its proof would accept."""
    default = {p.name: (p.encoding, p.solver, p.options) for p in load_portfolio("default").passes}
    own = {p.name: (p.encoding, p.solver, p.options) for p in load_portfolio(name).passes}
    assert own.keys() <= default.keys()
    assert own == {pass_: default[pass_] for pass_ in own}
