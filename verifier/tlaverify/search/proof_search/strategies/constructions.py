r"""Define a set or function that proves the goal, because solvers do not invent them.

Before: ``\E A \in SUBSET S : \A x \in S : f[x] # A``.
After:  ``DEFINE D == {x \in S : x \notin f[x]}`` and the body of the goal for D.
In the same way, a fact about all sets or functions of a kind is instantiated with a defined one.

They are built from terms in the goal and the facts. Examples: the set of elements that are not in their own
image, the composition of two functions, and a function that chooses a witness for each ``\E``.
"""

from collections.abc import Callable, Iterator
from itertools import chain, count, islice, permutations
from typing import Final

from msgspec import Struct

from tlaverify.check.proofs.draft import DraftStep, StepsProof
from tlaverify.encodings.matching import match
from tlaverify.kernel.binders import bind, fresh, instantiate, open_bind
from tlaverify.kernel.rewrite import all_subterms, conjuncts, substitute, subterms
from tlaverify.kernel.sequent import Definitions, Obligation
from tlaverify.kernel.shapes import is_existential, is_filter, is_universal
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import (
    Apply,
    Bind,
    Binder,
    Bound,
    Kind,
    Level,
    Num,
    Str,
    Symbol,
    Term,
    builtin,
    conjunction,
    is_builtin,
    is_builtin_of,
    ref,
)
from tlaverify.kernel.work import OutOfWork
from tlaverify.models.systems.unfold import all_conjuncts, unfold_head
from tlaverify.obligations.prepare import prepare
from tlaverify.search.proof_search.problem import Subgoal, add_qed
from tlaverify.search.proof_search.prover import LONG
from tlaverify.search.proof_search.shapes import expose_head, list_members, match_existential, open_goal

_MAX_PARTS: Final = 3
"""Maximum number of functions, images and existential facts to build from.  Their combinations multiply."""

_SPACES: Final = {"SUBSET": "D", "Seq": "s", "[->]": "h"}
"""The operators of the sets whose members are constructed, each with the name for such a member."""

_X: Final = fresh("x")
_Y: Final = fresh("y")
_MAX_CANDIDATES: Final = 8
"""The largest number of sets or functions that are tried for one variable.

Each costs an attempt at the goal.
"""


class BuildingBlocks(Struct, frozen=True):
    """The terms of an obligation, with all definitions expanded, that constructions are built from.

    functions  the terms that are applied as functions.
    images     sets of the form ``{e(x) : x \\in S}``.
    exist      facts of the form ``\\A x \\in S : \\E y \\in T : P(x, y)``.
    sequences  the terms whose lengths are mentioned or that are in a ``Seq(S)``.
    elements   the constants that are assumed to be in a set.
    """

    functions: tuple[Term, ...]
    images: tuple[Bind, ...] = ()
    exist: tuple[Bind, ...] = ()
    sequences: tuple[Term, ...] = ()
    elements: tuple[Term, ...] = ()

    def construct_members(self, space: Apply) -> Iterator[Term]:
        """Constructed elements of the space, the likeliest first."""
        if is_builtin(space, "Seq"):
            return self._construct_sequences()
        if is_builtin(space, "SUBSET"):
            return self._construct_sets(*space.args)
        return self._construct_functions(*space.args)

    def _construct_sequences(self) -> Iterator[Term]:
        r"""Yield the split of t at ``Len(s)`` and ``s \o t`` for each pair s, t; then short sequences."""
        for s, t in permutations(self.sequences, 2):
            length, end = builtin("Len", s), builtin("Len", t)
            yield builtin("SubSeq", t, builtin("+", length, Num(1)), end)
            yield builtin("SubSeq", t, Num(1), length)
            yield builtin("\\o", s, t)
        for s in self.sequences:
            yield builtin("Tail", s)
        yield builtin("<<>>")
        yield from (builtin("<<>>", element) for element in self.elements)

    def _construct_sets(self, over: Term) -> Iterator[Term]:
        x = ref(_X)
        for image in (*(builtin("APPLY", f, x) for f in self.functions), x):
            yield bind(Binder.FILTER, (Bound(_X, over),), builtin("~", builtin("\\in", x, image)))
        yield over
        yield builtin("{}")

    def _construct_functions(self, over: Term, to: Term) -> Iterator[Term]:
        x, y = ref(_X), ref(_Y)

        def make_function(value: Term) -> Term:
            return bind(Binder.FUNCTION, (Bound(_X, over),), value)

        for image in self.images:
            if len(image.bounds) == 1 and image.bounds[0].domain == over:
                yield make_function(instantiate(image, (x,)))
        for fact in self.exist:
            inner = fact.body
            assert isinstance(inner, Bind)
            if len(fact.bounds) == len(inner.bounds) == 1 and fact.bounds[0].domain == over:
                inner = instantiate(fact, (x,))
                assert isinstance(inner, Bind)
                holds = instantiate(inner, (y,))
                yield make_function(bind(Binder.CHOOSE, (Bound(_Y, inner.bounds[0].domain),), holds))
        for f, g in permutations(self.functions, 2):
            yield make_function(builtin("APPLY", g, builtin("APPLY", f, x)))
        for f in self.functions:
            is_preimage = builtin("=", builtin("APPLY", f, y), x)
            yield make_function(bind(Binder.CHOOSE, (Bound(_Y, to),), is_preimage))
        yield make_function(x)


