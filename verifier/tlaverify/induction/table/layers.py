"""Find the invariants that the module has proved already.  A table builds on them.

The conjuncts of such a *layer* are rows without cells: each cell assumes them before its step.
The final theorem cites the layer's theorem, so the certificate checks that nothing rests on an open one.
"""

from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from typing import Final

from msgspec import Struct

from tlaverify.check.proofs.draft import ByProof
from tlaverify.check.proofs.module import ModuleUnit, ProofModule
from tlaverify.check.proofs.rename import words_in
from tlaverify.check.session.certificate import audit_citations
from tlaverify.induction.graph.graph import read_exported_names
from tlaverify.induction.graph.trials import CellTrials, list_obligations
from tlaverify.induction.problem.fresh_names import pick_unused_name
from tlaverify.induction.table.conjuncts import split_candidate
from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.kernel.mentions import symbols_in
from tlaverify.kernel.reachable import reachable
from tlaverify.kernel.term import Apply, Level, Symbol, Term, conjunction, is_builtin
from tlaverify.language.semantics.levels import level_of
from tlaverify.language.semantics.printing import called
from tlaverify.language.semantics.program import ModuleInfo, TheoremUnit
from tlaverify.models.modelcheck.machine_closure import looks_machine_closed
from tlaverify.models.states.instance import Instance
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.models.systems.unfold import all_conjuncts

_MAY_EXCLUDE_STATES: Final = (
    "only about the behaviours that satisfy the liveness conditions of the specification"
)
_HAS_LOCAL_NAMES: Final = "about definitions that another module cannot name"


class InvariantLayer(Struct, frozen=True):
    """The theorem ``Spec => []formula``.  ``opening`` has the temporal definitions in its premise."""

    theorem: str
    formula: Term
    opening: tuple[Symbol, ...]


def find_layers(
    system: TransitionSystem, given: Sequence[tuple[str, Term]], trials: CellTrials, unproved: dict[str, str]
) -> tuple[InvariantLayer, ...]:
    """The proved layers below the candidate.  Raises KeyboardInterrupt.

    unproved  the theorems that must not be used, with their states.  It gets those that turn out unproved.
    """
    layers: list[InvariantLayer] = []
    for layer, obstacle in _list_stated(system):
        if layer.theorem not in unproved and _lie_below([*layers, layer], given, system):
            if state := obstacle or _audit(layer.theorem, system.module, trials):
                unproved[layer.theorem] = state
            else:
                layers.append(layer)
    return tuple(layers)


def _list_stated(system: TransitionSystem) -> Iterator[tuple[InvariantLayer, str]]:
    """The named theorems with a proof, whose premises are part of the specification.

    Each comes with the reason why it cannot be a layer, or else with an empty text.
    """
    theorems = _list_theorems(system.module)
    if not theorems:
        return
    known = set(all_conjuncts(system.specification, system.own))
    is_closed = looks_machine_closed(Instance(system, {}))
    doubtful = set() if is_closed else set(all_conjuncts(conjunction(system.fairness), system.own))
    names = read_exported_names(system)
    for name, (_, unit) in theorems.items():
        if unit.node.proof is None or name not in system.module.exports:
            continue
        with suppress(DiagnosticError):
            claim = unit.statement
            if not (isinstance(claim, Term) and is_builtin(claim, "=>") and is_builtin(claim.args[1], "[]")):
                continue
            premise = claim.args[0]
            formula = claim.args[1].args[0]
            opening = tuple(s for s in symbols_in(premise, system.own) if s.level is Level.TEMPORAL)
            used = (*opening, *symbols_in(premise), *symbols_in(formula, system.own))
            is_citable = all(called(symbol, names) for symbol in used if symbol in system.own)
            is_invariant = level_of(formula, system.definitions) is Level.STATE
            premises = set(all_conjuncts(premise, system.own))
            if is_invariant and premises <= known:
                obstacle = _MAY_EXCLUDE_STATES if premises & doubtful else ""
                yield InvariantLayer(name, formula, opening), obstacle if is_citable else _HAS_LOCAL_NAMES


def _lie_below(
    layers: Sequence[InvariantLayer], given: Sequence[tuple[str, Term]], system: TransitionSystem
) -> bool:
    """False if the last layer adds nothing, leaves nothing to check, or has a proof about the candidate."""

    def list_rows(formulas: Sequence[tuple[str, Term]]) -> set[Term]:
        return {conjunct.formula for conjunct in split_candidate(system, formulas).conjuncts}

    *earlier, last = (list_rows([(layer.theorem, layer.formula)]) for layer in layers)
    proved = last.union(*earlier)
    if last <= set[Term]().union(*earlier):
        return False
    left = [formula for name, formula in given if not list_rows([(name, formula)]) <= proved]
    names = {formula.op.name for formula in left if isinstance(formula, Apply) and formula.op in system.own}
    return bool(left) and names.isdisjoint(_list_words(layers[-1].theorem, _list_theorems(system.module)))


def _list_theorems(module: ModuleInfo) -> dict[str, tuple[ModuleInfo, TheoremUnit]]:
    own = (
        m
        for m in (*module.imported, module)
        if not m.library and m.name in (module.name, *module.all_extends)
    )
    return {unit.name: (one, unit) for one in own for unit in one.theorems if unit.name}


def _list_words(theorem: str, theorems: Mapping[str, tuple[ModuleInfo, TheoremUnit]]) -> Iterator[str]:
    """Those in the theorem and its proof, and in all theorems that it names."""

    def list_own(word: str) -> Iterator[str]:
        if word in theorems:
            module, unit = theorems[word]
            for number in range(unit.node.span.line, unit.node.span.end_line + 1):
                yield from words_in(module.source.line(number))

    yield from reachable([theorem], list_own)


def _audit(theorem: str, module: ModuleInfo, trials: CellTrials) -> str:
    """The state of the theorem, unless it is proved with all that it cites."""
    trials.status(f"checking {theorem}")
    probe = ModuleUnit("LEMMA", pick_unused_name("Cited", module.scope.names), "TRUE", ByProof((theorem,)))
    snapshot = trials.read(ProofModule(trials.path.stem, (module.name,), (probe,)).text())
    obligations = [] if snapshot.diagnostics else list_obligations(snapshot)
    if not obligations:
        return "not checked"
    return next(iter(audit_citations(snapshot, obligations, trials.prover).values()), "")
