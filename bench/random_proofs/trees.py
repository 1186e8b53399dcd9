"""The syntax trees of generated modules, and their text.  Symbols are names, as they are in the text."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Final

FORMS: Final = {
    "TRUE": "TRUE",
    "FALSE": "FALSE",
    "~": "(~{0})",
    "/\\": "({0} /\\ {1})",
    "\\/": "({0} \\/ {1})",
    "=>": "({0} => {1})",
    "<=>": "({0} <=> {1})",
    "=": "({0} = {1})",
    "in": "({0} \\in {both})",
    "IF": "(IF {0} THEN {1} ELSE {2})",
    "'": "({0}')",
    "UNCHANGED": "(UNCHANGED {0})",
    "ENABLED": "(ENABLED {0})",
    "[]": "([]{0})",
    "<>": "(<>{0})",
    "~>": "({0} ~> {1})",
    "[][]_": "([][{0}]_({1}))",
    "<><<>>_": "(<><<{0}>>_({1}))",
    "WF": "WF_<<{1}>>({0})",
    "SF": "SF_<<{1}>>({0})",
    "\\A": "(\\A {name} : {0})",
    "\\E": "(\\E {name} : {0})",
    "\\A in": "(\\A {name} \\in {both} : {0})",
    "\\E in": "(\\E {name} \\in {both} : {0})",
    "CHOOSE": "(CHOOSE {name} \\in {both} : {0})",
    "label": "{name} :: {0}",
    "0": "{zero}",
    "1": "{one}",
}
"""The text of each operator.  There are two literals, and ``both`` is the set of them."""
BINDERS: Final = ("\\A", "\\E", "\\A in", "\\E in", "CHOOSE")


@dataclass(frozen=True, slots=True)
class Node:
    """An expression: an operator of ``FORMS``, or "name" for the application of a name.

    name  the applied name, the bound variable or the label.
    """

    op: str
    args: tuple[Node, ...] = ()
    name: str = ""

    def walk(self) -> Iterator[Node]:
        yield self
        for arg in self.args:
            yield from arg.walk()


def make_node(op: str, *args: Node) -> Node:
    return Node(op, args)


def apply_name(name: str, *args: Node) -> Node:
    return Node("name", args, name)


@dataclass(frozen=True, slots=True)
class Declaration:
    """A declared symbol.  ``seed`` determines its values.

    kind     CONSTANT, VARIABLE, STATE, ACTION or TEMPORAL.
    sort     "f" if its values are Booleans, and otherwise "v".
    bounded  whether it is declared to be one of the two literals.
    """

    name: str
    kind: str
    sort: str
    arity: int
    seed: int
    bounded: bool = False


@dataclass(frozen=True, slots=True)
class Definition:
    name: str
    params: tuple[str, ...]
    body: Node


@dataclass(frozen=True, slots=True)
class Sequent:
    """``ASSUME context PROVE goal``; a plain formula if the context is empty."""

    context: tuple[Declaration | Node | Sequent, ...]
    goal: Node
    boxed: bool = False


@dataclass(frozen=True, slots=True)
class By:
    """A leaf proof, or the operands of USE and HIDE.  ``facts`` includes the names of backends."""

    facts: tuple[str, ...] = ()
    definitions: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True)
class Step:
    """A step of a proof, or a unit of a module.

    keyword  "" for an assertion, or SUFFICES, CASE, PICK, QED, USE, HIDE, DEFINE, THEOREM, ASSUME, DECLARE,
             INSTANCE or MODULE.
    name     ``<2>3`` or the name of the unit; ``<2>`` for an unnamed step.
    body     for PICK, a sequent that declares the constant; for INSTANCE, the substitutions.
    proof    for MODULE, its units.
    """

    keyword: str
    name: str
    body: Sequent | Node | Declaration | Definition | By | tuple[Definition, ...] | None = None
    proof: By | tuple[Step, ...] | None = None


@dataclass(frozen=True, slots=True)
class Module:
    """A module; ``literals`` are the texts of its two different values."""

    units: tuple[Step, ...]
    literals: tuple[str, str]


def substitute_names(node: Node, values: Mapping[str, Definition]) -> Node:
    """Replace names as a careless reader would, without regard to capture or to levels."""
    args = tuple(substitute_names(arg, values) for arg in node.args)
    value = values.get(node.name) if node.op == "name" else None
    if value is None:
        return Node(node.op, args, node.name)
    given = {param: Definition(param, (), arg) for param, arg in zip(value.params, args, strict=True)}
    return substitute_names(value.body, given)


Path = tuple[int, ...]
"""The position of a step: the index of its unit, then its index in each proof."""


class Printer:
    """The text of a module.  Each step is on a line of its own, and ``paths`` has its path by line number."""

    def __init__(self, module: Module) -> None:
        self._zero, self._one = module.literals
        self._both = f"{{{self._zero}, {self._one}}}"
        self._lines = ["---- MODULE Random ----", "EXTENDS TLAPS"]
        self.paths: dict[int, Path] = {}
        self._add_steps(module.units, ())
        self.text = "\n".join([*self._lines, "====", ""])

    def _add_steps(self, steps: Sequence[Step], around: Path, indent: str = "") -> None:
        for index, step in enumerate(steps):
            line = indent + self._head(step)
            if isinstance(step.proof, By):
                operands = _operands(step.proof)
                line += f" BY {operands}" if operands else " OBVIOUS"
            self._lines.append(line)
            self.paths[len(self._lines)] = (*around, index)
            if isinstance(step.proof, tuple):
                self._add_steps(step.proof, (*around, index), indent + "  ")
            if step.keyword == "MODULE":
                self._lines.append("====")

    def _head(self, step: Step) -> str:
        number = step.name if step.name.endswith(">") else f"{step.name}."
        match step.keyword, step.body:
            case "MODULE", _:
                return f"---- MODULE {step.name} ----"
            case "DECLARE", Declaration() as symbol:
                return self._declaration(symbol)
            case "INSTANCE", tuple() as values:
                given = ", ".join(f"{value.name} <- {self._formula(value.body)}" for value in values)
                return f"{step.name} == INSTANCE Inner WITH {given}"
            case "DEFINE", Definition(name, params, body):
                defined = f"{_applied(name, params)} == {self._formula(body)}"
                return f"{number} DEFINE {defined}" if step.name else defined
            case "PICK", Sequent((Declaration(name, bounded=bounded),), goal):
                domain = f" \\in {self._both}" if bounded else ""
                return f"{number} PICK {name}{domain} : {self._formula(goal)}"
            case "THEOREM" | "ASSUME", Sequent() | Node() as statement:
                return f"{step.keyword} {step.name} == {self._element(statement)}"
            case _, By() as cited:
                return f"{number} {step.keyword} {_operands(cited)}"
            case _, Sequent() | Node() as statement:
                return " ".join(filter(None, (number, step.keyword, self._element(statement))))
        return f"{number} QED"

    def _element(self, element: Declaration | Node | Sequent) -> str:
        if isinstance(element, Declaration):
            return f"NEW {self._declaration(element)}"
        if isinstance(element, Node):
            return self._formula(element)
        if not element.context:
            return self._formula(element.goal)
        box = "[]" if element.boxed else ""
        context = ", ".join(map(self._element, element.context))
        return f"{box}ASSUME {context} {box}PROVE {self._formula(element.goal)}"

    def _declaration(self, symbol: Declaration) -> str:
        domain = f" \\in {self._both}" if symbol.bounded else ""
        return f"{symbol.kind} {_applied(symbol.name, ['_'] * symbol.arity)}{domain}"

    def _formula(self, node: Node) -> str:
        args = [self._formula(arg) for arg in node.args]
        if node.op == "name":
            return _applied(node.name, args)
        return FORMS[node.op].format(*args, name=node.name, zero=self._zero, one=self._one, both=self._both)


def _applied(name: str, args: Sequence[str]) -> str:
    return f"{name}({', '.join(args)})" if args else name


def _operands(cited: By) -> str:
    definitions = f" DEF {', '.join(cited.definitions)}" if cited.definitions else ""
    return (", ".join(cited.facts) + definitions).strip()
