"""Read Apalache's type annotations.  Nothing checks that they are right.

Source: the Apalache manual, ADR-002 "Types and type annotations".
"""

import re
from collections import deque
from collections.abc import Mapping
from typing import Final, NamedTuple

from tlaverify.language.semantics.program import ModuleInfo
from tlaverify.language.syntax.blank import comment_end
from tlaverify.language.syntax.operators import RESERVED

_COMMENT_MARKS: Final = re.compile(r"\\\*|\(\*+|\*+\)|//.*|^\s*\*", re.MULTILINE)
_COMMENT: Final = re.compile(r"\(\*|\\\*(?!\)).*")
_BODY: Final = r'((?://.*|[^;"])*)'  # a semicolon or a quote in a // comment does not end the type
_ALIAS: Final = re.compile(rf'@typeAlias\s*(?::|\(\s*")(?:[\s\\*]|//.*\n)*(\w+)\s*={_BODY}')
_ANNOTATION: Final = re.compile(rf'@type\s*(?::|\(\s*"){_BODY}')
_NAME: Final = re.compile(r"\w+")
_TOKEN: Final = re.compile(r"\$?\w+|->|=>|<<|>>|\S")
_CLOSING: Final = {"(": ")", "<<": ">>", "{": "}", "[": "]"}


class AnnotatedType(NamedTuple):
    """``kind`` is a name such as Int or Set, or else ->, =>, <<, { or | for a variant."""

    kind: str
    parts: tuple[AnnotatedType, ...] = ()
    labels: tuple[str, ...] = ()

    def __str__(self) -> str:
        """In Apalache's syntax, without aliases."""
        parts, labels = [*map(str, self.parts)], self.labels
        match self.kind:
            case "|":
                return " | ".join(f"{label}({part})" for label, part in zip(labels, parts, strict=True))
            case "{":
                fields = (f"{label}: {part}" for label, part in zip(labels, parts, strict=True))
                return f"{{ {', '.join(fields)} }}"
            case "<<":
                return f"<<{', '.join(parts)}>>"
            case "->":
                pairs = zip(self.parts, parts, strict=True)
                return " -> ".join(f"({text})" if own.kind in ("->", "|") else text for own, text in pairs)
        return f"{self.kind}({', '.join(parts)})" if parts else self.kind


class Annotations:
    """The annotations in a module, and in those that it extends or instantiates.

    types  by the name of the constant, variable or definition.  Those that cannot be read are left out.
    """

    def __init__(self, main: ModuleInfo) -> None:
        modules = [module for module in (*main.imported, main) if not module.library]
        # The last annotation of a name counts, and an instantiated module has variables of its own.
        modules.sort(key=lambda module: module is main or module.name in main.all_extends)
        texts = [module.source.text for module in modules if "@type" in module.source.text]
        aliases = _find_aliases(texts)
        own_texts = [m.source.text for m in modules if m is main or m.name in main.all_extends]
        self._variables: Final = {variable.name for variable in main.variables}
        # These must not take the type of a namesake: their own is missing, or cannot be read.
        self._untyped: Final = set(self._variables)
        unreadable = set[str]()
        self.types: Final[dict[str, AnnotatedType]] = {}
        self._all: Final[list[tuple[str, AnnotatedType]]] = []
        self._texts: Final = list({module.path: module.source.text for module in modules}.values())
        for text in dict.fromkeys(texts):
            code = _blank_comments(text)
            for found in _ANNOTATION.finditer(text):
                names = (name[0] for name in _NAME.finditer(code, found.end()) if name[0] not in RESERVED)
                annotated = next(names, "")
                try:
                    self._all.append((annotated, _TypeParser(found[1], aliases).read_whole()))
                except IndexError, RecursionError:
                    unreadable.add(annotated)
                if text in own_texts:
                    self._untyped.discard(annotated)
        self._untyped.update(unreadable)
        self.types.update(self._all)

    def find_unambiguous(self, name: str) -> AnnotatedType | None:
        """The type of a name, if all its definitions are annotated alike."""
        if name in self._untyped:
            return None
        found = [type_ for own, type_ in self._all if own == name]
        head = re.compile(rf"\b{re.escape(name)}\s*(?:\([^=]*?\)\s*)?==")
        defined = sum(len(head.findall(_blank_comments(text))) for text in self._texts)
        defined += name in self._variables
        return found[0] if len(set(found)) == 1 and len(found) >= defined else None


