"""Write a trace as a TLC module that extends the specification, so that TLC can confirm the behaviour.

Each step must satisfy the specification's next-state relation.  The goal is an invariant, which TLC reports
as violated after exactly these steps, or a property.  A lasso must also satisfy the specification's fairness.
"""

from collections.abc import Iterable, Iterator
from typing import Final

from msgspec import Struct

from tlaverify.explain.counterexample.names import rename_model_values
from tlaverify.explain.layout import Layout
from tlaverify.kernel.term import Level, Symbol, free_name
from tlaverify.language.semantics.levels import level_of
from tlaverify.language.semantics.naming import NamesAt
from tlaverify.language.semantics.printing import ONE_LINE, Writer
from tlaverify.models.evaluate.values import Model, Value, atoms_of
from tlaverify.models.traces.trace import Trace, chosen_values

_WIDTH: Final = 78
_NUMBER_MARGIN: Final = 3


class TlcModule(Struct, frozen=True):
    """The texts of ``NAME.tla`` and ``NAME.cfg``."""

    module: str
    configuration: str


def trace_module(trace: Trace, name: str, extended: str = "") -> TlcModule:
    """The trace as a module called ``name``; TLC must find the specification's module beside it.

    extended  the module to extend, if the system's own module has no file.
    """
    return _Writer(trace, name, extended or trace.instance.system.module.name).write()


class _Writer:
    def __init__(self, trace: Trace, name: str, extended: str) -> None:
        self.trace, self.name, self.extended = trace, name, extended
        self.system = trace.instance.system
        self.names = TlcNames({name, *self.system.module.scope.names})
        self.layout = Layout(_WIDTH)
        values = [*trace.instance.constants.values(), *(v for s in trace.states for v in s.values())]
        models = dict.fromkeys(m for v in values for m in atoms_of(v) if isinstance(m, Model))
        self.chosen = chosen_values(trace.instance)
        self.models = {m.name: self.chosen.get(m.name) or self.names.new(m.name) for m in models}
        numbers = [m for v in values for m in atoms_of(v) if isinstance(m, int)]
        self.largest = max((*numbers, *(trace.instance.reach.numbers or ()), 0)) + _NUMBER_MARGIN

    def write(self) -> TlcModule:
        system, states = self.system, self.trace.states
        own = ("step", "TraceInit", "TraceNext", "TraceGoal", "SomeNat", "SomeInt")
        step, init, following, goal, nat, whole = map(self.names.new, own)
        # LOCAL definitions of the specification have no name in this module
        here = NamesAt(system.module.scope, system.module.exports)
        show = Writer(here, _WIDTH, (step, init, following, goal, nat, whole)).formula
        claimed = Writer(here, ONE_LINE).formula(self.trace.goal)
        new = [m for m in self.models.values() if m not in self.chosen.values()]
        temporal = level_of(self.trace.goal, system.definitions) is Level.TEMPORAL
        specification = self.names.new("TraceSpec")
        config = [f"INIT {init}", f"NEXT {following}", f"INVARIANT {goal}"]
        if temporal:
            config = [f"SPECIFICATION {specification}", f"PROPERTY {goal}"]
        config += [f"CONSTANT {m} = {m}" for m in dict.fromkeys([*new, *self.chosen.values()])]
        lines = [
            f"---- MODULE {self.name} ----",
            f"\\* {self.trace.fault or claimed + ' is violated'}.",
            f"\\* Run TLC with {self.name}.cfg, beside {self.extended}.tla.",
            f"EXTENDS {self.extended}, Integers, Sequences, TLC",
            "",
        ]
        lines += [f"CONSTANTS {', '.join(new)}", ""] if new else []
        for symbol, value in self.trace.instance.constants.items():
            if isinstance(value, Model) and self.models[value.name] == symbol.name:
                config.append(f"CONSTANT {symbol.name} = {symbol.name}")
                continue
            constant = self.names.new(f"const_{symbol.name}")
            lines += [*self._format_assignment(f"{constant} == ", value, 0), ""]
            config.append(f"CONSTANT {symbol.name} <- {constant}")
        for symbol, definition in self.trace.instance.replaced.items():
            other = self.names.new(f"new_{symbol.name}")
            params = f"({', '.join(p.name for p in definition.params)})" if definition.params else ""
            lines += [f"{other}{params} == {show(definition.body, 2)}", ""]
            config.append(f"CONSTANT {symbol.name} <- {other}")
        if self.trace.instance.reach.cut:  # TLC cannot enumerate Nat either
            lines += [f"{nat} == 0..{self.largest}", f"{whole} == -{self.largest}..{self.largest}", ""]
            config += [f"CONSTANT Nat <- {nat}", f"CONSTANT Int <- {whole}"]
        lines += [f"VARIABLE {step}", "", f"{init} ==", f"  /\\ {step} = 1"]
        lines += self._state(states[0], "", 2)
        lines += [f"  /\\ {show(system.init, 5)}", "", f"{following} =="]
        loop, last = self.trace.loop, len(states)
        for number, state in enumerate(states[1:], 1):
            after = loop + 1 if loop is not None and number + 1 == last else number + 1
            lines += [f"  \\/ /\\ {step} = {number} /\\ {step}' = {after}", *self._state(state, "'", 5)]
            lines.append(f"     /\\ {show(system.next, 8)}")
        variables = f"<<{', '.join([*(v.name for v in system.variables), step])}>>"
        if self.trace.fault:  # TLC meets the deadlock or the error when it looks for the next step
            lines += [f"  \\/ /\\ {step} = {last} /\\ {step}' = {last}", f"     /\\ {show(system.next, 8)}"]
        elif loop == last - 1:
            lines.append(f"  \\/ {step} = {last} /\\ UNCHANGED {variables}")
        elif last == 1:
            lines.append("  FALSE")
        if temporal:
            fairness = [show(f, 5) for f in system.fairness if loop is not None]
            parts = [init, f"[][{following}]_{variables}", f"WF_{variables}({following})", *fairness]
            lines += ["", f"{specification} ==", *(f"  /\\ {part}" for part in parts)]
        lines += ["", f"{goal} ==", f"  {show(self.trace.goal, 2)}", "===="]
        return TlcModule("\n".join(lines) + "\n", "\n".join(config) + "\n")

    def _state(self, state: dict[Symbol, Value], prime: str, indent: int) -> Iterator[str]:
        for symbol, value in state.items():
            yield from self._format_assignment(f"/\\ {symbol.name}{prime} = ", value, indent)

    def _format_assignment(self, head: str, value: Value, indent: int) -> list[str]:
        return self.layout.assigned(head, rename_model_values(value, self.models), indent)


class TlcNames:
    """Assigns unique names to all symbols in a generated module; ``I!Op`` becomes ``I_Op``."""

    def __init__(self, reserved: Iterable[str]) -> None:
        self._taken = set(reserved)

    def new(self, wanted: str) -> str:
        """``wanted``, or the first of ``wanted_1``, ``wanted_2``, ... that is free."""
        base = wanted.replace("!", "_").replace("$", "_")
        name = free_name(base, lambda name: name in self._taken, "_")
        self._taken.add(name)
        return name
