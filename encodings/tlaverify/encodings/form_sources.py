"""Choose the hypotheses that give constants and variables their forms.  ``confine`` checks each choice.

The set or the equation may use other symbols, which get their forms first.  Circular dependencies are cut at
one symbol, which gets a weaker form or none.  The choice depends on the terms alone; the forms are made when
a symbol is first needed.
"""

from collections.abc import Container
from functools import lru_cache

from msgspec import Struct, field

from tlaverify.encodings.confine import FormOptions, FormSource, Key
from tlaverify.encodings.rules.by_form import domain_equation
from tlaverify.encodings.sequent import OpenSequent
from tlaverify.kernel.rewrite import children
from tlaverify.kernel.shapes import is_variable
from tlaverify.kernel.term import Apply, Kind, Term, is_builtin


class Confinement:
    """The FormSource of each symbol of one sequent, in dependency order."""

    def __init__(self, goal: OpenSequent, options: FormOptions) -> None:
        self._steps: dict[Key, FormSource] = {}
        if not options.typed:
            return
        found = _collect(goal)
        waiting = dict.fromkeys([*found.equations, *found.memberships, *found.domains])
        while waiting:
            key = _next(found, waiting)
            del waiting[key]
            self._steps[key] = _step(found, key, waiting)

    def needed(self, term: Term, given: Container[Key]) -> list[FormSource]:
        """The FormSources that ``term`` needs, in dependency order. Keys in ``given`` are skipped."""
        wanted: set[Key] = set()
        todo = list(_keys(term))
        while todo:
            key = todo.pop()
            step = self._steps.get(key)
            if step is not None and key not in given and key not in wanted:
                wanted.add(key)
                for t in step.terms:
                    todo.extend(_keys(t))
        return [s for k, s in self._steps.items() if k in wanted] if wanted else []


class _Candidates(Struct):
    memberships: dict[Key, list[tuple[str, Term]]] = field(default_factory=dict)
    equations: dict[Key, list[Term]] = field(default_factory=dict)
    domains: dict[Key, Term] = field(default_factory=dict)


def _collect(goal: OpenSequent) -> _Candidates:
    out = _Candidates()
    for h in goal.hypotheses:
        if not isinstance(h, Apply) or h.op.kind is not Kind.BUILTIN or len(h.args) != 2:
            continue
        left, right = h.args
        equation = domain_equation(h)
        if equation is not None:
            key = _key(equation[0])
            if key is not None and key not in _keys(equation[1]):
                out.domains.setdefault(key, equation[1])
        if h.op.name in ("\\in", "\\subseteq"):
            key = _key(left)
            if key is not None and key not in _keys(right):
                out.memberships.setdefault(key, []).append((h.op.name, right))
        elif h.op.name == "=":
            for a, b in ((left, right), (right, left)):
                key = _key(a)
                if key is not None and (key[1] or key[0].kind is Kind.VARIABLE) and key not in _keys(b):
                    out.equations.setdefault(key, []).append(b)
                    break
    return out


def _key(t: Term) -> Key | None:
    """The key of ``t`` if it is a constant, a variable or a primed variable, otherwise None."""
    if is_builtin(t, "'"):
        inner = t.args[0]
        return (inner.op, True) if is_variable(inner) else None
    if isinstance(t, Apply) and t.op.kind in (Kind.CONSTANT, Kind.VARIABLE) and t.op.arity == 0:
        return t.op, False
    return None


@lru_cache(1024)
def _keys(t: Term) -> frozenset[Key]:
    """The constants, variables and primed variables in ``t``."""
    out: set[Key] = set()
    todo = [t]
    for part in todo:  # grows during the iteration
        if (key := _key(part)) is None:
            todo += children(part)
        else:
            out.add(key)
    return frozenset(out)


def _uses(found: _Candidates, key: Key) -> frozenset[Key]:
    if key in found.equations:
        return _keys(found.equations[key][0])
    own = (found.domains[key],) if key in found.domains else ()
    return frozenset().union(*(_keys(s) for s in (*own, *(s for _, s in found.memberships.get(key, ())))))


def _next(found: _Candidates, waiting: dict[Key, None]) -> Key:
    """A symbol that needs no waiting one, or else the one at which a cycle is cut."""

    def list_needed(key: Key) -> list[Key]:
        used = _uses(found, key)
        return [other for other in waiting if other in used and other != key]

    for key in waiting:
        if not list_needed(key):
            return key
    # A symbol that only depends on a cycle keeps its form, as x' does after ``\E i, Q \in F(i) : i \in Q``.
    path = [next(iter(waiting))]
    while (key := list_needed(path[-1])[0]) not in path:
        path.append(key)
    cycle = [member for member in waiting if member in path[path.index(key) :]]
    # Without an equation, a symbol only loses those of its sets that mention a waiting symbol.
    cut = next((member for member in cycle if member not in found.equations), cycle[0])
    found.equations.pop(cut, None)
    return cut


def _step(found: _Candidates, key: Key, waiting: dict[Key, None]) -> FormSource:
    equation = next((e for e in found.equations.get(key, ()) if _keys(e).isdisjoint(waiting)), None)
    sets = tuple((how, s) for how, s in found.memberships.get(key, ()) if _keys(s).isdisjoint(waiting))
    domain = found.domains.get(key)
    return FormSource(
        key, equation, sets, domain if domain is None or _keys(domain).isdisjoint(waiting) else None
    )