def _blank_comments(text: str) -> str:
    """The text with spaces in place of its comments, which may be nested."""
    pieces, at = list[str](), 0
    while found := _COMMENT.search(text, at):
        start, end = found.span()
        if found[0] == "(*":
            end = comment_end(text, start) or len(text)
        pieces += (text[at:start], " " * (end - start))
        at = end
    return "".join(pieces) + text[at:]


def _find_aliases(texts: list[str]) -> dict[str, str]:
    """The text of each alias.  It is empty, and so no type, if two definitions differ."""
    aliases: dict[str, str] = {}
    for text in texts:
        for name, body in _ALIAS.findall(text):
            if _tokenize(aliases.setdefault(name, body)) != _tokenize(body):
                aliases[name] = ""
    return aliases


def _tokenize(text: str) -> list[str]:
    return _TOKEN.findall(_COMMENT_MARKS.sub(" ", text))


class _TypeParser:
    """Raises IndexError for a text that is no type, and RecursionError for an alias that uses itself."""

    def __init__(self, text: str, aliases: Mapping[str, str]) -> None:
        self._tokens: Final = deque([*_tokenize(text), ";"])
        self._aliases: Final = aliases

    def read_whole(self) -> AnnotatedType:
        type_ = self.read_type()
        if self._tokens[0] != ";":
            raise IndexError(self._tokens[0])
        return type_

    def read_type(self) -> AnnotatedType:
        left = self._read_operand()
        while self._tokens[0] == "|":
            self._tokens.popleft()
            other = self._read_operand()
            # An open variant, such as A(Int) | r, has tags that are not listed: Gen would miss them.
            if left.kind != "|" or other.kind != "|":
                raise IndexError("|")
            left = AnnotatedType("|", left.parts + other.parts, left.labels + other.labels)
        if self._tokens[0] not in ("->", "=>"):
            return left
        operator, right = self._tokens.popleft(), self.read_type()
        return right if left == AnnotatedType("=>") else AnnotatedType(operator, (left, right))

    def _read_operand(self) -> AnnotatedType:
        token = self._tokens.popleft()
        if token in _CLOSING:
            return self._read_list(token)
        if self._tokens[0] == "(":
            inner = (self._read_operand(),)
            return (
                AnnotatedType(token, inner)
                if token in ("Set", "Seq")
                else AnnotatedType("|", inner, (token,))
            )
        if (alias := self._aliases.get(token.removeprefix("$"))) is not None:
            return _TypeParser(alias, self._aliases).read_whole()
        if not token.isidentifier() or token in ("Set", "Seq"):
            raise IndexError(token)
        return AnnotatedType(token)

    def _read_list(self, opening: str) -> AnnotatedType:
        parts, labels = list[AnnotatedType](), list[str]()
        while self._tokens[0] != _CLOSING[opening] or not (parts or opening == "("):
            if opening in "{[":
                labels.append(self._tokens.popleft())
                self._tokens.popleft()  # the colon
            parts.append(self.read_type())
            if self._tokens[0] == ",":
                self._tokens.popleft()
        self._tokens.popleft()
        if opening == "(":  # a group, or the parameters of an operator
            return parts[0] if len(parts) == 1 else AnnotatedType("=>", tuple(parts))
        return AnnotatedType("{" if labels else "<<", tuple(parts), tuple(labels))
