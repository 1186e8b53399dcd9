"""Traverse proofs: leaf proofs become obligations, and each step makes the context for the next one."""

from __future__ import annotations

from tlaverify.kernel.declarations import close_sequent
from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.kernel.hypotheses import assume
from tlaverify.kernel.sequent import Place, Sequent
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Symbol, Term, builtin, ref
from tlaverify.language.semantics import elaborate
from tlaverify.language.semantics.scope import Broken, Meaning, Scope
from tlaverify.language.syntax import ast
from tlaverify.obligations.cite import cite, hide
from tlaverify.obligations.context import Context, ContextFact, assumptions
from tlaverify.obligations.emit import Emitter
from tlaverify.obligations.goals import have, take, witness
from tlaverify.obligations.outline import step_names
from tlaverify.obligations.temporal_goals import check_pick, check_step


def prove(
    context: Context,
    proof: ast.Proof | None,
    step: str,
    place: Place,
    emitter: Emitter,
    kind: str = "goal",
    stated: Term | Sequent | None = None,
) -> None:
    """Emit the obligations of a proof of ``context``'s goal.

    step      the id of the proved theorem or step; ``place`` is the place of its statement.
    kind      the kind of the obligation if the proof is a leaf.
    stated    the statement that is proved, for the level rules of its steps; by default the goal.

    Errors are reported to ``emitter``, and the traversal goes on after them.
    """
    if isinstance(proof, ast.Steps):
        _Walk(context, step, emitter, stated or context.goal).run(proof)
        return
    suffix = "pick" if kind == "pick" else "goal"
    if isinstance(proof, ast.Unreadable):
        emitter.refuse(context, step, suffix, place, "not checked: its proof could not be read")
        return
    if proof is None or isinstance(proof, ast.OmittedProof):
        emitter.emit(context, step, kind, place, omitted=True, suffix=suffix)
        return
    if isinstance(proof, ast.By):
        try:
            context = cite(context, proof.facts, proof.defs, proof.only, step, emitter=emitter)
        except DiagnosticError as error:
            emitter.refuse(context, step, suffix, place, emitter.report(error))
            return
    emitter.emit(context, step, kind, place, suffix=suffix)


