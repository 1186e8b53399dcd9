"""The expressions of ``-k``: substrings of ids, combined with ``and``, ``or``, ``not`` and parentheses."""

from __future__ import annotations

import re
from collections.abc import Callable

_TOKEN = re.compile(r"[()]|[^\s()]+")

Test = Callable[[str], bool]


def parse_keywords(text: str) -> Test:
    """Parse an expression into a test for ids.  The test ignores case.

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
