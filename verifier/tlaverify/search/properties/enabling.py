"""State predicates without ENABLED that say when an action can be taken."""

from tlaverify.induction.problem.formulas import state_nonempty
from tlaverify.kernel.binders import open_bind
from tlaverify.kernel.mentions import mentions_next, reached_subterms
from tlaverify.kernel.rewrite import conjuncts
from tlaverify.kernel.sequent import Definitions
from tlaverify.kernel.shapes import is_existential
from tlaverify.kernel.term import Term, builtin, conjunction, disjunction, is_builtin, is_builtin_of
from tlaverify.models.systems.unfold import unfold_head
from tlaverify.obligations.enabled import expand_enabled
from tlaverify.obligations.expand import Expander
from tlaverify.obligations.one_point import eliminate_all
from tlaverify.search.infer.mining.backwards import list_arms
from tlaverify.search.properties.parts import FALSE, TRUE, for_some


def extract_guard(action: Term, definitions: Definitions) -> Term:
    r"""The action without its primed conjuncts. Each step of the action begins in a state with this guard.

    pc = "a" /\ IF x = 0 THEN ~lock /\ lock' ELSE UNCHANGED lock    gives    pc = "a" /\ (x = 0 => ~lock)
    """
    if not mentions_next(action, definitions):
        return action
    term = unfold_head(action, definitions)
    if is_builtin(term, "<<>>_"):
        return extract_guard(term.args[0], definitions)
    if is_builtin(term, "/\\"):
        parts = [p for a in term.args for p in conjuncts(extract_guard(a, definitions)) if p != TRUE]
        return FALSE if FALSE in parts else conjunction(parts)
    if is_builtin(term, "\\/"):
        parts = [extract_guard(a, definitions) for a in term.args]
        return TRUE if TRUE in parts else disjunction([p for p in dict.fromkeys(parts) if p != FALSE])
    if is_builtin_of(term, ("IF", "CASE")):
        guards = ((test, extract_guard(arm, definitions)) for test, arm in list_arms(term))
        return conjunction([builtin("=>", test, guard) for test, guard in guards if guard != TRUE])
    if is_existential(term):
        bounds, body = open_bind(term)
        if all(b.domain is not None and not mentions_next(b.domain, definitions) for b in bounds):
            return for_some(bounds, extract_guard(body, definitions))
    if is_builtin(term, "\\in") and not mentions_next(term.args[1], definitions):
        return state_nonempty(term.args[1])
    return TRUE


def eliminate_enabled(formula: Term, definitions: Definitions) -> Term:
    """An equivalent formula that can be evaluated: without ENABLED, and without its unbounded quantifiers."""

    def is_opaque(term: Term) -> bool:
        unbounded = is_existential(term) and term.bounds[0].domain is None
        return unbounded or is_builtin(term, "ENABLED")

    def has_opaque(term: Term) -> bool:
        return any(is_opaque(t) for t in reached_subterms([term], definitions))

    if not has_opaque(formula):
        return formula
    shown = frozenset(s for s, d in definitions.items() if not d.recursive and s.level and has_opaque(d.body))
    return eliminate_all(expand_enabled(Expander(definitions, shown).expand(formula), definitions))
