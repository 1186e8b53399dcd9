"""What a trace shows besides its variables: an ALIAS, and a refinement's abstract state."""

from collections.abc import Iterator, Sequence
from contextlib import suppress

from tlaverify.kernel.mentions import symbols_under
from tlaverify.kernel.rewrite import children
from tlaverify.kernel.shapes import is_variable
from tlaverify.kernel.term import Apply, Level, Symbol, Term
from tlaverify.language.semantics.readings import original_name
from tlaverify.models.evaluate.values import Function, Value
from tlaverify.models.modelcheck.model import FiniteModel
from tlaverify.models.states.explore import State
from tlaverify.models.states.overrides.run import Moment
from tlaverify.models.states.problems import NotExplored
from tlaverify.models.traces.trace import Trace


def shown_states(model: FiniteModel, states: Sequence[State], goal: Term) -> tuple[dict[str, Value], ...]:
    """For each state of a behaviour, the values to print by name; empty if those are just the variables.

    As in TLC, an alias may read the next state, and the variables stand in where it has no value.
    """
    instance, mapping = model.instance, refinement_mapping(model, goal)
    if model.alias is None and not mapping:
        return ()
    if not instance.run.only_shows_texts:  # a copy keeps the texts of an alias out of the checks' caches
        original, instance = instance.run, instance.for_system(instance.system)
        instance.run.registers, instance.run.statistics = dict(original.registers), original.statistics
        instance.run.only_shows_texts = True

    def evaluate(term: Term, index: int) -> Value:
        step = states[index], states[min(index + 1, len(states) - 1)]
        with instance.run.at(Moment(index + 1)):
            return instance.value(term, *step)

    shown = []
    for index, state in enumerate(states):
        values = {v.name: value for v, value in instance.by_variable(state).items()}
        if model.alias is not None:
            try:
                values = _fields(evaluate(model.alias, index))
            except NotExplored as error:
                values["_ALIAS"] = error.reason
        for name, term in mapping.items():
            with suppress(NotExplored):
                values[name] = evaluate(term, index)
        shown.append(values)
    return tuple(shown)


def write_alias(model: FiniteModel, trace: Trace) -> None:
    """Let the ALIAS write its files.  It leaves the registers alone, because the exploration goes on."""
    run = model.instance.run
    if model.alias is not None and model.instance.reads_run(model.alias):
        with run.without_effects():
            shown_states(model, [tuple(state.values()) for state in trace.states], model.alias)
            written = run.files.written
        run.files.written = written


def _fields(record: Value) -> dict[str, Value]:
    if not isinstance(record, Function):
        raise NotExplored("it is not a record")
    return {str(field): value for field, value in record.items()}


def refinement_mapping(model: FiniteModel, goal: Term) -> dict[str, Term]:
    """For a goal such as ``Abs!Spec``, the term that stands for each variable ``Abs!x``.

    An INSTANCE leaves only copies of definitions, so this compares them with their originals.
    A variable that just keeps its name is left out.
    """
    definitions = model.instance.system.definitions
    copies = [s for s in symbols_under([goal], definitions) if "!" in s.name and s in definitions]
    instances = {copy.name.rpartition("!")[0] for copy in copies if copy.level >= Level.ACTION}
    originals = {(s.scope, s.name): d for m in model.modules if instances for s, d in m.definitions.items()}
    mapping: dict[str, Term] = {}
    for copy in copies:
        prefix, original = copy.name.rpartition("!")[0], originals.get(original_name(copy))
        if prefix in instances and original is not None:
            for variable, term in _substitutions(original.body, definitions[copy].body):
                if not (is_variable(term) and term.op.name == variable.name):
                    mapping.setdefault(f"{prefix}!{variable.name}", term)
    return mapping


def _substitutions(original: Term, copy: Term) -> Iterator[tuple[Symbol, Term]]:
    if is_variable(original):
        if not copy.free:
            yield original.op, copy
    elif _shape(original) == _shape(copy):  # ENABLED and fairness are expanded in the copy
        for one, other in zip(children(original), children(copy), strict=True):
            yield from _substitutions(one, other)


def _shape(term: Term) -> tuple[object, int]:
    return original_name(term.op)[1] if isinstance(term, Apply) else type(term), len([*children(term)])
