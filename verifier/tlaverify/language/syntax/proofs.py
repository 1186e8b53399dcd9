"""Convert proofs, and check the levels and names of their steps.

Source: L. Lamport, "TLA+2: A Preliminary Guide", section 7.  All steps of a proof have the same level, which
is greater than that of the enclosing proof.  ``<+>`` is the level after the enclosing one, and ``<*>`` is the
current level.  The last step is QED.
"""

import re

from tree_sitter import Node

from tlaverify.language.syntax import ast
from tlaverify.language.syntax.ast import Proof, Span, Step, StepBody, StepId
from tlaverify.language.syntax.nesting import join
from tlaverify.language.syntax.units import Units

_STEP_NAME = re.compile(r"[A-Za-z0-9_]*")


class Lowering(Units):
    """The complete conversion to abstract syntax; ``_level`` is the level of the current proof, or -1."""

    _level = -1

    def proof(self, node: Node, level: int) -> Proof:
        """Convert a proof; ``level`` is the level of the enclosing proof (-1 for a theorem's proof)."""
        self.enter(node)
        outer = self._level
        result = self._terminal(node) if node.type == "terminal_proof" else self._steps(node, level)
        self._level = outer
        self.leave()
        return result

    def _terminal(self, node: Node) -> Proof:
        span = self.span(node)
        keywords = {child.type for child in node.children}
        if "OBVIOUS" in keywords:
            return ast.Obvious(span=span)
        if "OMITTED" in keywords:
            return ast.OmittedProof(span=span)
        facts, defs = self.use_body(node.named_children[-1])
        last = (*facts, *defs)[-1].span
        return ast.By(facts, defs, "ONLY" in keywords, span=join(span, last))

    def _steps(self, node: Node, outer: int) -> Proof:
        steps: list[Step] = []
        seen: dict[str, Span] = {}
        level: int | None = None
        for child in node.named_children:
            id_node, *rest = child.named_children
            step_id = self._step_id(id_node, outer, level)
            level = step_id.level
            self._level = level
            if step_id.label is not None:
                first = seen.setdefault(step_id.text, step_id.span)
                if first is not step_id.span:
                    self.fail(
                        step_id.span,
                        f"step name {step_id.text} is used twice in this proof",
                        "rename one of the steps",
                        code="proof-structure",
                        label=f"first used on line {first.line}",
                    )
            steps.append(self._step(child, step_id, rest))
        return ast.Steps(tuple(steps), span=join(steps[0].span, steps[-1].span))

    def _step_id(self, node: Node, outer: int, level: int | None) -> StepId:
        span = self.span(node)
        text = self.text(node)
        shown, _, name = text[1:].partition(">")
        name = name.rstrip(".")
        if not _STEP_NAME.fullmatch(name):
            self.fail(span, f"{name!r} is not a step name", "step names use letters, digits and _")
        if shown in ("+", "*") and name:
            self.fail(
                span,
                f"a step of level <{shown}> cannot have a name",
                "write the level as a number, or leave out the name",
                code="proof-structure",
            )
        if shown == "+":
            if level is not None:
                self.fail(
                    span, "<+> can only begin a proof", "write <*> for a further step", code="proof-structure"
                )
            number = outer + 1
        elif shown == "*":
            number = outer + 1 if level is None else level
        else:
            number = int(shown)
        if level is not None and number != level:
            self.fail(
                span,
                f"this step has level {number}, but the proof it is in has level {level}",
                "every proof of several steps ends with a QED step of its level",
                code="proof-structure",
            )
        if number <= outer:
            self.fail(
                span,
                f"a proof inside level {outer} cannot have level {number}",
                f"begin its steps with <{outer + 1}>",
                code="proof-structure",
            )
        return StepId(number, name or None, span=span)

    def step_reference(self, node: Node) -> str:
        """``<1>2``; ``<*>2`` references a step of the current level."""
        end = self.end(node)
        if self.blanked.text.startswith(".", end):
            self.fail(
                node,
                f"unexpected {self.text(node)}.",
                "a step is cited without the dot; a new step begins with its own <n>name",
            )
        shown, _, name = self.text(node)[1:].partition(">")
        if not _STEP_NAME.fullmatch(name):
            self.fail(node, f"{name!r} is not a step name")
        if shown == "*":
            if self._level < 0:
                self.fail(node, "<*> outside a proof", code="proof-structure")
            return f"<{self._level}>{name}"
        if shown == "+":
            self.fail(node, "<+> begins a proof; it cannot cite a step", code="proof-structure")
        return f"<{int(shown)}>{name}"

    def _step(self, node: Node, step_id: StepId, rest: list[Node]) -> Step:
        self.enter(node)
        is_qed = node.type == "qed_step"
        parts = rest if is_qed else rest[0].named_children
        has_proof = parts and parts[-1].type in ("terminal_proof", "non_terminal_proof")
        proof_node = parts.pop() if has_proof else None
        body: StepBody
        if is_qed:
            body = ast.Qed(span=self.span(node))
            last = self.span(next(child for child in node.children if child.type == "QED"))
        else:
            body = self._body(rest[0], parts)
            last = body.span
        proof = None if proof_node is None else self.proof(proof_node, step_id.level)
        self.leave()
        return Step(step_id, body, proof, span=join(step_id.span, last if proof is None else proof.span))

    def _body(self, node: Node, parts: list[Node]) -> StepBody:
        """What a step other than QED says; ``parts`` are the node's named children, without the proof."""
        start = self.span(node)
        match node.type:
            case "suffices_proof_step":
                statement = self.statement(parts[0])
                if node.children[0].type == "SUFFICES":
                    return ast.Suffices(statement, span=join(start, statement.span))
                return ast.Assertion(statement, span=statement.span)
            case "case_proof_step":
                condition = self.expression(parts[0])
                return ast.CaseStep(condition, span=join(start, condition.span))
            case "pick_proof_step":
                body = self.expression(parts[-1])
                return ast.Pick(self.binds(parts[:-1]), body, span=join(start, body.span))
            case "take_proof_step":
                binds = self.binds(parts)
                return ast.Take(binds, span=join(start, binds[-1].span))
            case "witness_proof_step":
                exprs = self.expressions(parts)
                return ast.Witness(exprs, span=join(start, exprs[-1].span))
            case "have_proof_step":
                formula = self.expression(parts[0])
                return ast.Have(formula, span=join(start, formula.span))
            case "definition_proof_step":
                units = tuple(self.unit(part) for part in parts)
                return ast.Define(units, span=join(start, units[-1].span))
            case "use_or_hide":
                return self.use_or_hide(node, step=True)
        assert node.type == "instance"
        return self.instance(node)
