"""Minimise a module while it still shows a fault."""

from collections.abc import Callable, Iterator

from random_proofs.trees import BINDERS, By, Definition, Module, Node, Sequent, Step
from tlaverify.kernel.structs import replace

_KEEP_SORT = ("~", "/\\", "\\/", "=>", "<=>", "'", "ENABLED", "[]", "<>", "~>", "label", *BINDERS[:4])
"""The operators whose arguments have the sort of their result."""


def shrink_module(module: Module, fails: Callable[[Module], bool]) -> Module:
    """A module that still ``fails``, and from which no single step, citation or operator can be removed."""
    plain = replace(module, literals=("0", "1"))
    module = plain if fails(plain) else module
    skipped, progress = 0, False
    while True:
        candidates = [replace(module, units=units) for units in _smaller_steps(module.units)]
        found = next((n for n in range(skipped, len(candidates)) if fails(candidates[n])), None)
        if found is not None:  # the earlier candidates have just been tried, so go on from here
            module, skipped, progress = candidates[found], found, True
        elif progress:
            skipped, progress = 0, False
        else:
            return module


def _without_one[T](items: tuple[T, ...]) -> Iterator[tuple[T, ...]]:
    for index in reversed(range(len(items))):
        yield items[:index] + items[index + 1 :]


def _with_one_smaller[T](
    items: tuple[T, ...], smaller: Callable[[T], Iterator[T]]
) -> Iterator[tuple[T, ...]]:
    for index, item in enumerate(items):
        for variant in smaller(item):
            yield (*items[:index], variant, *items[index + 1 :])


def _smaller_steps(steps: tuple[Step, ...]) -> Iterator[tuple[Step, ...]]:
    for index in reversed(range(len(steps))):
        gone = steps[index]
        if gone.keyword != "QED":
            name = gone.body.name if isinstance(gone.body, Definition) else gone.name
            yield (*steps[:index], *(_forget(step, name) for step in steps[index + 1 :]))
    yield from _with_one_smaller(steps, _smaller_step)


def _forget(step: Step, name: str) -> Step:
    """The step without citations of a name or of its parts."""

    def prune(cited: By) -> By:
        kept = ([n for n in names if name not in n.split("!")] for names in (cited.facts, cited.definitions))
        return By(*map(tuple, kept))

    if isinstance(step.body, By):
        pruned = prune(step.body)
        return replace(step, body=By(("TRUE",)) if pruned == By() else pruned)
    if isinstance(step.proof, tuple):
        return replace(step, proof=tuple(_forget(inner, name) for inner in step.proof))
    return step if step.proof is None else replace(step, proof=prune(step.proof))


def _smaller_step(step: Step) -> Iterator[Step]:
    if isinstance(step.proof, tuple):
        if step.keyword != "MODULE":
            yield replace(step, proof=step.proof[-1].proof if len(step.proof) == 1 else By())
        yield from (replace(step, proof=steps) for steps in _smaller_steps(step.proof))
    elif isinstance(cited := step.proof, By):
        yield from (replace(step, proof=replace(cited, facts=f)) for f in _without_one(cited.facts))
        for definitions in _without_one(cited.definitions):
            yield replace(step, proof=replace(cited, definitions=definitions))
    body = step.body
    if isinstance(body, Sequent):
        if step.keyword != "PICK":
            yield from (replace(step, body=replace(body, context=c)) for c in _without_one(body.context))
        yield from (replace(step, body=replace(body, goal=goal)) for goal in _smaller_node(body.goal))
    elif isinstance(body, Definition):
        yield from (replace(step, body=replace(body, body=node)) for node in _smaller_node(body.body))
    elif isinstance(body, Node):
        yield from (replace(step, body=node) for node in _smaller_node(body))


def _smaller_node(node: Node) -> Iterator[Node]:
    if node.op in _KEEP_SORT:
        yield from node.args
    for args in _with_one_smaller(node.args, _smaller_node):
        yield replace(node, args=args)
