"""Rewrite legal TLA+ that the grammar refuses, before the grammar parses it.

All offsets stay the same.  Names are later read from the original text, so the replacements never appear in
the result::

    BY DEF Dec!\\ll        BY DEF Dec!zzz
    DEFINE @ == e         DEFINE z == e
    []ASSUME P []PROVE Q    ASSUME P   PROVE Q
    USE ONLY fact         USE      fact
    <1>* P    <2>-. Q     <1>  P    <2>   Q
    [CASE |-> 1]          [zzzz |-> 1]
"""

import re

from tlaverify.language.syntax.operators import CANONICAL, KEYWORD_OPERATORS, RESERVED

_SYMBOLS = "|".join(
    re.escape(symbol) + (r"(?![A-Za-z])" if symbol[-1].isalpha() else "")
    for symbol in sorted(CANONICAL.keys() - KEYWORD_OPERATORS - {"<>"}, key=len, reverse=True)
)
# Each pattern begins with a fixed character, because ``re`` then skips the rest of a large text at once.
# An operator of an instance that is named but not applied: no arguments and no further ! follow.
_INSTANCE_SYMBOL = re.compile(rf"!(?<=[A-Za-z0-9_)@:>⟩]!)({_SYMBOLS}|-\.)(?=\s*(?:[,)\]}}]|\n|<\d+>|<[*+]>))")
_AT = re.compile(r"@(?=\s*(?:==|≜)(?!=))")
_BOXED = re.compile(r"(?:\[\]|□)(ASSUME|PROVE)\b")
USE_ONLY = re.compile(r"USE(?<!\wUSE)\s+(ONLY)\b")
"""``USE ONLY``, which the grammar does not support; group 1 is the ONLY."""
# SANY's UnnumberedStepLexeme: a level, then * or - in place of a name, then dots.
_NAMELESS_STEP = re.compile(r"(<(?<!<<)(?:\d+|[*+])>)([*-]\.*)")
_LITERALS = "TRUE|FALSE|BOOLEAN|STRING|Nat|Int|Real|ℕ|ℤ|ℝ"
# The first field of a record may be a keyword.  In a record set, only a keyword that names a value is
# allowed.
_FIRST_FIELD = re.compile(
    rf"\[(\s*)({'|'.join(sorted(RESERVED, key=len, reverse=True))}|{_LITERALS})(?=\s*(?:\|->|↦))"
    rf"|\[(\s*)({_LITERALS})(?=\s*:(?![:=>]))"
)
_ASTRAL = re.compile("[\U00010000-\U0010ffff]")


def rewrite(text: str) -> str:
    """The text for the grammar.  It has the original length, with one UTF-16 unit for each character."""
    text = _ASTRAL.sub("?", text)
    text = _BOXED.sub(lambda match: " " * (match.end() - match.start() - len(match[1])) + match[1], text)
    text = _AT.sub("z", text)
    text = USE_ONLY.sub(lambda match: match[0][:-4] + "    ", text)
    text = _NAMELESS_STEP.sub(lambda match: match[1] + " " * len(match[2]), text)
    text = _FIRST_FIELD.sub(_hide_field, text)
    return _INSTANCE_SYMBOL.sub(lambda match: "!" + "z" * len(match[1]), text)


def _hide_field(match: re.Match[str]) -> str:
    word = match[2] or match[4]
    return match[0][: -len(word)] + "z" * len(word)


def boxed_keywords(text: str) -> frozenset[int]:
    """The offsets of the keywords ASSUME and PROVE that directly follow a ``[]``."""
    return frozenset(match.start(1) for match in _BOXED.finditer(text))
