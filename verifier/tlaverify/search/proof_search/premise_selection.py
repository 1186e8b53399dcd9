"""Premise selection: which facts and definitions to try for an open leaf, the likeliest first."""

from collections.abc import Iterable, Iterator, Mapping, Sequence, Set
from typing import Final

from tlaverify.explain.citations.additions import Addition, definitions_around, worth_expanding
from tlaverify.kernel import mentions
from tlaverify.kernel.operators import is_formula
from tlaverify.kernel.rewrite import conjuncts, subterms
from tlaverify.kernel.sequent import Hypothesis, Obligation, Sequent
from tlaverify.kernel.shapes import is_call, is_choose, is_declared
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Apply, Kind, Level, Symbol, Term, builtin, conjunction, is_builtin
from tlaverify.language.semantics.levels import level_of
from tlaverify.language.semantics.load import library_modules
from tlaverify.obligations.replace import terms_of
from tlaverify.search.proof_search.facts import Citable, collect_symbols, find_heads, select_relevant
from tlaverify.search.proof_search.shapes import list_assumed_terms, list_enclosing_assumptions

type Selection = tuple[Addition, ...]

_SMALL_SELECTION: Final = 4
"""Most steps need only a few facts, so these are tried first."""
_LARGE_SELECTION: Final = 12
"""Number of facts in the large selections.  Each quantified fact slows the solver down."""


def drop_repeated(selections: Iterable[Selection]) -> list[Selection]:
    """The selections without repetitions; the order of premises does not matter."""
    found: dict[frozenset[Addition], Selection] = {}
    for selection in selections:
        found.setdefault(frozenset(selection), selection)
    return list(found.values())


def list_folded(obligation: Obligation, cited: Iterable[Hypothesis] = ()) -> list[Symbol]:
    """The definitions that could be expanded, also in the ``cited`` facts; the nearest first."""
    near, far, _ = definitions_around(replace(obligation, hypotheses=(*cited, *obligation.hypotheses)))
    return [*near, *far]


def select_helpful_steps(obligation: Obligation) -> list[Hypothesis]:
    """Select the earlier steps that may help: steps about the same case and, for a QED, its siblings.

    A QED also gets the facts with a theorem's name, because a step that restates a theorem takes that name.
    """
    level, _, label = obligation.step.rpartition("!")[2].partition(">")

    def may_help(fact: Hypothesis) -> bool:
        is_step = fact.name.startswith("<")
        if label == "QED" and (not is_step or fact.name.startswith(f"{level}>")):
            return True
        if not is_step or _is_about_another_case(fact, obligation):
            return False
        return not _has_unrelated_premise(fact, obligation)

    return [fact for fact in obligation.hidden if fact.name and may_help(fact)]


def drop_other_conjuncts(obligation: Obligation, own: Sequence[Hypothesis]) -> list[Hypothesis]:
    """If the goal is primed and not a QED, drop the steps with a primed statement: they are seldom needed."""
    if obligation.step.endswith("QED") or not is_builtin(obligation.goal, "'"):
        return list(own)
    return [h for h in own if not is_builtin(h.statement, "'")]


def list_first_selections(obligation: Obligation, own: Sequence[Hypothesis]) -> Iterator[Selection]:
    """Selections for a QED, which combines earlier steps, and for a SUFFICES, which restates its goal.

    Definitions are expanded, starting from the goal and from ``[Next]_vars``, until the symbols of the steps
    appear.  Those symbols stay unexpanded, because the steps state what is needed about them.  The first
    selection only expands the definitions that lead to one of those symbols.
    """
    if obligation.kind == "suffices":
        yield ()
    level = obligation.step.rpartition("!")[2].removesuffix("QED")
    steps = [h for h in own if h.name.startswith(level)]
    if not steps or not obligation.step.endswith("QED"):
        return
    definitions = obligation.definitions
    mentioned = collect_symbols([h.statement for h in steps])
    case = [h for h in list_enclosing_assumptions(obligation) if h in own]
    assumed = terms_of(h.statement for h in (*select_facts_without_next(obligation, own), *case))
    actions = (t for t in assumed if level_of(t, definitions) is Level.ACTION)
    met = collect_symbols([obligation.goal, *actions])
    opened: dict[Symbol, frozenset[Symbol]] = {}
    while new := [d for d in definitions if d in met and d not in mentioned and d not in opened]:
        opened |= {d: collect_symbols([definitions[d].body]) for d in new}
        met = frozenset(s for d in new for s in opened[d])
    leading = _find_leading_to(mentioned, opened) or [d for d in opened if d.level is Level.ACTION]
    steps = [*(h for h in case if not collect_symbols([h.statement]).isdisjoint(leading)), *steps]
    constants = (d for d in definitions if d.level is Level.CONSTANT and (d in opened or d in mentioned))
    yield (*steps, *leading)
    yield (*steps, *dict.fromkeys((*leading, *constants)))
    yield (*steps, *opened)


