"""Write a counterexample as a module with a configuration, so that TLC can judge our evaluator.

The module contains the values of the constants, the two states, and all definitions that the obligation uses.
TLC takes the step between the states, and reports that ``Goal`` is violated and ``Assumed`` is not.

TLC cannot evaluate quantifiers over all values.  Assumptions with such quantifiers are left out, and a
comment says so. Nat and Int are replaced by finite intervals that contain the numbers of the counterexample.
"""

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Final

from tlaverify.explain.counterexample.blame import why_false
from tlaverify.explain.counterexample.finite_search import Counterexample, interpretation_of, statements
from tlaverify.explain.counterexample.names import chosen_names, field_order, models_of, rename_model_values
from tlaverify.explain.counterexample.reading import read_counterexample
from tlaverify.explain.layout import Layout
from tlaverify.explain.render.trace_tlc import TlcModule, TlcNames
from tlaverify.kernel.binders import fresh_like, instantiate
from tlaverify.kernel.mentions import symbols_in
from tlaverify.kernel.rewrite import (
    children,
    expand_call,
    map_children,
    replace_terms,
    subterms,
    with_symbols,
)
from tlaverify.kernel.sequent import Definition, Obligation
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import (
    Apply,
    Bind,
    Binder,
    Kind,
    Level,
    Num,
    Str,
    Symbol,
    Term,
    builtin,
    declared_symbol,
    free_name,
    is_builtin,
    is_builtin_of,
    ref,
)
from tlaverify.language.semantics.printing import show
from tlaverify.models.evaluate.evaluate import set_up_machine
from tlaverify.models.evaluate.frames import Frame
from tlaverify.models.evaluate.machine import Machine
from tlaverify.models.evaluate.values import ORDER, Model, Undefined, Value, atoms_of, to_text

_STANDARD: Final = frozenset({"Naturals", "Integers", "Sequences", "FiniteSets", "TLC"})
_RESERVED: Final = frozenset(
    (
        "Nat",
        "Int",
        "Seq",
        "Len",
        "Head",
        "Tail",
        "Append",
        "SubSeq",
        "SelectSeq",
        "Cardinality",
        "IsFiniteSet",
        "Print",
        "PrintT",
        "Assert",
        "JavaTime",
        "Permutations",
        "SortSeq",
        "TLCGet",
        "TLCSet",
        "RandomElement",
        "Any",
        "ToString",
        "TLCEval",
        "STRING",
        "BOOLEAN",
        "TRUE",
        "FALSE",
    )
)
"""The names that the extended modules define."""
_PARTIAL: Final = ("CASE", "APPLY", "UNSPECIFIED", "^", "\\div", "%", "&", "/", "Head", "Tail", "SubSeq")
"""The operators that have no value for some arguments of the right kinds."""
_WIDTH: Final = 78
_NUMBER_MARGIN: Final = 3


_WORD = re.compile(r"\w*[A-Za-z]\w*\Z")


def is_infix(symbol: Symbol) -> bool:
    r"""Whether the symbol is an infix operator: ``a \ll b``."""
    return not _WORD.match(symbol.name.rsplit("!", 1)[-1]) and symbol.arity == 2


class _SymbolNames(TlcNames):
    def symbol(self, old: Symbol) -> Symbol:
        """The symbol with a unique name; an infix operator of an instance gets a name made of letters."""
        if is_infix(old) and "!" not in old.name and old.name not in self._taken:
            self._taken.add(old.name)
            return old
        plain = old.name if not is_infix(old) and _WORD.match(old.name.replace("!", "_")) else "Op"
        return declared_symbol(self.new(plain), old.kind, old.arity, old.level)


def write_for_tlc(obligation: Obligation, found: Counterexample, name: str) -> TlcModule:
    writer = _Writer(obligation, found, name)
    if not writer.evaluable(obligation.goal):
        # TLC cannot search all values for a violation of the goal, so the module must supply the witnesses
        goal, values = _find_false_instance(obligation, found)
        instance = replace(obligation, declared=(*obligation.declared, *values), goal=goal)
        writer = _Writer(instance, replace(found, constants={**found.constants, **values}), name)
    return writer.write()


