"""How obligations are sent to the workers: each worker gets each definition only once.

An obligation refers to all definitions in scope, often hundreds, and so do its neighbours.  A scope consists
of layers (``semantics.table``), and shares most of them with earlier scopes.  ``Sender`` remembers what each
worker has received.  A message contains the definitions that are new to the worker, the numbers of the
definitions in each new layer, and the numbers of the layers.  So its size does not depend on the number of
definitions in scope.  Of the ``unused`` facts, which serve for hints only, just the assumptions of modules
and of enclosing steps are sent: a counterexample must satisfy them, or name those that it violates.
"""

from __future__ import annotations

import pickle
from collections import OrderedDict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Final

from tlaverify.kernel.deep import deeply
from tlaverify.kernel.sequent import Definition, Obligation
from tlaverify.kernel.term import Symbol
from tlaverify.language.semantics.table import Table

MAX_SCOPES: Final = 8
"""The number of scopes that a worker keeps; this bounds its memory."""


_EMPTY: Final[dict[Symbol, Definition]] = {}


_Layers = tuple[tuple[int, tuple[int, ...] | None], ...]


@dataclass(frozen=True, slots=True)
class PackedObligation:
    """An obligation without its definitions, and the data from which the worker restores them.

    restart    the worker must first forget everything it has received.
    fresh      definitions that are new to this worker, with their keys; their numbers continue the last ones.
    scope      the number of the mapping of definitions.
    layers     the numbers of its layers, each with the numbers of its definitions, or with None if a scope of
               the worker has the layer; None if this worker has the scope.
    dropped    a scope that the worker must forget; -1 for none.
    visible    the visible symbols, as layer and position in the layer.
    others     visible symbols that the mapping does not define.
    """

    obligation: Obligation
    restart: bool
    fresh: tuple[tuple[Symbol, Definition], ...]
    scope: int
    layers: _Layers | None
    dropped: int
    visible: tuple[tuple[int, int], ...]
    others: frozenset[Symbol]


@dataclass(slots=True)
class _Sent:
    """What one worker has received: the first ``entries`` definitions, and its scopes, oldest first."""

    entries: int
    scopes: OrderedDict[int, frozenset[int]]


@dataclass(frozen=True, slots=True)
class _Layer:
    """A layer's number and members, and the position of each symbol.

    It holds a reference to the layer, so that Python does not reuse the layer's id.
    """

    number: int
    layer: Mapping[Symbol, Definition]
    members: tuple[int, ...]
    places: Mapping[Symbol, int]


@dataclass(frozen=True, slots=True)
class _Scope:
    """A mapping's number and layers.  It holds a reference to the mapping, so that its id is not reused."""

    number: int
    definitions: Mapping[Symbol, Definition]
    layers: tuple[_Layer, ...]


class Sender:
    """The parent's side: it remembers what each worker has received."""

    def __init__(self) -> None:
        self._numbers: dict[tuple[int, int], int] = {}
        self._entries: list[tuple[Symbol, Definition]] = []
        self._scopes: OrderedDict[int, _Scope] = OrderedDict()
        self._next = 0
        self._sent: dict[int, _Sent] = {}

    def pack(self, obligation: Obligation, worker: int) -> PackedObligation:
        """``obligation`` as a message for a worker.  The message must be sent, or ``forget`` called."""
        entry = self._scope(obligation.definitions)
        scope = entry.number
        sent = self._sent.get(worker)
        restart = sent is None
        if sent is None:
            sent = self._sent[worker] = _Sent(0, OrderedDict())
        layers: _Layers | None = None
        fresh: tuple[tuple[Symbol, Definition], ...] = ()
        dropped = -1
        if scope not in sent.scopes:
            # Include the definitions sent to other workers in the meantime, because the numbering must agree.
            fresh = tuple(self._entries[sent.entries :])
            sent.entries = len(self._entries)
            has = frozenset[int]().union(*sent.scopes.values())
            layers = tuple((x.number, None if x.number in has else x.members) for x in entry.layers)
            sent.scopes[scope] = frozenset(x.number for x in entry.layers)
            if len(sent.scopes) > MAX_SCOPES:
                dropped = sent.scopes.popitem(last=False)[0]
        bare, visible, others = _split(obligation, entry.layers)
        return PackedObligation(
            obligation=bare,
            restart=restart,
            fresh=fresh,
            scope=scope,
            layers=layers,
            dropped=dropped,
            visible=visible,
            others=others,
        )

    def pack_alone(self, obligation: Obligation) -> PackedObligation:
        """``obligation`` as a message for an unknown worker: it contains all definitions."""
        definitions = obligation.definitions
        whole = _Layer(0, definitions, tuple(range(len(definitions))), _places(definitions))
        bare, visible, others = _split(obligation, (whole,))
        entries = tuple(definitions.items())
        return PackedObligation(
            obligation=bare,
            restart=True,
            fresh=entries,
            scope=0,
            layers=((0, whole.members),),
            dropped=-1,
            visible=visible,
            others=others,
        )

    def forget(self, worker: int) -> None:
        """Forget what worker number ``worker`` has: it has died, or did not receive the last message."""
        self._sent.pop(worker, None)

    def _scope(self, definitions: Mapping[Symbol, Definition]) -> _Scope:
        entry = self._scopes.get(id(definitions))
        if entry is not None:
            return entry
        old_layers = {id(x.layer): x for scope in self._scopes.values() for x in scope.layers}
        layers = definitions.layers if isinstance(definitions, Table) else (definitions,)
        made = _Scope(
            self._number(), definitions, tuple(old_layers.get(id(x)) or self._layer(x) for x in layers)
        )
        self._scopes[id(definitions)] = made
        if len(self._scopes) > MAX_SCOPES:
            self._scopes.popitem(last=False)
        return made

    def _layer(self, layer: Mapping[Symbol, Definition]) -> _Layer:
        members = []
        for key, definition in layer.items():
            identity = (id(key), id(definition))
            number = self._numbers.get(identity)
            if number is None:
                number = len(self._entries)
                self._numbers[identity] = number
                self._entries.append((key, definition))  # keeps both alive, so that their ids are not reused
            members.append(number)
        return _Layer(self._number(), layer, tuple(members), _places(layer))

    def _number(self) -> int:
        self._next += 1
        return self._next


