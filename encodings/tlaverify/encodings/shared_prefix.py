"""Encode successive sequents, and reuse the encoding of their common prefix of hypotheses.

The cases of one obligation, and the obligations of one module, often share their first hypotheses.  The
encoding of a hypothesis only depends on itself, on the hypotheses before it, and on the forms of its symbols.
If these are the same as in the previous sequent, the encoding is reused.  So the text of a query is a
function of its sequent, whatever was encoded before.
"""

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from functools import lru_cache, partial
from typing import Final

from msgspec import Struct

from tlaverify.encodings import smt
from tlaverify.encodings.confine import FormOptions, FormSource, Key, check_sources, give_form
from tlaverify.encodings.encoder import Encoder, Mark
from tlaverify.encodings.extensionality import compare_arguments, mark_extensionality
from tlaverify.encodings.form_sources import Confinement
from tlaverify.encodings.rules import BINDERS, RULES
from tlaverify.encodings.rules.by_form import asserted
from tlaverify.encodings.script import script
from tlaverify.encodings.sequent import OpenSequent
from tlaverify.encodings.smt import FALSE, Expr
from tlaverify.encodings.statement import SmtAssertion, assertion_of
from tlaverify.encodings.stating import EVERYTHING, Stating
from tlaverify.encodings.twins import creates_witnesses, hash_shape, with_twin_triggers, without_witnesses
from tlaverify.kernel.mentions import symbols_in
from tlaverify.kernel.rewrite import conjuncts
from tlaverify.kernel.rules import RuleError, separate
from tlaverify.kernel.sequent import Definitions
from tlaverify.kernel.term import Kind, Symbol, Term, is_builtin

type Writer = Callable[[Encoder, Sequence[SmtAssertion], Sequence[str]], Iterable[str]]
"""From assertions and their names to scripts, one of which is satisfiable if the assertions are.

It must read the encoder before it returns.
"""

type _Stamp = tuple[bool, Term, tuple[tuple[FormSource, int], ...], tuple[bool, ...]]
"""Whether later formulas may be simplified by the hypothesis; the hypothesis; the steps for its symbols, with
the chosen types; whether its operators are predicates."""


class _Encoded(Struct, frozen=True):
    """An encoded hypothesis.

    before         the encoder's state before it, and the number of constants with several types so far.
    contradictory  whether its encoding is false, given the hypotheses before it; then ``statement`` is its
                   encoding without any assumptions.
    """

    stamp: _Stamp
    before: tuple[Mark, int]
    statement: SmtAssertion
    contradictory: bool


def write_script(enc: Encoder, assertions: Sequence[SmtAssertion], names: Sequence[str]) -> list[str]:
    return [script(enc, assertions, names)]


