"""Collect the formulas and the numbers that the guards, the assignments and the goals mention.

Each bound variable gives way to the patterns of its domain, so ``m.bal < b`` for a message m becomes a
comparison of two ballots.
"""

from collections.abc import Sequence
from typing import Final

from tlaverify.kernel.binders import exists, free_variables, open_bind
from tlaverify.kernel.mentions import mentions_next
from tlaverify.kernel.rewrite import map_children, substitute, subterms
from tlaverify.kernel.shapes import is_filter, is_function, is_quantified, is_universal, is_variable
from tlaverify.kernel.term import (
    Apply,
    Bind,
    Bound,
    Num,
    Str,
    Term,
    builtin,
    conjunction,
    disjunction,
    is_builtin,
    is_builtin_of,
    negation,
    ref,
)
from tlaverify.models.systems.patterns import bound_patterns
from tlaverify.models.systems.unfold import all_conjuncts, unfold_head
from tlaverify.search.infer.ic3.cases import GuardedCase
from tlaverify.search.infer.ic3.sorts import RangeSorts, list_fields

_TRUE: Final = builtin("TRUE")
_FALSE: Final = builtin("FALSE")
_CONNECTIVES: Final = ("/\\", "\\/", "~", "=>", "<=>", "IF")
_ARITHMETIC: Final = ("+", "-", "*", "%", "\\div", "Len")
_MAX_VISITS: Final = 20_000
"""Nested quantifiers over messages multiply their patterns.  No search could use more atoms than this."""