def _find_leading_to(mentioned: Set[Symbol], opened: Mapping[Symbol, Set[Symbol]]) -> list[Symbol]:
    """The definitions whose expansion leads to one of the operators in ``mentioned``."""
    mentioned = {s for s in mentioned if s.kind is Kind.DEFINED and s.level > Level.CONSTANT}
    leading: set[Symbol] = set()
    while more := {d for d in opened if d not in leading and not opened[d].isdisjoint(mentioned | leading)}:
        leading |= more
    return [d for d in opened if d in leading]


def list_temporal_selections(
    obligation: Obligation, facts: Sequence[Citable], own: Sequence[Hypothesis]
) -> Iterator[Selection]:
    """Selections for propositional temporal logic, where only definitions of temporal formulas matter."""
    temporal = tuple(f.hypothesis for f in facts if f.level is Level.TEMPORAL)
    others = [f for f in facts if f.level in (Level.STATE, Level.ACTION) and not f.schema]
    bodies = [obligation.definitions[d].body for d in list_folded(obligation) if d.level is Level.TEMPORAL]
    mentioned = collect_symbols([obligation.goal, *bodies])
    same = tuple(  # temporal facts whose temporal symbols all occur in the goal or the nearby definitions
        f.hypothesis
        for f in facts
        if f.level is Level.TEMPORAL and all(s in mentioned for s in f.symbols if s.level is Level.TEMPORAL)
    )
    lemmas = tuple(f.hypothesis for f in select_relevant(others, mentioned, _LARGE_SELECTION))
    for cited in dict.fromkeys(((), same, temporal, (*temporal, *lemmas))):
        yield (
            *own,
            *cited,
            *(d for d in list_folded(obligation, (*own, *cited)) if d.level is Level.TEMPORAL),
        )


def list_selections(
    obligation: Obligation, facts: Sequence[Citable], own: Sequence[Hypothesis], likely: list[Selection]
) -> Iterator[Selection]:
    """Yield selections of premises in the order to try them. The best also go to the front of ``likely``."""
    given = select_facts_without_next(obligation, own)
    statements = [obligation.goal, *(h.statement for h in (*given, *own))]
    local = collect_symbols([obligation.goal]) & obligation.visible  # such as the predicate of an induction
    statements += [obligation.definitions[d].body for d in local if d in obligation.definitions]
    near, far, _ = definitions_around(replace(obligation, hypotheses=(*own, *given)))
    whole_text = (*near, *far)
    near, every = worth_expanding(near), worth_expanding(whole_text)
    usable = [f for f in facts if not f.rule and f.level is not Level.TEMPORAL]
    assumed = [f.hypothesis for f in usable if f.assumed]
    others = [f for f in usable if not f.assumed]
    yield (*own, *near)
    yield (*own, *whole_text, *assumed)
    yield (*own, *every, *assumed)
    in_assumptions = _find_constant_definitions(obligation, assumed)
    if not {*in_assumptions} <= {*every}:
        yield (*own, *dict.fromkeys((*every, *in_assumptions)), *assumed)
    chosen_by = {d for d in every if _contains_choose(obligation.definitions[d].body)}
    plain = [d for d in every if d not in chosen_by]  # do not expand a CHOOSE: lemmas describe it
    bodies = [obligation.definitions[d].body for d in every]
    heads = find_heads(obligation.goal)
    close = select_relevant(others, collect_symbols(statements), _LARGE_SELECTION, heads)
    wide = select_relevant(others, collect_symbols([*statements, *bodies]), _LARGE_SELECTION, heads)
    library = library_modules()
    domains = _find_domains(obligation)
    mentioned = _find_opaque_symbols(close, obligation)
    # the encoding has axioms for some library operators
    if any(d.scope in library and d in mentioned for d in every):
        yield (*own, *(d for d in every if d.scope not in library or d not in mentioned), *assumed)
    for chosen in (close[:_SMALL_SELECTION], wide[:_SMALL_SELECTION], wide, close):
        cited = [f.hypothesis for f in chosen]
        mentioned = _find_opaque_symbols(chosen, obligation)
        # theorems about a library operator only help while the operator itself is not expanded
        own_or_new = [d for d in every if d.scope not in library or d not in mentioned]
        yield (*own, *(d for d in own_or_new if d in near), *assumed, *cited)
        apart: Selection = (*own, *(d for d in every if d not in mentioned), *assumed, *cited)
        whole: Selection = (*own, *own_or_new, *assumed, *cited)
        yield whole
        yield apart
        if len(chosen) <= _SMALL_SELECTION:
            closed = {*domains, *(d for d in mentioned if d.arity)}
            usual: Selection = (*own, *(d for d in every if d not in closed), *assumed, *cited)
            likely[:0] = (usual if domains else apart, whole)
        if chosen_by:
            yield (*own, *plain, *assumed, *cited)
    if chosen_by:
        yield (*own, *plain, *assumed)
    if len(near) > 1:  # expanding an unused definition can hide that a fact equals the goal
        for definition in near[:_SMALL_SELECTION]:
            yield (*own, definition)
    yield tuple(own)


