r"""Build the lemma for one cell, step by step.

For example:

LEMMA SendKeepsBound == TypeOK /\ Bound /\ (\E p \in Proc : Send(p)) => Bound'
<1>1. SUFFICES ASSUME TypeOK, Bound, SendStep, NEW v0 \in Value PROVE BoundAt(v0)'
<1>2. PICK p0 \in Proc : SendWith(p0)
<1>3. BoundAt(v0)                                         an instance
<1>4. Changed(Counted(sent, v0), Counted(sent', v0))      a law
<1> QED
"""

from collections.abc import Container, Sequence
from typing import Final

from msgspec import Struct

from tlaverify.check.proofs.draft import ByProof
from tlaverify.induction.engine.effort import Effort
from tlaverify.induction.graph.attempts import LONGER, UNTYPED
from tlaverify.induction.graph.cells import CellPlan, by, deduplicate
from tlaverify.induction.tactics.claim import CellClaim, GoalCase, InstanceReach, StructuredClaim
from tlaverify.induction.tactics.forms import Form
from tlaverify.induction.tactics.laws import Breadth, LawChoice, Terms
from tlaverify.induction.tactics.sets import is_size
from tlaverify.induction.tactics.steps import LemmaSteps
from tlaverify.induction.tactics.theory import Theory
from tlaverify.kernel.binders import forall
from tlaverify.kernel.mentions import symbols_in
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Bound, Symbol, Term, builtin, is_builtin, ref

_INCLUSION: Final = (Effort("first", 0.5, ("typed-def",)),)


class CaseMethod(Struct, frozen=True):
    """One way to prove a case.

    hides_quorums    whether the predicates about quantified sets stay folded.  No set is then counted.
    hides_numbering  whether the solver is not told that processes are numbers.
    is_early         whether the goal is first shown before the action, as if the new message were sent then.
    is_apart         whether each inclusion between counted sets is a step of its own.
    is_general       whether the laws are stated for all instances of the premises.
    """

    reach: InstanceReach
    breadth: Breadth
    efforts: tuple[Effort, ...]
    hides_quorums: bool = False
    hides_numbering: bool = False
    is_early: bool = False
    is_apart: bool = False
    is_general: bool = False


_QUICK: Final = (Effort("first", 1.5, ("typed-def",)),)
_PATIENT: Final = (*_QUICK, UNTYPED, LONGER)

FRAME: Final = CaseMethod(InstanceReach.OWN, Breadth.GROWTH, _QUICK, hides_numbering=True)
INSTANCES: Final = CaseMethod(InstanceReach.CONSTANTS, Breadth.GROWTH, _QUICK, hides_numbering=True)
COUNTING: Final = tuple(
    CaseMethod(InstanceReach.CONSTANTS, b, _QUICK) for b in (Breadth.GROWTH, Breadth.CHANGES, Breadth.QUORUMS)
)
MONOTONY: Final = CaseMethod(InstanceReach.OWN, Breadth.GROWTH, _QUICK, is_apart=True)
SAME_QUORUM: Final = CaseMethod(
    InstanceReach.ALL, Breadth.GROWTH, _PATIENT, hides_numbering=True, hides_quorums=True
)
TWO_QUORUMS: Final = CaseMethod(InstanceReach.ALL, Breadth.QUORUMS, _PATIENT, hides_numbering=True)
ALL_LAWS: Final = CaseMethod(InstanceReach.CONSTANTS, Breadth.COVERS, _PATIENT)
GENERAL_LAWS: Final = CaseMethod(InstanceReach.ALL, Breadth.CHANGES, _QUICK, is_general=True)
QUICK_COUNTING: Final = (COUNTING[1], GENERAL_LAWS, COUNTING[2], replace(TWO_QUORUMS, efforts=_QUICK))


