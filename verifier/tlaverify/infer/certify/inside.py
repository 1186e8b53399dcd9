r"""Move the proof of an invariant from its own module into the module of the specification.

Before and after, for a theorem that has no proof::

    THEOREM Spec => []Safe        FreeNeedsIdle == ...
                                  IndInv == TypeOK /\ Safe /\ FreeNeedsIdle
                                  THEOREM Initially == Init => IndInv
                                  ...
                                  THEOREM Spec => []Safe
                                  <1>1. IndInv => Safe
                                  ...
"""

from __future__ import annotations

import re

from tlaverify.kernel.mentions import symbols_in
from tlaverify.kernel.sequent import Sequent
from tlaverify.kernel.term import Kind, Level, Term, builtin
from tlaverify.semantics.program import ModuleInfo, TheoremUnit
from tlaverify.syntax import ast
from tlaverify.syntax.extends import extending
from tlaverify.syntax.parse import parse_module
from tlaverify.syntax.source import Source


def proof_inside(module: ModuleInfo, theorem: TheoremUnit, proof: str, claimed: bool) -> str:
    """The module's text with the contents of a module made by ``infer.certify.proof``.

    theorem  the theorem at which to insert the proof.
    claimed  whether the theorem states what the proof shows.  If so, it gets the proof in place of its own.
             Else the proved theorem is inserted after it.

    The new names must still be free in the module.  The result may be invalid, because the proof can use a
    definition that stands below the theorem.
    """
    found = parse_module(Source("", proof))
    last = found.units[-1]
    assert isinstance(last, ast.Theorem) and last.proof is not None
    lines = proof.split("\n")
    lemmas = "\n".join(lines[max(s.end_line for _, s in found.extends) : last.span.line - 1]).strip()
    text = module.source.text.split("\n")
    place = theorem.node.span
    if claimed:
        end = lines[last.proof.span.line - 1 : last.proof.span.end_line]
        own = _property(found, "\n".join(lines[last.span.line - 1 : last.proof.span.line - 1]))
        names = ", ".join(dict.fromkeys([*_temporal(module, theorem.statement), *own]))
        end[-1] += f"{', ' if ' DEF ' in end[-1] else ' DEF '}{names}" if names else ""
        new = f"{lemmas}\n\n{_with_proof(text, theorem.node, end)}"
    else:
        whole = "\n".join(text[place.line - 1 : place.end_line]).rstrip()
        proved = "\n".join(lines[last.span.line - 1 : last.proof.span.end_line])
        new = f"{whole}\n\n{lemmas}\n\n{proved}\n"
    text[place.line - 1 : place.end_line] = new.split("\n")
    return extending(module.node, "\n".join(text), [name for name, _ in found.extends])


def _with_proof(text: list[str], theorem: ast.Theorem, proof: list[str]) -> str:
    """The theorem's lines with another proof."""
    place = theorem.span
    line, column = place.end_line, place.end_column
    if theorem.proof is not None:
        line, column = theorem.proof.span.line, theorem.proof.span.column
    head = "\n".join([*text[place.line - 1 : line - 1], text[line - 1][: column - 1]]).rstrip()
    indent = " " * (place.column - 1)
    rest = text[place.end_line - 1][place.end_column - 1 :]
    return "\n".join([head, *(f"{indent}{part}" for part in proof)]) + rest


def _temporal(module: ModuleInfo, statement: Term | Sequent) -> list[str]:
    """The temporal definitions that a statement mentions, such as ``Spec``; its proof must expand them."""
    parts = [statement] if isinstance(statement, Term) else [
        *(part for part in statement.context if isinstance(part, Term)), statement.goal
    ]
    found = symbols_in(builtin("/\\", *parts), module.definitions)
    return [s.name for s in found if s.kind is Kind.DEFINED and s.level is Level.TEMPORAL]


def _property(proof: ast.Module, statement: str) -> list[str]:
    """The name that the generated module defines for a property without a name."""
    words = re.findall(r"\w+", statement)
    return [unit.name for unit in proof.units if isinstance(unit, ast.OpDef) and unit.name in words]
