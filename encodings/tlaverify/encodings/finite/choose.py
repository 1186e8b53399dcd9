"""Ground CHOOSE and CASE.

A search takes the first candidate, as the evaluator does.  An exact grounder lets the solver take any,
because TLA+ only says that equal sets of candidates give equal choices ("Specifying Systems", section
16.1.2).
"""

from collections.abc import Sequence
from itertools import combinations
from typing import Final

from tlaverify.encodings.finite.binding import ground_function
from tlaverify.encodings.finite.circuit import FALSE, TRUE, Lit
from tlaverify.encodings.finite.environment import Env, SymbolicFrame
from tlaverify.encodings.finite.symbolic import Elements, ListedSet, Symbolic
from tlaverify.kernel.rewrite import conjuncts
from tlaverify.kernel.term import Apply, Bind, Term, is_builtin
from tlaverify.models.evaluate.binders import membership_guards
from tlaverify.models.evaluate.choose import RESERVED
from tlaverify.models.evaluate.recursive_functions import recursive_constructor
from tlaverify.models.evaluate.values import Order, Value
lazy from tlaverify.encodings.finite.ground import Grounder

_MAX_COMPARED: Final = 24
"""A choice agrees with so many earlier ones.  Comparing fewer only allows more choices."""


def ground_choose(grounder: Grounder, term: Bind, env: Env, frame: SymbolicFrame) -> Symbolic | None:
    x, circuit = term.bounds[0].symbol, grounder.circuit
    if term.bounds[0].domain is None and (constructor := recursive_constructor(term)) is not None:
        return ground_function(grounder, constructor, env, frame, itself=x)
    domain = term.bounds[0].domain or membership_guards(term).get(x)
    if domain is not None:
        elements, defined = grounder.list_elements(grounder.value(domain, env, frame))
    elif grounder.has_integers and not all(is_builtin(part, "~") for part in conjuncts(term.body)):
        grounder.give_up(term)
        return None
    else:
        grounder.cut("an unbounded CHOOSE gives a new model value")
        new = RESERVED[:1] if grounder.is_exact else RESERVED
        elements, defined = [(value, TRUE) for value in new], TRUE
    is_ordered = all(isinstance(element, Value) for element, _ in elements)
    candidates, conditions = [], [defined]
    for element, guard in _sort(elements, grounder.work.order, grounder.descending and domain is not None):
        holds, fails = grounder.formula(term.body, {**env, x: element}, frame)
        conditions.append(circuit.or_((-guard, holds, fails)))
        if (fits := circuit.and_((guard, holds))) != FALSE:
            candidates.append((element, fits))
        if fits == TRUE and is_ordered and not grounder.is_exact:
            break
    if len(candidates) > 1 and (grounder.is_exact or not is_ordered):
        chosen = _choose_consistently(grounder, candidates)
    else:
        chosen = _select(grounder, candidates, is_free=False)
    return grounder.combine.restrict(chosen, circuit.and_(conditions))


def _sort(elements: Elements, order: Order, descending: bool) -> Elements:
    concrete = [(element, guard) for element, guard in elements if isinstance(element, Value)]
    if len(concrete) < len(elements):
        return elements
    return [*sorted(concrete, key=lambda pair: order.key(pair[0]), reverse=descending)]


def _choose_consistently(grounder: Grounder, candidates: Elements) -> Symbolic | None:
    key = frozenset(candidates)
    if key not in grounder.choices:
        chosen, own = _select(grounder, candidates, is_free=True), ListedSet(candidates)
        # A choice from a concrete set stays a plain Choice, on which a recursion ends.
        if any(guard != TRUE or not isinstance(element, Value) for element, guard in candidates):
            for other, earlier in list(grounder.choices.values())[-_MAX_COMPARED:]:
                same = grounder.equal(own, other).holds
                chosen = grounder.combine.merge([(same, earlier), (-same, chosen)])
        grounder.choices[key] = own, chosen
    return grounder.choices[key][1]


def _select(grounder: Grounder, candidates: Elements, is_free: bool) -> Symbolic | None:
    guards = select_one(grounder, [guard for _, guard in candidates], is_free)
    return grounder.combine.merge([(g, element) for g, (element, _) in zip(guards, candidates, strict=True)])


def select_one(grounder: Grounder, possible: Sequence[Lit], is_free: bool) -> list[Lit]:
    """Keep one of the true literals true: the first, or any if the solver ``is_free`` to choose."""
    circuit = grounder.circuit
    wanted = [FALSE] * len(possible)
    if is_free and any(circuit.and_(pair) != FALSE for pair in combinations(possible, 2)):
        wanted = [circuit.and_(pair) for pair in zip(circuit.one_of(len(possible)), possible, strict=True)]
    is_open, selected = -circuit.any_case(wanted), []
    for own, preferred in zip(possible, wanted, strict=True):
        selected.append(circuit.or_((preferred, circuit.and_((is_open, own)))))
        is_open = circuit.and_((is_open, -own))
    if circuit.covers(possible):
        circuit.note_cover(selected)
    return selected


def list_arms(grounder: Grounder, term: Apply, env: Env, frame: SymbolicFrame) -> list[tuple[Lit, Term]]:
    """The branches of an IF or a CASE that may apply, with guards that exclude each other."""
    circuit, arms = grounder.circuit, list(term.args[1::2])
    tests = [grounder.formula(test, env, frame) for test in term.args[:-1:2]]
    if grounder.is_exact:
        guards = select_one(grounder, [test.holds for test in tests], is_free=True)
    else:
        guards = [circuit.and_([test.holds, *(t.fails for t in tests[:n])]) for n, test in enumerate(tests)]
    if len(term.args) % 2:
        arms.append(term.args[-1])
        guards.append(circuit.and_([test.fails for test in tests]))
        if all(test.fails == -test.holds for test in tests):
            circuit.note_cover(guards)
    return [(guard, arm) for guard, arm in zip(guards, arms, strict=True) if guard != FALSE]
