"""A theorem for each use of ``SelectSeq``. Steps cite these and leave its recursive definition folded."""

from collections.abc import Callable, Container, Iterable, Iterator
from contextlib import suppress
from typing import Final

from tlaverify.check.proofs.draft import ByProof
from tlaverify.check.proofs.module import ModuleUnit
from tlaverify.induction.graph.facts.laws import read_laws
from tlaverify.induction.graph.outline import write_instance
from tlaverify.induction.problem.fresh_names import pick_unused_name
from tlaverify.kernel.binders import abstract_subterms
from tlaverify.kernel.mentions import reached, symbols_in
from tlaverify.kernel.operators import OPERATOR_LEVEL
from tlaverify.kernel.rewrite import beta, canonical, children, subterms
from tlaverify.kernel.term import Apply, Kind, Lambda, Level, Symbol, Term, free_name, ref
from tlaverify.kernel.work import OutOfWork
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.obligations.expand import Expander
from tlaverify.obligations.recursion.specialise import is_value

SELECT_SEQ: Final = "Sequences", "SelectSeq"
"""The module and the name of the operator."""

_STATEMENT: Final = r"""ASSUME {variables}, {s} \in Seq({{{s}[{k}] : {k} \in DOMAIN {s}}})
PROVE
  LET {r} == SelectSeq({s}, {test})
      {at} == {indices}({s}, {test})
  IN  /\ {r} \in Seq({{{r}[{k}] : {k} \in DOMAIN {r}}})
      /\ Len({r}) <= Len({s})
      /\ \A {i} \in 1 .. Len({r}) : {at}[{i}] \in {i} .. Len({s}) /\ {r}[{i}] = {s}[{at}[{i}]] /\ ({kept})
      /\ Len({r}) > 0 => {at}[1] \in 1 .. Len({s}) /\ {r}[1] = {s}[{at}[1]]
      /\ Len({r}) > 1 => {at}[2] \in ({at}[1] + 1) .. Len({s}) /\ {r}[2] = {s}[{at}[2]]
      /\ \A {i}, {k} \in 1 .. Len({r}) : {i} < {k} => {at}[{i}] < {at}[{k}]
      /\ \A {k} \in 1 .. Len({s}) :
           ({passes}) => \E {i} \in 1 .. Len({r}) : {at}[{i}] = {k} /\ {r}[{i}] = {s}[{k}]"""
"""The first two positions are spelled out, because a claim about the length alone mentions no element."""


def write_selection_units(
    system: TransitionSystem, formulas: Iterable[Term], taken: Container[str], write: Callable[[Term], str]
) -> tuple[list[ModuleUnit], list[ModuleUnit]]:
    """The general theorem, which the standard library lacks, and one for each test in the formulas.

    taken  the names that the module has.
    write  prints a term in one line.
    """
    operators = {canonical(found): found for found in _find_selections(system, formulas)}
    if not operators:
        return [], []
    laws, rules = read_laws("Selections"), pick_unused_name("InductionRules", taken)
    names = {name: pick_unused_name(name, taken) for name in laws.units} | laws.cite_through(rules)
    general = [write_instance(rules, "NaturalsInduction")]
    general += (laws.copy_unit(name, names, taken) for name in laws.units)
    proof = ByProof((names["SelectSeqPositions"],), (names["SelectionMap"],))
    statements = _state_theorems(operators.values(), names["SelectedIndices"], taken, write)
    own = [
        ModuleUnit("THEOREM", pick_unused_name(f"Selection{i}", taken), s, proof)
        for i, s in enumerate(statements, 1)
    ]
    return general, own


def _state_theorems(
    operators: Iterable[Lambda], indices: str, taken: Container[str], write: Callable[[Term], str]
) -> Iterator[str]:
    """Yield a statement for each test, for all sequences and parameters."""
    for operator in operators:
        names = {n: pick_unused_name(n, taken) for n in ("s", "r", "at", "i", "k")}
        values = [free_name(f"v{n}", taken.__contains__, "_") for n in range(1, len(operator.params))]
        call = beta(operator, tuple(map(_make_placeholder, (names["s"], *values))))
        _, test = children(call)
        assert isinstance(test, Lambda)
        kept, passes = (
            write(beta(test, (_make_placeholder(f"{names[sequence]}[{names[index]}]"),)))
            for sequence, index in ("ri", "sk")
        )
        variables = ", ".join(f"NEW {name}" for name in (names["s"], *values))
        yield _STATEMENT.format(
            variables=variables, indices=indices, test=write(test), kept=kept, passes=passes, **names
        )


def _find_selections(system: TransitionSystem, formulas: Iterable[Term]) -> Iterator[Lambda]:
    """Each call as an operator of its sequence, and of the values that its test uses."""
    for whole in reached(formulas, system.definitions):
        for call in _list_calls(whole, system):
            own = frozenset(s for s in symbols_in(call, system.definitions) if s in system.own)
            expanded = Expander(system.definitions, own).expand(call)
            operator, _ = abstract_subterms(expanded, is_value, shared=False)
            if not operator.free and all(_is_statable(s, system) for s in symbols_in(operator)):
                yield operator


def _list_calls(whole: Term, system: TransitionSystem) -> list[Term]:
    """The calls with their tests, which a LET may define, or a helper may get as an argument."""
    used = symbols_in(whole, system.definitions)
    if not any(map(_is_selection, used)):
        return []
    helpers = (s for s in used if s in system.own and any(p.arity for p in system.own[s].params))
    with suppress(OutOfWork):
        whole = Expander(system.definitions, frozenset(helpers)).expand(whole)
    return [term for term in subterms(whole) if isinstance(term, Apply) and _is_selection(term.op)]


def _is_selection(symbol: Symbol) -> bool:
    return (symbol.scope, symbol.name) == SELECT_SEQ


def _is_statable(symbol: Symbol, system: TransitionSystem) -> bool:
    """Whether a theorem about constants can mention the symbol."""
    named = _is_selection(symbol) or system.module.scope.lookup(symbol.name) is not None
    return (
        symbol.level is Level.CONSTANT
        and symbol.name not in OPERATOR_LEVEL
        and (symbol.kind is not Kind.DEFINED or named)
    )


def _make_placeholder(text: str) -> Term:
    return ref(Symbol(text, Kind.CONSTANT, scope="draft"))
