"""Random edits of a specification, of the kinds that its authors make.  No edit touches a proof."""

import re
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from pathlib import Path
from random import Random

from tlaverify.check.proofs.edit import Edit, ModuleEditor
from tlaverify.language.semantics.load import load_module
from tlaverify.language.semantics.printing import ONE_LINE, show
from tlaverify.language.syntax import ast
from tlaverify.language.syntax.walk import nodes
from tlaverify.models.systems.read import read_system
from tlaverify.search.repair.statements import (
    collect_names,
    index_units,
    list_conjuncts,
    reach_names,
    rename_symbols,
)

NAMES = ("Advance", "Handle", "Proceed", "Perform", "Transfer")
SWAPS = {"<": "<=", ">": ">=", "<=": "<", ">=": ">", "+": "-", "#": "=", "=": "#", "\\cup": "\\cap"}


@dataclass(frozen=True)
class Edited:
    """The new specification and configuration, and the edit in words."""

    text: str
    configuration: str
    words: str


class Specification:
    """A module's text, with its actions and their guards.  Each edit returns None if it does not apply."""

    def __init__(self, file: Path, configuration: str, lemmas: Sequence[str]) -> None:
        module = load_module(file).main
        self.system, self.configuration, self.lemmas = read_system(module, "Spec"), configuration, lemmas
        self.editor = ModuleEditor(module.source.text)
        self.units = {n: u for n, u in index_units(self.editor.tree).items() if isinstance(u, ast.OpDef)}
        names = dict.fromkeys(a.name for a in self.system.actions if a.name not in ("Next", "Terminating"))
        self.actions = [self.units[name] for name in names if name in self.units]
        self.variables = [v.name for v in self.system.variables]
        self.stepwise = {n for n in self.units if reach_names([n], self.units) & {"'", "UNCHANGED"}}

    def done(self, edits: Sequence[Edit], words: str, configuration: str = "") -> Edited:
        return Edited(self.editor.apply(edits), configuration or self.configuration, words)

    def text(self, node: ast.Node) -> str:
        return self.editor.source(node)

    def put(self, node: ast.Node, text: str) -> Edit:
        return self.editor.replace(self.editor.start(node), self.editor.end(node), text)

    def guards(self, action: ast.OpDef) -> list[ast.Expr]:
        lists = sorted((n for n in nodes(action.body) if isinstance(n, ast.Junction)), key=lambda n: n.span)
        parts = [item for n in lists[:2] if n.op == "/\\" for item in n.items] or list_conjuncts(action.body)
        return [p for p in parts if not collect_names(p) & {"'", "UNCHANGED", "TRUE", *self.stepwise}]

    def conditions(self, action: ast.OpDef | None) -> list[str]:
        """The one-line guards of other actions that have a meaning at the top of this one."""
        bound = {n for u in self.actions for x in nodes(u) for n in _bound(x)}
        free = bound - {p.name for p in action.params} if action else bound
        above = {n for n, u in self.units.items() if action and u.span >= action.span}
        found = (g for other in self.actions if other is not action for g in self.guards(other))
        closed = (
            g
            for g in found
            if not (collect_names(g) - {n for x in nodes(g) for n in _bound(x)}) & (free | above)
        )
        own = {n for x in nodes(action) for n in _bound(x)} if action else set()
        texts = (self.text(g) for g in closed if not own & {n for x in nodes(g) for n in _bound(x)})
        return [t for t in texts if "\n" not in t]

    def conjoined(self, unit: ast.OpDef, text: str) -> list[Edit]:
        body, end = unit.body, self.editor.end(unit.body)
        inner = body.body if isinstance(body, ast.Quant) else body
        if isinstance(inner, ast.Junction) and inner.op == "/\\":
            return [Edit(end, end, f"\n{' ' * (inner.span.column - 1)}/\\ {text}")]
        start = self.editor.start(body)
        return [Edit(start, start, "("), Edit(end, end, f") /\\ {text}")]

    def calls(self, action: ast.OpDef, names: Sequence[str], everywhere: bool = False) -> list[Edit]:
        """Replace the calls of the action by a disjunction."""
        inside = reach_names(["Next"], self.units)
        users = (u for n, u in self.units.items() if u is not action and (everywhere or n in inside))
        found = (n for u in users for n in nodes(u) if isinstance(n, ast.OpApp))
        calls = [n for n in found if getattr(n.path[0], "name", "") == action.name]
        either = ((n, " \\/ ".join(self.text(n).replace(action.name, x, 1) for x in names)) for n in calls)
        return [self.put(call, f"({text})") for call, text in either]

    def variant(self, action: ast.OpDef, name: str, edits: Sequence[Edit]) -> str:
        """The text of the action under another name, after edits inside it."""
        changed = ModuleEditor(self.editor.apply([*edits, *self._renaming(action.name, name, [action])]))
        return changed.source(index_units(changed.tree)[name])

    def new_action(self, chance: Random) -> Edited | None:
        action, way = chance.choice(self.actions), chance.choice(("guarded", "unguarded", "loss"))
        sets = [v for v in self.variables if re.search(rf"\b{v} = {{}}", self.editor.code)]
        if way == "loss" and sets:
            lost = chance.choice(sets)
            rest = ", ".join(v for v in self.variables if v != lost)
            text = f"Forget == \\E lost \\in {lost} : {lost}' = {lost} \\ {{lost}}"
            text += f" /\\ UNCHANGED <<{rest}>>" if rest else ""
            body, end = self.units["Next"].body, self.editor.end(self.units["Next"].body)
            if not isinstance(body, ast.Junction):
                return None
            more = Edit(end, end, f"\n{' ' * (body.span.column - 1)}\\/ Forget")
            return self.done(
                [self.editor.before(self.units["Next"], text + "\n"), more], f"Forget from {lost}"
            )
        name, guards, conditions = f"Fast{action.name}", self.guards(action), self.conditions(action)
        edits = self.conjoined(action, f"({chance.choice(conditions)})") if conditions else []
        if way == "unguarded" and guards:
            edits.append(self.put(chance.choice(guards), "TRUE"))
        text = self.variant(action, name, edits)
        return self.done(
            [self.editor.after(action, f"\n{text}"), *self.calls(action, [action.name, name])],
            f"{name}, {way}",
        )

    def new_variable(self, chance: Random) -> Edited | None:
        action, way = chance.choice(self.actions), chance.choice(("history", "credit", "switch"))
        first, kind, update = {
            "history": ("FALSE", "BOOLEAN", "extra' = TRUE"),
            "credit": ("2", "0..2", "extra > 0 /\\ extra' = extra - 1"),
            "switch": ("TRUE", "BOOLEAN", "UNCHANGED extra"),
        }[way]
        declared = next(u for u in self.editor.tree.units if isinstance(u, ast.VariableDecl))
        end = self.editor.end(self.units["vars"].body) - 2
        edits = [self.editor.after(declared, "VARIABLE extra"), Edit(end, end, ", extra")]
        if way == "switch" and (guards := [g for g in self.guards(action) if "\n" not in self.text(g)]):
            guard = chance.choice(guards)
            edits.append(self.put(guard, f"(extra => ({self.text(guard)}))"))
        edits += self.conjoined(self.units["Init"], f"extra = {first}")
        if "TypeOK" in self.units and (chance.random() < 0.5 or "TypeOK" in self.configuration):
            edits += self.conjoined(self.units["TypeOK"], f"extra \\in {kind}")
        for other in self.actions:
            edits += self.conjoined(other, update if other is action else "UNCHANGED extra")
        return self.done(edits, f"{way} in {action.name}")

    def _renaming(self, old: str, new: str, units: Sequence[ast.Node]) -> list[Edit]:
        """The edits that rename a symbol inside these units only."""
        ranges = [range(self.editor.start(unit), self.editor.end(unit)) for unit in units]
        return [
            edit for edit in rename_symbols(self.editor, {old: new}) if any(edit.start in r for r in ranges)
        ]

    def renaming(self, chance: Random) -> Edited | None:
        way = chance.choice(("action", "variable", "definition"))
        checked = [w for w in re.sub("CONSTRAINT.*", "", self.configuration).split() if w in self.units]
        others = sorted(
            reach_names(["Next", *checked], self.units) & self.units.keys() - self.stepwise - {"Init", "vars"}
        )
        old = chance.choice(
            {"action": [a.name for a in self.actions], "variable": self.variables}.get(way, others)
        )
        new = chance.choice(NAMES) if chance.random() < 0.5 else f"{old}Now"
        new = new.lower() if way == "variable" else new
        spec = tuple(u for u in self.editor.tree.units if not isinstance(u, ast.Theorem))
        edits = self._renaming(old, new, spec)
        return self.done(edits, f"{old} to {new}", re.sub(rf"\b{old}\b", new, self.configuration))

    def weaker_guard(self, chance: Random) -> Edited | None:
        action = chance.choice(self.actions)
        if not (guards := self.guards(action)):
            return None
        guard, conditions = chance.choice(guards), self.conditions(action)
        if conditions and "\n" not in self.text(guard) and chance.random() < 0.5:
            text = f"(({self.text(guard)}) \\/ ({chance.choice(conditions)}))"
            return self.done([self.put(guard, text)], f"{action.name}: {text}")
        return self.done(
            [self.put(guard, "TRUE")], f"{action.name} without {self.text(guard).splitlines()[0]}"
        )

    def stronger_guard(self, chance: Random) -> Edited | None:
        action = chance.choice(self.actions)
        if not (conditions := self.conditions(action)):
            return None
        text = f"{chance.choice(('', '~'))}({chance.choice(conditions)})"
        if chance.random() < 0.5:
            return self.done(self.conjoined(action, text), f"{action.name}: {text}")
        head = "Allowed" + (f"({', '.join(p.name for p in action.params)})" if action.params else "")
        edits = [self.editor.before(action, f"{head} == {text}\n"), *self.conjoined(action, head)]
        return self.done(edits, f"{action.name}: {head} == {text}")

    def split(self, chance: Random) -> Edited | None:
        action, variable = chance.choice(self.actions), chance.choice(self.variables)
        condition = chance.choice(self.conditions(action) or [f"{variable} = {{}}"])
        names = f"{action.name}Early", f"{action.name}Late"
        parts = (
            self.variant(action, n, self.conjoined(action, f"{s}({condition})"))
            for n, s in zip(names, ("", "~"), strict=True)
        )
        return self.done(
            [self.put(action, "\n\n".join(parts)), *self.calls(action, names, True)],
            f"{action.name} by {condition}",
        )

    def new_invariant(self, chance: Random) -> Edited | None:
        """A lemma of the old proof, or the claim that two actions are never enabled together."""
        if not self.lemmas:
            return None
        one, other = (chance.choice(self.system.actions) for _ in range(2))
        formula = chance.choice(self.lemmas)
        if chance.random() < 0.6:
            enabled = []
            for action in (one, other):
                unit = self.units.get(action.name)
                guards = [self.text(g) for g in self.guards(unit)] if unit else []
                if (
                    unit is None
                    or not guards
                    or len(unit.params) != len(action.parameters)
                    or "\n" in "".join(guards)
                ):
                    return None
                bounds = zip(unit.params, action.parameters, strict=True)
                binders = "".join(
                    f"\\E {p.name} \\in {show(b.domain, ONE_LINE)} : " for p, b in bounds if b.domain
                )
                enabled.append("(" + binders + " /\\ ".join(f"({g})" for g in guards) + ")")
            formula = f"{enabled[0]} => {chance.choice(('', '~'))}{enabled[1]}"
            if one is other:
                return None
        last = self.editor.tree.units[-1]
        text = "\nNewInvariant ==\n  " + formula.replace("\n", "\n  ")
        return self.done(
            [self.editor.after(last, text)],
            formula.splitlines()[0],
            self.configuration + "\nINVARIANT NewInvariant\n",
        )

    def bug(self, chance: Random) -> Edited | None:
        """Another operator, or an update that is forgotten."""
        action = chance.choice(self.actions)
        found = [
            n
            for n in nodes(action.body)
            if isinstance(n, ast.OpApp) and len(getattr(n.path[0], "args", ())) == 2
        ]
        if not (found := [n for n in found if getattr(n.path[0], "name", "") in SWAPS]):
            return None
        node = chance.choice(sorted(found, key=lambda n: n.span))
        head = node.path[0]
        assert isinstance(head, ast.Name)
        left, right = map(self.text, head.args)
        text = f"{left} = {left[:-1]}" if left.endswith("'") else f"{left} {SWAPS[head.name]} {right}"
        return None if "\n" in text else self.done([self.put(node, text)], f"{action.name}: {text}")


def _bound(node: ast.Node) -> Iterator[str]:
    if isinstance(node, ast.BindGroup):
        yield from node.names
    elif isinstance(node, ast.Arity):
        yield node.name


KINDS: dict[str, Callable[[Specification, Random], Edited | None]] = {
    "new action": Specification.new_action,
    "new variable": Specification.new_variable,
    "renaming": Specification.renaming,
    "weaker guard": Specification.weaker_guard,
    "stronger guard": Specification.stronger_guard,
    "split": Specification.split,
    "new invariant": Specification.new_invariant,
    "bug": Specification.bug,
}
