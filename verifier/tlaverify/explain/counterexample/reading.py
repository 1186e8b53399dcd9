"""The contents of a counterexample, independent of the output format."""

from collections.abc import Iterable, Iterator, Mapping, Sequence

from msgspec import Struct

from tlaverify.explain.counterexample.action import action_taken
from tlaverify.explain.counterexample.blame import Blame, why_false
from tlaverify.explain.counterexample.finite_search import Counterexample, interpretation_of
from tlaverify.explain.counterexample.forgotten import UnconstrainedVariables, forgotten
from tlaverify.explain.counterexample.names import chosen_names, field_order, models_of, rename_model_values
from tlaverify.explain.layout import Layout
from tlaverify.kernel.binders import placeholder
from tlaverify.kernel.mentions import mentions_next
from tlaverify.kernel.rewrite import conjuncts, replace_terms
from tlaverify.kernel.sequent import Naming, Obligation
from tlaverify.kernel.shapes import is_call
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Apply, Kind, Level, Symbol, Term, ref
from tlaverify.language.semantics.printing import show
from tlaverify.models.evaluate.action_taken import ActionTaken
from tlaverify.models.evaluate.evaluate import set_up_machine
from tlaverify.models.evaluate.values import Value, to_text
from tlaverify.models.evaluate.work import OutOfFuel
from tlaverify.solvers.schedule.parts import list_stated

Values = tuple[tuple[str, Value], ...]


class Reading(Struct, frozen=True):
    """A counterexample with readable names for its values.

    assumed    the named state predicates among the assumptions, as text.
    stepwise   whether the counterexample is a step, with a state after it.
    action     the named action that was taken, if any.
    table      the values of declared operators, with ``Op(x)`` as text.
    before     the variables in the first or only state.
    after      the variables in the next state.
    reasons    the path from the goal to its smallest false part.
    undecided  the names of uncited assumptions whose truth the evaluator cannot determine.
    fields     the rank of each record field.
    names      the names of symbols in the obligation's scope.
    violated   the false defined formulas, from the outermost to the innermost, each with its false conjunct,
               or else its whole body.
    unused     the enclosing steps with uncited assumptions that do not hold.
    forgotten  the variables that the action does not determine, if this is why the goal is false.
    goal       what to call the goal if it is no definition.
    """

    assumed: tuple[str, ...]
    stepwise: bool
    action: ActionTaken | None
    constants: Values
    table: Values
    before: Values
    after: Values
    reasons: tuple[Blame, ...]
    undecided: tuple[str, ...]
    fields: Mapping[str, int]
    names: Naming | None = None
    violated: tuple[tuple[Symbol, Term], ...] = ()
    unused: tuple[str, ...] = ()
    forgotten: UnconstrainedVariables | None = None
    goal: str = "the goal"

    def layout(self, width: int = 80) -> Layout:
        """The layout for its values and formulas in ``width`` columns."""
        return Layout(width, self.fields, self.names)

    @property
    def inductive(self) -> bool:
        """Whether the false formula is about the next state."""
        return any(r.primed for r in self.reasons)

    @property
    def lacks_lemmas(self) -> bool:
        """Whether lemmas may be missing: neither the action nor the proof has a visible mistake."""
        return self.inductive and self.forgotten is None and not self.unused

    def changed(self) -> Values:
        """The variables that the step changes, with their new values."""
        old = dict(self.before)
        return tuple((n, v) for n, v in self.after if old.get(n) != v)


