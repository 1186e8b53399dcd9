"""Turn a prepared obligation into sequents for the encoder, with Skolem constants and case splits.

Before: hypotheses such as ``Next``, a disjunction of existential formulas, and any goal.
After:  a list of sequents, which must all be proved.  Their hypotheses are single conjuncts, with Skolem
constants in place of existential variables.
"""

from __future__ import annotations

from dataclasses import field
from functools import lru_cache

from tlaverify.encodings.cardinality import cardinality_facts
from tlaverify.encodings.cases import hypothesis_to_split, parts_of_membership
from tlaverify.encodings.choices import choice_facts
from tlaverify.encodings.discharge import UpToNames, discharge, unknown_conjuncts
from tlaverify.encodings.equations import rewritten
from tlaverify.encodings.extrema import extremum_facts
from tlaverify.encodings.frame import is_preserved, without_preserved
from tlaverify.encodings.horizon import within_horizon
from tlaverify.encodings.instances import instances
from tlaverify.encodings.matching import lemma_instances
from tlaverify.encodings.named import equate_values
from tlaverify.encodings.powers import power_facts
from tlaverify.encodings.unfold import unfolded
from tlaverify.encodings.witnesses import witness_denials
from tlaverify.kernel.dataclass import dataclass
from tlaverify.kernel.rewrite import substitute, subterms, with_constants
from tlaverify.kernel.term import (
    Apply,
    Bind,
    Binder,
    Bound,
    Kind,
    Symbol,
    Term,
    builtin,
    free_name,
    fresh,
    is_builtin,
    is_builtin_of,
    ref,
)
from tlaverify.kernel.work import at_most
from tlaverify.obligations.prepare import MOST_STEPS
from tlaverify.obligations.recursion import Unfolding

_LIMIT = 64
_CASES = 4
"""Hypotheses are split into cases until there are at least this many sequents for one action."""

_ANYTHING = ref(Symbol("goal", Kind.CONSTANT, 0, scope="skolem"))
"""Replaces a goal that equals a hypothesis: a proof for this constant is a proof for every formula."""


@dataclass(frozen=True, slots=True)
class Goal:
    """The sequent ``hypotheses |- goal``; ``constants`` are the Skolem constants that were introduced."""

    hypotheses: tuple[Term, ...]
    goal: Term
    constants: tuple[Symbol, ...] = ()


_VALID = Goal((_ANYTHING,), _ANYTHING)


@dataclass(slots=True)
class _State:
    hypotheses: dict[Term, None] = field(default_factory=dict)
    known: set[Term] = field(default_factory=set)  # the hypotheses as they were before they were split
    constants: list[Symbol] = field(default_factory=list)
    taken: set[str] = field(default_factory=set)

    def copy(self) -> _State:
        return _State(dict(self.hypotheses), set(self.known), list(self.constants), set(self.taken))


@dataclass(frozen=True, slots=True)
class Splitting:
    """How to split a sequent into several, and which formulas to add.  Actions are always split by disjuncts.

    by_conjunct  make one sequent for each conjunct of the goal.
    by_case      make one sequent for each case of a few hypotheses that share symbols with the goal.
    instances    add instances of lemmas for the sets in the sequent, and of lemmas that conclude the goal;
                 use equations as rewrite rules.
    sizes        with ``instances``: add facts about the cardinalities of finite sets.
    horizon      instantiate facts with quantifier alternation only for the constants of the sequent.
    """

    by_conjunct: bool = False
    by_case: bool = False
    instances: bool = False
    sizes: bool = False
    horizon: bool = False


