"""Find types for the variables to which the candidate gives none.  They become a row of the table.

Narrow types, such as ``n \\in {0, 1}``, give small circuits, and counterexamples that look like real states.
But they work as lemmas, so an answer rests only on their shapes, such as ``n \\in Int``.
"""

from collections.abc import Iterator, Mapping, Sequence
from functools import cached_property
from itertools import chain, islice

from msgspec import Struct, field

from tlaverify.induction.assumptions.annotations import list_strings
from tlaverify.induction.assumptions.guessed_ranges import loosen
from tlaverify.induction.assumptions.shapes import list_typed
from tlaverify.induction.finite.decider import CellDecider
from tlaverify.induction.graph.cells import INIT, WHOLE, CellKey
from tlaverify.induction.problem.formulas import unfold_conjuncts
from tlaverify.induction.problem.fresh_names import pick_unused_name
from tlaverify.induction.problem.types import read_stated_type
from tlaverify.induction.question.context import QuestionContext
from tlaverify.induction.question.types import TypeCandidates, TypeChoice, TypeFact
from tlaverify.induction.table.whole_sorts import widen_to_sorts
from tlaverify.kernel.mentions import reached_subterms, variables_in
from tlaverify.kernel.rewrite import map_children
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Str, Symbol, Term, builtin, conjunction, is_builtin, is_builtin_of, ref
from tlaverify.models.evaluate.values import atoms_of
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.models.systems.verification_conditions import implication


def list_untyped(system: TransitionSystem, candidate: Term) -> list[Symbol]:
    """The variables to which the candidate gives neither a type nor a fixed value."""
    parts = unfold_conjuncts(candidate, system.own)
    fixed = {p.args[0] for p in parts if is_builtin(p, "=") and not variables_in(p.args[1], system.own)}
    typed = list_typed(system, candidate)
    return [variable for variable in system.variables if variable not in typed and ref(variable) not in fixed]


