"""Random statements: ASSUME/PROVE sequents, valid goals, near misses and instances of schemas."""

from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from functools import cached_property, reduce
from itertools import count
from typing import Final

from random_proofs.contexts import Context, as_formula
from random_proofs.dice import Dice
from random_proofs.formulas import FORMULA, VALUE, Formulas, Signature
from random_proofs.semantics import ACTION, ALL, CONSTANT, STATE, TEMPORAL, IllFormed, always, evaluate, shift
from random_proofs.trees import Declaration, Node, Sequent, make_node, substitute_names
from tlaverify.kernel.structs import replace

_DECLARATIONS: Final = {
    ("CONSTANT", VALUE): 6,
    ("CONSTANT", FORMULA): 1,
    ("CONSTANT", Signature("f", "v")): 3,
    ("CONSTANT", Signature("v", "v")): 2,
    ("CONSTANT", Signature("f", "vv")): 1,
    ("VARIABLE", VALUE): 1,
    ("STATE", VALUE): 0.5,
    ("STATE", FORMULA): 1,
    ("STATE", Signature("f", "v")): 0.5,
    ("ACTION", FORMULA): 1,
    ("TEMPORAL", FORMULA): 1,
}
_LEVELS: Final = {CONSTANT: 1, STATE: 2, ACTION: 1, TEMPORAL: 2}
_MAX_DISJUNCTS: Final = 8
_MAX_SIZE: Final = 16
"""The largest number of nodes in a formula that is used again."""


@dataclass(frozen=True)
class Fact:
    """A name that BY may cite.  ``statement`` is None for the assumptions of an enclosing step."""

    name: str
    statement: Sequent | None = None


@dataclass(frozen=True)
class Scope:
    """What the generator knows at a point.

    earlier  the formulas that were stated before, for variations.
    facts    the assumptions, and the steps and theorems that seem to be valid.
    parts    references to statements and their parts.  Citing one creates an obligation.
    """

    context: Context = field(default_factory=Context)
    earlier: tuple[Node, ...] = ()
    facts: tuple[Fact, ...] = ()
    parts: tuple[str, ...] = ()

    def remember(self, statement: Declaration | Node | Sequent) -> Scope:
        new = dict.fromkeys(formula for formula in _formulas(statement) if is_small(formula))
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

    def add_fact(self, name: str, statement: Sequent | None = None) -> Scope:
        return self if name.endswith(">") else replace(self, facts=(*self.facts, Fact(name, statement)))


def _formulas(element: Declaration | Node | Sequent) -> Iterator[Node]:
    if isinstance(element, Node):
        yield element.args[0] if element.op == "label" else element
    elif isinstance(element, Sequent):
        for part in (*element.context, element.goal):
            yield from _formulas(part)


def is_small(formula: Node) -> bool:
    return sum(1 for _ in formula.walk()) <= _MAX_SIZE


def retry[T](make: Callable[[], T], tries: int = 30) -> T:
    """The first well-formed result.  Raises IllFormed if there is none."""
    for _ in range(tries - 1):
        with suppress(IllFormed):
            return make()
    return make()