def split(
    hypotheses: tuple[Term, ...], goal: Term, how: Splitting, recursive: tuple[Unfolding, ...] = ()
) -> list[Goal]:
    """The sequents to prove, at most a few dozen.

    recursive  facts about recursive definitions, which are only added as instances for single terms.
    """
    if recursive:
        laws = frozenset(r.always for r in recursive if r.laws)
        hypotheses = tuple(h for h in hypotheses if h not in laws)
    state = _State()
    state.taken = set().union(*map(_names, (*hypotheses, goal)))
    for h in hypotheses:
        _add(state, h)
    final = _introduce(state, goal)
    _discharge(state)
    if how.instances:
        _open_memberships(state)
        for h in instances(tuple(state.hypotheses), final):
            _add(state, h)
        _discharge(state)
    out: list[Goal] = []
    states = _split_actions(state)
    if how.by_case:
        states = [c for s in states for c in _split_cases(s, final)]
    for s in states:
        left = without_preserved(final, s.known)
        if is_preserved(_conclusion(goal), s.known) or (left is not final and is_builtin(left, "TRUE")):
            continue
        for s2, g in _goals(s, left, how.by_conjunct):
            for h in unfolded(recursive, tuple(s2.hypotheses), g):
                _add(s2, h)
            last = _elaborate(s2, g, how) if how.instances else g
            if how.instances and (last in s2.hypotheses or is_builtin(last, "TRUE")):  # proved already
                out.append(_VALID)
            else:
                known = tuple(map(equate_values, s2.hypotheses) if how.instances else s2.hypotheses)
                out.append(Goal(within_horizon(known) if how.horizon else known, last, tuple(s2.constants)))
    return out or [_VALID]


def _conclusion(goal: Term) -> Term:
    """C for the goal ``A => (B => C)``."""
    return _conclusion(goal.args[1]) if is_builtin(goal, "=>") else goal


@lru_cache(4096)
def _names(term: Term) -> frozenset[str]:
    """The names of the constants and variables in the term.  (Obligations share many terms.)"""
    with at_most(MOST_STEPS, "read a fact; cite fewer facts and definitions"):
        return frozenset(t.op.name for t in subterms(term) if isinstance(t, Apply) and not t.args)


def _elaborate(state: _State, goal: Term, how: Splitting) -> Term:
    """Add the formulas that follow by syntactic matching, and return the goal, which may be rewritten.

    With ``by_case``, an existential goal becomes FALSE if witnesses were found: then only the negated goal
    for these witnesses is left, as hypotheses.
    """
    _open_memberships(state)
    _discharge(state)
    more, goal = rewritten(tuple(state.hypotheses), unknown_conjuncts(goal, state.known))
    for h in more:
        _add(state, h)
    goal = _introduce(state, goal)
    for h in lemma_instances(tuple(state.hypotheses), goal):
        _add(state, h)
    _discharge(state, by_words=True)
    known = tuple(state.hypotheses)
    denials = witness_denials(known, goal)
    extrema = list(extremum_facts(known, goal))
    for h in (*denials, *choice_facts(known, goal), *extrema, *power_facts(known, goal)):
        _add(state, h)
    for h in cardinality_facts((*known, *denials, *extrema), goal) if how.sizes else ():
        _add(state, h)
    _discharge(state)
    if _contradictory(state) or is_builtin(unknown_conjuncts(goal, UpToNames(state.known)), "TRUE"):
        return builtin("TRUE")
    return builtin("FALSE") if how.by_case and denials and _says_that_there_is(goal) else goal


def _contradictory(state: _State) -> bool:
    """Whether a hypothesis is the negation of others, in the same words.

    The encoder would state it without using what is known of its terms, which makes it hard to refute.
    """
    denied = (h.args[0] for h in state.hypotheses if is_builtin(h, "~"))
    return any(is_builtin(unknown_conjuncts(t, state.known), "TRUE") for t in denied)


def _says_that_there_is(goal: Term) -> bool:
    return isinstance(goal, Bind) and goal.binder is Binder.EXISTS


def _constant(state: _State, like: Symbol) -> Symbol:
    name = free_name(like.name.split("$")[0], state.taken.__contains__, "_")
    state.taken.add(name)
    symbol = Symbol(name, Kind.CONSTANT, 0, scope="skolem")
    state.constants.append(symbol)
    return symbol


