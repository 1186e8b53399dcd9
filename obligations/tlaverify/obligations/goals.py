"""TAKE, WITNESS and HAVE: steps that remove the outermost operator of the goal.

To find this operator, they expand definitions, even if these are not cited, and push a prime inwards.  This
is sound, because it only depends on the meaning of the goal, and not on what a prover may use.
"""

from tlaverify.kernel.binders import fresh_like, instantiate
from tlaverify.kernel.declarations import local_constant
from tlaverify.kernel.diagnostic import error_at
from tlaverify.kernel.hypotheses import assume
from tlaverify.kernel.leibniz import is_leibniz
from tlaverify.kernel.lint import checked_pass
from tlaverify.kernel.rewrite import expand_call, map_children
from tlaverify.kernel.sequent import Definitions, Place
from tlaverify.kernel.shapes import is_existential, is_quantified, is_universal
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Apply, Bind, Kind, Level, Term, builtin, is_builtin, ref
from tlaverify.language.semantics import elaborate
from tlaverify.language.semantics.levels import level_of
from tlaverify.language.syntax import ast
from tlaverify.obligations.context import Context, ContextFact
from tlaverify.obligations.emit import Emitter


@checked_pass()
def unfold_head(term: Term, definitions: Definitions) -> Term:
    """Expand the definition at the top of ``term`` until a built-in operator is there.

    A prime is moved below a quantifier or an implication.
    """
    while isinstance(term, Apply):
        if term.op.kind is Kind.DEFINED:
            definition = definitions.get(term.op)
            if definition is None or definition.recursive or len(term.args) != len(definition.params):
                return term
            term = expand_call(definition, term.args)
            continue
        if is_builtin(term, "'"):
            return _primed(unfold_head(term.args[0], definitions), term)
        return term
    return term


def _primed(inner: Term, term: Term) -> Term:
    if is_quantified(inner):
        return map_children(inner, lambda part: builtin("'", part))
    if is_builtin(inner, "=>"):
        return builtin("=>", *(builtin("'", a) for a in inner.args))
    return term


def have(context: Context, node: ast.Have, step: str, name: str, emitter: Emitter) -> Context:
    """``HAVE e`` for the goal ``a => b``: prove that a implies e; the new goal is b, under the assumption e.

    Raises DiagnosticError if the goal is not an implication.
    """
    place = context.scope.place(node.span)
    goal = unfold_head(context.goal, context.definitions)
    if not is_builtin(goal, "=>"):
        raise error_at("proof-goal", "HAVE needs a goal that is an implication", place)
    premise, conclusion = goal.args
    formula = elaborate.expression(node.formula, context.scope)
    given = ContextFact(assume(premise, context.definitions), usable=True)
    emitter.emit(context.assume((given,)), step, "have", place, goal=formula)
    fact = ContextFact(assume(formula, context.definitions, name, place), usable=not name)
    return replace(context.assume((fact,)), goal=conclusion)


def take(context: Context, node: ast.Take, step: str, name: str, emitter: Emitter) -> Context:
    """``TAKE x \\in S`` for the goal ``\\A y \\in T : P``: prove that T is a subset of S; then prove P(x).

    Raises DiagnosticError if the goal does not have this form.
    """
    place = context.scope.place(node.span)
    goal = context.goal
    for group in node.binds:
        introduced = elaborate.introduce((group,), context.scope.at(step))
        declared = context.declare((new.symbol for new in introduced.news), introduced.scope)
        for variable, new in zip(group.names, introduced.news, strict=True):
            goal = unfold_head(goal, context.definitions)
            if not is_universal(goal):
                raise error_at("proof-goal", "TAKE needs a goal that is a universal formula", place)
            bound, goal = goal.bounds[0], instantiate(goal, (ref(new.symbol),))
            own = new.domain
            if (own is None) != (bound.domain is None):
                hint = "write `TAKE x \\in S` for a goal `\\A x \\in S`, and `TAKE x` for a goal `\\A x`"
                raise error_at(
                    "proof-goal",
                    f"TAKE {variable} and the goal differ in whether {bound.symbol.name} is bounded",
                    place,
                    hints=(hint,),
                )
            if own is not None and bound.domain is not None and own != bound.domain:
                emitter.support(declared, step, "domain", place, builtin("\\subseteq", bound.domain, own))
        for pattern in introduced.facts:
            if not is_builtin(goal, "=>") or goal.args[0] != pattern:
                raise error_at("proof-goal", "TAKE and the goal have different tuple patterns", place)
            goal = goal.args[1]
        facts = [
            ContextFact(assume(f, context.definitions, name, place), True, True)
            for f in (*introduced.memberships, *introduced.facts)
        ]
        context = declared.assume(facts)
    return replace(context, goal=goal)


def witness(context: Context, node: ast.Witness, step: str, emitter: Emitter) -> Context:
    """``WITNESS e \\in S`` for the goal ``\\E x \\in T : P``: prove e in S, and that S is a subset of T.

    The new goal is P(e).  But if e depends on the state, and x occurs under a prime or another operator that
    refers to other states, e must not be substituted.  Then the new goal is P(c) for a new rigid constant c
    that equals e.

    Raises DiagnosticError if the goal does not have this form.
    """
    place = context.scope.place(node.span)
    goal = context.goal
    start = context
    for expr in node.exprs:
        goal = unfold_head(goal, context.definitions)
        if not is_existential(goal):
            raise error_at("proof-goal", "WITNESS needs a goal that is an existential formula", place)
        domain = goal.bounds[0].domain
        term = elaborate.expression(expr, start.scope)
        value = term
        if domain is not None:
            if not is_builtin(term, "\\in"):
                bounded = goal.bounds[0].symbol.name
                raise error_at("proof-goal", f"WITNESS needs `e \\in S` for the bounded {bounded}", place)
            value, own = term.args
            emitter.support(context, step, "domain", place, term)
            if own != domain:
                emitter.support(context, step, "domain", place, builtin("\\subseteq", own, domain))
        context, value = _rigid(context, goal, value, step, place)
        goal = instantiate(goal, (value,))
    return replace(context, goal=goal)


def _rigid(context: Context, goal: Bind, value: Term, origin: str, place: Place) -> tuple[Context, Term]:
    """``value`` if it may replace the first variable of ``goal``, otherwise a new constant that equals it."""
    variable = goal.bounds[0].symbol
    if level_of(value, context.definitions) is Level.CONSTANT:
        return context, value
    opened = fresh_like(variable)
    if is_leibniz(instantiate(goal, (ref(opened),)), {opened}, context.definitions):
        return context, value
    declared = context.scope.declared
    symbol = local_constant(variable.name.replace("$", "_"), origin, len(declared))
    context = context.declare((symbol,), replace(context.scope, declared=(*declared, symbol)))
    equal = assume(builtin("=", ref(symbol), value), context.definitions, "", place)
    return context.assume((ContextFact(equal, usable=True),)), ref(symbol)
