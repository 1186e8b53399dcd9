"""Random modules with hierarchical proofs.

Most steps are valid, and later steps cite them.  The others are near misses, which no step
cites: they are the tests, because a correct prover proves none of them.
"""

from collections.abc import Sequence
from contextlib import suppress
from typing import Final

from random_proofs.contexts import as_formula, parts_of
from random_proofs.dice import Dice
from random_proofs.formulas import FORMULA, VALUE, Signature
from random_proofs.semantics import ACTION, CONSTANT, TEMPORAL, Closure, IllFormed, Value, evaluate
from random_proofs.statements import Fact, Scope, Statements, is_small, retry
from random_proofs.trees import (
    By,
    Declaration,
    Definition,
    Module,
    Sequent,
    Step,
    apply_name,
    make_node,
    substitute_names,
)
from tlaverify.kernel.structs import replace

_LITERALS: Final = [("0", "1")] * 12 + [('"a"', '"b"'), ('""', '" "'), ('"a\tb"', '"a b"'), ('"\\""', '"|"')]
_DEFINITIONS: Final = {
    FORMULA: 8,
    VALUE: 1,
    Signature("f", "v"): 3,
    Signature("v", "v"): 1,
    Signature("f", "f"): 1,
    Signature("f", "vv"): 0.5,
}
_UNITS: Final = {"THEOREM": 1, "DEFINE": 3, "DECLARE": 1, "ASSUME": 1}
_STEPS: Final = {"": 3, "SUFFICES": 2, "CASE": 2, "PICK": 1, "DEFINE": 2, "USE": 1, "HIDE": 1}


def generate_module(seed: str) -> Module:
    """The module for a seed."""
    dice = Dice(seed)
    return Module(retry(lambda: _Writer(dice).write_units()), dice.choice(_LITERALS))


