"""Read TLC's configuration files: the values of constants, and the properties to check.

Source: L. Lamport, "Specifying Systems", section 14.7.1; where it is silent, the behaviour of TLC 2.19.
"""

import re
from bisect import bisect_right
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import Final, NamedTuple

from msgspec import Struct, field

from tlaverify.kernel.diagnostic import DiagnosticError, error_at
from tlaverify.kernel.sequent import Place
from tlaverify.kernel.structs import replace
from tlaverify.kernel.text_files import FOREIGN, refuse_foreign
from tlaverify.language.semantics.problems import did_you_mean
from tlaverify.language.syntax.blank import comment_end, find_line_starts
from tlaverify.language.syntax.limits import MAX_DEPTH, MAX_DIGITS
from tlaverify.models.evaluate.values import Model, Value, boolean

_TOKEN: Final = re.compile(
    r"""\\\*[^\n]* | \s+ | (?P<comment> \(\*)
    | (?P<token> "(?:[^"\\\n]|\\.)*" | <- | -?\w+ | \\[a-z]+ | [=!()\[\]{},]
    | (?: (?!<-) [-+*/\\^|&%$#@?<>:.~] | (?<=[<>|:-]) = )+ )""",
    re.VERBOSE,
)
_OPERATOR: Final = re.compile(r"\\[a-z]+|(?!<-$)[-+*/\\^|&%$#@?<>:.~][-+*/\\^|&%$#@?<>:.~=]*")
"""The symbol of an infix operator, which a configuration can replace: ``++ <- Plus``."""
_SINGLE_NAME_SECTIONS: Final = {
    "SPECIFICATION": "specification",
    "INIT": "init",
    "NEXT": "next",
    "SYMMETRY": "symmetry",
    "VIEW": "view",
    "ALIAS": "alias",
    "CHECK_DEADLOCK": "check_deadlock",
    "_PERIODIC": "periodic",
    "_RL_REWARD": "reward",
}
"""Sections with a single name."""
_LIST_SECTIONS: Final = {
    "CONSTANT": "constants",
    "INVARIANT": "invariants",
    "CONSTRAINT": "constraints",
    "ACTION_CONSTRAINT": "action_constraints",
    "PROPERTY": "properties",
    "CONSTANTS": "constants",
    "INVARIANTS": "invariants",
    "CONSTRAINTS": "constraints",
    "ACTION_CONSTRAINTS": "action_constraints",
    "PROPERTIES": "properties",
    "POSTCONDITION": "postconditions",
    "POSTCONDITIONS": "postconditions",
    "_POSSIBLE": "possible",
}
KEYWORDS: Final = (*_SINGLE_NAME_SECTIONS, *_LIST_SECTIONS)


class Configuration(Struct, frozen=True):
    """The contents of a configuration file.

    values    ``N = 3``, by name; a definition may get a value, too.
    replaced  ``Op <- Other``, by name.  ``Op <- [Module] Other`` has the key ``Module!Op``.
    cases     ``Cost("a") = 3``, by name: pairs of arguments and the operator's value, in the order of the
              text.
    names     the strings and model values in it, in the order of the text.
    others    the names in the other sections, by section.
    entries   where each of these names gets its meaning, for messages; None if that is not in a file.
    places    where each name of the other sections stands, for messages.
    listed    the invariants and properties, including those that the record does not select.
    allows_deadlock  whether the user has switched that check off, rather than not selected it.
    environment, data_folders  those of the model's record (``ModelRecord``).
    """

    values: Mapping[str, Value] = field(default_factory=dict)
    replaced: Mapping[str, str] = field(default_factory=dict)
    cases: Mapping[str, tuple[tuple[tuple[Value, ...], Value], ...]] = field(default_factory=dict)
    names: tuple[str, ...] = ()
    others: Mapping[str, tuple[str, ...]] = field(default_factory=dict)
    entries: Mapping[str, Place | None] = field(default_factory=dict)
    places: Mapping[str, Place] = field(default_factory=dict)
    environment: Mapping[str, str] = field(default_factory=dict)
    data_folders: tuple[Path, ...] = ()
    listed: tuple[str, ...] = ()
    allows_deadlock: bool = False

    def named(self, *sections: str) -> tuple[str, ...]:
        """The names listed in these sections, such as ``invariants``."""
        return tuple(name for section in sections for name in self.others.get(section, ()))


