"""Copy the rows that the certified theorems use into the graph that is shortened and written.

Equal conjuncts share a row, and equal assumptions and lemmas are kept once.  A conjunct that is TRUE, or just
another name for a definition of the user's, disappears.

The units of several proofs are named in one module without editing the text of any statement.
A statement that is generated from a plan is written again with the new names.  Any other is *fixed*: that of
an auxiliary lemma, or of a step that a search has found.  The names in it must stay.
"""

from collections.abc import Hashable, Iterable, Iterator, Mapping, Set
from itertools import takewhile
from typing import Final

from tlaverify.check.proofs.comments import Comment
from tlaverify.check.proofs.draft import ByProof, Draft, StepsProof
from tlaverify.check.proofs.module import ModuleUnit, ProofModule
from tlaverify.check.proofs.rename import cite_as, words_in
from tlaverify.induction.graph.cells import CellProof, by, deduplicate
from tlaverify.induction.graph.graph import Conjunct, Role, print_formula
from tlaverify.induction.graph.outline import THEOREMS, InductionLemmas, Outline, StepLemma, nest_quantifiers
from tlaverify.induction.graph.trials import CellTrials
from tlaverify.induction.graph.writer import list_words
from tlaverify.induction.graph.written import WrittenGraph, WrittenRow
from tlaverify.induction.problem.formulas import NUMBERS
from tlaverify.kernel.mentions import reached
from tlaverify.kernel.rewrite import canonical, subterms
from tlaverify.kernel.shapes import is_call
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Term, builtin, is_builtin, is_builtin_of
from tlaverify.language.semantics.printing import ONE_LINE
from tlaverify.search.answers.answer import ProvedAttempt
from tlaverify.search.invariance.outcome import Synthesised
from tlaverify.search.invariance.proof import InvariantProof
from tlaverify.search.properties.proof.module import PropertyBuilder
from tlaverify.search.shortening.simplify import simplify_lemma
from tlaverify.search.shortening.steps import check_edits


def collect_proofs(
    proofs: Iterable[tuple[str, ProvedAttempt]], simpler: Mapping[Term, Term], abbreviate: bool
) -> tuple[WrittenGraph, Outline]:
    """Build the graph and the outline.  ``outline.theorems`` has the order of the proofs.  Raises NameClash.

    proofs      at least one proved attempt, each with the preferred name of its theorem.
    simpler     the formula to use in place of a lemma.
    abbreviate  whether temporal proofs get names for repeated formulas.
    """
    found = [(theorem, attempt, _write_source(attempt, abbreviate, {})) for theorem, attempt in proofs]
    first = found[0][1].checked
    graph = WrittenGraph(first.proof.problem.system)
    extends = deduplicate(name for _, _, source in found for name in source.extends)
    outline = Outline(first.name, extends, first.proof.outline.system)
    for _, attempt, source in found:
        program = attempt.checked.module.program
        assert program is not None
        words = {word for unit in source.units for word in list_words(unit)}
        outline.declared.update(program.main.scope.names)
        outline.taken.update(words.union(program.main.scope.names) - {u.identifier for u in source.units})
    joined = _JoinedNames(outline, {name for _, attempt, _ in found for name in find_fixed_names(attempt)})
    for theorem, attempt, source in found:
        _Entry(graph, joined, attempt, simpler).add(theorem, source, abbreviate)
    _share_stuttering_definitions(outline)
    return graph, outline


def _write_source(attempt: ProvedAttempt, abbreviate: bool, names: Mapping[str, str]) -> ProofModule:
    """The attempt's module with these names.  The graph replaces its lemmas of cells."""
    source, plan = attempt.checked.source, attempt.temporal.plan if attempt.temporal else None
    if plan is None:
        return replace(source, units=tuple(attempt.checked.proof.declare_units(source.units, names)))
    plan = replace(plan, names=names)
    if abbreviate and not plan.searched:
        return PropertyBuilder(plan).write_abbreviated()
    return PropertyBuilder(plan).write_module()


def _share_stuttering_definitions(outline: Outline) -> None:
    """A shared row may bring the conjuncts of one induction into another."""
    inductions = outline.inductions.values()
    invariants = {induction.name for induction in inductions}
    shared = [name for i in inductions for name in i.stuttering.definitions if name not in invariants]
    for induction in inductions:
        induction.stuttering = replace(
            induction.stuttering, definitions=deduplicate([induction.name, *shared])
        )


