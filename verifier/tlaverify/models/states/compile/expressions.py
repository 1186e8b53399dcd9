"""Translate terms to Python expressions.

A definition becomes a Python function.  Its parameters are the states that it reads and its arguments'
values.  A term that has the same value in all states is evaluated once.

The comment at the end of each line identifies the conjunct on it.  With it, ``source.py`` finds the place of
a failure in the module.
"""

from collections.abc import Callable, Collection, Mapping
from copy import copy
from itertools import count
from typing import Any, Final

from tlaverify.kernel.binders import let
from tlaverify.kernel.operators import NUMBERS
from tlaverify.kernel.rewrite import expand_call
from tlaverify.kernel.sequent import Definition
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import (
    Apply,
    Bind,
    Binder,
    Kind,
    Lambda,
    Let,
    Num,
    Str,
    Symbol,
    Term,
    builtin,
    is_builtin,
    is_builtin_of,
)
from tlaverify.models.evaluate.show import explicit
from tlaverify.models.states.compile import binders, lets
from tlaverify.models.states.compile.branches import has_branches
from tlaverify.models.states.compile.entries import has_lazy_entries, is_applied_lazily, lazily
from tlaverify.models.states.compile.exact import ExactTerm, SymbolValues
from tlaverify.models.states.compile.facts import TermProperties
from tlaverify.models.states.compile.library import call_override
from tlaverify.models.states.compile.loop_caches import remembering, with_cache
from tlaverify.models.states.compile.membership import Sets, kind_in
from tlaverify.models.states.compile.operators import truth_of, value_of
from tlaverify.models.states.compile.sieves import decide_by_sieve
from tlaverify.models.states.compile.source import GeneratedCode
from tlaverify.models.states.compile.successors import write_generator
from tlaverify.models.states.compile.views import CodeScope, StateView, Var, kind_name
from tlaverify.models.states.iterations import WorkCounter
from tlaverify.models.states.problems import UNBOUNDED, NotExplored
from tlaverify.obligations.recursion import for_given_operators

_MAX_DEPTH: Final = 30
"""A term nested this deep moves into its own function. Python allows at most 200 nested parentheses."""


type Write = Callable[[Term, CodeScope], str]


