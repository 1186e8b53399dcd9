"""Convert an obligation to first-order terms, the input of the encodings."""

from collections.abc import Iterator, Mapping
from typing import Final

from msgspec import Struct

from tlaverify.kernel import rules
from tlaverify.kernel.binders import forall, free_variables, fresh
from tlaverify.kernel.instantiation import NotInstantiable, instantiate_schema
from tlaverify.kernel.levels import Levels
from tlaverify.kernel.lint import check_first_order
from tlaverify.kernel.rigidity import is_rigid
from tlaverify.kernel.sequent import New, Obligation, Sequent
from tlaverify.kernel.term import Bound, Kind, Level, Symbol, Term, builtin, is_builtin, ref
from tlaverify.kernel.work import at_most
from tlaverify.obligations.distributed import Distributor
from tlaverify.obligations.formula import Schema, as_formula, has_schema, matrix
from tlaverify.obligations.one_point import eliminate_all
from tlaverify.obligations.opaque import Opaque
from tlaverify.obligations.prime import distribute_prime
from tlaverify.obligations.recursion import Specialiser, Unfolding, recursive_facts
from tlaverify.obligations.replace import terms_of
from tlaverify.obligations.schema import propose_values

MAX_STEPS: Final = 4_000_000
"""The largest number of steps for preparing an obligation, and again for making its sequents."""
_MAX_INSTANCES: Final = 8
"""The largest number of instances of one schema."""


class Wording(Struct, frozen=True):
    """How the terms of an obligation write defined operators.  A law must write them in the same way.

    visible    the definitions that are expanded.
    forms      the symbols for calls with operator arguments (``Specialiser.list_uninterpreted``).
    operators  the names of the operators that these two have removed from the terms.
    """

    visible: frozenset[Symbol] = frozenset()
    forms: Mapping[Term, Symbol] = {}
    operators: frozenset[str] = frozenset()


class Prepared(Struct, frozen=True):
    """The hypotheses and the goal as first-order terms; ``names[i]`` is the citation name of hypothesis i.

    Operators of actions and temporal logic no longer occur, except ``'`` on a VARIABLE.  Neither do Lambda
    and Let. Symbols are CONSTANT, VARIABLE or BOUND.  OPAQUE symbols, and DEFINED ones that are not visible,
    are uninterpreted functions; an OPAQUE symbol with the scope ``opaque.BOOLEAN`` is a formula.

    recursive  the consequences of recursive definitions, to be instantiated for single terms; the hypotheses
               contain them as universal formulas.
    """

    hypotheses: tuple[Term, ...]
    goal: Term
    names: tuple[str, ...]
    recursive: tuple[Unfolding, ...] = ()
    notation: Wording = Wording()


def prepare(obligation: Obligation) -> Prepared:
    """Expand visible definitions, distribute primes, and hide non-first-order terms in opaque symbols.

    The result is valid only if the obligation is.  Facts that declare operators are replaced by instances,
    and facts that have no first-order form are left out.  The consequences of recursive definitions are
    added.

    Raises DiagnosticError for a prime within a prime, and OutOfWork if there are too many steps.
    """
    with at_most(MAX_STEPS, "convert it to first order; cite fewer facts and definitions, or state a lemma"):
        return _Preparation(obligation).run()


