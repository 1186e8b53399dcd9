"""Find contradictory contexts: any goal follows from them, so proofs in them are worthless.

A contradiction is intended in a proof by contradiction and in an impossible CASE.  It then depends on an
assumption that was made for the argument.  It is a defect if it does not depend on such an assumption:

- For a theorem: the contradiction is among its own premise, the facts of modules that its proof cites, and
  the assumptions that the cited theorems rest on.
  All other facts follow from these, or are assumed for some argument.  If the theorem's own goal is FALSE, it
  is a proof by contradiction, and its ASSUMEs do not count.  Nor do those of a lemma that a proof cites.
- For a step: the contradiction is among the usable facts that were known before the outermost CASE, ASSUME,
  SUFFICES, HAVE or TAKE around it.

The prover tries to derive FALSE from these facts, with a small budget.  If it fails, the facts may still be
contradictory.  ``vacuity.check`` then examines the premise without any lemma.
"""

from collections.abc import Sequence
from typing import Final

from tlaverify.explain.vacuity.initial import eliminate_variables
from tlaverify.kernel.binders import map_body
from tlaverify.kernel.declarations import free_locals
from tlaverify.kernel.hypotheses import assume
from tlaverify.kernel.mentions import symbols_in
from tlaverify.kernel.rewrite import conjuncts
from tlaverify.kernel.sequent import Definitions, Hypothesis, New, Obligation, Place, Sequent
from tlaverify.kernel.shapes import is_universal, list_memberships
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import (
    Apply,
    Kind,
    Level,
    Symbol,
    Term,
    builtin,
    conjunction,
    disjunction,
    is_builtin,
    is_builtin_of,
)
from tlaverify.language.semantics.levels import level_of
from tlaverify.language.semantics.load import library_modules
from tlaverify.language.semantics.printing import ONE_LINE, show
from tlaverify.language.semantics.program import TheoremUnit
from tlaverify.language.semantics.scope import FactEntry
from tlaverify.language.syntax import ast
from tlaverify.models.systems.premises import TheoremCase, has_steps, is_falsehood, split_cases
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.models.systems.unfold import unfold_head
from tlaverify.models.systems.verification_conditions import initiation
from tlaverify.obligations.cite import stated
from tlaverify.obligations.outline import step_names
from tlaverify.obligations.replace import terms_of

_CONNECTIVES: Final = ("TRUE", "FALSE", "~", "/\\", "\\/", "=>", "<=>")


def context_of_theorem(
    theorem: TheoremUnit,
    name: str,
    obligations: Sequence[Obligation],
    assumed: Sequence[FactEntry],
    is_lemma: bool = False,
) -> Obligation | None:
    """Build the obligation ``facts |- FALSE`` from all that a theorem rests on.

    name         the theorem's id.
    obligations  the theorem's obligations.
    assumed      the ASSUMEs and AXIOMs that the proof uses through other theorems.
    is_lemma     whether to leave out the theorem's own premise, because it may be an impossible case.

    Returns None if nothing is assumed: consequences of consistent facts are consistent.
    """
    usable = [o for o in obligations if not o.omitted and not o.refused]
    if not usable:
        return None
    premise = Sequent((), builtin("FALSE")) if is_lemma else read_own_premise(theorem)
    own = _assumptions(premise)
    restricts = has_own_premise(premise)
    inherited = [stated(theorem.before, fact, fact.statement) for fact in assumed]
    facts = dict.fromkeys(h for o in usable for h in o.hypotheses if h.statement in own or _is_of_module(h))
    written = _assumptions(theorem.opened) if isinstance(theorem.opened, Sequent) else {}
    antecedents = [
        assume(formula, usable[0].definitions, "", theorem.place) for formula in own if formula not in written
    ]
    facts |= dict.fromkeys(antecedents)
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
    new = (element.symbol for element in premise.context if isinstance(element, New))
    declared = tuple(dict.fromkeys((*(s for o in usable for s in o.declared), *new)))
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


def context_of_module(theorem: TheoremUnit, name: str, assumed: Sequence[FactEntry]) -> Obligation:
    """Build ``assumptions |- FALSE`` from these ASSUMEs and AXIOMs, without those of the library."""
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
    return with_facts(_absurd(around, (), name), [fact.hypothesis for fact in facts])


