r"""Read an action backwards: which states would it take to a violation of a formula?

For ``eye = "sure" => copy = source`` and an action ``eye = "check" /\ Fresh /\ eye' = "sure"``, they are
those with ``eye = "check" /\ Fresh /\ copy # source``.  If the formula is an invariant, none of them is
reachable, so the negation is an invariant, too.  It gets stronger with each literal that the known states
let us drop.  The result is only a candidate, so what cannot be read is simply left out.

Source: Bradley, "SAT-based model checking without unrolling" (VMCAI 2011), on generalising predecessors.
"""

from collections import Counter
from collections.abc import Callable, Iterator, Mapping, Sequence
from functools import cache
from itertools import islice, permutations
from typing import Final, NamedTuple

from tlaverify.kernel.binders import exists, forall, fresh, instantiate, open_bind
from tlaverify.kernel.mentions import mentions_next, variables_in
from tlaverify.kernel.rewrite import map_children, replace_terms, substitute, subterms
from tlaverify.kernel.shapes import is_filter, is_function, is_variable, split_arms
from tlaverify.kernel.term import (
    Apply,
    Bind,
    Binder,
    Bound,
    Kind,
    Num,
    Str,
    Term,
    builtin,
    conjunction,
    disjunction,
    is_builtin,
    is_builtin_of,
    negation,
    ref,
)
from tlaverify.models.evaluate.evaluate import Interpretation, evaluate
from tlaverify.models.evaluate.values import Boolean
from tlaverify.models.systems.system import Action, TransitionSystem
from tlaverify.models.systems.unfold import components, unfold_head
from tlaverify.search.infer.mining.loops import FillingLoop, list_loops, list_updates
from tlaverify.search.shortening.simplify import simplify_lemma

_CHOICES: Final = ("IF", "CASE")
_MAX_CUBES: Final = 32
"""The cases of an action, and of a formula after it.  Their number can grow exponentially."""
_MAX_VARIABLES: Final = 2
"""Of one domain.  Each step backwards may add a process, as in "k processes wait => count + k <= N".

Such a series ends only because a small instance has no further process, so it proves nothing.
"""


class Cube(NamedTuple):
    r"""The formula ``\E bounds : literals[0] /\ literals[1] /\ ...``."""

    bounds: tuple[Bound, ...] = ()
    literals: tuple[Term, ...] = ()

    def conjoin(self, other: Cube) -> Cube:
        return Cube(self.bounds + other.bounds, tuple(dict.fromkeys(self.literals + other.literals)))

    def drop(self, literal: Term) -> Cube:
        return Cube(self.bounds, tuple(other for other in self.literals if other != literal))

    def replace_terms(self, values: Mapping[Term, Term]) -> Cube:
        """Replace terms in the literals and in the domains.  A replaced variable loses its bound."""
        bounds = (Bound(b.symbol, b.domain and replace_terms(b.domain, values)) for b in self.bounds)
        literals = dict.fromkeys(replace_terms(literal, values) for literal in self.literals)
        return Cube(tuple(b for b in bounds if ref(b.symbol) not in values), tuple(literals))

    def eliminate_variables(self) -> Cube:
        """Replace each variable that equals another one of the same domain."""
        domains: dict[Term, Term | None] = {ref(bound.symbol): bound.domain for bound in self.bounds}
        for literal in self.literals:
            if is_builtin(literal, "=") and all(side in domains for side in literal.args):
                kept, gone = sorted(literal.args, key=list(domains).index)
                if domains[kept] == domains[gone] and kept != gone:
                    return self.drop(literal).replace_terms({gone: kept}).eliminate_variables()
        return self

    def weaken_equations(self) -> Iterator[Cube]:
        r"""Larger cubes, which give stronger clauses.  Each has one equation less, so a series of them ends.

        seen = version /\ seen % 2 = 0   gives   version % 2 = 0
        seen = version + 1               gives   seen <= version + 1, and version + 1 <= seen
        """
        for equation in (literal for literal in self.literals if is_builtin(literal, "=")):
            others = self.drop(equation)
            for side, other in permutations(equation.args):
                is_value = not isinstance(side, Apply) or side.op.is_fresh
                if not is_value and side in subterms(conjunction(others.literals)):
                    # The domains stay, because ``other`` may mention their variables.
                    yield Cube(self.bounds, others.replace_terms({side: other}).literals)
            if any(is_builtin_of(side, ("+", "-")) for side in equation.args):
                for sides in permutations(equation.args):
                    yield self.replace_terms({equation: builtin("<=", *sides)})

    @property
    def is_narrow(self) -> bool:
        """Whether the literals use few variables of each domain."""
        used = conjunction(self.literals).free
        counts = Counter(bound.domain for bound in self.bounds if bound.symbol in used)
        return all(count <= _MAX_VARIABLES for count in counts.values())

    def negate(self) -> Term:
        """The clause that excludes the cube, without the variables that it does not use."""
        clause = negation(conjunction(self.literals))
        for bound in reversed(self.bounds):
            if bound.symbol in clause.free:
                clause = forall([bound], clause)
        return clause


