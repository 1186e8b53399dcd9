"""Use the module's own state predicates as lemmas, and a few conjectures that a learner would miss.

Many modules define an inductive invariant for TLC.
"""

from collections.abc import Iterator
from contextlib import suppress
from itertools import permutations
from typing import Final

from tlaverify.induction.problem.dependencies import get_dependencies
from tlaverify.induction.problem.fresh_names import pick_unused_name
from tlaverify.induction.problem.problem import Problem
from tlaverify.induction.problem.type_structure import TypeStructure
from tlaverify.kernel.binders import exists, forall, fresh
from tlaverify.kernel.mentions import symbols_in
from tlaverify.kernel.operators import is_formula
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Apply, Bound, Level, Symbol, Term, builtin, is_builtin, ref
from tlaverify.models.states.overrides.table import Effect, override_of
from tlaverify.models.states.problems import NotExplored, OutOfSteps
from tlaverify.models.systems.unfold import all_conjuncts, unfold_head
from tlaverify.search.infer.clauses.lemma import Lemma, Literal
from tlaverify.search.infer.grammar.vocabulary import AtomTable
from tlaverify.search.infer.samples.atoms import Atom
from tlaverify.search.infer.samples.instances import Instances
from tlaverify.search.infer.samples.sample import Sample

_MAX_PREDICATES: Final = 60
"""The largest number of predicates to try.  Each is evaluated in all samples, and gets a circuit."""
_ANSWERS: Final = 100
"""How often the evaluator may be asked about one predicate.  It can need 0.1 s for a state."""

_UNTESTABLE: Final = (NotExplored, OutOfSteps, RecursionError)
"""For ENABLED, or a quantifier over an infinite set."""


def list_written_lemmas(problem: Problem, vocabulary: AtomTable) -> list[Lemma]:
    """A lemma for each hint, conjecture and conjunct of a state predicate that holds in all samples."""
    out, samples = [], vocabulary.samples
    conjectures = [*_guess_windows(problem), *filter(problem.system.has_variables_of, problem.conjectures)]
    for term in [*list(dict.fromkeys(_list_predicates(problem)))[:_MAX_PREDICATES], *conjectures]:
        with suppress(*_UNTESTABLE):
            if vocabulary.has(term) or all(_holds_always(s, term) for s in samples):
                lemma = Lemma((), (), (Literal(vocabulary.state_predicate(term), (), False),))
                if all(map(lemma.holds_in, samples)):
                    out.append(lemma)
    return out


def list_written_predicates(problem: Problem) -> list[Term]:
    """The hints, the invariants of the model, and the module's predicates, each split into its conjuncts."""
    nothing_known = replace(problem, goal=builtin("TRUE"), typing=problem.typing.restrict(()))
    return list(dict.fromkeys(_list_predicates(nothing_known)))[:_MAX_PREDICATES]


def list_true_definitions(instances: Instances) -> list[Apply]:
    """Return the module's predicates that hold in the smallest instance, except goal and types.

    Conjunctions of earlier ones are left out.  Raises Violated.
    """
    system, new = instances.problem.system, set(_list_predicates(instances.problem))
    out = []
    for term in map(ref, _list_defined_predicates(instances.problem)):
        parts = {term, *all_conjuncts(term, system.definitions)}
        if term != system.init and term.op.name in system.module.scope.names and not new.isdisjoint(parts):
            with suppress(*_UNTESTABLE):
                if (sample := instances.sample_smallest()) is not None and _holds_always(sample, term):
                    out.append(term)
                    new -= parts
    return out


def make_lemma(predicate: Term, number: int) -> Lemma:
    """Wrap a predicate as a lemma, without an atom table. ``number`` is the lemma's identity."""
    return Lemma((), (), (Literal(Atom(number, predicate, (), (), 0), (), False),))


def _holds_always(sample: Sample, term: Term) -> bool:
    """Whether the predicate is true in all states.  Raises OutOfSteps if that is slow to find out."""
    with sample.instance.allowing(None, _ANSWERS):
        return sample.holds_always(term)


def _list_defined_predicates(problem: Problem) -> list[Symbol]:
    """The state-level definitions without parameters that a proof can mention."""
    system, original = problem.system, problem.additions.module
    # The module that adds the hints defines a name for each, but no proof extends that module.
    temporary = system.module.name if original and original != system.module.name else None
    return [s for s in system.own if not s.arity and s.level is Level.STATE and s.scope != temporary]


def _list_predicates(problem: Problem) -> Iterator[Term]:
    system = problem.system
    types = problem.typing.types.items()
    known: set[Term] = {builtin("\\in", ref(v), t) for v, t in types}
    known |= {builtin("\\subseteq", ref(v), t.args[0]) for v, t in types if is_builtin(t, "SUBSET")}
    known |= {problem.goal, *all_conjuncts(problem.goal, system.definitions)}
    given = (*problem.additions.hints, *problem.related)

    def is_reliable(term: Term) -> bool:
        """A recursion need not end in an unreachable state.  A random set may pass every test by chance."""
        for symbol in symbols_in(term, system.definitions):
            is_random = (override := override_of(symbol)) is not None and override.effect is Effect.RANDOM
            if is_random or (symbol in system.own and system.own[symbol].recursive):
                return False
        return True

    for term in (*given, *map(ref, _list_defined_predicates(problem))):
        parts = list(all_conjuncts(term, system.definitions))
        for part in parts if len(parts) > 1 else (term,):
            in_scope = system.has_variables_of(part)
            formula = term in problem.additions.hints or is_formula(unfold_head(part, system.definitions))
            if in_scope and part not in known and formula and (term in given or is_reliable(part)):
                yield part


def _guess_windows(problem: Problem) -> Iterator[Term]:
    r"""For each function that copies from a counter: the numbers between two counters are all in use.

        \A i \in Nat : done <= i /\ i < issued => \E p \in Proc : number[p] = i

    As a clause, this needs two variables for numbers and a quantified atom.  A learner first tries many
    cheaper clauses that hold only in small instances, and which variant it then finds depends on its CTI.
    """
    system, types = problem.system, problem.typing.types
    structure, dependencies = TypeStructure(system.definitions), get_dependencies(system)
    counters = [v for v in types if structure.is_number(types[v]) and dependencies.may_grow(v)]
    number, owner = (fresh(pick_unused_name(name, system.module.scope.names)) for name in "ip")
    for function, type_ in types.items():
        functions = structure.unfold(type_)
        if not is_builtin(functions, "[->]") or not structure.is_number(functions.args[1]):
            continue
        holds = builtin("=", builtin("APPLY", ref(function), ref(owner)), ref(number))
        is_used = exists([Bound(owner, functions.args[0])], holds)
        for low, high in permutations(counters, 2):
            if high in dependencies.find_sources(function):
                inside = builtin("<=", ref(low), ref(number)), builtin("<", ref(number), ref(high))
                yield forall([Bound(number, types[high])], builtin("=>", builtin("/\\", *inside), is_used))
