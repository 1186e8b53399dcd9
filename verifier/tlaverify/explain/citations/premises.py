r"""Name the premises of a cited lemma that a step does not establish.

``Cardinality(A) <= Cardinality(B) BY FS_Subset`` fails if nothing says that B is finite.  The lemma's
conclusion is matched with the goal.  Premises are reported only if the step is proved with them.
"""

from collections.abc import Iterator, Sequence
from itertools import islice
from typing import Final

from msgspec import Struct

from tlaverify.encodings.instances import instance
from tlaverify.encodings.matching import MAX_INSTANCES, MAX_MATCH_ATTEMPTS, conditions, covers
from tlaverify.explain.citations.additions import Prover
from tlaverify.kernel import rules
from tlaverify.kernel.binders import open_bind
from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.kernel.hypotheses import theorem
from tlaverify.kernel.rewrite import conjuncts, subterms
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.shapes import is_universal, list_memberships
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Apply, Kind, Level, Symbol, Term, builtin, is_builtin
from tlaverify.kernel.work import OutOfWork
from tlaverify.language.semantics.printing import show
from tlaverify.obligations.prepare import prepare

_MAX_CANDIDATES: Final = 6


class MissingPremises(Struct, frozen=True):
    """A cited lemma with the premises that were not proved from the step's facts, as text."""

    lemma: str
    premises: tuple[str, ...]

    def advice(self, step: str = "") -> str:
        where = f"{step}: " if step else ""
        return f"{where}{self.lemma} needs {' and '.join(self.premises)}, which the cited facts do not give"


def missing_premises(obligation: Obligation, proved: Prover) -> MissingPremises | None:
    """The first cited lemma whose instance would prove the step, with its open premises; or None."""
    if obligation.level is Level.TEMPORAL:
        return None
    step = _with_open_goal(obligation)
    for name, premises in islice(_candidates(step), _MAX_CANDIDATES):
        if not proved([_assuming(step, premises)])[0]:
            continue
        contradiction = replace(_assuming(step, premises), goal=builtin("FALSE"))
        *known, absurd = proved([*(replace(step, goal=p) for p in premises), contradiction])
        missing = [premise for premise, holds in zip(premises, known, strict=True) if not holds]
        texts = tuple(" ".join(show(premise, names=step.names).split()) for premise in missing)
        if missing and not absurd and step.goal not in missing and "$" not in "".join(texts):
            return MissingPremises(name, texts)
    return None


def _assuming(step: Obligation, facts: Sequence[Term]) -> Obligation:
    return replace(step, hypotheses=(*step.hypotheses, *map(theorem, facts)))


def _with_open_goal(step: Obligation) -> Obligation:
    r"""Move the goal's premises to the facts, and turn the variables of its ``\A`` into constants."""
    goal = step.goal
    if is_builtin(goal, "=>"):
        return _with_open_goal(replace(_assuming(step, goal.args[:1]), goal=goal.args[1]))
    if is_universal(goal):
        scope = f"arbitrary${len(step.declared)}"
        bounds, body = open_bind(goal, lambda s: Symbol(s.name.partition("$")[0], Kind.CONSTANT, scope=scope))
        inside = list_memberships(bounds)
        declared = (*step.declared, *(b.symbol for b in bounds))
        return _with_open_goal(replace(_assuming(step, inside), goal=body, declared=declared))
    return step


def _candidates(step: Obligation) -> Iterator[tuple[str, list[Term]]]:
    """The names of cited lemmas, each with the premises of an instance for the terms of the step."""
    try:
        prepared = prepare(step)
    except OutOfWork, DiagnosticError:
        return
    facts = [part for hypothesis in prepared.hypotheses for part in conjuncts(hypothesis)]
    terms = [t for t in dict.fromkeys((*subterms(prepared.goal), *facts)) if not t.free]
    lemmas = {h.name for h in step.hypotheses if h.name and not h.assumed}
    for name, lemma in zip(prepared.names, prepared.hypotheses, strict=True):
        if name not in lemmas:
            continue
        bounds, conclusion = rules.prefix(lemma)
        variables = frozenset(b.symbol for b in bounds)
        parts = (*conjuncts(conclusion), *subterms(conclusion), *conditions(lemma))
        patterns = [p for p in parts if isinstance(p, Apply) and p.args and p.free <= variables]
        found = covers(patterns, terms, variables, {}, iter(range(MAX_MATCH_ATTEMPTS)))
        for values in islice(found, MAX_INSTANCES):
            needed = conditions(instance(rules.assume(lemma), values).term)
            if premises := [p for p in dict.fromkeys(needed) if p not in facts and not p.free]:
                yield name, premises
