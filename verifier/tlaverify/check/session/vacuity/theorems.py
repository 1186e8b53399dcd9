"""Read the premises of written theorems, and examine them with ``vacuity.check``."""

from collections.abc import Hashable, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from pathlib import Path

from msgspec import Struct

from tlaverify.check.session.modules.find_model import find_model
from tlaverify.check.session.modules.workspace import Workspace
from tlaverify.check.session.selection.project import SelectedModule
from tlaverify.check.session.vacuity.check import Findings, VacuityCheck, has_evidence, select_findings
from tlaverify.check.session.vacuity.consistency import BOUNDED, CONTRADICTORY, UNDECIDED, VACUOUS, cite_facts
from tlaverify.check.session.vacuity.finding import Vacuity
from tlaverify.check.session.vacuity.instances import UNEXPLORED
from tlaverify.explain.vacuity.contradiction import (
    context_of_case,
    context_of_module,
    has_own_premise,
    read_own_premise,
    read_premise_of_part,
)
from tlaverify.explain.vacuity.sets import ConstantSet, list_ranged_sets
from tlaverify.kernel.diagnostic import Diagnostic
from tlaverify.kernel.mentions import symbols_in
from tlaverify.kernel.sequent import Cited, Obligation, Sequent
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Term
from tlaverify.language.semantics.program import ModuleInfo, TheoremUnit
from tlaverify.language.semantics.scope import FactEntry
from tlaverify.models.modelcheck.model import TlcModel
from tlaverify.models.modelcheck.results import FAIRNESS
from tlaverify.models.states.tlc.record import NO_OVERRIDES, ModelRecord
from tlaverify.models.systems.premises import (
    TheoremCase,
    read_specification,
    read_whole_premise,
    split_cases,
    split_parts,
)
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.solvers.schedule.options import Options
from tlaverify.solvers.schedule.worker_pool import WorkerPool


class PartPremise(Struct, frozen=True):
    """What a part of a theorem takes for granted, if that is more than the whole theorem does.

    subject  its specification, or else ``assumptions, its premise |- FALSE``.
    is_only  whether its case has no other part.
    """

    subject: TransitionSystem | Obligation
    claim: Term
    is_only: bool


class TheoremPremise(Struct, frozen=True):
    """All that a theorem takes for granted.

    assumptions  ``ASSUMEs and AXIOMs |- FALSE``, for those that the proof rests on.
    ranged       the sets that it ranges over, if it is about no specification.
    systems      each specification that it is about, with the property that it claims.
    case         the assumptions with the theorem's own premise, unless a system or an example covers that.
    """

    module: ModuleInfo
    theorem: TheoremUnit
    assumptions: Obligation
    ranged: tuple[ConstantSet, ...]
    systems: tuple[tuple[TransitionSystem, Term], ...]
    case: Obligation | None
    parts: tuple[PartPremise, ...]


class Objection(Struct, frozen=True):
    """A finding about a theorem, with the facts or the specification that it blames.

    is_own  whether it is about the theorem's own premise, and so about no other theorem.
    """

    found: Vacuity
    diagnostic: Diagnostic
    blamed: tuple[Cited, ...]
    is_own: bool = False


def list_theorems(module: SelectedModule) -> dict[str, tuple[ModuleInfo, TheoremUnit]]:
    """The theorems in the module's file with their modules, by id."""
    owners = () if module.info is None else module.info.in_file
    return {f"{owner.name}!{unit.id}": (owner, unit) for owner in owners for unit in owner.theorems}


def read_premise(
    module: ModuleInfo,
    theorem: TheoremUnit,
    assumed: Sequence[FactEntry],
    *,
    is_lemma: bool,
    is_proved: bool = True,
    has_example: bool = False,
) -> TheoremPremise:
    """Read the premise of a theorem that rests on these assumptions.

    is_lemma     whether to leave out what the theorem adds to the assumptions and the specification.
    is_proved    without a proof, only the assumptions and the specifications are examined.
    has_example  whether one of ``read_own_premise`` is known.
    """
    name = f"{module.name}!{theorem.id}"
    cases = split_cases(theorem.opened, module.definitions)
    systems = []
    for case in cases:
        whole = None if is_lemma else read_whole_premise(module, case, theorem.place)
        both = (read_specification(module, case, theorem.place), whole)
        different = {_identify_system(system): system for system in reversed(both) if system}
        systems += [(system, case.claim) for system in reversed(different.values())]
    assumptions = context_of_module(theorem, name, assumed)
    is_plain = not is_lemma and not systems
    own = read_own_premise(theorem)
    has_case = is_plain and is_proved and not has_example and has_own_premise(own)
    is_claim = is_plain and assumptions.hypotheses and not any(case.is_refutation for case in cases)
    premise = TheoremPremise(
        module,
        theorem,
        assumptions,
        ranged=_list_sets_of_module(module, theorem) if is_claim else (),
        systems=tuple(systems),
        case=context_of_case(theorem, assumptions, own) if has_case else None,
        parts=(),
    )
    if is_lemma or not is_proved:
        return premise
    return replace(premise, parts=(*_read_parts(premise, cases, own),))


