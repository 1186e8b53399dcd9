r"""Restate a conjunct as ``\A x \in S : At(x)``, and an action as ``\E p \in P : With(p)``.

The new predicates have named sets.  They stay folded while a proof instantiates or picks their variables.
"""

import re
from collections.abc import Mapping, Sequence
from functools import partial
from itertools import chain
from typing import Final

from msgspec import Struct

from tlaverify.check.proofs.draft import ByProof, Draft, DraftStep
from tlaverify.induction.graph.cells import INIT, by, join_steps
from tlaverify.induction.graph.graph import Role
from tlaverify.induction.tactics.notation import Notation
from tlaverify.induction.tactics.sets import SetNames
from tlaverify.induction.tactics.variants import list_variant_symbols, read_generated
from tlaverify.kernel.binders import exists, forall, lambda_, open_bind, placeholder
from tlaverify.kernel.rewrite import map_children, substitute
from tlaverify.kernel.shapes import is_existential, is_universal
from tlaverify.kernel.term import Apply, Bound, Symbol, Term, builtin, conjunction, is_builtin, ref
from tlaverify.models.systems.unfold import all_conjuncts


class Form(Struct, frozen=True):
    """The quantifiers around a call.  ``lemma`` relates this to the formula; it is empty for inner ones."""

    bounds: tuple[Bound, ...]
    call: Apply
    lemma: str = ""

    def instantiate(self, values: Mapping[Symbol, Term]) -> Term:
        """What the universal formula says about these values.  The other variables stay bound."""
        formula = substitute(self.call, values)
        for bound in reversed(self.bounds):
            domain = bound.domain and substitute(bound.domain, values)
            if bound.symbol not in values:
                formula = forall([Bound(bound.symbol, domain)], formula)
            elif domain:
                formula = builtin("=>", builtin("\\in", values[bound.symbol], domain), formula)
        return formula


