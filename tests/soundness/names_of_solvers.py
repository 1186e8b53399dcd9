"""The function names that solvers know, as they tell it themselves.

Candidates are all texts within the solvers' libraries, and what their bindings call the functions; the solver
is asked of each.  Nothing is listed here, so that the next version is asked for its own.
"""

import re
from collections.abc import Iterator
from functools import cache
from pathlib import Path

_TEXT = re.compile(rb"[\x20-\x7e]{2,120}")
_SYMBOL = re.compile(r"[A-Za-z~!$%^&*_+=<>?/-][0-9A-Za-z~!@$%^&*_+=<>.?/-]{0,24}$")
_OF_CODE = re.compile(rb".*(?:_Z|::|@|\.cold)|N?\d+[a-z]")  # names of C++ functions and types
_AT_ONCE = 4_000
_LINE = re.compile(r"line (\d+) column")


@cache
def names_known_to(solver: str) -> tuple[str, ...]:
    """The names that "z3" or "cvc5" gives a meaning of its own, in order."""
    return tuple({"z3": _known_to_z3, "cvc5": _known_to_cvc5}[solver](_candidates()))


@cache
def _candidates() -> list[str]:
    import cvc5
    import z3

    found = _symbols_in(next(Path(z3.__file__).parent.rglob("libz3.so")))
    found |= _symbols_in(next(Path(cvc5.__file__).parent.glob("*.so")))
    for kind in cvc5.Kind:  # SET_UNION is set.union
        name = kind.name.lower()
        found |= {name, name.replace("_", ".", 1), *name.split("_")}
    return sorted(found)


def _symbols_in(library: Path) -> set[str]:
    """The symbols that end a text of the library: linkers keep one text for all that end alike."""
    found: set[str] = set()
    for text in set(library.read_bytes().split(b"\0")):
        if _TEXT.fullmatch(text) and not _OF_CODE.match(text):
            symbol = _SYMBOL.search(text.decode())
            whole = symbol.group() if symbol else ""
            found.update(whole[i:] for i, first in enumerate(whole) if first not in "0123456789.@-")
    return found


def _known_to_z3(names: list[str]) -> Iterator[str]:
    """The names that Z3 refuses to declare, or reads as something else than what was declared.

    The declared function gives a value of a sort of its own, which no theory's function does.
    """
    import z3
    from z3.z3core import Z3_eval_smtlib2_string

    known: set[str] = set()
    for sort, value in ("Int", "1"), ("Bool", "|a truth|"), ("|a sort|", "|a value|"), ("Int Int", "1 2"):
        asked = [n for n in names if n not in known]
        text = "(declare-sort |a sort| 0)(declare-const |a value| |a sort|)(declare-const |a truth| Bool)\n"
        text += "\n".join(
            f"(declare-fun {n} ({sort}) |a sort|)(assert (= ({n} {value}) |a value|))" for n in asked
        )
        context = z3.Context()
        try:
            said = str(Z3_eval_smtlib2_string(context.ref(), text))
        except z3.Z3Exception as problem:
            said = str(problem)
        known.update(asked[int(line) - 2] for line in _LINE.findall(said))
    yield from sorted(known)


def _known_to_cvc5(names: list[str]) -> Iterator[str]:
    """The names that cvc5 refuses to declare: it says so for all that are its own."""
    import cvc5

    terms = cvc5.TermManager()
    at = 0
    while at < len(names):
        solver = cvc5.Solver(terms)
        parser = cvc5.InputParser(solver)
        text = "".join(f"(declare-fun {n} (Int) Int)\n" for n in names[at : at + _AT_ONCE])
        parser.setStringInput(cvc5.InputLanguage.SMT_LIB_2_6, f"(set-logic ALL)\n{text}", "names")
        try:
            parser.nextCommand().invoke(solver, parser.getSymbolManager())
            while not (command := parser.nextCommand()).isNull():
                command.invoke(solver, parser.getSymbolManager())
                at += 1
        except RuntimeError:
            yield names[at]
            at += 1