class SharedPrefix:
    """An encoder, with the hypotheses that it has asserted, in order."""

    def __init__(self, options: FormOptions) -> None:
        self._options: Final = options
        self._encoder: Final = Encoder(RULES, BINDERS, options.marks)
        self._encoder.derives_types = options.derived
        self._encoded: Final[list[_Encoded]] = []
        self._alternatives: Final[dict[Symbol, int]] = {}

    def scripts(
        self,
        goal: OpenSequent,
        definitions: Definitions,
        stating: Stating = EVERYTHING,
        write: Writer = write_script,
    ) -> Iterator[str | OpenSequent]:
        """The scripts for a sequent: one for each combination of types of the constants with several types.

        stating  which hypotheses the scripts state.  The forms always come from all of them.
        write    makes the scripts for one combination.

        If the forms alone show that the sequent is valid, its script would only say ``false``.  Then the
        sequent itself is returned in place of the script, to be proved without forms.  The sequent is valid
        if all scripts are unsatisfiable and all returned sequents are valid.

        Raises Unsupported if a term has no encoding.
        """
        self._encoder.define(definitions)
        confinement = Confinement(goal, self._options)
        choice: dict[Symbol, int] | None = {}
        while choice is not None:
            made, alternatives = self._script(goal, confinement, choice, stating, write)
            yield from made
            choice = _next_combination(choice, alternatives)

    def clear(self) -> None:
        """Drop all hypotheses.  Their values refer to the encoder, and these cycles would keep the memory."""
        self._truncate(0)

    def _script(
        self,
        goal: OpenSequent,
        confinement: Confinement,
        choice: Mapping[Symbol, int],
        stating: Stating,
        write: Writer,
    ) -> tuple[Iterable[str | OpenSequent], dict[Symbol, int]]:
        """The scripts (or sequent) for the types in ``choice``, and the number of types of each constant."""
        given: set[Key] = set()
        contradictory = False
        hypotheses = stating.chosen(goal.hypotheses)
        known = frozenset(goal.hypotheses)
        if hypotheses is not goal.hypotheses and not known.union(separate(known)).issuperset(hypotheses):
            raise RuleError("a hint has added a hypothesis")
        count = len(hypotheses)
        for n, hypothesis in enumerate(hypotheses):
            steps = confinement.needed(hypothesis, given)
            check_sources(steps, known)
            given.update(s.key for s in steps)
            contradictory = self._set_hypothesis(n, hypothesis, steps, choice, not stating.named)
            if contradictory:  # the hypotheses up to here contradict one another
                count = n + 1
                break
        self._truncate(count)
        here = self._here()
        try:
            statements = [s.statement for s in self._encoded]
            ends: list[Expr] = []
            if not contradictory:
                steps = confinement.needed(goal.goal, given)
                check_sources(steps, known)
                self._give_forms(steps, choice)
                ends = self._negated(goal.goal)
            alternatives = dict(self._alternatives)
            # if types were chosen, the contradiction may come from the choice and not from the sequent
            last = [statement.assertion for statement in statements[-1:]]
            if self._options.typed and not alternatives and FALSE in (*last, *ends):
                return [goal], alternatives
            names = stating.names(hypotheses[:count])
            if any("|" in name or "\\" in name for name in names):
                raise RuleError("the name of an assertion is no SMT-LIB symbol")
            if self._options.marks:
                statements = [*map(partial(self._guide, goal), hypotheses, statements)]
            if self._options.twins:
                ends = [*map(with_twin_triggers, ends)]
            return write(self._encoder, [*statements, *map(assertion_of, ends)], names), alternatives
        finally:
            self._turn_back(here)

    def _guide(self, goal: OpenSequent, hypothesis: Term, statement: SmtAssertion) -> SmtAssertion:
        """Keep a hypothesis that creates witnesses from doing so without end."""
        if not creates_witnesses(statement.assertion):
            return statement
        if _is_about_constants(hypothesis, goal.constants):
            return assertion_of(without_witnesses(statement.assertion))
        if self._options.twins and hash_shape(hypothesis) in map(hash_shape, conjuncts(goal.goal)):
            return assertion_of(with_twin_triggers(statement.assertion))
        return statement

    def _set_hypothesis(
        self, n: int, hypothesis: Term, steps: list[FormSource], choice: Mapping[Symbol, int], assumed: bool
    ) -> bool:
        """Make the hypothesis the n-th one; return whether its encoding contradicts those before it.

        assumed  whether later formulas may be simplified with this hypothesis.
        """
        enc = self._encoder
        terms = (hypothesis, *(t for s in steps for t in s.terms))
        operators = dict.fromkeys(op for t in terms for op in _hidden(t))
        stamp = (
            assumed,
            hypothesis,
            tuple((s, choice.get(s.key[0], 0)) for s in steps),
            tuple(map(enc.is_predicate, operators)),
        )
        if n < len(self._encoded) and self._encoded[n].stamp == stamp:
            return self._encoded[n].contradictory
        self._truncate(n)
        here = self._here()
        try:
            self._give_forms(steps, choice)
            e = asserted(enc, hypothesis)
            contradictory = enc.simplify(e) == FALSE
            if contradictory:
                with enc.without_assumptions():
                    e = asserted(enc, hypothesis)
            if assumed:
                enc.assume(e)
        except Exception:
            self._turn_back(here)
            raise
        self._encoded.append(_Encoded(stamp, here, assertion_of(_marked(hypothesis, e)), contradictory))
        return contradictory

    def _give_forms(self, steps: list[FormSource], choice: Mapping[Symbol, int]) -> None:
        with self._encoder.forming():
            for step in steps:
                give_form(self._encoder, step, self._options, choice, self._alternatives)

    def _negated(self, goal: Term) -> list[Expr]:
        """The assertions that say that the goal is false."""
        enc = self._encoder
        negated = smt.not_(enc.formula(goal, {}))
        if negated == FALSE:  # encode it without assumptions, as a contradictory hypothesis
            with enc.without_assumptions():
                negated = smt.not_(enc.formula(goal, {}))
        return [mark_extensionality(negated), *compare_arguments(enc)]

    def _here(self) -> tuple[Mark, int]:
        return self._encoder.mark(), len(self._alternatives)

    def _turn_back(self, place: tuple[Mark, int]) -> None:
        mark, alternatives = place
        self._encoder.rewind(mark)
        while len(self._alternatives) > alternatives:
            self._alternatives.popitem()

    def _truncate(self, n: int) -> None:
        """Drop all hypotheses but the first ``n``."""
        if n < len(self._encoded):
            self._turn_back(self._encoded[n].before)
            del self._encoded[n:]


@lru_cache(1024)
def _is_about_constants(hypothesis: Term, witnesses: tuple[Symbol, ...]) -> bool:
    """Whether it is like an ASSUME: it mentions neither a variable nor the parameter of an action."""
    return not any(s.kind is Kind.VARIABLE or s in witnesses for s in symbols_in(hypothesis))


def _marked(hypothesis: Term, e: Expr) -> Expr:
    """Mark the equalities in a hypothesis for extensionality, as in a negated goal: ``a # b`` has a witness.

    A hypothesis with quantifiers is only marked if it is a negation: these are negated disjuncts of the goal,
    or the negated goal for a witness.
    """
    return mark_extensionality(e) if not e.quantified or is_builtin(hypothesis, "~") else e


def _next_combination(
    choice: Mapping[Symbol, int], alternatives: Mapping[Symbol, int]
) -> dict[Symbol, int] | None:
    """The next combination of types after ``choice``, or None after the last.

    alternatives  the number of possible types of each constant.
    """
    made = list(alternatives)
    while made:
        last = made.pop()
        n = choice.get(last, 0) + 1
        if n < alternatives[last]:
            return {**{s: choice.get(s, 0) for s in made}, last: n}
    return None


@lru_cache(1024)
def _hidden(term: Term) -> tuple[Symbol, ...]:
    """The operators in the term whose definitions are not expanded."""
    return tuple(s for s in symbols_in(term) if s.kind is Kind.DEFINED)
