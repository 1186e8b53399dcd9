"""Theorems that generated proofs cite, with their proofs.  A test checks each module of this folder.

They are not in the library, because SANY and tlapm must be able to read a written proof without our modules.
So the proof gets a copy, in which the names avoid the user's.
"""

from collections.abc import Container, Iterable, Mapping
from functools import cache
from importlib.resources import files

from msgspec import Struct

from tlaverify.check.proofs.edit import ModuleEditor
from tlaverify.check.proofs.module import ModuleUnit
from tlaverify.check.proofs.rename import renamed_proof, renamed_text, words_in
from tlaverify.check.proofs.template import read_units
from tlaverify.induction.problem.fresh_names import pick_unused_name
from tlaverify.kernel.structs import replace
from tlaverify.language.syntax import ast
from tlaverify.language.syntax.walk import nodes


class LawModule(Struct, frozen=True):
    """The definitions and theorems of a module, by their names.

    arities  those of the definitions.
    local    the names that its formulas and proofs bind.
    cited    the names that its proofs cite from the library.
    """

    units: Mapping[str, ModuleUnit]
    arities: Mapping[str, int]
    local: frozenset[str]
    cited: frozenset[str]

    def copy_unit(self, name: str, names: Mapping[str, str], taken: Container[str]) -> ModuleUnit:
        """A unit in which ``names`` are replaced, and whose local names avoid ``taken``."""
        unit, new = self.units[name], {old: pick_unused_name(old, taken) for old in self.local} | dict(names)
        return replace(
            unit,
            name=renamed_text(unit.name, new),
            statement=renamed_text(unit.statement, new),
            proof=unit.proof and renamed_proof(unit.proof, new),
        )

    def list_support(self, theorems: Iterable[str]) -> list[str]:
        """The theorems and all units that they use, directly or not, in the order of the module."""
        used = set(theorems)
        for name, unit in reversed([*self.units.items()]):
            if name in used:
                used.update(words_in(unit.text()))
        return [name for name in self.units if name in used]

    def cite_through(self, instance: str) -> dict[str, str]:
        """The names of the cited theorems in an instance of their module.  EXTENDS could cause clashes."""
        return {name: f"{instance}!{name}" for name in self.cited}


@cache
def read_laws(module: str) -> LawModule:
    editor = ModuleEditor((files(__package__) / f"{module}.tla").read_text(encoding="utf-8"))
    units = {unit.identifier: unit for unit in read_units(editor)}
    arities = {unit.name: len(unit.params) for unit in editor.tree.units if isinstance(unit, ast.OpDef)}
    declared, cited = set[str](), set[str]()
    for node in nodes(editor.tree):
        if isinstance(node, ast.Arity | ast.OpDef | ast.FnDef):
            declared.add(node.name)
        elif isinstance(node, ast.BindGroup):
            declared.update(node.names)
        elif isinstance(node, ast.By):
            cited.update(filter(str.isidentifier, map(editor.source, node.facts)))
    return LawModule(units, arities, frozenset(declared - units.keys()), frozenset(cited - units.keys()))