def read_own_premise(theorem: TheoremUnit) -> Sequent:
    r"""Build ``ASSUME what the theorem takes for granted PROVE FALSE``, with the NEW symbols of its proof.

    ``\A x \in S : P => Q`` is read as ``ASSUME NEW x \in S, P PROVE Q``.  Of several cases, one must be
    possible; ``read_premise_of_part`` has each by itself.  Temporal antecedents are left to
    ``systems.premises``.  A proof by contradiction takes nothing for granted.
    """
    sequent = _as_sequent(theorem)
    absurd = builtin("FALSE")
    definitions = theorem.inner.definitions
    if is_falsehood(sequent.goal, definitions):
        return Sequent((), absurd)
    is_bare = not any(isinstance(element, Term) for element in sequent.context)
    # ``split_cases`` opens the definition of a goal only if nothing is assumed.
    cases = split_cases(Sequent((), sequent.goal), definitions if is_bare else {})
    refutes = any(case.is_refutation or is_falsehood(case.goal, definitions) for case in cases)
    if sequent.boxed or refutes or _is_law_of_logic(sequent.goal) or not all(c.antecedents for c in cases):
        return replace(sequent, goal=absurd)
    plain = [_list_plain_premises(case, definitions) for case in cases]
    stated = plain[0] if len(plain) == 1 else [disjunction([conjunction(parts) for parts in plain])]
    symbols = dict.fromkeys(symbol for case in cases for symbol in case.symbols)
    return Sequent((*sequent.context, *map(New, symbols), *stated), absurd)


def read_premise_of_part(theorem: TheoremUnit, part: TheoremCase, own: Sequent) -> Sequent | None:
    """The same for one part; None if an example of ``own``, the premise of the whole theorem, suffices."""
    sequent = _as_sequent(theorem)
    if part.is_refutation or _is_law_of_logic(sequent.goal):
        return None
    plain = _list_plain_premises(part, theorem.inner.definitions)
    known = {one for formula in _assumptions(own) if isinstance(formula, Term) for one in conjuncts(formula)}
    known |= {one for one, bound in part.goal_bounds.items() if _is_harmless(New(bound.symbol, bound.domain))}
    if known.issuperset(plain):
        return None
    rules = (element for element in sequent.context if isinstance(element, Sequent))
    return Sequent((*map(New, part.symbols), *rules, *plain), builtin("FALSE"))


def _as_sequent(theorem: TheoremUnit) -> Sequent:
    statement = theorem.opened
    return statement if isinstance(statement, Sequent) else Sequent((), statement)


def _is_law_of_logic(goal: Term) -> bool:
    r"""Whether the goal has only connectives and declared symbols.  ``P /\ ~P => Q`` means what it says."""
    used = symbols_in(goal)
    return all(s.name in _CONNECTIVES if s.kind is Kind.BUILTIN else s.kind is not Kind.DEFINED for s in used)


def _list_plain_premises(case: TheoremCase, definitions: Definitions) -> list[Term]:
    """Beside a specification, only the constant ones.  Without one, also what holds in the first state."""
    levels = {premise: level_of(premise, definitions) for premise in case.premises}
    temporal = [premise for premise, level in levels.items() if level is Level.TEMPORAL]
    if any(has_steps(premise, definitions) for premise in temporal):
        return [premise for premise, level in levels.items() if level is Level.CONSTANT]
    always = (premise.args[0] for premise in temporal if is_builtin(premise, "[]"))
    in_first_state = (formula for formula in always if level_of(formula, definitions) <= Level.STATE)
    return [*(premise for premise in levels if premise not in temporal), *in_first_state]


def has_own_premise(premise: Sequent) -> bool:
    """Whether the result of ``read_own_premise`` may be impossible."""
    return not all(map(_is_harmless, premise.context))


def context_of_case(theorem: TheoremUnit, around: Obligation, premise: Sequent) -> Obligation:
    """Add a premise of the theorem to its ``context_of_module``.  All definitions are visible."""
    definitions = theorem.inner.definitions
    own = [assume(formula, definitions, "", theorem.place) for formula in _assumptions(premise)]
    declared = (*around.declared, *(new.symbol for new in premise.context if isinstance(new, New)))
    return with_facts(replace(around, declared=declared, definitions=definitions), [*around.hypotheses, *own])


def context_of_system(system: TransitionSystem) -> Obligation:
    """Build ``assumptions, initial predicate |- FALSE``, without the variables that surely have a value."""
    whole = initiation(system, builtin("FALSE"))
    declared = tuple(dict.fromkeys((*whole.declared, *system.constants)))
    rest = eliminate_variables(system.init, system.definitions)
    initial = assume(rest, system.definitions, show(system.init, ONE_LINE), system.place)
    return with_facts(
        _absurd(replace(whole, declared=declared), (), whole.step), [*whole.hypotheses[:-1], initial]
    )


def with_facts(context: Obligation, facts: Sequence[Hypothesis]) -> Obligation:
    """The context with other hypotheses, whose definitions are all visible."""
    levels = (level_of(term, context.definitions) for term in terms_of(h.statement for h in facts))
    level = max(levels, default=Level.CONSTANT)
    return replace(context, hypotheses=tuple(facts), visible=_list_definitions(facts, context), level=level)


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


def _assumptions(sequent: Sequent) -> dict[Term | Sequent, None]:
    memberships = list_memberships(e for e in sequent.context if isinstance(e, New))
    return dict.fromkeys((*memberships, *(e for e in sequent.context if not isinstance(e, New))))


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
    if isinstance(statement, Sequent) and is_falsehood(statement.goal, theorem.inner.definitions):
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
