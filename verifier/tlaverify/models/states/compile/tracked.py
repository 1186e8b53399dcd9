"""Translate accesses to variables so that they touch single cells (``states/tracking.py``).

    f[p][q]                          S[2, p, q]
    f' = [f EXCEPT ![p] = @ + 1]     t2 = S.edit(KEPT, (2, p), lambda x: x + 1)
    UNCHANGED f                      t2 = KEPT

Each function returns None for a term of another form, or if the compiler is not ``tracked``.  The ordinary
translation then reads the whole variable, which is always correct.
"""

from tlaverify.kernel.shapes import is_variable, without_prime
from tlaverify.kernel.term import Apply, Kind, Num, Str, Symbol, Term, builtin, is_builtin, ref
from tlaverify.models.states.compile.updates import new_entry
from tlaverify.models.states.compile.views import CodeScope
lazy from tlaverify.models.states.compile.expressions import TermCompiler

type _Update = tuple[tuple[Term, ...], Term, Term]
"""The arguments after ``!``, the term for ``@``, and the new value."""


def _path(term: Term) -> tuple[Symbol, bool, tuple[Term, ...]] | None:
    """For ``f'[p][q]``: the variable, whether it is primed, and the arguments."""
    arguments: tuple[Term, ...] = ()
    while is_builtin(term, "APPLY"):
        arguments = (term.args[1], *arguments)
        term = term.args[0]
    root = without_prime(term)
    if is_variable(root):
        return root.op, root is not term, arguments
    return None


def is_path(term: Term) -> bool:
    """Whether the term is like ``f[p].log``, for any kind of variable f."""
    if is_builtin(term, "APPLY"):
        return all(map(is_path, term.args))
    is_variable = isinstance(term, Apply) and term.op.kind in (Kind.VARIABLE, Kind.BOUND) and not term.args
    return is_variable or isinstance(term, Num | Str)


def _path_text(w: TermCompiler, variable: Symbol, arguments: tuple[Term, ...], here: CodeScope) -> str:
    return f"({', '.join([str(w.variables.index(variable)), *(w.value(a, here) for a in arguments)])})"


def is_alias(w: TermCompiler, term: Term) -> bool:
    """Whether the term only names a part of the state, so that its uses may read less than all of it."""
    path = _path(term) if w.tracked else None
    return path is not None and path[0] in w.split and all(map(w.facts.total, path[2]))


def read(w: TermCompiler, term: Term, here: CodeScope, only_domain: bool = False) -> str | None:
    """Translate ``f[p][q]``; with ``only_domain``, to any value with the same domain."""
    if not w.tracked or (path := _path(term)) is None:
        return None
    variable, primed, arguments = path
    state = here.after if primed else here.now
    if state is None or not state.codes.get(variable) or variable not in w.split:
        return None
    text = _path_text(w, variable, arguments, here)
    if variable in state.assigned:
        return f"S.after({state.assigned[variable]}, {text})"
    return f"{state.text}.outline({text})" if only_domain else f"{state.text}[{text}]"


def for_domain(w: TermCompiler, function: Term, here: CodeScope) -> str:
    """Translate a function of which only the domain is needed, with any compiler."""
    return read(w, function, here, only_domain=True) or w.raw(function, here)


def next_value(w: TermCompiler, variable: Symbol, term: Term, here: CodeScope) -> str | None:
    """Translate a term that modifies the variable's current value.  The result may be a ``CellChange``."""
    if not w.tracked:
        return None
    if is_builtin(term, "IF"):
        test, *cases = term.args
        texts = [next_value(w, variable, case, here) for case in cases]
        if not any(texts):
            return None
        yes, no = (text or w.value(case, here) for text, case in zip(texts, cases, strict=True))
        return f"({yes} if {w.truth(test, here)} else {no})"
    if w.facts.calls(term, "TLC", "@@"):
        if term.args[1] != ref(variable):
            return None
        return f"S.override({w.variables.index(variable)}, {w.value(term.args[0], here)}, merged)"
    if (updates := _updates(term, ref(variable))) is None:
        return None
    text = "KEPT"
    for arguments, old, value in updates:
        text = f"S.edit({text}, {_path_text(w, variable, arguments, here)}, {new_entry(w, old, value, here)})"
    return text


def _updates(term: Term, base: Term) -> list[_Update] | None:
    """The updates that turn ``base`` into the term, in their order."""
    if term == base:
        return []
    if not is_builtin(term, "EXCEPT") or (earlier := _updates(term.args[0], base)) is None:
        return None
    function, argument, value = term.args
    old = builtin("APPLY", function, argument)
    inner = _updates(value, old) or [((), old, value)]
    return [*earlier, *(((argument, *path), at, new) for path, at, new in inner)]


def equation(w: TermCompiler, left: Term, right: Term, here: CodeScope) -> str | None:
    """Translate ``f' = e`` as a test, if e modifies f."""
    if not w.tracked or here.after is None or (path := _path(left)) is None:
        return None
    variable, primed, arguments = path
    if not primed or arguments or not here.after.codes.get(variable):
        return None
    index, wanted = w.variables.index(variable), next_value(w, variable, right, here)
    actual = here.after.assigned.get(variable) or f"{here.after.text}.assigned[{index}]"
    return wanted and f"S.equal({index}, {actual}, {wanted}, same)"
