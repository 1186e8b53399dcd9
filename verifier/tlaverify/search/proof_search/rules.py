"""Find library modules with useful induction rules that the theorem's module does not extend yet.

Before: ``EXTENDS Integers, TLAPS`` and a theorem about all numbers.
After:  ``EXTENDS Integers, TLAPS, NaturalsInduction``, so that the proof may cite NatInduction.
"""

import os
import re
from collections.abc import Iterable, Sequence
from pathlib import Path
from typing import Final

from tlaverify.check.proofs.draft import ByProof, Draft, leaves
from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.kernel.mentions import reached, symbols_in
from tlaverify.kernel.term import Kind, Level, Term
from tlaverify.language.semantics.files import Files
from tlaverify.language.semantics.levels import level_of
from tlaverify.language.semantics.load import load_module
from tlaverify.language.semantics.program import TheoremUnit
from tlaverify.language.semantics.scope import Ambiguous
from tlaverify.language.syntax.extends import extending
from tlaverify.obligations.generate import ProofContext, proof_contexts
from tlaverify.obligations.replace import terms_of

_RULES: Final = {
    "NaturalsInduction": ("NatInduction", ("Nat", "..")),
    "SequenceTheorems": ("SequencesInductionTail", ("Seq",)),
    "FiniteSetTheorems": ("FS_Induction", ("IsFiniteSet", "Cardinality")),
}
"""Maps each module to one of its theorems and to the operators that suggest its use."""


def list_missing_rules(theorem: ProofContext) -> tuple[str, ...]:
    """The modules whose induction rules may help to prove the theorem, but are not in scope there."""
    assert isinstance(theorem.unit, TheoremUnit)
    statement = theorem.unit.statement
    terms, definitions = list(terms_of((statement,))), theorem.context.definitions
    mentioned = _name_operators(terms)
    if any(level_of(t, definitions) is not Level.CONSTANT for t in terms):
        state = all(level_of(t, definitions) <= Level.STATE for t in terms)
        if not state or "Nat" not in _name_operators(reached(terms, definitions)):
            return ()
        mentioned = {"Nat"}  # for induction over ballots
    return tuple(
        module
        for module, (rule, operators) in _RULES.items()
        if theorem.context.scope.lookup(rule) is None and not mentioned.isdisjoint(operators)
    )


def _name_operators(terms: Iterable[Term]) -> set[str]:
    """The built-in and defined operators in the terms."""
    return {s.name for term in terms for s in symbols_in(term) if s.kind in (Kind.BUILTIN, Kind.DEFINED)}


def extend_theorem(
    path: Path, roots: Sequence[Path], theorem: ProofContext, names: Sequence[str], loaded: Sequence[str] = ()
) -> ProofContext | None:
    """The theorem as if its module also extended ``names``; None if that is an error (a name clash, say).

    loaded  modules that a new proof instantiates. The loader reads only modules that the text mentions.
    """
    lines, after = theorem.module.source.text.split("\n"), theorem.module.node.span.end_line - 1
    lines[after:after] = (f"LEMMA TRUE <1> DEFINE Loaded_ == INSTANCE {name} <1> QED" for name in loaded)
    text = extending(theorem.module.node, "\n".join(lines), names) if names else "\n".join(lines)
    try:
        module = load_module(path, roots, files=Files({os.path.realpath(path): text})).main
    except DiagnosticError:  # for example, a name is defined twice
        return None
    entries = map(module.scope.lookup, set(re.findall(r"\w+", text)))
    if names and any(isinstance(entry, Ambiguous) for entry in entries):  # another proof may use the name
        return None
    return next((c for c in proof_contexts(module) if c.id == theorem.id), None)


def list_cited_modules(draft: Draft, theorem: ProofContext, names: Sequence[str]) -> tuple[str, ...]:
    """Select the library modules in ``names`` that the theorem's module must extend for this proof."""
    leaf_proofs = (leaf for _, leaf in leaves(draft, theorem.id) if isinstance(leaf, ByProof))
    cited = dict.fromkeys(name for leaf in leaf_proofs for name in (*leaf.facts, *leaf.definitions))
    unknown = [n for n in cited if not n.startswith("<") and theorem.context.scope.lookup(n) is None]
    out: list[str] = []
    for module in names:
        scope = load_module(module).main.scope
        left = [n for n in unknown if scope.lookup(n) is None]
        if len(left) < len(unknown):
            out.append(module)
        unknown = left
    return tuple(out)