class TermCompiler:
    """Translates terms to Python source, and adds the functions and constants it needs to ``names``.

    meaning  has the values of the declared constants that ``facts.definitions`` does not define.
    """

    def __init__(
        self,
        variables: tuple[Symbol, ...],
        facts: TermProperties,
        names: dict[str, Any],
        source: GeneratedCode,
        meaning: SymbolValues,
        *,
        work: WorkCounter,
    ) -> None:
        self._work = work
        self.variables = variables
        self.facts = facts
        self.like_tlc = facts.like_tlc
        self.constants = {symbol: explicit(value) for symbol, value in meaning.given.items()}
        self.departures = meaning.run.departures
        self.branching: dict[Term, bool] = {}  # filled by branches.py
        self.names = names
        self.source = source
        self.meaning = meaning
        self.measures: dict[Term, tuple[int, int, bool] | None] = {}  # filled by quantified.py
        self.sets = Sets(self.keep)
        self.tracked = False
        self.split: Collection[Symbol] = ()
        """For tracked code, the variables that have several cells."""
        self._numbers = count(1)
        self._defined: dict[Any, tuple[str, Symbol | None]] = {}
        self._functions: dict[object, str] = {}
        self.generators: dict[object, str] = {}  # of actions that are defined by recursion
        self._once: dict[tuple[Term, bool], str | None] = {}

    def tracking(self) -> TermCompiler:
        """A compiler whose code takes tracked states (``tracked.py``).  It shares names and constants."""
        other = copy(self)
        other.tracked, other._functions, other.generators = True, {}, {}
        other._once = dict(self._once)  # which term is compiled first must not change the ordinary code
        return other

    def fresh(self, prefix: str) -> str:
        return f"{prefix}{next(self._numbers)}"

    def keep(self, value: Any) -> str:
        """Return Python source for a value: a literal, or a fresh name bound to the value."""
        if type(value) is int or type(value) is str:
            return f"({value})" if type(value) is int and value < 0 else repr(value)
        name = self.fresh("k")
        self.names[name] = value
        return name

    def define(self, name: str, text: str) -> Any:
        """Execute a definition, and return the object that it binds to ``name``."""
        text = self.sets.with_prologue(text)
        exec(self.source.compiled(text), self.names)
        if text.startswith("def "):
            self._defined[self.names[name]] = text, self.source.owner
        return self.names[name]

    def define_function(self, term: Term, bound: Mapping[Symbol, Var], text: str) -> Any:
        """A function that returns ``text``.  It takes the states that the term reads, and ``bound``."""
        states = ["S", "T"] if self.facts.reads(term).after else ["S"]
        name, head = self.fresh("f"), ", ".join([*states, *(v.text for v in bound.values())])
        return self.define(name, f"def {name}({head}):\n return {text}\n")

    def rewrite_functions(self, old: str, new: str) -> None:
        """Replace source by equivalent source in all functions.  Whoever holds one gets the new code."""
        for function, (text, owner) in [*self._defined.items()]:
            if old in text:
                changed, scratch = text.replace(old, new), dict[str, Any]()
                with self.source.inside(owner):
                    exec(self.source.compiled(changed), scratch)
                function.__code__ = scratch[function.__name__].__code__
                self._defined[function] = changed, owner

    def refuse(self, term: Term, why: str = "its value cannot be computed") -> NotExplored:
        """The error to raise for a term."""
        return self.source.refused(term, why)

    def truth(self, term: Term, here: CodeScope) -> str:
        """An expression for a formula; its value is Python's True or False."""
        if not self.facts.formula(term):
            if self._is_truth(term, here):
                return self._reference(term, here)
            text = self.value(term, here)
            if type(self.constant(term)) in (int, str):
                return f"fail({f'{text} is neither TRUE nor FALSE'!r})"
            return f"TRUTH[{text}]"
        return self._outlined(term, here) or self._translate(term, here)

    def with_fallback(self, term: Term, here: CodeScope, text: str, truth: bool = True) -> str:
        """Wrap the source ``text`` so that it falls back to the evaluator when it meets an infinite set."""
        closed = _restore_lets(term, here)
        if closed is None:
            return text
        free = [s for s in here.bound if s in closed.free]
        reads = self.facts.reads(closed)
        now = {v: here.now.codes.get(v) for v in self.variables if v in reads.now}
        after = {v: here.after and here.after.codes.get(v) for v in self.variables if v in reads.after}
        if not all((*now.values(), *after.values())):  # a variable has no value yet
            return text
        question = self.keep(ExactTerm(closed, self.meaning, now, after, bound=free, truth=truth))
        groups = (now.values(), after.values(), (here.bound[s].code for s in free))
        given = ", ".join(f"({' '.join(f'{code},' for code in group)})" for group in groups)
        return f"or_evaluator(lambda: {text}, lambda: {question}({given}), {self.like_tlc})"

    def ask_evaluator(self, term: Term, here: CodeScope, truth: bool = True) -> str:
        """Source that leaves the whole term to the evaluator."""
        return self.with_fallback(term, here, "infinite()", truth)

    def value(self, term: Term, here: CodeScope) -> str:
        """Translate a term to an expression whose sets and functions are explicit, not lazy."""
        if self._is_boolean(term, here):
            truth = self.truth(term, here)
            return truth.upper() if truth in ("True", "False") else f"(TRUE if {truth} else FALSE)"
        if self.facts.constant(term) and (known := self._constant(term, is_explicit=True)):
            return known
        raw = self.raw(term, here)
        return f"whole({raw})" if self.may_be_raw(term, here) else raw

    def raw(self, term: Term, here: CodeScope) -> str:
        """An expression for the term's value, which can be a lazy set or function."""
        if self._is_boolean(term, here):
            return self.value(term, here)
        if self.facts.constant(term) and (known := self._constant(term)):
            return known
        return self._outlined(term, here) or self._translate(term, here)

    def _translate(self, term: Term, here: CodeScope) -> str:
        """Translate the outermost operator: as ``truth`` does for a formula, and else as ``raw`` does."""
        is_formula = self.facts.formula(term)
        write = self.truth if is_formula else self.raw
        if isinstance(term, Num | Str):
            return self.keep(term.value)
        if isinstance(term, Bind):
            if decided := decide_by_sieve(self, term, here):
                return decided
            text = binders.quantifier(self, term, here) if is_formula else binders.bind(self, term, here)
            text = with_cache(self, term, here, text)
            asks = (is_formula or term.binder is Binder.CHOOSE) and self.needs_infinite_search(term, here)
            return self.with_fallback(term, here, text, truth=is_formula) if asks else text
        if isinstance(term, Let):
            return lets.let(self, term, here, write)
        if not isinstance(term, Apply):
            raise self.refuse(term)
        if (row := self.facts.override(term)) is not None:
            return call_override(self, row, term, here)
        if self.facts.definition(term) is not None:
            return self.call(term, here, write)
        if term.op.kind is Kind.BOUND:
            return self._reference(term, here)
        if term.op.kind is Kind.VARIABLE:
            return here.now.codes[term.op] or "fail('a variable that has no value yet')"
        if term.op in self.constants and not is_formula:
            found = self.keep(self.constants[term.op])
            return f"{found}({', '.join(self.value(a, here) for a in term.args)})" if term.args else found
        if term.op.kind is Kind.BUILTIN:
            return truth_of(self, term, here) if is_formula else value_of(self, term, here)
        raise self.refuse(term)

    def _is_truth(self, term: Term, here: CodeScope) -> bool:
        return isinstance(term, Apply) and term.op.kind is Kind.BOUND and here.bound[term.op].truth

    def _is_boolean(self, term: Term, here: CodeScope) -> bool:
        return self.facts.formula(term) or self._is_truth(term, here)

    def may_be_raw(self, term: Term, here: CodeScope) -> bool:
        """Whether the term's value can be a lazy set or function."""
        if isinstance(term, Apply):
            if term.op.kind is Kind.BOUND:
                return here.bound[term.op].raw
            if self.facts.override(term) is not None:
                return False
        return self.facts.lazy(term) or _has_raw_variable(term, here)

    def needs_infinite_search(self, term: Term, here: CodeScope) -> bool:
        """Whether finding the term's value can require enumerating an infinite set."""
        return self.facts.enumerates_infinite(term) or _has_raw_variable(term, here)

    def is_infinite(self, term: Term, here: CodeScope) -> bool:
        """Whether the term's value can be an infinite set."""
        if is_builtin(term, "..") and self.facts.definition(term) is None:
            return False
        return self.facts.infinite(term) or _has_raw_variable(term, here)

    def kind(self, term: Term, here: CodeScope) -> str:
        """The statically known type of the term's value (``Var.kind``)."""
        if self._is_boolean(term, here):
            return "Boolean"
        if isinstance(term, Apply) and term.op.kind is Kind.BOUND and not term.args:
            return here.bound[term.op].kind
        if self.facts.definition(term) is None:
            if is_builtin_of(term, NUMBERS):
                return "int"
            if is_builtin_of(term, ("<<>>", "REC", "{}")):
                return "other"
        known = self.constant(term)
        return "" if known is None else kind_name((known,))

    def elements_kind(self, term: Term, here: CodeScope) -> str:
        """The statically known type of the set's elements (``Var.kind``); empty for a lazy set."""
        if is_builtin(term, "{}") and self.facts.definition(term) is None:
            kinds = {self.kind(e, here) for e in term.args}
            return kinds.pop() if len(kinds) == 1 else ""
        known = self.constant(term)
        return kind_name(known) if type(known) is frozenset else ""

    def is_total(self, term: Term, here: CodeScope) -> bool:
        """Whether the term has a value in every state, so that it can be evaluated before it is needed."""
        if self.facts.constant(term) and not self.facts.formula(term):
            return self._constant(term) is not None and not self.may_be_raw(term, here)
        return self.facts.total(term) and not any(here.bound[s].delayed for s in term.free if s in here.bound)

    def is_harmless(self, term: Term, here: CodeScope) -> bool:
        """Whether the term may be evaluated in vain.  It may fail, but it has no effects and ends soon."""
        if not self.like_tlc or self.facts.has_effects(term) or self.facts.may_be_slow(term):
            return False
        outer = [here.bound[symbol] for symbol in term.free]
        return not any(var.raw or var.params or (var.delayed and not var.harmless) for var in outer)

    def has_branches(self, formula: Term) -> bool:  # for sieves.py, which branches.py imports
        return has_branches(self, formula)

    def constant(self, term: Term) -> Any:
        """The value of a term that is the same in all states; None if it varies or cannot be computed."""
        text = self._constant(term) if self.facts.constant(term) else None
        # Whoever asks for the value uses it without the source that would note its departures.
        return None if text is None else eval(text, self.names)

    def _compute_once(self, text: str) -> str:
        """Evaluate a constant.  Returns source for its value, which notes its departures when it is used."""
        earlier = set(self.departures)
        found = self.keep(self.define("once", f"once = {text}\n"))
        if UNBOUNDED in self.departures.keys() - earlier:
            del self.departures[UNBOUNDED]
            return f"(depart({UNBOUNDED!r}) or {found})"
        return found

    def _constant(self, term: Term, is_explicit: bool = False) -> str | None:
        """Source for the value of a constant term, which is computed once; None if that fails."""
        key = (term, is_explicit)
        if key not in self._once:
            self._once[key] = None  # the failure is reported where the value is needed
            here = CodeScope(StateView({}, "None"))
            try:
                text = self.value(term, here) if self.facts.formula(term) else self._translate(term, here)
                if is_explicit and self.may_be_raw(term, here):
                    text = f"whole({text})"
                self._once[key] = self._compute_once(text)
            except Exception:
                return None
        return self._once[key]

    def enabled(self, action: Term, here: CodeScope) -> str:
        """Whether a next state satisfies the action."""
        if (text := self.satisfiable(action, here)) is not None:
            return text
        return self.ask_evaluator(builtin("ENABLED", action), here)  # only the evaluator can tell

    def satisfiable(self, action: Term, here: CodeScope) -> str | None:
        """Like ``enabled``; None if the action tests a primed variable that no conjunct determines."""
        names, given = self._pass_variables(action, here)
        try:
            name = write_generator(self, action, False, None, names, whole=False)
        except NotExplored:
            return None
        # A function that reads no variable has no state to pass on.
        now = here.now.text if self.facts.reads(action).now else repr((None,) * len(self.variables))
        return f"possible({name}({', '.join([now, *given])}))"

    def composed(self, term: Term, here: CodeScope) -> str:
        r"""An expression for the states that ``A \cdot B`` leads to.  Both must determine all variables."""
        assert isinstance(term, Apply)
        if self.tracked:
            return "fail('the state between two composed actions has no cells')"
        names, given = self._pass_variables(term, here)
        first, second = (write_generator(self, a, False, self.source.place(a), names) for a in term.args)
        more = "".join(f", {text}" for text in given)
        middle, last = self.fresh("x"), self.fresh("x")
        loops = f"for {middle} in {first}({here.now.text}{more}) for {last} in {second}({middle}{more})"
        return f"({last} {loops})"

    def _pass_variables(self, term: Term, here: CodeScope) -> tuple[dict[Symbol, Var], list[str]]:
        """The parameters and the arguments that pass the term's free variables to a new function."""
        free = {s: v for s, v in here.bound.items() if s in term.free}
        return {s: v.named(self.fresh("p")) for s, v in free.items()}, [v.text for v in free.values()]

    def _reference(self, term: Term, here: CodeScope) -> str:
        """A bound variable, or the application of an operator that a LET defines."""
        assert isinstance(term, Apply)
        var = here.bound[term.op]
        if not term.args:
            return var.code
        given = (
            f"Delayed(lambda: {self.value(a, here)})" if delayed else self.value(a, here)
            for a, delayed in zip(term.args, var.params, strict=True)
        )
        return f"{var.text}({', '.join(given)})"

    def call(self, term: Apply, here: CodeScope, write: Write, write_body: Write | None = None) -> str:
        """An application of a defined operator.  ``write_body`` translates a recursive one as a formula."""
        definition = self.facts.definition(term)
        assert definition is not None
        if definition.recursive and any(isinstance(a, Lambda) for a in term.args):
            found = for_given_operators(definition, term.args)
            if found is None:
                raise self.refuse(term)
            own, args = found
            return write(let((own,), Apply(own.symbol, args)), here)
        if definition.recursive and lets.hides_primed_parameter(definition, self.facts.definitions):
            raise self.refuse(term, "the recursive operator may prime its parameter")
        # A Python function takes explicit values, so a lazy argument is substituted, too.
        by_name = not self.facts.by_value(definition) or any(self.may_be_raw(a, here) for a in term.args)
        if by_name and not definition.recursive:
            with self.source.inside(definition.symbol):
                return write(expand_call(definition, term.args), here)
        given = self.arguments(definition, term.args, here)
        reads = self.facts.body_reads(definition)
        states = [here.now.text] if reads.now else []
        if reads.after:
            if here.after is None:
                raise self.refuse(term, "it refers to the next state, which does not exist here")
            states.append(here.after.text)
        name = self._function(definition, tuple(var for _, var in given), write_body)
        return f"{name}({', '.join([*states, *(text for text, _ in given)])})"

    def arguments(
        self, definition: Definition, args: tuple[Term, ...], here: CodeScope
    ) -> list[tuple[str, Var]]:
        """For each argument of a call, its source and an unnamed ``Var`` that describes its parameter."""
        needed = self.facts.needed(definition)
        return [self._argument(a, here, strict) for a, strict in zip(args, needed, strict=True)]

    def lazily(self, term: Term, here: CodeScope) -> str:
        """Like ``raw``, but a function computes its entries on demand, also the nested ones."""
        return lazily(self, term, here)

    def is_applied_lazily(self, function: Term, here: CodeScope) -> bool:
        return is_applied_lazily(self, function, here)

    def delayed_function(self, term: Term, here: CodeScope) -> str | None:
        """The source of a ``DelayedFunction`` for the term; None if it has no entries to compute."""
        if not has_lazy_entries(self, term, here):
            return None
        return f"DelayedFunction(lambda: {self.lazily(term, here)})"

    def _argument(self, term: Term, here: CodeScope, needed: bool) -> tuple[str, Var]:
        if isinstance(term, Apply) and term.op.kind is Kind.BOUND and not term.args:
            var = here.bound[term.op]
            return var.text, replace(var.named(""), let=None)
        if (delayed := self.delayed_function(term, here)) is not None:
            return delayed, Var("", delayed=True, entries=True)
        text = self.value(term, here)
        if needed or self.is_total(term, here):
            return text, Var("", kind=self.kind(term, here), of=kind_in(self, term, here))
        return f"Delayed(lambda: {text})", Var("", delayed=True, harmless=self.is_harmless(term, here))

    def _function(self, definition: Definition, given: tuple[Var, ...], write: Write | None) -> str:
        key = (definition.symbol, given, write is None)
        name = self._functions.get(key)
        if name is None:
            name = self._functions[key] = self.fresh("d")
            reads = self.facts.body_reads(definition)
            states = [state for state, is_read in (("S", reads.now), ("T", reads.after)) if is_read]
            names = [self.fresh("p") for _ in given]
            bound = {p: v.named(n) for p, n, v in zip(definition.params, names, given, strict=True)}
            try:
                with self.source.inside(definition.symbol):
                    body, here = definition.body, self.whole_step(bound)
                    # The callers of a recursive operator expect a value, also if the body is a formula.
                    is_formula = self.facts.formula(body) and not definition.recursive
                    usual = self.truth if is_formula else self.raw
                    text = (write or usual)(body, here)
                    if not isinstance(body, Bind):  # which has its cache already
                        text = with_cache(self, body, here, text)
                    if definition.recursive:
                        text = self.count_calls(text)
                    self.define(name, f"def {name}({', '.join([*states, *names])}):\n return {text}\n")
                self.names[name] = remembering(self, self.names[name], body, given)
            except BaseException:  # no function was defined for the name, so the next call must start over
                del self._functions[key]
                raise
        return name

    def count_calls(self, body: str) -> str:
        """Let each evaluation of a recursive definition count as an iteration, if the work is bounded."""
        self._work.has_recursion = True
        return f"step() or ({body})" if self._work.is_bounded else body

    def whole_step(self, bound: Mapping[Symbol, Var]) -> CodeScope:
        """The scope inside a function with the states S and T as parameters."""
        return CodeScope(StateView.of("S", self.variables), StateView.of("T", self.variables), bound)

    def _outlined(self, term: Term, here: CodeScope) -> str | None:
        """Move a deeply nested term into its own function and return the call; None for other terms."""
        if self.facts.depth(term) % _MAX_DEPTH:
            return None
        reads = self.facts.reads(term)  # the calling function may lack a state that is not read
        now = here.now.text if reads.now and here.now.text else "None"
        after = here.after.text if reads.after and here.after is not None else "None"
        name = self.fresh("d")
        names, given = self._pass_variables(term, here)
        inner = self.whole_step(names)
        params = ["S", "T", *(v.text for v in names.values())]
        text = self._translate(term, inner)
        self.define(name, f"def {name}({', '.join(params)}):\n return {text}\n")
        return f"{name}({', '.join([now, after, *given])})"


def _has_raw_variable(term: Term, here: CodeScope) -> bool:
    return any(here.bound[s].raw for s in term.free if s in here.bound)


def _restore_lets(term: Term, here: CodeScope) -> Term | None:
    """The term inside the LETs that define its lazy values and operators, which the evaluator cannot take.

    None if one of them has no LET, or if a variable of that LET now means something else.
    """
    for symbol, var in here.bound.items():
        if symbol in term.free and (var.raw or symbol.arity or var.params):
            if var.let is None:
                return None
            definition, outer = var.let
            if any(here.bound.get(s) != v for s, v in outer.items()):
                return None
            return _restore_lets(let((definition,), term), here)
    return term
