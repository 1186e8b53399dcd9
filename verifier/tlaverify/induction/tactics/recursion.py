r"""Prove by induction that an action keeps a recursive predicate true, such as ``SafeAt(b, v)`` in Paxos.

The predicate has the form ``LET F[k \in Nat] == ... F[j] ... IN F[b]``.  The cell leaves it folded.
"""

from collections.abc import Container, Iterator
from itertools import chain

from tlaverify.check.proofs.draft import OBVIOUS, ByProof, DraftStep
from tlaverify.check.proofs.module import ModuleUnit
from tlaverify.induction.graph.cells import AND, INIT, CellKey, CellPlan, deduplicate, end_with_qed
from tlaverify.induction.graph.outline import write_instance
from tlaverify.induction.problem.folds import unroll_function
from tlaverify.induction.problem.sites import Site, find_sites
from tlaverify.induction.tactics.notation import Notation
from tlaverify.kernel.binders import lambda_, open_lambda
from tlaverify.kernel.operators import is_formula
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Apply, Bound, Lambda, Symbol, Term, builtin, ref
from tlaverify.models.systems.unfold import unfold_head


def prove_by_stability(notation: Notation, key: CellKey, premises: tuple[str, ...]) -> Iterator[CellPlan]:
    """Yield a plan that cites a lemma for each recursive predicate of the conjunct, if there are any."""
    builder, plan = notation.builder, CellPlan(premises)
    goal = builder.graph.rows[key.conjunct].formula
    found = find_sites([goal], notation.system.own, lambda term: _unroll(term, notation))
    sites = {site.term.op: site for site in found if isinstance(site.term, Apply)}
    if not sites or key.column == INIT:
        return
    cell = builder.state_cell(key, plan)
    cited = notation.cite_assumptions(builder.list_terms(key, plan), sites)
    cited = replace(cited, definitions=deduplicate((*premises, *cited.definitions)))
    given = AND.join((*premises, cell.action))
    lemmas = [_add_lemmas(notation, site, given, cited, folded=sites) for site in sites.values()]
    if all(map(notation.is_proved, chain.from_iterable(lemmas))):
        proof = replace(cited, facts=(*(stays for _, stays in lemmas), *cited.facts))
        name = notation.add_lemma(f"{key.conjunct}Kept", cell.statement, proof)
        if notation.is_proved(name):
            yield notation.cite_lemma(plan, name)


def _unroll(call: Term, notation: Notation) -> tuple[int, Lambda] | None:
    """The place of the argument that decreases, and the definition as if the operator called itself."""
    if not isinstance(call, Apply) or not call.args or call.op not in notation.system.own:
        return None
    if any(isinstance(argument, Lambda) for argument in call.args):
        return None
    params, body = open_lambda(notation.system.own[call.op].operator, rigid=True)
    unrolled = unroll_function(Apply(call.op, tuple(map(ref, params))), unfold_head(body, {}))
    if unrolled is None or not is_formula(unrolled[1]):
        return None
    return unrolled[0], lambda_(params, unrolled[1])


def _add_lemmas(
    notation: Notation, site: Site, given: str, cited: ByProof, folded: Container[Symbol]
) -> tuple[str, str]:
    unrolled = _unroll(site.term, notation)
    assert unrolled is not None
    assert isinstance(site.term, Apply)
    (place, operator), symbol = unrolled, site.term.op
    params = notation.make_parameters(site.term.args)
    unfolded = notation.define(f"{symbol.name}Body", operator, site.term.args)
    call, body = Apply(symbol, params), Apply(unfolded, params)
    domains: dict[Term, Term] = {
        ref(b.symbol): b.domain for b in site.scope if b.domain and notation.is_constant(b.domain)
    }
    others = [Bound(param.op, domains.get(own)) for param, own in zip(params, site.term.args, strict=True)]
    number = Bound(others.pop(place).symbol, builtin("Nat"))

    rules, unfolds, stays = (notation.take_name(symbol.name + word) for word in ("Rules", "Unfolds", "Stays"))
    n, kept, lower = number.symbol.name, notation.pick_name("Kept"), notation.pick_name("lower")
    every = " ".join(rf"\A {notation.print_new(b).removeprefix('NEW ')} :" for b in (*others, number))
    is_true, unfolded_call = notation.print(call), notation.print(body)
    equation, is_kept = f"{every} {is_true} <=> {unfolded_call}", f"{is_true} => {is_true}'"
    in_both_states = end_with_qed(
        DraftStep("1", equation, ByProof((), notation.list_definitions([body]))), qed=ByProof(("<1>1", "PTL"))
    )

    definitions = deduplicate((*cited.definitions, *notation.list_definitions([body], folded)))
    by_definitions = ByProof(("<1>1", *cited.facts), definitions)
    from_lower = end_with_qed(
        DraftStep("1", f"{unfolded_call} => {unfolded_call}'", by_definitions), qed=ByProof(("<2>1", unfolds))
    )
    by_rule = end_with_qed(
        DraftStep("", f"HIDE DEF {kept}"), qed=ByProof(("<1>1", f"{rules}!GeneralNatInduction"))
    )
    declared = ", ".join([given, *map(notation.print_new, others)])
    hypothesis = rf"\A {lower} \in 0 .. {n} - 1 : {kept}({lower})"
    by_induction = end_with_qed(
        DraftStep("", rf"SUFFICES ASSUME {declared} PROVE \A {n} \in Nat : {is_kept}", OBVIOUS),
        DraftStep("", f"DEFINE {kept}({n}) == {is_kept}"),
        DraftStep("1", rf"ASSUME NEW {n} \in Nat, {hypothesis} PROVE {kept}({n})", from_lower),
        DraftStep("2", rf"\A {n} \in Nat : {kept}({n})", by_rule),
        qed=ByProof(("<1>2",)),
    )
    units = [
        write_instance(rules, "NaturalsInduction"),
        ModuleUnit("LEMMA", unfolds, rf"({equation}) /\ ({equation})'", in_both_states),
        ModuleUnit("LEMMA", stays, f"{given} => {every} {is_kept}", by_induction),
    ]
    notation.add_units(units, "Naturals")
    return unfolds, stays
