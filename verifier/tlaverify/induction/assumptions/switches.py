r"""Find the switches that a TLC model sets.  They belong to the question, and are no guesses (ADR 089).

A switch selects a variant of the specification, often one with a known bug.  People give it a type, as in
``ASSUME SkipCheck \in BOOLEAN``, without claiming that every variant is correct.

    SkipCheck = FALSE      a Boolean
    Mode = "safe"          a mode, as a string
    Mode = Safe            a mode, as one of some constants; it then also differs from the others
    Bugs = {}              a set that the specification only asks for single modes: ``"lost" \in Bugs``
"""

from collections.abc import Container, Iterator
from functools import cached_property

from msgspec import Struct

from tlaverify.induction.assumptions.model_assumptions import holds_in_model
from tlaverify.induction.problem.formulas import list_constants
from tlaverify.kernel.mentions import reached_subterms
from tlaverify.kernel.rewrite import children
from tlaverify.kernel.term import Str, Symbol, Term, builtin, is_builtin, is_builtin_of, negation, ref
from tlaverify.models.evaluate.sorts import Sort
from tlaverify.models.evaluate.values import Boolean, Model
from tlaverify.models.states.constants.modelled import SystemWithExamples
from tlaverify.models.states.constants.sorts import sorts_of
from tlaverify.models.systems.unfold import all_conjuncts, unfold_head


def list_switches(system: SystemWithExamples, checks: Term, released: Container[Symbol]) -> tuple[Term, ...]:
    """The formulas that give the switches their values, unless an ASSUME does.

    checks    the conjunction of the model's checks.
    released  the constants about which the user has said something else on the command line.
    """
    finder = _SwitchFinder(system, [*reached_subterms([system.specification, checks], system.own)])
    assumed = [part for formula in system.assumed for part in all_conjuncts(formula, system.own)]
    # A model that violates an ASSUME is reported as such, and not as a contradiction.
    violated = [part for part in assumed if holds_in_model(system, negation(part))]
    invalid = {constant for part in violated for constant in list_constants(part, system.own)}
    used = {c for c in system.examples if ref(c) in finder.terms}
    # A switch may act through an ASSUME alone, as in ``Strict => Limit <= 1``.
    related = (set(list_constants(part, system.own)) for part in assumed)
    used.update(*[group for group in related if group & used])
    constants = (c for c in system.examples if c in used and c not in released and c not in invalid)
    return tuple(formula for c in constants for formula in finder.fix_value(c) if formula not in assumed)


class _SwitchFinder(Struct, dict=True):
    """``terms`` are all parts of the specification and of its checks."""

    system: SystemWithExamples
    terms: list[Term]

    def fix_value(self, constant: Symbol) -> Iterator[Term]:
        """Nothing if the constant is no switch."""
        value = self.system.examples[constant]
        term = ref(constant)
        if isinstance(value, Boolean):
            yield builtin("=", term, builtin("TRUE" if value.value else "FALSE"))
        elif isinstance(value, str) and self._is_mode(constant):
            yield builtin("=", term, Str(value))
        elif isinstance(value, Model) and value.name != constant.name and self._is_mode(constant):
            yield from self._compare_with_labels(constant)
        elif isinstance(value, frozenset) and self._is_set_of_modes(constant):
            modes = sorted(element for element in value if isinstance(element, str))
            if len(modes) == len(value):
                yield builtin("=", term, builtin("{}", *map(Str, modes)))

    def _is_mode(self, constant: Symbol) -> bool:
        """Whether its value is one of some listed choices, or can only decide a condition.

        Any other is a label such as ``Idle = "idle"``, or an element such as the root of a network.
        """
        sorts = sorts_of(self.system)
        elements = [part for other in self.system.constants for part in sorts.of(other).list_parts()[1:]]
        if self.system.examples[constant] in sorts.of(constant).labels or self._has_choices(ref(constant)):
            return True
        return sorts.of(constant) not in (*self._stored_sorts, *elements)

    def _has_choices(self, constant: Term) -> bool:
        """Whether a formula lists its values, or a condition compares it with a string."""
        own = self.system.own
        terms = (*reached_subterms(self.system.assumed, own), *self.terms)
        sets = (term.args[1] for term in terms if is_builtin(term, "\\in") and term.args[0] == constant)
        if any(is_builtin(unfold_head(choices, own), "{}") for choices in sets):
            return True
        for disjunction in (term for term in terms if is_builtin(term, "\\/")):
            if all(is_builtin(case, "=") and case.args[0] == constant for case in disjunction.args):
                return True
        comparisons = (term for term in self.terms if is_builtin(term, "=") and constant in term.args)
        return any(isinstance(unfold_head(side, own), Str) for term in comparisons for side in term.args)

    @cached_property
    def _stored_sorts(self) -> list[Sort]:
        """The sorts that occur in states."""
        return [part for v in self.system.variables for part in sorts_of(self.system).of(v).list_parts()]

    def _compare_with_labels(self, mode: Symbol) -> Iterator[Term]:
        examples = self.system.examples
        sorts = sorts_of(self.system)
        for label, value in examples.items():
            if label != mode and isinstance(value, Model) and sorts.of(label) is sorts.of(mode):
                equation = builtin("=", ref(mode), ref(label))
                yield equation if value == examples[mode] else negation(equation)

    def _is_set_of_modes(self, constant: Symbol) -> bool:
        r"""Whether it is only used in tests such as ``"lost" \in Bugs``, also through an operator."""
        uses = [term for term in self.terms if ref(constant) in children(term)]
        elements = sorts_of(self.system).of(constant).list_parts()[1:]
        has_modes = any(sort.labels and sort not in self._stored_sorts for sort in elements)
        return has_modes and all(is_builtin_of(use, ("\\in", "\\notin")) for use in uses)
