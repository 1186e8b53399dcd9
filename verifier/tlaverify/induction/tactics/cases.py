r"""Split the action and the goal of a cell until the smallest open cases remain.

    Inv /\ (\E m \in net : Handle(m)) => TypeOK'      is narrowed down to
    ASSUME Inv, NEW m0 \in net, m0.kind = "cut", log' = Front(log) PROVE (log \in Seq(Entry))'

If no case stays open, perhaps because the user has proved such a lemma, the cases form the cell's proof.
"""

from collections.abc import Iterator, Sequence
from functools import partial
from typing import Final

from msgspec import Struct

from tlaverify.check.proofs.draft import ByProof, Draft, DraftStep, leaves, replaced
from tlaverify.induction.engine.effort import FIRST_PASSES
from tlaverify.induction.graph.cells import INIT, CellKey, CellPlan, join_steps
from tlaverify.induction.tactics.theory import Theory
from tlaverify.kernel.binders import open_bind
from tlaverify.kernel.mentions import mentions_next, reached_subterms
from tlaverify.kernel.rewrite import conjuncts
from tlaverify.kernel.rules import separate
from tlaverify.kernel.shapes import is_existential
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import (
    Apply,
    Bound,
    Symbol,
    Term,
    builtin,
    conjunction,
    is_builtin,
    is_builtin_of,
    negation,
)

_MAX_TRIALS: Final = 40
"""After so many queries, an open case is not split further."""
_MAX_OPEN: Final = 3
"""More lemmas would be more work for the user than the whole cell."""


class ActionCase(Struct, frozen=True):
    """The parameters of an action, and what one of its disjuncts says about them."""

    bounds: tuple[Bound, ...]
    facts: tuple[Term, ...]


class OpenCase(Struct, frozen=True):
    """The conjuncts of the goal that are not known to follow from a case of the action."""

    case: ActionCase
    goals: tuple[Term, ...]


