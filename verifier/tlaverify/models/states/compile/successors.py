r"""Translate actions and initial predicates to Python generators of states.

As in TLC, a conjunct ``x' = e`` or ``x' \in S`` assigns the next value of x, and all other conjuncts are
tests. Beyond TLC, the conjuncts can be in any order, and ``e = x'``, ``x' \subseteq S`` and equations of
tuples also assign values.
"""

from collections.abc import Callable, Iterable, Iterator, Mapping
from contextlib import contextmanager
from functools import partial
from itertools import islice, takewhile
from typing import Final

from msgspec import Struct, field

from tlaverify.kernel.binders import fresh_like, instantiate, map_body, open_first
from tlaverify.kernel.rewrite import all_subterms, conjuncts, expand_call
from tlaverify.kernel.sequent import Definition, Place
from tlaverify.kernel.shapes import is_function, is_universal, is_variable, split_arms
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Apply, Bind, Binder, Let, Str, Symbol, Term, builtin, is_builtin, ref
from tlaverify.models.evaluate.values import FALSE, TRUE
from tlaverify.models.states.compile import binders, lets, tracked
from tlaverify.models.states.compile.branches import has_branches, in_all_branches
from tlaverify.models.states.compile.facts import Reads
from tlaverify.models.states.compile.loop_caches import cache_by_inputs
from tlaverify.models.states.compile.membership import element_of
from tlaverify.models.states.compile.pointwise import find_only_value
from tlaverify.models.states.compile.views import CodeScope, StateView, Var
from tlaverify.models.states.problems import INFINITE, LEVEL_DOMAIN, REORDERED, NotExplored
from tlaverify.models.systems.unfold import components, unfold_head
lazy from tlaverify.models.states.compile.expressions import TermCompiler

_MAX_COPIED_TERMS: Final = 25
"""Conjuncts after a disjunction are copied into each disjunct if they have at most this many subterms."""
_MAX_NESTING: Final = 15
"""Loops nested deeper are moved to another generator, because Python allows at most 20 nested blocks."""


def write_generator(
    w: TermCompiler,
    formula: Term,
    initial: bool,
    place: Place | None = None,
    bound: Mapping[Symbol, Var] | None = None,
    whole: bool = True,
    known: Iterable[Symbol] = (),
    name: str = "",
) -> str:
    """Write a generator of the next (or initial) states that satisfy the formula, and return its name.

    Its arguments are the current state, the variables ``bound``, and the values of the variables ``known``.

    place  the place of the formula.
    name   the name to give it; if empty, a new one.
    whole  whether each variable must get a value; if not, the generator also yields partial states.

    The generator raises NotExplored at a step for which no conjunct determines a variable.  If ``whole`` is
    False, this function raises it.
    """
    name = name or w.fresh("g")
    given = dict(bound or {})
    writer = _Writer(w, initial, whole, place)
    state = writer.with_values(StateView(dict.fromkeys(w.variables), "None", tracked=w.tracked), known)
    values = [state.assigned[v] for v in known]
    writer.line(0, f"def {name}({', '.join(['S', *(v.text for v in given.values()), *values])}):")
    writer.emit((_Item(formula, given, w.source.owner),), state, 1)
    writer.line(1, "return")
    writer.line(1, "yield")  # it is a generator, even if all its paths raise errors
    w.define(name, "".join([*writer.lines, *writer.outlined]))
    return name


class _Item(Struct, frozen=True, eq=False):
    """A conjunct to translate, with its bound variables and the definition that contains it."""

    term: Term
    bound: Mapping[Symbol, Var]
    owner: Symbol | None

    def part(self, term: Term) -> _Item:
        """Return an item for a subterm, in the same scope."""
        return replace(self, term=term)

    @property
    def args(self) -> tuple[Term, ...]:
        assert isinstance(self.term, Apply)
        return self.term.args


_Todo = tuple[_Item, ...]


