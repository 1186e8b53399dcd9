r"""Read the types that a formula states in other words than ``v \in S``."""

from tlaverify.induction.assumptions.implied_types import read_implied_types
from tlaverify.induction.problem.formulas import is_constant, unfold_conjuncts
from tlaverify.induction.problem.types import extract_typing, read_stated_type
from tlaverify.kernel.binders import fresh, instantiate, open_bind
from tlaverify.kernel.mentions import variables_in
from tlaverify.kernel.sequent import Definitions
from tlaverify.kernel.shapes import is_existential, is_universal
from tlaverify.kernel.term import Num, Symbol, Term, builtin, conjunction, is_builtin, is_builtin_of, ref
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.models.systems.unfold import all_conjuncts, unfold_head


def list_typed(system: TransitionSystem, formula: Term) -> dict[Symbol, Term]:
    r"""For each variable, a conjunct that lists its values: ``v \in S`` or ``\E A \in S : v = F(A)``.

    For a type that is stated in two halves, it is the conjunct that they imply.
    """
    found: dict[Symbol, Term] = {}
    for part in all_conjuncts(formula, system.own):
        typing, head = extract_typing(system, part, ""), unfold_head(part, system.own)
        variables = list(typing.types) if typing else []
        if is_existential(head):
            values = list_assigned(system, head)
            if set(variables_in(head, system.own)) == values.keys():
                variables = [v for v, value in values.items() if not variables_in(value, system.own)]
        found = dict.fromkeys(variables, part) | found
    implied = read_implied_types(unfold_conjuncts(formula, system.definitions), system.definitions)
    return {variable: builtin("\\in", ref(variable), type_) for variable, type_ in implied.items()} | found


def list_assigned(system: TransitionSystem, formula: Term) -> dict[Symbol, Term]:
    r"""The e of each conjunct ``v = e`` or ``v \in e``, also under ``\E``."""
    found: dict[Symbol, Term] = {}
    for part in (unfold_head(part, system.own) for part in all_conjuncts(formula, system.definitions)):
        if is_existential(part):
            found = list_assigned(system, open_bind(part)[1]) | found
        elif is_builtin_of(part, ("=", "\\in")):
            found = {v: part.args[1] for v in system.variables if ref(v) == part.args[0]} | found
    return found


def find_domain(value: Term, formula: Term, definitions: Definitions) -> Term | None:
    r"""The constant S of a conjunct ``DOMAIN value = S`` or ``value \in [S -> T]``."""
    sets: list[Term] = []
    for part in unfold_conjuncts(formula, definitions):
        if is_builtin(part, "=") and builtin("DOMAIN", value) in part.args:
            sets += (side for side in part.args if side != builtin("DOMAIN", value))
        elif is_builtin(part, "\\in") and part.args[0] == value:
            functions = unfold_head(part.args[1], definitions)
            sets += functions.args[:1] if is_builtin(functions, "[->]") else ()
    return next((one for one in sets if is_constant(one, definitions)), None)


def read_shape(system: TransitionSystem, value: Term, formula: Term) -> Term | None:
    r"""Guess a constant set for the value from the formula's conjuncts.

    ``DOMAIN f = S /\ \A x \in S : f[x] \in T`` gives ``[S -> T]``.  Without a domain, f is a sequence.
    """
    parts = unfold_conjuncts(formula, system.own)
    for left, type_ in filter(None, map(read_stated_type, parts)):
        if left == value and is_constant(type_, system.own):
            return type_

    element = ref(fresh("x"))

    def read_inner(inner: Term, *domains: Term | None) -> Term | None:
        quantified = (part for part in parts if is_universal(part))
        bodies = [instantiate(q, (element,)) for q in quantified if q.bounds[0].domain in domains]
        return read_shape(system, inner, conjunction(bodies)) if bodies else None

    if members := read_inner(element, value):
        return builtin("SUBSET", members)
    domain, indices = find_domain(value, formula, system.own), builtin("..", Num(1), builtin("Len", value))
    if results := read_inner(builtin("APPLY", value, element), domain, builtin("DOMAIN", value), indices):
        return builtin("Seq", results) if domain is None else builtin("[->]", domain, results)
    return None
