"""Explain a syntax error.

tree-sitter recovers from errors, and its ERROR nodes may begin long before the token that stopped the parser.
To find that token, the text is parsed again with logging.  It is the token at which the last parser stack
fails, before the first recovery.
"""

import re
from collections import deque
from functools import cache
from typing import Final

from msgspec import Struct, field
from tree_sitter import LogType, Node

from tlaverify.kernel.diagnostic import Annotation, Diagnostic
from tlaverify.language.syntax.blank import Blanked, find_line_starts, to_blanks
from tlaverify.language.syntax.layout import Insertions
from tlaverify.language.syntax.operators import CANONICAL, RESERVED, UNIT_WORDS
from tlaverify.language.syntax.reader import load_grammar, parse_tree
from tlaverify.language.syntax.steps import enclosing_step, missing_qed

_SYMBOLS = "|".join(re.escape(symbol) for symbol in sorted(CANONICAL, key=len, reverse=True))
_TOKEN = re.compile(
    rf'={{4,}}|-{{4,}}|<(?:\d+|[*+])>\w*\.*|"(?:[^"\\\n]|\\.)*"|\w+|==|\|->|->|<-|<<|>>_|>>|\]_|::|{_SYMBOLS}|.',
    re.DOTALL,
)
_BRACKETS: Final = {")": "(", "]": "[", "}": "{", ">>": "<<", ">>_": "<<", "]_": "["}
_OPENING: Final = frozenset(_BRACKETS.values())
_UNIT_WORDS: Final = UNIT_WORDS | {"ASSUME", "LOCAL", "RECURSIVE"}
_HEAD = re.compile(r"\w+\s*(?:\([^()\n]*\)|\[[^\]\n]*\])?\s*(?:==(?!=)|≜)")
_HEAD_BEFORE = re.compile(r"\w+\s*(?:\([^()\n]*\)|\[[^\]\n]*\])?\s*==\s*\Z")
_NAME_BEFORE = re.compile(r"\w+\s*(?:\([^()\n]*\))?\s*\Z")
_WORD_BEFORE = re.compile(r"(\w+)\s*\Z")
_NAME_EQUALS = re.compile(r"^ *(?:LOCAL +)?(\w+) *(?:\([^()\n]*\) *)?=(?![=<>|])", re.MULTILINE)
_HEADER = re.compile(r"-{4,}\s*MODULE\s+\w+\s*-{4,}")
_UNIT = re.compile(r"\n(?=(?:THEOREM|LEMMA|\w+\s*==))")
_END = re.compile(r"^={4,}", re.MULTILINE)
_LOOKAHEAD_UNITS: Final = 4
"""How many units after the first faulty unit must be parsed to reach the error."""
#: If there are more characters before an error, correct units among them are blanked first.
_LARGE_TEXT_CHARS: Final = 30_000
_PROCESS = re.compile(r"process version:\d+, version_count:\d+, state:(\d+), row:(\d+), col:(\d+)")


class _Stop(Struct):
    """Extracts from the parser's log where it stops."""

    state: int = 0
    row: int = 0
    column: int = 0
    done: bool = False
    tokens: deque[str] = field(default_factory=lambda: deque(["", "", ""], maxlen=6))

    def log(self, kind: LogType, message: str) -> None:
        if self.done or kind is not LogType.PARSE:
            return
        match = _PROCESS.match(message)
        if match is not None:
            self.state, self.row, self.column = int(match[1]), int(match[2]), int(match[3]) >> 1
        elif message.startswith("lexed_lookahead"):
            self.tokens.append(message.removeprefix("lexed_lookahead sym:").partition(", size:")[0])
        elif message.startswith("resume"):
            self.done = True


