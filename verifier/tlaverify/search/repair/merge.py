"""Take lemmas, steps and theorems from a proof that ``verify infer`` has found, and add them to a module."""

import re
from collections.abc import Container, Iterable, Iterator, Mapping, Set
from itertools import chain
from typing import Final

from tlaverify.check.proofs.edit import Edit, ModuleEditor
from tlaverify.kernel.term import free_name
from tlaverify.language.syntax import ast
from tlaverify.language.syntax.extends import extending
from tlaverify.search.repair.removal import remove_conjuncts, remove_lemmas
from tlaverify.search.repair.scopes import list_occurrences
from tlaverify.search.repair.statements import (
    Induction,
    NamedUnit,
    Provable,
    collect_names,
    find_last_named,
    generate_new_labels,
    index_units,
    list_conjuncts,
    list_inductions,
    list_operands,
    list_substeps,
    reach_names,
    relabel_steps,
    rename_symbols,
)
from tlaverify.search.repair.workbench import Version


class Donor:
    """A found proof, with its names adapted to the module ``version``.

    A unit that the module already has gets the module's name for it.  Another unit whose name is taken gets a
    new one, and so does a local name.

    into     the module's induction that will take over the lemmas.  Its names replace those of the donor's.
    result   the name for the last theorem.
    retyped  whether the type invariant of ``into`` may be replaced, and not only extended.
    """

    def __init__(
        self,
        version: Version,
        text: str,
        into: Induction | None = None,
        result: str = "",
        protected: Container[str] = (),
        retyped: bool = False,
    ) -> None:
        self._version: Final = version
        found, own = ModuleEditor(text), version.units
        units, names = index_units(found.tree), dict[str, str]()
        self.types: ast.OpDef | None = None
        """The module's type invariant, if the donor's definition of it is to replace it."""
        if into is not None and (theirs := list_inductions(found.tree)):
            names[theirs[-1].name] = into.name
            for one, other in zip(theirs[-1].sides, into.sides, strict=False):
                theorems = [side.name for side in (one, other) if isinstance(side, ast.Theorem) and side.name]
                if len(theorems) == 2:
                    names[theorems[0]] = theorems[1]
            new, old = units.get(theirs[-1].names[0]), own.get(into.names[0])
            if isinstance(new, ast.OpDef) and isinstance(old, ast.OpDef) and _are_types(new, old):
                found_types, own_types = set(list_conjuncts(new.body)), set(list_conjuncts(old.body))
                more, fewer = found_types >= own_types, found_types <= own_types
                if old.name not in protected and (more or fewer or retyped):
                    names[new.name] = old.name
                    self.types = old if retyped or not fewer else None
        shared = set(names.values())
        taken = {*version.module.scope.names, *collect_names(version.editor.tree)}
        forms = {_normalise(unit, {}): name for name, unit in own.items()}
        for name, unit in units.items():
            if name not in names and (twin := forms.get(_normalise(unit, names))) is not None:
                shared.add(names.setdefault(name, twin))
            elif name not in names:
                wanted = result if result and unit is found.tree.units[-1] else name
                names[name] = _choose_name(wanted, {*taken, *names.values(), *units.keys() - {name}})
        local = _rename_locals(found, {*version.module.scope.names, *names.values()})
        self.editor: Final = ModuleEditor(found.apply([*rename_symbols(found, names), *local]))
        self.units: Final = index_units(self.editor.tree)
        self.new: Final = {name: unit for name, unit in self.units.items() if name not in shared}
        self.result: Final = [*self.units.values()][-1]
        self.inductions: Final = list_inductions(self.editor.tree)

    @property
    def induction(self) -> Induction:
        return self.inductions[-1]

    def list_missing_units(self, names: Iterable[str]) -> list[NamedUnit]:
        """The units that the module lacks, among those of the names and those that they use."""
        used = reach_names(names, self.new)
        return [unit for name, unit in self.new.items() if name in used]

    def copy_text(self, units: Iterable[NamedUnit]) -> str:
        editor = self.editor
        return "\n\n".join(editor.text[editor.start_with_comment(u) : editor.end(u)] for u in units)

    def apply_edits(self, edits: Iterable[Edit]) -> str:
        """The module's text after the edits, with the library modules that the donor extends."""
        text = self._version.editor.apply(edits)
        wanted = [n for n, _ in self.editor.tree.extends[1:] if n not in self._version.module.all_extends]
        return extending(ModuleEditor(text).tree, text, wanted)

    def append_result(self, inserted: Container[NamedUnit] = ()) -> list[Edit]:
        """The edits that append the last theorem, with all units that are neither there nor inserted."""
        editor = self._version.editor
        units = [u for u in self.list_missing_units([self.result.name or ""]) if u not in inserted]
        return [editor.after(editor.tree.units[-1], "\n" + self.copy_text(units))] if units else []

    def strengthen(self, into: Induction, wanted: Set[str], stale: Set[str]) -> tuple[list[Edit], list[str]]:
        """The edits that add the donor's conjuncts ``wanted`` to the invariant, and the new names.

        stale  the conjuncts whose steps the donor's replace.
        """
        editor, theirs = self._version.editor, self.induction
        assert into.definition is not None
        added = [name for name in theirs.names if name in wanted and name not in into.names]
        edits, used = [], set(added)
        for side, other in zip(reversed(into.sides), reversed(theirs.sides), strict=False):
            own, given = into.find_steps(side), theirs.find_steps(other)
            last = list_substeps(side)[-1].proof if own else None
            if not isinstance(last, ast.By):
                continue
            fresh, anchor = generate_new_labels(list_substeps(side)), find_last_named(own.values())
            labels = {name: step.id.label for name, step in own.items()}
            labels |= {name: next(fresh) for name in given if name in wanted and name not in own}
            mapping = {step.id.label or "": labels.get(name) or "" for name, step in given.items()}
            cited = collect_names(*(s.proof for s in given.values() if isinstance(s.proof, ast.By)))
            for name, step in given.items():
                if name not in wanted or (name in own and name not in stale):
                    continue
                text = relabel_steps(self.editor.source(step), 1, mapping, anchor.id.level - 1)
                used |= collect_names(step)
                if name in own:
                    text = text.replace("\n", "\n" + " " * (own[name].span.column - 1))
                    edits.append(editor.replace(editor.start(own[name]), editor.end(own[name]), text))
                elif step.id.text in cited:
                    edits.append(editor.before(next(iter(own.values())), text))
                else:
                    edits.append(editor.after(anchor, text))
            edits += editor.cite(last, [f"<{anchor.id.level}>{labels[n]}" for n in added if n in given], [])
        if units := self.list_missing_units(used):
            edits += self._insert_units(units, into.definition)
        if self.types is not None and self.types.name in wanted:
            text = self.copy_text([self.units[self.types.name]])
            edits.append(editor.replace(editor.start_with_comment(self.types), editor.end(self.types), text))
        if added:
            edits.append(append_conjuncts(editor, into.definition, added))
        return edits, added

    def _insert_units(self, units: list[NamedUnit], above: ast.Node) -> Iterator[Edit]:
        """Put assumptions that use no new definition below the module's last one; the rest above a unit."""
        editor, own = self._version.editor, self._version.units.keys() | self.new.keys()
        earlier = [u for u in editor.tree.units if isinstance(u, ast.Assumption) and u.span < above.span]
        assumed = [
            u for u in units if isinstance(u, ast.Assumption) and earlier and own.isdisjoint(collect_names(u))
        ]
        if assumed:
            yield editor.after(earlier[-1], "\n" + self.copy_text(assumed))
        if rest := [u for u in units if u not in assumed]:
            yield editor.before(above, self.copy_text(rest) + "\n")


