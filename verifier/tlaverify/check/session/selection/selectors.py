"""The selectors on the command line.

A selector is a path (``specs/A.tla``, ``specs``, ``specs/**/*.tla``), a line of a file (``specs/A.tla:120``),
or an id (``A``, ``A!Thm``, ``A!Thm!<1>2``, ``A!*``, ``*!Type*``).  A theorem or step selects everything below
it.

An expression of ``-k`` combines substrings of ids with ``and``, ``or``, ``not`` and parentheses.
"""

import re
from collections.abc import Callable, Iterable, Sequence
from fnmatch import fnmatchcase
from pathlib import Path

from msgspec import Struct

from tlaverify.obligations.step_outline import StepOutline


class PathSelector(Struct, frozen=True):
    """A module file, a folder, or a pattern of files; it selects whole modules."""

    text: str


class LineSelector(Struct, frozen=True):
    """``FILE:LINE``: the innermost step or theorem whose text or proof covers the line."""

    text: str
    path: str
    line: int


class IdSelector(Struct, frozen=True):
    """``MODULE!THEOREM!<1>2`` or a pattern of ids; ``module`` is the pattern for the module's name.

    within  the module is already known, so that ``THEOREM!<1>2`` is enough.
    """

    text: str
    within: bool = False

    @property
    def module(self) -> str:
        """The part before the first ``!``."""
        return self.text.partition("!")[0]

    @property
    def pattern(self) -> bool:
        """Whether it contains wildcards."""
        return "*" in self.text or "?" in self.text

    def names_module(self, name: str) -> bool:
        """Whether it selects the whole module, and not only theorems or steps."""
        return "!" not in self.text and _is(self, name)


Selector = PathSelector | LineSelector | IdSelector

_LINE = re.compile(r"(?P<path>.+\.tla):(?P<line>\d+)(:\d+)?\Z", re.DOTALL)


def parse_selector(text: str) -> Selector:
    """Parse a selector.

    >>> parse_selector("a/B.tla:12")
    LineSelector(text='a/B.tla:12', path='a/B.tla', line=12)
    >>> parse_selector("B!T!<1>2")
    IdSelector(text='B!T!<1>2', within=False)
    """
    line = _LINE.match(text)
    if line is not None and not Path(text).exists():
        return LineSelector(text, line["path"], int(line["line"]))
    if text.endswith(".tla") or "/" in text.partition("!")[0] or "\\" in text.partition("!")[0]:
        return PathSelector(text)
    if "!" not in text and Path(text).exists():
        return PathSelector(text)
    return IdSelector(text)


def matching(selector: IdSelector, theorems: Iterable[StepOutline], obligations: Iterable[str]) -> set[str]:
    """The ids that ``selector`` matches: theorems and steps, or else single obligations (``...!<1>2/goal``).

    A module's name selects all its theorems.  The ``*`` of a pattern also matches ``!``.
    """
    ids: set[str] = set()
    for theorem in theorems:
        module = theorem.id[: -len(theorem.name) - 1]
        if _is(selector, module):
            ids.add(theorem.id)
        ids |= _steps(selector, theorem, theorem.id)
    if "/" in selector.text and not ids:
        ids = {name for name in obligations if _is(selector, name)}
    return ids


def may_match(selector: IdSelector | LineSelector, theorem: StepOutline) -> bool:
    """Whether the selector may choose a part of the theorem, whatever obligations that has."""
    if isinstance(selector, LineSelector):
        return innermost([theorem], selector.line) is not None
    if "/" in selector.text and selector.pattern:
        return True
    step = IdSelector(selector.text.partition("/")[0], selector.within)
    return bool(matching(selector, [theorem], ()) or matching(step, [theorem], ()))


def _is(selector: IdSelector, name: str) -> bool:
    if selector.within and "!" in name and _is(IdSelector(selector.text), name.partition("!")[2]):
        return True
    if not selector.pattern:
        return selector.text == name
    # Square brackets are literal in a pattern of ids.
    return fnmatchcase(name, selector.text.replace("[", "[[]"))


def _steps(selector: IdSelector, step: StepOutline, as_named: str) -> set[str]:
    """Matching ids of ``step`` and below; ``as_named`` is its id in the text (for a labelled QED)."""
    if _is(selector, step.id) or _is(selector, as_named):
        return {step.id}
    named = ((child, name) for child in step.children for name in {child.name, child.alias or child.name})
    return {*_steps(selector, child, f"{as_named}!{name}") for child, name in named}


def innermost(theorems: Iterable[StepOutline], line: int) -> StepOutline | None:
    """The innermost theorem or step whose text or proof covers ``line``."""
    for step in theorems:
        if step.place.line <= line <= step.last_line:
            return innermost(step.children, line) or step
    return None


def select(chosen: set[str], obligations: Sequence[str]) -> frozenset[str]:
    """The ``obligations`` that are in ``chosen`` or below an element of it."""
    out = set()
    for name in obligations:
        base = name.partition("/")[0] if name not in chosen else name
        while base:
            if base in chosen:
                out.add(name)
                break
            base = base.rpartition("!")[0]
    return frozenset(out)


_TOKEN = re.compile(r"[()]|[^\s()]+")

Test = Callable[[str], bool]


def parse_keywords(text: str) -> Test:
    """Parse an expression of ``-k`` into a test for ids.  The test ignores case.

    Raises ValueError with an explanation if the expression is malformed.

    >>> test = parse_keywords("paxos and not (typeok or <2>3)")
    >>> test("Paxos!Inv!<1>2"), test("Paxos!Inv!<2>3")
    (True, False)
    """
    tokens = _TOKEN.findall(text)
    test = _either(tokens)
    if tokens:
        raise ValueError(f"unexpected {tokens[0]!r}")
    return test


def _take(word: str, tokens: list[str]) -> bool:
    """Remove the first token if it is this word."""
    if not tokens or tokens[0].lower() != word:
        return False
    del tokens[0]
    return True


def _either(tokens: list[str]) -> Test:
    tests = [_both(tokens)]
    while _take("or", tokens):
        tests.append(_both(tokens))
    return lambda name: any(test(name) for test in tests)


def _both(tokens: list[str]) -> Test:
    tests = [_one(tokens)]
    while _take("and", tokens):
        tests.append(_one(tokens))
    return lambda name: all(test(name) for test in tests)


def _one(tokens: list[str]) -> Test:
    if _take("not", tokens):
        inner = _one(tokens)
        return lambda name: not inner(name)
    if _take("(", tokens):
        inner = _either(tokens)
        if not _take(")", tokens):
            raise ValueError("')' is missing")
        return inner
    if not tokens:
        raise ValueError("something is missing at the end")
    if tokens[0].lower() in (")", "and", "or"):
        raise ValueError(f"unexpected {tokens[0]!r}")
    word = tokens.pop(0).lower()
    return lambda name: word in name.lower()
