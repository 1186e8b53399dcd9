"""Read the form of statements, steps and inductive invariants in the syntax tree.

The functions need no elaboration, so they also work on a module that mentions names which no longer exist.
"""

import re
from collections.abc import Iterable, Iterator, Mapping
from itertools import count

from msgspec import Struct

from tlaverify.check.proofs.edit import Edit, ModuleEditor
from tlaverify.kernel.reachable import reachable
from tlaverify.language.syntax import ast
from tlaverify.language.syntax.walk import nodes
from tlaverify.search.repair.scopes import list_occurrences

type Provable = ast.Theorem | ast.Step
NamedUnit = ast.OpDef | ast.FnDef | ast.InstanceDef | ast.Assumption | ast.Theorem


def collect_names(*roots: ast.Node) -> set[str]:
    """The identifiers, operators and step names that the nodes use."""
    return {n.name for root in roots for n in nodes(root) if isinstance(n, ast.Name)}


def index_units(module: ast.Module) -> dict[str, NamedUnit]:
    return {u.name: u for u in module.units if isinstance(u, NamedUnit) and u.name}


def reach_names(names: Iterable[str], units: Mapping[str, ast.Node]) -> set[str]:
    """The names, with all that their units use, directly or not."""
    return set(reachable(names, lambda name: collect_names(units[name]) if name in units else ()))


def list_operands(node: ast.Node, operator: str) -> tuple[ast.Expr, ...]:
    """The arguments if the node applies the operator; else nothing."""
    head = node.path[0] if isinstance(node, ast.OpApp) and len(node.path) == 1 else None
    return head.args if isinstance(head, ast.Name) and head.name == operator else ()


def name_of(node: ast.Node | None) -> str:
    """The name if the node is just an identifier; else the empty string."""
    head = node.path[0] if isinstance(node, ast.OpApp) and len(node.path) == 1 else None
    return head.name if isinstance(head, ast.Name) and not head.args else ""


def list_items(node: ast.Node, operator: str) -> list[ast.Expr]:
    """The items of a list with this bullet, or the operands of a chain of this operator; else nothing."""
    if isinstance(node, ast.Junction) and node.op == operator:
        return list(node.items)
    return [part for side in list_operands(node, operator) for part in list_items(side, operator) or [side]]


def list_conjuncts(node: ast.Expr) -> list[ast.Expr]:
    return list_items(node, "/\\") or [node]


def get_statement(node: Provable) -> ast.Expr | None:
    """What a theorem or an assertion states; None for other steps."""
    if isinstance(node, ast.Theorem):
        return node.statement
    return node.body.statement if isinstance(node.body, ast.Assertion) else None


def list_premises(node: Provable) -> list[ast.Node]:
    r"""The assumptions of ``ASSUME A, B PROVE G`` or ``A /\ B => G``, or the condition of a CASE."""
    body = node.body if isinstance(node, ast.Step) else None
    if isinstance(body, ast.CaseStep):
        return [body.condition]
    statement = body.statement if isinstance(body, ast.Suffices) else get_statement(node)
    if isinstance(statement, ast.AssumeProve):
        return list(statement.assumes)
    sides = () if statement is None else list_operands(statement, "=>")
    return list(list_conjuncts(sides[0])) if sides else []


def get_goal(node: Provable) -> ast.Expr | None:
    """The conclusion of a theorem or an assertion."""
    statement = get_statement(node)
    if isinstance(statement, ast.AssumeProve):
        return statement.prove
    return None if statement is None else (list_operands(statement, "=>") or (statement,))[-1]


def get_predicate(node: Provable) -> str:
    """``P`` if the conclusion is ``P`` or ``P'``; else the empty string."""
    goal = get_goal(node)
    return "" if goal is None else name_of((list_operands(goal, "'") or (goal,))[0])


def list_substeps(node: Provable) -> tuple[ast.Step, ...]:
    return node.proof.steps if isinstance(node.proof, ast.Steps) else ()


