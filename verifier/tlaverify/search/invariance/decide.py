"""The one loop that enters proposals in the graph, proves their cells, and decides."""

from collections.abc import Callable, Sequence
from functools import partial

from tlaverify.induction.engine.turns import Cost
from tlaverify.induction.graph.builder import CellBuilder
from tlaverify.induction.graph.cells import INIT, NEXT, CellKey, CellPlan
from tlaverify.induction.graph.graph import ProofGraph, Role
from tlaverify.induction.graph.plans import PlanTrials
from tlaverify.induction.graph.prover import CellProver
from tlaverify.induction.problem.dependencies import get_dependencies
from tlaverify.induction.problem.problem import NotSearched, Problem
from tlaverify.induction.problem.types import build_typing
from tlaverify.induction.table.loop import CellLoop
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Term, conjunction
from tlaverify.models.states.problems import NotExplored
from tlaverify.search.infer.learn.proof_graph import LemmaProposal
from tlaverify.search.invariance.checked import check_module
from tlaverify.search.invariance.outcome import Synthesised, is_open
from tlaverify.search.invariance.proof import GraphView, InvariantProof
from tlaverify.search.invariance.proposal import Aim, Feedback, Proposal, Proposals, Wait
from tlaverify.search.proof_search.open_steps import prove_open_steps


def decide_proposals(model: GraphView, source: Proposals[object]) -> Synthesised | Wait | None:
    """Answer the source's proposals until one proves its goal, or it waits.  Returns None if it ends."""
    proposal = next(source, None)
    while isinstance(proposal, Proposal):
        try:
            feedback = _answer(model, proposal)
        except (NotExplored, NotSearched) as error:  # the source may have another way
            proposal = _resume(partial(source.throw, error))
            continue
        if feedback.result is not None and not is_open(feedback.result) and proposal.aim is not Aim.TABLE:
            return feedback.result
        proposal = _resume(partial(source.send, feedback))
    return proposal


def _resume(tell: Callable[[], Proposal | Wait]) -> Proposal | Wait | None:
    """What the source yields next; None if it has ended."""
    try:
        return tell()
    except StopIteration:
        return None


def _answer(model: GraphView, proposal: Proposal) -> Feedback:
    proof = proposal.continues or _enter(model, proposal)
    if failed := _prove_cells(proof, proposal):
        return Feedback(proposal, proof, failed, _list_rejected(model, proof, proposal, failed))
    if proposal.aim not in (Aim.PROOF, Aim.REPORT, Aim.SEARCH, Aim.TABLE):
        return Feedback(proposal, proof, None)
    checked = check_module(proof, proof.write_module(), proof.prover.trials)
    if not checked.unproved:  # the whole portfolio may prove the last attempt at an open cell
        trials = PlanTrials(proof.prover, proof, checks_facts=True)
        for key in proof.graph.list_open_cells():
            trials.accept(
                key, proof.graph.failures[key].plan if key in proof.graph.failures else proof.graph.plans[key]
            )
    lemmas = {} if proposal.is_reported else proof.lemmas
    return Feedback(proposal, proof, None, result=Synthesised(checked, lemmas, proposal.reasons))


def _enter(model: GraphView, proposal: Proposal) -> InvariantProof:
    """Add the rows of the proposal to an extract of the model's graph, and plan their cells."""
    problem, lemmas = proposal.problem, proposal.lemmas
    if isinstance(lemmas, LemmaProposal):
        return model.propose(problem, lemmas, proposal.aim is Aim.IMPLICATION, restate=proposal.restate)
    if proposal.aim is Aim.TYPES:
        return model.propose(_make_types_the_goal(problem, lemmas))
    if proposal.aim is Aim.TABLE:
        problem = replace(problem, goal=problem.typing.formula, plain=None, steps=())
    return model.propose_predicates(problem, lemmas, implied=proposal.aim is Aim.IMPLICATION)


def _make_types_the_goal(problem: Problem, facts: Sequence[Term]) -> Problem:
    typing = build_typing(problem.system, conjunction(facts))  # the facts about operators need the types
    related = problem.related or (problem.goal,)  # they determine the large helpers
    return replace(problem, goal=typing.formula, typing=typing, plain=None, steps=(), related=related)


def _prove_cells(proof: InvariantProof, proposal: Proposal) -> CellKey | None:
    """Prove the open cells that the aim concerns.  Returns one that fails."""
    keys = proof.graph.list_open_cells()
    match proposal.aim:
        case Aim.ENTRY | Aim.REPORT:
            return None
        case Aim.SEARCH:
            trials = PlanTrials(proof.prover, proof, checks_facts=True)
            for key in keys:
                trials.try_plans({key: proof.prover.search_plans(proof, key, prove_open_steps)})
                if key not in proof.graph.proved:
                    return key
            return None
        case Aim.IMPLICATION:
            keys = [key for key in keys if key == CellKey(proof.target.name, NEXT)]
            if keys and proof.target == proof.types:  # each lemma assumes the types, so none can imply them
                return keys[0]
    return proof.prove_cells(proposal.budget, keys, exhaustive=proposal.exhaustive, locate=proposal.locate)


def _list_rejected(
    model: GraphView, proof: InvariantProof, proposal: Proposal, failed: CellKey
) -> Sequence[Term]:
    lemmas = proposal.lemmas
    if isinstance(lemmas, LemmaProposal) or not lemmas:  # a learner needs counterexamples instead
        return ()
    if proposal.aim is Aim.TYPES:
        return _find_unpreserved(model, proof.problem, lemmas, failed.column)
    rows = zip(dict.fromkeys(lemmas), proof.lemmas.values(), strict=True)
    return [lemma for lemma, conjunct in rows if conjunct.name == failed.conjunct]


def _find_unpreserved(model: GraphView, problem: Problem, facts: Sequence[Term], column: int) -> list[Term]:
    """The types are one row, which has failed in this column.  Find the facts in it that are to blame."""
    system = problem.system
    graph, types = ProofGraph(system), model.whole.name_formula(problem.typing.formula, "Types")
    parts = {fact: model.whole.name_formula(fact, "Types") for fact in facts}
    for conjunct in (types, *parts.values()):
        graph.propose(conjunct, Role.TYPES)
    builder = CellBuilder(problem, graph, model.prover.trials.path.stem, model.prover.operators)
    premises = () if column == INIT else (types.name,)
    plan = CellPlan(premises, assumptions=frozenset(problem.from_model))

    likely = list(facts)
    if column > INIT:  # an action seldom breaks a fact about variables that it leaves alone
        assigned = get_dependencies(system).assigned[system.actions[column - 1].closed]
        likely = [fact for fact in facts if assigned & system.find_variables(fact)] or likely
    prover = CellProver(model.prover.trials)  # no proof should reuse these plans, which cite all assumptions
    for suspects in (likely, facts):
        keys = {fact: CellKey(parts[fact].name, column) for fact in suspects}
        graph.plans.update(dict.fromkeys(keys.values(), plan))
        table = model.open_table(builder, prover, checks_facts=True)
        table.add(graph.list_open_cells())
        CellLoop(table).decide(Cost.PLAIN)
        if table.list_open():
            return [fact for fact, key in keys.items() if key not in graph.proved]
    return likely[-1:]  # each is provable alone, so the conjunction is too large