def _open(state: _State, t: Bind) -> Term:
    """The body of a quantifier with new constants for its variables; their domains become hypotheses."""
    new, body = with_constants(t, lambda s: _constant(state, s))
    for b in new:
        if b.domain is not None:
            _add(state, builtin("\\in", ref(b.symbol), b.domain))
    return body


def _add(state: _State, h: Term) -> None:
    """Add a hypothesis, split into parts as far as this needs no case distinction."""
    state.known.add(h)
    if isinstance(h, Bind) and h.binder is Binder.EXISTS:
        _add(state, _open(state, h))
        return
    if isinstance(h, Apply) and h.op.kind is Kind.BUILTIN:
        match h.op.name:
            case "/\\":
                for a in h.args:
                    _add(state, a)
                return
            case "TRUE":
                return
            case "~":
                if _add_negation(state, h.args[0]):
                    return
            case "=" if _tuples(h):
                left, right = h.args
                assert isinstance(left, Apply) and isinstance(right, Apply)
                for a, b in zip(left.args, right.args, strict=True):
                    _add(state, builtin("=", a, b))
                return
    state.hypotheses[h] = None


def _open_memberships(state: _State) -> None:
    """Replace ``x \\in {y \\in S : P(y)}`` by ``x \\in S`` and ``P(x)``; also for ``\\`` and ``\\cap``."""
    changed = True
    while changed:
        changed = False
        given = list(state.hypotheses)
        state.hypotheses.clear()
        for h in given:  # in their order, because earlier hypotheses give forms to the symbols of later ones
            parts = parts_of_membership(h)
            changed = changed or bool(parts)
            for p in parts:
                _add(state, p)
            if not parts:
                state.hypotheses[h] = None


def _discharge(state: _State, *, by_words: bool = False) -> None:
    """Remove known premises from the hypotheses, until nothing changes.

    by_words  compare formulas up to alpha-equivalence.
    """
    changed = True
    while changed:
        changed = False
        known = UpToNames(state.known) if by_words else state.known
        for h in list(state.hypotheses):
            short = discharge(h, known)
            if short is not h:
                del state.hypotheses[h]
                _add(state, short)
                changed = True


def _tuples(h: Apply) -> bool:
    a, b = h.args
    return is_builtin(a, "<<>>") and is_builtin(b, "<<>>") and len(a.args) == len(b.args)


def _add_negation(state: _State, h: Term) -> bool:
    if isinstance(h, Bind) and h.binder is Binder.FORALL:
        _add(state, builtin("~", _open(state, h)))
        return True
    if isinstance(h, Apply) and h.op.kind is Kind.BUILTIN:
        match h.op.name:
            case "~":
                _add(state, h.args[0])
                return True
            case "\\/":
                for a in h.args:
                    _add(state, builtin("~", a))
                return True
            case "=>":
                _add(state, h.args[0])
                _add(state, builtin("~", h.args[1]))
                return True
    return False


def _introduce(state: _State, goal: Term) -> Term:
    """Move universal quantifiers and premises of the goal to the hypotheses; return the rest of the goal."""
    while True:
        pointwise = _pointwise(goal)
        if pointwise is not None:
            goal = pointwise
        if isinstance(goal, Bind) and goal.binder is Binder.FORALL and _small(goal):
            goal = _open(state, goal)
        elif is_builtin(goal, "=>"):
            _add(state, goal.args[0])
            goal = goal.args[1]
        elif is_builtin(goal, "~"):
            _add(state, goal.args[0])
            return builtin("FALSE")
        elif is_builtin(goal, "\\/"):
            for a in goal.args[:-1]:
                _add(state, builtin("~", a))
            goal = goal.args[-1]
        else:
            return goal