def _rename_locals(editor: ModuleEditor, taken: Set[str]) -> Iterator[Edit]:
    """The edits that rename the bound variables and local definitions whose names are taken."""
    local = [o for o in list_occurrences(editor) if o.binder is not None]
    used = {*taken, *(o.name for o in local)}
    for name in sorted({o.name for o in local if o.name in taken}):
        used.add(new := _choose_name(name, used))
        yield from (o.rename(new) for o in local if o.name == name)


def _choose_name(name: str, taken: Set[str]) -> str:
    stem = name.rstrip("0123456789") if name in taken else name
    return free_name(stem, lambda n: n in taken or (n == stem != name), "")


def _are_types(*definitions: ast.OpDef) -> bool:
    """Whether ``verify infer`` has named the definitions as type invariants."""
    return all(re.fullmatch(r"Types\d*", d.name) for d in definitions)


def _normalise(unit: NamedUnit, names: Mapping[str, str]) -> str:
    """What the unit says, without its own name, and with other names for some identifiers."""
    said = unit.statement if isinstance(unit, ast.Theorem) else getattr(unit, "body", unit)
    text = repr((type(unit).__name__, getattr(unit, "params", ()), said))
    return re.sub(r"(?<=Name\(name=')\w+", lambda found: names.get(found[0], found[0]), text)