class _Writer(Statements):
    """Generates the units of a module and their proofs."""

    # Modules

    def write_units(self) -> tuple[Step, ...]:
        units: list[Step] = []
        scope = inner = Scope()
        if self._dice.chance(0.25):
            nested: list[Step] = []
            inner = self._add_units(nested, self._add_symbols(nested, scope), 5)
            scope = self._add(units, scope, Step("MODULE", "Inner", proof=tuple(nested)))
        scope = self._add_symbols(units, scope)
        for name in "IJ"[: self._dice.choice((1, 2))] if scope.context.inner else ():
            scope = self._add_instance(units, scope, name, inner)
        self._add_units(units, scope, 8)
        return tuple(units)

    def _add(self, steps: list[Step], scope: Scope, step: Step) -> Scope:
        after = replace(scope, context=scope.context.after(step))
        steps.append(step)
        return after

    def _add_symbols(self, units: list[Step], scope: Scope) -> Scope:
        for kind in ["CONSTANT"] * self._dice.chance(0.3) + ["VARIABLE"] * self._dice.choice((1, 1, 2)):
            scope = self._add_declaration(units, scope, kind, VALUE)
        return scope

    def _add_declaration(self, units: list[Step], scope: Scope, kind: str, signature: Signature) -> Scope:
        symbol = self._declare(scope, kind, signature)
        return self._remember_use(self._add(units, scope, Step("DECLARE", "", symbol)), symbol.name)

    def _add_units(self, units: list[Step], scope: Scope, number: int) -> Scope:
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
                    scope = self._add(units, scope, Step(kind, name, formula))
                    scope = scope.add_fact(name).remember(formula)
        return scope

    def _add_instance(self, units: list[Step], scope: Scope, name: str, inner: Scope) -> Scope:
        values = {}
        for symbol in inner.context.env.values():
            if isinstance(symbol, Declaration):
                names = self._names(scope) if symbol.kind == "VARIABLE" else []
                depth = self._dice.choice((0, 0, 1))
                value = self._formulas.make_expression(symbol.sort, names, CONSTANT, depth)
                values[symbol.name] = Definition(symbol.name, (), value)
        scope = self._add(units, scope, Step("INSTANCE", name, tuple(values.values())))
        for unit in scope.context.inner:
            if isinstance(unit.body, Definition):
                own, params = unit.body.name, unit.body.params
                self._formulas.signatures[f"{name}!{own}"] = self._formulas.signatures[own]
                values[own] = Definition(own, params, apply_name(f"{name}!{own}", *map(apply_name, params)))
        earlier = (substitute_names(formula, values) for formula in inner.earlier)
        facts = (Fact(f"{name}!{fact.name}") for fact in inner.facts if fact.statement is not None)
        return replace(scope, earlier=(*scope.earlier, *earlier), facts=(*scope.facts, *facts))

    def _add_definition(self, steps: list[Step], scope: Scope, number: str) -> Scope:
        signature = self._dice.pick_weighted(_DEFINITIONS)
        name = self._new_name(scope, signature)

        def make() -> Definition:
            made = self._formulas.make_definition(name, self._names(scope), scope.earlier)
            evaluate(made.body, {**scope.context.env, **dict.fromkeys(made.params, Value(CONSTANT, 0))})
            return made

        definition = retry(make)
        scope = self._add(steps, scope, Step("DEFINE", number, definition))
        if signature != FORMULA:
            return self._remember_use(scope, name)
        unfolded = make_node(self._dice.choice(("=>", "=>", "<=>")), apply_name(name), definition.body)
        return scope.remember(apply_name(name)).remember(unfolded)

    # Proofs

    def _add_assertion(self, steps: list[Step], scope: Scope, head: Step, depth: int) -> Scope:
        """Add a theorem or an ordinary step."""
        statement, needed = self._make_statement(scope, head.name)
        inside = replace(scope, context=scope.context.enter(statement)).remember(statement)
        valid = not inside.context.counterexamples()
        if head.name.endswith(">") and not valid:  # an unnamed step is always used
            raise IllFormed
        if depth and any(not isinstance(element, Declaration) for element in statement.context):
            inside = inside.add_fact(head.name)
        self._has_new_fact = False
        nests = not needed and (statement.context or (not depth and is_small(statement.goal)))
        if nests and self._dice.uses("subproof", (0.7, 0.5, 0.1, 0)[depth]):
            proof: By | tuple[Step, ...] = self._write_steps(inside, depth + 1)
        else:
            proof = self._write_leaf(inside, needed)
        after = self._add(steps, scope, replace(head, body=statement, proof=proof))
        if valid or self._dice.chance(0.3):
            after = after.remember(statement)
        for reference, part in parts_of(head.name, statement):
            self._formulas.signatures[reference] = FORMULA
            self._hidden.discard(reference)
            if not is_small(as_formula(part)) or not self._dice.uses("reference", 0.2):
                self._hidden.add(reference)
            elif isinstance(part, Sequent) or self._dice.chance(0.3):
                after = replace(after, parts=(*after.parts, reference))
        self._has_new_fact = valid
        return after.add_fact(head.name, statement) if valid else after

    def _write_steps(self, scope: Scope, depth: int) -> tuple[Step, ...]:
        steps: list[Step] = []
        for number in range(1, self._dice.choice((3, 5, 8) if depth == 1 else (3, 4)) + 1):
            with suppress(IllFormed):
                scope = self._add_step(steps, scope, f"<{depth}>{number}", depth)
        return (*steps, Step("QED", f"<{depth}>", proof=self._write_leaf(scope)))

    def _add_step(self, steps: list[Step], scope: Scope, name: str, depth: int) -> Scope:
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
        if claimed := scope.context.inside(step):
            claimed.counterexamples()  # raises IllFormed if the quantifier of PICK is one too many
        after = self._add(steps, scope, step).remember(statement)
        assumes = keyword == "PICK" or any(not isinstance(e, Declaration) for e in statement.context)
        return after.add_fact(name) if assumes else after

    def _write_leaf(self, scope: Scope, needed: Sequence[str] = ()) -> By:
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
        definitions = self._pick_definitions(scope, self._dice.choice((0, 0, 0.5, 1, 1)))
        return By(tuple(dict.fromkeys(facts)), definitions)

    def _pick_definitions(self, scope: Scope, share: float) -> tuple[str, ...]:
        defined = (name for name, meaning in scope.context.env.items() if isinstance(meaning, Closure))
        return tuple(name for name in defined if not _is_reference(name) and self._dice.chance(share))


def _is_reference(name: str) -> bool:
    return "!" in name and not name.startswith(("I!", "J!"))
