"""Let a seed alone decide which examples Hypothesis draws."""

from hypothesis.internal.conjecture import providers


def ignore_literals() -> None:
    """Keep Hypothesis from drawing the literals of all imported modules.  There is no setting for this.

    A seed would otherwise give other examples after any edit, and after other tests in the same process.
    """
    providers._get_local_constants = lambda: providers._local_constants