class CaseSplit:
    """One attempt at a cell.

    citations  those of the cell with its own conjunct, and with all.
    theorems   the proofs by one of the user's theorems about steps.
    open       the cases without a proof, once ``prove`` has run.
    """

    def __init__(
        self, theory: Theory, key: CellKey, citations: Sequence[ByProof], theorems: Sequence[ByProof]
    ) -> None:
        self._notation: Final = theory.notation
        self._builder: Final = theory.notation.builder
        self._key: Final = key
        self._proofs: Final = (*theorems, *citations)
        self._make_constant: Final = partial(theory.forms.make_constant, set())
        self._plan: Final = CellPlan(() if key.column == INIT else tuple(self._builder.graph.rows))
        self._goal: Final = self._builder.graph.rows[key.conjunct].formula
        self._opened: Final[dict[Symbol, None]] = {}
        self._trials = 0
        self.open: list[OpenCase] = []

    def prove(self) -> CellPlan | None:
        """The plan that cites a lemma for the cell; None if a case stays open."""
        action = self._builder.list_terms(self._key, self._plan)[0]
        if self._key.column == self._builder.graph.stuttering_column:
            action = builtin("UNCHANGED", action)
        whole = self._add_facts(ActionCase((), ()), action)
        proofs = list(self._prove_cases(whole))
        if len(self.open) > _MAX_OPEN or not proofs:
            goals = dict.fromkeys(goal for found in self.open for goal in found.goals)
            self.open = [OpenCase(whole, tuple(goals))]
        if self.open:
            return None
        notation = self._notation
        steps = [
            DraftStep(str(number), self._state(case, self._name_goal()), _cite_step(proof, f"<1>{number}"))
            for number, (case, proof) in enumerate(proofs, 1)
        ]
        proof = join_steps(steps, self._builder.scope.name_symbols(self._opened))
        statement = self._builder.state_cell(self._key, self._plan).statement
        name = notation.add_lemma(f"{self._key.conjunct}ByCases", statement, proof)
        return notation.cite_lemma(self._plan, name) if notation.is_proved(name) else None

    def state_open_case(self, found: OpenCase, invariant: Sequence[str]) -> str:
        """ASSUME and PROVE, without what the action says about other variables.

        invariant  the texts of formulas that together say the same as all rows.
        """
        case = replace(found.case, facts=self._select_facts(found))
        is_whole = len(found.goals) == len(self._list_goals())
        goal = self._print_goal(self._goal if is_whole else conjunction(found.goals))
        assumed = [*(invariant if self._plan.premises else ()), *self._list_assumed(case)]
        return f"ASSUME {',\n       '.join(assumed)}\nPROVE  {goal}"

    def _prove_cases(self, case: ActionCase) -> Iterator[tuple[ActionCase, Draft]]:
        """Yield each case that is proved, at least in part.  The others join ``open``."""
        if proof := self._find_proof(case, self._name_goal()):
            yield case, proof
        elif self._trials < _MAX_TRIALS and (parts := self._split(case)):
            for part in parts:
                yield from self._prove_cases(part)
        elif steps := self._prove_goals(case):
            yield case, join_steps(steps, [self._key.conjunct], level=2)

    def _prove_goals(self, case: ActionCase) -> list[DraftStep]:
        goals = self._list_goals()
        steps: list[DraftStep] = []
        left: list[Term] = []
        for goal in goals:
            text = self._print_goal(goal)
            if goals[1:] and self._trials < _MAX_TRIALS and (proof := self._find_proof(case, text)):
                steps.append(DraftStep(str(len(steps) + 1), text, proof))
            else:
                left.append(goal)
        if left:
            self.open.append(OpenCase(case, tuple(left)))
        return steps

    def _list_goals(self) -> list[Term]:
        return list(separate([self._notation.expand_call(self._goal) or self._goal]))

    def _find_proof(self, case: ActionCase, goal: str) -> ByProof | None:
        self._trials += 1
        notation = self._notation
        for proof in self._proofs:
            name = notation.add_lemma("Case", self._state(case, goal), proof)
            obligations = notation.read_lemma(name)
            del self._builder.outline.above[name]
            if obligations and all(notation.check(one, [FIRST_PASSES])[0].proved for one in obligations):
                return proof
        return None

    def _split(self, case: ActionCase) -> list[ActionCase]:
        """The cases of the first fact about the next state that has any, perhaps inside definitions."""
        for fact in case.facts:
            opened: list[Symbol] = []
            if parts := self._list_disjuncts(fact, opened):
                self._opened.update(dict.fromkeys(opened))
                rest = replace(case, facts=tuple(other for other in case.facts if other != fact))
                cases = [self._add_facts(rest, part) for part in parts]
                return cases if cases[1:] else self._split(cases[0])
        return []

    def _list_disjuncts(self, fact: Term, opened: list[Symbol]) -> list[Term]:
        """A call has one, its body, if there are cases further down."""
        definitions = self._notation.system.definitions
        if not mentions_next(fact, definitions) or is_builtin_of(fact, ("=", "\\in", "UNCHANGED")):
            return []
        if is_builtin(fact, "\\/"):
            return list(fact.args)
        if is_builtin(fact, "IF"):
            test, yes, no = fact.args
            return [builtin("/\\", test, yes), builtin("/\\", negation(test), no)]
        body = self._notation.expand_call(fact)
        if body is None or not any(self._has_cases(part) for part in reached_subterms([body], definitions)):
            return []
        opened += [fact.op] if isinstance(fact, Apply) else []
        return [body]

    def _has_cases(self, term: Term) -> bool:
        return is_builtin_of(term, ("\\/", "IF")) and mentions_next(term, self._notation.system.definitions)

    def _add_facts(self, case: ActionCase, formula: Term) -> ActionCase:
        """The variables of an existential conjunct about the next state become parameters."""
        for part in conjuncts(formula):
            if is_existential(part) and mentions_next(part, self._notation.system.definitions):
                bounds, body = open_bind(part, self._make_constant)
                case = self._add_facts(replace(case, bounds=(*case.bounds, *bounds)), body)
            else:
                case = replace(case, facts=(*case.facts, part))
        return case

    def _select_facts(self, found: OpenCase) -> tuple[Term, ...]:
        """The guards, and the facts about the variables on which the goals depend."""
        system = self._notation.system
        needed = system.find_variables(conjunction(found.goals))
        assigned = {fact: self._list_primed(fact) for fact in found.case.facts}
        while more := {v for own in assigned.values() if own & needed and len(own) > 1 for v in own} - needed:
            needed |= more
        return tuple(
            fact for fact, own in assigned.items() if not own or own & needed or self._key.column == INIT
        )

    def _list_primed(self, fact: Term) -> set[Symbol]:
        system = self._notation.system
        parts = reached_subterms([fact], system.definitions)
        return {
            v
            for part in parts
            if is_builtin_of(part, ("'", "UNCHANGED"))
            for v in system.find_variables(part)
        }

    def _name_goal(self) -> str:
        return self._key.conjunct if self._key.column == INIT else f"{self._key.conjunct}'"

    def _print_goal(self, goal: Term) -> str:
        text = self._builder.scope.print_operand(goal)
        return text if self._key.column == INIT else f"{text}'"

    def _list_assumed(self, case: ActionCase) -> list[str]:
        return [*map(self._notation.print_new, case.bounds), *map(self._notation.print, case.facts)]

    def _state(self, case: ActionCase, goal: str) -> str:
        return f"ASSUME {', '.join((*self._plan.premises, *self._list_assumed(case)))} PROVE {goal}"


def _cite_step(proof: Draft, step: str) -> Draft:
    """The assumptions of a named step are usable only where it is cited."""
    cited = {
        place: replace(leaf, facts=(step, *leaf.facts))
        for place, leaf in leaves(proof, "")
        if isinstance(leaf, ByProof)
    }
    return replaced(proof, cited, "")
