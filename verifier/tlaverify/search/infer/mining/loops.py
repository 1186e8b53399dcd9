r"""Recognise an action that fills a function entry by entry, as the body of a loop does.

    copy' = [copy EXCEPT ![i] = source[i]] /\ i' = i + 1           has filled the k with k < i
    copy' = [copy EXCEPT ![s] = source[s]] /\ todo' = todo \ {s}   has filled the k with k \notin todo

Reading such an action backwards unrolls the loop, with one more lemma for each entry.  A proof for every
size needs the loop invariant instead: each filled entry has its value.

Source: Furia and Meyer, "Inferring loop invariants using postconditions" (2010).
"""

from collections.abc import Iterator, Mapping
from typing import Final, NamedTuple

from tlaverify.kernel.binders import bind, fresh
from tlaverify.kernel.rewrite import replace_terms, substitute, subterms
from tlaverify.kernel.term import (
    Binder,
    Bound,
    Num,
    Str,
    Term,
    builtin,
    is_builtin,
    is_builtin_of,
    negation,
    ref,
)

_ANY_KEY: Final = fresh("k")


class FillingLoop(NamedTuple):
    """An action sets the entry ``key`` of ``function`` to ``value``, which gives the function ``result``.

    position   the term that tells how far the loop has come.
    is_filled  says that an earlier step has filled the entry ``variable``.
    """

    function: Term
    key: Term
    value: Term
    result: Term
    position: Term
    is_filled: Term

    @property
    def variable(self) -> Bound:
        """Ranges over the keys of the function."""
        return Bound(_ANY_KEY, builtin("DOMAIN", self.function))

    @property
    def source(self) -> Term:
        """The function after the last step."""
        if is_builtin(self.value, "APPLY") and self.value.args[1] == self.key:
            return self.value.args[0]
        return bind(Binder.FUNCTION, [self.variable], replace_terms(self.value, {self.key: ref(_ANY_KEY)}))

    def state_wrong_entry(self, key: Term) -> tuple[Term, Term]:
        """The literals which say that this entry is filled, but with another value."""
        entry, value = builtin("APPLY", self.function, key), replace_terms(self.value, {self.key: key})
        return substitute(self.is_filled, {_ANY_KEY: key}), negation(builtin("=", entry, value))

    def is_about_progress(self, formula: Term) -> bool:
        """Whether the formula mentions what changes from one step of the loop to the next."""
        return not {self.function, self.key, self.position}.isdisjoint(subterms(formula))


def list_loops(values: Mapping[Term, Term]) -> Iterator[FillingLoop]:
    """``values`` has the next value of each variable that the action changes."""
    # A literal is the same key in each step, and a string may also be the name of a field.
    return (loop for loop in _list_fillings(values) if not isinstance(loop.key, Num | Str))


def _list_fillings(values: Mapping[Term, Term]) -> Iterator[FillingLoop]:
    updates = list(list_updates(values))
    for place, new in updates:
        if is_builtin(new, "Append") and new.args[0] == place and is_builtin(value := new.args[1], "APPLY"):
            key = value.args[1]
            yield FillingLoop(place, key, value, result=new, position=key, is_filled=builtin("TRUE"))
        elif is_builtin(place, "APPLY") and place not in subterms(new):
            function, key = place.args
            result = builtin("EXCEPT", function, key, new)
            for position, moved in updates:
                if position != place and (is_filled := _state_filled(position, moved, key)):
                    yield FillingLoop(
                        function, key, new, result=result, position=position, is_filled=is_filled
                    )


def list_updates(values: Mapping[Term, Term]) -> Iterator[tuple[Term, Term]]:
    """The innermost parts of the variables that change, such as ``job[a].done``, with their next values."""
    for place, value in values.items():
        if is_builtin(value, "EXCEPT"):
            old, key, new = value.args
            yield from list_updates({place: old, builtin("APPLY", place, key): new})
        elif value != place:
            yield place, value


def _state_filled(position: Term, moved: Term, key: Term) -> Term | None:
    """None unless the update of ``position`` to ``moved`` records that the entry ``key`` is filled."""
    index = ref(_ANY_KEY)
    if is_builtin_of(moved, ("+", "-")) and moved.args[0] == position and position in subterms(key):
        return builtin("<", index, key) if is_builtin(moved, "+") else builtin("<", key, index)
    if is_builtin_of(moved, ("\\cup", "\\")) and moved.args == (position, builtin("{}", key)):
        inside = builtin("\\in", index, position)
        return inside if is_builtin(moved, "\\cup") else negation(inside)
    if is_builtin_of(moved, ("TRUE", "FALSE")) and is_builtin(position, "APPLY") and position.args[1] == key:
        flag = builtin("APPLY", position.args[0], index)
        return flag if is_builtin(moved, "TRUE") else negation(flag)
    return None
