"""Instances from text."""

from collections.abc import Callable
from pathlib import Path

import pytest
from configured_instances import Configured, configured

from tlaverify.kernel.sequent import Place
from tlaverify.language.semantics.load import load_module
from tlaverify.models.states.tlc.configuration import read_configuration


@pytest.fixture
def listed(tmp_path: Path) -> Callable[..., Configured]:
    """``listed(body, cfg)``: the instance that the configuration ``cfg`` gives of module M with that body."""

    def make(body: str, cfg: str = "", **others: str) -> Configured:
        for name, text in {**others, "M": body}.items():
            full = f"---- MODULE {name} ----\n{text}\n====\n"
            (tmp_path / f"{name}.tla").write_text(full, encoding="utf-8")
        module = load_module(tmp_path / "M.tla").main
        return configured(module, read_configuration(cfg, "M.cfg"), Place("M.cfg", 1, 1, 1, 1))

    return make
