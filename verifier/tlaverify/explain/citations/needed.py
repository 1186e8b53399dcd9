"""Find out which of the cited facts and definitions a leaf proof needs.

Citations are removed by bisection, the last ones first, as long as the proof still succeeds.

A candidate is the module with shortened BY lists, from which the obligations are generated again.  So this
code need not know what a citation does.  For example, a cited formula is an obligation itself, and a
definition may also be visible for another reason.

A BY list only affects its own step.  So all leaf proofs are shortened at the same time.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from collections.abc import Set as AbstractSet

from msgspec import Struct

from tlaverify.explain.citations.additions import Prover
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.structs import replace
from tlaverify.language.semantics.program import ModuleInfo, NestedUnit, Program, TheoremUnit, Unit
from tlaverify.language.syntax import ast
from tlaverify.obligations.generate import generate
from tlaverify.obligations.outline import step_names, walk_steps
from tlaverify.solvers.minimal import bisect


class NeededCitations(Struct, frozen=True):
    """The needed citations of one BY proof.

    step         the id of the step or theorem that it proves.
    node         the original BY proof.
    facts, defs  the indices of the needed facts and definitions, in order.
    """

    step: str
    node: ast.By
    facts: tuple[int, ...]
    defs: tuple[int, ...]

    @property
    def unused(self) -> int:
        """The number of citations that are not needed."""
        return len(self.node.facts) + len(self.node.defs) - len(self.facts) - len(self.defs)

    def proof(self) -> ast.Proof:
        """The shortened proof."""
        if not self.facts and not self.defs and not self.node.only:
            return ast.Obvious(span=self.node.span)
        return replace(
            self.node,
            facts=tuple(self.node.facts[i] for i in self.facts),
            defs=tuple(self.node.defs[i] for i in self.defs),
        )


def needed_citations(
    module: ModuleInfo, program: Program, steps: AbstractSet[str], quick: Prover, thorough: Prover
) -> list[NeededCitations]:
    """The needed citations of the BY proofs of ``steps``, in the order of the text.

    steps     the ids of steps whose obligations are all proved; others must not be given.
    quick     the prover for the candidates.
    thorough  the prover that confirms the result; a proof that it does not confirm keeps all its citations.
    """
    leaves = {n.step: n for n in all_citations(module) if n.step in steps}
    before = _by_step(module, program)
    backends = {step: _backends(before.get(step, ())) for step in leaves}

    def accepted(candidates: Mapping[str, NeededCitations], prover: Prover) -> list[str]:
        found = _by_step(with_citations(module, candidates.values()), program)
        steps = [s for s in candidates if _backends(found.get(s, ())) == backends[s]]
        answers = iter(prover([o for s in steps for o in found[s]]))
        verdicts = {s: [next(answers) for _ in found[s]] for s in steps}
        return [s for s in steps if verdicts[s] and all(verdicts[s])]

    current = dict(leaves)
    trials = {step: _propose_shorter(step, current) for step in leaves}
    while candidates := {step: shorter for step in leaves if (shorter := next(trials[step], None))}:
        for step in accepted(candidates, quick):
            current[step] = candidates[step]
    changed = {s: n for s, n in current.items() if n.unused}
    confirmed = set(accepted(changed, thorough)) if changed else set()
    return [n if not n.unused or s in confirmed else leaves[s] for s, n in current.items()]


def with_citations(module: ModuleInfo, changes: Iterable[NeededCitations]) -> ModuleInfo:
    """The module with shortened BY proofs for some steps."""
    proofs = {n.step: n.proof() for n in changes}
    return _module(module, proofs) if proofs else module


def _propose_shorter(step: str, current: Mapping[str, NeededCitations]) -> Iterator[NeededCitations]:
    """Versions of a proof with fewer citations.  The caller enters those that succeed into ``current``."""

    def list_citations() -> list[tuple[str, int]]:
        cited = [*(("fact", i) for i in current[step].facts), *(("def", i) for i in current[step].defs)]
        return cited[::-1]

    for dropped in bisect(list_citations(), list_citations):
        facts = tuple(i for i in current[step].facts if ("fact", i) not in dropped)
        defs = tuple(i for i in current[step].defs if ("def", i) not in dropped)
        if facts or defs or not current[step].node.only:  # BY ONLY cannot be empty
            yield replace(current[step], facts=facts, defs=defs)


def _by_step(module: ModuleInfo, program: Program) -> dict[str, list[Obligation]]:
    out: dict[str, list[Obligation]] = {}
    for theorem in generate(module, program)[0]:
        for obligation in theorem.obligations:
            out.setdefault(obligation.step, []).append(obligation)
    return out


def _backends(obligations: Sequence[Obligation]) -> frozenset[str]:
    return frozenset(b for o in obligations for b in o.backends)


def all_citations(module: ModuleInfo) -> Iterator[NeededCitations]:
    """All BY proofs of the module, with all their citations."""
    for unit in module.units:
        if isinstance(unit, NestedUnit):
            yield from all_citations(unit.module)
        elif isinstance(unit, TheoremUnit):
            for step, node in walk_steps(f"{module.name}!{unit.id}", unit.node):
                if isinstance(by := node.proof, ast.By):
                    yield NeededCitations(step, by, tuple(range(len(by.facts))), tuple(range(len(by.defs))))


def _module(module: ModuleInfo, proofs: Mapping[str, ast.Proof]) -> ModuleInfo:
    units: list[Unit] = []
    for unit in module.units:
        if isinstance(unit, TheoremUnit):
            proof = replace_proofs(unit.node.proof, f"{module.name}!{unit.id}", proofs)
            units.append(replace(unit, node=replace(unit.node, proof=proof)))
        elif isinstance(unit, NestedUnit):
            units.append(replace(unit, module=_module(unit.module, proofs)))
        else:
            units.append(unit)
    return replace(module, units=tuple(units))


def replace_proofs(
    proof: ast.Proof | None, step: str, proofs: Mapping[str, ast.Proof | None]
) -> ast.Proof | None:
    """The proof of ``step`` with other proofs for some steps, which are given by their ids."""
    if step in proofs:
        return proofs[step]
    if not isinstance(proof, ast.Steps):
        return proof
    steps = tuple(
        replace(child, proof=replace_proofs(child.proof, f"{step}!{name}", proofs))
        for child, name in zip(proof.steps, step_names(proof.steps), strict=True)
    )
    return replace(proof, steps=steps)