class _Entry:
    """Enters one proof."""

    def __init__(
        self, graph: WrittenGraph, joined: _JoinedNames, attempt: ProvedAttempt, simpler: Mapping[Term, Term]
    ) -> None:
        self._graph, self._outline, self._attempt = graph, joined.outline, attempt
        self._simpler, self._joined = simpler, joined
        self._proof: Final = attempt.checked.proof
        self._names: Final[dict[str, str]] = {}
        """The name in the graph for each name in the proof; empty for a conjunct that says nothing."""
        self._abbreviations: list[str] = []
        """The definitions that the step goals use in the written proof, but not in the found one."""
        self._definitions: Final[dict[str, ModuleUnit]] = {}
        self._places: Final[dict[str, dict[str, ModuleUnit]]] = {}
        """For each unit that is new to the outline, its place there."""

    def add(self, theorem: str, source: ProofModule, abbreviate: bool) -> None:
        self._name_units(theorem, source)
        if any(self._rename(name) != name for name in find_fixed_names(self._attempt)):
            raise NameClash
        written = _write_source(self._attempt, abbreviate, self._names)
        for old, new in zip(source.units, written.units, strict=True):
            if place := self._places.get(old.identifier):
                place[new.identifier] = replace(new, keyword=place[new.identifier].keyword)

    def _name_units(self, theorem: str, source: ProofModule) -> None:
        """Add the rows, and reserve a name and a place for each other unit."""
        proof, outline, title = self._proof, self._outline, theorem.removesuffix("Holds")
        *units, last = source.units
        found = {unit.name for unit in self._attempt.checked.source.units}
        leading = takewhile(lambda unit: unit.name not in found, units)
        self._abbreviations = [unit.identifier for unit in leading][::-1]
        # The module may do without assumptions that the cells of the search have cited.
        self._names.update({name: "" for name in proof.scope.optional.values() if name not in found})
        place, roots = outline.above, tuple[str, ...]()
        for unit in units:
            if unit.name in proof.graph.conjuncts:
                self._names[unit.name] = self._name_conjunct(unit, title)
            elif unit.name == proof.consecution:
                induction, roots = self._add_rows()
                if proof.step_goals:
                    self._names[proof.step_lemma] = self._add_step_lemma(induction, title)
                place = outline.below
            elif unit.name in proof.outline.assumptions or unit.keyword == "ASSUME":
                self._add_unit(unit, outline.assumptions)
            elif unit.name not in (proof.whole, proof.initiation, proof.step_lemma):
                self._add_unit(unit, outline.below if unit.title else place)
        outline.facts.update({self._rename(name): formula for name, formula in self._list_facts()})
        name = self._names[last.name] = outline.take_name(theorem)
        outline.theorems[name] = roots
        outline.below[name], self._places[last.name] = last, outline.below

    def _rename(self, name: str) -> str:
        return self._names.get(name, name)

    def _rename_citations(self, proof: ByProof) -> ByProof:
        return by(*map(self._rename, proof.facts), unfold=map(self._rename, proof.definitions))

    def _add_unit(self, unit: ModuleUnit, place: dict[str, ModuleUnit]) -> None:
        """Add the unit unless there is an equal one."""
        own, keyword = unit.identifier, unit.keyword.replace("THEOREM", "LEMMA")
        meanings = tuple(map(self._rename, words_in(unit.statement)))
        content = keyword, unit.name.removeprefix(own), unit.statement, meanings
        self._names[own], is_new = self._joined.choose(content, own, unit.title or own)
        if is_new:
            place[self._names[own]], self._places[own] = replace(unit, keyword=keyword), place

    def _find_role(self, name: str) -> Role:
        if name == self._proof.types.name:
            return Role.TYPES
        return Role.GOAL if name == self._proof.target.name else Role.LEMMA

    def _name_conjunct(self, unit: ModuleUnit, title: str) -> str:
        row = self._proof.graph.rows[unit.name]
        formula, role = self._simpler.get(row.formula, row.formula), self._find_role(unit.name)
        is_required = role is Role.TYPES or (role is Role.GOAL and self._attempt.temporal is None)
        is_free = unit.name not in self._joined.fixed
        if is_free and is_builtin(formula, "TRUE") and not is_required:
            return ""
        text = print_formula(formula, self._proof.problem.system)
        if is_free and is_call(formula) and text.isidentifier():
            return text
        preferred, comment = "Types" if role is Role.TYPES else unit.name, unit.comment
        if role is Role.GOAL:
            preferred, comment = f"{title}Inv", comment or Comment.RESTATED
        name, is_new = self._joined.choose(canonical(formula), unit.name, preferred)
        if is_new:
            self._definitions[name] = ModuleUnit("", name, text, comment=comment)
        return name

    def _add_rows(self) -> tuple[InductionLemmas, tuple[str, ...]]:
        """Add the conjuncts and the step goals.  Returns their induction, and the rows of the goals."""
        proof, outline = self._proof, self._outline
        own = {fact.statement for fact in proof.problem.system.module.assumes}
        restrictions = frozenset(
            f for _, f in self._attempt.assumptions if is_builtin(f, "=") and f not in own
        )
        if restrictions not in outline.inductions:
            whole, _ = self._joined.choose(restrictions, proof.whole, THEOREMS[0])
            initiation, consecution = map(outline.take_name, THEOREMS[1:3])
            outline.inductions[restrictions] = InductionLemmas(whole, initiation, consecution)
        induction = outline.inductions[restrictions]
        self._names[proof.whole] = induction.name
        self._names[proof.initiation] = induction.initiation
        self._names[proof.consecution] = induction.consecution

        for name, row in proof.write_graph().rows.items():
            if self._rename(name):
                self._graph.add(self._build_row(name, row, restrictions))
        for lemma, target, action in self._list_reasons():
            self._graph.reasons.setdefault((self._rename(lemma), self._rename(target)), action)

        roots = deduplicate(self._rename(c.name) for c in (proof.target, proof.types, *proof.step_goals))
        induction.roots += roots
        old = induction.stuttering
        new = self._rename_citations(proof.prove_stuttering(proof.graph.conjuncts))
        induction.stuttering = ByProof((*old.facts, *new.facts), (*old.definitions, *new.definitions))
        return induction, roots

    def _build_row(self, name: str, row: WrittenRow, restrictions: frozenset[Term]) -> WrittenRow:
        initiation, consecution = row.initiation, row.consecution
        if initiation is None:
            consecution = consecution.expand(self._abbreviations)
        unit = self._definitions.get(self._rename(name), ModuleUnit("", "", ""))
        return WrittenRow(
            formula=self._simpler.get(row.formula, row.formula),
            role=self._find_role(name) if initiation else Role.STEP_GOAL,
            definition=unit.statement,
            initiation=initiation and initiation.rename(self._names, cite_as),
            consecution=consecution.rename(self._names, cite_as),
            restrictions=restrictions,
            comment=unit.comment,
        )

    def _add_step_lemma(self, induction: InductionLemmas, title: str) -> str:
        name = self._outline.take_name(f"{title}Steps")
        goals = deduplicate(self._rename(goal.name) for goal in self._proof.step_goals)
        proof = self._proof.prove_stuttering(self._proof.graph.rows)
        stuttering = self._rename_citations(ByProof(proof.facts, (*proof.definitions, *self._abbreviations)))
        self._outline.step_lemmas[name] = StepLemma(induction, goals, stuttering)
        self._outline.below[name] = ModuleUnit("LEMMA", name, "")  # the writer fills this place
        return name

    def _list_facts(self) -> Iterator[tuple[str, Term]]:
        """The named assumptions, and the proof's theorems about families of sets such as quorums."""
        program = self._attempt.checked.module.program
        assert program is not None
        stated = [(fact.name, fact.statement) for fact in program.main.assumes]
        stated += ((theorem.id, theorem.statement) for theorem in program.main.theorems)
        assumed = self._proof.assumed
        for name, formula in stated:
            if name in assumed and isinstance(formula, Term):
                yield name, formula
        facts = self._proof.scope.family_facts
        yield from ((name, formula) for name, formula in facts.items() if name in self._names)

    def _list_reasons(self) -> Iterator[tuple[str, str, str]]:
        """A lemma, a conjunct, and an action that breaks the conjunct without the lemma."""
        outcome, proof = self._attempt.outcome, self._proof
        if not isinstance(outcome, Synthesised):
            return
        names = {lemma: conjunct.name for lemma, conjunct in outcome.lemmas.items()}
        for reason in outcome.reasons:
            if reason.lemma not in names or not reason.action:
                continue
            if reason.target is not None:
                yield names[reason.lemma], names.get(reason.target, proof.types.name), reason.action
            elif not self._proof.step_goals:  # else the search has not told the goals apart
                yield names[reason.lemma], proof.target.name, reason.action


