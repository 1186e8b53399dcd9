r"""State that an action leaves an operator unchanged, so that its theorems apply to the next state.

Before: a goal about ``Count(v, i)'``, theorems about ``Count``, and an action with ``UNCHANGED seq``.
After: a new step says ``\A v, j : Count(v, j)' = Count(v, j)``.

Expanding the operator would also show this, but its theorems only apply while it is unexpanded.
"""

from collections.abc import Iterator

from tlaverify.check.proofs.draft import StepsProof
from tlaverify.kernel.binders import bind, fresh
from tlaverify.kernel.mentions import symbols_in, variables_in
from tlaverify.kernel.operators import is_formula
from tlaverify.kernel.term import Apply, Bind, Binder, Bound, Level, Symbol, Term, builtin, is_builtin, ref
from tlaverify.models.systems.unfold import all_conjuncts
from tlaverify.search.proof_search.problem import Subgoal, add_qed
from tlaverify.search.proof_search.shapes import find_assumed_action


def add_frames(problem: Subgoal) -> Iterator[StepsProof]:
    """Add an unnamed step ``Op' = Op`` for each unchanged, non-Boolean operator in the goal."""
    goal, definitions = problem.goal, problem.definitions
    action = find_assumed_action(problem.obligation)
    if action is None or not is_builtin(goal, "'"):
        return
    unchanged = map(_match_unchanged_expression, all_conjuncts(action, definitions))
    kept = {v for expression in unchanged for v in variables_in(expression, definitions)}
    described = {s for f in problem.facts if f.level is Level.STATE for s in f.symbols}
    bodies = {
        op: definitions[op].body
        for op in symbols_in(goal, definitions)
        if op in described and op in definitions and op.arity and op.level is Level.STATE
    }
    same = [op for op, e in bodies.items() if not is_formula(e) and {*variables_in(e, definitions)} <= kept]
    inner = {s for op in same for s in symbols_in(bodies[op], definitions) if s != op}
    frames = (_match_unchanged_expression(t.body) for t in problem.known if isinstance(t, Bind))
    stated = {s for frame in frames for s in symbols_in(frame)}
    if new := [op for op in same if op not in inner and op not in stated]:
        yield add_qed(*(problem.write_step("", _state_frame(problem, op)) for op in new))


def _match_unchanged_expression(formula: Term) -> Term:
    """e if the formula is ``UNCHANGED e`` or ``e' = e``, and otherwise a constant."""
    if is_builtin(formula, "UNCHANGED"):
        return formula.args[0]
    if is_builtin(formula, "=") and formula.args[0] == builtin("'", formula.args[1]):
        return formula.args[1]
    return builtin("TRUE")


def _state_frame(problem: Subgoal, op: Symbol) -> Term:
    names = [fresh(problem.pick_name(p.name)) for p in problem.definitions[op].params]
    call = Apply(op, tuple(map(ref, names)))
    return bind(Binder.FORALL, tuple(Bound(s, None) for s in names), builtin("=", builtin("'", call), call))