def read_configuration(text: str, path: str) -> Configuration:
    """Read the text of a ``.cfg`` file.  Raises DiagnosticError if it has a syntax error."""
    return _Reader(text, path).read()


def read_constant(entry: str) -> Configuration:
    """Read ``N = 3`` or ``Op <- Other``, which does not come from a file.  Raises DiagnosticError."""
    problem = "expected one name with its value"
    try:
        read = read_configuration(f"CONSTANT {entry}", "")
        if len(read.entries) == 1 and not read.others and not read.cases:
            return replace(read, entries=dict.fromkeys(read.entries))
    except DiagnosticError as error:
        problem = str(error)
    hint = """write it as in a .cfg file: N=3, 'Node={a, b}', 'Mode="fast"' or 'Op<-Other'"""
    raise error_at("usage", f"cannot set {entry}: {problem}", hints=(hint,))


class _Token(NamedTuple):
    text: str
    start: int


class _Reader:
    def __init__(self, text: str, path: str) -> None:
        self._text = text
        self._path = path
        self._line_starts = find_line_starts(text)
        self._depth = 0
        self._tokens = [*self._scanned(), _Token("", len(text))]
        self._at = 0
        self._values: dict[str, Value] = {}
        self._replaced: dict[str, str] = {}
        self._cases: dict[str, list[tuple[tuple[Value, ...], Value]]] = {}
        self._others: dict[str, list[str]] = {}
        self._starts: dict[str, _Token] = {}
        self._places: dict[str, Place] = {}
        self._names: dict[str, None] = {}

    def _scanned(self) -> Iterator[_Token]:
        """Tokenise the text. An illegal character is an error here, whereas TLC silently stops reading."""
        at = 0
        while at < len(self._text):
            found = _TOKEN.match(self._text, at)
            if foreign := FOREIGN.search(self._text, at, found.end("token") if found else at + 1):
                raise refuse_foreign(self._path, self._text, foreign.start())
            if found is None:
                raise self._refuse(f"unexpected {self._text[at]}", _Token("", at))
            if found["token"]:
                yield _Token(found["token"], at)
            at = comment_end(self._text, at) if found["comment"] else found.end()
            if not at:
                raise self._refuse("unterminated comment", _Token("", found.start()))

    def _peek(self) -> str:
        return self._tokens[self._at].text

    def _next(self, *wanted: str) -> str:
        token = self._peek()
        if not token or (wanted and token not in wanted):
            raise self._refuse(f"expected {' or '.join(wanted) or 'more'}, found {token or 'the end'}")
        self._at += 1
        return token

    def _name(self) -> str:
        if not re.fullmatch(r"\w*[^\W\d]\w*", self._peek()):
            raise self._refuse(f"expected a name, found {self._peek() or 'the end'}")
        return self._next()

    def _listed_name(self) -> str:
        name = self._name()
        self._places.setdefault(name, self._place(self._tokens[self._at - 1]))
        return name

    def _refuse_keyword(self, token: _Token) -> DiagnosticError:
        message = f"expected a keyword such as CONSTANTS, found {token.text}"
        return self._refuse(message, token, *did_you_mean(token.text, KEYWORDS))

    def _refuse(self, message: str, token: _Token | None = None, *hints: str) -> DiagnosticError:
        """An error at the token; by default at the next one."""
        return error_at("configuration", message, self._place(token or self._tokens[self._at]), hints=hints)

    def _place(self, token: _Token) -> Place:
        line = bisect_right(self._line_starts, token.start)
        column = token.start - self._line_starts[line - 1] + 1
        return Place(self._path, line, column, line, column + max(len(token.text), 1))

    def read(self) -> Configuration:
        while keyword := self._peek():
            if keyword in _SINGLE_NAME_SECTIONS:
                self._single(_SINGLE_NAME_SECTIONS[self._next()], keyword)
            elif keyword in _LIST_SECTIONS:
                self._several(_LIST_SECTIONS[self._next()])
            else:
                raise self._refuse_keyword(self._tokens[self._at])
        for name, other in self._replaced.items():
            inside = name[: name.rfind("!") + 1]
            if inside + other in self._replaced:  # TLC refuses this, too
                raise self._refuse(f"{other} is a replacement, and is replaced itself", self._starts[name])
            self._values.pop(name, None)  # TLC applies replacements last
            self._cases.pop(name, None)
        return Configuration(
            self._values,
            self._replaced,
            cases={n: tuple(c) for n, c in self._cases.items()},
            names=tuple(self._names),
            places=self._places,
            others={s: tuple(names) for s, names in self._others.items()},
            entries={name: self._place(start) for name, start in self._starts.items()},
        )

    def _single(self, section: str, keyword: str) -> None:
        if section in self._others:
            raise self._refuse(f"{keyword} occurs twice", self._tokens[self._at - 1])
        name = self._next("TRUE", "FALSE") if section == "check_deadlock" else self._listed_name()
        self._others[section] = [name]

    def _several(self, section: str) -> None:
        found = self._others.setdefault(section, []) if section != "constants" else []
        while self._peek() and self._peek() not in KEYWORDS:
            if section == "constants":
                self._constant()
            else:
                found.append(self._listed_name())

    def _constant(self) -> None:
        start = self._tokens[self._at]
        name = self._next() if _OPERATOR.fullmatch(self._peek()) else self._name()
        if self._peek() not in ("=", "<-", "(") and did_you_mean(name, KEYWORDS):
            raise self._refuse_keyword(start)
        if self._peek() == "!":
            raise self._refuse("a definition of one INSTANCE cannot be replaced; write Op <- [Module]Other")
        arguments = self._bracketed(")") if self._peek() == "(" else ()
        given = self._next("=", "<-") == "=" if not arguments else bool(self._next("="))
        if self._peek() == "[":
            self._next()
            name = f"{self._name()}!{name}"
            self._next("]")
        self._starts[name] = start
        if arguments:
            self._cases.setdefault(name, []).append((arguments, self._value()))
        elif given:
            self._values[name] = self._value()
        else:
            self._replaced[name] = self._next() if _OPERATOR.fullmatch(self._peek()) else self._name()

    def _bracketed(self, closing: str, may_be_empty: bool = False) -> tuple[Value, ...]:
        if self._depth == MAX_DEPTH:
            raise self._refuse(
                f"this is nested more than {MAX_DEPTH} levels deep", None, "define it in the module"
            )
        self._depth += 1
        self._next()
        found = [] if may_be_empty and self._peek() == closing else [self._value()]
        while self._next(",", closing) == ",":
            found.append(self._value())
        self._depth -= 1
        return tuple(found)

    def _value(self) -> Value:
        """Read a value.  Like TLC, do not interpret backslashes in strings."""
        token = self._peek()
        if token == "{":
            return frozenset(self._bracketed("}", may_be_empty=True))
        if token.removeprefix("-").isdecimal():
            if len(token.removeprefix("-")) > MAX_DIGITS:
                raise self._refuse(f"this number has more than {MAX_DIGITS} digits")
            return int(self._next())
        if token.startswith('"'):
            self._names.setdefault(token[1:-1])
            return self._next()[1:-1]
        if token in ("TRUE", "FALSE"):
            return boolean(self._next() == "TRUE")
        if not re.fullmatch(r"\w+", token):
            raise self._refuse(f"expected a value, found {token or 'the end'}")
        self._names.setdefault(token)
        return Model(self._next())
