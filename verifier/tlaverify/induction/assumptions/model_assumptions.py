r"""Generalise the constants of a TLC configuration to assumptions that a proof may use.

``Leader = Leader  Follower = Follower  Node = {n1, n2}`` describes a single model.  But its author most
likely assumes ``Leader # Follower`` and ``Leader \notin Node`` for all models.
"""

from collections.abc import Iterable, Iterator, Mapping
from itertools import combinations, islice, product
from pathlib import Path

from tlaverify.induction.assumptions.constant_types import read_constant_type
from tlaverify.induction.problem.additions import STANDARD_HOMES, as_parsed
from tlaverify.induction.problem.choices import find_choices
from tlaverify.induction.problem.families import state_pairwise_intersection
from tlaverify.induction.problem.finiteness import IS_FINITE, find_cardinality
from tlaverify.induction.problem.folds import find_folds
from tlaverify.induction.problem.formulas import list_bounds, state_empty, state_nonempty, uses_operator
from tlaverify.induction.problem.fresh_names import pick_unused_name
from tlaverify.kernel.binders import forall, fresh
from tlaverify.kernel.mentions import reached_subterms, symbols_in, variables_in
from tlaverify.kernel.rewrite import all_subterms, beta, conjuncts, map_children
from tlaverify.kernel.shapes import is_choose
from tlaverify.kernel.term import (
    Apply,
    Bound,
    Kind,
    Num,
    Str,
    Symbol,
    Term,
    builtin,
    conjunction,
    is_builtin,
    ref,
)
from tlaverify.language.semantics.load import library_modules
from tlaverify.language.semantics.naming import NamesAt
from tlaverify.language.semantics.program import ModuleInfo
from tlaverify.language.semantics.scope import FactEntry
from tlaverify.models.evaluate.evaluate import Interpretation, truth
from tlaverify.models.evaluate.sorts import Sort
from tlaverify.models.evaluate.values import Boolean, FiniteFunction, Model, Value
from tlaverify.models.states.constants.modelled import SystemWithExamples
from tlaverify.models.states.constants.sorts import sorts_of


def generalise_constants(system: SystemWithExamples, goal: Term) -> list[Term]:
    """Formulas that hold for the constants' examples and that no ASSUME states.

    They only relate constants of the same sort: one role with another role, but not a role with a message.
    Constants that neither the specification nor the goal mentions are left out.
    """
    used = symbols_in(builtin("/\\", system.init, system.next, goal), system.definitions)
    examples = {c: v for c, v in system.examples.items() if c in used}
    stated = set(all_subterms(system.assumed))
    denied = [part.args[0] for s in system.assumed for part in conjuncts(s) if is_builtin(part, "~")]
    stated.update(builtin("\\notin", *t.args) for t in denied if is_builtin(t, "\\in"))  # the parser writes ~
    found = [
        *_describe_constants(system, examples),
        *_describe_operators(system, goal),
        *_relate_constants(system, examples),
    ]
    found += _describe_tables(system, used, examples)
    found += [f for f in list_instantiated_assumptions(system.module) if holds_in_model(system, f)]
    predicates = (ref(s) for s in system.own if not s.arity)  # they may become lemmas
    terms = list(reached_subterms([system.init, system.next, goal], system.own))
    counts_down = any(is_builtin(t, "-") and variables_in(t.args[0], system.own) for t in terms)
    sets = [ref(c) for c, v in examples.items() if isinstance(v, frozenset)]
    counted = uses_operator(builtin("<<>>", *predicates), system.definitions, {"Cardinality"})
    added = any(fold.over == "set" for _, fold in find_folds([system.next, goal], system))
    chooses = find_choices((system.next, goal), system) and find_cardinality(system) is not None
    if counted or added or chooses or (counts_down and find_cardinality(system) is not None):
        found += [Apply(IS_FINITE, (s,)) for s in sets]
    chosen = {t.bounds[0].domain for t in terms if is_choose(t)}
    chosen.update(sets if any(is_builtin(t, "ENABLED") for t in terms) else ())
    found += [f for s in sets if s in chosen and holds_in_model(system, f := state_nonempty(s))]
    return [f for f in dict.fromkeys(found) if f not in stated]


