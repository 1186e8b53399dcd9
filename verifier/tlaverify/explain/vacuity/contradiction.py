"""Find contradictory contexts: any goal follows from them, so proofs in them are worthless.

A contradiction is intended in a proof by contradiction and in an impossible CASE.  It then depends on an
assumption that was made for the argument.  It is a defect if it does not depend on such an assumption:

- For a theorem: the contradiction is among its own ASSUMEs, the facts of modules that its proof cites, and
  the assumptions that the cited theorems rest on.
  All other facts follow from these, or are assumed for some argument.  If the theorem's own goal is FALSE, it
  is a proof by contradiction, and its ASSUMEs do not count.
- For a step: the contradiction is among the usable facts that were known before the outermost CASE, ASSUME,
  SUFFICES, HAVE or TAKE around it.

The prover tries to derive FALSE from these facts, with a small budget.  If it fails, the facts may still be
contradictory.  ``session.vacuity`` then examines the assumptions of modules alone.
"""

from collections.abc import Sequence
from typing import Final

from tlaverify.explain.counterexample.skolemise import skolemise_goal
from tlaverify.kernel.binders import map_body
from tlaverify.kernel.declarations import free_locals
from tlaverify.kernel.mentions import symbols_in
from tlaverify.kernel.rewrite import conjuncts
from tlaverify.kernel.sequent import Definitions, Hypothesis, New, Obligation, Place, Sequent
from tlaverify.kernel.shapes import is_universal, list_memberships
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Apply, Kind, Level, Symbol, Term, builtin, is_builtin, is_builtin_of
from tlaverify.language.semantics.levels import level_of
from tlaverify.language.semantics.load import library_modules
from tlaverify.language.semantics.program import TheoremUnit
from tlaverify.language.semantics.scope import FactEntry
from tlaverify.language.syntax import ast
from tlaverify.models.systems.unfold import unfold_head
from tlaverify.obligations.cite import stated
from tlaverify.obligations.outline import step_names
from tlaverify.obligations.replace import terms_of


def context_of_theorem(
    theorem: TheoremUnit, name: str, obligations: Sequence[Obligation], assumed: Sequence[FactEntry]
) -> Obligation | None:
    """Build the obligation ``facts |- FALSE`` from all that a theorem rests on.

    name         the theorem's id.
    obligations  the theorem's obligations.
    assumed      the ASSUMEs and AXIOMs that the proof uses through other theorems.

    Returns None if nothing is assumed: consequences of consistent facts are consistent.
    """
    usable = [o for o in obligations if not o.omitted and not o.refused]
    if not usable:
        return None
    own: set[Term | Sequent] = set()
    restricts = False
    if isinstance(theorem.opened, Sequent) and not is_builtin(theorem.opened.goal, "FALSE"):
        own = _assumptions(theorem.opened)
        restricts = not all(map(_is_harmless, theorem.opened.context))
    inherited = [stated(theorem.before, fact, fact.statement) for fact in assumed]
    facts = dict.fromkeys(h for o in usable for h in o.hypotheses if h.statement in own or _is_of_module(h))
    indirect = [fact.hypothesis for fact in inherited if fact.hypothesis not in facts]
    is_direct = restricts or any(h.assumed and _is_of_module(h) for h in facts)
    if not is_direct and not indirect:
        return None
    facts |= dict.fromkeys(indirect)
    visible = frozenset[Symbol]().union(*(o.visible for o in usable))
    # The proof of a lemma may have expanded the definitions in the assumptions about the module's constants.
    about_module = [h for h in facts if h.assumed and _is_about_constants(h, usable[0])]
    if any(h.statement in own for h in about_module):
        visible |= {s for s in _list_definitions(about_module, usable[0]) if s.scope not in library_modules()}
    declared = tuple(dict.fromkeys(s for o in usable for s in o.declared))
    rests = [*(r for o in usable for r in o.rests_on), *(r for fact in inherited for r in fact.rests)]
    whole = replace(usable[0], declared=declared, visible=visible, rests_on=tuple(dict.fromkeys(rests)))
    if not is_direct:
        # Only lemmas about constants can help here.  Without the other facts, many theorems share one search.
        library = {cited.place for cited in rests if cited.kind == "trusted-library"}
        kept = [h for h in facts if _is_about_constants(h, whole) and h.place not in library]
        alone = replace(whole, declared=theorem.before.declared)
        return context_of_assumptions(alone, kept, name, visible)
    # Earlier theorems ``Spec => P`` take most of the time.  They can only matter if something implies Spec.
    others = [h for h in facts if h.assumed or h.statement in own or not _is_about_specification(h, whole)]
    needs_all = len(others) == len(facts) or any(_is_temporal(h.statement, whole) for h in others)
    return _absurd(whole, tuple(facts if needs_all else others), name)


def _is_of_module(fact: Hypothesis) -> bool:
    """Whether the fact is a theorem or an assumption of a module.  Those without a name have an id."""
    return bool(fact.name) and not fact.name.startswith("<")


def _is_about_constants(fact: Hypothesis, around: Obligation) -> bool:
    """Whether the fact is a constant formula without the NEW symbols of the theorem."""
    if not isinstance(fact.statement, Term) or free_locals(fact.statement):
        return False
    return level_of(fact.statement, around.definitions) is Level.CONSTANT


def _list_definitions(facts: Sequence[Hypothesis], around: Obligation) -> frozenset[Symbol]:
    """The defined symbols that the facts use, directly or not."""
    used = (s for term in terms_of(h.statement for h in facts) for s in symbols_in(term, around.definitions))
    return frozenset(s for s in used if s in around.definitions)


