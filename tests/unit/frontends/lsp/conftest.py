"""Editors for the tests: ``edit()`` starts a server and greets it."""

import os
import sys
from collections.abc import Callable, Iterator
from pathlib import Path

import pytest

sys.path.insert(0, str(Path(__file__).parent))

from wire import DATA, WITH_CACHE, Editor


@pytest.fixture(autouse=True)
def suite_cache(own_cache_folder: None, monkeypatch: pytest.MonkeyPatch) -> None:
    """Keep servers out of the user's cache: ``WITH_CACHE`` is made before the suite has a cache folder."""
    monkeypatch.setitem(WITH_CACHE, "XDG_CACHE_HOME", os.environ["XDG_CACHE_HOME"])


@pytest.fixture
def gauge() -> str:
    return (DATA / "Gauge.tla").read_text(encoding="utf-8")


@pytest.fixture
def endless(monkeypatch: pytest.MonkeyPatch) -> str:
    """A module whose line 3 is proved at once.  Line 4 keeps the solvers busy until they are stopped.

    With the usual budget, a fast machine gives up on line 4 before the server's next update.
    """
    monkeypatch.setitem(WITH_CACHE, "TLAVERIFY_BUDGET", "1000")
    return (
        "---- MODULE Hard ----\nEXTENDS Integers\n"
        "LEMMA 1 + 1 = 2 OBVIOUS\n"
        "LEMMA \\A x, y, z \\in Int : x * x * x + y * y * y + z * z * z # 33 OBVIOUS\n====\n"
    )


@pytest.fixture
def command(request: pytest.FixtureRequest, loaded: str) -> str:
    """The server's command.  Tests that look at its processes must use the fixture ``installed``."""
    return request.getfixturevalue("installed") if "installed" in request.fixturenames else loaded


@pytest.fixture
def start(command: str, tmp_path: Path) -> Iterator[Callable[[], Editor]]:
    """Starts servers, and ends those that a test leaves."""
    editors: list[Editor] = []

    def begin() -> Editor:
        editors.append(Editor([command, "lsp", "--stdio"], tmp_path))
        return editors[-1]

    yield begin
    for editor in editors:
        editor.process.kill()
        editor.process.wait()


@pytest.fixture
def edit(start: Callable[[], Editor]) -> Callable[[], Editor]:
    def greeted() -> Editor:
        editor = start()
        editor.request("initialize", {"processId": None, "rootUri": None, "capabilities": {}})
        editor.notify("initialized", {})
        return editor

    return greeted
