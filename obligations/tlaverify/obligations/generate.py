"""Generate the obligations of a module, one list for each theorem; each list can be made separately."""

from collections.abc import Iterator

from msgspec import Struct

from tlaverify.kernel.diagnostic import Diagnostic, DiagnosticError
from tlaverify.kernel.sequent import Cited, Obligation, Sequent
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Symbol, Term, builtin
from tlaverify.language.semantics.program import (
    AssumedUnit,
    ModuleInfo,
    NestedUnit,
    Program,
    RefusedUnit,
    TheoremUnit,
    UseHideUnit,
)
from tlaverify.language.semantics.scope import FactEntry, Scope
from tlaverify.language.syntax import ast
from tlaverify.obligations.cite import cite, hide, stated
from tlaverify.obligations.context import Context, ContextFact, assumptions
from tlaverify.obligations.emit import Emitter
from tlaverify.obligations.proofs import prove
from tlaverify.obligations.unused import (
    Around,
    CitableFact,
    imported_facts,
    with_fact,
    with_inherited_assumes,
)
from tlaverify.obligations.visibility import formula_names, nameless_in_lets

_TRUE = builtin("TRUE")


class TheoremObligations(Struct, frozen=True):
    """The obligations of one theorem, or of the formulas in a module-level USE.

    id         ``Module!Theorem``; ``name`` is the second part (``line 12`` for an unnamed theorem).
    keyword    THEOREM, LEMMA ..., or USE.
    """

    id: str
    name: str
    keyword: str
    obligations: tuple[Obligation, ...]


class _State(Struct, frozen=True):
    """The effect of all module-level USE and HIDE so far; ``lost`` is the error that makes it unknown."""

    facts: tuple[ContextFact, ...] = ()
    visible: frozenset[Symbol] = frozenset()
    backends: frozenset[str] = frozenset()
    around: tuple[CitableFact, ...] = ()
    before: tuple[ContextFact, ...] = ()
    formulas: frozenset[Symbol] = frozenset()
    lost: str = ""

    def context(self, scope: Scope, goal: Term) -> Context:
        return Context(
            scope,
            goal,
            self.facts,
            self.visible,
            backends=self.backends,
            around=Around(self.around),
            before=self.before,
            formulas=self.formulas,
        )


class ProofContext(Struct, frozen=True, eq=False):
    """A theorem, or a USE or HIDE between theorems, together with the facts and definitions active before it.

    id       ``Module!Theorem``, as in the ids of its obligations.
    refused  the errors in a USE or HIDE; they also make all later obligations ``refused``.
    """

    id: str
    module: ModuleInfo
    unit: TheoremUnit | RefusedUnit | UseHideUnit
    _state: _State
    _made: TheoremObligations | None = None
    refused: tuple[Diagnostic, ...] = ()

    def obligations(self) -> tuple[TheoremObligations | None, tuple[Diagnostic, ...]]:
        """Make the obligations now, and return them with the errors in the proof.

        The obligations are None for a HIDE, and for a USE without formulas.  A step with an error gets an
        obligation that is ``refused``, and so do the steps that depend on it.  All other obligations are
        unaffected.
        """
        if isinstance(self.unit, UseHideUnit):
            return self._made, self.refused
        if isinstance(self.unit, RefusedUnit):
            return _refused(self.id, self.unit), ()
        return self.prove(self.unit.node.proof)

    @property
    def context(self) -> Context:
        """The context at the start of the theorem's proof: its assumptions and its goal."""
        assert isinstance(self.unit, TheoremUnit)
        statement = self.unit.opened
        sequent = statement if isinstance(statement, Sequent) else Sequent((), statement)
        context = self._state.context(self.unit.inner, sequent.goal)
        place = self.module.source.place(self.unit.node.statement.span)
        facts = assumptions(sequent, context.definitions, "", True, place)
        return context.enter(sequent, facts, context.scope)

    def prove(self, proof: ast.Proof | None) -> tuple[TheoremObligations, tuple[Diagnostic, ...]]:
        """The result of ``obligations`` if the theorem had the given proof."""
        unit, emitter = self.unit, Emitter(lost=self._state.lost)
        assert isinstance(unit, TheoremUnit)
        place = self.module.source.place(unit.node.statement.span)
        prove(self.context, proof, self.id, place, emitter, stated=unit.statement)
        made = TheoremObligations(self.id, unit.id, unit.keyword, tuple(emitter.obligations))
        return made, tuple(emitter.diagnostics)


