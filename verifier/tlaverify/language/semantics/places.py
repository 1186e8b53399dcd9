"""Find the place of a part of a definition.  Terms have no places, so the text is elaborated again."""

from collections.abc import Iterable, Iterator, Mapping

from tlaverify.kernel.binders import lambda_, release
from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.kernel.sequent import Place
from tlaverify.kernel.term import Symbol, Term
from tlaverify.language.semantics.expressions import Elaborator
from tlaverify.language.semantics.scope import Defined, Entry, FactEntry, InstanceEntry, Scope, Text
from tlaverify.language.semantics.translations import place_in_algorithm
from tlaverify.language.syntax import ast


class _Recorder(Elaborator):
    """Records the place of each term that it creates; for equal terms, the first place."""

    def __init__(self, scope: Scope) -> None:
        super().__init__(scope)
        self.places: dict[Term, Place] = {}

    def expression(self, node: ast.Expr, scope: Scope) -> Term:
        term = super().expression(node, scope)
        self.places.setdefault(term, scope.place(node.span))
        return term


class Places:
    """The places of the parts of a module's definitions, computed when needed."""

    def __init__(self, scope: Scope) -> None:
        self._scope = scope
        self._texts: dict[Symbol, Text] | None = None
        self._found: dict[Symbol, Mapping[Term, Place]] = {}

    def of(self, part: Term | None, symbol: Symbol) -> Place | None:
        """The place of ``part`` in the definition of ``symbol``.

        If ``part`` is None or not found, this is the place of the whole definition.  It is None if the symbol
        has no definition.
        """
        definition = self._scope.definitions.get(symbol)
        if part is None:
            return None if definition is None else definition.place
        if symbol not in self._found:
            self._found[symbol] = self._parts(symbol)
        return self._found[symbol].get(_key(part)) or (None if definition is None else definition.place)

    def origin(self, part: Term | None, symbol: Symbol) -> Place | None:
        """Like ``of``, but a part of a PlusCal translation gets its place in the algorithm."""
        place = self.of(part, symbol)
        text = (self._texts or {}).get(symbol)
        return place_in_algorithm(place, text.scope.source) if place and text else place

    def _parts(self, symbol: Symbol) -> Mapping[Term, Place]:
        if self._texts is None:
            self._texts = dict(_texts(self._scope.names.values()))
        text = self._texts.get(symbol)
        if text is None:
            return {}
        scope = text.body_scope
        recorder = _Recorder(scope)
        try:
            recorder.body(text.body, scope)
        # without places of parts, the caller uses the place of the definition
        except DiagnosticError:
            return {}
        transform = text.transform or (lambda term: term)
        return {_key(transform(term)): place for term, place in reversed(recorder.places.items())}


def _key(part: Term) -> Term:
    """The part, closed over its free variables.  Each elaboration of a text makes other variables."""
    return lambda_(*release(part)) if part.free else part


def _texts(entries: Iterable[Entry]) -> Iterator[tuple[Symbol, Text]]:
    for entry in entries:
        if isinstance(entry, InstanceEntry):
            yield from _texts(entry.members.values())
        elif isinstance(entry, Defined) and entry.text is not None:
            yield entry.definition.symbol, entry.text
        elif isinstance(entry, FactEntry) and entry.symbol is not None and entry.text is not None:
            yield entry.symbol, entry.text
