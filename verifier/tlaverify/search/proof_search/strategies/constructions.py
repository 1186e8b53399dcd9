"""Define a set or function that proves the goal.

Before: ``\\E A \\in SUBSET S : \\A x \\in S : f[x] # A``.
After:  ``DEFINE D == {x \\in S : x \\notin f[x]}`` and the body of the goal for D.

In the same way, a fact about all sets or functions of a kind is instantiated with a defined one.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from itertools import chain, count, islice
from typing import Final

from msgspec import Struct

from tlaverify.check.proofs.draft import DraftStep, StepsProof
from tlaverify.encodings.matching import match
from tlaverify.kernel.binders import fresh, instantiate, open_bind
from tlaverify.kernel.rewrite import conjuncts, substitute, subterms
from tlaverify.kernel.sequent import Definition
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import (
    Apply,
    Bind,
    Binder,
    Bound,
    Level,
    Symbol,
    Term,
    builtin,
    conjunction,
    is_builtin,
    ref,
)
from tlaverify.models.systems.unfold import all_conjuncts, unfold_head
from tlaverify.search.proof_search.constructions import (
    BuildingBlocks,
    SearchSpace,
    collect_building_blocks,
    find_space,
    is_function_space,
)
from tlaverify.search.proof_search.problem import Subgoal, add_qed
from tlaverify.search.proof_search.prover import LONG
from tlaverify.search.proof_search.shapes import expose_head, match_existential, open_goal

_MAX_CANDIDATES: Final = 8
"""The largest number of sets or functions that are tried for one variable.

Each costs an attempt at the goal.
"""


class WitnessPlace(Struct, frozen=True):
    """A variable that can be instantiated with a set or function from ``space``.

    formula  the formula about the variable, either in the goal or in a fact.
    goal     whether it is in the goal.
    """

    variable: Symbol
    space: SearchSpace
    formula: Term
    goal: bool


def try_constructions(problem: Subgoal) -> Iterator[StepsProof]:
    """Construct a witness for an existential goal, or an instance of a universal fact."""
    if problem.goal_level is Level.TEMPORAL:
        return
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
        return shown is not None and is_function_space(shown.bounds[0].domain, problem.definitions)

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
            compositions = BuildingBlocks(peers, (), ()).construct_members(place.space)
            for value in islice(compositions, _MAX_CANDIDATES):
                if all(problem.follow([substitute(conjunction(body), {place.variable: value})])):
                    yield _write_witness(problem, place, value)


def _list_known_members(problem: Subgoal, place: WitnessPlace) -> tuple[Term, ...]:
    """Return the functions that are known to be in the domain of the existential goal."""
    wanted, *_ = conjuncts(place.formula)
    if not place.goal or place.space.to is None or not is_builtin(wanted, "\\in"):
        return ()
    members = (t.args[0] for t in problem.known if is_builtin(t, "\\in") and t.args[1] == wanted.args[1])
    return tuple(dict.fromkeys(members))


def define_witness(problem: Subgoal, place: WitnessPlace, material: BuildingBlocks) -> Iterator[StepsProof]:
    values = list(islice(dict.fromkeys(material.construct_members(place.space)), _MAX_CANDIDATES))
    formulas = [substitute(place.formula, {place.variable: value}) for value in values]
    queries = formulas if place.goal else [builtin("=>", s, problem.goal) for s in formulas]
    found = next((v for v, ok in zip(values, problem.follow(queries), strict=True) if ok), None)
    is_set = place.space.to is None and not place.space.sequences
    if found is None and is_set and place.goal and all(problem.follow(queries[:1], LONG)):
        found = values[0]
    if found is not None:
        yield _write_witness(problem, place, found)


def _write_witness(problem: Subgoal, place: WitnessPlace, found: Term) -> StepsProof:
    if place.space.to is not None:
        name = problem.declare("h")
    else:
        name = problem.declare("s" if place.space.sequences else "D")
    named = substitute(place.formula, {place.variable: ref(name)})
    return add_qed(problem.define(name.name, found), *problem.write_steps(conjuncts(named)))


def _find_in_goal(problem: Subgoal, goal: Term) -> Iterator[WitnessPlace]:
    r"""Find the variable of an existential goal.

    The quantifier may be inside a set filter, or under another ``\E`` that has a known witness.
    """
    definitions = problem.definitions
    if (shown := match_existential(goal, definitions)) is None:
        whole = unfold_head(goal.args[1], definitions) if is_builtin(goal, "\\in") else None
        if is_builtin(goal, "\\in") and isinstance(whole, Bind) and whole.binder is Binder.FILTER:
            yield from _find_in_goal(problem, instantiate(whole, goal.args[:1]))
        return
    (bound,), body = open_bind(shown)
    if (space := _find_space(bound, body, definitions)) is not None:
        inside = () if bound.domain is None else (builtin("\\in", ref(bound.symbol), bound.domain),)
        holds = () if is_builtin(body, "TRUE") else (body,)
        yield WitnessPlace(bound.symbol, space, conjunction((*inside, *holds)), True)
        return
    known = (t.args[0] for t in problem.known if is_builtin(t, "\\in") and t.args[1] == bound.domain)
    for element in islice(known, 1):
        yield from _find_in_goal(problem, instantiate(shown, (element,)))


def _find_in_facts(problem: Subgoal) -> Iterator[WitnessPlace]:
    """Find the variables of facts that quantify universally over sets or functions."""
    definitions = problem.definitions
    for fact in (part for known in problem.known for part in all_conjuncts(known, definitions)):
        shown = expose_head(fact, definitions)
        if is_builtin(shown, "\\subseteq"):
            if (space := find_space(shown.args[0], definitions)) is not None:
                variable = fresh("A")
                yield WitnessPlace(variable, space, builtin("\\in", ref(variable), shown.args[1]), False)
        elif isinstance(shown, Bind) and shown.binder is Binder.FORALL and len(shown.bounds) == 1:
            (bound,), body = open_bind(shown)
            if (space := _find_space(bound, body, definitions)) is not None:
                yield WitnessPlace(bound.symbol, space, body, False)


def _find_space(bound: Bound, body: Term, definitions: Mapping[Symbol, Definition]) -> SearchSpace | None:
    """The space of a bound variable; without a domain, that of a condition ``x \\in [S -> T]`` or test."""
    if bound.domain is not None:
        return find_space(bound.domain, definitions)
    own = ref(bound.symbol)
    for part in all_conjuncts(body, definitions):
        if is_builtin(part, "\\in") and part.args[0] == own:
            return find_space(part.args[1], definitions)
    inside = (t.args[1] for t in subterms(body) if is_builtin(t, "\\in") and t.args[0] == own)
    return next((SearchSpace(whole) for whole in inside if not whole.free), None)


def try_picks(problem: Subgoal) -> Iterator[StepsProof]:
    """PICK the sets and functions that the facts say exist, as material for further constructions."""
    if problem.goal_level is Level.TEMPORAL:
        return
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
