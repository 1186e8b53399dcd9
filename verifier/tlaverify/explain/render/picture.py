"""A behaviour as a table: a column for each process, a row for each step, messages between columns.

Nothing in a specification says what a process is.  Here it is an element of the set over which most functions
among the variables are defined, if the actions of the behaviour have such elements as arguments.
"""

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from typing import Final

from msgspec import Struct

from tlaverify.explain.layout import Layout
from tlaverify.explain.render.text import action_text
from tlaverify.explain.render.trace_text import (
    ValueNames,
    conditional_headline,
    fields_of,
    loop_phrase,
    path_lines,
    trace_headline,
)
from tlaverify.kernel.mentions import variables_in
from tlaverify.kernel.picture import Message, Picture, Row
from tlaverify.language.semantics.printing import show
from tlaverify.models.evaluate.action_taken import ActionTaken
from tlaverify.models.evaluate.values import ORDER, FiniteFunction, Value, domain, pairs, to_text
from tlaverify.models.systems.unfold import unfold_head
from tlaverify.models.traces.trace import Trace

Values = Mapping[str, Value]

_MAX_COLUMNS: Final = 8
_WIDTH: Final = 72


def picture_of(trace: Trace) -> Picture:
    named, layout = ValueNames(trace), Layout(1_000_000, fields_of(trace))
    states = [dict(named(state)) for state in trace.states]
    processes = _processes(states, trace.actions)
    own = [name for name in states[0] if _by_process(states, name, processes)]
    variables = () if trace.fault else variables_in(trace.goal, trace.instance.system.definitions)
    read = [v.name for v in variables]
    painter = _Painter(layout, processes, own, len(own) < len(states[0]), read)
    rows = [painter.row("initial state", None, {}, states[0])]
    for n, (action, before, after) in enumerate(zip(trace.actions, states, states[1:], strict=False), 1):
        rows.append(painter.row(f"{n}. {action_text(action)}", action, before, after))
    last = {name: value for name, value in states[-1].items() if name in read}
    shown = last and len(trace.actions) > 1 and trace.loop is None
    final = painter.row("the values that the property reads", None, {}, last) if shown else None
    goal = show(trace.goal), show(unfold_head(trace.goal, trace.instance.system.definitions), _WIDTH)
    headline = conditional_headline(trace) if trace.given else trace_headline(trace)
    text = path_lines(trace, "initial state", _WIDTH)
    verdict = trace.fault or f"{goal[0]} is false"
    verdict += "" if trace.loop is None else f": the behaviour {loop_phrase(trace)}"
    return Picture(
        headline,
        goal,
        columns=painter.headings,
        rows=tuple(rows),
        text=tuple(text[1:]),
        verdict=verdict,
        final=final,
    )


def _processes(states: Sequence[Values], actions: Sequence[ActionTaken]) -> tuple[Value, ...]:
    """The processes, in order; empty if none are found."""
    arguments = {v for action in actions for v in action.arguments if v is not None}
    domains = Counter(
        domain(value)
        for name, value in states[0].items()
        if isinstance(value, FiniteFunction) and not _is_record(value)
    )
    found = [
        (len(d & arguments), count, d)
        for d, count in domains.items()
        if 0 < len(d) <= _MAX_COLUMNS and d & arguments
    ]
    if not found:
        return ()
    best = max(found, key=lambda f: (f[0], f[1], ORDER.key(f[2])))
    return ORDER.sorted(best[2])


def _is_record(value: Value) -> bool:
    return to_text(value).startswith("[")


def _by_process(states: Sequence[Values], name: str, processes: Sequence[Value]) -> bool:
    """Whether the variable has a value for each process, in every state."""
    return bool(processes) and all(
        isinstance(v := state[name], FiniteFunction) and domain(v) == set(processes) for state in states
    )


