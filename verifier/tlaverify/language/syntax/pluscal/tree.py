"""A PlusCal algorithm as a tree.  The passes of the translation change it in place."""

from collections.abc import Collection, Iterator
from itertools import chain, pairwise

from msgspec import Struct, field

from tlaverify.language.syntax.ast import NOWHERE, Span
from tlaverify.language.syntax.pluscal.expressions import Expression


class Statement(Struct, eq=False):
    """A statement.

    names   depends on ``kind``:
            an assignment: the assigned variables;
            ``with``: the variable, then ``=`` or ``\\in``;
            a jump: the target label;
            a call: the procedure, and for ``call`` also the return label
    values  its expressions; for an assignment, the subscript and the value of each variable
    blocks  its nested statements: THEN and ELSE, the body, or the alternatives
    origin  its first token; ``called_at`` is the macro call that it comes from, if any
    """

    kind: str
    names: list[str] = field(default_factory=list)
    values: list[Expression] = field(default_factory=list)
    blocks: list[Block] = field(default_factory=list)
    label: str = ""
    origin: Span = NOWHERE
    label_origin: Span = NOWHERE
    called_at: Span = NOWHERE

    def mentioned(self, names: Collection[str]) -> set[str]:
        """Those of the names that the statement reads or assigns, without its nested statements."""
        assigned = {name for name in self.names if name in names and self.kind == "assignment"}
        return assigned | {token.text for value in self.values for token in value.named(names)}


Block = list[Statement]


class Declaration(Struct, eq=False):
    """``name = value`` or ``name \\in value``."""

    name: str
    sign: str
    value: Expression
    origin: Span = NOWHERE


class Unit(Struct, eq=False):
    """A procedure or a process.

    called       the procedures that it calls
    minus, plus  the labels written ``l:-`` (no fairness) and ``l:+`` (strong fairness)
    identity     for a process, ``=`` or ``\\in`` and its identifier or the set of identifiers
    fair         for a process, its fairness if specified: wf or sf
    """

    name: str
    parameters: list[Declaration] = field(default_factory=list)
    variables: list[Declaration] = field(default_factory=list)
    body: Block = field(default_factory=list)
    called: list[str] = field(default_factory=list)
    minus: list[str] = field(default_factory=list)
    plus: list[str] = field(default_factory=list)
    identity: tuple[str, Expression] | None = None
    fair: str = ""
    origin: Span = NOWHERE

    @property
    def is_set(self) -> bool:
        """Whether it is a set of processes."""
        return self.identity is not None and self.identity[0] != "="

    @property
    def declared(self) -> list[str]:
        return [d.name for d in (*self.parameters, *self.variables)]

    @property
    def own_choices(self) -> list[Declaration]:
        """The declarations ``x \\in S`` in which S reads a variable that may differ between the processes."""
        varying: list[str] = []
        found = []
        for declaration in self.variables if self.is_set else ():
            if declaration.sign != "=" and declaration.value.named(varying):
                found.append(declaration)
            if declaration.sign != "=" or declaration.value.named(["self", *varying]):
                varying.append(declaration.name)
        return found


class Macro(Struct, eq=False):
    """A macro."""

    parameters: list[str]
    body: Block


class Algorithm(Struct, eq=False):
    """An algorithm; ``body`` is used only if there are no processes.

    jumps  whether the algorithm has a ``goto``, or a label written ``l:+`` or ``l:-``; these need ``pc``
    fair   whether ``fair`` stands before the body, as in version 1.5
    has_defaults  whether a variable is declared without a value
    """

    name: str
    definitions: Expression
    variables: list[Declaration] = field(default_factory=list)
    macros: dict[str, Macro] = field(default_factory=dict)
    procedures: list[Unit] = field(default_factory=list)
    processes: list[Unit] = field(default_factory=list)
    body: Block = field(default_factory=list)
    jumps: bool = False
    fair: bool = False
    has_defaults: bool = False

    @property
    def units(self) -> list[Unit]:
        return [*self.procedures, *self.processes]

    @property
    def bodies(self) -> list[Block]:
        return [*(unit.body for unit in self.units), self.body]


def statements_in(*blocks: Block) -> Iterator[Statement]:
    """The statements of the blocks at all depths, in the order of the text."""
    # With recursion, each statement would pass through a generator for each block around it.
    entered = [chain(*blocks)]
    while entered:
        if (statement := next(entered[-1], None)) is None:
            entered.pop()
        else:
            yield statement
            entered.append(chain(*statement.blocks))


def before_label(block: Block) -> int:
    """The number of statements before the first label."""
    return next((n for n, statement in enumerate(block) if statement.label), len(block))


def steps(block: Block) -> Iterator[tuple[str, Block]]:
    """The labels of a block, each with the statements up to the next label."""
    begins = [n for n, statement in enumerate(block) if statement.label]
    for begin, end in pairwise([*begins, len(block)]):
        yield block[begin].label, block[begin:end]
