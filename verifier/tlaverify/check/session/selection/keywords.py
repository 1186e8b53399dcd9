"""The expressions of ``-k``: substrings of ids, combined with ``and``, ``or``, ``not`` and parentheses."""

from __future__ import annotations

import re
from collections.abc import Callable

_TOKEN = re.compile(r"\s*(?:(?P<mark>[()])|(?P<word>[^\s()]+))")

Test = Callable[[str], bool]


def parse_keywords(text: str) -> Test:
    """Parse an expression into a test for ids.  The test ignores case.

    Raises ValueError with an explanation if the expression is malformed.

    >>> test = parse_keywords("paxos and not (typeok or <2>3)")
    >>> test("Paxos!Inv!<1>2"), test("Paxos!Inv!<2>3")
    (True, False)
    """
    tokens = [m["mark"] or m["word"] for m in _TOKEN.finditer(text)]
    test, rest = _either(tokens)
    if rest:
        raise ValueError(f"unexpected {rest[0]!r}")
    return test


def _either(tokens: list[str]) -> tuple[Test, list[str]]:
    tests, rest = _parse_separated("or", _both, tokens)
    return (lambda name: any(test(name) for test in tests)), rest


def _both(tokens: list[str]) -> tuple[Test, list[str]]:
    tests, rest = _parse_separated("and", _one, tokens)
    return (lambda name: all(test(name) for test in tests)), rest


def _parse_separated(
    word: str, parse: Callable[[list[str]], tuple[Test, list[str]]], tokens: list[str]
) -> tuple[list[Test], list[str]]:
    test, rest = parse(tokens)
    tests = [test]
    while rest and rest[0].lower() == word:
        test, rest = parse(rest[1:])
        tests.append(test)
    return tests, rest


def _one(tokens: list[str]) -> tuple[Test, list[str]]:
    if not tokens:
        raise ValueError("something is missing at the end")
    head, rest = tokens[0], tokens[1:]
    if head.lower() == "not":
        inner, rest = _one(rest)
        return (lambda name: not inner(name)), rest
    if head == "(":
        inner, rest = _either(rest)
        if not rest or rest[0] != ")":
            raise ValueError("')' is missing")
        return inner, rest[1:]
    if head == ")" or head.lower() in ("and", "or"):
        raise ValueError(f"unexpected {head!r}")
    word = head.lower()
    return (lambda name: word in name.lower()), rest
