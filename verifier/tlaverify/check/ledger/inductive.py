"""Compare the inductive invariants of a module with their ledger."""

from collections.abc import Iterator, Sequence

from tlaverify.check.ledger.compare import ACCEPT, Change
from tlaverify.check.ledger.first_format import CLAIM, LIMIT, is_claim
from tlaverify.check.ledger.model import STRENGTHS, InductiveLine


def compare_inductive(
    module: str, old: Sequence[InductiveLine], new: Sequence[InductiveLine]
) -> Iterator[Change]:
    """A weaker answer is a regression.  A new check, and any other change of a question, needs a review."""
    listed, found = ({line.check: line for line in lines} for lines in (old, new))
    for check in listed | found:
        before = listed.get(check)
        now = found.get(check)
        name = f"{module}:{check}"
        what = f"the inductive check `{check}` of {module}"
        if now is None:
            yield Change("ledger-weaker", name, f"{what} is gone")
        elif before is None:
            yield Change("ledger-model", name, f"{what} is new", hints=(ACCEPT,))
        elif differences := dict(_list_differences(before, now)):
            if any(differences.values()):
                yield Change(
                    "ledger-weaker", name, f"{what} is weaker than in the ledger", tuple(differences)
                )
            elif is_claim(before) and all(
                part in now.question for part in before.question if part.kind == CLAIM
            ):
                yield Change("", name, f"{what} is stronger than in the ledger")
            else:
                message = f"{what} asks another question than in the ledger"
                yield Change("ledger-model", name, message, tuple(differences), hints=(ACCEPT,))


def _list_differences(before: InductiveLine, now: InductiveLine) -> Iterator[tuple[str, bool]]:
    """Each difference in words, and whether something that was checked may no longer be."""
    if now.strength != before.strength:
        is_lower = STRENGTHS.index(now.strength) < STRENGTHS.index(before.strength)
        yield f"its strength is `{now.strength}`, was `{before.strength}`", is_lower
    if "failed" in (before.strength, now.strength):  # such a line records no question
        return
    old, new = ({(part.kind, part.name): part for part in line.question} for line in (before, now))
    if is_claim(before):  # the text of an assumption is there for people only
        same = {p.meaning for p in old.values() if p.meaning} & {p.meaning for p in new.values()}
        old, new = ({key: p for key, p in parts.items() if p.meaning not in same} for parts in (old, new))
    # What is gone may have been a part of the check, and what is new may limit it.
    covering = {"invariant"}
    limiting = {"replacement", "bound", LIMIT}
    if now.strength != "proved":  # a result for larger constants does not imply one for smaller ones
        covering |= {"constants", "replacement"}
    if not any(part.kind == "constants" and not part.origin for part in now.question):
        limiting.add("assumption")
    for key in old | new:
        kind = key[0]
        title = " ".join(key).strip()
        if key not in new:
            is_replacement = kind == LIMIT and key[1].startswith("CONSTANT ")  # in the earliest shape
            yield f"{title} is gone", ("replacement" if is_replacement else kind) in covering
        elif key not in old:
            yield f"{title} is new", kind in limiting
        elif old[key].meaning != new[key].meaning:
            yield f"{title} has changed", kind in limiting
        elif old[key].origin != new[key].origin:
            yield f"{title} comes from {new[key].origin}, and came from {old[key].origin}", False
