"""The problem that the search solves: a system and a property."""

import re
from collections.abc import Container, Iterable, Iterator, Mapping, Sequence

from msgspec import Struct, field

from tlaverify.induction.problem.additions import IMPLIED, SWITCH, Additions
from tlaverify.induction.problem.dependencies import get_dependencies
from tlaverify.induction.problem.finiteness import eliminate_counting
from tlaverify.induction.problem.types import Typing
from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Apply, Symbol, Term, conjunction, ref
from tlaverify.language.semantics.printing import ONE_LINE, show
from tlaverify.language.semantics.program import ModuleInfo
from tlaverify.language.semantics.scope import Defined
from tlaverify.models.evaluate.values import Value
from tlaverify.models.systems.system import TransitionSystem


class ModelStates(Struct, frozen=True, eq=False):
    """The constants of a TLC model, and some of its states. Without states, the search explores the model."""

    constants: Mapping[Symbol, Value]
    states: Sequence[Mapping[Symbol, Value]] = ()


class Problem(Struct, frozen=True):
    """Find an inductive invariant of the system that implies ``goal``.

    name    the goal's name in the module; empty if it has none.
    plain   a formula without cardinalities that implies the goal; None if ``eliminate_counting`` finds none.
    steps   actions that all steps must satisfy, too: ``[High!Next]_v`` for a refinement.
    typing  the type invariant.
    additions  the assumptions and hints that are not in the module's text.
    title   what the user calls the goal, if it is not ``name``.
    related  the other invariants of the model. All of them share instances and atoms.
    model   reachable states of the user's TLC model, which every lemma must admit.
    conjectures  state predicates to try as lemmas.
    """

    system: TransitionSystem
    goal: Term
    name: str
    typing: Typing
    additions: Additions = field(default_factory=Additions)
    plain: Term | None = None
    steps: tuple[Term, ...] = ()
    title: str = ""
    related: tuple[Term, ...] = ()
    model: ModelStates | None = None
    conjectures: tuple[Term, ...] = ()

    def list_assumptions(self, unused: Container[Term] = ()) -> Iterator[tuple[str, Term]]:
        """The assumptions that a proof may use, except ``unused``, each with its name or origin.

        The origin is ``--assume``, a file such as ``Queue.cfg``, or the place of an ASSUME of an instantiated
        module.  An unnamed ASSUME has a name such as ``line 4``.
        """
        from_model = self.from_model
        for fact in self.system.assumptions:
            name, statement = fact.hypothesis.name, fact.hypothesis.statement
            if isinstance(statement, Term) and statement not in unused:
                place = self.additions.places.get(statement) if statement in from_model else None
                yield place or self.additions.assumed.get(name, name), statement

    @property
    def from_model(self) -> tuple[Term, ...]:
        """The assumptions that come from a TLC configuration."""
        added = {n for n, origin in self.additions.assumed.items() if origin != "--assume"}
        found = (f.hypothesis for f in self.system.assumptions if f.hypothesis.name in added)
        return tuple(h.statement for h in found if isinstance(h.statement, Term))

    @property
    def stated(self) -> Term:
        """The goal together with ``steps``."""
        return conjunction([self.goal, *self.steps])

    @property
    def searched(self) -> Term:
        """The property for which the search finds an invariant."""
        return self.goal if self.plain is None else self.plain


def list_guesses(assumptions: Iterable[tuple[str, Term]]) -> tuple[Term, ...]:
    """Those of the results of ``list_assumptions`` that the user has not stated.  A verdict names them.

    Their origin is a file: the TLC configuration, or an instantiated module, whose ASSUMEs TLAPS would not
    assume.
    """
    stated = re.compile(rf"\w*|line [0-9#]+|--assume|{IMPLIED}|{SWITCH}")
    return tuple(formula for origin, formula in assumptions if not stated.fullmatch(origin))


def name_switches(assumptions: Iterable[tuple[str, Term]]) -> tuple[str, ...]:
    """The texts of those of the results of ``list_assumptions`` that give a switch its value."""
    return tuple(show(formula, ONE_LINE) for origin, formula in assumptions if origin == SWITCH)


def widen_indices(problem: Problem) -> Problem:
    """Widen the intervals inside sets, in the types of the variables that hold computed numbers."""
    typing, grows = problem.typing, get_dependencies(problem.system).may_grow
    wider = typing.widen(problem.system.definitions, sets=True).types
    types = {v: wider[v] if grows(v) else type_ for v, type_ in typing.types.items()}
    return replace(problem, typing=typing.with_types(types))


class NotSearched(DiagnosticError):
    """The specification was read, but the search for an invariant cannot begin."""


class SafetyGoal(Struct, frozen=True):
    """A state predicate to prove, and its name in the module; the name is empty if it has none.

    steps, conjectures  as in ``Problem``.
    """

    term: Term
    name: str
    steps: tuple[Term, ...] = ()
    conjectures: tuple[Term, ...] = ()


def make_problem(
    system: TransitionSystem, goal: SafetyGoal, typing: Typing, additions: Additions | None = None
) -> Problem:
    return Problem(
        system,
        goal=goal.term,
        name=goal.name,
        typing=typing,
        additions=additions or Additions(system.module.name),
        plain=eliminate_counting(goal.term, system.definitions),
        steps=goal.steps,
        conjectures=goal.conjectures,
    )


def make_goal(module: ModuleInfo, formula: Term) -> SafetyGoal:
    """Make the goal for a state predicate. A LOCAL definition gives no name, as a proof cannot use it."""
    entry = module.exports.get(formula.op.name) if isinstance(formula, Apply) else None
    named = isinstance(entry, Defined) and ref(entry.definition.symbol) == formula
    return SafetyGoal(formula, formula.op.name if named and isinstance(formula, Apply) else "")
