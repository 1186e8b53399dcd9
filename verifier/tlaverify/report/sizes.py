"""Say for which constants a proof holds."""

from collections.abc import Sequence
from typing import Final

from tlaverify.explain.layout import enumerated
from tlaverify.kernel.shapes import is_declared
from tlaverify.kernel.term import Apply, Num, Term, builtin, is_builtin
from tlaverify.language.semantics.printing import ONE_LINE, show

_MAX_PAIRS: Final = 2
"""More formulas ``A # B`` than this become one list of distinct constants."""


def describe_sizes(
    fixed: Sequence[str],
    guesses: Sequence[Term] = (),
    otherwise: str = "constants of every size",
    *,
    switches: Sequence[str] = (),
    bounds: Sequence[str] = (),
) -> str:
    r"""``for N = 2``, or ``for every nonempty Node with Nil \notin Node, with SkipCheck = FALSE``.

    fixed     the phrases of ``constants.sizes.list_fixed_sizes``.
    guesses   the assumptions that the user has not stated.  Each is named.
    switches  the values of the model's switches on which the proof rests.
    bounds    the limits that follow from the assumptions: ``Proc has at most 1 element``.
    """
    plain = [phrase for phrase in fixed if phrase not in switches]
    sizes = _describe_constants(plain, guesses, "constants" if bounds else otherwise)
    if unsaid := [bound for bound in bounds if not _is_said(bound, plain)]:
        sizes += f" where {enumerated(unsaid)}"
    return f"{sizes}, with {enumerated(switches)}" if switches else sizes


def _is_said(bound: str, fixed: Sequence[str]) -> bool:
    """Whether a phrase such as ``Faulty = {}`` already gives the set's value."""
    return bound in fixed or any(phrase.startswith(f"{bound.partition(' ')[0]} = ") for phrase in fixed)


def _describe_constants(fixed: Sequence[str], guesses: Sequence[Term], otherwise: str) -> str:
    adjectives: dict[str, list[str]] = {}
    conditions: list[Term] = []
    for guess in guesses:
        if found := _find_adjective(guess):
            adjectives.setdefault(found[0], []).append(found[1])
        else:
            conditions.append(guess)
    sizes = (phrase for phrase in fixed if phrase.removeprefix("every ") not in adjectives)
    phrases = [*sizes, *(f"every {' '.join(sorted(words))} {name}" for name, words in adjectives.items())]
    if not conditions:
        return f"for {enumerated(phrases) if phrases else otherwise}"
    return f"for {enumerated(phrases or ['all constants'])} with {enumerated(_show_conditions(conditions))}"


def _find_adjective(guess: Term) -> tuple[str, str] | None:
    """The name of a constant and a word for it, such as ``Node`` and ``nonempty``."""
    if not isinstance(guess, Apply):
        return None
    for term in _list_sides(guess) or guess.args:
        if is_declared(term) and not term.args:
            words: dict[Term, str] = {
                builtin("~", builtin("=", term, builtin("{}"))): "nonempty",
                builtin("<", Num(0), term): "positive",
            }
            if word := "finite" if guess.op.name == "IsFiniteSet" else words.get(guess):
                return term.op.name, word
    return None


def _show_conditions(conditions: Sequence[Term]) -> list[str]:
    pairs = [c for c in conditions if _list_sides(c) and builtin("<<>>") not in _list_sides(c)]
    if len(pairs) <= _MAX_PAIRS:
        return [show(condition, ONE_LINE) for condition in conditions]
    names = dict.fromkeys(show(side, ONE_LINE) for pair in pairs for side in _list_sides(pair))
    return [*(show(c, ONE_LINE) for c in conditions if c not in pairs), f"distinct {', '.join(names)}"]


def _list_sides(formula: Term) -> tuple[Term, ...]:
    """The operands of ``a # b``; none for another formula."""
    return formula.args[0].args if is_builtin(formula, "~") and is_builtin(formula.args[0], "=") else ()