def _read_parts(premise: TheoremPremise, cases: Sequence[TheoremCase], own: Sequent) -> Iterator[PartPremise]:
    module = premise.module
    theorem = premise.theorem
    seen = {_identify_system(system) for system, _ in premise.systems}
    for case in cases:
        parts = split_parts(case, module.definitions)
        for part in {part.premises: part for part in parts if not part.is_refutation}.values():
            if (system := read_whole_premise(module, part, theorem.place)) is not None:
                if (key := _identify_system(system)) not in seen:
                    seen.add(key)
                    yield PartPremise(system, part.claim, len(parts) == 1)
            elif (plain := read_premise_of_part(theorem, part, own)) is not None:
                context = context_of_case(theorem, premise.assumptions, plain)
                yield PartPremise(context, part.claim, len(parts) == 1)


def _identify_system(system: TransitionSystem) -> Hashable:
    return system.init, system.next, system.fairness, frozenset(system.assumed)


def _list_sets_of_module(module: ModuleInfo, theorem: TheoremUnit) -> tuple[ConstantSet, ...]:
    """The sets that the theorem's goal ranges over, unless no assumption can change them."""
    goal = theorem.opened if isinstance(theorem.opened, Term) else theorem.opened.goal
    sets = list_ranged_sets([goal], module)
    return tuple(
        one
        for one in sets
        if not symbols_in(one.term, module.definitions).keys().isdisjoint(module.constants)
    )


def examine_premises(
    premises: Mapping[str, TheoremPremise],
    options: Options,
    pool: WorkerPool | None,
    work: float,
    *,
    roots: Sequence[Path] = (),
    overrides: ModelRecord = NO_OVERRIDES,
) -> dict[str, list[Objection]]:
    """By the same names, what keeps each premise from having a good example.  Raises KeyboardInterrupt.

    work       as for ``VacuityCheck``.
    overrides  what the flags say about the TLC model, whose constants are tried if a brief search fails.
    """
    # An example for many assumptions serves for fewer, and one for a specification is the most complete.
    order = sorted(
        premises, key=lambda n: (not premises[n].systems, -len(premises[n].assumptions.hypotheses))
    )
    brief = _Examiner(VacuityCheck(options, pool, is_brief=True), premises.values())
    found = {name: brief.examine(premises[name]) for name in order}
    if doubted := [
        name for name in order if any(_may_yield_to_model(one.found) for one in found[name] if not one.is_own)
    ]:
        model = _find_model(premises[doubted[0]].module, roots, overrides)
        thorough = _Examiner(VacuityCheck(options, pool, work), premises.values(), model)
        found |= {name: thorough.examine(premises[name]) for name in doubted}
    return found


def _may_yield_to_model(found: Vacuity) -> bool:
    """The evidence against a behaviour comes from small instances, so the model may still have one."""
    return found.code == UNDECIDED or found.lacking == FAIRNESS


def _find_model(module: ModuleInfo, roots: Sequence[Path], overrides: ModelRecord) -> TlcModel | None:
    """The model of the module, or of one that it extends.  A check of the models reports a faulty one."""
    for owner in (module, *reversed(module.imported)):
        with suppress(*UNEXPLORED):
            if not owner.library and (
                model := find_model(Workspace(), Path(owner.path), roots, None, overrides)
            ):
                return model
    return None


