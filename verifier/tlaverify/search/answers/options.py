"""What the caller of ``answer_question`` may choose, and what it is told meanwhile."""

from collections.abc import Callable
from math import inf
from pathlib import Path
from typing import TYPE_CHECKING

from msgspec import Struct

from tlaverify.kernel.diagnostic import Diagnostic
from tlaverify.models.modelcheck.resources import ONE_PROCESS, Resources
from tlaverify.search.answers.answer import CheckAnswer

if TYPE_CHECKING:
    from tlaverify.solvers.schedule.sqlite_cache import SqliteCache


class Listener(Struct, frozen=True):
    """Callbacks for what happens during a run.

    progress  a message for each stage.
    status    a message, often, about what is being done.
    warned    each warning of the report.
    violated  a check, as soon as a behaviour of the model violates it.
    answered  an invariant, as soon as its search has a final result.
    """

    progress: Callable[[str], None] = lambda _: None
    status: Callable[[str], None] = lambda _: None
    warned: Callable[[Diagnostic], None] = lambda _: None
    violated: Callable[[CheckAnswer], None] = lambda _: None
    answered: Callable[[CheckAnswer], None] = lambda _: None


class InferOptions(Struct, frozen=True):
    """How to answer a question.

    roots       the folders in which to find modules, after that of the specification.
    budget      multiplies the work that the searches may do; the prover has its own budget.
    max_states  the number of states after which only random walks follow.  None: a million, or fewer
                if the budget ends first.
    prove       whether to search for proofs, or only to explore the model.
    partial     whether an attempt that fails gets the text of its unfinished proof.
    proof_file  where the module with the proof would stand; it is not written.  None: beside the module.
    cache       keeps the results of obligations, so that a later run does not prove them again.
    resources   the processes and the memory for the exploration of the model.
    seconds     a limit in nominal seconds on the searches for named properties, besides the budget.
    """

    roots: tuple[Path, ...] = ()
    budget: float = 1.0
    max_states: int | None = None
    proof_file: Path | None = None
    prove: bool = True
    partial: bool = False
    cache: SqliteCache | None = None
    resources: Resources = ONE_PROCESS
    seconds: float = inf