class Forms:
    """The forms of one table's conjuncts and actions."""

    def __init__(self, notation: Notation, names: SetNames) -> None:
        self._notation, self._names = notation, names
        self._rows: Final[dict[str, Form]] = {}
        self._generated: Final[dict[str, Form | None]] = {}
        self._actions: Final[dict[int, list[Form]]] = {}

    def restate_row(self, name: str) -> Form:
        """The lemma says that the conjunct is equivalent to the form, in this state and in the next."""
        if name not in self._rows:
            self._rows[name] = self.restate_generated(name) or self._name_body(name)
        return self._rows[name]

    def _name_body(self, name: str) -> Form:
        original = self._notation.builder.graph.rows[name].formula
        levels, body = [], self._names.hide(original)
        while is_universal(head := self._notation.unfold(body)):
            own, body = open_bind(head)
            levels.append(own)
        bounds = tuple(chain.from_iterable(levels))
        call = self._define(f"{name}At", bounds, body)
        restated: Term = call
        for own in reversed(levels):
            restated = forall(own, restated)
        return Form(
            bounds, call, self._add_equivalence(name, restated, self._by_definitions([original, call], name))
        )

    def _add_equivalence(self, name: str, restated: Term, proof: Draft) -> str:
        same = f"{name} <=> {self._notation.print(restated)}"
        if self._notation.builder.graph.rows[name].role is Role.STEP_GOAL:  # it cannot be primed
            return self._notation.add_lemma(f"{name}Form", same, proof)
        in_both = join_steps([DraftStep("1", same, proof)], (), ["PTL"])
        return self._notation.add_lemma(f"{name}Form", f"/\\ {same}\n/\\ ({same})'", in_both)

    def restate_generated(self, name: str) -> Form | None:
        r"""For a conjunct with ``\E A \in SUBSET U : v = F(A)``, a proved form that only bounds v."""
        if name not in self._generated:
            form = self._bound_generated(name)
            self._generated[name] = form if form and self._notation.is_proved(form.lemma) else None
        return self._generated[name]

    def _bound_generated(self, name: str) -> Form | None:
        notation, original = self._notation, self._notation.builder.graph.rows[name].formula
        parts = {
            p: read_generated(notation.unfold(p), notation)
            for p in all_conjuncts(original, notation.system.own)
        }
        if not any(parts.values()):
            return None
        bounds = (own.state_bounds(notation) if own else [part] for part, own in parts.items())
        call = self._define(f"{name}Bounds", (), conjunction([*chain.from_iterable(bounds)]))
        claims = [(f"{name} => {call.op.name}", self._by_definitions([original, call], name))]
        restated = []
        for part, generated in parts.items():
            if generated is None:
                restated.append(part)
                continue
            equation = self._define(
                "Generates", generated.sets, builtin("=", generated.variable, generated.value)
            )
            restated.append(exists(generated.sets, equation))
            witnesses = tuple(
                self._define("Generator", (), own) for own in generated.guess_witnesses(notation)
            )
            inside = map(partial(builtin, "\\subseteq"), witnesses, generated.universes)
            claim = builtin("=>", call, conjunction([*inside, Apply(equation.op, witnesses)]))
            claims.append((notation.print(claim), self._by_definitions([claim])))
            claims.append((notation.print(builtin("=>", call, restated[-1])), by(f"<2>{len(claims)}")))
        same = f"{name} <=> {notation.print(conjunction(restated))}"
        claims.append((same, self._by_definitions([original, *restated], name)))
        steps = (DraftStep(str(number), *claim) for number, claim in enumerate(claims, 1))
        return Form((), call, self._add_equivalence(name, call, join_steps(steps, [call.op.name], level=2)))

    def restate_action(self, column: int) -> list[Form]:
        """The forms to pick one after the other.  The first has no variables, and follows from the action."""
        if column not in self._actions:
            notation, system = self._notation, self._notation.system
            action = system.actions[column - 1] if column != INIT else None
            name, original = (action.name, action.closed) if action else ("Init", system.init)
            inner: list[Form] = []
            body = self._name_existentials(f"{name}With", self._names.hide(original), (), inner, set())
            call = self._define(f"{name}Step", (), body)
            statement = f"{notation.builder.scope.print_operand(original)} <=> {notation.print(call)}"
            lemma = notation.add_lemma(f"{name}Form", statement, self._by_definitions([original, call]))
            self._actions[column] = [Form((), call, lemma), *reversed(inner)]
        return self._actions[column]

    def _name_existentials(
        self, name: str, term: Term, outer: Sequence[Bound], found: list[Form], taken: set[str]
    ) -> Term:
        head = self._notation.unfold(term)
        if is_builtin(head, "/\\"):
            named = map_children(head, lambda part: self._name_existentials(name, part, outer, found, taken))
            return term if named == head else named
        if not is_existential(head):
            return term
        bounds, body = open_bind(head, partial(self.make_constant, taken))
        scope = (*outer, *bounds)
        call = self._define(name, scope, self._name_existentials(name, body, scope, found, taken))
        found.append(Form(bounds, call))
        own, _ = open_bind(head)
        renaming = {old.symbol: ref(new.symbol) for old, new in zip(bounds, own, strict=True)}
        return exists(own, substitute(call, renaming))

    def make_constant(self, taken: set[str], variable: Symbol) -> Symbol:
        """A name such as ``p0``.  The printer never gives that ending to a bound variable."""
        name = self._notation.pick_name(re.sub(r"\W.*", "", variable.name) + "0", taken)
        taken.add(name)
        return placeholder(name)

    def _define(self, name: str, bounds: Sequence[Bound], body: Term) -> Apply:
        variables = [bound.symbol for bound in bounds]
        arguments = tuple(map(ref, variables))
        return Apply(self._notation.define(name, lambda_(variables, body), arguments), arguments)

    def _by_definitions(self, terms: Sequence[Term], name: str = "") -> ByProof:
        folded = list_variant_symbols(self._notation)
        return by(unfold=(name, *self._notation.list_definitions(terms, folded)))
