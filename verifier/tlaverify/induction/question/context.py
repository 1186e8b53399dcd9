"""What all proofs for one question share: the system, its assumptions, and the certificate."""

import os
from collections.abc import Callable, Container, Sequence
from dataclasses import dataclass, field
from functools import cached_property
from pathlib import Path
from typing import Final

from tlaverify.check.session.certificate import Conjecture, certify_module
from tlaverify.check.session.modules.snapshot import Snapshot
from tlaverify.check.session.modules.workspace import Workspace
from tlaverify.check.session.prove import Prover
from tlaverify.check.session.vacuity.consistency import ask_quickly
from tlaverify.induction.assumptions.constants import ModelConstants
from tlaverify.induction.assumptions.model_assumptions import locate_instantiated_assumptions
from tlaverify.induction.assumptions.switches import list_switches
from tlaverify.induction.engine.checker import Checker
from tlaverify.induction.graph.trials import CellTrials
from tlaverify.induction.problem.additions import IMPLIED, SWITCH, Additions, add_assumptions, open_module
from tlaverify.induction.problem.finiteness import IS_FINITE, may_count_processes
from tlaverify.induction.problem.problem import Problem, SafetyGoal, make_goal, make_problem
from tlaverify.induction.problem.types import Typing
from tlaverify.induction.question.subject import Question, Subject
from tlaverify.induction.question.types import choose_typing
from tlaverify.kernel.diagnostic import Diagnostic, DiagnosticError
from tlaverify.kernel.mentions import symbols_in, symbols_under
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Apply, Term, builtin, conjunction
from tlaverify.language.semantics.load import own_folders
from tlaverify.models.modelcheck.results import CheckKind
from tlaverify.models.states.constants.modelled import SystemWithExamples
from tlaverify.models.states.problems import NotExplored
from tlaverify.models.systems.read import in_module
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.solvers.schedule.result import Result
from tlaverify.solvers.schedule.sqlite_cache import SqliteCache

NO_GOAL: Final = SafetyGoal(builtin("TRUE"), "")