def explain_error(blanked: Blanked, inserted: Insertions, parsed: str, root: Node) -> Diagnostic:
    """The diagnostic for the first syntax error in the text.

    parsed  what the grammar has read: the text with ``inserted``, after ``rewrite``.  ``root`` is its tree.
    """

    def mark(start: int, end: int, label: str = "") -> Annotation:
        span = blanked.span(inserted.original(start), inserted.original(end))
        return Annotation(blanked.source.place(span), label)

    text = inserted.apply(blanked.text)
    offset, expected = _stop(text, parsed, root)
    last, level = missing_qed(text) or (None, 0)
    if last is not None and offset >= last.start():
        return Diagnostic(
            "proof-structure",
            f"the proof that ends with step {last[0]} has no QED step",
            (mark(*last.span(), "its last step"),),
            hints=(f"end the proof with <{level}> QED",),
        )
    if typo := _definition_with_equals(text, offset):
        place = mark(typo.end() - 1, typo.end())
        return Diagnostic(
            "syntax", f"expected == after {typo[1]}", (place,), hints=("a definition is written with ==",)
        )
    match = _TOKEN.match(text, offset)
    token = match[0] if match else ""
    annotations = [mark(offset, offset + max(1, len(token)))]
    message, hints = _describe(text, offset, token, expected)
    if opened := _unclosed(text, offset, token):
        annotations.append(mark(*opened, "opened here"))
    if step := enclosing_step(text, offset):
        annotations.append(mark(*step, "in or after this step"))
    return Diagnostic("syntax", message, tuple(annotations), hints=hints)


def _definition_with_equals(text: str, offset: int) -> re.Match[str] | None:
    """``Name =`` at the start of a line before the error, if the error is gone with ``==`` in its place.

    The parser stops later, because ``a = b ==`` could define the operator ``=``.
    """
    for typo in list(_NAME_EQUALS.finditer(text, 0, offset + 2))[-1:]:
        following = _UNIT.search(text, max(offset, typo.end()))
        rest = text[typo.end() : following.start()] + "\n====" if following else text[typo.end() :]
        if not parse_tree(f"{text[: typo.end()]}={rest}").has_error:
            return typo
    return None


def _stop(text: str, parsed: str, root: Node) -> tuple[int, list[str]]:
    """The offset of the token at which the parser stops, and the tokens that it expected there."""
    stop = _Stop()
    parse_tree(_window(text, parsed), stop.log)
    if not stop.done:
        # There was no recovery, so the error is a missing token that the grammar inserted.
        error = _first_error(root) or root
        return min(error.start_byte >> 1, len(text)), []
    starts = find_line_starts(text)
    offset = starts[stop.row] + stop.column if stop.row < len(starts) else len(text)
    while offset < len(text) and text[offset].isspace():
        offset += 1
    offset = _relocate(text, offset, stop)
    return offset, sorted(set(_expected(stop.state)))


def _relocate(text: str, offset: int, stop: _Stop) -> int:
    """Correct the offset if the grammar's lexer split a ``==`` or the final ``====``.

    The lexer takes the longest symbol that is allowed in its state.  So after an incomplete expression it
    reads ``==`` as two ``=``, and after a stray identifier it reads the beginning of ``====`` as ``==``.  It
    reads a keyword that is not allowed as an identifier.
    """
    line = text.rfind("\n", 0, offset) + 1
    tokens = list(stop.tokens)
    if text.startswith("====", line):
        stray = _NAME_BEFORE.search(text, 0, line) if offset > line and "==" in tokens[:-1] else None
        return stray.start() if stray is not None and stray[0].strip() not in RESERVED else line
    if tokens[-2] == "=" and text[:offset].rstrip().endswith("=="):
        head = _HEAD_BEFORE.search(text, 0, offset)
        return head.start() if head is not None else len(text[:offset].rstrip()) - 2
    word = _WORD_BEFORE.search(text, max(0, offset - 200), offset)
    if tokens[-2] == "identifier" and word is not None and word[1] in RESERVED:
        return word.start()
    return offset