def list_predecessors(formula: Term, action: Action, system: TransitionSystem) -> Iterator[Cube]:
    """Cubes for the states from which a step of the action falsifies the formula."""
    read = [*map(ref, variables_in(formula, system.definitions))]
    for guard, values in _list_steps(action, system):
        yield from _read_step(formula, guard, values, system)
        # Those cubes take for granted that each EXCEPT writes inside the domain.
        for place, _ in list_updates({variable: values[variable] for variable in read if variable in values}):
            if is_builtin(place, "APPLY") and system.find_variables(key := place.args[1]):
                outside = negation(builtin("\\in", key, builtin("DOMAIN", place.args[0])))
                yield guard.conjoin(Cube((), (outside,)))


def list_loop_faults(formula: Term, action: Action, system: TransitionSystem) -> Iterator[Cube]:
    """If the action is the body of a loop, cubes for the states in which the loop would falsify the formula.

    Either a filled entry has a wrong value, or the formula is false of the right values.
    """
    for guard, values in _list_steps(action, system):
        for loop in list_loops(values):
            # A symbol for the filled function shows which literals are about it.
            whole = ref(fresh("whole"))
            hidden = {variable: replace_terms(new, {loop.result: whole}) for variable, new in values.items()}
            for cube in _read_step(formula, guard, hidden, system):
                steady = tuple(literal for literal in cube.literals if not loop.is_about_progress(literal))
                # If two parameters of the action have become one, the loop has a free variable.
                has_parameters = cube.bounds[: len(guard.bounds)] == guard.bounds
                if whole in subterms(conjunction(steady)) and has_parameters:
                    yield _find_wrong_entry(Cube(cube.bounds, steady), loop, whole)
                    bounds, literals = Cube(cube.bounds, steady).replace_terms({whole: loop.source})
                    yield Cube(bounds, tuple(_read_parts(literal, system) for literal in literals))


def _find_wrong_entry(violation: Cube, loop: FillingLoop, whole: Term) -> Cube:
    """Keep the circumstances of the violation, and replace what it says about the whole function."""
    parts = set(subterms(conjunction(violation.literals)))
    # If the formula reads only some entries, the loop may fill only these.
    keys = (ref(bound.symbol) for bound in violation.bounds)
    key = next((key for key in keys if builtin("APPLY", whole, key) in parts), ref(loop.variable.symbol))
    circumstances = (literal for literal in violation.literals if whole not in subterms(literal))
    wrong = Cube((*violation.bounds, loop.variable), (*circumstances, *loop.state_wrong_entry(key)))
    return wrong.replace_terms({whole: loop.function})


def generalise(cube: Cube, is_true: Callable[[Term], bool]) -> Iterator[Term]:
    """Minimal true clauses that exclude an unreachable cube: without its first or its last literals."""
    for order in (cube.literals, cube.literals[::-1]):
        kept = cube
        for literal in order:
            fewer = kept.drop(literal)
            if fewer.literals and is_true(fewer.negate()):
                kept = fewer
        while weaker := next((c for c in kept.weaken_equations() if is_true(c.negate())), None):
            kept = weaker
        if kept.is_narrow:
            readable = simplify_lemma(kept.negate())
            yield readable if is_true(readable) else kept.negate()


