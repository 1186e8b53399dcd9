r"""State a cube as a lemma: an implication with the names that the specification gives its own variables.

Before: the cube ``<<x0, x1, x2>> \in vote /\ ~(<<x1, x2>> \in proposal)``
After:  ``\A n \in Node, r \in Round, v \in Value : <<n, r, v>> \in vote => <<r, v>> \in proposal``
"""

import re
from collections import Counter
from collections.abc import Container, Mapping, Sequence
from typing import Final

from tlaverify.induction.problem.formulas import list_bounds
from tlaverify.induction.problem.fresh_names import choose_noun, is_keyword
from tlaverify.kernel.binders import bind, exists, forall, fresh, fresh_like, instantiate
from tlaverify.kernel.mentions import reached_subterms, variables_in
from tlaverify.kernel.rewrite import conjuncts, map_children
from tlaverify.kernel.shapes import build_implication
from tlaverify.kernel.term import (
    Apply,
    Bind,
    Bound,
    Symbol,
    Term,
    builtin,
    conjunction,
    disjunction,
    is_builtin,
    negation,
    ref,
)
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.models.systems.unfold import unfold_head
from tlaverify.search.infer.ic3.labels import LabelSets
from tlaverify.search.infer.ic3.ranges import RangedLemma, narrow_ranges
from tlaverify.search.infer.ic3.vocabulary import (
    CubeLiteral,
    PredicateRole,
    PredicateVocabulary,
    QuantifiedCube,
)
from tlaverify.search.shortening.simplify import negate

_GENERATED: Final = "x"
_FEW_LEMMAS: Final = 8
"""More are grouped.  That is how people write them, and the table reads all actions again for each row."""


