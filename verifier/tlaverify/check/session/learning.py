"""Record which hypotheses proofs use, as hints that speed up later runs (``schedule.hints``)."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from typing import TYPE_CHECKING

from tlaverify.kernel.structs import replace

if TYPE_CHECKING:
    from tlaverify.kernel.sequent import Obligation
    from tlaverify.solvers.schedule.options import Options
    from tlaverify.solvers.schedule.result import Result


def learn_hints(
    obligations: Sequence[Obligation], results: Iterable[Result], options: Options
) -> Mapping[str, str]:
    """Map the id of each proved obligation to its line in a hint file: the hypotheses that its proof used.

    A proved obligation without a hint in ``results`` is proved again to find one.  Obligations that still
    have no hint are omitted.
    Raises KeyboardInterrupt.
    """
    from tlaverify.solvers.schedule.run import run_or_raise

    proved = {r.id: r.hint for r in results if r.proved}
    unknown = [o for o in obligations if proved.get(o.id) == ""]
    learning = replace(options, learn=True, refuter="", parts=False, fail_fast=False, recheck=0.0)
    learned = {r.id: r.hint for r in run_or_raise(unknown, learning)} if unknown else {}
    return {name: line for name, line in (proved | learned).items() if line}