class _Examiner:
    def __init__(
        self, check: VacuityCheck, premises: Iterable[TheoremPremise], model: TlcModel | None = None
    ) -> None:
        self._check = check
        self._model = model
        self._systems: dict[tuple[Term, int], TransitionSystem] = {}
        systems = (self._share(system) for premise in premises for system, _ in premise.systems)
        self._supplier = next(systems, None)
        """Any specification can supply instances for the assumptions."""
        if self._supplier is None and model is not None:
            with suppress(*UNEXPLORED):
                self._supplier = self._share(model.system())

    def _share(self, system: TransitionSystem) -> TransitionSystem:
        """The system with the model's constants.  Equal ones are one object, whose instances are cached."""
        key = system.specification, hash((*system.assumed, *system.constants))
        if key not in self._systems:
            self._systems[key] = system
            with suppress(*UNEXPLORED):
                self._systems[key] = self._model.examples(system) if self._model else system
        return self._systems[key]

    def examine(self, premise: TheoremPremise) -> list[Objection]:
        objections: dict[Vacuity, Objection] = {}
        for found, subject in self._check_whole(premise):
            objections |= {one: _object(one, subject, premise) for one in found if one not in objections}
            if has_evidence(found):
                break
        else:
            is_in_doubt = any(one.code == UNDECIDED for one in objections)
            objections |= {one.found: one for one in self._examine_parts(premise, is_in_doubt)}
        return [objections[one] for one in select_findings([*objections])]

    def _examine_parts(self, premise: TheoremPremise, is_in_doubt: bool) -> Iterator[Objection]:
        """A part may be impossible on purpose, like the base case of an induction, so that is only a doubt.

        But a property that excludes all initial states says nothing about its specification.
        """
        for part in premise.parts:
            subject = part.subject
            is_fatal = part.is_only and isinstance(subject, TransitionSystem)
            if is_in_doubt and not is_fatal:  # a second doubt is not worth its search
                continue
            if isinstance(subject, TransitionSystem):
                findings = self._check.check_system(self._share(subject), [part.claim])
            else:
                findings = self._check.check_case(subject)
            for found in findings:
                if found.code == BOUNDED or (is_fatal and found.is_evidence and found.lacking != FAIRNESS):
                    yield _object(found, subject, premise)
                else:
                    is_in_doubt = True
                    yield _doubt_part(found, part, premise.theorem)

    def _check_whole(
        self, premise: TheoremPremise
    ) -> Iterator[tuple[Findings, TransitionSystem | Obligation]]:
        assumptions = premise.assumptions
        if assumptions.hypotheses:
            yield self._check.check_assumptions(assumptions, self._supplier, premise.ranged), assumptions
        for system, goal in premise.systems:
            yield self._check.check_system(self._share(system), [goal]), system
        if premise.case is not None:
            yield self._check.check_case(premise.case), premise.case


def _object(found: Vacuity, subject: TransitionSystem | Obligation, premise: TheoremPremise) -> Objection:
    theorem = premise.theorem
    # Many theorems share a specification and the assumptions, and then also the diagnostic.
    if isinstance(subject, TransitionSystem):
        said = found.describe(subject.name, subject.place)
        blamed = (Cited(subject.name, VACUOUS, f"{premise.module.name}!{subject.name}", subject.place),)
        return Objection(found, _as_note(said), blamed)
    is_own = subject is premise.case
    if is_own and not found.is_evidence:
        found = replace(
            found, facts=(), reason=f"no example was found of the assumptions of {theorem.id}", hint=""
        )
    what = theorem.id if is_own or found.code == CONTRADICTORY else premise.module.name
    facts = cite_facts(subject, found.facts) or (Cited(theorem.id, VACUOUS, subject.step, theorem.place),)
    if found.code != CONTRADICTORY:
        facts = tuple(replace(fact, kind=VACUOUS) for fact in facts)
    return Objection(found, _as_note(found.describe(what, theorem.place)), facts, is_own)


def _doubt_part(found: Vacuity, part: PartPremise, theorem: TheoremUnit) -> Objection:
    is_own = isinstance(part.subject, Obligation)
    if found.is_evidence:
        reason = f"a part of {theorem.id} is about an impossible case: {found.phrase}"
        hint = "if that is meant, give that part the goal FALSE"
    elif is_own:
        reason = f"no example was found of the assumptions of a part of {theorem.id}"
        hint = ""
    else:
        reason = f"for a part of {theorem.id}, {found.phrase}"
        hint = found.hint
    doubt = Vacuity(UNDECIDED, found.lacking, reason=reason, hint=hint)
    return Objection(doubt, _as_note(doubt.describe(theorem.id, theorem.place)), (), is_own)


def _as_note(said: Diagnostic) -> Diagnostic:
    """A written proof may pass with a doubt."""
    return replace(said, severity="note") if said.severity == "warning" else said
