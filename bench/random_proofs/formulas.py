"""Random expressions.  Most are variations of earlier ones, because unrelated formulas prove nothing."""

from collections.abc import Collection, Sequence
from typing import Final, NamedTuple

from random_proofs.dice import Dice
from random_proofs.semantics import ACTION, CONSTANT, STATE, TEMPORAL
from random_proofs.trees import BINDERS, Definition, Node, apply_name, make_node, substitute_names
from tlaverify.kernel.structs import replace


class Signature(NamedTuple):
    """The sorts of a result and of the arguments: "f" is a formula and "v" is a value."""

    sort: str
    params: str = ""


VALUE, FORMULA = Signature("v"), Signature("f")
_NAMES: Final = {
    VALUE: "x y c d n m k",
    FORMULA: "A B C D",
    Signature("f", "v"): "P Q",
    Signature("v", "v"): "F G",
    Signature("f", "vv"): "R",
    Signature("f", "f"): "Op",
}
_AWKWARD: Final = {
    **dict.fromkeys(("and", "or", "not", "ite"), 15),
    **dict.fromkeys(("xor", "distinct", "let", "forall", "exists", "select", "store", "as", "div", "abs"), 1),
    **dict.fromkeys(("true", "false", "Int", "Bool", "U", "x1", "x_1", "_x", "1x", "mem", "prime"), 1),
}
"""Names that mean something in SMT-LIB, or that resemble generated names, with weights."""
_OPERATORS: Final = (
    # the sort of the result, the operator, the sorts of its arguments, its level, its weight
    ("f", "=", "vv", CONSTANT, 5),
    ("f", "in", "v", CONSTANT, 1),
    ("f", "~", "f", CONSTANT, 2),
    ("f", "/\\", "ff", CONSTANT, 2),
    ("f", "\\/", "ff", CONSTANT, 1),
    ("f", "=>", "ff", CONSTANT, 2),
    ("f", "<=>", "ff", CONSTANT, 1),
    ("f", "\\A", "f", CONSTANT, 2),
    ("f", "\\E", "f", CONSTANT, 1),
    ("f", "\\A in", "f", CONSTANT, 1),
    ("f", "\\E in", "f", CONSTANT, 1),
    ("f", "ENABLED", "f", STATE, 2),
    ("f", "'", "f", ACTION, 2),
    ("f", "UNCHANGED", "v", ACTION, 2),
    ("f", "[]", "f", TEMPORAL, 8),
    ("f", "<>", "f", TEMPORAL, 3),
    ("f", "~>", "ff", TEMPORAL, 1),
    ("f", "[][]_", "fv", TEMPORAL, 2),
    ("f", "<><<>>_", "fv", TEMPORAL, 1),
    ("f", "WF", "fv", TEMPORAL, 1),
    ("f", "SF", "fv", TEMPORAL, 1),
    ("v", "IF", "fvv", CONSTANT, 1),
    ("v", "CHOOSE", "f", CONSTANT, 1),
    ("v", "'", "v", ACTION, 5),
)
_ARGUMENT_LEVELS: Final = {
    "ENABLED": ACTION,
    "'": STATE,
    "UNCHANGED": STATE,
    "[]": STATE,
    "<>": STATE,
    "~>": STATE,
    "[][]_": ACTION,
    "<><<>>_": ACTION,
    "WF": ACTION,
    "SF": ACTION,
}
_PREFIXES: Final = {
    "[]": 3,
    "<>": 1,
    "'": 2,
    "~": 1,
    "ENABLED": 1,
    "ENABLED '": 1,
    "~ ENABLED ~": 1,
    "~ ENABLED ~ '": 1,
    "[] <>": 0.5,
    "<> []": 0.5,
}
"""The modalities of TLA+, with weights: "always", "in the next state", "in every next state" and so on."""
_CHANGES: Final = {"take a part": 4, "add a prefix": 5, "combine": 2, "replace a part": 2}


def _add_prefix(prefix: str, formula: Node) -> Node:
    for op in reversed(prefix.split()):
        formula = make_node(op, formula)
    return formula


