"""Find out whether a model computes with the texts of values, or only shows them.

TLC prints one set as ``1..2`` or as ``{1, 2}``, and the fields of a record in the order in which it holds
them at that moment.  No verdict may rest on such a text.
"""

from collections.abc import Iterable, Mapping
from typing import Final

from tlaverify.kernel.rewrite import children
from tlaverify.kernel.sequent import Definitions
from tlaverify.kernel.term import Apply, Term
from tlaverify.language.semantics.readings import name_in_tlc
from tlaverify.models.states.overrides.table import Effect, override_of

TEXTS: Final = ("ToString", "ToJson", "ToJsonArray", "ToJsonObject")
_MESSAGES: Final = {"Print": 0, "PrintT": 0, "Assert": 1}
"""For each operator, the position of the argument that it only shows."""
_CONTENTS: Final = {"JsonSerialize": 1, "ndJsonSerialize": 1, "CSVWrite": 1, "CSVWriteRecord": 0}
"""The same for the operators that write files."""


def only_shows_texts(terms: Iterable[Term], definitions: Definitions) -> bool:
    """Whether the terms call ToString and ToJson only inside output, which they do not read back."""
    terms = [*terms]
    used = _find_overrides(terms, definitions, _MESSAGES)
    if Effect.INPUT not in used.values() and not used.keys().isdisjoint(TEXTS):
        used = _find_overrides(terms, definitions, _MESSAGES | _CONTENTS)
    return used.keys().isdisjoint(TEXTS)


def _find_overrides(
    terms: list[Term], definitions: Definitions, skipped: Mapping[str, int]
) -> dict[str, Effect]:
    """The overrides that the terms call outside the ``skipped`` arguments, by name."""
    found: dict[str, Effect] = {}
    seen, todo = set(terms), [*terms]
    while todo:
        term = todo.pop()
        parts = [*children(term)]
        if isinstance(term, Apply) and term.op in definitions:
            parts.append(definitions[term.op].body)
        elif isinstance(term, Apply) and (row := override_of(term.op)) is not None:
            name = name_in_tlc(term.op)[1]
            found[name] = row.effect
            parts = [a for i, a in enumerate(row.own_arguments(term.args)) if i != skipped.get(name)]
        todo += set(parts) - seen
        seen.update(parts)
    return found