class Statements:
    """Generates the statements of one module.  A method raises IllFormed if it finds none."""

    def __init__(self, dice: Dice) -> None:
        self._dice, self._formulas = dice, Formulas(dice)
        self._numbers = count(1)
        self._has_new_fact = False
        self._hidden: set[str] = set()  # references that formulas do not use

    def _names(self, scope: Scope) -> list[str]:
        return [name for name in scope.context.env if name not in self._hidden]

    def _new_name(self, scope: Scope, signature: Signature) -> str:
        name = self._formulas.pick_new_name(signature, scope.context.env)
        if name is None:
            raise IllFormed
        return name

    def _declare(self, scope: Scope, kind: str, signature: Signature, bounded: bool = False) -> Declaration:
        name = self._new_name(scope, signature)
        return Declaration(name, kind, signature.sort, len(signature.params), next(self._numbers), bounded)

    def _remember_use(self, scope: Scope, name: str) -> Scope:
        return scope.remember(self._formulas.make_use(name, self._names(scope)))

    def _make_formula(self, scope: Scope, level: int) -> tuple[Node, int]:
        """A well-formed formula of at most this level, and where it holds."""

        def make() -> tuple[Node, int]:
            preferred = min(level, self._dice.pick_weighted(_LEVELS))
            earlier = scope.known if scope.known and self._dice.chance(0.5) else scope.earlier
            formula = self._formulas.make_formula(self._names(scope), earlier, preferred)
            value = evaluate(formula, scope.context.env)
            if value.level > level or not is_small(formula):
                raise IllFormed
            return formula, value.bits

        return retry(make)

    def _make_assumption(self, scope: Scope, level: int) -> Node:
        """A formula that is neither valid nor contradictory here."""
        for _ in range(10):
            formula, bits = self._make_formula(scope, level)
            if bits != ALL and always(bits) & scope.context.assumed:
                return formula
        raise IllFormed

    def _make_goal(self, scope: Scope, valid: bool, own: Sequence[Node]) -> Node:
        """A consequence of the assumptions that is not in ``own`` if ``valid``, or else a near miss."""
        stated = [fact.statement.goal for fact in scope.facts if fact.statement and self._dice.chance(0.7)]
        unstated = [formula for formula in scope.known if formula not in own and formula not in stated]
        if valid and unstated and self._dice.uses("restate", 0.4):
            return self._dice.pick_recent(unstated)
        for _ in range(12 if valid else 0):
            formula, bits = self._make_formula(scope, TEMPORAL)
            # A tautology is of use mainly as a schema, or if it tells something about a definition.
            useless = bits == ALL and self._formulas.is_plain(formula) and self._dice.chance(0.9)
            if not (scope.context.assumed & ~bits or useless or formula in own or formula in stated):
                return formula
        return self._make_near_miss(scope)

    def _make_near_miss(self, scope: Scope) -> Node:
        """A disjunction of variations of known formulas, all of which are false in one interpretation.

        The prover needs to get only one of them wrong, so this tests more than a single formula does.
        """
        dice, assumed = self._dice, scope.context.assumed
        if dice.chance(0.15) or not assumed:
            return self._make_formula(scope, TEMPORAL)[0]
        # The most telling interpretations are those in which the assumptions do not last.
        among = assumed & ~shift(assumed) or assumed
        start = dice.randrange(among.bit_length())
        later = among >> start
        chosen = (later & -later) << start
        sources = [dice.pick_recent(pool) for pool in (scope.known[-1:], scope.known, scope.earlier) if pool]
        candidates = [v for source in dict.fromkeys(sources) for v in self._formulas.make_variations(source)]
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

    def _make_sequent(self, scope: Scope, name: str, valid: bool, nested: bool = False) -> Sequent:
        """name: that of the step; only a named step may have labels."""
        elements: list[Declaration | Node | Sequent] = []
        boxed = not nested and self._dice.uses("[]ASSUME", 0.15)

        def add(element: Declaration | Node | Sequent) -> Scope:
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

    def _instantiate_schema(self, scope: Scope, schema: Sequent) -> Sequent:
        """An earlier statement with random expressions of any level for its NEW symbols."""
        values = {
            symbol.name: self._formulas.make_definition(symbol.name, self._names(scope), scope.earlier)
            for symbol in schema.context
            if isinstance(symbol, Declaration)
        }
        assumptions = (as_formula(e) for e in schema.context if not isinstance(e, Declaration))
        context = tuple(substitute_names(formula, values) for formula in assumptions)
        instance = Sequent(context, substitute_names(schema.goal, values))
        scope.context.enter(instance).counterexamples()
        return instance

    def _make_statement(self, scope: Scope, name: str) -> tuple[Sequent, tuple[str, ...]]:
        """A statement, and the schema that it is an instance of, if any."""
        schemas = [
            (fact.name, fact.statement)
            for fact in scope.facts
            if fact.statement and any(isinstance(element, Declaration) for element in fact.statement.context)
        ]
        if schemas and self._dice.uses("schema", 0.2):
            cited, schema = self._dice.pick_recent(schemas)
            instances = [retry(lambda: self._instantiate_schema(scope, schema)) for _ in range(4)]
            return max(instances, key=lambda s: bool(scope.context.enter(s).counterexamples())), (cited,)
        # A new fact is usually followed by a test of its consequences.
        if self._has_new_fact and self._dice.chance(0.6):
            return Sequent((), self._make_near_miss(scope)), ()
        valid = self._dice.chance(0.8)
        if self._dice.uses("plain formula", 0.4):
            return Sequent((), self._make_goal(scope, valid, ())), ()
        return self._make_sequent(scope, name, valid), ()