def _places(layer: Mapping[Symbol, Definition]) -> dict[Symbol, int]:
    return {symbol: place for place, symbol in enumerate(layer)}


def _split(
    obligation: Obligation, layers: Sequence[_Layer]
) -> tuple[Obligation, tuple[tuple[int, int], ...], frozenset[Symbol]]:
    """The obligation without its definitions, and the fields ``visible`` and ``others`` of its message."""
    visible: list[tuple[int, int]] = []
    others: list[Symbol] = []
    for symbol in obligation.visible:
        where = next(((n, x.places[symbol]) for n, x in enumerate(layers) if symbol in x.places), None)
        if where is None:
            others.append(symbol)
        else:
            visible.append(where)
    assumed = (*obligation.unused_assumptions, *(h for h in obligation.unused if h.is_assumption))
    bare = replace(
        obligation,
        definitions=_EMPTY,
        visible=frozenset(),
        hidden=assumed,
        around=(),
        rests_on=(),
        names=None,
    )
    return bare, tuple(sorted(visible)), frozenset(others)


_Members = tuple[tuple[Symbol, ...], dict[Symbol, Definition]]
"""A layer's symbols in order, and their definitions.  (Building a dictionary from dictionaries reuses the
stored hashes.  Hashing thousands of symbols again for each scope would dominate the time.)"""


@dataclass(frozen=True, slots=True)
class _Received:
    """The mapping of a scope, and its layers by number."""

    definitions: dict[Symbol, Definition]
    layers: dict[int, _Members]


class Receiver:
    """The worker's side.  A scope always gives the same mapping object, because caches use its identity."""

    def __init__(self) -> None:
        self._entries: list[tuple[Symbol, Definition]] = []
        self._scopes: dict[int, _Received] = {}

    def unpack(self, message: PackedObligation) -> Obligation:
        """Restore the obligation.  The theorems and steps among its ``unused`` facts are missing."""
        if message.restart:
            self._entries.clear()
            self._scopes.clear()
        self._entries.extend(message.fresh)
        if message.layers is not None:
            self._scopes[message.scope] = self._receive_definitions(message.layers)
            self._scopes.pop(message.dropped, None)
        received = self._scopes[message.scope]
        layers = list(received.layers.values())
        visible = frozenset(layers[n][0][place] for n, place in message.visible)
        return replace(message.obligation, definitions=received.definitions, visible=visible | message.others)

    def _receive_definitions(self, sent: _Layers) -> _Received:
        has = {number: layer for scope in self._scopes.values() for number, layer in scope.layers.items()}
        layers = {
            number: has[number] if members is None else self._members(members) for number, members in sent
        }
        definitions: dict[Symbol, Definition] = {}
        for _, layer in layers.values():
            definitions.update(layer)
        return _Received(definitions, layers)

    def _members(self, numbers: tuple[int, ...]) -> _Members:
        layer = dict(self._entries[n] for n in numbers)
        return tuple(layer), layer


def pickle_message(message: object) -> bytes:
    """The message as bytes.  Raises RecursionError for terms nested too deeply, or PicklingError."""
    try:
        return pickle.dumps(message, protocol=pickle.HIGHEST_PROTOCOL)
    except RecursionError:
        return deeply(lambda: pickle.dumps(message, protocol=pickle.HIGHEST_PROTOCOL))