class _Shared(Struct):
    """Conjuncts that follow a disjunction, with a generator per set of assigned variables."""

    todo: _Todo
    known: frozenset[Symbol]
    depth: int
    names: dict[frozenset[Symbol], str] = field(default_factory=dict)
    lines: list[str] = field(default_factory=list)


class _Writer:
    def __init__(self, w: TermCompiler, initial: bool, whole: bool, place: Place | None) -> None:
        self.w = w
        self.initial = initial
        self.whole = whole
        self._prime = "" if initial else "'"
        self.lines: list[str] = []
        self._now = StateView.of("S", w.variables)
        self._names = {v: f"t{i}" for i, v in enumerate(w.variables)}
        self._shared: list[_Shared] = []
        self._place = place
        self.outlined: list[str] = []
        """The generators that ``GeneratedCode.compiled`` nests into ``lines``."""
        self._then: Callable[[StateView, int], None] = self._end
        """Writes what follows the last conjunct: the end of the step, or the next round of a loop."""

    def with_values(self, state: StateView, variables: Iterable[Symbol]) -> StateView:
        """Return ``state`` with ``variables`` marked as assigned to their Python variables."""
        for v in variables:
            state = state.with_value(v, self._names[v])
        return state

    def line(self, depth: int, text: str, term: Term | None = None) -> None:
        """Add a line of code. ``term`` is the source term for error locations, if any."""
        self.lines.append(" " * depth + text + ("\n" if term is None else self.w.source.mark(term)))

    @contextmanager
    def _diverting(self) -> Iterator[list[str]]:
        """Inside the ``with``, new lines go to a list of their own, so that the caller can place them."""
        outer, self.lines = self.lines, []
        yield self.lines
        self.lines = outer

    def _here(self, item: _Item, state: StateView) -> CodeScope:
        return CodeScope(state, None, item.bound) if self.initial else CodeScope(self._now, state, item.bound)

    def _missing(self, term: Term, state: StateView) -> frozenset[Symbol]:
        """The unassigned variables that the term reads."""
        return self._unassigned(self.w.facts.reads(term), state)

    def _unassigned(self, reads: Reads, state: StateView) -> frozenset[Symbol]:
        return (reads.now if self.initial else reads.after) - state.known

    def emit(self, todo: _Todo, state: StateView, depth: int) -> None:
        """Write code for the states that satisfy ``todo``. ``state`` holds the variables assigned so far."""
        if depth >= _MAX_NESTING:
            self._outline(todo, state, depth)
            return
        if not todo:
            self._then(state, depth)
            return
        for shared in self._shared:
            if todo == shared.todo:
                self._call(shared, state, depth)
                return
        # The first conjuncts are mere tests, as long as all that they read has a value.
        tests = next((i for i, item in enumerate(todo) if self._missing(item.term, state)), len(todo))
        if tests:
            self._test(todo[:tests], todo[tests:], state, depth)
            return
        for i, item in enumerate(todo):
            with self.w.source.inside(item.owner):
                if self._emit_assignment(item, todo[:i], todo[i + 1 :], state, depth):
                    if i:  # TLC would have taken the earlier conjuncts first
                        self._beyond_tlc()
                    return
        # Only now, because a later conjunct may give the variables their values without a loop.
        with self.w.source.inside(todo[0].owner):
            if not self._for_all(todo[0], todo[1:], state, depth):
                missing = min(v.name for v in self._missing(todo[0].term, state))
                why = f"nothing gives {missing}{self._prime} a value before this test"
                self._refuse(self.w.refuse(todo[0].term, why), depth)

    def _beyond_tlc(self) -> None:
        """Note that a variable gets its value in a way that TLC does not know."""
        if self.whole:  # INSTANCE turns ENABLED into formulas that the user has not written
            self.w.departures[REORDERED] = None

    def _end(self, state: StateView, depth: int) -> None:
        open_ones = [v.name for v in self.w.variables if v not in state.known]
        if open_ones and self.whole:
            why = f"nothing gives {open_ones[0]}{self._prime} a value"
            self._refuse(NotExplored(why, self._place), depth)
            return
        self.line(depth, f"yield {state.row}")

    def _refuse(self, error: NotExplored, depth: int) -> None:
        """Write code that raises the error. As in TLC, the error only occurs if a step reaches this point."""
        if not self.whole:
            raise error
        self.line(depth, f"raise {self.w.keep(error)}")

    def _outline(self, todo: _Todo, state: StateView, depth: int) -> None:
        """Move the rest to a generator of its own."""
        name = self.w.fresh("h")
        with self._diverting() as body:
            self.line(0, f"def {name}():")
            self.emit(todo, state, 1)
        self.outlined += body
        self.line(depth, f"def {name}(): ...")  # ``GeneratedCode.compiled`` puts the body here
        self.line(depth, f"yield from {name}()")

    def _branch(self, ways: list[tuple[str, _Item]], rest: _Todo, state: StateView, depth: int) -> None:
        """Write code for guarded alternatives followed by ``rest``. A long ``rest`` is shared."""
        shared = None
        size = sum(1 for _ in islice(all_subterms(i.term for i in rest), _MAX_COPIED_TERMS + 1))
        known = any(rest == s.todo for s in self._shared)  # an enclosing disjunction shares it already
        if len(ways) > 1 and size > _MAX_COPIED_TERMS and not known:
            shared = _Shared(rest, state.known, depth)
            self._shared.append(shared)
        with self._diverting() as branches:
            for condition, item in ways:
                if condition:
                    self.line(depth, condition)
                self.emit((item, *rest), state, depth + bool(condition))
        if shared is not None:  # its generators must be defined before the branches call them
            self._shared.remove(shared)
            self.lines += shared.lines
        self.lines += branches

    def _call(self, shared: _Shared, state: StateView, depth: int) -> None:
        new = [v for v in self.w.variables if v in state.known - shared.known]
        given = ", ".join(self._names[v] for v in new)
        name = shared.names.get(state.known)
        if name is None:
            name = shared.names[state.known] = self.w.fresh("h")
            # Without this, ``emit`` would make the generator call itself.
            saved, self._shared = self._shared, [s for s in self._shared if s is not shared]
            with self._diverting() as body:
                self.line(shared.depth, f"def {name}({given}):")
                self.emit(shared.todo, state, shared.depth + 1)
            shared.lines += body
            self._shared = saved
        self.line(depth, f"yield from {name}({given})")

    def _test(self, tests: _Todo, rest: _Todo, state: StateView, depth: int) -> None:
        """Write a single test for several conjuncts."""
        # Once all variables have values, TLC evaluates the rest of an action like any other formula.
        branching = self.w.like_tlc and self.whole and len(state.known) < len(self.w.variables)
        write = partial(in_all_branches, self.w) if branching else self.w.truth
        self.line(depth, "if (")  # each conjunct has a line of its own, so that a failure can name it
        for i, item in enumerate(tests):
            with self.w.source.inside(item.owner):
                text = write(item.term, self._here(item, state))
                self.line(depth, f"and {text}" if i else text, item.term)
        self.line(depth, "):")
        self.emit(rest, state, depth + 1)

    def _emit_assignment(
        self, item: _Item, before: _Todo, after: _Todo, state: StateView, depth: int
    ) -> bool:
        """Emit an assigning conjunct and the rest. Returns False if it reads unassigned variables."""
        term, rest = item.term, (*before, *after)
        if (parts := self._expand(item, state, depth)) is not None:
            self.emit((*before, *parts, *after), state, depth)
            return True
        if isinstance(term, Bind):
            return self._binder(item, term, rest, state, depth)
        assert isinstance(term, Apply)
        if (definition := self.w.facts.definition(term)) is not None:
            return self._recursive(item, definition, rest, state, depth)
        name, args = term.op.name, term.args
        if name in ("\\/", "[]_"):
            ways = args if name == "\\/" else (args[0], builtin("UNCHANGED", args[1]))
            self._branch([("", item.part(way)) for way in ways], rest, state, depth)
            return True
        if name == "\\cdot":
            return self._composition(item, rest, state, depth)
        if name == "=>":
            return self._cases(item.part(builtin("IF", *args, builtin("TRUE"))), rest, state, depth)
        if name in ("IF", "CASE"):
            return self._cases(item, rest, state, depth)
        if name == "=":
            return self._equation(item, before, after, state, depth)
        return name in ("\\in", "\\subseteq") and self._element(item, rest, state, depth)

    def _expand(self, item: _Item, state: StateView, depth: int) -> list[_Item] | None:
        """Simpler conjuncts to take the place of this one; None if it has none.  They may need new lines."""
        term = item.term
        if isinstance(term, Let):
            return [self._let(item, term, state, depth)]
        if not isinstance(term, Apply):
            return None
        if (definition := self.w.facts.definition(term)) is not None:
            return self._unfold_action(item, definition, state, depth)
        name, args = term.op.name, term.args
        if name == "/\\":
            return [*map(item.part, args)]
        if name == "UNCHANGED":
            parts = components(args[0], self.w.facts.definitions)
            return [item.part(builtin("=", builtin("'", p), p)) for p in parts]
        if name == "<<>>_":
            return [item.part(args[0]), item.part(builtin("~", builtin("UNCHANGED", args[1])))]
        if name == "APPLY" and (entry := self._entry(*args)) is not None:
            return [item.part(entry)]
        if name == "IF" and (test := self.w.constant(args[0])) in (TRUE, FALSE):
            return [item.part(args[1] if test is TRUE else args[2])]  # this ends a recursion by name
        return None

    def _entry(self, function: Term, argument: Term) -> Term | None:
        r"""The action ``f[a]`` for ``f[x \in S] == A``; None for other functions."""
        function = unfold_head(function, self.w.facts.definitions)
        if not is_function(function) or len(function.bounds) > 1 or function.bounds[0].domain is None:
            return None
        inside = builtin("\\in", argument, function.bounds[0].domain)
        return builtin("CASE", inside, instantiate(function, (argument,)))

    def _composition(self, item: _Item, rest: _Todo, state: StateView, depth: int) -> bool:
        r"""Translate ``A \cdot B``: a loop over the states that a step of A and then one of B lead to."""
        name = self.w.fresh("x")
        self.line(depth, f"for {name} in {self.w.composed(item.term, self._here(item, state))}:", item.term)
        tests = []
        for i, v in enumerate(self.w.variables):
            if v in state.known:
                tests.append(f"same({state.codes[v]}, {name}[{i}])")
            else:
                self.line(depth + 1, f"{self._names[v]} = {name}[{i}]")
        self.line(depth + 1, f"if {' and '.join(tests) or True}:", item.term)
        self.emit(rest, self.with_values(state, set(self.w.variables) - state.known), depth + 2)
        return True

    def _target(self, term: Term, state: StateView) -> Symbol | None:
        """Return the variable if the term is an unassigned variable, also by definition."""
        definitions = self.w.facts.definitions
        if self._missing(term, state):
            term = unfold_head(term, definitions)
        if not self.initial:
            if not is_builtin(term, "'"):
                return None
            term = unfold_head(term.args[0], definitions)
        if is_variable(term) and term.op not in state.known:
            return term.op
        return None

    def _equation(self, item: _Item, before: _Todo, after: _Todo, state: StateView, depth: int) -> bool:
        left, right = item.args
        for side, other in ((left, right), (right, left)):
            variable = self._target(side, state)
            if variable is not None and not self._missing(other, state):
                if side is right:
                    self._beyond_tlc()
                name, here = self._names[variable], self._here(item, state)
                value = tracked.next_value(self.w, variable, other, here) or self.w.value(other, here)
                self.line(depth, f"{name} = {value}", item.term)
                self.emit((*before, *after), state.with_value(variable, name), depth)
                return True
        parts, others = self._parts(left), self._parts(right)
        if len(parts) != len(others) or len(parts) < 2:
            return False
        self._beyond_tlc()
        equations = (item.part(builtin("=", a, b)) for a, b in zip(parts, others, strict=True))
        self.emit((*before, *equations, *after), state, depth)
        return True

    def _parts(self, term: Term) -> list[Term]:
        """The components of a tuple; for a primed tuple, the primed components."""
        if is_builtin(term, "'"):
            inner = components(term.args[0], self.w.facts.definitions)
            return [builtin("'", p) for p in inner]
        return list(components(term, self.w.facts.definitions))

    def _element(self, item: _Item, rest: _Todo, state: StateView, depth: int) -> bool:
        left, right = item.args
        variable = self._target(left, state)
        if variable is None or self._missing(right, state):
            return False
        if is_builtin(item.term, "\\subseteq"):
            right = builtin("SUBSET", right)
        if rest and self.w.facts.infinite(right):  # the next conjunct may leave a single function
            value = find_only_value(left, right, rest[0].term, self.w.facts.definitions)
            if value is not None and not self._missing(value, state):
                self.w.departures[INFINITE] = None
                self.emit((rest[0].part(builtin("=", left, value)), item, *rest), state, depth)
                return True
        through, _ = binders.items(self.w, right, self._here(item, state), True)
        name = self._names[variable]
        self.line(depth, f"for {name} in {through}:", item.term)
        self.line(depth + 1, "step()")
        self.emit(rest, state.with_value(variable, name), depth + 1)
        return True

    def _binder(self, item: _Item, term: Bind, rest: _Todo, state: StateView, depth: int) -> bool:
        facts, outer = self.w.facts, self._here(item, state)
        if any(self._missing(domain, state) for domain in term.domains):
            return False
        if term.binder is Binder.EXISTS:
            for domain in term.domains:
                reads_level = facts.reads_run(domain) and Str("level") in facts.all_of(domain)
                if reads_level and not facts.reads(domain).now:
                    self.w.departures[LEVEL_DOMAIN] = None
            through, here, body = binders.loops(self.w, term, outer, True)
            through, body = self._select_first(term, outer, through, here, body)
            # ``ground_actions`` splits a constant domain, and must get the same steps.
            is_varying = any(facts.reads(domain).now for domain in term.domains)
            for loop in _without_repetitions(term, body if is_varying else term.body, through):
                self.line(depth, f"{loop}:", term)
                depth += 1
                self.line(depth, "step()")
            self.emit((replace(item, term=body, bound=here.bound), *rest), state, depth)
            return True
        bound = term.bounds[0]
        if term.binder is Binder.FORALL and bound.domain is not None and facts.constant(bound.domain):
            # Each element becomes a conjunct, because each may assign another variable.
            variable = fresh_like(bound.symbol)
            inner = instantiate(term, (ref(variable),))
            elements = self.w.names["each"](self.w.constant(bound.domain))
            values = (element_of(frozenset((e,))).named(self.w.keep(e)) for e in elements)
            parts = (replace(item, term=inner, bound={**item.bound, variable: v}) for v in values)
            self.emit((*parts, *rest), state, depth)
            return True
        return False

    def _select_first(
        self, term: Bind, here: CodeScope, loops: list[binders.Loop], inner: CodeScope, body: Term
    ) -> tuple[list[binders.Loop], Term]:
        r"""For ``\E x \in SUBSET S : P /\ A``, cache the list of the x that satisfy the guard P.

        Such a set is large, and P reads less than A.  Returns the new loops, and what is left of the body.
        """
        w, domain = self.w, term.bounds[0].domain
        if not w.like_tlc or not self.whole or self.initial or len(term.bounds) > 1 or domain is None:
            return loops, body
        if not w.facts.lazy(domain) or w.is_infinite(domain, here) or w.facts.has_effects(term):
            return loops, body
        parts = [*conjuncts(body)]
        guards = [*takewhile(lambda part: not w.facts.reads(part).after, parts)]
        if not guards:
            return loops, body
        test = in_all_branches(w, builtin("/\\", *guards), inner)
        selection = map_body(term, lambda own: builtin("/\\", *[*conjuncts(own)][: len(guards)]))
        text = f"[{loops[0].names} {loops[0]} if step() or {test}]"
        listed = cache_by_inputs(w, selection, here, text, is_costly=True)
        return [replace(loops[0], items=listed)], builtin("/\\", *parts[len(guards) :])

    def _for_all(self, item: _Item, rest: _Todo, state: StateView, depth: int) -> bool:
        r"""Translate an assigning ``\A x \in S : A`` for a set that depends on the state.

        Each element may assign other variables.  So there is one generator for each set of assigned
        variables; it takes an element, and calls the generator that fits for the next one.
        """
        term = item.term
        if not is_universal(term):
            return False
        here = self._here(item, state)
        domains = [bound.domain for bound in term.bounds]
        if any(d is None or self._missing(d, state) or self.w.facts.infinite(d) for d in domains):
            return False
        through, inner, body = binders.loops(self.w, term, here, True)
        row = "".join(f"{loop.targets}, " for loop in through)
        rows, index = self.w.fresh("x"), self.w.fresh("x")
        self.line(depth, f"{rows} = [({row}) {' '.join(map(str, through))}]", term)
        afterwards, outer = self._then, self.lines
        generators: dict[frozenset[Symbol], str] = {}

        def call(position: str, now: StateView, at: int) -> None:
            given = "".join(f", {self._names[v]}" for v in self.w.variables if v in now.known - state.known)
            if now.known not in generators:
                generators[now.known] = self.w.fresh("h")
                define(f"{generators[now.known]}({index}{given})", now)
            self.line(at, f"yield from {generators[now.known]}({position}{given})")

        def define(head: str, now: StateView) -> None:
            saved = self._then, self._shared
            self._then, self._shared = afterwards, []
            with self._diverting() as lines:
                self.line(depth, f"def {head}:")
                self.line(depth + 1, f"if {index} == len({rows}):")
                self.emit(rest, now, depth + 2)
                self.line(depth + 2, "return")
                self.line(depth + 1, f"{row}= {rows}[{index}]")
                self._then = lambda after, at: call(f"{index} + 1", after, at)
                self.emit((replace(item, term=body, bound=inner.bound),), now, depth + 1)
                self.line(depth + 1, "yield from ()")
            outer.extend(lines)
            self._then, self._shared = saved

        call("0", state, depth)
        return True

    def _cases(self, item: _Item, rest: _Todo, state: StateView, depth: int) -> bool:
        """Translate IF and CASE."""
        tests, values = split_arms(item.args)
        if any(self._missing(t, state) for t in tests):
            return False
        here = self._here(item, state)
        if not self.w.facts.exclusive(tests):
            held = " + ".join(f"({self.w.truth(t, here)})" for t in tests)
            self.line(depth, f"if {held} > 1: fail('several arms of CASE apply')", item.term)
        words = [f"{'elif' if i else 'if'} {self.w.truth(t, here)}:" for i, t in enumerate(tests)]
        if len(values) > len(tests):
            words.append("else:")
        self._branch([*zip(words, map(item.part, values), strict=True)], rest, state, depth)
        if len(values) == len(tests):
            self.line(depth, "else: no_case()", item.term)
        return True

    def _let(self, item: _Item, term: Let, state: StateView, depth: int) -> _Item:
        first, rest = open_first(term)
        changes = self.w.facts.reads(first.body)
        is_better_inlined = (
            (self.w.like_tlc and has_branches(self.w, first.body))
            or tracked.is_alias(self.w, first.body)
            or changes.after
            or (self.initial and changes.now)
        )
        must_inline = lets.must_inline(first, rest, self.w.facts.definitions)
        if must_inline or (is_better_inlined and not first.recursive):
            return item.part(lets.inline(first, rest))
        text, var = lets.defined(self.w, first, rest, self._here(item, state))
        self.line(depth, f"{var.text} = {text}", first.body)
        return replace(item, term=rest, bound={**item.bound, first.symbol: var})

    def _unfold_action(
        self, item: _Item, definition: Definition, state: StateView, depth: int
    ) -> list[_Item] | None:
        """Expand the definition of an action; its parameters become names for the arguments' values."""
        w, args, here = self.w, item.args, self._here(item, state)
        unassigned = [a for a in args if self._missing(a, state)]
        # A recursive generator takes only values, so a call that assigns through an argument is unrolled.
        unrolled = unassigned and all(a in unassigned or w.facts.constant(a) for a in args)
        if definition.recursive and not unrolled:
            return None

        def needs_substitution(a: Term) -> bool:
            return a in unassigned or w.may_be_raw(a, here) or (w.like_tlc and has_branches(w, a))

        if not w.facts.by_value(definition) or any(map(needs_substitution, args)):
            return [_Item(expand_call(definition, args), item.bound, definition.symbol)]
        bound: dict[Symbol, Var] = {}
        given = w.arguments(definition, args, here)
        for p, a, (text, var) in zip(definition.params, args, given, strict=True):
            bound[p] = var.named(text if text.isidentifier() else w.fresh("p"))
            if not text.isidentifier():
                self.line(depth, f"{bound[p].text} = {text}", a)
        return [_Item(definition.body, bound, definition.symbol)]

    def _recursive(
        self, item: _Item, definition: Definition, rest: _Todo, state: StateView, depth: int
    ) -> bool:
        """Translate a call of a recursive action to a call of a recursive generator."""
        w = self.w
        if any(self._missing(a, state) for a in item.args):
            return False
        known = [v for v in w.variables if v in state.known]
        key = (definition.symbol, tuple(known), self.initial)
        name = w.generators.get(key)
        if name is None:
            name = w.generators[key] = w.fresh("g")
            bound = {p: Var(w.fresh("p"), delayed=True) for p in definition.params}
            with w.source.inside(definition.symbol):
                body, place = definition.body, definition.place
                write_generator(w, body, self.initial, place, bound, whole=False, known=known, name=name)
        here, unassigned = self._here(item, state), self._unassigned(w.facts.body_reads(definition), state)
        new = [v for v in w.variables if v in unassigned]
        arguments = (f"Delayed(lambda: {w.value(a, here)})" for a in item.args)
        given = ["S", *arguments, *(state.assigned[v] for v in known)]
        targets = "".join(f"{self._names[v] if v in new else '_'}, " for v in w.variables)
        call = w.count_calls(f"{name}({', '.join(given)})")  # a branch may end without a state
        self.line(depth, f"for {targets}in {call}:", item.term)
        self.line(depth + 1, "step()")
        for v in new:  # another case of the definition may have left the variable unassigned
            self.line(depth + 1, f"if {self._names[v]} is None: fail('nothing gives {v.name} a value')")
        self.emit(rest, self.with_values(state, new), depth + 1)
        return True


def _without_repetitions(term: Bind, body: Term, loops: list[binders.Loop]) -> list[binders.Loop]:
    r"""Let each variable that the body ignores take only its first value.

    In ``\E p \in S, q \in T : A(p) \/ B(p, q)``, the action A would otherwise repeat its steps for each q.
    """
    if any(bound.domain is None for bound in term.bounds):  # then loops and variables do not correspond
        return loops
    return [
        loop if bound.symbol in body.free else replace(loop, items=f"islice({loop.items}, 1)")
        for bound, loop in zip(term.bounds, loops, strict=True)
    ]
