"""Mutants of an SMT-LIB text: equivalent texts that a solver may find easier or harder.

The mutations are those of Y. Zhou, J. Bosamiya, Y. Takashima, J. Li, M. Heule, B. Parno, "Mariposa: Measuring
SMT Instability in Automated Program Verification" (FMCAD 2023): shuffled assertions and renamed symbols. (The
paper's third mutation, another random seed, does not change the text.)

The texts must have the form that the encodings write: declarations and assertions.  Comments are lost.
"""

from __future__ import annotations

import random
import re
from collections.abc import Iterator, Mapping
from itertools import count, islice
from typing import Final

from tlaverify.solvers.sexpr import Sexpr, read, written

_DECLARATIONS: Final = frozenset({"declare-sort", "declare-fun", "declare-const"})
_COMMANDS: Final = _DECLARATIONS | {"set-logic", "set-option", "set-info", "assert"}
_BINDERS: Final = frozenset({"forall", "exists", "let"})


def shuffle_assertions(text: str, number: int) -> str:
    """Shuffle the assertions and put them after the declarations; ``number`` determines the order.

        (declare-const a Int) (assert (< a 1)) (assert (< 0 a))
    becomes
        (declare-const a Int) (assert (< 0 a)) (assert (< a 1))

    Raises ValueError for a text with other commands.
    """
    commands = _commands(text)
    first = [c for c in commands if c[0] != "assert"]
    asserted = [c for c in commands if c[0] == "assert"]
    random.Random(f"shuffle {number}").shuffle(asserted)
    return "".join(f"{written(c)}\n" for c in (*first, *asserted))


def rename_symbols(text: str, number: int) -> str:
    """Rename every declared or bound symbol of the text consistently.

        (declare-const a Int) (assert (exists ((x Int)) (< a x)))
    becomes
        (declare-const s2! Int) (assert (exists ((s1! Int)) (< s2! s1!)))

    This includes the sort U, string literals and the symbols of our theories: a solver treats them like any
    other symbol.  Different symbols get different names, so that every occurrence keeps its binding, even
    where one symbol hides another.  Raises ValueError for a text with other commands than declarations and
    assertions.
    """
    commands = _commands(text)
    own = dict.fromkeys(name for c in commands for name in _find_introduced_symbols(c))
    taken = set(re.findall(r"s\d+!", text))
    names = list(islice((name for n in count(1) if (name := f"s{n}!") not in taken), len(own)))
    random.Random(f"rename {number}").shuffle(names)
    new = dict(zip(own, names, strict=True))
    return "".join(f"{written(_rename_symbols(c, new))}\n" for c in commands)


def _commands(text: str) -> list[list[Sexpr]]:
    commands: list[list[Sexpr]] = [[c] if isinstance(c, str) else c for c in read(text)]
    for c in commands:
        if not c or str(c[0]) not in _COMMANDS:
            raise ValueError(f"no mutation is known for the command {written(c)[:60]}")
    return commands


def _find_introduced_symbols(e: Sexpr) -> Iterator[str]:
    """The symbols that an expression declares or binds, without bars."""
    if isinstance(e, str) or not e:
        return
    if str(e[0]) in _DECLARATIONS:
        yield _bare(e[1])
    elif str(e[0]) in _BINDERS:
        yield from (_bare(pair[0]) for pair in e[1])
    for part in e:
        yield from _find_introduced_symbols(part)


def _rename_symbols(e: Sexpr, new: Mapping[str, str]) -> Sexpr:
    return new.get(_bare(e), e) if isinstance(e, str) else [_rename_symbols(part, new) for part in e]


def _bare(symbol: Sexpr) -> str:
    """The symbol without bars: ``|a|`` and ``a`` are the same symbol."""
    return str(symbol).strip("|")