def _find_false_instance(obligation: Obligation, found: Counterexample) -> tuple[Term, dict[Symbol, Value]]:
    """The smallest false part of the goal, with a new constant for each of its bound variables."""
    machine, frame = set_up_machine(obligation.goal, interpretation_of(found, obligation))
    reason = [r for r in why_false(machine, obligation.goal, frame) if not r.holds][-1]
    constants = {name: Symbol(name, Kind.CONSTANT, scope="case") for name, _ in reason.values}
    goal = replace_terms(reason.term, {ref(s): ref(constants[s.name]) for s in reason.term.free})
    values = {constants[name]: value for name, value in reason.values}
    return builtin("'", goal) if reason.primed else goal, values


class _Writer:
    def __init__(self, obligation: Obligation, found: Counterexample, name: str) -> None:
        self.obligation, self.found, self.name = obligation, found, name
        self.reading = read_counterexample(obligation, found)
        self.layout = Layout(_WIDTH, field_order(obligation))
        self.machine, self.frame = set_up_machine(obligation.goal, interpretation_of(found, obligation))
        facts = statements(obligation) or []
        self.facts = [f for f in facts if self.evaluable(f)]
        self.left_out = [f for f in facts if f not in self.facts]
        self.definitions = self._sort_used_definitions([*self.facts, obligation.goal])
        self.names = _SymbolNames({*_RESERVED, name})
        values = (self._value(d, self.machine, self.frame) for d in self.definitions)
        models = list(dict.fromkeys([*models_of(found), *(v for v in values if isinstance(v, Model))]))
        chosen = chosen_names(obligation, self.machine, self.frame)
        self.models = {m.name: self.names.new(_model_name(m.name, chosen)) for m in models}
        declared = [s for s in (*found.constants, *found.tables, *found.state) if s in obligation.declared]
        fixed = [d.symbol for d in self.definitions if self._value(d, self.machine, self.frame) is not None]
        # a definition that chooses a model value is replaced by this model value
        self.symbols: dict[Symbol, Symbol] = {
            s: Symbol(self.models[m], Kind.CONSTANT) for m, s in self._choosers(models).items() if s in fixed
        }
        for symbol in [*declared, *(d.symbol for d in self.definitions)]:
            if symbol not in self.symbols:
                self.symbols[symbol] = self.names.symbol(symbol)
        self.step = self.names.new("step")
        own = ("StateBefore", "StateAfter", "Step", "Assumed", "Goal", "allVariables")
        self.before, self.after, self.next, self.assumed, self.goal, self.all = map(self.names.new, own)

    def _sort_used_definitions(self, terms: Iterable[Term]) -> list[Definition]:
        """The definitions that the terms use, each after those on which it depends."""
        out: dict[Symbol, Definition] = {}
        begun: set[Symbol] = set()

        def visit(term: Term) -> None:
            for t in subterms(term):
                if isinstance(t, Apply) and t.op.kind is Kind.DEFINED and t.op not in begun:
                    begun.add(t.op)
                    definition = self.obligation.definitions.get(t.op)
                    if definition is not None and t.op.scope not in _STANDARD:
                        visit(definition.body)
                        out[t.op] = definition

        for term in terms:
            visit(term)
        return list(out.values())

    def evaluable(self, fact: Term) -> bool:
        """Whether TLC can evaluate the formula: no quantifier ranges over all values, Seq(S) or STRING."""
        if _is_unbounded(fact):
            return False
        for definition in self._sort_used_definitions([fact]):
            if _is_unbounded(definition.body) and self._value(definition, self.machine, self.frame) is None:
                return False
        return True

    @staticmethod
    def _value(definition: Definition, machine: Machine, frame: Frame) -> Value | None:
        r"""Evaluate a definition that TLC mishandles, such as ``None == CHOOSE v : v \notin S``."""
        body = definition.body
        if definition.params or not isinstance(body, Bind) or body.binder is not Binder.CHOOSE:
            return None
        if definition.symbol.level is not Level.CONSTANT or _function(definition) is not None:
            return None
        found = machine.value(body, {}, frame)
        return None if isinstance(found, Undefined) else found

    def _choosers(self, models: Sequence[Value]) -> dict[str, Symbol]:
        """For each reserved model value, the first definition that chooses it."""
        out: dict[str, Symbol] = {}
        for definition in self.definitions:
            value = self._value(definition, self.machine, self.frame)
            if value in models:
                out.setdefault(repr(value), definition.symbol)
        return out

    def _numbers(self) -> tuple[int, int]:
        """The least and the greatest number in the counterexample and the formulas."""
        seen = {0}
        for group in (self.found.constants, self.found.state, self.found.next_state):
            for value in group.values():
                seen.update(v for v in atoms_of(value) if isinstance(v, int))
        for term in self._terms():
            seen.update(t.value for t in subterms(term) if isinstance(t, Num))
        return min(seen), max(seen)

    def write(self) -> TlcModule:
        low, high = self._numbers()
        nat, whole = self.names.new("SomeNat"), self.names.new("SomeInt")
        lines = [f"---- MODULE {self.name} ----", *self._comment()]
        lines.append("EXTENDS Integers, Sequences, FiniteSets, TLC")
        lines += self._strings()
        lines += ["", f"{nat} == 0..{high + _NUMBER_MARGIN}"]
        lines += [f"{whole} == {low - _NUMBER_MARGIN}..{high + _NUMBER_MARGIN}"]
        if self.models:
            lines += ["", f"CONSTANTS {', '.join(self.models.values())}"]
        late = self._late()
        lines += ["", *self._constants(lambda s: s not in late)]
        variables = [self.symbols[s].name for s in self.found.state if s in self.symbols]
        lines += ["", f"VARIABLES {', '.join([*variables, self.step])}"]
        known = {s.name for old, s in self.symbols.items() if old not in late} | set(self.models.values())
        for definition in self.definitions:
            lines += self._definition(definition, known)
        lines += ["", *self._constants(lambda s: s in late)]
        known |= {s.name for s in self.symbols.values()}
        lines += self._states(variables)
        lines += ["", f"{self.assumed} ==", *self._conjunction(self.facts, known)]
        lines += ["", f"{self.goal} ==", "  " + self._show(self.obligation.goal, 2, known)]
        config = [f"INIT {self.before}", f"NEXT {self.next}"]
        config += [f"CONSTANT {m} = {m}" for m in self.models.values()]
        config += [f"CONSTANT Nat <- {nat}", f"CONSTANT Int <- {whole}"]
        if self.reading.stepwise:
            held, wanted = self.names.new("AssumedOfTheStep"), self.names.new("GoalOfTheStep")
            lines += ["", f"{held} == [][{self.assumed}]_{self.all}"]
            lines += [f"{wanted} == [][{self.goal}]_{self.all}"]
            config += [f"PROPERTY {held}", f"PROPERTY {wanted}"]
        else:
            config += [f"INVARIANT {self.assumed}", f"INVARIANT {self.goal}"]
        text = "\n".join(_collapse_blank_lines([*lines, "===="])) + "\n"
        return TlcModule(text, "\n".join(config) + "\n")

    def _strings(self) -> Iterator[str]:
        """Define a tuple of all strings in order, as TLC's CHOOSE prefers the first string it reads."""
        inside = [t for term in self._terms() for t in subterms(term)]
        found = {t.value for t in inside if isinstance(t, Str)}
        for group in (self.found.constants, self.found.state, self.found.next_state):
            found.update(v for value in group.values() for v in atoms_of(value) if isinstance(v, str))
        if len(found) > 1 and any(isinstance(t, Bind) and t.binder is Binder.CHOOSE for t in inside):
            order = ", ".join(map(to_text, sorted(found, key=ORDER.key)))
            yield from ("", f"{self.names.new('StringsInOrder')} == <<{order}>>")

    def _terms(self) -> Iterator[Term]:
        yield from (*self.facts, self.obligation.goal, *(d.body for d in self.definitions))

    def _comment(self) -> Iterator[str]:
        kind = "is TRUE here"
        if self.reading.stepwise:
            kind = "is TRUE of the step from StateBefore to StateAfter"
        yield f"\\* A counterexample to {self.obligation.id}: all that is"
        yield f"\\* assumed {kind}, and Goal is FALSE."
        yield f"\\* Run TLC with {self.name}.cfg: it reports that Goal does not hold."
        for fact in self.left_out:
            text = show(fact, 100_000, names=self.obligation.names)
            yield f"\\* Assumed too, but TLC cannot evaluate it: {text[:200]}"
        if not self.evaluable(self.obligation.goal):
            yield "\\* TLC cannot evaluate Goal, which has a quantifier over all values."

    def _late(self) -> set[Symbol]:
        """The constants that no definition uses.

        They are defined after the definitions, because these may bind variables with the same names.
        """
        used = {s for d in self.definitions for s in symbols_in(d.body)}
        return {s for s in (*self.found.constants, *self.found.tables) if s not in used}

    def _constants(self, wanted: object) -> Iterator[str]:
        assert callable(wanted)
        for symbol, value in self.found.constants.items():
            if symbol in self.symbols and wanted(symbol):
                yield from self._format_assignment(f"{self.symbols[symbol].name} == ", value)
        for symbol, table in self.found.tables.items():
            if symbol in self.symbols and wanted(symbol):
                yield from self._table(self.symbols[symbol], table)

    def _table(self, symbol: Symbol, table: Mapping[tuple[Value, ...], Value]) -> Iterator[str]:
        params = [self.names.new(f"x{i}") for i in range(1, symbol.arity + 1)]
        yield f"{symbol.name}({', '.join(params)}) =="
        word = "CASE"
        for args, v in table.items():
            guard = " /\\ ".join(f"{p} = {self._flat(a)}" for p, a in zip(params, args, strict=True))
            yield f"  {word} {guard} -> {self._flat(v)}"
            word = "[]  "

    def _definition(self, definition: Definition, known: set[str]) -> Iterator[str]:
        symbol = self.symbols[definition.symbol]
        if symbol.name in self.models.values():
            return
        yield ""
        value = self._value(definition, self.machine, self.frame)
        if value is not None:
            yield "\\* one possible choice"
            yield from self._format_assignment(f"{symbol.name} == ", value)
            return
        function = _function(definition)
        if function is not None:
            # recursive calls in the body must use the function's name
            assert isinstance(definition.body, Bind)
            _, whole = children(instantiate(definition.body, (ref(definition.symbol),)))
            whole = self._rename_symbols(whole)
            bounds, _, text = show(whole, 100_000, 0, known)[1:-1].partition(" |-> ")
            yield f"{symbol.name}[{bounds}] =="
            yield f"  {text}"
            return
        # parameters are printed like bound variables, so their names must be unique
        inside = subterms(definition.body)
        taken = known | {t.op.name for t in inside if isinstance(t, Apply) and t.op.kind is Kind.BOUND}
        new = {p: fresh_like(p, _free_name(p.name, known, taken)) for p in definition.params}
        body = expand_call(definition, tuple(map(ref, new.values())))
        params = [f"{n.name}({', '.join('_' * n.arity)})" if n.arity else n.name for n in new.values()]
        if definition.recursive:
            places = f"({', '.join('_' * len(params))})" if params else ""
            yield f"RECURSIVE {symbol.name}{places}"
        head = symbol.name
        if is_infix(symbol):
            head = f"{params[0]} {symbol.name} {params[1]}"
        elif params:
            head += f"({', '.join(params)})"
        text = self._show(body, 2, known | {n.name for n in new.values()})
        if "\n" in text or len(head) + 4 + len(text) > _WIDTH:
            yield f"{head} =="
            yield f"  {text}"
        else:
            yield f"{head} == {text}"

    def _states(self, variables: Sequence[str]) -> Iterator[str]:
        yield ""
        yield f"{self.all} == <<{', '.join([*variables, self.step])}>>"
        yield ""
        yield f"{self.before} =="
        yield f'  /\\ {self.step} = "before"'
        for symbol, value in self.found.state.items():
            if symbol in self.symbols:
                yield from self._format_assignment(f"  /\\ {self.symbols[symbol].name} = ", value)
        yield ""
        if not self.reading.stepwise:
            yield f"{self.next} == UNCHANGED {self.all}"
            return
        yield f"{self.after} =="
        yield f'  /\\ {self.step}\' = "after"'
        for symbol, value in self.found.next_state.items():
            if symbol in self.symbols:
                yield from self._format_assignment(f"  /\\ {self.symbols[symbol].name}' = ", value)
        yield ""
        yield f"{self.next} =="
        yield f'  \\/ {self.step} = "before" /\\ {self.after}'
        yield f'  \\/ {self.step} = "after" /\\ UNCHANGED {self.all}'

    def _conjunction(self, facts: Sequence[Term], known: set[str]) -> Iterator[str]:
        if not facts:
            yield "  TRUE"
        for fact in facts:
            yield "  /\\ " + self._show(fact, 5, known)

    def _rename_symbols(self, term: Term) -> Term:
        return with_symbols(_equations_first(term), self.symbols)

    def _show(self, term: Term, indent: int, known: set[str]) -> str:
        return show(self._rename_symbols(term), _WIDTH, indent, known)

    def _format_assignment(self, head: str, value: Value) -> list[str]:
        return self.layout.assigned(head, rename_model_values(value, self.models), 0)

    def _flat(self, value: Value) -> str:
        return self.layout.flat(rename_model_values(value, self.models))


