"""Turn Apalache's type annotations into sets.  They are guesses, which a check must confirm.

Source: the Apalache manual, ADR-002 "Types and type annotations".
"""

from __future__ import annotations

import re
from collections import deque
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from functools import partial, reduce
from itertools import zip_longest
from typing import Final, NamedTuple

from tlaverify.kernel.mentions import reached, variables_in
from tlaverify.kernel.rewrite import children
from tlaverify.kernel.term import Bind, Binder, Num, Str, Term, builtin, is_builtin, is_builtin_of, ref
from tlaverify.language.semantics.program import Program
from tlaverify.language.syntax.operators import RESERVED
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.models.systems.unfold import unfold_head

_COMMENT_MARKS: Final = re.compile(r"\\\*|\(\*+|\*+\)|//.*|^\s*\*", re.MULTILINE)
_COMMENT: Final = re.compile(r"\\\*[^\n]*|\(\*.*?\*\)", re.DOTALL)
_ALIAS: Final = re.compile(r'@typeAlias\s*(?::|\(\s*")\s*(\w+)\s*=([^;"]*)')
_ANNOTATION: Final = re.compile(r'@type\s*(?::|\(\s*")([^;"]*)')
_NAME: Final = re.compile(r"\w+")
_TOKEN: Final = re.compile(r"\$?\w+|->|=>|<<|>>|\S")
_CLOSING: Final = {"(": ")", "<<": ">>", "{": "}", "[": "]"}


class AnnotatedType(NamedTuple):
    """``kind`` is a name such as Int or Set, or else ->, =>, <<, { or | for a variant."""

    kind: str
    parts: tuple[AnnotatedType, ...] = ()
    labels: tuple[str, ...] = ()


class TypeAnnotations:
    """The annotations in a program.

    types  by the name of the constant, variable or definition.  Those that cannot be read are left out.
    """

    def __init__(self, program: Program, system: TransitionSystem) -> None:
        self._system: Final = system
        modules = [module for module in (*program.modules.values(), program.main) if not module.library]
        texts = [module.source.text for module in modules if "@type" in module.source.text]
        aliases = {name: text for whole in texts for name, text in _ALIAS.findall(whole)}
        self.types: Final[dict[str, AnnotatedType]] = {}
        self._all: Final[list[tuple[str, AnnotatedType]]] = []
        self._texts: Final = list({module.path: module.source.text for module in modules}.values())
        for text in dict.fromkeys(texts):
            code = _COMMENT.sub(lambda comment: " " * len(comment[0]), text)
            for found in _ANNOTATION.finditer(text):
                names = (name[0] for name in _NAME.finditer(code, found.end()) if name[0] not in RESERVED)
                with suppress(IndexError, RecursionError):
                    self._all.append((next(names, ""), _TypeParser(found[1], aliases).read_type()))
        self.types.update(self._all)

    def find_unambiguous(self, name: str) -> AnnotatedType | None:
        """The type of a name, if all its definitions are annotated alike."""
        found = [type_ for own, type_ in self._all if own == name]
        head = re.compile(rf"\b{re.escape(name)}\s*(?:\([^=]*?\)\s*)?==")
        defined = sum(len(head.findall(_COMMENT.sub(" ", text))) for text in self._texts)
        return found[0] if len(set(found)) == 1 and len(found) >= defined else None

    def make_set(self, type_: AnnotatedType, example: Term | None = None) -> Term | None:
        """The values of a type; None if the domain of a function is unknown.

        example  a value of the type, or a set of such values, which shows the domains of its functions.
        """
        example = example and unfold_head(example, self._system.own)
        if type_.kind == "->":
            return self._make_functions(type_, example)
        fields = (
            dict(zip(example.args[::2], example.args[1::2], strict=True))
            if is_builtin_of(example, ("REC", "RECSET"))
            else {}
        )
        examples = [fields.get(Str(label)) for label in type_.labels]
        parts = [
            made for part, own in zip_longest(type_.parts, examples) if (made := self.make_set(part, own))
        ]
        if len(parts) < len(type_.parts) or type_.kind == "=>":
            return None
        labelled = list(zip(map(Str, type_.labels), parts, strict=False))
        if type_.kind == "{":
            return builtin("RECSET", *(term for pair in labelled for term in pair))
        if type_.kind == "|":
            return _unite([builtin("RECSET", *pair) for pair in labelled])
        if type_.kind == "<<":
            return (
                builtin("\\X", *parts) if len(parts) > 1 else builtin("[->]", builtin("{}", Num(1)), *parts)
            )
        operator = {"Int": "Int", "Bool": "BOOLEAN", "Set": "SUBSET", "Seq": "Seq"}.get(type_.kind)
        return builtin(operator, *parts) if operator else self._make_names(type_)

    def _make_functions(self, type_: AnnotatedType, example: Term | None) -> Term | None:
        domain, inner = None, None
        if is_builtin(example, "[->]"):
            domain, inner = example.args
        elif isinstance(example, Bind) and example.binder is Binder.FUNCTION:
            domains = [bound.domain for bound in example.bounds if bound.domain is not None]
            domain, inner = domains[0] if len(domains) == 1 else builtin("\\X", *domains), example.body
        elif type_.parts[0].kind.isupper():
            domain = self._make_names(type_.parts[0])
        if domain is None or domain.free or variables_in(domain, self._system.own):
            return None
        values = self.make_set(type_.parts[1], inner)
        return values and builtin("[->]", domain, values)

    def _make_names(self, type_: AnnotatedType) -> Term | None:
        """Str or an uninterpreted type: its constants, and the literals in the specification."""
        constants = [(ref(c), self.types.get(c.name)) for c in self._system.constants if not c.arity]
        sets: list[Term] = [term for term, own in constants if own == AnnotatedType("Set", (type_,))]
        single: list[Term] = [term for term, own in constants if own == type_]
        single += (
            s for s in list_strings(self._system) if (s.value.partition("_OF_")[2] or "Str") == type_.kind
        )
        return _unite([*sets, builtin("{}", *single)] if single else sets)


def list_strings(system: TransitionSystem) -> list[Str]:
    """The strings that the specification can put into a state, without the names of fields."""

    def walk(term: Term) -> Iterator[Str]:
        parts = list(children(term))
        if isinstance(term, Str):
            yield term
        elif is_builtin_of(term, ("REC", "RECSET")):
            parts = parts[1::2]
        elif is_builtin(term, "APPLY"):
            parts = parts[:1]
        for part in parts:
            yield from walk(part)

    return [
        *dict.fromkeys(
            s for text in reached([system.init, system.next], system.definitions) for s in walk(text)
        )
    ]


def _unite(sets: Sequence[Term]) -> Term | None:
    return reduce(partial(builtin, "\\cup"), sets) if sets else None


class _TypeParser:
    """Raises IndexError for a text that is no type, and RecursionError for an alias that uses itself."""

    def __init__(self, text: str, aliases: Mapping[str, str]) -> None:
        self._tokens: Final = deque([*_TOKEN.findall(_COMMENT_MARKS.sub(" ", text)), ";"])
        self._aliases: Final = aliases

    def read_type(self) -> AnnotatedType:
        left = self._read_operand()
        if self._tokens[0] not in ("->", "=>", "|"):
            return left
        operator, right = self._tokens.popleft(), self.read_type()
        if operator == "|":
            return AnnotatedType("|", left.parts + right.parts, left.labels + right.labels)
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
            return _TypeParser(alias, self._aliases).read_type()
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