def list_instantiated_assumptions(module: ModuleInfo) -> dict[Term, FactEntry]:
    """The ASSUMEs of instantiated modules, as a proof that extends the module can state them."""
    names, library = NamesAt(module.scope, module.exports), library_modules()

    def inline(term: Term) -> Term:
        """A step sees through a definition in an ASSUME only if that has a plain name and no arguments."""
        term = map_children(term, inline)
        if not isinstance(term, Apply) or term.op.scope in library:
            return term
        definition = module.definitions.get(term.op)
        if definition is None or definition.recursive or names.path(term.op) == ((term.op.name, 0),):
            return term
        return inline(beta(definition.operator, term.args))

    def is_in_scope(symbol: Symbol) -> bool:
        return symbol.kind is Kind.BOUND or symbol.name in STANDARD_HOMES or names.path(symbol) is not None

    facts = (fact for fact in module.instantiated_assumes if not fact.params)
    found = {inline(fact.statement): fact for fact in facts if isinstance(fact.statement, Term)}
    return {
        formula: fact
        for formula, fact in found.items()
        if all(map(is_in_scope, symbols_in(formula))) and not variables_in(formula, module.definitions)
    }


def locate_instantiated_assumptions(module: ModuleInfo) -> dict[Term, str]:
    """The place of each ASSUME of an instantiated module, such as ``Abs.tla:4``."""
    facts = list_instantiated_assumptions(module)
    return {formula: f"{Path(fact.place.path).name}:{fact.place.line}" for formula, fact in facts.items()}


def holds_in_model(
    system: SystemWithExamples, formula: Term, changed: Mapping[Symbol, Value] | None = None
) -> bool:
    """Whether the formula is true for the constants' examples, or for the ``changed`` values of some."""
    constants = {**system.examples, **system.atoms, **(changed or {})}
    return truth(as_parsed(formula), Interpretation(constants, definitions=system.definitions)) is True


def _describe_constants(system: SystemWithExamples, examples: dict[Symbol, Value]) -> Iterator[Term]:
    """The type of each constant, and the formulas about families of sets and about graphs."""
    sorts = sorts_of(system)
    for constant, value in examples.items():
        term = ref(constant)
        if isinstance(value, int):
            yield builtin("\\in", term, builtin("Nat" if value >= 0 else "Int"))
            if value > 0:
                yield builtin("<", Num(0), term)
        elif isinstance(value, Boolean):
            yield builtin("\\in", term, builtin("BOOLEAN"))
        elif isinstance(value, Model | str) and sorts.of(constant).shape == "Boolean":
            yield builtin("\\notin", term, builtin("BOOLEAN"))
        elif isinstance(value, Model | str) and sorts.of(constant).shape == "integer":
            yield builtin("\\notin", term, builtin("Int"))
        elif isinstance(value, frozenset | FiniteFunction) and value:
            yield from _describe_collection(system, constant, examples)


def _describe_collection(
    system: SystemWithExamples, constant: Symbol, examples: dict[Symbol, Value]
) -> Iterator[Term]:
    value = examples[constant]
    elements = list(value) if isinstance(value, frozenset) else []
    if any(isinstance(element, Model | str) for element in elements):
        return  # a set of names is a type itself
    are_pairs = elements and all(isinstance(e, tuple) and len(e) == 2 for e in elements)
    if are_pairs and (graph := list(_describe_graph(system, constant, examples))):
        yield from graph
        return
    type_ = read_constant_type(system, constant, examples)
    if is_builtin(type_, "SUBSET"):
        yield builtin("\\subseteq", ref(constant), type_.args[0])
    elif type_ is not None:
        yield builtin("\\in", ref(constant), type_)
    if is_builtin(type_, "Seq"):
        yield builtin("~", builtin("=", ref(constant), builtin("<<>>")))
    members = [element for element in elements if isinstance(element, frozenset)]
    if members and members == elements and all(a & b for a in members for b in members):
        yield state_pairwise_intersection(system, ref(constant))


def _describe_graph(
    system: SystemWithExamples, edges: Symbol, examples: dict[Symbol, Value]
) -> Iterator[Term]:
    """Yield the true ones of these claims: the edges join nodes, are symmetric, are irreflexive."""
    names = [fresh(pick_unused_name(n, system.module.scope.names)) for n in "ab"]
    a, b = map(ref, names)
    ab, ba = (builtin("\\in", builtin("<<>>", *pair), ref(edges)) for pair in ((a, b), (b, a)))
    for nodes in (ref(c) for c, v in examples.items() if isinstance(v, frozenset)):
        within = builtin("\\subseteq", ref(edges), builtin("\\X", nodes, nodes))
        if holds_in_model(system, within):
            bounds = tuple(Bound(name, nodes) for name in names)
            results = (ba, builtin("~", builtin("=", a, b)))
            facts = (forall(bounds, builtin("=>", ab, result)) for result in results)
            yield from (within, *(f for f in facts if holds_in_model(system, f)))
            return