def _model_name(name: str, chosen: Mapping[str, str]) -> str:
    return chosen.get(name, f"other{name[7:]}" if name.startswith("choice!") else name)


def _free_name(name: str, known: set[str], taken: set[str]) -> str:
    """Return ``name``, with the first free numeric suffix if the name is taken."""
    return free_name(name.replace("$", "_"), lambda n: n in known or (n != name and n in taken), "_")


def _is_unbounded(term: Term) -> bool:
    for t in subterms(term):
        if isinstance(t, Bind):
            for bound in t.bounds:
                domain = bound.domain
                if domain is None or is_builtin_of(domain, ("Seq", "STRING")):
                    return True
    return False


def _function(definition: Definition) -> Bind | None:
    r"""Extract the constructor from ``CHOOSE f : f = [x \in S |-> e]``, a recursive function."""
    body = definition.body
    if not isinstance(body, Bind) or body.binder is not Binder.CHOOSE or body.bounds[0].domain is not None:
        return None
    equation = body.body
    if not is_builtin(equation, "="):
        return None
    left, right = equation.args
    if left == Apply(body.bounds[0].symbol) and isinstance(right, Bind) and right.binder is Binder.FUNCTION:
        return right
    return None


def _equations_first(term: Term) -> Term:
    r"""Reorder disjunctions such that TLC can evaluate them from left to right.

    s[i] < s[i + 1] \/ i = Len(s)   becomes   i = Len(s) \/ s[i] < s[i + 1]
    """
    term = map_children(term, _equations_first)
    if not is_builtin(term, "\\/"):
        return term
    return builtin("\\/", *sorted(term.args, key=lambda part: not _is_total_equation(part)))


def _is_total_equation(term: Term) -> bool:
    inner = term.args[0] if is_builtin(term, "~") else term
    if not is_builtin(inner, "=") and not is_builtin(inner, "\\in"):
        return False
    return all(
        t.op.kind is not Kind.DEFINED and (t.op.kind is not Kind.BUILTIN or t.op.name not in _PARTIAL)
        for t in subterms(inner)
        if isinstance(t, Apply)
    )


def _collapse_blank_lines(lines: Sequence[str]) -> Iterator[str]:
    """Merge consecutive blank lines."""
    last = "x"
    for line in lines:
        if line or last:
            yield line
        last = line
