"""Parse a PlusCal algorithm, in the syntax with ``begin`` and ``end`` or in the one with braces."""

import re
from collections.abc import Callable
from typing import Final

from tlaverify.language.syntax.ast import NOWHERE, Span
from tlaverify.language.syntax.pluscal.expressions import Expression, expression, expression_of
from tlaverify.language.syntax.pluscal.tokens import Token, tokens
from tlaverify.language.syntax.pluscal.tree import Algorithm, Block, Declaration, Macro, Statement, Unit

_KEYWORDS: Final = frozenset({
    "if", "either", "while", "with", "call", "return", "goto", "print", "assert", "skip",
    "end", "else", "elsif", "or",
})  # fmt: skip
_ENDS_EXPRESSION: Final = _KEYWORDS | {
    ";", ":=", "≔", "||", "‖", "do", "then", "begin", "variable", "variables", "define", "procedure",
    "process", "fair",
}  # fmt: skip
_NEEDS_NO_SEMICOLON: Final = frozenset({
    "end", "begin", "else", "elsif", "or", "do", "macro", "procedure", "process", "fair", "define", "}", "{",
})  # fmt: skip
_NO_LABEL: Final = _KEYWORDS | {"when", "await"}
_END_OF_VARIABLES: Final = frozenset({"begin", "{", "procedure", "process", "fair", "define", "macro"})
LEFT: Final = frozenset({"(", "[", "{", "<<", "⟨"})
RIGHT: Final = frozenset({")", "]", "}", ">>", "⟩", ">>_", "]_", "⟩_"})
_QUANTIFIERS: Final = frozenset({"\\A", "\\E", "∀", "∃"})


class NotPlusCal(Exception):
    """The algorithm has a mistake at ``span``."""

    def __init__(self, message: str, span: Span = NOWHERE, *hints: str) -> None:
        super().__init__(message)
        self.span, self.hints = span, hints


def parse(text: str) -> Algorithm:
    """Parse the text after the word ``algorithm``.  Macro calls are not expanded.

    Raises NotPlusCal.
    """
    return _Parser(tokens(text)).algorithm()