def collect_building_blocks(obligation: Obligation) -> BuildingBlocks:
    try:
        whole = prepare(replace(obligation, visible=frozenset(obligation.definitions), omitted=False))
    except OutOfWork:
        return BuildingBlocks(())
    terms = (whole.goal, *whole.hypotheses)
    parts = list(all_subterms(terms))
    applied = (t.args[0] for t in parts if is_builtin(t, "APPLY") and not isinstance(t.args[1], Str))
    members = [t.args for t in parts if is_builtin(t, "\\in")]
    mapped = (element for element, whole in members if _is_function_space(whole, obligation.definitions))
    named = [f for f in dict.fromkeys((*applied, *mapped)) if isinstance(f, Apply) and not f.args]
    measured = (t for t in parts if is_builtin_of(t, ("Len", "\\in")))
    sequences = (t.args[0] for t in measured if t.op.name == "Len" or is_builtin(t.args[1], "Seq"))
    closed = [t for t in dict.fromkeys(parts) if isinstance(t, Bind) and not t.free]
    functions = [term for term in named if term.op.kind is not Kind.BUILTIN and not term.free]
    images = [term for term in closed if term.binder is Binder.MAP]
    existences = [term for term in closed if is_universal(term) and is_existential(term.body)]
    closed_sequences = [t for t in dict.fromkeys(sequences) if isinstance(t, Apply) and not t.free]
    elements = [fact.args[0] for fact in reversed(whole.hypotheses) if is_builtin(fact, "\\in")]
    return BuildingBlocks(
        functions=tuple(functions[:_MAX_PARTS]),
        images=tuple(images[:_MAX_PARTS]),
        exist=tuple(existences[:_MAX_PARTS]),
        sequences=tuple(closed_sequences[:_MAX_PARTS]),
        elements=tuple(elements[:_MAX_PARTS]),
    )


def _is_function_space(domain: Term | None, definitions: Definitions) -> bool:
    return is_builtin(find_space(domain, definitions), "[->]")


def find_space(domain: Term | None, definitions: Definitions) -> Apply | None:
    """The powerset or function space that ``domain`` is a subset of, after expanding definitions.

    {f \\in [S -> T] : P(f)}   gives   [S -> T]
    """
    if domain is None:
        return None
    shown = unfold_head(domain, definitions)
    if is_filter(shown):
        return find_space(shown.bounds[0].domain, definitions)
    if is_builtin(shown, "\\cap"):
        return next(filter(None, (find_space(part, definitions) for part in shown.args)), None)
    return shown if is_builtin_of(shown, _SPACES) else None


