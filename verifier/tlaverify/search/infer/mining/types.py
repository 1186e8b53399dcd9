"""Let the paths supply candidates for the choice of types, and test that choice with spliced states.

If a variable has no whole type that is inductive, it gets its shape and the types of its parts.
"""

from collections.abc import Collection, Container, Iterator, Sequence

from tlaverify.induction.evidence.splicing import TRIES
from tlaverify.induction.problem.types import build_typing
from tlaverify.induction.question.types import TypeCandidates, TypeChoice, TypeFact
from tlaverify.kernel.rewrite import subterms
from tlaverify.kernel.term import Symbol, Term, builtin, is_builtin
from tlaverify.search.infer.mining.mine import Mine
from tlaverify.search.infer.mining.paths import Path


def make_candidates(mine: Mine, stated: Term) -> TypeCandidates:
    seen = {variable: root.types[0] for variable, root in mine.paths.roots.items() if root.types}
    return TypeCandidates(mine.system, stated, seen)


def begin_with_types(mine: Mine, variables: Collection[Symbol]) -> TypeChoice:
    """The strongest candidates of these variables.  The splicer gets states in which to test them."""
    mine.splicer.splice([], set(variables), TRIES // 2)
    candidates, choice = make_candidates(mine, builtin("TRUE")), TypeChoice()
    for variable, root in mine.paths.roots.items():
        if variable in variables:
            choice.facts += candidates.begin(variable, _split(variable, root), _split_deeply(variable, root))
    return choice


def begin_with_domains(mine: Mine, variables: Container[Symbol]) -> TypeChoice:
    """Only the shapes of functions and records, without those in sets and sequences."""

    def descend(variable: Symbol, path: Path, shapes: tuple[Term, ...]) -> Iterator[TypeFact]:
        if path.shape is not None and any(is_builtin(term, "Seq") for term in subterms(path.shape)):
            return
        if path.shape is not None and mine.is_true(path.shape):
            yield TypeFact(variable, path.shape, shapes=shapes)
            shapes = (*shapes, path.shape)
        for part in (part for part in path.parts if is_builtin(part.term, "APPLY")):
            yield from descend(variable, part, shapes)

    roots = mine.paths.roots
    return TypeChoice([fact for v in roots if v in variables for fact in descend(v, roots[v], ())])


def _split(variable: Symbol, path: Path, shapes: tuple[Term, ...] = ()) -> Iterator[TypeFact]:
    """The shape of the path, and the types of its parts."""
    if path.shape is not None:
        yield TypeFact(variable, path.shape, shapes=shapes)
        shapes = (*shapes, path.shape)
    for part in path.parts:
        facts, simpler = _split(variable, part, shapes), _split_deeply(variable, part, shapes)
        for formula in reversed(part.list_type_facts()):
            facts = iter([TypeFact(variable, formula, facts, simpler, shapes)])
        yield from facts


def _split_deeply(variable: Symbol, path: Path, shapes: tuple[Term, ...] = ()) -> Iterator[TypeFact]:
    """The shapes down to the first record or tuple, and the types of its fields."""
    while len(path.parts) == 1:
        if path.shape is not None:
            yield TypeFact(variable, path.shape, shapes=shapes)
            shapes = (*shapes, path.shape)
        (path,) = path.parts
    yield from _split(variable, path, shapes)


def weaken_by_splicing(mine: Mine, choice: TypeChoice) -> None:
    """Replace the facts that have a counterexample, and those at which the prover would probably fail."""
    while false := _find_refuted(mine, choice.formulas) or _find_doubtful_naturals(mine, choice):
        typed = _list_whole_types(mine, choice)
        choice.replace_false(false)
        left = _list_whole_types(mine, choice)
        # A variable cannot keep its type if it gets values from one that has none.
        choice.replace_unproved([left[v] for v in left if mine.reach([v]) & (typed.keys() - left.keys())])


def _list_whole_types(mine: Mine, choice: TypeChoice) -> dict[Symbol, Term]:
    return {f.variable: f.formula for f in choice.facts if build_typing(mine.system, f.formula).types}


def _find_refuted(mine: Mine, formulas: Sequence[Term]) -> list[Term]:
    """The formulas that are false in a reachable state, or after a step from a spliced one."""
    if false := [formula for formula in formulas if not mine.is_true(formula)]:
        return false
    states = mine.splicer.select_satisfying(formulas)[-TRIES // 2 :]
    return [formula for formula in formulas if mine.can_break(formula, states)]


def _find_doubtful_naturals(mine: Mine, choice: TypeChoice) -> list[Term]:
    """Whether a number that is computed from integers stays in Nat mostly depends on lemmas."""
    signed = {v for v, type_ in _list_whole_types(mine, choice).items() if builtin("Int") in subterms(type_)}
    natural = {formula for path in mine.paths.every for formula in path.list_type_facts()[:-1]}
    return [f.formula for f in choice.facts if f.formula in natural and signed & mine.reach([f.variable])]