def append_conjuncts(editor: ModuleEditor, definition: ast.OpDef, texts: Iterable[str]) -> Edit:
    """The edit that adds conjuncts to a definition, as bullets if it has bullets.

    Each text must bind more tightly than a conjunction.  One with several lines may not contain bullets.
    """
    body, last = definition.body, list_conjuncts(definition.body)[-1]
    new_line = "\n" + " " * (body.span.column - 1)
    if isinstance(body, ast.Junction):
        at, separator = editor.after(last, "").start, new_line
    else:
        at, separator = editor.end(last), " "
    indented = (text.replace("\n", new_line + "   ") for text in texts)
    return Edit(at, at, "".join(f"{separator}/\\ {text}" for text in indented))


def weaken_invariant(version: Version, induction: Induction, gone: Set[int]) -> list[Edit]:
    """The edits that remove the conjuncts with these indices from the invariant and from its proof."""
    names = {induction.names[i] for i in gone} - {""}
    inside = (remove_lemmas(version.editor, side, names) for side in induction.sides if names)
    return [*remove_conjuncts(version.editor, induction.conjuncts, gone), *chain.from_iterable(inside)]


def merge_theorem(
    version: Version, text: str, name: str, protected: Container[str] = ()
) -> tuple[str, list[str]]:
    """Add the last theorem of a found proof to a generated module, under this name.

    Returns the new text, and the names of the invariant's new conjuncts.  The theorems share one invariant,
    unless an assumption fixes the value of a constant: it would then restrict them all.
    """
    editor, found = version.editor, ModuleEditor(text).tree
    into = next((i for i in version.inductions if i.has_steps_for_conjuncts and i.can_grow), None)
    theirs = list_inductions(found)
    shares = into is not None and into.name not in protected and isinstance(into.consecution, ast.Theorem)
    shares = shares and len(theirs) == 1 and theirs[0].has_steps_for_conjuncts and theirs[0].can_grow
    if into is None or not shares or _fixes_constants(found) or _fixes_constants(editor.tree, *into.sides):
        return append_units(version, text, name), []
    donor = Donor(version, text, into, name, protected)
    if donor.result.name not in donor.new:
        return version.text, []
    wanted = set(donor.induction.names)
    if (goals := wanted & collect_names(donor.result)) and goals <= into.find_steps(into.consecution).keys():
        wanted = set()  # the property is a conjunct already
    retyped = {donor.types.name} & wanted if donor.types is not None else set()
    edits, added = donor.strengthen(into, wanted, retyped)
    earlier = donor.list_missing_units(collect_names(*donor.induction.sides) | wanted) if wanted else []
    return donor.apply_edits([*edits, *donor.append_result(earlier)]), [*added, *retyped]


def append_units(version: Version, text: str, name: str) -> str:
    """Append the last theorem of a found proof, under this name, with all units that the module lacks."""
    donor = Donor(version, text, result=name)
    return donor.apply_edits(donor.append_result())


def _fixes_constants(module: ast.Module, *citing: Provable) -> bool:
    """Whether an assumption is an equation; with ``citing``, only one that these proofs cite."""
    assumptions = (u for u in module.units if isinstance(u, ast.Assumption))
    return any(
        list_operands(a.body, "=") for a in assumptions if not citing or a.name in collect_names(*citing)
    )