def _describe_operators(system: SystemWithExamples, goal: Term) -> Iterator[Term]:
    r"""``\A n \in Node : Weight(n) \in Nat`` for the constant operators that the specification applies."""
    sets = [c for c, v in system.examples.items() if isinstance(v, frozenset) and v]
    kinds = [*map(ref, sets), builtin("BOOLEAN"), builtin("Nat"), builtin("Int")]
    terms = list(reached_subterms([system.init, system.next, goal], system.module.definitions))
    domains = {bound.symbol.name: bound.domain for bound in list_bounds(terms) if bound.domain}
    calls = dict.fromkeys(t for t in terms if isinstance(t, Apply) and t.args and t.op in system.constants)
    for call in calls:
        arguments = [a.op for a in call.args if isinstance(a, Apply) and a.op.kind is Kind.BOUND]
        if len(set(arguments)) < len(call.args):
            continue
        # the parameter of a definition may be an element of any constant set
        choices = [[domains[a.name]] if a.name in domains else list(map(ref, sets)) for a in arguments]
        for row in product(*choices):
            bounds = tuple(Bound(fresh(a.name), d) for a, d in zip(arguments, row, strict=True))
            value = Apply(call.op, tuple(ref(b.symbol) for b in bounds))
            typed = (forall(bounds, builtin("\\in", value, kind)) for kind in kinds)
            yield from islice((f for f in typed if not f.free and holds_in_model(system, f)), 1)


def _describe_tables(
    system: SystemWithExamples, used: Iterable[Symbol], examples: dict[Symbol, Value]
) -> Iterator[Term]:
    r"""``\A x \in Keys : Owner(x) \in Node``, for a table ``Owner(k) == CASE k = "k1" -> ...``.

    It is not assumed to be injective, because that would bound the number of keys.  But if its OTHER arm
    gives a dummy outside Node, the formula allows no further key.  It then states that bound.
    """
    sets = {ref(c): v for c, v in examples.items() if isinstance(v, frozenset) and v}
    for symbol in used:
        table = system.own.get(symbol)
        if table is None or symbol.arity != 1 or variables_in(table.body, system.own):
            continue
        if not is_builtin(table.body, "CASE"):
            continue
        tests = table.body.args[:-1:2]
        has_other = len(table.body.args) % 2 == 1 and not table.body.args[-1].free
        other = table.body.args[-1] if has_other else None
        written = {term.value for term in all_subterms(tests) if isinstance(term, Str)}
        for keys in (s for s, elements in sets.items() if elements <= written):
            key = Bound(fresh(pick_unused_name("x", system.module.scope.names)), keys)
            value = Apply(symbol, (ref(key.symbol),))
            facts = {values: forall([key], builtin("\\in", value, values)) for values in sets}
            ranges = [values for values, fact in facts.items() if holds_in_model(system, fact)]
            for values in ranges:
                if other is not None and holds_in_model(system, builtin("\\notin", other, values)):
                    bound = builtin("\\subseteq", keys, builtin("{}", *map(Str, sorted(written))))
                    yield conjunction([bound, facts[values]])
                else:
                    yield facts[values]


def _relate_constants(system: SystemWithExamples, examples: dict[Symbol, Value]) -> Iterator[Term]:
    r"""Relate constants of one sort by ``#``, ``\in``, ``\notin``, inclusion or disjointness."""
    sorts = sorts_of(system)

    def find_element_sort(constant: Symbol) -> Sort:
        parts = sorts.of(constant).parts
        return parts[0].representative if parts else Sort()

    single = [(c, v) for c, v in examples.items() if isinstance(v, Model | str)]
    sets = [
        (c, v)
        for c, v in examples.items()
        if isinstance(v, frozenset) and v and all(isinstance(e, Model | str) for e in v)
    ]
    for (c, v), (d, w) in combinations(single, 2):
        if v != w and sorts.of(c) is sorts.of(d):
            yield builtin("~", builtin("=", ref(c), ref(d)))
    for c, v in single:
        for s, elements in sets:
            if sorts.of(c) is find_element_sort(s):
                yield builtin("\\in" if v in elements else "\\notin", ref(c), ref(s))
    for (s, some), (t, more) in combinations(sets, 2):
        if not some & more and find_element_sort(s) is find_element_sort(t):
            yield state_empty(builtin("\\cap", ref(s), ref(t)))
        if some <= more:
            yield builtin("\\subseteq", ref(s), ref(t))
        if more <= some:
            yield builtin("\\subseteq", ref(t), ref(s))