class WitnessPlace(Struct, frozen=True):
    """A variable that can be instantiated with a set or function from ``space``.

    formula  the formula about the variable, either in the goal or in a fact.
    goal     whether it is in the goal.
    """

    variable: Symbol
    space: Apply
    formula: Term
    goal: bool


def try_constructions(problem: Subgoal) -> Iterator[StepsProof]:
    """Construct a witness for an existential goal, or an instance of a universal fact."""
    if not (places := [*_find_in_goal(problem, problem.goal), *_find_in_facts(problem)]):
        return
    material = collect_building_blocks(problem.obligation)
    for place in places:
        peers = _list_known_members(problem, place)
        blocks = replace(material, functions=peers) if len(peers) > 1 else material
        yield from define_witness(problem, place, blocks)


def combines_witnesses(problem: Subgoal) -> bool:
    """Whether the goal claims that a function exists, and so do several premises.  Solvers invent none."""

    def claims_function(formula: Term) -> bool:
        shown = match_existential(formula, problem.definitions)
        return shown is not None and _is_function_space(shown.bounds[0].domain, problem.definitions)

    if problem.goal_level is Level.TEMPORAL:
        return False
    sequent = open_goal(problem.goal, problem.definitions, problem.is_taken)
    premises = (*problem.known, *(p for t in sequent.context if isinstance(t, Term) for p in conjuncts(t)))
    return claims_function(sequent.goal) and sum(map(claims_function, premises)) > 1


def try_compositions(problem: Subgoal) -> Iterator[StepsProof]:
    """Like ``try_constructions``, from known members of the goal's domain.

    The body alone selects the witness.  That it is a member, too, is often harder, and gets its own step.
    """
    for place in _find_in_goal(problem, problem.goal):
        _, *body = conjuncts(place.formula)
        if body and len(peers := _list_known_members(problem, place)) > 1:
            compositions = BuildingBlocks(peers).construct_members(place.space)
            for value in islice(compositions, _MAX_CANDIDATES):
                if all(problem.follow([substitute(conjunction(body), {place.variable: value})])):
                    yield _write_witness(problem, place, value)


def _list_known_members(problem: Subgoal, place: WitnessPlace) -> tuple[Term, ...]:
    """Return the functions that are known to be in the domain of the existential goal."""
    wanted, *_ = conjuncts(place.formula)
    if not place.goal or not is_builtin(place.space, "[->]") or not is_builtin(wanted, "\\in"):
        return ()
    return tuple(dict.fromkeys(list_members(problem.known, wanted.args[1])))


def define_witness(problem: Subgoal, place: WitnessPlace, material: BuildingBlocks) -> Iterator[StepsProof]:
    values = list(islice(dict.fromkeys(material.construct_members(place.space)), _MAX_CANDIDATES))
    formulas = [substitute(place.formula, {place.variable: value}) for value in values]
    queries = formulas if place.goal else [builtin("=>", s, problem.goal) for s in formulas]
    found = next((v for v, ok in zip(values, problem.follow(queries), strict=True) if ok), None)
    if (
        found is None
        and is_builtin(place.space, "SUBSET")
        and place.goal
        and all(problem.follow(queries[:1], LONG))
    ):
        found = values[0]
    if found is not None:
        yield _write_witness(problem, place, found)


def _write_witness(problem: Subgoal, place: WitnessPlace, found: Term) -> StepsProof:
    name = problem.declare(_SPACES[place.space.op.name])
    named = substitute(place.formula, {place.variable: ref(name)})
    return add_qed(problem.define(name.name, found), *problem.write_steps(conjuncts(named)))


