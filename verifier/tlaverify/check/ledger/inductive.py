"""Compare the inductive invariants of a module with their ledger."""

from collections.abc import Iterator, Sequence

from tlaverify.check.ledger.compare import ACCEPT, Change
from tlaverify.check.ledger.model import STRENGTHS, InductiveLine


def compare_inductive(
    module: str, old: Sequence[InductiveLine], new: Sequence[InductiveLine]
) -> Iterator[Change]:
    """A weaker answer is a regression.  A new check, and any other change of a question, needs a review."""
    listed, found = ({line.check: line for line in lines} for lines in (old, new))
    for check in listed | found:
        before, now = listed.get(check), found.get(check)
        name, what = f"{module}:{check}", f"the inductive check `{check}` of {module}"
        if now is None:
            yield Change("ledger-weaker", name, f"{what} is gone")
        elif before is None:
            yield Change("ledger-model", name, f"{what} is new", hints=(ACCEPT,))
        elif before != now:
            differences = dict(_list_differences(before, now))
            if any(differences.values()):
                yield Change(
                    "ledger-weaker", name, f"{what} is weaker than in the ledger", tuple(differences)
                )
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
    # What is gone may have been a part of the check, and what is new may limit it.
    covering, limiting = {"invariant"}, {"replacement", "bound"}
    if now.strength != "proved":  # a result for larger constants does not imply one for smaller ones
        covering |= {"constants", "replacement"}
    if not any(part.kind == "constants" and not part.origin for part in now.question):
        limiting.add("assumption")
    for key in old | new:
        kind, title = key[0], " ".join(key).strip()
        if key not in new:
            yield f"{title} is gone", kind in covering
        elif key not in old:
            yield f"{title} is new", kind in limiting
        elif old[key].meaning != new[key].meaning:
            yield f"{title} has changed", kind in limiting
        elif old[key].origin != new[key].origin:
            yield f"{title} comes from {new[key].origin}, and came from {old[key].origin}", False
