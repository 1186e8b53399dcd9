"""The meaning of proof steps: what each one claims, and what it adds to the context of later steps.

The context has only assumptions, never earlier steps.  A step that follows from proved steps must hold in
every interpretation that satisfies the assumptions around it.
"""

from collections.abc import Iterator
from dataclasses import dataclass, field

from random_proofs.semantics import (
    ALL,
    INSTANCE,
    LEVELS,
    Closure,
    Env,
    IllFormed,
    Meaning,
    Substituted,
    always,
    evaluate,
)
from random_proofs.trees import Declaration, Definition, Node, Sequent, Step, make_node
from tlaverify.kernel.structs import replace


@dataclass(frozen=True)
class Context:
    """A point of a module or of a proof.

    assumed  the interpretations that satisfy all assumptions.
    goal     what QED claims.
    inner    the units of the nested module.
    """

    env: Env = field(default_factory=dict)
    assumed: int = ALL
    goal: Closure | None = None
    inner: tuple[Step, ...] = ()

    def bind(self, name: str, meaning: Meaning) -> Context:
        if name in self.env:
            raise IllFormed
        return replace(self, env={**self.env, name: meaning})

    def assume(self, formula: Node, boxed: bool = False) -> Context:
        bits = evaluate(formula, self.env).bits
        return replace(self, assumed=self.assumed & (always(bits) if boxed else bits))

    def enter(self, sequent: Sequent) -> Context:
        """The context for a proof of the sequent.

        ``[]ASSUME`` keeps the outer assumptions.  That is its weakest reading, so it causes no false alarm.
        """
        context = self
        for element in sequent.context:
            if isinstance(element, Declaration):
                context = context.bind(element.name, element)
            else:
                context = context.assume(as_formula(element), sequent.boxed)
        return replace(context, goal=Closure((), sequent.goal, context.env))

    def counterexamples(self) -> int:
        """The interpretations that satisfy the assumptions and falsify the goal."""
        assert self.goal is not None
        return self.assumed & ~evaluate(self.goal.body, self.goal.env).bits

    def inside(self, step: Step) -> Context | None:
        """The context whose goal is what the step claims; None if it claims nothing.

        SUFFICES claims that one sequent follows from the validity of another.  Sampling cannot refute that,
        so it is judged as a part of the enclosing step.
        """
        match step.keyword, step.body:
            case "" | "THEOREM", Sequent() as statement:
                return self.enter(statement)
            case "CASE", Node() as condition:
                return self.assume(condition)
            case "PICK", Sequent() as picked:
                return self.enter(Sequent((), _quantify("\\E", picked.context[0], picked.goal)))
            case "QED", _:
                return self
        return None

    def after(self, step: Step) -> Context:
        """The context for the steps or units that follow."""
        match step.keyword, step.body:
            case "" | "THEOREM", Sequent() as statement:
                return self._name_parts(step.name, statement)
            case "SUFFICES", Sequent() as statement:
                return self.enter(statement)
            case "PICK", Sequent() as picked:
                return replace(self.enter(picked).assume(picked.goal), goal=self.goal)
            case "ASSUME", Node() as formula:
                return self.assume(formula)
            case "DECLARE", Declaration() as symbol:
                return self.bind(symbol.name, symbol)
            case "DEFINE", Definition(name, params, body):
                return self.bind(name, Closure(params, body, self.env))
            case "INSTANCE", tuple() as values:
                return self._instantiate(step.name, values)
            case "MODULE", _ if isinstance(step.proof, tuple):
                return replace(self, inner=step.proof)
        return self

    def _name_parts(self, name: str, statement: Sequent) -> Context:
        inner = self.enter(statement).env
        named = {
            reference: Closure((), part, inner)
            for reference, part in parts_of(name, statement)
            if isinstance(part, Node)
        }
        return replace(self, env={**self.env, **named})

    def _instantiate(self, name: str, values: tuple[Definition, ...]) -> Context:
        given = {value.name: Closure((), value.body, self.env) for value in values}
        env: dict[str, Meaning] = {INSTANCE: name}
        context = self
        for unit in self.inner:
            if isinstance(unit.body, Declaration):
                value = given.get(unit.body.name)
                if value is None or evaluate(value.body, self.env).level > LEVELS[unit.body.kind]:
                    raise IllFormed
                env[unit.body.name] = Substituted(value, name) if unit.body.kind == "VARIABLE" else value
            elif isinstance(unit.body, Definition):
                env[unit.body.name] = Closure(unit.body.params, unit.body.body, dict(env))
                context = context.bind(f"{name}!{unit.body.name}", env[unit.body.name])
        return context


def parts_of(name: str, statement: Sequent) -> Iterator[tuple[str, Node | Sequent]]:
    """The references to a statement and to its parts: ``T!:``, ``<1>2!lab`` and ``<1>2!1``."""
    if name.endswith(">"):
        return
    if not name.startswith("<"):
        yield f"{name}!:", statement if statement.context else statement.goal
    declared = False
    for number, part in enumerate((*statement.context, statement.goal) if statement.context else (), 1):
        if isinstance(part, Declaration):
            declared = True
        elif isinstance(part, Node) and part.op == "label":
            yield f"{name}!{part.name}", part.args[0]
        elif not declared:
            yield f"{name}!{number}", part


def as_formula(statement: Node | Sequent) -> Node:
    """A sequent that declares only constants, as a formula."""
    if isinstance(statement, Node):
        return statement
    formula = statement.goal
    for element in reversed(statement.context):
        if isinstance(element, Declaration):
            formula = _quantify("\\A", element, formula)
        else:
            formula = make_node("=>", as_formula(element), formula)
    return formula


def _quantify(quantifier: str, symbol: Declaration | Node | Sequent, body: Node) -> Node:
    assert isinstance(symbol, Declaration)
    return Node(f"{quantifier} in" if symbol.bounded else quantifier, (body,), symbol.name)
