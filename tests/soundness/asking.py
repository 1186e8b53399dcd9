"""Ask the program's solvers in this process, and keep their answers in the program's cache."""

from functools import cache

from tlaverify.kernel.verdict import Outcome
from tlaverify.solvers.driver import load_driver
from tlaverify.solvers.request import Engine, Request, request_key
from tlaverify.solvers.schedule.cache import is_cacheable
from tlaverify.solvers.schedule.sqlite_cache import SqliteCache
from tlaverify.solvers.schedule.tools import make_engine


@cache
def engine(solver: str) -> Engine:
    return make_engine(load_driver(solver))


def answer(
    text: str, solver: str, budget: float, kept: SqliteCache | None = None, memory: int = 0
) -> Outcome:
    """What the solver says of a query within so many nominal seconds; asked once, where there is a cache."""
    driver = load_driver(solver)
    request = Request(text, driver.units(budget), memory=memory)
    if kept is None:
        return engine(solver).ask(request)
    key = request_key(request, driver, engine(solver).version)
    found = kept.get(key)
    if found is None:
        found = engine(solver).ask(request)
        if is_cacheable(found):
            kept.put(key, found)
    return found