def read_counterexample(obligation: Obligation, found: Counterexample, conjunct: str = "") -> Reading:
    """If the goal is a named conjunct, no proof step is shown, so its bound variables keep their names."""
    machine, frame = set_up_machine(obligation.goal, interpretation_of(found, obligation))
    stated = list_stated(obligation)
    try:
        reasons = why_false(machine, obligation.goal, frame)
        action = action_taken(machine, stated, frame)
        chosen = chosen_names(obligation, machine, frame)
    except OutOfFuel, RecursionError:
        reasons, action, chosen = [], None, {}
    names = _plain_names(found, chosen)
    formulas = (*stated, obligation.goal)
    stepwise = bool(found.next_state) and any(mentions_next(t, machine.definitions) for t in formulas)
    declared = {s.name for s in obligation.declared}
    of_action = {name for name, _ in action.witnesses} if action and not conjunct else set()
    return Reading(
        assumed=tuple(_name_assumed_predicates(stated, obligation.names)),
        stepwise=stepwise,
        action=action and _named_action(action, names),
        constants=_values(((s, v) for s, v in found.constants.items() if s.name in declared), names),
        table=tuple(_table(found, names)),
        before=_values(found.state.items(), names),
        after=_values(found.next_state.items(), names) if stepwise else (),
        reasons=tuple(_rename_blame(r, declared | of_action, names) for r in reasons),
        undecided=found.undecided,
        fields=field_order(obligation),
        names=obligation.names,
        violated=tuple(_find_violated_definitions(reasons)),
        unused=found.unused,
        goal=conjunct or "the goal",
        forgotten=forgotten(obligation, found, "" if action is None else action.name),
    )


def _find_violated_definitions(reasons: Sequence[Blame]) -> Iterator[tuple[Symbol, Term]]:
    """Each definition on the path, with the last conjunct before the next definition."""
    asserted = [r for r in reasons if not r.holds]
    names = [(i, t.op) for i, t in enumerate(r.term for r in asserted) if isinstance(t, Apply)]
    defined = [(i, symbol) for i, symbol in names if symbol.kind is Kind.DEFINED]
    ends = [*(i for i, _ in defined[1:]), len(asserted) - 1]
    for (i, symbol), end in zip(defined, ends, strict=False):
        inside = asserted[i + 1 : end + 1]
        if inside:
            yield symbol, next((r.term for r in reversed(inside) if r.conjunct), inside[0].term)


def _name_assumed_predicates(stated: Sequence[Term], names: Naming | None) -> Iterable[str]:
    """The named state predicates among the assumptions; those with arguments come last."""
    found = {
        part: None
        for fact in stated
        for part in conjuncts(fact)
        if is_call(part) and part.op.level is Level.STATE
    }
    for part in sorted(found, key=lambda t: len(t.args) > 0):
        yield show(part, names=names)


def _plain_names(found: Counterexample, chosen: Mapping[str, str]) -> dict[str, str]:
    """Names for the reserved values of CHOOSE; a value that no definition chooses is called ``other...``."""
    names = dict(chosen)
    for m in models_of(found):
        if m.name.startswith("choice!"):
            names.setdefault(m.name, f"other{m.name[7:]}")
    return names


def _values(pairs: Iterable[tuple[Symbol, Value]], names: Mapping[str, str]) -> Values:
    return tuple((s.name, rename_model_values(v, names)) for s, v in pairs)


def _table(found: Counterexample, names: Mapping[str, str]) -> Iterable[tuple[str, Value]]:
    for symbol, table in found.tables.items():
        for args, value in table.items():
            shown = ", ".join(to_text(rename_model_values(a, names)) for a in args)
            yield f"{symbol.name}({shown})", rename_model_values(value, names)


def _named_action(action: ActionTaken, names: Mapping[str, str]) -> ActionTaken:
    return ActionTaken(
        action.name,
        tuple(v if v is None else rename_model_values(v, names) for v in action.arguments),
        tuple((n, rename_model_values(v, names)) for n, v in action.witnesses),
    )


def _rename_blame(reason: Blame, declared: set[str], names: Mapping[str, str]) -> Blame:
    """Rename the model values, and bound variables with the name of a constant or of an action's variable."""
    clashing = [s for s in reason.term.free if s.name in declared and not s.arity]
    symbols = {s: placeholder(f"{s.name}_1") for s in clashing}
    new = {s.name: o.name for s, o in symbols.items()}
    other: dict[Term, Term] = {ref(s): ref(o) for s, o in symbols.items()}
    note = reason.note
    for old, name in names.items():
        note = note.replace(old, name)
    return replace(
        reason,
        term=replace_terms(reason.term, other),
        values=tuple((new.get(n, n), rename_model_values(v, names)) for n, v in reason.values),
        parts=tuple((replace_terms(t, other), rename_model_values(v, names)) for t, v in reason.parts),
        each=tuple((replace_terms(t, other), _rename_blame(r, declared, names)) for t, r in reason.each),
        note=note,
        culprit=None if reason.culprit is None else rename_model_values(reason.culprit, names),
    )