def _find_in_goal(problem: Subgoal, goal: Term) -> Iterator[WitnessPlace]:
    r"""Find the variable of an existential goal.

    The quantifier may be inside a set filter, or under another ``\E`` that has a known witness.
    """
    definitions = problem.definitions
    if (shown := match_existential(goal, definitions)) is None:
        whole = unfold_head(goal.args[1], definitions) if is_builtin(goal, "\\in") else None
        if is_builtin(goal, "\\in") and is_filter(whole):
            yield from _find_in_goal(problem, instantiate(whole, goal.args[:1]))
        return
    (bound,), body = open_bind(shown)
    if (space := _find_space(bound, body, definitions)) is not None:
        inside = () if bound.domain is None else (builtin("\\in", ref(bound.symbol), bound.domain),)
        holds = () if is_builtin(body, "TRUE") else (body,)
        yield WitnessPlace(bound.symbol, space, conjunction((*inside, *holds)), True)
    elif known := list_members(problem.known, bound.domain):
        yield from _find_in_goal(problem, instantiate(shown, known[:1]))


def _find_in_facts(problem: Subgoal) -> Iterator[WitnessPlace]:
    """Find the variables of facts that quantify universally over sets or functions."""
    definitions = problem.definitions
    for fact in (part for known in problem.known for part in all_conjuncts(known, definitions)):
        shown = expose_head(fact, definitions)
        if is_builtin(shown, "\\subseteq"):
            if (space := find_space(shown.args[0], definitions)) is not None:
                variable = fresh("A")
                yield WitnessPlace(variable, space, builtin("\\in", ref(variable), shown.args[1]), False)
        elif is_universal(shown) and len(shown.bounds) == 1:
            (bound,), body = open_bind(shown)
            if (space := _find_space(bound, body, definitions)) is not None:
                yield WitnessPlace(bound.symbol, space, body, False)


def _find_space(bound: Bound, body: Term, definitions: Definitions) -> Apply | None:
    """The space of a bound variable; without a domain, that of a condition ``x \\in [S -> T]`` or test."""
    if bound.domain is not None:
        return find_space(bound.domain, definitions)
    own = ref(bound.symbol)
    for part in all_conjuncts(body, definitions):
        if is_builtin(part, "\\in") and part.args[0] == own:
            return find_space(part.args[1], definitions)
    inside = (t.args[1] for t in subterms(body) if is_builtin(t, "\\in") and t.args[0] == own)
    return next((builtin("SUBSET", whole) for whole in inside if not whole.free), None)


def try_picks(problem: Subgoal) -> Iterator[StepsProof]:
    """PICK the sets and functions that the facts say exist, as material for further constructions."""
    steps: list[DraftStep] = []
    names: list[str] = []
    for fact in problem.known:
        finite = isinstance(fact, Apply) and fact.op.name == "IsFiniteSet"  # its enumeration is of no use
        if finite or (shown := match_existential(fact, problem.definitions)) is None:
            continue
        (bound,) = shown.bounds
        if bound.domain is None or find_space(bound.domain, problem.definitions) is None:
            continue
        inside = builtin("\\in", ref(bound.symbol), bound.domain)
        if all(match(inside, other, frozenset([bound.symbol]), {}) is None for other in problem.known):
            name = bound.symbol.name.split("$")[0]
            names.append(_pick_fresh_name(name, lambda n: n in names or problem.is_taken(n)))
            steps.append(problem.pick(shown, names[-1:]))
    if steps:
        yield add_qed(*steps)


def _pick_fresh_name(name: str, taken: Callable[[str], bool]) -> str:
    """A free name: one of the next letters (``g`` after ``f``), or a longer name with a number."""
    following = [chr(ord(name) + n) for n in range(4)] if len(name) == 1 else []
    numbered = (f"{name}{n or ''}" for n in count())
    return next(n for n in chain(following, numbered) if n.isidentifier() and not taken(n))
