"""Create the diagnostics of the elaboration."""

from collections.abc import Iterable
lazy from difflib import get_close_matches

from tlaverify.kernel.diagnostic import DiagnosticError


def already_reported() -> DiagnosticError:
    """A DiagnosticError without diagnostics, because the cause has already been reported."""
    return DiagnosticError([])


def did_you_mean(name: str, known: Iterable[str]) -> tuple[str, ...]:
    """A hint with the most similar known names; empty if none is similar.

    >>> did_you_mean("maxVbal", ["maxVBal", "sent"])
    ('did you mean `maxVBal`?',)
    """
    candidates = sorted(set(known))
    lower = name.lower()
    same = [c for c in candidates if c.lower() == lower and c != name]
    close = same or get_close_matches(name, candidates, n=2, cutoff=0.75)
    if not close:
        return ()
    return (f"did you mean {' or '.join(f'`{c}`' for c in close)}?",)
