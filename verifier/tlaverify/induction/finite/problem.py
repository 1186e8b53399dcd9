"""A system with fixed constants, as a value that a worker can receive, and what the evaluator confirms."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from textwrap import shorten
from typing import Final

from tlaverify.encodings.finite.circuit import Circuit
from tlaverify.encodings.finite.elements import pick_element
from tlaverify.encodings.finite.ground import Grounder, Limits, Precision
from tlaverify.encodings.finite.symbolic import Ternary, TooLarge, or_undefined
from tlaverify.kernel.binders import exists, fresh, open_bind
from tlaverify.kernel.mentions import symbols_under
from tlaverify.kernel.rewrite import all_subterms, map_children, subterms
from tlaverify.kernel.sequent import Definitions
from tlaverify.kernel.shapes import is_existential
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import (
    Apply,
    Bound,
    Kind,
    Lambda,
    Num,
    Str,
    Symbol,
    Term,
    builtin,
    conjunction,
    is_builtin,
    is_builtin_of,
    ref,
)
from tlaverify.language.semantics.load import library_modules
from tlaverify.language.semantics.printing import ONE_LINE, show
from tlaverify.language.semantics.readings import name_in_tlc
from tlaverify.models.evaluate.evaluate import Interpretation, truth
from tlaverify.models.evaluate.values import ORDER, Order, Undefined, Value
from tlaverify.models.evaluate.work import OutOfFuel
from tlaverify.models.states.instance import Instance
from tlaverify.models.states.overrides.table import Effect, override_of
from tlaverify.models.states.overrides.warnings import may_differ_from_definition
from tlaverify.models.systems.unfold import unfold_head
from tlaverify.solvers.schedule.options import Options

State = Mapping[Symbol, Value]

TOO_LARGE: Final = (TooLarge, OverflowError, RecursionError, OutOfFuel, MemoryError)
"""The exceptions for a formula that does not fit into a circuit."""

AS_IN_TLC: Final = "CHOOSE, CASE and folds choose as TLC does"

_NODES_PER_MIB: Final = 500
_FORMULAS_PER_MIB: Final = 1_000
"""With its clauses, a gate takes about 700 bytes.  A cached formula takes about 400."""
_WINDOW: Final = (4, 12)
"""Where integers must be listed, they go a little beyond the numbers of the model, within these limits."""


@dataclass(frozen=True)
class FixedSystem:
    """What gives the terms of a system their meaning, and the resources for deciding them.

    constants    their values, also those that the model gives to definitions.
    order        the order in which CHOOSE tries values.
    budget       a factor on the solver's work for each query.
    memory       the MiB that a circuit may take.
    generated    for each variable that the user draws with ``Gen(n)``, the n.
    aliases      a new symbol for each standard operator that the model replaces, as in ``Nat <- Few``.  The
                 encoder and the evaluator would compute the standard one without asking for its definition.
    unknowns     a set for each constant whose value the solver chooses, such that ``assumed`` holds.
    fills_gaps   whether a function has the value ``NO_VALUE`` outside its domain, except in an exact circuit.
    lengths      the bounds on sequences that ``make_state`` has proved from each list of conjuncts.
    """

    variables: tuple[Symbol, ...]
    definitions: Definitions
    constants: Mapping[Symbol, Value]
    order: Order = ORDER
    budget: float = 1.0
    memory: int = 2048
    generated: Mapping[Symbol, int] = field(default_factory=dict)
    aliases: Mapping[Symbol, Symbol] = field(default_factory=dict)
    unknowns: Mapping[Symbol, Term] = field(default_factory=dict)
    assumed: tuple[Term, ...] = ()
    fills_gaps: bool = False
    lengths: dict[tuple[Term, ...], dict[Term, int]] = field(default_factory=dict, init=False, compare=False)

    @classmethod
    def of(
        cls, instance: Instance, terms: Iterable[Term], options: Options, more: Definitions | None = None
    ) -> FixedSystem:
        """The part of an instance that these terms need.  ``more``: definitions that its module lacks."""
        every = {**(more or {}), **instance.system.definitions, **instance.replaced}
        known = {symbol: own for symbol, own in every.items() if symbol not in instance.constants}
        library = library_modules()
        given = (
            s
            for s in (*instance.replaced, *instance.constants)
            if s.kind is Kind.BUILTIN or s.scope in library
        )
        aliases = {s: Symbol(s.name, Kind.DEFINED, s.arity, s.level, "the model") for s in given}
        fixed = cls(instance.system.variables, {}, {}, instance.order, aliases=aliases)
        used = {}
        for symbol in filter(known.__contains__, symbols_under(terms, known)):
            own, name = known[symbol], aliases.get(symbol, symbol)
            is_native = symbol not in instance.replaced and override_of(symbol) is not None
            used[name] = (
                replace(own, symbol=name, body=fixed.rename(own.body)) if aliases and not is_native else own
            )
        constants = {aliases.get(symbol, symbol): value for symbol, value in instance.constants.items()}
        return replace(
            fixed,
            definitions=used,
            constants=constants,
            budget=options.budget,
            memory=options.memory or fixed.memory,
        )

    @classmethod
    def for_guesses(cls, instance: Instance, memory: int) -> FixedSystem:
        """An instance for a search whose answers the prover confirms.  No formula needs ``rename``."""
        system = instance.system
        definitions = {s: own for s, own in system.definitions.items() if s not in instance.constants}
        return cls(system.variables, definitions, instance.constants, instance.order, memory=memory)

    def rename(self, term: Term) -> Term:
        """A formula of the module, with the aliases.  Every formula must pass through here."""
        if not self.aliases:
            return term
        term = map_children(term, self.rename)
        return (
            Apply(self.aliases[term.op], term.args)
            if isinstance(term, Apply) and term.op in self.aliases
            else term
        )

    def make_grounder(self, precision: Precision, limits: Limits) -> Grounder:
        written = [term for definition in self.definitions.values() for term in subterms(definition.body)]
        given = [e for v in self.constants.values() for e in (v if isinstance(v, frozenset) else [v])]
        atoms = [*given, *(term.value for term in written if isinstance(term, Num | Str))]
        least, most = _WINDOW
        top = max([least, *(atom + 1 for atom in atoms if isinstance(atom, int) and atom < most)])
        top = top if limits.numbers is None else limits.numbers.stop  # a step may add one
        circuit = Circuit(self.memory * _NODES_PER_MIB)
        grounder = Grounder(
            circuit, self.definitions, range(-1, top + 1), self.memory * _FORMULAS_PER_MIB, precision
        )
        grounder.constants.update(self.constants)
        grounder.strings = sorted({"other", *(atom for atom in atoms if isinstance(atom, str))})
        grounder.limits, grounder.work.order = limits, self.order
        grounder.fills_gaps = self.fills_gaps and precision is not Precision.EXACT
        return grounder

    def pick_constants(self, grounder: Grounder) -> Ternary:
        """Give the grounder the unknown constants, and return the condition on them.  Raises TooLarge."""
        for constant, members in self.unknowns.items():
            grounder.constants[constant] = pick_element(
                grounder, or_undefined(grounder.value(members, {}, grounder.nowhere))
            )
        return grounder.combine.all_of(grounder.formula(f, {}, grounder.nowhere) for f in self.assumed)

    def interpret(self, state: State, after: State | None, witnesses: tuple[Value, ...]) -> Interpretation:
        """One of the meanings that TLA+ allows: TLC's, in which values of different kinds differ, too."""
        constants = {**self.constants, **{c: state[c] for c in self.unknowns if c in state}}
        meaning = Interpretation(constants, state, after, self.definitions, witnesses=witnesses)
        return replace(meaning, order=self.order, apart=True, first_arm=True, fills_gaps=self.fills_gaps)


