"""Digests of statements.  Two texts have the same digest if and only if they are equal up to renaming.

A digest covers the statement and all definitions that it uses, directly or not.  It does not depend on
comments, layout, line numbers, or the place of the statement in the module.  Nor does it depend on the names
of defined operators, bound variables, and the NEW symbols of an ASSUME, or on the position in the message
of an Assert.
"""

import hashlib
import json
import re
from collections.abc import Callable, Iterable
from itertools import zip_longest
from typing import Final

from tlaverify.kernel.sequent import Definition, New, Obligation, Sequent
from tlaverify.kernel.term import Apply, Bind, Decimal, Kind, Lambda, Let, Num, Str, Symbol, Term

DIGITS: Final = 24
"""The number of hexadecimal digits of a digest (96 bits of a sha256)."""

_ASSERT: Final = re.compile(r"(.*/)?TLC (\w+!)*Assert")  # also a copy that an INSTANCE has made
_POSITION: Final = re.compile(r" at line \d+, column \d+")

_Lookup = Callable[[Symbol], Definition | None]
_Levels = dict[Symbol, int]


def statement_digest(statement: Term | Sequent, lookup: _Lookup) -> str:
    """The digest of a theorem or assumption; ``lookup`` returns the definitions."""
    writer = _Writer(lookup)
    writer.statement(statement, {})
    return writer.digest()


def exact_digest(statement: Term | Sequent, lookup: _Lookup) -> str:
    """Like ``statement_digest``, for a verdict to rest on: it has all 256 bits, and ignores no string."""
    writer = _Writer(lookup, exact=True)
    writer.statement(statement, {})
    return writer.digest()


def obligation_digest(obligation: Obligation) -> str:
    """The digest of an obligation's usable facts, its goal, and the definitions that may be expanded.

    Definitions that must not be expanded are represented by their names.
    """
    writer = _Writer(lambda s: obligation.definitions.get(s) if s in obligation.visible else None)
    for hypothesis in obligation.hypotheses:
        writer.statement(hypothesis.statement, {})
    writer.put("|-")
    writer.term(obligation.goal, {})
    writer.put("omitted" if obligation.omitted else "")
    return writer.digest()


def definition_digest(definition: Definition) -> str:
    """The digest of a definition's own text.  Other definitions in it are represented by their names."""
    writer = _Writer(lambda _: None)
    writer.definition(definition)
    return writer.digest()


def reached(statement: Term | Sequent, lookup: _Lookup) -> tuple[Symbol, ...]:
    """The symbols of all definitions that the statement uses, directly or not."""
    writer = _Writer(lookup)
    writer.statement(statement, {})
    writer.digest()  # this visits the definitions
    return tuple(writer.defined)


