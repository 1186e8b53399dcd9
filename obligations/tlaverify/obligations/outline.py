"""The tree of a theorem's steps, with their ids and the places of their text.

A step's id is a path such as ``Module!Theorem!<1>2!<2>3``.  An unnamed step has its number among its
siblings: ``<4>#2`` is the second step of its list.  A QED step at level n is named ``<n>QED``, whatever
its label.
"""

from collections.abc import Iterator, Sequence

from tlaverify.kernel.sequent import Place
from tlaverify.language.semantics.program import ModuleInfo, NestedUnit, RefusedUnit, TheoremUnit, UseHideUnit
from tlaverify.language.syntax import ast
from tlaverify.language.syntax.source import Source
from tlaverify.obligations.step_outline import StepOutline

__all__ = ["StepOutline", "outline_of", "outline_of_text", "step_names"]


def step_names(steps: Sequence[ast.Step]) -> tuple[str, ...]:
    """The names of the steps in one list, as parts of their ids.

    ``<1>2`` for a named step, ``<1>#3`` for an unnamed step in third place, ``<1>QED`` for QED.
    """
    return tuple(_step_name(step, number) for number, step in enumerate(steps, 1))


def walk_steps(name: str, node: ast.Theorem | ast.Step) -> Iterator[tuple[str, ast.Theorem | ast.Step]]:
    """The node with the id ``name``, and each step below it with its id, in the order of the text."""
    yield name, node
    steps = node.proof.steps if isinstance(node.proof, ast.Steps) else ()
    for own, step in zip(step_names(steps), steps, strict=True):
        yield from walk_steps(f"{name}!{own}", step)


def _step_name(step: ast.Step, number: int) -> str:
    if isinstance(step.body, ast.Qed):
        return f"<{step.id.level}>QED"
    return step.id.text if step.id.label else f"<{step.id.level}>#{number}"


def outline_of(module: ModuleInfo) -> tuple[StepOutline, ...]:
    """The theorems of a module and of its nested and appended modules, each after those that it can cite.

    A module-level USE is also included, under a name such as ``line 12``, because its formulas have
    obligations.
    """
    return tuple(theorem for top in module.citation_order for theorem in _outline(top))


def _outline(module: ModuleInfo) -> tuple[StepOutline, ...]:
    out: list[StepOutline] = []
    for unit in module.units:
        if isinstance(unit, TheoremUnit):
            out.append(_theorem(module.source, module.name, unit.id, unit.node))
        elif isinstance(unit, UseHideUnit) and not unit.node.hide:
            out.append(StepOutline(f"{module.name}!{unit.id}", unit.id, "USE", unit.place, unit.place))
        elif isinstance(unit, RefusedUnit):
            own = f"{module.name}!{unit.id}"
            out.append(StepOutline(own, unit.id, unit.keyword, unit.place, unit.place))
        elif isinstance(unit, NestedUnit):
            out.extend(_outline(unit.module))
    return tuple(out)


def outline_of_text(module: ast.Module, source: Source) -> tuple[StepOutline, ...]:
    """The theorems according to the syntax tree alone, without name resolution.

    A theorem without a name is named after its line, even if there are several in that line.
    """
    out: list[StepOutline] = []
    for unit in module.units:
        if isinstance(unit, ast.Theorem):
            out.append(_theorem(source, module.name, unit.name or f"line {unit.span.line}", unit))
        elif isinstance(unit, ast.Module):
            out.extend(outline_of_text(unit, source))
    return tuple(out)


def _theorem(source: Source, module: str, name: str, node: ast.Theorem) -> StepOutline:
    own_id, place = f"{module}!{name}", source.place(node.span)
    head, steps = _before(place, node.proof, source), _steps(source, own_id, node.proof)
    return StepOutline(own_id, name, node.keyword, head, place, children=steps)


def _steps(source: Source, parent: str, proof: ast.Proof | None) -> tuple[StepOutline, ...]:
    if not isinstance(proof, ast.Steps):
        return ()
    out = []
    for step, name in zip(proof.steps, step_names(proof.steps), strict=True):
        own_id = f"{parent}!{name}"
        place = source.place(step.span)
        out.append(
            StepOutline(
                id=own_id,
                name=name,
                keyword=_KEYWORDS.get(type(step.body), ""),
                head=_before(place, step.proof, source),
                place=place,
                alias=step.id.text if isinstance(step.body, ast.Qed) and step.id.label else None,
                children=_steps(source, own_id, step.proof),
            )
        )
    return tuple(out)


def _before(place: Place, proof: ast.Proof | None, source: Source) -> Place:
    """The part of ``place`` before the proof."""
    if proof is None:
        return place
    start = source.place(proof.span)
    return Place(place.path, place.line, place.column, start.line, start.column)


_KEYWORDS: dict[type, str] = {
    ast.Suffices: "SUFFICES",
    ast.CaseStep: "CASE",
    ast.Pick: "PICK",
    ast.Take: "TAKE",
    ast.Witness: "WITNESS",
    ast.Have: "HAVE",
    ast.Define: "DEFINE",
    ast.UseHide: "USE",
    ast.InstanceDef: "INSTANCE",
    ast.Qed: "QED",
}
