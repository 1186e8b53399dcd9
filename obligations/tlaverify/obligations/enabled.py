"""Expand ENABLED: ``ENABLED (x' > y /\\ P)`` becomes ``P /\\ \\E x_next : x_next > y``.

ENABLED A holds in a state if some values for the primed variables make A true.  All occurrences of a variable
have the same value, which is rigid.  ``A \\cdot B`` holds of a step if some intermediate state makes A true
of its first half and B of its second.  Source: "Specifying Systems", 16.2.3.
"""

from tlaverify.kernel.binders import fresh
from tlaverify.kernel.lint import checked_pass
from tlaverify.kernel.operators import OPERATOR_LEVEL
from tlaverify.kernel.rewrite import all_subterms, map_children, replace_terms, subterms
from tlaverify.kernel.rigidity import is_modal
from tlaverify.kernel.sequent import Definitions
from tlaverify.kernel.shapes import is_call, is_variable
from tlaverify.kernel.term import Apply, Kind, Level, Term, builtin, is_builtin, ref
from tlaverify.language.semantics.unfold import CannotUnfold, quantify_next_state
from tlaverify.obligations.actions import expand_actions
from tlaverify.obligations.expand import Expander
from tlaverify.obligations.one_point import eliminate
from tlaverify.obligations.prime import distribute_prime


@checked_pass()
def expand_enabled(term: Term, definitions: Definitions) -> Term:
    """Replace each ENABLED in ``term``, innermost first, by a quantifier over the values in the next state.

    The quantifier is eliminated where possible (``one_point``).  Definitions in the action that contain a
    prime, or occur under one, are expanded even if they are not cited, because all primed variables must
    become visible.

    An ENABLED stays if its action is not completely known: if it contains a declared action, a RECURSIVE
    operator that depends on the next state, or a temporal formula.
    """
    out = map_children(term, lambda t: expand_enabled(t, definitions))
    if not is_builtin(out, "ENABLED"):
        return out
    action = _expanded_action(out.args[0], definitions)
    try:
        return quantify_next_state(action, definitions, eliminate, "_next")
    except CannotUnfold:
        return out


@checked_pass()
def expand_composition(term: Term, definitions: Definitions) -> Term:
    """Replace each ``A \\cdot B`` in ``term`` by a quantifier over the values in the intermediate state.

    All definitions in A and B that are not constant are expanded.  A composition stays unless A depends on
    the next state only through primed variables, and B depends on both states only through variables.
    """
    if not is_builtin(term, "\\cdot"):
        return map_children(term, lambda t: expand_composition(t, definitions))
    expander = Expander(definitions, frozenset(s for s in definitions if s.level is not Level.CONSTANT))
    first, second = (
        _expanded_action(expand_composition(expander.expand(a), definitions), definitions) for a in term.args
    )
    if not (_primes_only_variables(first) and _primes_only_variables(second)):
        return term
    operators = dict.fromkeys(t.op for t in all_subterms((first, second)) if isinstance(t, Apply))
    reads_state = (
        t.op for t in subterms(second) if isinstance(t, Apply) and t.op.level is not Level.CONSTANT
    )
    if any(op.kind not in (Kind.VARIABLE, Kind.BUILTIN) for op in reads_state):
        return term
    between = {ref(op): fresh(f"{op.name}_between") for op in operators if op.kind is Kind.VARIABLE}
    primed: dict[Term, Term] = {variable: builtin("'", variable) for variable in between}
    first = replace_terms(first, {primed[variable]: ref(value) for variable, value in between.items()})
    unprimed: dict[Term, Term] = {variable: ref(value) for variable, value in between.items()}
    second = replace_terms(second, unprimed | {term: term for term in primed.values()})
    return eliminate(list(between.values()), builtin("/\\", first, second))


def _expanded_action(action: Term, definitions: Definitions) -> Term:
    """The action with definitions expanded until only variables are primed, as far as possible."""
    shown = frozenset(s for s in definitions if s.level is Level.ACTION)
    while True:
        out = expand_enabled(Expander(definitions, shown).expand(action), definitions)
        out = distribute_prime(expand_actions(out), definitions)
        primed = {t.args[0].op for t in subterms(out) if is_builtin(t, "'") and is_call(t.args[0])}
        if primed <= shown:
            return out
        shown |= primed


def _primes_only_variables(action: Term) -> bool:
    """Whether the action depends on the next state only through primed variables.

    An unexpanded operator of level STATE only depends on the present state and on its arguments.
    """
    for part in subterms(action):
        if not isinstance(part, Apply):
            if is_modal(part):
                return False
            continue
        op = part.op
        if not op.rigid:  # a parameter may stand for an action
            return False
        if is_builtin(part, "'"):
            inner = part.args[0]
            if not is_variable(inner):
                return False
        elif op.kind is Kind.BUILTIN:
            if op.name in OPERATOR_LEVEL:
                return False
        elif op.kind is not Kind.VARIABLE and (
            op.level > Level.STATE
            or (op.level is Level.STATE and any(is_builtin(t, "'") for t in subterms(part)))
        ):
            return False
    return True