def simplify_lemmas(attempts: Iterable[ProvedAttempt], trials: CellTrials) -> dict[Term, Term]:
    """The simplified form of each lemma, unless the types are too weak to make it equivalent."""
    found: dict[Term, Term] = {}
    for attempt in attempts:
        proof, source = attempt.checked.proof, attempt.checked.source
        names = [unit.name for unit in source.units]
        if proof.initiation not in names:  # the strategies of ``verify prove`` have found this proof
            continue
        fixed = [proof.types] if attempt.temporal else [proof.types, proof.target]
        types = [*reached([proof.types.formula], proof.problem.system.definitions)]
        candidates: list[tuple[Conjunct, Term]] = []
        for name in proof.graph.conjuncts:
            row = proof.graph.rows[name]
            lemma = Conjunct(name, row.formula, defined=not row.definition)
            if lemma.defined or lemma in fixed or lemma.formula in found:
                continue
            found[lemma.formula] = nest_quantifiers(lemma.formula)
            forms = dict.fromkeys(
                nest_quantifiers(simplify_lemma(lemma.formula, types, fewer)) for fewer in (False, True)
            )
            candidates += [(lemma, form) for form in forms if form != found[lemma.formula]]
        claims = [_claim_equivalence(proof, lemma, form) for lemma, form in candidates]
        results = check_edits(proof.graph, proof.outline, trials, claims)
        for (lemma, form), proved in zip(candidates, results, strict=True):
            if proved:  # the last form is the simplest
                found[lemma.formula] = form
    return found