class _Walk:
    """Traverses the steps of one proof in order."""

    def __init__(self, context: Context, parent: str, emitter: Emitter, stated: Term | Sequent) -> None:
        self._context = context
        self._parent = parent
        self._emitter = emitter
        self._stated = stated
        self._at: Meaning | None = None

    def run(self, proof: ast.Steps) -> None:
        """Emit the obligations of all steps."""
        emitter = self._emitter
        lost = emitter.lost
        for step, name in zip(proof.steps, step_names(proof.steps), strict=True):
            before = self._context
            own = f"{self._parent}!{name}"
            try:
                self._step(step, own)
            except DiagnosticError as error:
                why = emitter.report(error)
                emitter.refuse(before, own, "goal", before.scope.place(step.body.span), why)
                scope = before.scope
                if step.id.label is not None:
                    scope = scope.bind(step.id.text, Broken(step.id.text))
                self._context = replace(before, scope=scope)
                if not _is_only_cited(step):
                    emitter.lost = emitter.lost or f"not checked: it comes after {name}, which has an error"
        emitter.lost = lost  # an error in this proof does not affect the steps around it

    def _step(self, step: ast.Step, own: str) -> None:
        name = step.id.text if step.id.label is not None else None
        context = self._context
        scope = context.scope
        place = scope.place(step.body.span)
        check_step(step.body, self._stated, scope)
        match step.body:
            case ast.Qed():
                prove(context, step.proof, own, place, self._emitter, stated=self._stated)
            case ast.Assertion(statement=statement):
                self._assert(step, statement, own, name, place)
            case ast.CaseStep(condition=condition):
                formula = elaborate.formula(condition, scope)
                self._asserted(
                    step,
                    sequent=Sequent((formula,), context.goal),
                    inner=scope.at(own),
                    own=own,
                    name=name,
                    place=place,
                )
            case ast.Suffices(statement=statement):
                self._suffices(step, statement, own, name, place)
            case ast.Pick():
                self._pick(step, step.body, own, name, place)
            case ast.Take():
                after = take(context, step.body, own, name, self._emitter)
                self._context = self._named(after, step, name, ())
            case ast.Witness():
                after = witness(context, step.body, own, self._emitter)
                self._context = self._named(after, step, name, ())
            case ast.Have():
                after = have(context, step.body, own, name, self._emitter)
                self._context = self._named(after, step, name, after.facts[len(context.facts) :])
            case ast.Define(units=units):
                self._named_otherwise(name, step, self._define(units, own))
            case ast.InstanceDef():
                after_scope, _ = elaborate.define(step.body, scope.at(own))
                self._context = replace(context, scope=after_scope)
                self._named_otherwise(name, step, None)
            case ast.UseHide(hide=True):
                self._context = hide(context, step.body)
                self._named_otherwise(name, step, None)
            case ast.UseHide(facts=facts, defs=defs, only=only):
                self._context = cite(context, facts, defs, only, step=own, emitter=self._emitter)
                self._named_otherwise(name, step, None)

    def _named(
        self,
        context: Context,
        step: ast.Step,
        name: str | None,
        cited: tuple[ContextFact, ...],
        statement: Term | Sequent | None = None,
        inner: Scope | None = None,
    ) -> Context:
        """``context`` with the name of the step in scope.

        cited      the facts that the name stands for in BY.
        statement  what the step asserts.
        inner      the scope inside its ASSUME/PROVE.
        """
        if name is None:
            return context
        before = self._with_at(self._context.scope.origin)
        entry = elaborate.step_entry(name, step.body, before, data=cited, stated=statement, inner=inner)
        return replace(context, scope=context.scope.bind_step(entry))

    def _named_otherwise(self, name: str | None, step: ast.Step, data: object) -> None:
        """Bind the name of a step that is not a fact; in DEF it stands for the symbols in ``data``."""
        if name is not None:
            entry = elaborate.step_entry(name, step.body, self._context.scope, data=data)
            self._context = replace(self._context, scope=self._context.scope.bind_step(entry))

    def _with_at(self, own: str) -> Scope:
        """The scope for the statement of step ``own``, with ``@`` as the right side of the previous step."""
        scope = self._context.scope.at(own)
        return scope if self._at is None else scope.bind("@", self._at)

    def _assert(
        self, step: ast.Step, statement: ast.Expr | ast.AssumeProve, own: str, name: str | None, place: Place
    ) -> None:
        base = self._with_at(own)
        sequent, inner = elaborate.assume(statement, base)
        self._asserted(step, sequent, inner, own, name, place=place)
        self._at = _right_side(statement, inner, self._at)

    def _asserted(
        self, step: ast.Step, sequent: Sequent, inner: Scope, own: str, name: str | None, place: Place
    ) -> None:
        """Prove the sequent, then add it as a fact."""
        context = self._context
        facts = assumptions(sequent, context.definitions, name or "", name is None, place)
        inside = context.enter(sequent, facts, inner)
        statement = _closed(sequent)
        cited = tuple(f for f in facts if not f.domain)
        inside = self._named(inside, step=step, name=name, cited=cited, statement=statement, inner=inner)
        stated = self._stated if isinstance(step.body, ast.CaseStep) else statement  # a CASE keeps the goal
        prove(inside, step.proof, own, place, self._emitter, stated=stated)
        fact = self._fact(statement, name, name is None, place)  # an unnamed step needs no citation
        after = context.with_facts((fact,))
        self._context = self._named(after, step, name, (fact,), statement)

    def _fact(self, statement: Term | Sequent, name: str | None, usable: bool, place: Place) -> ContextFact:
        """The fact for a statement that is proved here."""
        return ContextFact(self._context.conclude(statement, name or "", place), usable)

    def _suffices(
        self, step: ast.Step, statement: ast.Expr | ast.AssumeProve, own: str, name: str | None, place: Place
    ) -> None:
        """SUFFICES: prove the goal from the sequent; then prove the sequent's goal under its assumptions."""
        context = self._context
        sequent, inner = elaborate.assume(statement, self._with_at(own))
        whole = _closed(sequent)
        fact = self._fact(whole, name, True, place)
        inside = self._named(context.with_facts((fact,)), step, name, (fact,), whole)
        prove(inside, step.proof, own, place, self._emitter, kind="suffices", stated=whole)
        facts = assumptions(sequent, context.definitions, name or "", name is None, place)
        after = context.enter(sequent, facts, inner)
        cited = tuple(f for f in facts if not f.domain)
        self._context = self._named(after, step=step, name=name, cited=cited, statement=whole, inner=inner)

    def _pick(self, step: ast.Step, node: ast.Pick, own: str, name: str | None, place: Place) -> None:
        """PICK: prove that such values exist; then add rigid constants for them."""
        context = self._context
        exists = elaborate.formula(ast.Quant("\\E", node.binds, node.body, span=node.span), context.scope)
        check_pick(node, exists, context.scope)
        asked = self._named(replace(context, goal=exists), step, name, ())
        prove(asked, proof=step.proof, step=own, place=place, emitter=self._emitter, kind="pick")
        introduced = elaborate.introduce(node.binds, context.scope.at(own))
        body = elaborate.expression(node.body, introduced.scope)
        cited: list[ContextFact] = []
        facts: list[ContextFact] = []
        for new in introduced.news:
            if new.domain is not None:
                inside = builtin("\\in", ref(new.symbol), new.domain)
                facts.append(self._assumed(inside, name, True, place, domain=True))
        cited += [self._assumed(f, name, True, place, domain=True) for f in introduced.facts]
        cited.append(self._assumed(body, name, name is None, place))
        picked = (new.symbol for new in introduced.news)
        after = context.declare(picked, introduced.scope).assume((*facts, *cited))
        self._context = self._named(after, step, name, tuple(cited))

    def _assumed(
        self, statement: Term, name: str | None, usable: bool, place: Place, domain: bool = False
    ) -> ContextFact:
        return ContextFact(assume(statement, self._context.definitions, name or "", place), usable, domain)

    def _define(self, units: tuple[ast.Unit, ...], own: str) -> tuple[Symbol, ...]:
        """Add the definitions of a DEFINE and return their symbols; those of an INSTANCE are not visible."""
        scope, definitions = elaborate.define(units, self._with_at(own))
        shown = {d.symbol for d in definitions if d.symbol.scope == own and "!" not in d.symbol.name}
        self._context = replace(self._context, scope=scope, visible=self._context.visible | shown)
        return tuple(d.symbol for d in definitions)


def _closed(sequent: Sequent) -> Term | Sequent:
    """The statement of a step as a fact."""
    return close_sequent(sequent) if sequent.context or sequent.boxed else sequent.goal


def _is_only_cited(step: ast.Step) -> bool:
    """Whether later steps depend on this one only if they cite it."""
    return step.id.label is not None and isinstance(step.body, ast.Assertion | ast.CaseStep)


def _right_side(statement: ast.Expr | ast.AssumeProve, scope: Scope, old: Meaning | None) -> Meaning | None:
    """The meaning of ``@`` in the step after ``statement``: the right side of its relation."""
    node: ast.Expr | ast.AssumeProve = statement
    if isinstance(node, ast.AssumeProve):
        return old
    while isinstance(node, ast.Paren):
        node = node.body
    if isinstance(node, ast.OpApp) and len(node.path) == 1:
        (part,) = node.path
        infix = isinstance(part, ast.Name) and not (part.name[0].isalnum() or part.name[0] == "_")
        if isinstance(part, ast.Name) and infix and len(part.args) == 2:
            return Meaning(elaborate.expression(part.args[1], scope))
    return old
