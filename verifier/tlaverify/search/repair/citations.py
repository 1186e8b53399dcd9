"""Add the definitions and facts that failing steps lack."""

from collections import defaultdict
from collections.abc import Collection, Mapping, Sequence
from typing import Final

from tlaverify.check.proofs.edit import Edit
from tlaverify.check.session.outcome.results import covers
from tlaverify.explain.citations.additions import (
    Addition,
    definitions_around,
    find_additions,
    with_additions,
    worth_expanding,
)
from tlaverify.explain.citations.missing import MissingCitations
from tlaverify.kernel.mentions import symbols_in
from tlaverify.kernel.sequent import Hypothesis, Obligation
from tlaverify.kernel.term import Level, Symbol
from tlaverify.kernel.verdict import Refuted
from tlaverify.language.semantics.printing import called
from tlaverify.language.syntax import ast
from tlaverify.language.syntax.walk import nodes
from tlaverify.obligations.step_outline import theorem_id
from tlaverify.search.repair.statements import collect_names, list_substeps
from tlaverify.search.repair.workbench import Version, Workbench

_SHARED: Final = 3
"""If this many steps of a theorem lack the same definitions, one USE serves them all.

For fewer, it would not shorten the edit.
"""

_Additions = Mapping[str, Sequence[Addition]]
"""What to cite, by the id of the step."""


def expand_new_definitions(bench: Workbench, version: Version, new: Collection[str] = ()) -> Version:
    """Expand the definitions that no proof expands yet, and those in ``new``, where that mends a step.

    The steps only have to fail in the first passes: a proof that never names a definition is older than it.
    """
    citations = (n for n in nodes(version.editor.tree) if isinstance(n, ast.By | ast.UseHide))
    known = collect_names(*(d for c in citations for d in c.defs)).difference(new)
    found: defaultdict[str, list[Addition]] = defaultdict(list)
    for obligation in _select_leaves(version, bench.list_suspects(version)):
        near = [s for s in worth_expanding(definitions_around(obligation)[0]) if s.name not in known]
        stepwise = [s for s in near if s.level is Level.ACTION or s.name in new]
        lots = (list[Addition](list_hidden_below(obligation, lot)) for lot in (stepwise, near) if lot)
        if lot := next((x for x in lots if bench.prove_quickly([with_additions(obligation, x)])[0]), None):
            found[obligation.step] += lot
    return _cite_additions(bench, version, found)


def add_citations(bench: Workbench, version: Version, until_miss: bool = False) -> Version:
    """Cite a small set of definitions, assumptions, theorems and earlier steps where that mends a step.

    until_miss  whether to stop at the first step that no citation mends.  It may be false, and others too.
    """
    suspects = bench.list_suspects(version)
    found: defaultdict[str, list[Addition]] = defaultdict(list)
    for obligation in _select_leaves(version, suspects):
        earlier = [lot for lot in found.values() if all(_can_cite(obligation, a) for a in lot)][-1:]
        if earlier and bench.prove_quickly([with_additions(obligation, earlier[0])])[0]:
            found[obligation.step] += earlier[0]  # it has the same cause
            continue
        if (result := bench.get_result(obligation)).proved:
            continue
        unproved = [*bench.list_suspects(version), *version.omitted]
        facts = [h for h in reversed(obligation.unused) if _holds(version, obligation, h, unproved)]
        refuted = isinstance(result.verdict, Refuted)
        if needed := find_additions(obligation, facts, bench.prove_quickly, refuted):
            found[obligation.step] += needed
        elif until_miss:
            break
    return _cite_additions(bench, version, found)


def list_hidden_below(obligation: Obligation, symbols: Sequence[Symbol]) -> list[Symbol]:
    """The definitions, with those that they use and that the obligation does not expand."""
    definitions = obligation.definitions
    used = (s for top in symbols for s in (top, *symbols_in(definitions[top].body, definitions)))
    hidden = (s for s in used if s in definitions and s not in obligation.visible)
    return [s for s in dict.fromkeys(worth_expanding(hidden)) if called(s, obligation.names)]


def _select_leaves(version: Version, obligations: Sequence[Obligation]) -> list[Obligation]:
    """The obligations that can be read and whose proof is a BY or OBVIOUS."""
    readable = (o for o in obligations if not o.refused and o.step in version.nodes)
    return [o for o in readable if isinstance(version.nodes[o.step].proof, ast.By | ast.Obvious)]


def _can_cite(obligation: Obligation, addition: Addition) -> bool:
    if isinstance(addition, Hypothesis):
        return addition in obligation.unused
    near, far, _ = definitions_around(obligation)
    return addition in near or addition in far


def _holds(
    version: Version, obligation: Obligation, fact: Hypothesis, unproved: Sequence[Obligation]
) -> bool:
    """Whether the fact has a name, and is an assumption, or a step or theorem of this module that holds."""
    if fact.name.startswith("<"):
        prefixes = (obligation.step.rsplit("!", n)[0] for n in range(1, obligation.step.count("!")))
        name = next((f"{p}!{fact.name}" for p in prefixes if f"{p}!{fact.name}" in version.nodes), "")
    else:
        name = f"{version.module.name}!{fact.name}"
    if name in version.nodes:
        return not any(covers(name, o.step) for o in unproved)
    return bool(fact.name) and any(a.name == fact.name and not a.library for a in version.module.assumes)


def _cite_additions(bench: Workbench, version: Version, found: _Additions) -> Version:
    """The version with the additions: by one USE for each theorem if that works, else in each step."""
    if not found:
        return version
    groups: dict[tuple[str, MissingCitations], list[str]] = {}
    for step, additions in found.items():
        names = next(o.names for o in version.obligations if o.step == step)
        facts = dict.fromkeys(a.name for a in additions if isinstance(a, Hypothesis))
        definitions = dict.fromkeys(called(a, names) for a in additions if isinstance(a, Symbol))
        groups.setdefault((theorem_id(step), MissingCitations((*facts,), (*definitions,))), []).append(step)
    for shared in (True, False):
        edits, changes, used = list[Edit](), list[str](), False
        for (theorem, missing), steps in groups.items():
            if shared and len(steps) >= _SHARED and not missing.facts:
                edits += _use(version, steps, missing.definitions)
                used = True
            else:
                for proof in (version.nodes[step].proof for step in steps):
                    assert isinstance(proof, ast.By | ast.Obvious)
                    edits += version.editor.cite(proof, missing.facts, missing.definitions)
            where = steps[0] if len(steps) == 1 else f"{theorem}, {len(steps)} steps"
            changes.append(f"{where}: cited {missing.text()}")
        trial = bench.edit(version, edits, *changes)
        expected = sum(o.step not in found for o in bench.list_suspects(version))
        if bench.improves(version, trial) and (not used or len(bench.list_suspects(trial)) <= expected):
            return trial
    return version


def _use(version: Version, steps: Sequence[str], definitions: Sequence[str]) -> list[Edit]:
    """Expand the definitions in the innermost proof that contains all the steps."""
    parent = steps[0].rpartition("!")[0]
    while not all(covers(parent, step) for step in steps):
        parent = parent.rpartition("!")[0]
    first = list_substeps(version.nodes[parent])[0]
    if isinstance(first.body, ast.UseHide) and not first.body.hide:
        return version.editor.cite(first.body, [], definitions)
    return [version.editor.before(first, f"<{first.id.level}> USE DEF {', '.join(definitions)}")]