class _Parser:
    def __init__(self, found: list[Token]) -> None:
        self._tokens = found
        self._at = 0
        self._algorithm = Algorithm(self._take(), expression([]))
        self._braces = self._skip("{")
        # It gets the calls and the labels with + or -.  The main body counts as part of the last procedure.
        self._unit = Unit("")

    def _next(self, ahead: int = 0) -> str:
        at = self._at + ahead
        return self._tokens[at].text if at < len(self._tokens) else ""

    def _take(self) -> str:
        if self._at >= len(self._tokens):
            raise self._error("unterminated algorithm")
        self._at += 1
        return self._tokens[self._at - 1].text

    def _error(self, message: str) -> NotPlusCal:
        """An error at the last token that was read."""
        return NotPlusCal(message, self._origin(-1))

    def _origin(self, ahead: int = 0) -> Span:
        return self._tokens[min(self._at + ahead, len(self._tokens) - 1)].origin if self._tokens else NOWHERE

    def _name(self) -> str:
        name = self._take()
        if not re.fullmatch(r"\w*[^\W\d]\w*", name):
            raise self._error(f"expected a name, found {name}")
        return name

    def _expect(self, *texts: str) -> None:
        for text in texts:
            if text == ";" and self._next() in _NEEDS_NO_SEMICOLON:
                continue
            if (found := self._take()) != text:
                if text == ";" and found in (":=", "≔"):
                    raise self._error("a ; is missing before this assignment")
                raise self._error(f"expected {text}, found {found}")

    def _skip(self, text: str) -> bool:
        """Skip the next token if it is ``text``.  Returns whether it was."""
        found = self._next() == text
        self._at += found
        return found

    def _delimit(self, braces: str = "", words: str = "") -> None:
        """Expect the tokens that the syntax with braces, or else the one with words, has at this point."""
        self._expect(*(braces if self._braces else words).split())

    def _begin(self) -> None:
        self._delimit("{", "begin")

    def _end(self, what: str) -> None:
        self._delimit("}", f"end {what}")

    def _expression(self, *, empty: bool = False) -> Expression:
        begin, depth, bound, before = self._at, 0, False, ""
        while self._at < len(self._tokens):
            text = self._next()
            ends = text in _ENDS_EXPRESSION and not (text.isalpha() and before in (".", "[", ","))
            if ends or (not depth and (text in (")", "}") or (text == "," and not bound))):
                break
            depth += (text in LEFT) - (text in RIGHT)
            if not depth:
                bound = (bound or text in _QUANTIFIERS) and text != ":"
            before = text
            self._at += 1
        if depth or (begin == self._at and not empty):
            raise self._error("an expression is missing or incomplete")
        return expression(self._tokens[begin : self._at])

    def algorithm(self) -> Algorithm:
        found = self._algorithm
        if self._next().startswith("variable"):
            found.variables = self._variables()
        if self._skip("define"):
            self._delimit(braces="{")
            found.definitions = self._expression(empty=True)
            self._end("define")
            self._expect(";")
        while self._skip("macro"):
            if (macro := self._name()) in found.macros:
                raise self._error(f"there are two macros called {macro}")
            found.macros[macro] = self._macro()
        while self._skip("procedure"):
            found.procedures.append(self._procedure())
        while self._next() in ("fair", "process") and "process" in map(self._next, range(3)):
            found.processes.append(self._process())
        if not found.processes:
            found.fair = self._skip("fair")
            if found.fair:
                self._skip("+")
            self._begin()
            found.body = self._statements()
            self._delimit(braces="}")
        self._end("algorithm")
        return found

    def _variables(self) -> list[Declaration]:
        """``variables x = 1, y \\in S;``; empty if the body begins."""
        if self._next() in ("begin", "{"):
            return []
        if self._take() not in ("variable", "variables"):
            raise self._error("a declaration is missing")
        found = []
        while self._next() not in _END_OF_VARIABLES:
            found.append(self._declaration())
            if not self._skip(","):
                self._expect(";")
        return found

    def _declaration(self) -> Declaration:
        origin, name = self._origin(), self._name()
        if self._next() in ("=", "\\in", "∈"):
            return Declaration(name, self._sign(), self._expression(), origin)
        self._algorithm.has_defaults = True
        return Declaration(name, "=", expression_of("defaultInitValue"), origin)

    def _sign(self) -> str:
        sign = self._take()
        if sign not in ("=", "\\in", "∈"):
            raise self._error("= or \\in is missing")
        return "=" if sign == "=" else "\\in"

    def _macro(self) -> Macro:
        parameters = self._parenthesised(self._take)
        self._begin()
        macro = Macro(parameters, self._statements())
        self._end("macro")
        self._skip(";")
        return macro

    def _procedure(self) -> Unit:
        origin, name = self._origin(), self._name()
        return self._complete(Unit(name, self._parenthesised(self._declaration), origin=origin), "procedure")

    def _process(self) -> Unit:
        fair = ""
        if self._skip("fair"):
            fair = "sf" if self._skip("+") else "wf"
        self._delimit("process (", "process")
        origin, name = self._origin(), self._name()
        identity = (self._sign(), self._expression())
        self._delimit(braces=")")
        return self._complete(Unit(name, identity=identity, fair=fair, origin=origin), "process")

    def _complete(self, unit: Unit, what: str) -> Unit:
        """Read the variables and the body of the unit."""
        self._unit = unit
        unit.variables = self._variables()
        self._begin()
        unit.body = self._statements()
        self._end(what)
        self._skip(";")
        return unit

    def _statements(self) -> Block:
        """The statements up to the end of the enclosing block."""
        found: Block = []
        ends = ("}",) if self._braces else ("end", "else", "elsif", "or")
        while self._next() not in ends:
            found += self._labelled()
        if self._braces and not found:
            raise self._error("a statement is missing")
        return found

    def _block(self) -> Block:
        """The block after ``then``, ``do`` and similar words."""
        return self._labelled() if self._braces else self._statements()

    def _labelled(self) -> Block:
        """A statement with an optional label, or several statements in braces."""
        label_origin, label = self._origin(), self._label()
        origin = self._origin()
        if self._braces and self._skip("{"):
            found = self._statements()
            self._expect("}", ";")
        else:
            found = [self._statement()]
            found[0].origin = origin
        if label:
            if found[0].label:
                raise self._error("a statement has two labels")
            found[0].label, found[0].label_origin = label, label_origin
        return found

    def _label(self) -> str:
        if self._next() in _NO_LABEL or self._next(1) != ":":
            return ""
        if (label := self._name()) in ("Done", "Error"):
            raise self._error(f"the label {label} is reserved")
        self._expect(":")
        if self._skip("+"):
            self._unit.plus.append(label)
            self._algorithm.jumps = True
        elif self._skip("-"):
            self._unit.minus.append(label)
            self._algorithm.jumps = True
        return label

    def _statement(self) -> Statement:
        match self._take():
            case "if" | "either" | "while" as kind:
                found = self._compound(kind)
                self._delimit(words=f"end {kind} ;")
                return found
            case "with":
                self._delimit(braces="(")
                return self._with()
            case "call":
                return self._call()
            case "when" | "await" | "print" | "assert" as kind:
                found = Statement("when" if kind == "await" else kind, values=[self._expression()])
            case "skip" | "return" as kind:
                found = Statement(kind)
            case "goto":
                self._algorithm.jumps = True
                found = Statement("goto", [self._take().strip('"')])
            case name if self._next() == "(":
                found = Statement("macro", [name], self._parenthesised(self._expression))
            case _:
                self._at -= 1
                found = self._assignment()
        self._expect(";")
        return found

    def _assignment(self) -> Statement:
        found = Statement("assignment")
        while True:
            origin = self._origin()
            found.names.append(self._name())
            found.values.append(self._expression(empty=True))
            if self._take() not in (":=", "≔"):
                raise NotPlusCal("this is no statement", origin, "an assignment is written x := e")
            found.values.append(self._expression())
            if not (self._skip("||") or self._skip("‖")):
                return found

    def _parenthesised[T](self, read: Callable[[], T]) -> list[T]:
        self._expect("(")
        found: list[T] = []
        while not self._skip(")"):
            if found:
                self._expect(",")
            found.append(read())
        return found

    def _call(self) -> Statement:
        name = self._take()
        found = Statement("call", [name], self._parenthesised(self._expression))
        self._expect(";")
        if name not in self._unit.called:
            self._unit.called.append(name)
        if self._skip("return"):
            found.kind = "callReturn"
            self._expect(";")
        elif self._skip("goto"):
            found.kind, found.names = "callGoto", [name, self._take().strip('"')]
            self._algorithm.jumps = True
            self._expect(";")
        return found

    def _test(self, word: str) -> Expression:
        """A condition before the word; in the syntax with braces, it is in parentheses instead."""
        self._delimit(braces="(")
        found = self._expression()
        self._delimit(")", word)
        return found

    def _compound(self, kind: str) -> Statement:
        """An ``if``, ``either`` or ``while``, after its first word and without its ``end``."""
        if kind == "while":
            return Statement(kind, values=[self._test("do")], blocks=[self._block()])
        if kind == "either":
            found = Statement(kind, blocks=[self._block()])
            while self._skip("or"):
                found.blocks.append(self._block())
            return found
        test = self._test("then")
        then, otherwise = self._block(), list[Statement]()
        if self._skip("else"):
            otherwise = self._block()
        elif not self._braces and self._skip("elsif"):
            otherwise = [self._compound(kind)]
        return Statement(kind, values=[test], blocks=[then, otherwise])

    def _with(self) -> Statement:
        """``with x \\in S, y = 1 do ...`` becomes a ``with`` for x that contains one for y."""
        found = Statement("with", [self._take(), self._sign()], [self._expression()])
        if not (self._braces and self._next() == ")") and not self._skip(","):
            self._expect(";")
        if self._skip(")" if self._braces else "do"):
            found.blocks.append(self._block())
            self._delimit(words="end with ;")
        else:
            found.blocks.append([self._with()])
        return found