def _claim_equivalence(proof: InvariantProof, lemma: Conjunct, new: Term) -> CellProof:
    system = proof.problem.system
    if lemma == proof.target:  # the steps of a temporal proof use it without the types
        return CellProof(
            print_formula(builtin("<=>", new, lemma.formula), system, ONE_LINE), in_next_state=False
        )
    # Solvers often miss the number for which the old lemma implies the new one.
    has_numbers = any(is_builtin_of(term, NUMBERS) for term in subterms(lemma.formula))
    claim = print_formula(builtin("=>" if has_numbers else "<=>", new, lemma.formula), system, ONE_LINE)
    by_types = ByProof(tuple(proof.assumed), tuple(proof.list_definitions([proof.types.name, lemma.name])))
    return CellProof(f"({claim})", (proof.types.name,), proof=by_types, in_next_state=False)


class NameClash(Exception):
    """The fixed statements of two proofs mean different things by one name."""


class _JoinedNames:
    """Gives equal units the same name.  ``fixed`` are the names in the fixed statements of all proofs."""

    def __init__(self, outline: Outline, fixed: Set[str]) -> None:
        self.outline: Final = outline
        self.fixed: Final = fixed
        self._by_content: Final[dict[Hashable, str]] = {}
        outline.taken.update(fixed)

    def choose(self, content: Hashable, own: str, preferred: str) -> tuple[str, bool]:
        """The name for a unit that its proof calls ``own``, and whether the unit is new."""
        key = (content, own) if own in self.fixed else content
        if key in self._by_content:
            return self._by_content[key], False
        stays = own in self.fixed and own not in self._by_content.values()
        self._by_content[key] = own if stays else self.outline.take_name(preferred)
        return self._by_content[key], True


def find_fixed_names(attempt: ProvedAttempt) -> set[str]:
    """The names of the proof's units that its fixed statements mention."""
    words = {word for text in _list_fixed_statements(attempt) for word in words_in(text)}
    return words.intersection(unit.identifier for unit in attempt.checked.source.units)


def _list_fixed_statements(attempt: ProvedAttempt) -> Iterator[str]:
    proof, temporal = attempt.checked.proof, attempt.temporal
    for unit in attempt.checked.source.units:
        if proof.outline.is_auxiliary(unit.identifier):
            yield unit.statement
            yield from _list_statements(unit.proof)
    for key, plan in proof.graph.plans.items():
        yield from _list_statements(proof.build_cell(key, plan).proof)
    if temporal and temporal.plan:
        for draft in temporal.plan.searched.values():
            yield from _list_statements(draft)
    elif temporal:
        yield from _list_statements(attempt.checked.source.units[-1].proof)


def _list_statements(draft: Draft | None) -> Iterator[str]:
    """The statements of the steps, and the formulas that are cited as facts."""
    if isinstance(draft, ByProof):
        yield from (fact for fact in draft.facts if not fact.replace("!", "").isidentifier())
    elif isinstance(draft, StepsProof):
        for step in draft.steps:
            yield step.statement
            yield from _list_statements(step.proof)
