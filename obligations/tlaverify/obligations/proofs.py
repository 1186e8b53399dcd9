"""Traverse proofs: leaf proofs become obligations, and each step makes the context for the next one."""

from msgspec import Struct

from tlaverify.kernel.declarations import close_sequent
from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.kernel.hypotheses import assume
from tlaverify.kernel.sequent import Place, Sequent
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Symbol, Term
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


class _Step(Struct, frozen=True):
    """A step with its id, and the place of its statement."""

    node: ast.Step
    id: str
    place: Place

    @property
    def name(self) -> str:
        """The name that cites the step; empty if it has none.  An unnamed step needs no citation."""
        return "" if self.node.id.label is None else self.node.id.text


class _Walk:
    """Traverses the steps of one proof in order.  ``_context`` is the context before the present step."""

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
        for node, name in zip(proof.steps, step_names(proof.steps), strict=True):
            scope = self._context.scope
            step = _Step(node, f"{self._parent}!{name}", scope.place(node.body.span))
            try:
                self._context = self._take_step(step)
            except DiagnosticError as error:
                emitter.refuse(self._context, step.id, "goal", step.place, emitter.report(error))
                if step.name:
                    self._context = replace(self._context, scope=scope.bind(step.name, Broken(step.name)))
                if not _is_only_cited(node):
                    emitter.lost = emitter.lost or f"not checked: it comes after {name}, which has an error"
        emitter.lost = lost  # an error in this proof does not affect the steps around it

    def _take_step(self, step: _Step) -> Context:
        """Emit the obligations of a step, and return the context after it."""
        context, emitter, body = self._context, self._emitter, step.node.body
        scope = context.scope
        check_step(body, self._stated, scope)
        match body:
            case ast.Qed():
                prove(context, step.node.proof, step.id, step.place, emitter, stated=self._stated)
                return context
            case ast.Assertion(statement=statement):
                sequent, inner = elaborate.assume(statement, self._with_at(step.id))
                after = self._assert(step, sequent, inner)
                self._at = _right_side(statement, inner, self._at)
                return after
            case ast.CaseStep(condition=condition):
                sequent = Sequent((elaborate.formula(condition, scope),), context.goal)
                return self._assert(step, sequent, scope.at(step.id))
            case ast.Suffices(statement=statement):
                return self._suffices(step, statement)
            case ast.Pick():
                return self._pick(step, body)
            case ast.Take():
                return self._named(take(context, body, step.id, step.name, emitter), step, ())
            case ast.Witness():
                return self._named(witness(context, body, step.id, emitter), step, ())
            case ast.Have():
                after = have(context, body, step.id, step.name, emitter)
                return self._named(after, step, after.facts[len(context.facts) :])
            case ast.Define(units=units):
                return self._define(step, units)
            case ast.InstanceDef():
                after_scope, _ = elaborate.define(body, scope.at(step.id))
                return self._named(replace(context, scope=after_scope), step, None)
            case ast.UseHide(hide=True):
                return self._named(hide(context, body), step, None)
            case ast.UseHide(facts=facts, defs=defs, only=only):
                after = cite(context, facts, defs, only, step=step.id, emitter=emitter)
                return self._named(after, step, None)

    def _named(
        self,
        context: Context,
        step: _Step,
        cited: tuple[ContextFact, ...] | tuple[Symbol, ...] | None,
        statement: Term | Sequent | None = None,
        inner: Scope | None = None,
    ) -> Context:
        """``context`` with the name of the step in scope.

        cited      the facts that the name stands for in BY, or the symbols that it stands for in DEF.
        statement  what the step asserts.
        inner      the scope inside its ASSUME/PROVE.
        """
        if not step.name:
            return context
        before = self._with_at(self._context.scope.origin)
        entry = elaborate.step_entry(
            step.name, step.node.body, before, data=cited, stated=statement, inner=inner
        )
        return replace(context, scope=context.scope.bind(entry.name, entry))

    def _with_at(self, own: str) -> Scope:
        """The scope for the statement of step ``own``, with ``@`` as the right side of the previous step."""
        scope = self._context.scope.at(own)
        return scope if self._at is None else scope.bind("@", self._at)

    def _enter(self, step: _Step, sequent: Sequent, statement: Term | Sequent, inner: Scope) -> Context:
        """The context inside the step's sequent, where its name stands for the assumptions."""
        context = self._context
        facts = assumptions(sequent, context.definitions, step.name, not step.name, step.place)
        cited = tuple(f for f in facts if not f.domain)
        return self._named(context.enter(sequent, facts, inner), step, cited, statement, inner)

    def _conclude(self, step: _Step, statement: Term | Sequent, *, usable: bool) -> Context:
        """The context with a statement that is proved here as a fact, for which the step's name stands."""
        fact = ContextFact(self._context.conclude(statement, step.name, step.place), usable)
        return self._named(self._context.with_facts((fact,)), step, (fact,), statement)

    def _assert(self, step: _Step, sequent: Sequent, inner: Scope) -> Context:
        """Prove the sequent, then add it as a fact."""
        statement = _closed(sequent)
        inside = self._enter(step, sequent, statement, inner)
        is_case = isinstance(step.node.body, ast.CaseStep)
        stated = self._stated if is_case else statement  # a CASE keeps the goal
        prove(inside, step.node.proof, step.id, step.place, self._emitter, stated=stated)
        return self._conclude(step, statement, usable=not step.name)

    def _suffices(self, step: _Step, statement: ast.Expr) -> Context:
        """SUFFICES: prove the goal from the sequent; then prove the sequent's goal under its assumptions."""
        sequent, inner = elaborate.assume(statement, self._with_at(step.id))
        whole = _closed(sequent)
        inside = self._conclude(step, whole, usable=True)
        prove(inside, step.node.proof, step.id, step.place, self._emitter, kind="suffices", stated=whole)
        return self._enter(step, sequent, whole, inner)

    def _pick(self, step: _Step, node: ast.Pick) -> Context:
        """PICK: prove that such values exist; then add rigid constants for them."""
        context = self._context
        exists = elaborate.formula(ast.Quant("\\E", node.binds, node.body, span=node.span), context.scope)
        check_pick(node, exists, context.scope)
        asked = self._named(replace(context, goal=exists), step, ())
        prove(asked, step.node.proof, step.id, step.place, self._emitter, kind="pick")

        def as_fact(formula: Term, *, domain: bool) -> ContextFact:
            hypothesis = assume(formula, context.definitions, step.name, step.place)
            return ContextFact(hypothesis, domain or not step.name, domain)

        introduced = elaborate.introduce(node.binds, context.scope.at(step.id))
        body = elaborate.expression(node.body, introduced.scope)
        domains = [as_fact(f, domain=True) for f in introduced.memberships]
        cited = (*(as_fact(f, domain=True) for f in introduced.facts), as_fact(body, domain=False))
        picked = (new.symbol for new in introduced.news)
        after = context.declare(picked, introduced.scope).assume((*domains, *cited))
        return self._named(after, step, cited)

    def _define(self, step: _Step, units: tuple[ast.Unit, ...]) -> Context:
        """Add the definitions of a DEFINE; those of an INSTANCE are not visible."""
        scope, definitions = elaborate.define(units, self._with_at(step.id))
        symbols = tuple(d.symbol for d in definitions)
        shown = {s for s in symbols if s.scope == step.id and "!" not in s.name}
        after = replace(self._context, scope=scope, visible=self._context.visible | shown)
        return self._named(after, step, symbols)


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
