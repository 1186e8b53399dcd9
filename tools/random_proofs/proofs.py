"""Random modules with hierarchical proofs.

About half of the steps are valid, and later steps cite them.  The others are near misses, which no step
cites: they are the tests, because a correct prover proves none of them.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from functools import cached_property, reduce
from itertools import count
from typing import Final, TypeVar

from random_proofs.contexts import Context, as_formula, parts_of
from random_proofs.dice import Dice
from random_proofs.formulas import FORMULA, VALUE, Formulas, Signature
from random_proofs.semantics import (
    ACTION,
    ALL,
    CONSTANT,
    STATE,
    TEMPORAL,
    Closure,
    IllFormed,
    Value,
    always,
    evaluate,
)
from random_proofs.trees import (
    By,
    Declaration,
    Definition,
    Module,
    Node,
    Sequent,
    Step,
    apply_name,
    make_node,
    substitute_names,
)

T = TypeVar("T")

_LITERALS: Final = [("0", "1")] * 12 + [('"a"', '"b"'), ('""', '" "'), ('"a\tb"', '"a b"'), ('"\\""', '"|"')]
_DECLARATIONS: Final = {
    ("CONSTANT", VALUE): 6, ("CONSTANT", FORMULA): 1, ("CONSTANT", Signature("f", "v")): 3,
    ("CONSTANT", Signature("v", "v")): 2, ("CONSTANT", Signature("f", "vv")): 1, ("VARIABLE", VALUE): 1,
    ("STATE", VALUE): 0.5, ("STATE", FORMULA): 1, ("STATE", Signature("f", "v")): 0.5, ("ACTION", FORMULA): 1,
    ("TEMPORAL", FORMULA): 1,
}
_LEVELS: Final = {CONSTANT: 1, STATE: 2, ACTION: 1, TEMPORAL: 2}
_UNITS: Final = {"THEOREM": 1, "DEFINE": 3, "DECLARE": 1, "ASSUME": 1}
_STEPS: Final = {"": 3, "SUFFICES": 2, "CASE": 2, "PICK": 1, "DEFINE": 2, "USE": 1, "HIDE": 1}
_MAX_DISJUNCTS: Final = 8
_MAX_SIZE: Final = 16
"""The largest number of nodes in a formula that is used again."""


@dataclass(frozen=True)
class _Fact:
    """A name that BY may cite.  ``statement`` is None for the assumptions of an enclosing step."""

    name: str
    statement: Sequent | None = None


@dataclass(frozen=True)
class _Scope:
    """What the generator knows at a point.

    earlier  the formulas that were stated before, for variations.
    facts    the assumptions, and the steps and theorems that seem to be valid.
    parts    references to statements and their parts.  Citing one creates an obligation.
    """

    context: Context = field(default_factory=Context)
    earlier: tuple[Node, ...] = ()
    facts: tuple[_Fact, ...] = ()
    parts: tuple[str, ...] = ()

    def remember(self, statement: Declaration | Node | Sequent) -> _Scope:
        new = dict.fromkeys(formula for formula in _formulas(statement) if _is_small(formula))
        return replace(self, earlier=(*(formula for formula in self.earlier if formula not in new), *new))

    @cached_property
    def known(self) -> list[Node]:
        """The earlier formulas that hold here."""
        known = []
        for formula in self.earlier[-12:]:
            with suppress(IllFormed):
                if not self.context.assumed & ~evaluate(formula, self.context.env).bits:
                    known.append(formula)
        return known

    def add_fact(self, name: str, statement: Sequent | None = None) -> _Scope:
        return self if name.endswith(">") else replace(self, facts=(*self.facts, _Fact(name, statement)))


def _formulas(element: Declaration | Node | Sequent) -> Iterator[Node]:
    if isinstance(element, Node):
        yield element.args[0] if element.op == "label" else element
    elif isinstance(element, Sequent):
        for part in (*element.context, element.goal):
            yield from _formulas(part)


def _is_small(formula: Node) -> bool:
    return sum(1 for _ in formula.walk()) <= _MAX_SIZE


def _retry(make: Callable[[], T], tries: int = 30) -> T:
    """The first well-formed result.  Raises IllFormed if there is none."""
    for _ in range(tries - 1):
        with suppress(IllFormed):
            return make()
    return make()


def generate_module(seed: str) -> Module:
    """The module for a seed."""
    dice = Dice(seed)
    return Module(_retry(lambda: _Writer(dice).write_units()), dice.choice(_LITERALS))


class _Writer:
    def __init__(self, dice: Dice) -> None:
        self._dice, self._formulas = dice, Formulas(dice)
        self._numbers = count(1)
        self._hidden: set[str] = set()  # references that formulas do not use

    # Modules

    def write_units(self) -> tuple[Step, ...]:
        units: list[Step] = []
        scope = inner = _Scope()
        if self._dice.chance(0.25):
            nested: list[Step] = []
            inner = self._add_units(nested, self._add_symbols(nested, scope), 5)
            scope = self._add(units, scope, Step("MODULE", "Inner", proof=tuple(nested)))
        scope = self._add_symbols(units, scope)
        for name in "IJ"[: self._dice.choice((1, 2))] if scope.context.inner else ():
            scope = self._add_instance(units, scope, name, inner)
        self._add_units(units, scope, 8)
        return tuple(units)

    def _add(self, steps: list[Step], scope: _Scope, step: Step) -> _Scope:
        after = replace(scope, context=scope.context.after(step))
        steps.append(step)
        return after

    def _add_symbols(self, units: list[Step], scope: _Scope) -> _Scope:
        for kind in ["CONSTANT"] * self._dice.chance(0.3) + ["VARIABLE"] * self._dice.choice((1, 1, 2)):
            scope = self._add_declaration(units, scope, kind, VALUE)
        return scope

    def _add_declaration(self, units: list[Step], scope: _Scope, kind: str, signature: Signature) -> _Scope:
        symbol = self._declare(scope, kind, signature)
        return self._remember_use(self._add(units, scope, Step("DECLARE", "", symbol)), symbol.name)

    def _add_units(self, units: list[Step], scope: _Scope, number: int) -> _Scope:
        for _ in range(number):
            kind = "THEOREM" if self._dice.chance(0.5) else self._dice.pick_weighted(_UNITS)
            name = f"T{next(self._numbers)}"
            with suppress(IllFormed):
                if kind == "THEOREM":
                    scope = self._add_assertion(units, scope, Step(kind, name), 0)
                elif kind == "DEFINE":
                    scope = self._add_definition(units, scope, "")
                elif kind == "DECLARE":
                    signature = self._dice.choice((VALUE, VALUE, FORMULA))
                    scope = self._add_declaration(units, scope, "CONSTANT", signature)
                else:
                    formula = self._make_assumption(scope, CONSTANT)
                    scope = self._add(units, scope, Step(kind, name, formula)).add_fact(name).remember(formula)
        return scope

    def _add_instance(self, units: list[Step], scope: _Scope, name: str, inner: _Scope) -> _Scope:
        values = {}
        for symbol in inner.context.env.values():
            if isinstance(symbol, Declaration):
                names = self._names(scope) if symbol.kind == "VARIABLE" else []
                value = self._formulas.make_expression(symbol.sort, names, CONSTANT, self._dice.choice((0, 0, 1)))
                values[symbol.name] = Definition(symbol.name, (), value)
        scope = self._add(units, scope, Step("INSTANCE", name, tuple(values.values())))
        for unit in scope.context.inner:
            if isinstance(unit.body, Definition):
                own, params = unit.body.name, unit.body.params
                self._formulas.signatures[f"{name}!{own}"] = self._formulas.signatures[own]
                values[own] = Definition(own, params, apply_name(f"{name}!{own}", *map(apply_name, params)))
        earlier = (substitute_names(formula, values) for formula in inner.earlier)
        facts = (_Fact(f"{name}!{fact.name}") for fact in inner.facts if fact.statement is not None)
        return replace(scope, earlier=(*scope.earlier, *earlier), facts=(*scope.facts, *facts))

    def _add_definition(self, steps: list[Step], scope: _Scope, number: str) -> _Scope:
        signature = self._dice.choice([*self._formulas.signatures.values(), *[FORMULA] * 6])
        name = self._new_name(scope, signature)

        def make() -> Definition:
            made = self._formulas.make_definition(name, self._names(scope), scope.earlier)
            evaluate(made.body, {**scope.context.env, **dict.fromkeys(made.params, Value(CONSTANT, 0))})
            return made

        definition = _retry(make)
        scope = self._add(steps, scope, Step("DEFINE", number, definition))
        if signature != FORMULA:
            return self._remember_use(scope, name)
        unfolded = make_node(self._dice.choice(("=>", "<=>")), apply_name(name), definition.body)
        return scope.remember(unfolded).remember(apply_name(name))

    # Statements

    def _names(self, scope: _Scope) -> list[str]:
        return [name for name in scope.context.env if name not in self._hidden]

    def _new_name(self, scope: _Scope, signature: Signature) -> str:
        name = self._formulas.pick_new_name(signature, scope.context.env)
        if name is None:
            raise IllFormed
        return name

    def _declare(self, scope: _Scope, kind: str, signature: Signature, bounded: bool = False) -> Declaration:
        name = self._new_name(scope, signature)
        return Declaration(name, kind, signature.sort, len(signature.params), next(self._numbers), bounded)

    def _remember_use(self, scope: _Scope, name: str) -> _Scope:
        return scope.remember(self._formulas.make_use(name, self._names(scope)))

    def _make_formula(self, scope: _Scope, level: int) -> tuple[Node, int]:
        """A well-formed formula of at most this level, and where it holds."""

        def make() -> tuple[Node, int]:
            preferred = min(level, self._dice.pick_weighted(_LEVELS))
            earlier = scope.known if scope.known and self._dice.chance(0.5) else scope.earlier
            formula = self._formulas.make_formula(self._names(scope), earlier, preferred)
            value = evaluate(formula, scope.context.env)
            if value.level > level or not _is_small(formula):
                raise IllFormed
            return formula, value.bits

        return _retry(make)

    def _make_assumption(self, scope: _Scope, level: int) -> Node:
        """A formula that is neither valid nor contradictory here."""
        for _ in range(10):
            formula, bits = self._make_formula(scope, level)
            if bits != ALL and always(bits) & scope.context.assumed:
                return formula
        raise IllFormed

    def _make_goal(self, scope: _Scope, valid: bool, own: Sequence[Node]) -> Node:
        """A consequence of the assumptions that is not in ``own`` if ``valid``, or else a near miss."""
        stated = [fact.statement.goal for fact in scope.facts if fact.statement]
        best = None
        for _ in range(10 if valid else 0):
            formula, bits = self._make_formula(scope, TEMPORAL)
            if not scope.context.assumed & ~bits and formula not in own and formula not in stated:
                best = formula
                if bits != ALL or formula in scope.earlier:  # other tautologies are seldom of use
                    break
        return best or self._make_near_miss(scope)

    def _make_near_miss(self, scope: _Scope) -> Node:
        """A disjunction of variations of known formulas, all of which are false in one interpretation.

        The prover needs to get only one of them wrong, so this tests more than a single formula does.
        """
        dice, assumed = self._dice, scope.context.assumed
        if dice.chance(0.15) or not assumed:
            return self._make_formula(scope, TEMPORAL)[0]
        later = assumed >> (start := dice.randrange(assumed.bit_length()))
        chosen = (later & -later) << start
        sources = [dice.pick_recent(pool) for pool in (scope.known, scope.known, scope.earlier) if pool]
        candidates = [v for formula in dict.fromkeys(sources) for v in self._formulas.make_variations(formula)]
        excluded = dice.choice((ACTION, TEMPORAL))  # a formula cannot have both
        disjuncts: list[Node] = []
        for formula in dice.sample(candidates, len(candidates)):
            with suppress(IllFormed):
                level, bits = evaluate(formula, scope.context.env)
                if bits & chosen:
                    formula = make_node("~", formula)
                if level != excluded and len(disjuncts) < _MAX_DISJUNCTS and formula not in disjuncts:
                    disjuncts.append(formula)
        if not disjuncts:
            raise IllFormed
        return reduce(lambda left, right: make_node("\\/", left, right), disjuncts)

    def _make_sequent(self, scope: _Scope, name: str, valid: bool, nested: bool = False) -> Sequent:
        """name: that of the step; only a named step may have labels."""
        elements: list[Declaration | Node | Sequent] = []
        boxed = not nested and self._dice.uses("[]ASSUME", 0.1)

        def add(element: Declaration | Node | Sequent) -> _Scope:
            context = scope.context.enter(Sequent((element,), Node("TRUE"), boxed))
            elements.append(element)
            return replace(scope, context=context).remember(element)

        declares = self._dice.uses("NEW", 0.35)
        for _ in range(1 if nested else declares * self._dice.choice((1, 1, 2, 3))):
            kind, signature = ("CONSTANT", VALUE) if nested else self._dice.pick_weighted(_DECLARATIONS)
            bounded = kind == "CONSTANT" and signature == VALUE and self._dice.chance(0.3)
            symbol = self._declare(scope, kind, signature, bounded)
            scope = self._remember_use(add(symbol), symbol.name)
        for number in range(self._dice.choice((0, 0, 1) if nested else (0, 0, 1, 1, 1, 2))):
            if not nested and self._dice.uses("nested ASSUME", 0.1):
                scope = add(self._make_sequent(scope, name, False, nested=True))
                continue
            formula = self._make_assumption(scope, TEMPORAL)
            if formula in elements:
                continue
            labelled = not nested and not name.endswith(">") and self._dice.uses("label", 0.2)
            scope = add(Node("label", (formula,), f"lab{number}") if labelled else formula)
        own = [formula for element in elements for formula in _formulas(element)]
        goal = self._make_formula(scope, ACTION)[0] if nested else self._make_goal(scope, valid, own)
        return Sequent(tuple(elements), goal, boxed and bool(elements))

    def _instantiate_schema(self, scope: _Scope, schema: Sequent) -> Sequent:
        """An earlier statement with random expressions of any level for its NEW symbols."""
        values = {
            symbol.name: self._formulas.make_definition(symbol.name, self._names(scope), scope.earlier)
            for symbol in schema.context if isinstance(symbol, Declaration)
        }
        assumptions = (as_formula(e) for e in schema.context if not isinstance(e, Declaration))
        context = tuple(substitute_names(formula, values) for formula in assumptions)
        instance = Sequent(context, substitute_names(schema.goal, values))
        scope.context.enter(instance).counterexamples()
        return instance

    def _make_statement(self, scope: _Scope, name: str) -> tuple[Sequent, tuple[str, ...]]:
        """A statement, and the schema that it is an instance of, if any."""
        schemas = [
            (fact.name, fact.statement) for fact in scope.facts
            if fact.statement and any(isinstance(element, Declaration) for element in fact.statement.context)
        ]
        if schemas and self._dice.uses("schema", 0.2):
            cited, schema = self._dice.pick_recent(schemas)
            instances = [_retry(lambda: self._instantiate_schema(scope, schema)) for _ in range(4)]
            return max(instances, key=lambda s: bool(scope.context.enter(s).counterexamples())), (cited,)
        valid = self._dice.chance(0.55)
        if self._dice.uses("plain formula", 0.3):
            return Sequent((), self._make_goal(scope, valid, ())), ()
        return self._make_sequent(scope, name, valid), ()

    # Proofs

    def _add_assertion(self, steps: list[Step], scope: _Scope, head: Step, depth: int) -> _Scope:
        """Add a theorem or an ordinary step."""
        statement, needed = self._make_statement(scope, head.name)
        inside = replace(scope, context=scope.context.enter(statement)).remember(statement)
        valid = not inside.context.counterexamples()
        if head.name.endswith(">") and not valid:  # an unnamed step is always used
            raise IllFormed
        if depth and any(not isinstance(element, Declaration) for element in statement.context):
            inside = inside.add_fact(head.name)
        nests = not needed and (statement.context or not depth)
        if nests and self._dice.uses("subproof", (0.7, 0.3, 0.03, 0)[depth]):
            proof: By | tuple[Step, ...] = self._write_steps(inside, depth + 1)
        else:
            proof = self._write_leaf(inside, needed)
        after = self._add(steps, scope, replace(head, body=statement, proof=proof)).remember(statement)
        for reference, part in parts_of(head.name, statement):
            self._formulas.signatures[reference] = FORMULA
            self._hidden.discard(reference)
            if not _is_small(as_formula(part)) or not self._dice.uses("reference", 0.2):
                self._hidden.add(reference)
            elif isinstance(part, Sequent) or self._dice.chance(0.3):
                after = replace(after, parts=(*after.parts, reference))
        return after.add_fact(head.name, statement) if valid else after

    def _write_steps(self, scope: _Scope, depth: int) -> tuple[Step, ...]:
        steps: list[Step] = []
        for number in range(1, self._dice.choice((3, 5, 8) if depth == 1 else (2, 3)) + 1):
            with suppress(IllFormed):
                scope = self._add_step(steps, scope, f"<{depth}>{number}", depth)
        return (*steps, Step("QED", f"<{depth}>", proof=self._write_leaf(scope)))

    def _add_step(self, steps: list[Step], scope: _Scope, name: str, depth: int) -> _Scope:
        keyword = "" if self._dice.chance(0.6) else self._dice.pick_weighted(_STEPS)
        unnamed = f"<{depth}>"
        if keyword == "DEFINE":
            return self._add_definition(steps, scope, unnamed)
        if keyword in ("USE", "HIDE"):
            facts = [fact.name for fact in scope.facts if self._dice.chance(0.3)]
            cited = By(tuple(facts), self._pick_definitions(scope, 0.5))
            return self._add(steps, scope, Step(keyword, unnamed, cited)) if cited != By() else scope
        if keyword != "CASE" and self._dice.uses("unnamed", 0.05):
            name = unnamed
        if not keyword:
            return self._add_assertion(steps, scope, Step("", name), depth)
        goal = scope.context.goal
        assert goal is not None
        # In the proof of a temporal formula, CASE and PICK must be of constant level.
        level = CONSTANT if evaluate(goal.body, goal.env).level == TEMPORAL else ACTION
        if keyword == "CASE":
            condition = self._make_assumption(scope, level)
            inside = replace(scope, context=scope.context.assume(condition)).add_fact(name)
            steps.append(Step(keyword, name, condition, self._write_leaf(inside)))
            scope = scope.remember(make_node("~", condition))
            return scope if inside.context.counterexamples() else scope.add_fact(name, Sequent((), goal.body))
        if keyword == "PICK":
            symbol = self._declare(scope, "CONSTANT", VALUE, self._dice.chance(0.5))
            inside = replace(scope, context=scope.context.bind(symbol.name, symbol))
            statement = Sequent((symbol,), self._make_assumption(inside, level))
        else:
            statement = self._make_sequent(scope, name, valid=self._dice.chance(0.7))
        step = Step(keyword, name, statement, self._write_leaf(scope.remember(statement)))
        after = self._add(steps, scope, step).remember(statement)
        assumes = keyword == "PICK" or any(not isinstance(e, Declaration) for e in statement.context)
        return after.add_fact(name) if assumes else after

    def _write_leaf(self, scope: _Scope, needed: Sequence[str] = ()) -> By:
        facts = list(needed)
        for age, fact in enumerate(reversed(scope.facts)):
            if self._dice.chance(0.9 if fact.name.startswith("<") else 0.8 / (1 + age / 2)):
                facts.insert(0, fact.name)
        if scope.parts and self._dice.uses("reference", 0.2):
            facts.append(self._dice.pick_recent(scope.parts))
        goal = scope.context.goal
        assert goal is not None
        operators = {node.op for formula in (goal.body, *scope.earlier[-3:]) for node in formula.walk()}
        if self._dice.chance(0.9 if operators & {"[]", "<>", "~>", "[][]_", "<><<>>_", "WF", "SF"} else 0.5):
            facts.append("PTL")
        if self._dice.chance(0.6 if "ENABLED" in operators else 0.05):
            facts.append("ExpandENABLED")
        return By(tuple(dict.fromkeys(facts)), self._pick_definitions(scope, self._dice.choice((0, 0.5, 1))))

    def _pick_definitions(self, scope: _Scope, share: float) -> tuple[str, ...]:
        defined = (name for name, meaning in scope.context.env.items() if isinstance(meaning, Closure))
        return tuple(name for name in defined if not _is_reference(name) and self._dice.chance(share))


def _is_reference(name: str) -> bool:
    return "!" in name and not name.startswith(("I!", "J!"))
