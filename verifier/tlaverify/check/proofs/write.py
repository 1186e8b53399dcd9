"""Insert proofs into the text of a module."""

import textwrap

from tlaverify.check.proofs.edit import ModuleEditor
from tlaverify.kernel.mentions import symbols_in
from tlaverify.kernel.sequent import Sequent
from tlaverify.kernel.term import Kind, Level, Term, builtin
from tlaverify.language.semantics.program import ModuleInfo, TheoremUnit
from tlaverify.language.syntax import ast
from tlaverify.language.syntax.extends import extending
from tlaverify.language.syntax.parse import parse_module
from tlaverify.language.syntax.source import Source
from tlaverify.obligations.generate import ProofContext
from tlaverify.obligations.outline import walk_steps


def node_of(theorem: ProofContext, step: str) -> ast.Theorem | ast.Step | None:
    """The theorem itself, or the step of its proof with this id; None if there is no such step."""
    if not isinstance(theorem.unit, TheoremUnit):
        return None
    return next((node for name, node in walk_steps(theorem.id, theorem.unit.node) if name == step), None)


def has_proof(node: ast.Theorem | ast.Step) -> bool:
    """Whether there is a proof other than OBVIOUS or OMITTED, even one that cannot be parsed."""
    return isinstance(node.proof, ast.By | ast.Steps | ast.Unreadable)


def with_proof_module(module: ModuleInfo, theorem: TheoremUnit, generated: str, claimed: bool) -> str:
    """Return the module's text with the contents of a printed ``ProofModule`` inserted at ``theorem``.

    claimed  whether ``theorem`` states what the generated module's last theorem proves. If so, it gets that
             proof in place of its own. Otherwise everything is inserted after it.

    The caller must check the result: the proof may use a definition that comes after ``theorem``.
    """
    source, node = ModuleEditor(module.source.text, module.node), theorem.node
    parsed, proof = parse_module(Source("", generated)), ModuleEditor(generated)
    last = parsed.units[-1]
    assert isinstance(last, ast.Theorem) and last.proof is not None
    first, start = proof.offset(parsed.extends[-1][1].end_line + 1), proof.offset(last.span.line)
    middle = proof.offset(last.proof.span.line)
    lemmas, statement = generated[first:start].strip(), generated[start:middle]
    steps = generated[middle : proof.offset(last.proof.span.end_line, last.proof.span.end_column)].rstrip()
    if claimed:
        own = (
            u.name for u in parsed.units if isinstance(u, ast.OpDef) and statement.endswith(f"[]{u.name}\n")
        )
        qed = last.proof.steps[-1].proof if isinstance(last.proof, ast.Steps) else last.proof
        unfolded = [proof.source(name) for name in qed.defs] if isinstance(qed, ast.By) else []
        names = dict.fromkeys([*_temporal(module, theorem.statement), *own])
        if new := [name for name in names if name not in unfolded]:
            steps += f"{',' if unfolded else ' DEF'} {', '.join(new)}"
        text = source.apply(
            [source.replace_proof(node, textwrap.indent(steps, " " * (node.span.column - 1)))]
        )
        at, inserted = source.offset(node.span.line), f"{lemmas}\n\n"
    else:
        text, inserted = source.text, f"\n\n{lemmas}\n\n{statement}{steps}\n"
        at = len(text[: source.offset(node.span.end_line + 1)].rstrip())
    return extending(module.node, text[:at] + inserted + text[at:], [name for name, _ in parsed.extends])


def _temporal(module: ModuleInfo, statement: Term | Sequent) -> list[str]:
    """The temporal definitions that a statement mentions, such as ``Spec``; its proof must expand them."""
    if isinstance(statement, Term):
        parts = [statement]
    else:
        parts = [*(part for part in statement.context if isinstance(part, Term)), statement.goal]
    found = symbols_in(builtin("/\\", *parts), module.definitions)
    return [s.name for s in found if s.kind is Kind.DEFINED and s.level is Level.TEMPORAL]
