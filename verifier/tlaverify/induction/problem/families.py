r"""Formulas about the members of a family of sets: ``\A s \in Q : term[s] < t`` for a quorum Q.

The families are those that quantifiers of the specification range over, such as ``Quorums(Server)``.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from functools import partial

from tlaverify.induction.problem.finiteness import find_cardinality
from tlaverify.induction.problem.formulas import is_constant, list_bounds, state_nonempty
from tlaverify.induction.problem.fresh_names import choose_noun, pick_unused_name
from tlaverify.induction.problem.type_structure import Template
from tlaverify.kernel.binders import forall, fresh, instantiate
from tlaverify.kernel.mentions import reached_subterms, symbols_in, variables_in
from tlaverify.kernel.rewrite import all_subterms
from tlaverify.kernel.shapes import is_declared, is_filter
from tlaverify.kernel.term import Apply, Bind, Bound, Num, Symbol, Term, builtin, conjunction, is_builtin, ref
from tlaverify.models.states.instance import Instance
from tlaverify.models.states.problems import UNDEFINED, NotExplored
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.models.systems.unfold import unfold_head

_MEMBER_SET = fresh("Q")
_ANY_SET = fresh("S")


def find_families(instance: Instance, terms: Iterable[Term] | None = None) -> dict[Term, frozenset[object]]:
    """Map each term whose value is a family of nonempty sets, such as Quorum, to the union of its sets.

    terms  constant terms; by default the domains of the quantifiers in the next-state relation.
    """
    if terms is None:
        terms = _list_constant_domains(instance.system, ())
    out: dict[Term, frozenset[object]] = {}
    for term in dict.fromkeys(terms):
        with suppress(NotExplored):
            value = instance.value(term)
            if isinstance(value, frozenset) and value and all(isinstance(e, frozenset) and e for e in value):
                out[term] = frozenset[object]().union(*value)  # type: ignore[arg-type]
    return out


def _list_constant_domains(system: TransitionSystem, formulas: Sequence[Term]) -> Iterator[Term]:
    """The constant domains of the quantifiers in the next-state relation and in the formulas."""
    whole = builtin("/\\", system.next, *formulas)
    terms = reached_subterms([whole], system.definitions)
    domains = [bound.domain for bound in list_bounds(terms)]
    tested = (t.args[1] for t in all_subterms(formulas) if is_builtin(t, "\\in"))
    domains += (term for term in tested if isinstance(unfold_head(term, system.own), Bind))
    return (d for d in domains if d is not None and is_constant(d, system.definitions))


def find_declared_families(instance: Instance) -> dict[Term, Term]:
    """Map each declared set to the declared family that covers it: Node to Quorum."""
    constants = [ref(c) for c in instance.system.constants if not c.arity]
    families = find_families(instance, constants)
    return {
        s: family
        for family, union in families.items()
        for s in constants
        if _evaluates_to(instance, s, union)
    }


def state_pairwise_intersection(system: TransitionSystem, family: Term) -> Term:
    r"""``\A Q, R \in Quorum : Q \cap R # {}``."""
    one, two = (fresh(pick_unused_name(n, system.module.scope.names)) for n in ("Q", "R"))
    common = state_nonempty(builtin("\\cap", ref(one), ref(two)))
    return forall([Bound(one, family), Bound(two, family)], common)


def state_majority(system: TransitionSystem, intersection: Term, whole: Term) -> Term | None:
    """That each quorum is a majority of ``whole``; None unless the formula says that quorums intersect.

    For a finite set this implies the formula, by an argument that solvers miss.
    """
    size = find_cardinality(system)
    family = intersection.bounds[0].domain if isinstance(intersection, Bind) else None
    if size is None or family is None or intersection != state_pairwise_intersection(system, family):
        return None
    quorum = fresh("Q")
    twice = builtin("*", Num(2), Apply(size, (ref(quorum),)))
    parts = builtin("\\subseteq", ref(quorum), whole), builtin("<", Apply(size, (whole,)), twice)
    return forall([Bound(quorum, family)], conjunction(parts))


def propose_quorum_members(
    formulas: Iterable[Template], families: Mapping[Term, frozenset[object]], instance: Instance
) -> Iterator[Template]:
    """Quantify a parameter of each formula, and of its negation, over the members of a quorum."""
    for formula in formulas:
        for bound in formula.parameters:
            rest = tuple(b for b in formula.parameters if b is not bound)
            if bound.domain is None or any(b.domain == bound.domain for b in rest):
                continue
            for family, members in families.items():
                if _evaluates_to(instance, bound.domain, members):
                    for body in (formula.term, builtin("~", formula.term)):
                        inside = forall([Bound(bound.symbol, ref(_MEMBER_SET))], body)
                        yield Template(inside, (*rest, Bound(_MEMBER_SET, family)))


def _evaluates_to(instance: Instance, domain: Term, members: frozenset[object]) -> bool:
    try:
        return instance.value(domain) == members
    except NotExplored:
        return False


