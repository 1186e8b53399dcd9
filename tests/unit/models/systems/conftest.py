"""Modules from text."""

from collections.abc import Callable
from pathlib import Path

import pytest

from tlaverify.language.semantics.load import load_module
from tlaverify.language.semantics.program import ModuleInfo


@pytest.fixture
def load(tmp_path: Path) -> Callable[..., ModuleInfo]:
    """``load(body, Other=body2)``: module M with that body, beside module Other."""

    def run(body: str, **others: str) -> ModuleInfo:
        for name, text in {**others, "M": body}.items():
            full = f"---- MODULE {name} ----\n{text}\n====\n"
            (tmp_path / f"{name}.tla").write_text(full, encoding="utf-8")
        return load_module(tmp_path / "M.tla").main

    return run