def _pointwise(goal: Term) -> Bind | None:
    """Replace ``[x \\in S |-> e] = [y \\in S |-> f]`` by ``\\A x \\in S : e = f[x/y]``."""
    if not is_builtin(goal, "="):
        return None
    a, b = goal.args
    if not (isinstance(a, Bind) and isinstance(b, Bind) and a.binder is b.binder is Binder.FUNCTION):
        return None
    if [x.domain for x in a.bounds] != [x.domain for x in b.bounds]:
        return None
    avoid = a.free | b.free | a.body.free | b.body.free
    fresh_bounds = tuple(Bound(fresh(x.symbol, avoid), x.domain) for x in a.bounds)
    if len({x.symbol for x in fresh_bounds}) < len(fresh_bounds):
        return None
    left = substitute(a.body, {x.symbol: ref(n.symbol) for x, n in zip(a.bounds, fresh_bounds, strict=True)})
    right = substitute(b.body, {x.symbol: ref(n.symbol) for x, n in zip(b.bounds, fresh_bounds, strict=True)})
    return Bind(Binder.FORALL, fresh_bounds, builtin("=", left, right))


def _small(goal: Bind) -> bool:
    """Whether to use constants for these variables: not if a domain depends on the state (case splits)."""
    return not any(
        isinstance(t, Apply) and t.op.kind is Kind.VARIABLE
        for b in goal.bounds
        if b.domain is not None
        for t in subterms(b.domain)
    )


def _determines(t: Term) -> bool:
    """Whether a disjunct contains an equation that determines a primed variable."""
    if isinstance(t, Bind):
        return t.binder is Binder.EXISTS and _determines(t.body)
    if not isinstance(t, Apply) or t.op.kind is not Kind.BUILTIN:
        return False
    if t.op.name in ("/\\", "\\/", "IF"):
        return any(_determines(a) for a in t.args)
    return t.op.name == "=" and any(is_builtin(s, "'") for a in t.args for s in _sides(a))


def _sides(t: Term) -> tuple[Term, ...]:
    return t.args if is_builtin(t, "<<>>") else (t,)


def _cases(h: Term) -> tuple[Term, ...]:
    """The cases of a disjunction or IF that determines a primed variable in some of them; else empty."""
    if not isinstance(h, Apply) or h.op.kind is not Kind.BUILTIN or not _determines(h):
        return ()
    if h.op.name == "\\/":
        return h.args
    if h.op.name == "IF":
        test, yes, no = h.args
        return builtin("/\\", test, yes), builtin("/\\", builtin("~", test), no)
    return ()


def _split_actions(state: _State) -> list[_State]:
    done: list[_State] = []
    todo = [state]
    while todo:
        s = todo.pop(0)
        cut = next((h for h in s.hypotheses if _cases(h)), None)
        cases = () if cut is None else _cases(cut)
        if cut is None or len(done) + len(todo) + len(cases) > _LIMIT:
            done.append(s)
            continue
        todo = _branches(s, cut, cases) + todo
    return done


def _branches(state: _State, cut: Term, cases: tuple[Term, ...]) -> list[_State]:
    """One state for each case, in which the case replaces the hypothesis ``cut``."""
    out = []
    for case in cases:
        one = state.copy()
        del one.hypotheses[cut]
        _add(one, case)
        _discharge(one)
        out.append(one)
    return out


def _split_cases(state: _State, goal: Term) -> list[_State]:
    done = [state]
    while len(done) < _CASES:
        found = hypothesis_to_split(tuple(done[0].hypotheses), goal)
        if found is None:
            break
        done = [*done[1:], *_branches(done[0], *found)]
    return done


def _goals(state: _State, goal: Term, by_conjunct: bool) -> list[tuple[_State, Term]]:
    if not by_conjunct:
        return [(state, goal)]
    if is_builtin(goal, "/\\"):
        out: list[tuple[_State, Term]] = []
        for a in goal.args:
            out.extend(_goals(state, a, True))
        return out if len(out) <= _LIMIT else [(state, goal)]
    if is_builtin(goal, "<=>"):
        a, b = goal.args
        return [*_goals(state, builtin("=>", a, b), True), *_goals(state, builtin("=>", b, a), True)]
    s = state.copy()
    final = _introduce(s, goal)
    if final == goal or not is_builtin_of(final, ("/\\", "<=>")):
        return [(s, final)]
    return _goals(s, final, True)