@dataclass
class QuestionContext:
    """Adds assumptions to the subject's system, and checks that a proof answers the question.

    roots          the folders in which to find modules, after that of the specification.
    proof_file     where the proof module would stand; it is not written.  None: beside the module.
    status         is called often with a line about the progress.  It may raise KeyboardInterrupt.
    cache          keeps the results of obligations for later runs.
    keeps_switches  whether the model's switches belong to the question.  Proofs drop those they do not need.
    may_guess      whether proofs may assume what the TLC model only suggests.

    Raises DiagnosticError if a file beside ``proof_file`` would shadow a module of the specification.
    """

    question: Question
    subject: Subject
    workspace: Workspace
    prover: Prover
    roots: tuple[Path, ...]
    proof_file: Path | None
    status: Callable[[str], None]
    cache: SqliteCache | None = None
    keeps_switches: bool = True
    may_guess: bool = True
    _typing: Typing | None = None
    _systems: dict[tuple[Term, ...], tuple[TransitionSystem, Additions]] = field(default_factory=dict)

    def __post_init__(self) -> None:
        own = self.question.file
        self._file = Path(self.subject.program.main.path)
        roots = tuple(dict.fromkeys((self._file.parent, own.parent, *self.roots)))
        path = self.proof_file or own.with_name(f"{own.stem}Inductive.tla")
        self.trials = CellTrials(Checker(self.prover, self.cache), self.workspace, path, roots, self.status)
        if self.proof_file:
            self._refuse_shadowed_modules()

    def _refuse_shadowed_modules(self) -> None:
        for module in self.subject.program.modules.values():
            nearby = [folder / f"{module.name}.tla" for folder in own_folders(self.trials.path)]
            other = next(filter(Path.is_file, nearby), None)
            if module.library or other is None:
                continue
            if os.path.realpath(other) != os.path.realpath(module.path):
                message = f"a proof in {self.trials.path} would be about {other}, not about {module.path}"
                hint = "write the proof beside the specification, or into a folder without a copy of it"
                raise DiagnosticError([Diagnostic("other-question", message, hints=(hint,))])

    def get_system(self) -> TransitionSystem:
        """The transition system with the assumptions of the command line, and the model's switches."""
        return self.open_system(self.switches)[0]

    def assume_model(self) -> tuple[TransitionSystem, Additions]:
        """The transition system with the assumptions of the command line and of the TLC model.

        The model suggests none if a fault keeps its states from being explored.  The exploration reports it.
        """
        try:
            return self.open_system(self.assumptions)
        except NotExplored:
            return self.open_system(self.switches)

    def find_objection(
        self,
        claim: Term,
        assumed: Sequence[Term],
        proof: Snapshot,
        results: Sequence[Result],
        *,
        granted: Container[str] = (),
        theorem: str = "",
    ) -> str | None:
        """Why the proof does not show ``Spec => claim`` under the assumptions; None if it does.

        Every search for a property of the specification ends here.  No other code may call it proved.

        granted  the ids of the proof's lemmas that hold for all constants that the assumptions allow.
        theorem  the name of the theorem that states the claim, unless it is the last.
        """
        system = self.subject.system
        asked = Conjecture(system.module, builtin("=>", system.specification, claim), tuple(assumed))
        return certify_module(asked, proof, results, self.prover, name=theorem, granted=granted).objection

    @cached_property
    def goals(self) -> tuple[SafetyGoal, ...]:
        """The invariants of the subject."""
        formulas = (c.formula for c in self.subject.checks if c.kind is CheckKind.INVARIANT and c.formula)
        return tuple(make_goal(self.subject.program.main, formula) for formula in formulas)

    @cached_property
    def _checks(self) -> Term:
        return conjunction([check.formula for check in self.subject.checks if check.formula is not None])

    @cached_property
    def switches(self) -> tuple[Term, ...]:
        """The values of the model's switches, except those about which ``--assume`` or ``--cinit`` speaks."""
        system, additions = self.open_system(())
        if not self.keeps_switches or not isinstance(system, SystemWithExamples):
            return ()
        facts = (fact.hypothesis for fact in system.assumptions if fact.hypothesis.name in additions.assumed)
        given = [fact.statement for fact in facts if isinstance(fact.statement, Term)]
        return list_switches(system, self._checks, set(symbols_under(given, system.definitions)))

    @cached_property
    def constants(self) -> ModelConstants:
        """The source of all guesses from the TLC model.  None may count as implied because of a switch."""
        system = self.open_system(())[0]
        return ModelConstants(
            system, self._checks, self._make_first_problems, self.prove_quickly, self.may_guess
        )

    def prove_quickly(self, obligation: Obligation) -> bool:
        return ask_quickly([obligation], self.prover.options, self.prover.pool)[obligation.id].proved

    @cached_property
    def assumptions(self) -> tuple[Term, ...]:
        """The assumptions that the TLC model suggests for all its invariants."""
        return self.constants.propose_types(self.switches)

    def _make_first_problems(self, from_model: tuple[Term, ...]) -> list[Problem]:
        system, additions = self.open_system(from_model)
        self._typing = choose_typing(system, self.question.typing, additions, partial=True)
        return [make_problem(system, goal, self._typing, additions) for goal in self.goals or [NO_GOAL]]

    def make_problem(self, goal: SafetyGoal, from_model: tuple[Term, ...]) -> Problem:
        """The problem for a goal, with these assumptions from the TLC model."""
        from_model = tuple(dict.fromkeys(from_model))  # a second search may propose a switch again
        system, additions = self.open_system(from_model)
        if IS_FINITE in symbols_in(goal.term) and IS_FINITE not in system.definitions:
            system, additions = self.open_system(from_model, (goal.term,))
        elif may_count_processes(system) and IS_FINITE not in system.definitions:
            # Any formula of FiniteSets brings Cardinality into scope.  All goals use the same one.
            system, additions = self.open_system(from_model, (Apply(IS_FINITE, (builtin("{}"),)),))
        if self._typing is None:  # all properties share it
            self._typing = choose_typing(system, self.question.typing, additions, partial=True)
        goals = (make_problem(system, g, self._typing) for g in dict.fromkeys((*self.goals, goal)))
        problem = make_problem(system, goal, self._typing, additions)
        return replace(problem, related=tuple(p.searched for p in goals))

    def open_system(
        self, from_model: tuple[Term, ...], using: tuple[Term, ...] = ()
    ) -> tuple[TransitionSystem, Additions]:
        """The system with the additions of the command line and these assumptions from the TLC model.

        The system uses the TLC model's values as example values for its constants.

        using  further formulas whose standard operators must be in scope.
        """
        if (key := (*from_model, *using)) not in self._systems:
            question, model = self.question, self.subject.model
            module, additions = open_module(
                self.workspace,
                self._file,
                roots=tuple(r for r in self.trials.roots if r != self._file.parent),
                assumed=(*question.assumed, *self.subject.initialiser),
                hints=question.hints,
                hint_flag=question.hint_flag,
                using=key,
            )
            module = replace(module, variables=self.subject.system.variables)  # it may leave some out
            system = in_module(self.subject.system, module)
            if from_model:
                implied = dict.fromkeys(self.constants.implied, IMPLIED)
                places = locate_instantiated_assumptions(system.module) | implied
                places |= dict.fromkeys(self.switches, SWITCH)
                additions = replace(additions, places=places)
            self._systems[key] = (
                (system, additions)
                if model is None
                else add_assumptions(model.examples(system), additions, from_model, model.name)
            )
        return self._systems[key]
