"""Add the missing labels that the translator requires.

A label begins a step.  A new step is needed before a second assignment to a variable, at a loop, and after a
call, a return, a jump, or a statement that contains labels.
"""

from tlaverify.language.syntax.pluscal.tree import Algorithm, Block, Statement, statements_in

_RETURNS = frozenset({"return", "callReturn"})
_CALLS = frozenset({"call", "callGoto"})


def add_labels(algorithm: Algorithm, root: str) -> list[Statement]:
    """Add labels ``root1``, ``root2``, and so on.  Rename the kind of statements that contain labels.

    The new kinds are ``labelIf`` and ``labelEither``.  Returns the statements that got a label.
    """
    labelling = _Labelling(algorithm, root)
    for unit in (*algorithm.processes, *algorithm.procedures):
        labelling.procedure = unit.name if unit.identity is None else ""
        labelling.block(unit.body, frozenset(), first=True)
    # the translator treats the main body as part of the last procedure
    labelling.block(algorithm.body, frozenset(), first=True)
    for body in algorithm.bodies:
        _mark(body)
    return labelling.added


def _mark(block: Block) -> bool:
    """Change the kind of each statement that contains labels. Returns whether the block has any labels."""
    found = False
    for statement in block:
        inner = [_mark(part) for part in statement.blocks]
        if any(inner) and statement.kind in ("if", "either"):
            statement.kind = f"label{statement.kind.capitalize()}"
        found |= bool(statement.label) or any(inner)
    return found


class _Labelling:
    def __init__(self, algorithm: Algorithm, root: str) -> None:
        self._taken = {statement.label for statement in statements_in(*algorithm.bodies)}
        self.added: list[Statement] = []
        local = (d for unit in algorithm.procedures for d in (*unit.parameters, *unit.variables))
        self._local = frozenset(declaration.name for declaration in local)
        self._root = root
        self._number = 0
        self.procedure = ""

    def _give(self, statement: Statement) -> None:
        while not statement.label:
            self._number += 1
            if f"{self._root}{self._number}" not in self._taken:
                statement.label = f"{self._root}{self._number}"
                statement.label_origin = statement.called_at if statement.called_at.line else statement.origin
                self.added.append(statement)

    def block(
        self, block: Block, assigned: frozenset[str], *, first: bool = False, in_with: bool = False
    ) -> tuple[bool, frozenset[str]]:
        """Whether a label is needed after the block, and the variables assigned in its last step.

        assigned  the variables that the current step has assigned before the block
        first     whether the first statement needs a label
        """
        before, needed, had = assigned, first, False
        for statement in block:
            if statement.label or needed:
                self._give(statement)
                had, assigned = True, frozenset()
            needed, new = False, frozenset[str]()
            match statement.kind:
                case "if" | "either":
                    ends = [self.block(part, assigned, in_with=in_with) for part in statement.blocks]
                    needed = any(need for need, _ in ends)
                    assigned = frozenset().union(*(names for _, names in ends))
                case "while":
                    self._give(statement)
                    had, assigned = True, frozenset()
                    self.block(statement.blocks[0], assigned)
                case "with":
                    inner = before if in_with else frozenset[str]()
                    needed, assigned = self.block(statement.blocks[0], inner, in_with=True)
                    if not in_with and before & assigned:
                        self._give(statement)
                        had, assigned = True, frozenset()
                case "assignment":
                    new = frozenset(statement.names)
                case kind:
                    needed = kind == "goto" or kind in _RETURNS | _CALLS
                    if needed and kind != "goto":
                        own = kind in _RETURNS or statement.names[0] == self.procedure
                        new = (self._local if own else frozenset()) | {"stack"}
            if new & assigned:
                self._give(statement)
                had, assigned = True, frozenset()
            assigned |= new
        return had or needed, assigned