def generate_new_labels(steps: Iterable[ast.Step]) -> Iterator[str]:
    """Numbers that no step of the list has."""
    number = max((int(s.id.label) for s in steps if s.id.label and s.id.label.isdecimal()), default=0)
    return map(str, count(number + 1))


def find_last_named(steps: Iterable[ast.Step]) -> ast.Step:
    """The last step with a label before the QED."""
    return [s for s in steps if s.id.label and not isinstance(s.body, ast.Qed)][-1]


def relabel_steps(text: str, level: int, labels: Mapping[str, str], deeper: int = 0) -> str:
    """The text of steps with other labels at ``level``, and with all levels from there on raised."""

    def move(found: re.Match[str]) -> str:
        own = int(found[1])
        label = labels.get(found[2], found[2]) if own == level else found[2]
        return f"<{own + deeper if own >= level else own}>{label}"

    return re.sub(r"(?<!<)<(\d+)>(\w*)", move, text)


def rename_symbols(editor: ModuleEditor, names: Mapping[str, str], qualifier: str = "") -> Iterator[Edit]:
    """The edits that rename symbols of the module's level, or of the instance ``qualifier``, such as ``I!``.

    Bound variables keep their names.
    """
    free = (o for o in list_occurrences(editor) if o.binder is None and o.qualifier == qualifier)
    yield from (o.rename(names[o.name]) for o in free if o.name in names)
    yield from () if qualifier else editor.rename_in_comments(names)


class Induction(Struct, frozen=True):
    r"""A proof that the predicate ``name`` is inductive.

    initiation   the theorem or step ``Init => I``; None if there is none.
    consecution  the theorem or step ``I /\ [Next]_v => I'``.
    definition   the predicate's definition, if it is in this module.
    """

    name: str
    initiation: Provable | None
    consecution: Provable
    definition: ast.OpDef | None

    @property
    def conjuncts(self) -> list[ast.Expr]:
        return [] if self.definition is None else list_conjuncts(self.definition.body)

    @property
    def names(self) -> list[str]:
        """The name of each conjunct; empty for one that is written out."""
        return [name_of(conjunct) for conjunct in self.conjuncts]

    @property
    def sides(self) -> tuple[Provable, ...]:
        return (self.consecution,) if self.initiation is None else (self.initiation, self.consecution)

    @property
    def has_steps_for_conjuncts(self) -> bool:
        return self.initiation is not None and all(map(self.find_steps, self.sides))

    @property
    def can_grow(self) -> bool:
        """Whether the invariant is defined in the module in a form to which conjuncts can be added."""
        return self.definition is not None and bool(len(self.conjuncts) > 1 or name_of(self.definition.body))

    def find_steps(self, side: Provable) -> dict[str, ast.Step]:
        """The steps of the initiation or the consecution that prove one conjunct each, by its name."""
        names = set(self.names) - {""}
        return {get_predicate(s): s for s in list_substeps(side) if s.id.label and get_predicate(s) in names}

    def list_steps(self) -> list[tuple[str, ast.Step]]:
        """Those of both sides."""
        return [pair for side in self.sides for pair in self.find_steps(side).items()]


def list_inductions(module: ast.Module) -> list[Induction]:
    """The inductive invariants that the module's proofs establish, in the order of the text."""
    theorems = (u for u in module.units if isinstance(u, ast.Theorem))
    stated = [
        node for t in theorems for node in list[Provable]((t, *list_substeps(t))) if get_predicate(node)
    ]
    units, found = index_units(module), []
    for node in stated:
        name, given, goal = get_predicate(node), list_premises(node), get_goal(node)
        is_about_steps = goal and list_operands(goal, "'") and any(isinstance(p, ast.Box) for p in given)
        if is_about_steps and name in map(name_of, given):
            concluding = [n for n in stated if name_of(get_goal(n)) == name]
            initial = (n for n in concluding if any("Init" in x for x in collect_names(*list_premises(n))))
            other = (n for n in concluding if len(list_premises(n)) == 1)
            definition = unit if isinstance(unit := units.get(name), ast.OpDef) else None
            found.append(Induction(name, next(initial, None) or next(other, None), node, definition))
    return found