def obligations_of(module: ModuleInfo, program: Program) -> list[TheoremObligations]:
    """The obligations from ``generate``.  Raises DiagnosticError with all errors in the module's proofs."""
    out, diagnostics = generate(module, program)
    if diagnostics:
        raise DiagnosticError(diagnostics)
    return out


def generate(module: ModuleInfo, program: Program) -> tuple[list[TheoremObligations], list[Diagnostic]]:
    """All obligations of a module and its nested modules, in textual order, and all errors in its proofs.

    Errors are unknown facts and definitions, invalid expressions, and steps that do not fit their goal.  See
    ``ProofContext.obligations`` for their effect on other steps.
    """
    out: list[TheoremObligations] = []
    diagnostics: list[Diagnostic] = []
    for context in proof_contexts(module):
        made, wrong = context.obligations()
        diagnostics.extend(wrong)
        if made is not None:
            out.append(made)
    return out, diagnostics


def proof_contexts(module: ModuleInfo) -> tuple[ProofContext, ...]:
    """The theorems of a module's file, each with the facts and definitions active before it.

    No proof is read.  USE and HIDE in the modules that it extends have no effect here.
    """
    return tuple(context for top in module.citation_order for context in _from_the_start(top))


def _from_the_start(module: ModuleInfo) -> Iterator[ProofContext]:
    formulas = frozenset(formula_names(module.scope.names.values())) | nameless_in_lets(module)
    before = tuple(_before(module, a) for a in module.assumes if a.module != module.name)
    state = _State(around=imported_facts(module), before=before, formulas=formulas)
    return _contexts(module, state)


def _before(module: ModuleInfo, entry: FactEntry) -> ContextFact:
    """A theorem or assumption as a fact that is known but not usable."""
    return replace(stated(module.scope, entry, entry.statement), usable=False)


def _contexts(module: ModuleInfo, state: _State) -> Iterator[ProofContext]:
    for unit in module.units:
        if isinstance(unit, (TheoremUnit, RefusedUnit)):
            yield ProofContext(f"{module.name}!{unit.id}", module, unit, state)
        if isinstance(unit, (TheoremUnit, AssumedUnit)):
            if isinstance(unit, AssumedUnit) or unit.name is not None:
                around = with_fact(state.around, unit.entry, unit.name or "")
                state = replace(state, around=around, before=(*state.before, _before(module, unit.entry)))
        elif isinstance(unit, UseHideUnit):
            own = f"{module.name}!{unit.id}"
            try:
                after, raw = _use(own, unit, state)
            except DiagnosticError as error:
                yield ProofContext(own, module, unit, state, refused=error.diagnostics)
                what = "HIDE" if unit.node.hide else "USE"
                why = f"not checked: it comes after the {what} of line {unit.place.line}, which has an error"
                state = replace(state, lost=state.lost or why)
                continue
            yield ProofContext(own, module, unit, state, raw)
            state = after
        elif isinstance(unit, NestedUnit):
            around = with_inherited_assumes(state.around, unit.module)
            yield from _contexts(unit.module, replace(state, around=around))


def _refused(own: str, unit: RefusedUnit) -> TheoremObligations:
    """The single obligation of a theorem with an error; its result is that error."""
    obligation = Obligation(
        id=f"{own}/goal",
        step=own,
        kind="goal",
        place=unit.place,
        declared=(),
        hypotheses=(),
        goal=_TRUE,
        definitions={},
        visible=frozenset(),
        refused=unit.why,
    )
    return TheoremObligations(own, unit.id, unit.keyword, (obligation,))


def _use(own: str, unit: UseHideUnit, state: _State) -> tuple[_State, TheoremObligations | None]:
    """Apply a module-level USE or HIDE; the obligations are those of the formulas that it cites.

    Raises DiagnosticError if it has an error.
    """
    emitter = Emitter(lost=state.lost)
    context = state.context(unit.before, _TRUE)
    if unit.node.hide:
        context = hide(context, unit.node)
    else:
        context = cite(context, unit.node.facts, unit.node.defs, unit.node.only, step=own, emitter=emitter)
    facts = context.facts
    used = Cited(own, "theorem", own, unit.place)
    if emitter.obligations:  # proofs that use these formulas depend on this USE, as on a theorem
        facts = tuple(f if f.rests else replace(f, rests=(used,)) for f in facts)
    state = replace(state, facts=facts, visible=context.visible, backends=context.backends)
    if not emitter.obligations:
        return state, None
    return state, TheoremObligations(own, unit.id, "USE", tuple(emitter.obligations))