def _window(text: str, parsed: str) -> str:
    """Return the text around the error. Earlier correct units are blanked, as logging a parse is slow.

    A bisection over the units' starting points finds the correct units.
    """
    header = _HEADER.search(text)
    if header is None or len(text) < _LARGE_TEXT_CHARS:
        return parsed
    starts = [header.end(), *(match.start() for match in _UNIT.finditer(text, header.end()))]
    sound, wrong = 0, len(starts)
    while wrong - sound > 1:
        middle = (sound + wrong) // 2
        prefix = text[: starts[middle]]
        ends = "\n====\n" * (len(_HEADER.findall(prefix)) - len(_END.findall(prefix)))
        if parse_tree(parsed[: len(prefix)] + ends).has_error:
            wrong = middle
        else:
            sound = middle
    begin, end = header.end(), starts[sound]
    blanks = to_blanks(text[begin:end])
    last = starts[sound + _LOOKAHEAD_UNITS] if sound + _LOOKAHEAD_UNITS < len(starts) else len(text)
    return parsed[:begin] + blanks + parsed[end:last]


def _first_error(node: Node | None) -> Node | None:
    while node is not None and not node.is_missing and node.type != "ERROR":
        node = next((child for child in node.children if child.has_error or child.is_missing), None)
    return node


@cache
def _expected(state: int) -> tuple[str, ...]:
    """The tokens allowed in a parser state; cached, because the binding never frees their names."""
    iterator = load_grammar().lookahead_iterator(state)
    names = () if iterator is None else iterator.names()
    return tuple(n for n in names if n not in ("end", "ERROR", "comment") and not n.startswith("_"))


def _describe(text: str, offset: int, token: str, expected: list[str]) -> tuple[str, tuple[str, ...]]:
    """The message and the hints for an unexpected token."""
    if len(token) == 1 and not token.isascii() and token not in CANONICAL:
        return f"the character {token} (U+{ord(token):04X}) is not part of TLA+", ("retype it in ASCII",)
    if len(token) == 1 and not token.isprintable() and not token.isspace():
        return f"the character U+{ord(token):04X} is not part of TLA+", ("remove it",)
    before = text[max(0, offset - 400) : offset]
    if token in ("DEF", "DEFS") and re.search(r"\bOBVIOUS\s*$", before):
        return "OBVIOUS takes no definitions", ("write BY DEF instead of OBVIOUS DEF",)
    if token in (":", "]", "|->") and re.search(r"\\in\b[^:\]]*,\s*\w+\s*$", before):
        hint = "give every variable its set: x \\in S, y \\in T"
        return "bounded and unbounded variables are mixed", (hint,)
    if _HEAD.match(text, offset):
        return f"a definition begins at {token}, but the text before it is incomplete", ()
    if token in ("==", "≜"):
        return f"unexpected {token}", ("equality is written =",)
    if token in _UNIT_WORDS or token.startswith("===="):
        shown = token if token in _UNIT_WORDS else "===="
        return f"unexpected {shown}: the text before it is incomplete", ()
    if token in RESERVED:
        return f"unexpected {token}", (f"{token} is a reserved word",)
    message = f"unexpected {token}" if token.strip() else "unexpected end of the module"
    words = [name for name in expected if name != token]
    if 0 < len(words) <= 3 and all("token" not in word and "comment" not in word for word in words):
        return message, ("expected " + " or ".join(words),)
    return message, ()


def _unclosed(text: str, offset: int, token: str) -> tuple[int, int] | None:
    """The unclosed bracket, if a new unit begins or a different bracket closes."""
    closes = token in _BRACKETS
    begins = token in _UNIT_WORDS or token.startswith(("====", "<")) or _HEAD.match(text, offset)
    if not closes and not begins:
        return None
    begin = max((match.end() for match in re.finditer(r"\n\s*\n|==", text[:offset])), default=0)
    stack: list[re.Match[str]] = []
    for match in _TOKEN.finditer(text, begin, offset):
        if match[0] in _OPENING:
            stack.append(match)
        elif match[0] in _BRACKETS and stack and stack[-1][0] == _BRACKETS[match[0]]:
            stack.pop()
    if not stack or (closes and stack[-1][0] == _BRACKETS[token]):
        return None
    return stack[-1].span()