def _list_steps(action: Action, system: TransitionSystem) -> Iterator[tuple[Cube, dict[Term, Term]]]:
    """The guard and the assignments of each case of the action."""
    for step in islice(_list_cubes(action.closed, system), _MAX_CUBES):
        guard, values = _read_assignments(step.eliminate_variables(), system)
        if not any(b.domain and mentions_next(b.domain, system.definitions) for b in guard.bounds):
            yield guard, values


def _read_step(
    formula: Term, guard: Cube, values: Mapping[Term, Term], system: TransitionSystem
) -> Iterator[Cube]:
    violation = negation(_substitute(formula, values, system))
    for cube in islice(_list_cubes(violation, system), _MAX_CUBES):
        whole = guard.conjoin(cube).eliminate_variables()
        if not any(negation(literal) in whole.literals for literal in whole.literals):
            yield whole


def _list_cubes(formula: Term, system: TransitionSystem) -> Iterator[Cube]:
    """The disjunctive normal form.  Universal quantifiers and constant formulas are literals."""
    is_negated = is_builtin(formula, "~")
    atom = negation(formula) if is_negated else formula
    head = unfold_head(atom, system.own)

    def sign(part: Term) -> Term:
        return negation(part) if is_negated else part

    if is_builtin(head, "=>"):
        head = builtin("\\/", negation(head.args[0]), head.args[1])
    elif is_builtin(head, "=") and is_builtin(head.args[0], "'"):
        head = builtin("=", head.args[0], _unfold_value(head.args[1], system))
    if is_builtin(head, "~"):
        yield from _list_cubes(sign(head), system)
    elif is_builtin(head, "\\/" if is_negated else "/\\"):
        yield from _list_product([sign(part) for part in head.args], system)
    elif is_builtin_of(head, ("/\\", "\\/")):
        for part in head.args:
            yield from _list_cubes(sign(part), system)
    elif isinstance(head, Bind) and head.binder is (Binder.FORALL if is_negated else Binder.EXISTS):
        (first, *others), body = open_bind(head)
        yield from _list_witnesses(first, exists(others, sign(body)), system)
    elif choice := _find_choice(head):
        for condition, value in list_arms(choice):
            yield from _list_product([condition, sign(replace_terms(head, {choice: value}))], system)
    elif (truth := _decide(head)) is None:
        yield Cube((), (sign(head),))
    elif truth != is_negated:
        yield Cube()


def _unfold_value(value: Term, system: TransitionSystem) -> Term:
    """Show the cases and the updates that a helper hides, as in ``[task EXCEPT ![t] = Step(t)]``."""
    head = unfold_head(value, system.own)
    if is_builtin(head, "EXCEPT"):
        old, key, new = head.args
        return builtin("EXCEPT", _unfold_value(old, system), key, _unfold_value(new, system))
    return head if is_builtin_of(head, _CHOICES) else value


def _list_witnesses(bound: Bound, body: Term, system: TransitionSystem) -> Iterator[Cube]:
    r"""The cubes of ``\E bound : body``.  What a domain says about the state becomes literals."""
    symbol, domain = bound.symbol, bound.domain and unfold_head(bound.domain, system.own)
    cases: list[tuple[Term, Term]] = []
    if domain is not None and (domain.free or variables_in(domain, system.definitions)):
        if is_filter(domain) and domain.bounds[0].domain:
            cases = [(instantiate(domain, [ref(symbol)]), domain.bounds[0].domain)]
        elif is_builtin(domain, "\\cup"):
            cases = [(builtin("TRUE"), part) for part in domain.args]
        elif is_builtin_of(domain, _CHOICES):
            cases = list_arms(domain)
        elif is_builtin(domain, "{}"):
            yield from _list_cubes(disjunction([substitute(body, {symbol: e}) for e in domain.args]), system)
            return
    for condition, part in cases:
        yield from _list_witnesses(Bound(symbol, part), conjunction([condition, body]), system)
    if not cases:
        yield from (Cube((bound,)).conjoin(cube) for cube in _list_cubes(body, system))


def list_arms(choice: Apply) -> list[tuple[Term, Term]]:
    """The conditions and values of an IF or a CASE."""
    tests, values = split_arms(choice.args)
    other = negation(disjunction(tests))  # it is left out if there is no value for it
    return list(zip((*tests, other), values, strict=False))


