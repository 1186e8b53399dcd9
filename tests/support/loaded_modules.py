"""The repository's own modules, read once for all tests of a process.

A test that edits a module or plants a mistake in the program must load the module itself.
"""

from functools import cache
from pathlib import Path

from tlaverify.language.semantics.load import load_module
from tlaverify.language.semantics.program import Program
from tlaverify.obligations.generate import TheoremObligations, obligations_of


@cache
def read_program(path: Path) -> Program:
    return load_module(path)


@cache
def read_theorems(path: Path) -> tuple[TheoremObligations, ...]:
    program = read_program(path)
    return tuple(obligations_of(program.main, program))