def list_tlc_operators(
    terms: Sequence[Term], instance: Instance, definitions: Definitions, is_exact: bool
) -> list[str]:
    """The operators, such as RandomElement, for which a circuit may not compute what TLC does.

    is_exact  whether the circuit allows every order for a fold, and so that of TLC too.
    """
    rows = {s: override_of(s) for s in symbols_under(terms, definitions) if s not in instance.replaced}
    # TLC does not look into the definitions of the operators that it implements.
    visible = {symbol: own for symbol, own in definitions.items() if rows.get(symbol) is None}
    bodies = [visible[symbol].body for symbol in symbols_under(terms, visible) if symbol in visible]
    found = []
    for call in (part for part in all_subterms((*terms, *bodies)) if isinstance(part, Apply)):
        if (row := rows.get(call.op)) is None:
            continue
        has_effect = row.placeholder or row.effect not in (Effect.NONE, Effect.OUTPUT)
        if (
            has_effect
            or may_differ_from_definition(call, ignores_order=is_exact)
            or _may_have_ties(call, visible)
        ):
            found.append(call.op.name)
    return found


def _may_have_ties(call: Apply, definitions: Definitions) -> bool:
    """Whether it is a SortSeq that may rank different elements alike.  Its definition leaves ties open."""
    if name_in_tlc(call.op) != ("TLC", "SortSeq"):
        return False
    if not isinstance(test := call.args[-1], Lambda):
        return True
    body = unfold_head(test.body, definitions)
    return not (is_builtin_of(body, ("<", "<=", ">", ">=")) and {*body.args} == {*map(ref, test.params)})


def show_briefly(term: Term) -> str:
    return shorten(show(term, ONE_LINE), 120)


def describe_unsupported(grounder: Grounder) -> str:
    """Name the first term that the encoder has given up; empty if there is none."""
    return next((f"the encoder cannot compute {show_briefly(term)}" for term in grounder.unsupported), "")


def describe_overflow(error: BaseException, whole: Term, grounder: Grounder) -> str:
    """Name the term that is too large.  ``whole`` was being grounded."""
    if isinstance(error, TooLarge) and error.term is not None and not grounder.is_spent:
        return f"{show_briefly(error.term)} has too many possible values"
    why = "is nested too deeply" if isinstance(error, RecursionError) else "does not fit into --memory"
    return f"the circuit for {show_briefly(whole)} {why}"


def evaluate_claim(claim: Term, meaning: Interpretation) -> bool | Undefined:
    """Let the evaluator confirm what a model of a circuit claims.

    It may run out of steps in nested powersets, so it first tries only the solver's subsets.
    """
    subsets = fresh("subsets")

    def narrow(formula: Term) -> Term:
        """The result implies the formula."""
        head = unfold_head(formula, meaning.definitions)
        if is_builtin_of(head, ("/\\", "\\/")):
            return builtin(head.op.name, *map(narrow, head.args))
        if not is_existential(head):
            return formula
        bounds, body = open_bind(head)
        large = {b.symbol: b.domain for b in bounds if is_builtin(b.domain, "SUBSET")}
        tests = [builtin("\\in", ref(symbol), domain) for symbol, domain in large.items()]
        narrower = (Bound(b.symbol, ref(subsets)) if b.symbol in large else b for b in bounds)
        return exists(narrower, conjunction([*tests, narrow(body)]))

    found = frozenset(witness for witness in meaning.witnesses if isinstance(witness, frozenset))
    if found and truth(narrow(claim), replace(meaning, bound={subsets: found})) is True:
        return True
    return truth(claim, meaning)