class Formulas:
    """Generates expressions for one module.  They may be ill-formed: the semantics decides that.

    signatures  the signature of each name.  It is the same wherever the name is declared, so that the text of
                a formula can be used again in another scope.
    """

    def __init__(self, dice: Dice) -> None:
        self._dice: Final = dice
        self.signatures: Final[dict[str, Signature]] = {}
        awkward = dict(_AWKWARD)
        share = dice.choice((0, 0.5, 1))
        for signature, names in dice.sample(list(_NAMES.items()), len(_NAMES)):
            for rank, plain in enumerate(names.split(), 1):
                name = dice.pick_weighted(awkward) if dice.chance(share / rank) else plain
                awkward.pop(name, None)
                self.signatures[name] = signature
        self._declarable: Final = dict(self.signatures)

    def pick_new_name(self, signature: Signature, taken: Collection[str]) -> str | None:
        """Usually the first free name, so that different scopes declare the same names."""
        free = [name for name, own in self._declarable.items() if own == signature and name not in taken]
        if not free:
            return None
        return free[0] if self._dice.chance(0.7) else self._dice.choice(free)

    def make_expression(self, sort: str, names: Sequence[str], level: int, depth: int) -> Node:
        """An expression over ``names`` whose operators have at most this level."""
        known = [n for n in names if self.signatures[n].sort == sort]
        if depth <= 0:
            known = [n for n in known if sort == "f" or not self.signatures[n].params]
        if known and self._dice.chance(0.65 if sort == "v" else 0.35):
            name = self._dice.pick_recent(known)
            params = self.signatures[name].params
            if depth >= 0 or not params:
                return apply_name(name, *(self.make_expression(p, names, level, depth - 1) for p in params))
        if sort == "v" and (depth <= 0 or self._dice.chance(0.6)):
            return Node(self._dice.choice("01"))
        if depth <= 0:
            left, right = (self.make_expression("v", names, level, 0) for _ in range(2))
            return make_node("=", left, Node("0") if left == right else right)
        weights = {row[1:3]: row[4] for row in _OPERATORS if row[0] == sort and row[3] <= level}
        op, sorts = self._dice.pick_weighted(weights)
        bound = ""
        if op in BINDERS:
            bound = self.pick_new_name(VALUE, names) or "z"
            self.signatures[bound] = VALUE
            names = [*names, bound]
        level = _ARGUMENT_LEVELS.get(op, level)
        return Node(op, tuple(self.make_expression(s, names, level, depth - 1) for s in sorts), bound)

    def make_use(self, name: str, names: Sequence[str]) -> Node:
        """A small formula that mentions a new name, if one is found."""
        for _ in range(20):
            formula = self.make_expression("f", names, ACTION, self._dice.choice((0, 1, 2)))
            if any(node.name == name for node in formula.walk()):
                return formula
        return self.make_expression("f", names, ACTION, 0)

    def make_formula(self, names: Sequence[str], earlier: Sequence[Node], level: int) -> Node:
        """A new formula, or an earlier one with up to three changes."""
        if not earlier or self._dice.uses("new formula", 0.2):
            return self.make_expression("f", names, level, self._dice.choice((0, 1, 1, 2, 2, 3)))
        formula = self._dice.pick_recent(earlier)
        for _ in range(self._dice.choice((0, 0, 1, 1, 1, 1, 2, 3))):
            formula = self._change(formula, names, earlier)
        return formula

    def make_variations(self, formula: Node) -> list[Node]:
        """The formula, its parts, and the formula under a few modalities."""
        parts = [arg for arg in formula.args if self._sort(arg) == "f"]
        prefixes = {self._dice.pick_weighted(_PREFIXES): None for _ in range(4)}
        return [formula, *parts, *(_add_prefix(prefix, formula) for prefix in prefixes)]

    def is_plain(self, formula: Node) -> bool:
        """Whether the formula mentions only names of values."""
        return all(node.op != "name" or self.signatures[node.name] == VALUE for node in formula.walk())

    def _change(self, formula: Node, names: Sequence[str], earlier: Sequence[Node]) -> Node:
        dice = self._dice
        change = dice.pick_weighted(_CHANGES)
        if change == "add a prefix":
            return _add_prefix(dice.pick_weighted(_PREFIXES), formula)
        if change == "combine":
            parts = dice.sample((formula, dice.pick_recent(earlier)), 2)
            return make_node(dice.choice(("=>", "=>", "/\\", "\\/", "<=>")), *parts)
        if change == "replace a part":
            return self._replace_part(formula, names)
        if formula.op in BINDERS:
            value = Definition(formula.name, (), self.make_expression("v", names, ACTION, 2))
            return substitute_names(formula.args[0], {formula.name: value})
        return dice.choice([arg for arg in formula.args if self._sort(arg) == "f"] or [formula])

    def _replace_part(self, node: Node, names: Sequence[str]) -> Node:
        if not node.args or self._dice.chance(0.25):
            return self.make_expression(self._sort(node), names, ACTION, 1)
        args = list(node.args)
        index = self._dice.randrange(len(args))
        args[index] = self._replace_part(args[index], names)
        return replace(node, args=tuple(args))

    def _sort(self, node: Node) -> str:
        if node.op == "name":
            return self.signatures[node.name].sort
        if node.op == "'":
            return self._sort(node.args[0])
        return "v" if node.op in ("0", "1", "IF", "CHOOSE") else "f"

    def make_definition(self, name: str, names: Sequence[str], earlier: Sequence[Node]) -> Definition:
        """A definition of ``name``, or a value for it in an instance of a schema."""
        signature = self.signatures[name]
        params: list[str] = []
        for sort in signature.params:
            param = self.pick_new_name(Signature(sort), [*names, name, *params]) or f"{sort}{len(params)}"
            self.signatures[param] = Signature(sort)
            params.append(param)
        level = self._dice.choice((CONSTANT, STATE, ACTION, ACTION, TEMPORAL))
        if signature == FORMULA:
            return Definition(name, (), self.make_formula(names, earlier, level))
        body = self.make_expression(signature.sort, [*names, *params], level, self._dice.choice((0, 1, 2)))
        return Definition(name, tuple(params), body)