def guess_family_facts(
    instances: Sequence[Instance], lemmas: Sequence[Term] = ()
) -> dict[Term, dict[str, Term]]:
    r"""Conjecture theorems about each defined family of sets. Keep those that hold in all instances.

    The families are those of the actions and the ``lemmas``.
    Each fact has a name, such as ``QuorumsOverlap``.

        \\A Q, R \\in Quorums(Server) : Q \\cap R # {}
        \\A Q \\in Quorums(Server) : Q \\subseteq Server
    """
    instance = instances[0]
    sets = [ref(c) for c in instance.system.constants if not c.arity]
    out = {}
    for family, members in find_families(instance, _list_constant_domains(instance.system, lemmas)).items():
        if is_declared(family):
            continue  # the module's assumptions say what is known of it
        one, name = Bound(_MEMBER_SET, family), choose_noun(family) or "Family"
        facts = {f"{name}Overlap": state_pairwise_intersection(instance.system, family)}
        defined = (s for s in symbols_in(family, instance.system.own) if s in instance.system.own)
        for whole in (*sets, *(ref(symbol) for symbol in defined if not symbol.arity)):
            if _evaluates_to(instance, whole, members):
                within = builtin("\\subseteq", ref(one.symbol), whole)
                facts[f"{name}Within{choose_noun(whole)}"] = forall([one], within)
                member, largest = Bound(fresh("s"), whole), builtin("\\in", whole, family)
                facts[f"{choose_noun(whole)}In{name}"] = forall([member], largest)
        if (membership := _state_membership(family, instance.system)) is not None:
            facts[f"{name}Members"] = membership
        out[family] = {n: f for n, f in facts.items() if _holds_in_all(f, instances)}
    return out


def guess_facts_for_lemmas(
    instances: Sequence[Instance], lemmas: Sequence[Term]
) -> dict[Term, dict[str, Term]]:
    """Like ``guess_family_facts``, only for the families that the lemmas mention."""
    terms = set(reached_subterms(lemmas, instances[0].system.own))
    guesses = guess_family_facts(instances, lemmas) if lemmas else {}
    return {family: facts for family, facts in guesses.items() if family in terms}


def _holds_in_all(fact: Term, instances: Sequence[Instance]) -> bool:
    """Whether a constant formula is true in the instances.  An undefined value counts as false."""
    try:
        return all(instance.predicate(fact)(()) for instance in instances)
    except UNDEFINED:
        return False


def _state_membership(family: Term, system: TransitionSystem) -> Term | None:
    r"""For ``{Q \in D : IsQuorum(Q)}``, that it has each such set.  Actions may call ``IsQuorum`` itself."""
    body = unfold_head(family, system.own)
    if not is_filter(body) or len(body.bounds) > 1:
        return None
    test = instantiate(body, (ref(_MEMBER_SET),))
    if not isinstance(test, Apply) or test.op not in system.own:
        return None
    inside = builtin("=>", test, builtin("\\in", ref(_MEMBER_SET), family))
    return forall([Bound(_MEMBER_SET, body.bounds[0].domain)], inside)


def guess_family_operator_facts(
    instances: Sequence[Instance], types: Mapping[Symbol, Term]
) -> dict[Term, dict[str, Term]]:
    r"""Like ``guess_family_facts``, for operators such as ``Quorums(S)`` with a variable argument.

    \A S \in SUBSET Server : \A Q, R \in Quorums(S) : Q \cap R # {}
    \A S \in SUBSET Server : \A Q \in Quorums(S) : Q \subseteq S
    \A S \in SUBSET Server : S # {} => Quorums(S) # {}
    """
    system = instances[0].system
    sort = next((t for t in all_subterms(types.values()) if is_builtin(t, "SUBSET")), None)
    for_all = partial(forall, [Bound(_ANY_SET, sort)])
    out: dict[Term, dict[str, Term]] = {}
    for operator in _list_operators_on_state(system) if sort else ():
        family = Apply(operator, (ref(_ANY_SET),))
        name, one = choose_noun(family) or "Family", Bound(_MEMBER_SET, family)
        within = forall([one], builtin("\\subseteq", ref(_MEMBER_SET), ref(_ANY_SET)))
        # S \in Quorums(S) would be stronger, but each further quorum multiplies the witnesses of overlaps.
        exists = builtin("=>", state_nonempty(ref(_ANY_SET)), state_nonempty(family))
        overlap = state_pairwise_intersection(system, family)
        facts: dict[str, Term] = {f"{name}Overlap": for_all(overlap), f"{name}Within": for_all(within)}
        if all(_holds_in_all(fact, instances) for fact in facts.values()):
            out[family] = facts
            if _holds_in_all(for_all(exists), instances):
                facts[f"{name}Exist"] = for_all(exists)
    return out


def _list_operators_on_state(system: TransitionSystem) -> Iterator[Symbol]:
    r"""Operators like ``Quorums(S) == {Q \in SUBSET S : ...}`` that Next calls with a state-dependent S."""
    terms = reached_subterms([system.next], system.definitions)
    calls = (t for t in terms if isinstance(t, Apply) and len(t.args) == 1 and t.op in system.definitions)
    for operator in dict.fromkeys(t.op for t in calls if variables_in(t.args[0], system.definitions)):
        known = system.definitions[operator]
        body, subsets = known.body, builtin("SUBSET", ref(known.params[0]))
        selects = is_filter(body) and body.bounds[0].domain == subsets
        if selects and not variables_in(body, system.definitions):
            yield operator