def _find_constant_definitions(obligation: Obligation, assumed: Sequence[Hypothesis]) -> list[Symbol]:
    """The definitions without parameters that the assumptions use, like ``Node == Client \\cup Server``."""
    definitions = obligation.definitions
    used = mentions.symbols_in(conjunction(list(terms_of(h.statement for h in assumed))), definitions)
    return [d for d in used if d in definitions and not d.arity and not _contains_choose(definitions[d].body)]


def select_facts_without_next(obligation: Obligation, own: Sequence[Hypothesis]) -> tuple[Hypothesis, ...]:
    """The usable facts; without ``[Next]_vars`` if an action is assumed, because the action says more."""
    cases = (h.statement for h in list_enclosing_assumptions(obligation) if h in own)
    if not any(isinstance(t, Term) and level_of(t, obligation.definitions) is Level.ACTION for t in cases):
        return obligation.hypotheses
    return tuple(h for h in obligation.hypotheses if not is_builtin(h.statement, "[]_"))


def _is_about_another_case(fact: Hypothesis, obligation: Obligation) -> bool:
    """Whether the fact is an earlier step about another action, or about the initial state.

    Examples for the goal ``Inv'`` under the action Receive: ``Init => Inv``, ``ASSUME Send PROVE Inv'``.
    """
    statement = fact.statement
    if isinstance(statement, Sequent):
        assumed = (t for t in statement.context if isinstance(t, Term))
        return any(level_of(t, obligation.definitions) is Level.ACTION for t in assumed)
    if not is_builtin(statement, "=>"):
        return False
    return obligation.goal in (statement.args[1], builtin("'", statement.args[1]))


def _has_unrelated_premise(fact: Hypothesis, obligation: Obligation) -> bool:
    """Whether the fact has a premise that occurs neither in the goal nor in any other fact.

    Example for the goal ``High!Next`` under the action Send: ``Init => High!Init``.
    """
    statement = fact.statement
    if not is_builtin(statement, "=>"):
        return False
    steps = (h for h in obligation.hidden if h.name.startswith("<") and h is not fact)
    mentioned = collect_symbols((obligation.goal, *(h.statement for h in (*obligation.hypotheses, *steps))))
    premises = (p.op for p in conjuncts(statement.args[0]) if isinstance(p, Apply) and not p.args)
    return any(p.kind is Kind.DEFINED and p not in mentioned for p in premises)


def _find_domains(obligation: Obligation) -> frozenset[Symbol]:
    r"""Return each defined set S in a hypothesis ``c \in S`` about a constant. These rarely need expanding.

    Example: ``Procs``, after ``NEW i \in Procs``.
    """
    members = (t.args for t in list_assumed_terms(obligation) if is_builtin(t, "\\in"))
    domains = (whole for x, whole in members if is_declared(x))
    return frozenset(s.op for s in domains if is_call(s) and not s.args)


def _contains_choose(body: Term) -> bool:
    return any(map(is_choose, subterms(body)))


def _find_opaque_symbols(facts: Sequence[Citable], obligation: Obligation) -> frozenset[Symbol]:
    """Return the symbols to leave unexpanded so that the facts apply. Formulas like TypeOK are excluded."""
    definitions = obligation.definitions
    formulas = {d for d in definitions if not d.arity and is_formula(definitions[d].body)}
    return frozenset(s for f in facts for s in f.symbols) - formulas
