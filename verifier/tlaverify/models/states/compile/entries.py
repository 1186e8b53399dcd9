r"""Apply a function without computing its other entries.

TLC computes only the entry of ``[x \in S |-> e]`` that an application reads, so the others need no value:

    Share == [n \in 0..3 |-> 12 \div n]        Share[2] is 6, although Share[0] is undefined
"""

from tlaverify.kernel.binders import open_first
from tlaverify.kernel.rewrite import expand_call
from tlaverify.kernel.shapes import is_function, split_arms
from tlaverify.kernel.term import Apply, Kind, Let, Term, is_builtin, is_builtin_of
from tlaverify.models.states.compile import binders, lets
from tlaverify.models.states.compile.cases import write_case
from tlaverify.models.states.compile.views import CodeScope
from tlaverify.models.systems.unfold import unfold_call
lazy from tlaverify.models.states.compile.expressions import TermCompiler


def has_lazy_entries(w: TermCompiler, term: Term, here: CodeScope) -> bool:
    """Whether the term can be a function whose entries have not been computed yet."""
    if isinstance(term, Apply) and term.op.kind is Kind.BOUND:
        return term.op in here.bound and here.bound[term.op].entries
    if w.facts.formula(term) or w.constant(term) is not None:
        return False
    if is_function(term):
        return True
    if isinstance(term, Let):
        first, rest = open_first(term)
        return not first.recursive and has_lazy_entries(w, lets.inline(first, rest), here)
    if w.facts.definition(term) is not None:
        body = unfold_call(term, w.facts.definitions)
        return body is not None and has_lazy_entries(w, body, here)
    if is_builtin_of(term, ("IF", "CASE")):
        return any(has_lazy_entries(w, value, here) for value in split_arms(term.args)[1])
    if not is_builtin(term, "APPLY"):
        return False
    function, argument = term.args
    if argument in (fields := _fields(w, function)):
        return has_lazy_entries(w, fields[argument], here)
    return is_applied_lazily(w, function, here)


def _fields(w: TermCompiler, record: Term) -> dict[Term, Term]:
    """The values of the fields by name; empty unless the term is written or defined as a record."""
    while (body := unfold_call(record, w.facts.definitions)) is not None:
        record = body
    if not is_builtin(record, "REC"):
        return {}
    return dict(zip(record.args[::2], record.args[1::2], strict=True))


def is_applied_lazily(w: TermCompiler, function: Term, here: CodeScope) -> bool:
    """Whether the function, or an entry of it, can be one that computes its entries on demand."""
    return w.may_be_raw(function, here) or has_lazy_entries(w, function, here)


def lazily(w: TermCompiler, term: Term, here: CodeScope) -> str:
    """The implementation of ``TermCompiler.lazily``."""
    write = w.lazily
    if not has_lazy_entries(w, term, here):
        return w.raw(term, here)
    if is_function(term):
        return binders.lazy_function(w, term, here, "_", write)
    if isinstance(term, Let):
        return lets.let(w, term, here, write)
    assert isinstance(term, Apply)
    if term.op.kind is Kind.BOUND:
        return f"{here.bound[term.op].text}.entries()"
    if (definition := w.facts.definition(term)) is not None:
        with w.source.inside(definition.symbol):
            return write(expand_call(definition, term.args), here)
    if is_builtin_of(term, ("IF", "CASE")):
        return write_case(w, term.args, here, write)
    function, argument = term.args
    if argument in (fields := _fields(w, function)):  # TLC evaluates all fields
        return f"[{', '.join(write(value, here) for value in fields.values())}][{[*fields].index(argument)}]"
    return f"apply({write(function, here)}, {w.value(argument, here)})"
