r"""Decide whether the ASSUMEs speak about the subject of a guess.  Such a guess must follow from them.

    ASSUME Retries \in Nat    speaks about ``0 < Retries``, because it mentions Retries
    ASSUME Node # {}          leaves ``"none" \notin Node`` open, because it gives the elements no type

Every mention counts, also through a definition or in an instantiated module.  Only a type may be added to
ASSUMEs that state none, as ``N \in Int`` to ``N > 0`` (ADR 089).
"""

from collections.abc import Iterator
from typing import Final

from tlaverify.induction.assumptions.model_assumptions import holds_in_model
from tlaverify.induction.problem.formulas import list_constants
from tlaverify.kernel.mentions import reached, reached_subterms, symbols_in
from tlaverify.kernel.rewrite import children
from tlaverify.kernel.shapes import is_declared
from tlaverify.kernel.term import Apply, Bind, Num, Str, Symbol, Term, builtin, is_builtin, is_builtin_of, ref
from tlaverify.models.evaluate.values import Model
from tlaverify.models.states.constants.modelled import SystemWithExamples
from tlaverify.models.systems.unfold import all_conjuncts, unfold_head

_SIZES: Final = ("Cardinality", "IsFiniteSet", "Len")
_STANDARD_SETS: Final = ("Nat", "Int", "Real", "STRING", "BOOLEAN")
_MEMBERSHIPS: Final = ("\\in", "\\notin", "\\subseteq")


class StatedConstants:
    """What the ASSUMEs of a system say about its constants.  ``parts`` are their conjuncts.

    instances  whether those of instantiated modules count.
    """

    def __init__(self, system: SystemWithExamples, instances: bool = True) -> None:
        self._system: Final = system
        instantiated = (fact.statement for fact in system.module.instantiated_assumes if instances)
        assumed = (*system.assumed, *(formula for formula in instantiated if isinstance(formula, Term)))
        self.parts: Final = [part for formula in assumed for part in all_conjuncts(formula, system.own)]

    def speak_about(self, guess: Term) -> bool:
        r"""Whether an ASSUME restricts the subject of the guess.  That of ``Nil \notin Node`` is Nil."""
        claim = guess.body if isinstance(guess, Bind) else guess
        typed = self.list_constants(claim.args[0]) if is_builtin_of(claim, _MEMBERSHIPS) else []
        return any(
            self._speaks_about(part, constant, guess)
            for constant in typed or self.list_constants(guess)
            for part in self.parts
            if constant in self.list_constants(part)
        )

    def list_constants(self, term: Term) -> list[Symbol]:
        """The declared constants that the term mentions, also through definitions."""
        return list_constants(term, self._system.own)

    def _speaks_about(self, part: Term, constant: Symbol, guess: Term) -> bool:
        if self._separates_label(part):  # but ``Mode # "off"`` allows more than one mode
            return is_builtin(guess, "=") and guess.args[0] == ref(constant)
        if guess == builtin("\\in", ref(constant), builtin("Int")):  # unless it may be "unlimited"
            return any(map(self._is_label, reached_subterms([part], self._system.own)))
        if guess == builtin("\\in", ref(constant), builtin("Nat")) and self._is_only_ordered(constant):
            return False
        if is_builtin(guess, "\\notin") and isinstance(null := guess.args[0], Str):
            # ``\A n \in Node : Weight[n] > 0`` looks like a type, but does not allow "none" as a node.
            is_allowed = holds_in_model(self._system, part, {constant: frozenset([null.value])})
            return is_allowed and self._may_give_type(part, constant, guess)
        claim = guess.body if isinstance(guess, Bind) else guess
        if is_builtin_of(claim, _MEMBERSHIPS) or _is_disjointness(claim):
            return self._may_give_type(part, constant, guess)
        return True

    def _is_only_ordered(self, constant: Symbol) -> bool:
        """Whether the ASSUMEs only compare it with constants of which they say no more: ``Soft <= Hard``."""
        related = [constant]
        for one in related:  # grows during the iteration
            for part in (part for part in self.parts if one in self.list_constants(part)):
                constants = self.list_constants(part)
                if not is_builtin_of(part, ("<", "<=")) or {*part.args} != {*map(ref, constants)}:
                    return False
                related += (other for other in constants if other not in related)
        return True

    def _may_give_type(self, part: Term, constant: Symbol, guess: Term) -> bool:
        """A type can be written in countless ways.  So all forms count, apart from a few known ones."""
        own = self._system.own
        texts = [*reached([part], own)]
        if not any(_reads_elements(text, ref(constant)) for text in texts):
            return False
        if is_builtin_of(part, _MEMBERSHIPS) and constant not in (left := self.list_constants(part.args[0])):
            # This types the left side.  But ``T \subseteq S`` passes the negative numbers of T on to S.
            others = [other for other in self.parts if other != part and {*left} & {*symbols_in(other, own)}]
            is_reversed = not {*left}.isdisjoint(self.list_constants(guess))
            return is_reversed or any(map(_is_negative, reached_subterms(others, own)))
        # ``\A Q, R \in Quorum : Q \cap R # {}`` names nothing that a type could be made of.
        return any(value != ref(constant) for text in texts for value in _list_named_values(text))

    def _separates_label(self, part: Term) -> bool:
        r"""``Nil \notin Node`` or ``Nil # Busy`` does not say that Nil may be anything else."""
        if not is_builtin(part, "~") or not is_builtin_of(part.args[0], ("=", "\\in")):
            return False
        return self._is_label(unfold_head(part.args[0].args[0], self._system.own))

    def _is_label(self, term: Term) -> bool:
        value = self._system.examples.get(term.op) if isinstance(term, Apply) else None
        return isinstance(term, Str) or is_builtin(term, "STRING") or isinstance(value, Model | str)


def _is_disjointness(term: Term) -> bool:
    return is_builtin(term, "=") and is_builtin(term.args[0], "\\cap") and term.args[1] == builtin("{}")


def _reads_elements(term: Term, constant: Term) -> bool:
    """Whether the term uses more of the constant than its size, its domain, or what it does not contain."""
    if isinstance(term, Apply) and term.op.name in _SIZES and term.args == (constant,):
        return False
    if is_builtin(term, "=") and builtin("DOMAIN", constant) in term.args:
        return False
    if _is_disjointness(term):
        sides = children(next(iter(children(term))))
        return any(side != constant and _reads_elements(side, constant) for side in sides)
    if is_builtin(term, "~") and is_builtin(term.args[0], "\\in") and term.args[0].args[1] == constant:
        return _reads_elements(term.args[0].args[0], constant)
    is_use = isinstance(term, Apply) and ref(term.op) == constant
    return is_use or any(_reads_elements(child, constant) for child in children(term))


def _list_named_values(term: Term) -> Iterator[Term]:
    """The literals, standard sets and constants in the term, apart from selectors as in ``e[1]``."""
    if is_declared(term) or isinstance(term, Num | Str) or is_builtin_of(term, _STANDARD_SETS):
        yield term
    is_selection = is_builtin(term, "APPLY") and isinstance(term.args[1], Num | Str)
    for child in [*children(term)][: 1 if is_selection else None]:
        yield from _list_named_values(child)


def _is_negative(term: Term) -> bool:
    """Whether the term may bring negative numbers into a type."""
    return is_builtin_of(term, ("Int", "-.", "-")) or (isinstance(term, Num) and term.value < 0)