class _Painter(Struct, frozen=True):
    """Makes rows.

    own     the variables that have a value for each process.
    shared  whether there are others; they are in the first column.
    read    the variables that the property reads.  Their changes are shown even if they are messages.
    """

    layout: Layout
    processes: tuple[Value, ...]
    own: Sequence[str]
    shared: bool
    read: Sequence[str]

    @property
    def headings(self) -> tuple[str, ...]:
        return (*([""] if self.shared else []), *(self.layout.flat(p) for p in self.processes))

    def _column(self, process: Value) -> int:
        return self.processes.index(process) + self.shared

    def row(self, title: str, action: ActionTaken | None, before: Values, after: Values) -> Row:
        """The row for a state; ``before`` is empty for the first one."""
        arguments = () if action is None else action.arguments
        actor = next((self._column(a) for a in arguments if a in self.processes), None)
        messages: list[Message] = []
        cells: list[list[str]] = [[] for _ in self.headings]
        for name, value in after.items():
            old = before.get(name)
            if old == value:
                continue
            sent = [] if old is None else list(self._find_messages(name, old, value, actor))
            messages += (message for _, message in sent)
            if name in self.read:
                sent = []
            if name in self.own and isinstance(value, FiniteFunction):
                for process, mine in pairs(value).items():
                    was = pairs(old).get(process) if isinstance(old, FiniteFunction) else None
                    if was != mine:
                        new = _without(mine, was, [m for m, _ in sent])
                        cells[self._column(process)] += self._change_text(name, was, new)
            else:
                cells[0] += self._change_text(name, old, _without(value, old, [m for m, _ in sent]))
        return Row(title, actor, tuple(map(tuple, cells)), tuple(messages))

    def _change_text(self, name: str, old: Value | None, new: Value) -> Iterator[str]:
        """The change of one value: ``free - s1``, ``pc = "done"``."""
        if old == new:
            return
        if isinstance(old, frozenset) and isinstance(new, frozenset) and old & new:
            yield from (f"{name} + {self.layout.flat(v)}" for v in ORDER.sorted(new) if v not in old)
            yield from (f"{name} - {self.layout.flat(v)}" for v in ORDER.sorted(old) if v not in new)
        elif (
            isinstance(old, FiniteFunction) and isinstance(new, FiniteFunction) and domain(old) == domain(new)
        ):
            before, after = pairs(old), pairs(new)
            for key in ORDER.sorted(domain(new)):
                index = f".{key}" if _is_record(new) else f"[{self.layout.flat(key)}]"
                yield from self._change_text(f"{name}{index}", before[key], after[key])
        else:
            yield f"{name} = {self.layout.flat(new)}"

    def _find_messages(
        self, name: str, old: Value, new: Value, actor: int | None
    ) -> Iterator[tuple[Value, Message]]:
        """Find the messages among a variable's new elements.

        A message is a record or tuple that names a process other than the sender, or any element that one
        process adds to another's set or sequence. In a variable that the property reads, a message must also
        name its sender.
        """
        if name in self.own and isinstance(new, FiniteFunction) and isinstance(old, FiniteFunction):
            for process, mine in pairs(new).items():
                column = self._column(process)
                if actor is not None and column != actor:
                    for element in _find_added_elements(pairs(old)[process], mine):
                        yield element, self._message(actor, column, element)
            return
        for element in _find_added_elements(old, new):
            named = [self._column(p) for p in _parts(element) if p in self.processes]
            sender = actor if actor is not None else next(iter(named), None)
            if sender is None or not named:
                continue
            others = [c for c in named if c != sender]
            if others and (name not in self.read or sender in named):
                yield element, self._message(sender, others[0], element)

    def _message(self, sender: int, receiver: int, element: Value) -> Message:
        text = self.layout.flat(element)
        ends = [p for p in self.processes if self._column(p) in (sender, receiver)]
        if not isinstance(element, FiniteFunction) or not _is_record(element):
            return Message(sender, receiver, text, text)
        payload = [
            value if isinstance(value, str) else f"{field} {self.layout.flat(value)}"
            for field, value in pairs(element).items()
            if value not in ends
        ]
        return Message(sender, receiver, text, ", ".join(payload) or text)


def _find_added_elements(old: Value, new: Value) -> tuple[Value, ...]:
    """The elements that a set has gained, or a sequence at its end."""
    if isinstance(old, frozenset) and isinstance(new, frozenset):
        return tuple(v for v in ORDER.sorted(new) if v not in old)
    if isinstance(old, tuple) and isinstance(new, tuple) and new[: len(old)] == old:
        return new[len(old) :]
    return ()


def _without(new: Value, old: Value | None, sent: Sequence[Value]) -> Value:
    """Remove the drawn messages from the new value. Returns the old value if nothing else changed."""
    if not sent or old is None:
        return new
    left = [v for v in _find_added_elements(old, new) if v not in sent]
    gone = isinstance(old, frozenset) and isinstance(new, frozenset) and old - new
    return new if left or gone else old


def _parts(message: Value) -> Iterator[Value]:
    """The fields of a record or the elements of a tuple."""
    if isinstance(message, FiniteFunction):
        items = pairs(message)
        yield from (items[k] for k in ORDER.sorted(domain(message)))