class LemmaWriter:
    """``taken`` has the names that no bound variable may have, besides those of the module."""

    def __init__(
        self, system: TransitionSystem, vocabulary: PredicateVocabulary, taken: Container[str]
    ) -> None:
        self._system: Final = system
        self._sorts: Final = vocabulary.sorts
        self._labels: Final = LabelSets(vocabulary.predicates)
        self._predicates: Final = self._labels.predicates
        self._taken: Final = taken
        self._usual: Final[dict[Term, Counter[str]]] = {}
        """The names of the specification's own variables over each set."""
        bounds = (bound for action in system.actions for bound in action.parameters)
        for bound in (*bounds, *list_bounds(reached_subterms([system.next], system.own))):
            if bound.domain and (found := re.match(r"[a-z](?=[\d_]*\Z)", bound.symbol.name)):
                self._usual.setdefault(unfold_head(bound.domain, system.own), Counter())[found[0]] += 1

    def state_all(self, cubes: Sequence[QuantifiedCube]) -> dict[QuantifiedCube, Term]:
        """The formula that states each cube.  Several may share one."""
        joined = self._labels.join(cubes)
        formulas = self._group(list(dict.fromkeys(joined.values())))
        return {cube: formulas[own] for cube, own in joined.items()}

    def _group(self, cubes: Sequence[QuantifiedCube]) -> dict[QuantifiedCube, Term]:
        """Among many cubes, those with a common premise get one formula."""
        formulas: dict[QuantifiedCube, Term] = {}
        left = list(cubes)
        while len(cubes) > _FEW_LEMMAS and left:
            counts = Counter(predicate for cube in left for predicate in self._list_premises(cube))
            if not counts or counts.most_common(1)[0][1] < 2:
                break
            premise = counts.most_common(1)[0][0]
            group = [cube for cube in left if premise in self._list_premises(cube)]
            formulas |= dict.fromkeys(group, self._state_group(premise, group))
            left = [cube for cube in left if cube not in group]
        return formulas | {cube: self._state(cube, cube.literals, {}, set()) for cube in left}

    def _list_premises(self, cube: QuantifiedCube) -> dict[int, CubeLiteral]:
        """By their predicates, the literals that may head a group."""
        found: dict[int, CubeLiteral] = {}
        for literal in cube.literals if len(cube.literals) > 1 else ():
            predicate = self._predicates[literal.predicate]
            is_plain = predicate.role in (PredicateRole.LATCH, PredicateRole.REGION)
            is_plain = is_plain and len({*literal.variables}) == len(literal.variables)
            if (
                is_plain
                and predicate.term
                and not is_builtin(predicate.term, "~")
                and self._reads_state(predicate.term)
            ):
                found.setdefault(literal.predicate, literal)
        return found

    def _reads_state(self, formula: Term) -> bool:
        return bool(variables_in(formula, self._system.definitions))

    def _state_group(self, premise: int, cubes: Sequence[QuantifiedCube]) -> Term:
        predicate = self._predicates[premise]
        used: set[str] = set()
        symbols = self._name_variables(predicate.sorts, used)
        parts = []
        for cube in cubes:
            head = self._list_premises(cube)[premise]
            rest = [literal for literal in cube.literals if literal != head]
            parts.append(self._state(cube, rest, dict(zip(head.variables, symbols, strict=True)), set(used)))
        given = list(conjuncts(predicate.apply(list(map(ref, symbols)))))
        lemma = narrow_ranges(self._sorts, RangedLemma([*map(Bound, symbols, predicate.sorts)], given, parts))
        return forall(lemma.bounds, build_implication(lemma.given, conjunction(lemma.shown)))

    def _state(
        self,
        cube: QuantifiedCube,
        literals: Sequence[CubeLiteral],
        outer: Mapping[int, Symbol],
        used: set[str],
    ) -> Term:
        """That no values of the other variables satisfy these literals of the cube."""
        literals = sorted(literals, key=self._rank_literal)
        mentioned = [*dict.fromkeys(v for one in literals for v in one.variables if v not in outer)]
        inner = sorted(
            mentioned, key=lambda v: [cube.sorts[other] for other in mentioned].index(cube.sorts[v])
        )
        sorts = [cube.sorts[variable] for variable in inner]
        own = self._name_variables(sorts, used)
        named = {**outer, **dict(zip(inner, own, strict=True))}
        symbols = [named[variable] for variable in range(len(cube.sorts))]
        given: list[Term] = []
        shown: list[Term] = []
        for literal in literals:
            formula = self._state_literal(literal, symbols)
            if is_builtin(formula, "~"):
                shown.append(formula.args[0])
            else:
                given += (part for part in conjuncts(formula) if part not in given)
        shown = [conjunction([part for part in conjuncts(one) if part not in given]) for one in shown]
        _merge_orders(given, shown)
        lemma = narrow_ranges(self._sorts, RangedLemma([*map(Bound, own, sorts)], given, shown))
        given = list(lemma.given)
        shown = list(lemma.shown)
        if any(map(self._reads_state, shown)):  # conditions on constants are premises then
            given += (negate(one) for one in shown if not self._reads_state(one))
            shown = list(filter(self._reads_state, shown))
        if not shown and given:
            last = max(reversed(given), key=lambda one: (self._reads_state(one), not _is_region(one)))
            given.remove(last)
            shown.append(negate(last))
        body = self._rename_inner(build_implication(given, disjunction(shown)), used)
        return forall(lemma.bounds, body)

    def _rank_literal(self, literal: CubeLiteral) -> tuple[bool, bool, CubeLiteral]:
        """Premises about the state come first, so that their variables are numbered first."""
        predicate = self._predicates[literal.predicate]
        return predicate.is_side, predicate.term is None or is_builtin(predicate.term, "~"), literal

    def _state_literal(self, literal: CubeLiteral, symbols: Sequence[Symbol]) -> Term:
        predicate = self._predicates[literal.predicate]
        own = [symbols[variable] for variable in literal.variables]
        if predicate.term is not None:
            return predicate.apply(list(map(ref, own)))
        hidden = [fresh(_GENERATED) for _ in predicate.hidden]
        parts = [negate(self._state_literal(one, [*own, *hidden])) for one in predicate.clause]
        bounds = []
        for symbol, sort in zip(hidden, predicate.hidden, strict=True):
            tests = (part for part in parts[:-1] if is_builtin(part, "\\in") and part.args[0] == ref(symbol))
            test = next(tests, None)
            bounds.append(Bound(symbol, test.args[1] if isinstance(test, Apply) else sort))
            parts = [part for part in parts if part is not test]
        given = [one for part in parts for one in conjuncts(part)]
        found = narrow_ranges(self._sorts, RangedLemma(bounds, given))
        return negation(exists(found.bounds, conjunction(found.given)))

    def _choose_stem(self, sort: Term) -> str:
        head = unfold_head(sort, self._system.own)
        if head in self._usual:
            return self._usual[head].most_common(1)[0][0]
        is_number = isinstance(head, Apply) and head.op.name in ("Nat", "Int", "..", "\\")
        return "i" if is_number else (choose_noun(sort)[:1].lower() or _GENERATED)

    def _is_free(self, name: str, used: set[str]) -> bool:
        return not (
            name in used or name in self._taken or name in self._system.module.scope.names or is_keyword(name)
        )

    def _take_name(self, stem: str, used: set[str], is_numbered: bool) -> str:
        number = int(is_numbered)
        while not self._is_free(name := f"{stem}{number or ''}", used):
            number += 1
        used.add(name)
        return name

    def _name_variables(self, sorts: Sequence[Term], used: set[str]) -> list[Symbol]:
        stems = list(map(self._choose_stem, sorts))
        return [fresh(self._take_name(stem, used, stems.count(stem) > 1)) for stem in stems]

    def _rename_inner(self, term: Term, used: set[str]) -> Term:
        """No inner variable may hide an outer one."""
        if not isinstance(term, Bind):
            return map_children(term, lambda part: self._rename_inner(part, used))
        inner = set(used)
        bounds = []
        for bound in term.bounds:
            stem = bound.symbol.name
            if re.fullmatch(rf"{_GENERATED}(\W?\d+)?", stem) or not stem.isidentifier():
                stem = self._choose_stem(bound.domain) if bound.domain and not bound.domain.free else "a"
            domain = bound.domain and self._rename_inner(bound.domain, used)
            bounds.append(Bound(fresh_like(bound.symbol, self._take_name(stem, inner, False)), domain))
        body = instantiate(term, [ref(bound.symbol) for bound in bounds])
        return bind(term.binder, bounds, self._rename_inner(body, inner))


def _is_region(formula: Term) -> bool:
    """It reads better as a premise."""
    return is_builtin(formula, "\\in") and is_builtin(formula.args[1], "{}")


def _merge_orders(given: list[Term], shown: list[Term]) -> None:
    """``i < j`` for the premise ``i <= j`` with the conclusion ``i = j``."""
    for place, premise in enumerate(given):
        if is_builtin(premise, "<="):
            equations = [builtin("=", *premise.args), builtin("=", *reversed(premise.args))]
            if any(one in shown for one in equations):
                given[place] = builtin("<", *premise.args)
                shown[:] = (one for one in shown if one not in equations)