class StructuredProof:
    """The attempts at one claim.  ``is_large``: whether a solver has run out of resources in one."""

    def __init__(self, theory: Theory, claim: CellClaim, typed: Container[str]) -> None:
        self._theory, self._notation = theory, theory.notation
        self._stated = claim
        self._claim = StructuredClaim(theory, claim, typed)
        columns = ["Init", *(action.name for action in self._notation.system.actions)]
        suffix = "Follows" if claim.column is None else f"After{columns[claim.column]}"
        self.lemma: Final = LemmaSteps(self._notation, claim.goal + suffix, self._claim.statement)
        self.is_large = self.is_finished = False
        self._proved_cases: dict[GoalCase, str] = {}
        self._given = self._open(claim)
        self._typing = [self._state_type(name) for name in self._claim.types]

    def _open(self, claim: CellClaim) -> list[str]:
        """Declare the constants.  Returns the steps that every case cites."""
        notation = self._notation
        assumed = [*claim.premises, *(f"{name}'" for name in claim.primed)]
        assumed += (notation.print(form.call) for form in self._claim.picks[:1])
        assumed += map(notation.print_new, self._claim.constants)
        lemmas = (form.lemma for form in (self._claim.form, *self._claim.picks[:1]))
        statement = f"SUFFICES ASSUME {', '.join(assumed) or 'TRUE'} PROVE {notation.print(self._claim.goal)}"
        labels = {form.call.op: "<1>1" for form in self._claim.picks[:1]}
        self.lemma.add_step(statement, ByProof(tuple(lemmas)))
        given = []
        for form in self._claim.picks:
            if form.bounds:
                outer = next(op for op in labels if form.call.op in symbols_in(notation.operators[op]))
                variables = ", ".join(notation.print_new(bound).removeprefix("NEW ") for bound in form.bounds)
                proof = ByProof((labels[outer],), (outer.name,))
                labels[form.call.op] = self.lemma.add_step(
                    f"PICK {variables} : {notation.print(form.call)}", proof
                )
            proof = ByProof((labels[form.call.op],), (form.call.op.name,))
            given += self.lemma.add_facts(self._claim.list_conjuncts(form), proof)
        return given

    def _state_type(self, name: str) -> Term:
        """Let every case assume a type invariant, in its easiest form."""
        if form := self._theory.forms.restate_generated(name):
            self._given += self.lemma.add_facts([form.call], ByProof(("<1>1", form.lemma)))
            return form.call
        self._given.append(self.lemma.add_step(name, ByProof(("<1>1",))))
        return self._notation.builder.graph.rows[name].formula

    def prove(self, methods: Sequence[CaseMethod], by_cases: bool = False) -> bool:
        """Finish the lemma if one of the methods proves it, or proves each case."""
        if self.is_finished:
            return True
        cases = self._claim.cases if by_cases else [GoalCase()]
        for case in cases:
            if case not in self._proved_cases and not self._prove_case(case, methods):
                return False
        self.is_finished = True
        # Even a single case stays a step.  As the QED, it would be a new obligation, and be proved again.
        self.lemma.write(ByProof(tuple(self._proved_cases[case] for case in cases)))
        return True

    def make_plan(self) -> CellPlan:
        """The plan that cites the finished lemma.  A lemma about one state is used in the next."""
        claim, lemma = self._stated, self.lemma
        if claim.column is not None or self._claim.is_step_goal:
            return self._notation.cite_lemma(CellPlan(claim.premises, claim.primed), lemma.name)
        primed = self._notation.add_lemma(f"{lemma.name}Next", f"({lemma.statement})'", by(lemma.name, "PTL"))
        return self._notation.cite_lemma(CellPlan(primed=claim.premises), primed)

    def _prove_case(self, case: GoalCase, methods: Sequence[CaseMethod]) -> bool:
        too_large = set()  # more laws would not help a solver that has run out of resources
        for method in methods:
            kind = method.reach, method.efforts, method.hides_quorums
            if kind in too_large or not self._suits(case, method):
                continue
            if self._try(case, method):
                return True
            if self.lemma.was_cut_short:
                self.is_large = True
                too_large.add(kind)
        return False

    def _suits(self, case: GoalCase, method: CaseMethod) -> bool:
        claim = self._claim
        if method.hides_quorums:
            return bool(claim.find_quorum_predicates(claim.choose_instances(case, method.reach)[1]))
        if method.is_apart:
            return self.is_large and any(is_size(s.term) for s in claim.instantiator.list_sites([claim.goal]))
        return True

    def _try(self, case: GoalCase, method: CaseMethod) -> bool:
        kept = len(self.lemma.steps)
        claim, proof = self._claim.state_case(case), self._cite(case, method)
        if not method.is_early:
            label = self.lemma.try_step(claim, proof, method.efforts)
        elif label := self.lemma.try_step(self._claim.state_case(case, is_early=True), proof, method.efforts):
            proof = self._cite(case, replace(method, reach=InstanceReach.OWN, breadth=Breadth.GROWTH))
            label = self.lemma.try_step(claim, replace(proof, facts=(label, *proof.facts)), method.efforts)
        forms = (self._claim.form, *self._claim.picks[:1], *self._claim.premise_forms)
        if label and all(self._notation.is_proved(form.lemma) for form in forms) and self.lemma.check_all():
            self._proved_cases[case] = label
            return True
        del self.lemma.steps[kept:]
        return False

    def _list_terms(self, goal: Sequence[Term], premises: Sequence[Term], method: CaseMethod) -> Terms:
        sites = self._claim.instantiator.list_sites
        if method.hides_quorums:
            return Terms((), (), (), assumed=(), domains={})
        return Terms(
            sites(goal),
            () if method.is_apart else sites(self._claim.action),
            sites([*premises, *self._typing]),
            assumed=sites(self._notation.system.assumed),
            domains={bound.symbol: bound.domain for bound in self._claim.bounds},
            are_ground=method.reach is not InstanceReach.ALL,
        )

    def _cite(self, case: GoalCase, method: CaseMethod) -> ByProof:
        """Add the steps for the instances and laws, and return the proof that uses them."""
        theory, bounds = self._theory, self._claim.bounds
        goal = [self._claim.state_case(case), *(case.apply(bound.domain) for bound in bounds if bound.domain)]
        near, stated = self._claim.choose_instances(case, method.reach)
        facts = list(self._given)
        for form in self._claim.premise_forms:
            own = [instance for instance in stated if form.call.op in symbols_in(instance)]
            facts += self._add_instances(form, own)

        choice = LawChoice(
            theory, self._list_terms(goal, stated if method.is_general else near, method), method.breadth
        )
        if method.is_apart:
            facts += self._prove_inclusions(choice)
        cited = [theory.citations[law] for law in dict.fromkeys(choice.laws.values())]
        laws = {formula: ByProof(theory.citations[law].facts) for formula, law in choice.laws.items()}
        facts += self.lemma.add_instances(laws)
        named = {f: [s.name for s in symbols_in(f) if s in theory.names.symbols] for f in choice.equations}
        facts += self.lemma.add_instances({f: ByProof((), tuple(names)) for f, names in named.items()})

        folded = theory.folded
        if method.hides_quorums:
            folded |= self._claim.find_quorum_predicates(stated)
        if method.hides_numbering:
            folded |= theory.numbering
        plain = self._cite_context([*goal, *stated, *choice.laws, *choice.equations], folded)
        definitions = (*plain.definitions, *(name for by in cited for name in by.definitions))
        return by(*facts, *choice.lemmas, *plain.facts, unfold=definitions)

    def _add_instances(self, form: Form, instances: Sequence[Term]) -> list[str]:
        proof = ByProof(("<1>1", form.lemma))
        if any(map(self._claim.instantiator.is_number, form.bounds)):
            # Only a single quantifier without domains gets the call as its trigger.
            guarded = form.instantiate({bound.symbol: ref(bound.symbol) for bound in form.bounds})
            flat = forall((Bound(bound.symbol, None) for bound in form.bounds), guarded)
            states = (builtin("'", flat) if is_builtin(instance, "'") else flat for instance in instances)
            proof = ByProof(tuple(self.lemma.add_facts(states, proof)))
        return self.lemma.add_instances(dict.fromkeys(instances, proof))

    def _prove_inclusions(self, choice: LawChoice) -> list[str]:
        """Decide in steps of their own which sets include which.  The case then needs no elements."""
        labels = []
        for law, inclusion in choice.inclusions.items():
            folded = self._theory.folded - self._theory.names.symbols
            if label := self.lemma.try_step(inclusion, self._cite_context([inclusion], folded), _INCLUSION):
                labels.append(label)
            else:
                del choice.laws[law]
        choice.equations.clear()
        return labels

    def _cite_context(self, formulas: Sequence[Term], folded: Container[Symbol]) -> ByProof:
        """A proof from the types, the action and the ASSUMEs."""
        domains = (bound.domain for bound in self._claim.bounds if bound.domain)
        plain = self._notation.cite_assumptions(
            [*self._typing, *self._claim.action, *domains, *formulas], folded
        )
        facts = (*self._given, *self._theory.variant_lemmas, *plain.facts)
        return ByProof(facts, deduplicate((*self._claim.types, *plain.definitions)))
