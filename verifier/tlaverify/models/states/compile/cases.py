"""Translate CASE."""

from tlaverify.kernel.shapes import split_arms
from tlaverify.kernel.term import Term
from tlaverify.models.states.compile.views import CodeScope
lazy from tlaverify.models.states.compile.expressions import TermCompiler, Write


def write_case(w: TermCompiler, args: tuple[Term, ...], here: CodeScope, write: Write) -> str:
    """Translate a CASE.  ``write`` translates its values, of which the last may be that for OTHER."""
    tests, _ = split_arms(args)
    parts = [(write if i % 2 or i == len(args) - 1 else w.truth)(part, here) for i, part in enumerate(args)]
    if not w.facts.exclusive(tests):
        return f"case({', '.join(f'lambda: {p}' for p in parts)})"
    arms = (f"{value} if {test} else " for test, value in zip(parts[::2], parts[1::2], strict=False))
    other = parts[-1] if len(parts) % 2 else "no_case()"
    return f"({''.join(arms)}{other})"