class _Writer:
    """Writes terms in a canonical form, followed by their definitions in the order of first use.

    defined   the defined symbols found so far, with their numbers.
    """

    def __init__(self, lookup: _Lookup, *, exact: bool = False) -> None:
        self._exact: Final = exact
        self._lookup: Final = lookup
        self._out: Final[list[str]] = []
        self.defined: Final[dict[Symbol, int]] = {}
        self._words: Final[dict[Symbol, str]] = {}
        self._queue: Final[list[Definition]] = []
        self._named: Final[dict[tuple[str, str], list[str]]] = {}

    def put(self, text: str) -> None:
        """Add a word.  Words are written so that their boundaries are unambiguous."""
        self._out.append(text)  # ``digest`` joins them as JSON

    def digest(self) -> str:
        """The digest of the written text, with all definitions that it uses."""
        while self._queue:
            self.definition(self._queue.pop(0))
        text = json.dumps(self._out, ensure_ascii=True)
        return hashlib.sha256(text.encode()).hexdigest()[: None if self._exact else DIGITS]

    def statement(self, statement: Term | Sequent, levels: _Levels) -> None:
        """Write a formula or an ASSUME/PROVE, with an end mark."""
        if isinstance(statement, Term):
            self.term(statement, levels)
            return
        self.put("[box" if statement.boxed else "[")
        for element, following in zip_longest(statement.context, statement.context[1:]):
            if isinstance(element, New):
                symbol = element.symbol
                self.put(f"new {symbol.kind.value} {symbol.arity} {int(symbol.level)}")
                if element.domain is not None:
                    self.term(element.domain, levels)
                elif isinstance(following, Term):  # or ``NEW x, S`` would read like ``NEW x \in S``
                    self.put("no domain")
                levels = _more(levels, (symbol,))
            else:
                self.statement(element, levels)
        self.put("prove")
        self.term(statement.goal, levels)
        self.put("]")

    def definition(self, definition: Definition) -> None:
        """Write a definition's parameters and body, but not its name."""
        self.put(f"== {int(definition.recursive)}")
        self._lambda(definition.params, definition.body, {})

    def term(self, term: Term, levels: _Levels) -> None:
        """Write a term in prefix form.  Each node contains its number of arguments."""
        match term:
            case Apply():
                self.put(f"{self._symbol(term.op, levels)} ({len(term.args)}")
                for argument in term.args if self._exact else _without_position(term):
                    self.term(argument, levels)
            case Num():
                self.put(f"# {term.value}")
            case Str():
                self.put(f"s {term.value}")
            case Decimal():
                self.put(f"d {term.text}")
            case Lambda():
                self._lambda(term.params, term.body, levels)
            case Bind():
                self.put(f"bind {term.binder.value} {len(term.bounds)}")
                for bound in term.bounds:
                    self.put(f"arity {bound.symbol.arity}, domain {int(bound.domain is not None)}")
                    if bound.domain is not None:
                        self.term(bound.domain, levels)
                self.term(term.body, _more(levels, (b.symbol for b in term.bounds)))
            case Let():
                self.put(f"let {len(term.defs)}")
                for local in term.defs:
                    self.put(f"recursive {int(local.recursive)}")
                    inner = _more(levels, (local.symbol,))
                    self._lambda(local.params, local.body, inner if local.recursive else levels)
                    levels = inner
                self.term(term.body, levels)
            case _:
                raise TypeError(type(term).__name__)

    def _lambda(self, params: tuple[Symbol, ...], body: Term, levels: _Levels) -> None:
        self.put("\\ " + " ".join(str(p.arity) for p in params))
        self.term(body, _more(levels, params))

    def _symbol(self, symbol: Symbol, levels: _Levels) -> str:
        if symbol.kind is Kind.BUILTIN:
            return f"b {symbol.name}"
        if symbol in levels:
            return f"v {levels[symbol]}"
        word = self._words.get(symbol)
        if word is None:
            word = self._words[symbol] = self._word_for(symbol)
        return word

    def _word_for(self, symbol: Symbol) -> str:
        """The word for a symbol that the statement does not bind."""
        if symbol.kind is Kind.DEFINED:
            number = self.defined.get(symbol)
            if number is None:
                definition = self._lookup(symbol)
                if self._exact and definition is not None and definition.symbol != symbol:
                    return self._word_for(definition.symbol)  # a copy counts as its original
                if definition is not None:
                    number = self.defined[symbol] = len(self.defined)
                    self._queue.append(definition)
            if number is not None:
                return f"= {number}"
        # Symbols with the same name and kind, but from different places, are distinguished by their order.
        scopes = self._named.setdefault((symbol.kind.value, symbol.name), [])
        if symbol.scope not in scopes:
            scopes.append(symbol.scope)
        return f"{symbol.kind.value} {int(symbol.level)} {scopes.index(symbol.scope)} {symbol.name}"


def _without_position(call: Apply) -> tuple[Term, ...]:
    """The arguments, without the line and column that PlusCal writes into the message of an Assert."""
    message = call.args[-1] if call.args else None
    if not isinstance(message, Str) or not _ASSERT.fullmatch(f"{call.op.scope} {call.op.name}"):
        return call.args
    return (*call.args[:-1], Str(_POSITION.sub("", message.value)))


def _more(levels: _Levels, symbols: Iterable[Symbol]) -> _Levels:
    """Add bound symbols.  Each gets a number that no symbol in scope has."""
    first = max(levels.values(), default=-1) + 1
    return {**levels, **{symbol: level for level, symbol in enumerate(symbols, first)}}