class TextAtoms:
    """The findings so far, each once and in the order of the text.

    formulas  state predicates.
    searches  for each quantifier over one plain variable: the variable, and the conditions on a witness.
              The witness of a universal quantifier violates it.
    numbers   the terms that are ordered, or computed with arithmetic.
    related   the pairs of terms that are compared, or of which one is assigned to the other.
    """

    def __init__(self, sorts: RangeSorts) -> None:
        self._sorts: Final = sorts
        self._definitions: Final = sorts.definitions
        self._visits = 0
        self.formulas: Final[dict[Term, None]] = {}
        self.searches: Final[list[tuple[Apply, list[Term]]]] = []
        self.numbers: Final[dict[Term, None]] = {}
        self.related: Final[dict[tuple[Term, ...], None]] = {}

    def read_case(self, case: GuardedCase) -> None:
        case = self._eliminate_copies(case)
        for values in self._sorts.list_bindings(case.parameters):
            parts = [self._fold(substitute(part, values)) for part in case.parts]
            if _FALSE in parts:
                continue
            domains = ((ref(b.symbol), b.domain) for b in case.parameters if b.domain)
            tests = (substitute(builtin("\\in", *pair), values) for pair in domains)
            parts += (test for test in tests if self._is_selective(test))
            self._hide_parameters(parts)
            for part in parts:
                self.read_formula(part)

    def _eliminate_copies(self, case: GuardedCase) -> GuardedCase:
        """Replace each parameter that a guard such as ``voters[n] = vs`` equates with a set or a function."""
        for bound in case.parameters:
            own = ref(bound.symbol)
            guards = (p for p in case.parts if is_builtin(p, "=") and not mentions_next(p, self._definitions))
            values = (side for guard in guards if own in guard.args for side in guard.args)
            value = next(
                (one for one in values if bound.symbol not in one.free and self._sorts.reads_state(one)), None
            )
            is_last = not any(b.domain and bound.symbol in b.domain.free for b in case.parameters)
            if value is not None and is_last and bound.domain and self._sorts.is_structure(bound.domain):
                parts = (
                    substitute(part, {bound.symbol: value})
                    for part in (*case.parts, builtin("\\in", own, bound.domain))
                )
                case = GuardedCase(case.action, tuple(b for b in case.parameters if b != bound), tuple(parts))
        return case

    def _is_selective(self, test: Term) -> bool:
        return is_builtin(test, "\\in") and not self._sorts.is_fixed(test.args[1])

    def _hide_parameters(self, parts: Sequence[Term]) -> None:
        """A parameter that no assignment uses only witnesses a guard, such as the quorum that has voted."""
        used = {v for part in parts if mentions_next(part, self._definitions) for v in part.free}
        guards = conjunction([part for part in parts if part.free - used])
        hidden = [variable for variable in free_variables(guards) if variable not in used]
        if hidden and all(variable in self._sorts.of for variable in hidden):
            self.formulas[exists((Bound(v, self._sorts.of[v]) for v in hidden), guards)] = None

    def read_formula(self, formula: Term, is_claim: bool = False) -> None:
        """``is_claim``: whether the formula is true in all states, and so is no use as an atom."""
        self._visits += 1
        head = unfold_head(formula, self._definitions)
        if self._visits > _MAX_VISITS or head in (_TRUE, _FALSE):
            return
        if is_claim and is_builtin_of(head, ("\\in", "\\subseteq")):  # a type
            return
        is_action = mentions_next(head, self._definitions)
        if head is not formula and not is_action:
            head = self._fold(head)
        is_claim = is_claim and (is_universal(head) or is_builtin(head, "/\\"))
        is_compound = is_builtin_of(head, _CONNECTIVES)
        if not is_action and not is_claim and (not is_compound or head is not formula):
            self.formulas[formula] = None
        if is_quantified(head):
            self._read_binder(bound_patterns(head), is_claim)
        elif is_builtin_of(head, _CONNECTIVES):
            for part in head.args:
                self.read_formula(part, is_claim)
        elif is_builtin(head, "=") and is_builtin(head.args[0], "'") and is_variable(head.args[0].args[0]):
            self._read_assignment(head.args[0].args[0], head.args[1])
        elif is_builtin_of(head, ("<", "<=", "=")) and not is_action:
            self.related[head.args] = None
            for side in head.args:
                if not is_builtin(head, "=") or self._is_computed(side):
                    self.numbers[side] = None

    def _is_computed(self, value: Term) -> bool:
        is_count = isinstance(value, Apply) and value.op.name == "Cardinality"
        return is_count or is_builtin_of(unfold_head(value, self._definitions), _ARITHMETIC)

    def _read_binder(self, binder: Bind, is_claim: bool = False) -> None:
        bounds, body = open_bind(binder)
        for values in self._sorts.list_bindings(bounds):
            instance = self._fold(substitute(body, values))
            tests = [substitute(builtin("\\in", ref(b.symbol), b.domain), values) for b in bounds if b.domain]
            tests = list(filter(self._is_selective, tests))
            if instance not in (_TRUE, _FALSE):
                for test in tests:
                    self.read_formula(test)
            self.read_formula(instance, is_claim)
            (variable, *others) = (values.get(bound.symbol) for bound in bounds)
            is_plain = not others and isinstance(variable, Apply) and variable.op in self._sorts.of
            if is_plain and not is_claim and not mentions_next(instance, self._definitions):
                assert isinstance(variable, Apply)
                self.searches.append((variable, [*tests, *self._list_conditions(binder, instance)]))

    def _list_conditions(self, binder: Bind, body: Term) -> list[Term]:
        if not is_universal(binder):
            return list(all_conjuncts(body, self._definitions))
        if is_builtin(body, "=>"):
            return [*all_conjuncts(body.args[0], self._definitions), negation(body.args[1])]
        return [negation(body)]

    def _read_assignment(self, path: Term, value: Term) -> None:
        """What is true of the path directly after the step may stay true for a while."""
        head = unfold_head(value, self._definitions)
        if head == path or mentions_next(head, self._definitions):
            return
        if is_builtin(head, "EXCEPT"):
            self._read_assignment(path, head.args[0])
            self._read_assignment(builtin("APPLY", path, head.args[1]), head.args[2])
        elif is_builtin(head, "IF"):
            self.read_formula(head.args[0])
            for branch in head.args[1:]:
                self._read_assignment(path, branch)
        elif is_builtin(head, "REC"):
            for name, field in list_fields(head).items():
                self._read_assignment(builtin("APPLY", path, name), field)
        elif is_builtin(head, "\\cup") and is_builtin(head.args[1], "{}"):
            self.formulas.update(dict.fromkeys(builtin("\\in", new, path) for new in head.args[1].args))
        elif is_filter(head):
            self._read_binder(head)
        elif is_function(head) and len(head.bounds) == 1:
            bounds, body = open_bind(head)
            for values in self._sorts.list_bindings(bounds):
                entry = builtin("APPLY", path, ref(bounds[0].symbol))
                self._read_assignment(substitute(entry, values), substitute(body, values))
        elif self._is_computed(value):
            self.numbers[value] = None
        self.related[path, value] = None
        is_update = path in subterms(value)  # such as a counter's increment
        if not is_update and (self._is_computed(value) or self._sorts.list_types(value)):
            self.formulas[builtin("=", path, value)] = None

    def _fold(self, term: Term) -> Term:
        """Compute the fields of patterns, and the comparisons of labels."""
        term = map_children(term, self._fold)
        if is_builtin(term, "APPLY"):
            whole = unfold_head(term.args[0], self._definitions)
            return (
                list_fields(whole).get(term.args[1], term) if is_builtin_of(whole, ("REC", "<<>>")) else term
            )
        if is_builtin_of(term, ("=", "\\in")) and isinstance(term.args[0], Num | Str):
            other = term.args[1]
            if is_builtin(term, "=") or is_builtin(other, "{}"):
                options = other.args if is_builtin(other, "{}") and is_builtin(term, "\\in") else (other,)
                if all(isinstance(option, Num | Str) for option in options):
                    return _TRUE if term.args[0] in options else _FALSE
        return _fold_connective(term)


def _fold_connective(term: Term) -> Term:
    if not is_builtin_of(term, ("/\\", "\\/", "~", "=>")) or {_TRUE, _FALSE}.isdisjoint(term.args):
        return term
    if term.op.name == "/\\":
        return _FALSE if _FALSE in term.args else conjunction([part for part in term.args if part != _TRUE])
    if term.op.name == "\\/":
        return _TRUE if _TRUE in term.args else disjunction([part for part in term.args if part != _FALSE])
    if term.op.name == "~":
        return _TRUE if term.args[0] == _FALSE else _FALSE
    premise, conclusion = term.args
    return _fold_connective(builtin("\\/", _fold_connective(negation(premise)), conclusion))
