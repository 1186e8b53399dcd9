"""Translate the calls of the operators in ``overrides/table.py``."""

from functools import partial

from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Apply, Lambda, Term, is_builtin
from tlaverify.language.semantics.readings import name_in_tlc
from tlaverify.models.states.compile.views import CodeScope, Var
from tlaverify.models.states.overrides.table import CHECKS, Effect, Override
from tlaverify.models.states.overrides.texts import TEXTS
from tlaverify.models.states.problems import NotExplored
from tlaverify.models.systems.unfold import unfold_head
lazy from tlaverify.models.states.compile.expressions import TermCompiler


def call_override(w: TermCompiler, row: Override, call: Apply, here: CodeScope) -> str:
    """The source of a call.  For a predicate, its value is Python's True or False."""
    if row.differs:
        w.facts.relied[row.differs] = None
    function = row.bound_to(w.meaning.run)
    if here.is_message and name_in_tlc(call.op)[1] in TEXTS:
        function = partial(w.meaning.run.call_for_output, function)
    given = zip(row.parameters, row.own_arguments(call.args), strict=True)
    arguments = [_argument(w, row, kind, term, here) for kind, term in given]
    return f"{w.keep(function)}({', '.join(arguments)})"


def _argument(w: TermCompiler, row: Override, kind: str, term: Term, here: CodeScope) -> str:
    if isinstance(term, Lambda):
        names = [w.fresh("x") for _ in term.params]
        inner = here.binding({p: Var(n) for p, n in zip(term.params, names, strict=True)})
        write = w.truth if kind == "test" else w.value
        return f"lambda {', '.join(names)}: {write(term.body, inner)}"
    if kind == "delayed":
        # In a register, a text would outlast the message.
        is_message = row.effect is not Effect.RUN and not w.facts.reads_run(term)
        return f"lambda: {_if_needed(w, term, replace(here, is_message=is_message))}"
    if kind == "unlisted":
        return _drawn_from(w, term, here) if row.effect is Effect.RANDOM else w.raw(term, here)
    text = w.value(term, here)
    return f"{w.keep(CHECKS[kind])}({text})" if kind in CHECKS else text


def _if_needed(w: TermCompiler, term: Term, here: CodeScope) -> str:
    """A message need not be computable.  TLC prints ``Nat`` without listing it."""
    if w.facts.infinite(term):
        return "fail('a set is infinite')"
    try:
        return w.value(term, here)
    except NotExplored as error:
        return f"fail({error.reason!r})"


def _drawn_from(w: TermCompiler, term: Term, here: CodeScope) -> str:
    """The set of a random choice.  Like TLC, do not list it, because it is often far too large."""
    whole = unfold_head(term, w.facts.definitions)
    if is_builtin(whole, "..") and w.facts.definition(whole) is None:
        return f"Interval({', '.join(f'+{w.value(bound, here)}' for bound in whole.args)})"
    return w.raw(term, here)