class _Preparation:
    def __init__(self, obligation: Obligation) -> None:
        self._obligation = obligation
        self._definitions = obligation.definitions
        self._expands_enabled = not obligation.backends.isdisjoint(("expandenabled", "enabledaxioms"))
        self._distributor = Distributor(
            obligation.definitions,
            obligation.visible,
            enabled=self._expands_enabled,
            composition="expandcdot" in obligation.backends,
        )
        self._opaque = Opaque(obligation.definitions)
        self._specialiser = Specialiser(obligation.definitions)

    def term(self, term: Term) -> Term:
        """The first-order form of one term."""
        out = self._distributor.distribute(term)
        if not self._distributor.first_order(out):
            out = self._specialiser.specialise(out)
            if not self._distributor.first_order(out):
                out = self._opaque.hide(out)
        # after ENABLED is expanded, it is compared with facts that have quantifiers for the next values
        return eliminate_all(out) if self._expands_enabled else out

    def run(self) -> Prepared:
        """See ``prepare``."""
        goal = self.term(self._obligation.goal)
        named: list[tuple[Term, str]] = []
        schemas: list[tuple[Schema, str]] = []
        seen: set[Term | Sequent] = set()
        for hypothesis in self._obligation.hypotheses:
            statement = hypothesis.statement
            if statement in seen:  # facts can differ only in when they hold, which does not matter here
                continue
            seen.add(statement)
            formula: Term | None
            if not isinstance(statement, Sequent):
                formula = self.term(statement)
            elif has_schema(statement):
                schema = matrix(statement, self._distributor.distribute, self._opaque.hidden_in)
                if schema is not None and _is_constant(schema):
                    schemas.append((schema, hypothesis.name))
                continue
            else:
                formula = as_formula(statement, self.term, self._opaque.hidden_in)
            if formula is not None and not is_builtin(formula, "TRUE"):
                named.append((formula, hypothesis.name))
        for schema, name in schemas:
            named += ((formula, name) for formula in self._instances(schema))
        every = (*(term for term, _ in named), goal)
        recursive = recursive_facts(
            every, self._definitions, self._distributor, self._opaque, self._specialiser
        )
        named += ((r.always, r.name) for r in recursive if not r.why_no_axioms)
        terms, names = tuple(term for term, _ in named), tuple(name for _, name in named)
        check_first_order((*terms, goal, *(axiom.statement for r in recursive for axiom in r.axioms)))
        visible, forms = self._obligation.visible, self._specialiser.list_uninterpreted()
        operators = frozenset(symbol.name.partition("$")[0] for symbol in (*visible, *forms.values()))
        return Prepared(terms, goal, names, recursive, Wording(visible, forms, operators))

    def _instances(self, schema: Schema) -> Iterator[Term]:
        """First-order instances of a schema of constant level."""
        seen: set[object] = set()
        for values in propose_values(schema, self._obligation, self._distributor.distribute):
            formula = self._instance(schema, values)
            if formula is not None and formula not in seen:
                seen.add(formula)
                yield formula
            if len(seen) == _MAX_INSTANCES:
                return

    def _instance(self, schema: Schema, values: Mapping[Symbol, Term]) -> Term | None:
        """The instance for these values, for all values of their free variables; None if the rule refuses it.

        An operator can read its arguments in another state, so it needs rigid ones.  Therefore a value that
        can change is first represented by a rigid variable, and replaces it once the formula is first-order.
        """
        around = free_variables(builtin("<<>>", *values.values()))
        if not values.keys() >= set(schema.operators) or not all(v.rigid and not v.arity for v in around):
            return None
        later = {s: fresh(s.name) for s, value in values.items() if not s.arity and not is_rigid(value)}
        first = {**values, **{symbol: ref(variable) for symbol, variable in later.items()}}
        try:
            instance = instantiate_schema(Sequent(schema.elements, schema.goal), first, self._definitions)
        except NotInstantiable:
            return None
        late_values = [self._prepare_instance(values[symbol]) for symbol in later]
        formula = as_formula(instance, self._prepare_instance, self._opaque.hidden_in)
        if formula is None:
            return None
        general = rules.assume(forall((Bound(v, None) for v in (*around, *later.values())), formula))
        formula = rules.instantiate(general, [*map(ref, around), *late_values]).term
        return forall((Bound(v, None) for v in around if v in formula.free), formula)

    def _prepare_instance(self, term: Term) -> Term:
        """The first-order form of an instance: the substitution may have put a rigid term under a prime."""
        return self._opaque.hide(self._specialiser.specialise(distribute_prime(term, self._definitions)))


def _is_constant(schema: Schema) -> bool:
    """Whether the schema is about values only.

    Otherwise its NEW symbols can stand for more than values, and ``matrix`` must not quantify over them.
    """
    levels = Levels()
    declared = (e.symbol for e in schema.elements if isinstance(e, New))
    terms = terms_of((Sequent(schema.elements, schema.goal),))
    if any(symbol.kind is not Kind.CONSTANT for symbol in declared):
        return False
    return all(levels.of(term) is Level.CONSTANT for term in terms)