def _decide(atom: Term) -> bool | None:
    """The value of an atom such as ``3 + 1 = 5``, which is what an assignment leaves of a test of a label."""
    if atom.free or any(isinstance(t, Apply) and t.op.kind is not Kind.BUILTIN for t in subterms(atom)):
        return None
    value = evaluate(atom, Interpretation())
    return value.value if isinstance(value, Boolean) else None


def _list_product(parts: Sequence[Term], system: TransitionSystem) -> Iterator[Cube]:
    cubes = [Cube()]
    for part in parts:
        own = list(islice(_list_cubes(part, system), _MAX_CUBES))
        cubes = [cube.conjoin(other) for cube in cubes for other in own][:_MAX_CUBES]
    return iter(cubes)


def _find_choice(atom: Term) -> Apply | None:
    """An IF or CASE in the atom that no binder of the atom concerns."""
    choices = (term for term in subterms(atom) if is_builtin_of(term, _CHOICES))
    return next((term for term in choices if all(symbol.is_fresh for symbol in term.free)), None)


def _read_assignments(step: Cube, system: TransitionSystem) -> tuple[Cube, dict[Term, Term]]:
    """The guard of a step, and the next value of each variable that it changes."""
    guard, values = Cube(step.bounds), dict[Term, Term]()
    for literal in step.literals:
        if is_builtin(literal, "UNCHANGED"):
            values |= {variable: variable for variable in components(literal.args[0], system.own)}
            continue
        literal = replace_terms(literal, {builtin("'", v): value for v, value in values.items()})
        if not mentions_next(literal, system.definitions):
            guard = guard.conjoin(Cube((), (literal,)))
        elif is_builtin_of(literal, ("=", "\\in")) and is_builtin(primed := literal.args[0], "'"):
            value = literal.args[1]
            if mentions_next(value, system.definitions):
                continue
            if is_builtin(literal, "\\in"):
                guard = guard.conjoin(Cube((Bound(element := fresh("new"), value),)))
                value = ref(element)
            values[primed.args[0]] = _read_parts(value, system)
    return guard, {variable: value for variable, value in values.items() if value != variable}


def _substitute(term: Term, values: Mapping[Term, Term], system: TransitionSystem) -> Term:
    """The term in the next state, as a term about the present one."""
    if values.keys().isdisjoint(map(ref, variables_in(term, system.definitions))):
        return term
    if is_variable(term):
        return values[term]
    inner = map_children(unfold_head(term, system.own), lambda part: _substitute(part, values, system))
    return _read_over_write(inner, system)


def _read_parts(term: Term, system: TransitionSystem) -> Term:
    """The second clause of an EXCEPT reads what the first has written."""

    @cache  # each clause mentions the one before several times
    def read(part: Term) -> Term:
        return _read_over_write(map_children(part, read), system)

    return read(term)


def _read_over_write(term: Term, system: TransitionSystem) -> Term:
    """Let the term look into the value that an action has built, so that its cases become literals."""
    if is_builtin(term, "APPLY"):
        function, key = unfold_head(term.args[0], system.own), term.args[1]
        if is_builtin(function, "IF"):
            test, *cases = function.args
            return builtin("IF", test, *(_read_over_write(builtin("APPLY", f, key), system) for f in cases))
        if is_builtin(function, "EXCEPT"):
            old, changed, value = function.args
            other = _read_over_write(builtin("APPLY", old, key), system)
            if isinstance(key, Str) and isinstance(changed, Str) and key != changed:
                return other
            return value if key == changed else builtin("IF", builtin("=", key, changed), value, other)
        if is_function(function) and len(function.bounds) == 1:
            return instantiate(function, [key])
        if is_builtin(function, "<<>>") and isinstance(key, Num) and 0 < key.value <= len(function.args):
            return function.args[key.value - 1]
        if is_builtin(function, "REC") and key in function.args[::2]:
            return function.args[2 * function.args[::2].index(key) + 1]
    if is_builtin(term, "\\in") and is_builtin(term.args[1], "\\cup"):
        return builtin("\\/", *(builtin("\\in", term.args[0], part) for part in term.args[1].args))
    return term