def _is_about_specification(fact: Hypothesis, context: Obligation) -> bool:
    """Whether the fact is an implication whose premise has a conjunct ``[][A]_v``."""
    if not is_builtin(fact.statement, "=>"):
        return False
    parts = conjuncts(unfold_head(fact.statement.args[0], context.definitions))
    return any(is_builtin(part, "[]") and is_builtin(part.args[0], "[]_") for part in parts)


def _is_temporal(statement: Term | Sequent, context: Obligation) -> bool:
    return any(level_of(term, context.definitions) is Level.TEMPORAL for term in terms_of((statement,)))


def context_of_module(theorem: TheoremUnit, name: str, assumed: Sequence[FactEntry]) -> Obligation | None:
    """Build ``assumptions |- FALSE`` from these ASSUMEs and AXIOMs; None if all are the library's."""
    scope = theorem.before
    facts = [stated(scope, fact, fact.statement) for fact in assumed if not fact.library]
    around = Obligation(
        id=name,
        step=name,
        kind="context",
        place=theorem.place,
        declared=tuple(scope.declared),
        hypotheses=(),
        goal=builtin("FALSE"),
        definitions=scope.definitions,
        visible=frozenset(),
        rests_on=tuple(cited for fact in facts for cited in fact.rests),
    )
    return context_of_assumptions(around, [fact.hypothesis for fact in facts], name)


def list_antecedents(statement: Term | Sequent, definitions: Definitions) -> tuple[list[Term], Term]:
    """The formulas that a theorem assumes, without those about its NEW or bound symbols, and its goal."""
    sequent = statement if isinstance(statement, Sequent) else Sequent((), statement)
    opened = skolemise_goal(sequent.goal, definitions)
    own = {*opened.symbols, *(e.symbol for e in sequent.context if isinstance(e, New))}
    stated = (*(e for e in sequent.context if isinstance(e, Term)), *opened.stated)
    parts = (part for formula in stated for part in conjuncts(formula))
    return [part for part in parts if own.isdisjoint(symbols_in(part))], opened.goal


def context_of_assumptions(
    around: Obligation, facts: Sequence[Hypothesis], name: str, visible: frozenset[Symbol] | None = None
) -> Obligation | None:
    """Build ``facts |- FALSE`` for module assumptions, in the scope of the obligation ``around``.

    visible  the definitions that may be expanded; None for all.
    """
    if not facts:
        return None
    used = _list_definitions(facts, around)
    alone = replace(
        around,
        visible=used if visible is None else used & visible,
        hidden=(),
        around=(),
        backends=frozenset(),
        level=Level.CONSTANT,
    )
    return _absurd(alone, tuple(facts), name)


def context_of_step(theorem: TheoremUnit, obligation: Obligation) -> Obligation | None:
    """Build ``facts |- FALSE`` from the usable facts, excluding local assumptions such as a CASE."""
    if obligation.omitted or obligation.refused:
        return None
    limit = _outermost(theorem, obligation)
    facts = tuple(
        h
        for h in obligation.hypotheses
        if limit is None or h.place is None or h.place.path != limit.path or _start(h.place) < _start(limit)
    )
    return _absurd(obligation, facts, obligation.id) if facts else None


def with_false_body(goal: Term) -> Term:
    r"""Turn the goal ``\A x \in S : P(x)`` into ``\A x \in S : FALSE``."""
    if is_universal(goal):
        return map_body(goal, with_false_body)
    return builtin("FALSE")


def _absurd(obligation: Obligation, facts: tuple[Hypothesis, ...], name: str) -> Obligation:
    return replace(obligation, id=f"{name}/context", kind="context", hypotheses=facts, goal=builtin("FALSE"))


def _assumptions(sequent: Sequent) -> set[Term | Sequent]:
    memberships = list_memberships(e for e in sequent.context if isinstance(e, New))
    return {*memberships, *(e for e in sequent.context if not isinstance(e, New))}


def _is_harmless(element: New | Term | Sequent) -> bool:
    r"""Whether it is ``NEW x``, or ``NEW x \in S`` for a set S that can surely have an element."""
    if not isinstance(element, New):
        return False
    domain = element.domain
    if domain is None or is_builtin_of(domain, ("Nat", "Int", "BOOLEAN", "STRING", "SUBSET", "Seq")):
        return True
    return isinstance(domain, Apply) and domain.op.kind not in (Kind.BUILTIN, Kind.DEFINED)


def _start(place: Place) -> tuple[int, int]:
    return place.line, place.column


def _outermost(theorem: TheoremUnit, obligation: Obligation) -> Place | None:
    """The location of the outermost local assumption around the obligation; None if there is none."""
    statement = theorem.opened
    if isinstance(statement, Sequent) and is_builtin(statement.goal, "FALSE"):
        return theorem.place
    proof = theorem.node.proof
    for name in obligation.step.split("!")[2:]:
        if not isinstance(proof, ast.Steps):
            break
        for step, own in zip(proof.steps, step_names(proof.steps), strict=True):
            if isinstance(step.body, _ASSUMING_STEPS) or (own == name and _assumes(step.body)):
                span = step.span
                return replace(obligation.place, line=span.line, column=span.column)
            if own == name:
                proof = step.proof
                break
    return None


def _assumes(body: ast.StepBody) -> bool:
    """Whether the step makes an assumption for its own proof."""
    return isinstance(body, ast.CaseStep) or (
        isinstance(body, ast.Assertion) and isinstance(body.statement, ast.AssumeProve)
    )


_ASSUMING_STEPS: Final = (ast.Suffices, ast.Have, ast.Take)
"""Steps that make an assumption for the steps after them."""