class MissingTypes(Struct, dict=True):
    """The types are found when they are first read, which may raise KeyboardInterrupt.

    may_defer  whether the row may lack the types that are hard to prove.  A circuit then gets ``guessed``.
    """

    context: QuestionContext
    decider: CellDecider
    candidate: Term
    may_defer: bool = False
    _facts_by_deferred: dict[frozenset[Symbol], list[TypeFact]] = field(default_factory=dict)
    _shapes_by_facts: dict[tuple[TypeFact, ...], list[Term]] = field(default_factory=dict)

    @property
    def narrow(self) -> list[Term]:
        """For each variable that is not deferred, the first guess that no step leaves.

        If a step leaves all guesses, the one that the reachable states suggest is kept: a lemma is missing.
        """
        return [fact.formula for fact in self._facts]

    @property
    def shapes(self) -> list[Term]:
        """The types on which an answer may rest.  A narrow one stays if it follows from the candidate."""
        facts = tuple(self._facts)
        if facts not in self._shapes_by_facts:
            shapes = {fact: self._find_shape(fact) for fact in facts}
            known = conjunction([self.candidate, *filter(None, shapes.values())])
            for fact, shape in shapes.items():
                if shape != fact.formula and self._follows(known, fact.formula):
                    shapes[fact] = fact.formula
            self._shapes_by_facts[facts] = [*filter(None, shapes.values())]
        return self._shapes_by_facts[facts]

    @property
    def guessed(self) -> dict[Symbol, Term]:
        """The likely types of the deferred variables."""
        return self._deferrable if self.may_defer else {}

    @property
    def loose(self) -> dict[Symbol, Term]:
        """The same with further values.  If only these give a counterexample, the cell needs the types."""
        loose = dict(self.guessed)
        for variable, formula in self.guessed.items():
            if stated := read_stated_type(formula):
                loose[variable] = builtin("\\in", stated[0], loosen(stated[1], self.decider.system.own))
        return loose

    @property
    def guessed_shapes(self) -> dict[Symbol, Term]:
        """The shapes of the deferred variables.  No added row excludes a counterexample that has these."""
        return {v: self._find_shape(TypeFact(v, formula)) or formula for v, formula in self.guessed.items()}

    @cached_property
    def _deferrable(self) -> dict[Symbol, Term]:
        """The type of a bag of messages takes long to prove, and needs those of all that they carry.

        So with a bag, the row begins with the plain types of the variables that the candidate reads.
        """
        if not self.lacks_bag:
            return {}
        guesses = {v: self._candidates.list_formulas(v, is_tested=False) for v in self._untyped}
        likely = {v: formula for v, formulas in guesses.items() for formula in islice(formulas, 1)}
        # Any predicate of the module may have been the source, also one that is no invariant.
        while false := self._list_false_initially(likely):
            likely = {v: f for v in likely for f in (islice(guesses[v], 1) if v in false else [likely[v]])}
        read = self.decider.system.find_variables(self.candidate)
        return {v: f for v, f in likely.items() if v not in read or self._uses(f, "UNION", "RECSET", "Seq")}

    def _list_false_initially(self, types: Mapping[Symbol, Term]) -> list[Symbol]:
        keys = {variable: CellKey(variable.name, INIT) for variable in types}
        found = self.decider.decide({v.name: f for v, f in types.items()}, [*keys.values()], is_brief=True)
        return [v for v, key in keys.items() if key in found and found[key].meaning is not None]

    @cached_property
    def lacks_bag(self) -> bool:
        """Whether a variable without a type has a partial function with records.  No state is explored."""
        types = (formula for v in self._untyped for formula in self._candidates.list_derived(v)[:1])
        return any(self._uses(formula, "UNION") and self._uses(formula, "RECSET") for formula in types)

    def _uses(self, formula: Term, *operators: str) -> bool:
        parts = reached_subterms([formula], self.decider.system.own)
        return any(is_builtin_of(part, operators) for part in parts)

    @cached_property
    def _untyped(self) -> list[Symbol]:
        return list_untyped(self.decider.system, self.candidate)

    @cached_property
    def _candidates(self) -> TypeCandidates:
        return TypeCandidates(self.decider.system, self.candidate, subject=self.context.subject)

    @property
    def _facts(self) -> list[TypeFact]:
        deferred = frozenset(self.guessed)
        if deferred not in self._facts_by_deferred:
            self._facts_by_deferred[deferred] = self._choose([v for v in self._untyped if v not in deferred])
        return self._facts_by_deferred[deferred]

    def _choose(self, variables: Sequence[Symbol]) -> list[TypeFact]:
        def keep_likely(variable: Symbol) -> Iterator[TypeFact]:
            if formula := self._candidates.state_likely(variable):
                yield TypeFact(variable, formula)

        choice = TypeChoice([fact for v in variables for fact in self._candidates.begin(v, keep_likely(v))])
        while refuted := self._find_refuted(choice.facts):
            choice.replace_false(refuted)
        return choice.facts

    def _find_refuted(self, facts: Sequence[TypeFact]) -> set[Term]:
        invariant = {WHOLE: self.candidate, **{fact.variable.name: fact.formula for fact in facts}}
        columns = range(len(self.decider.system.actions) + 1)
        keys = [CellKey(fact.variable.name, column) for fact in facts if fact.if_false for column in columns]
        found = replace(self.decider, guessed=self.guessed).decide(
            invariant, keys, lambda *_: self.context.status("checking types"), is_brief=True
        )
        return {invariant[key.conjunct] for key, decision in found.items() if decision.meaning is not None}

    def _find_shape(self, fact: TypeFact) -> Term | None:
        """The shape of the narrow type, or else of the first other guess that shows one."""
        variable = fact.variable
        guesses = chain([fact.formula], self._candidates.list_formulas(variable))
        for left, type_ in filter(None, map(read_stated_type, guesses)):
            if left == ref(variable) and (shape := widen_to_sorts(self.decider.system, variable, type_)):
                return builtin("\\in", left, self._fix_strings(shape) if self.decider.only_model else shape)
        return None

    def _fix_strings(self, type_: Term) -> Term:
        """For fixed constants, STRING becomes finite like every other sort."""
        return self._strings if is_builtin(type_, "STRING") else map_children(type_, self._fix_strings)

    @cached_property
    def _strings(self) -> Term:
        """All strings that the question mentions, and two others, which may be equal or differ."""
        system = self.decider.system
        instances = self.decider.constants.instances
        replacements = (own.body for instance in instances for own in instance.replaced.values())
        known = {string.value for string in list_strings(system, self.candidate, *replacements)}
        values = (value for instance in instances for value in instance.constants.values())
        known.update(atom for value in values for atom in atoms_of(value) if isinstance(atom, str))
        for _ in range(2):
            known.add(pick_unused_name("other", known))
        return builtin("{}", *map(Str, sorted(known)))

    def _follows(self, premise: Term, conclusion: Term) -> bool:
        return self.context.prove_quickly(implication(self.decider.system, premise, conclusion))
