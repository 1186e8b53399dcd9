"""The states of an instance as keys (``states/cells.py``), and what its cached actions and formulas share.

Source: S. Blom, J. van de Pol and M. Weber, "LTSmin: distributed and symbolic reachability" (2010), for
caching on projections.
"""

from collections.abc import Callable, Collection
from typing import Final

from tlaverify.kernel.term import Symbol
from tlaverify.models.modelcheck.resources import CELLS_FROM
from tlaverify.models.modelcheck.trees import Forest
from tlaverify.models.states.cells import CellSet, Projection, StateLayout
from tlaverify.models.states.instance import Instance
from tlaverify.models.states.memo import Memo
from tlaverify.models.states.overrides.run import Moment
from tlaverify.models.states.tracking import Tracker

type Steps = tuple[tuple[int, int], ...]
"""For each step, the index of its action and the bits of the key that it changes."""
type CaseName = tuple[int, int, int]
"""The index of an action, and the start and length of a run of its ground actions; 0 for the whole action."""
type CaseResult = tuple[CaseName, int, list[CellSet], Steps]
"""A case, a key, the cells that were read, and the steps."""

_RECENT_STATES: Final = 1024
"""Each invariant goes through the same chunk of a wave."""


class KeySpace:
    """Turns states into keys and back, and holds the caches.

    moment_of   gives the moment of an explored key.  Without it, an action that reads the level fails.
    cells_from  as in ``Resources``.
    """

    def __init__(
        self,
        instance: Instance,
        moment_of: Callable[[int], Moment] | None = None,
        cells_from: float = CELLS_FROM,
    ) -> None:
        self.moment_of: Final = moment_of
        self.instance: Final = instance
        self.cells_from: Final = cells_from
        self.layout: Final = StateLayout(instance.note_value)
        self.tracker: Final = Tracker(self.layout, instance.run)
        self.forest: Final = Forest(self.layout)
        self.formula_room = 0
        """The number of values that each formula may keep beyond its minimum."""
        self.key: Final = self.layout.key
        self.state: Final = Memo(self.layout.state, _RECENT_STATES).__getitem__
        self.news: list[CaseResult] | None = None
        """While workers run, the results that the other processes have not been sent yet."""

    @property
    def split(self) -> set[Symbol]:
        """The variables that have several cells.  The first state decides that."""
        parts = zip(self.instance.system.variables, self.layout.variables, strict=False)
        return {variable for variable, part in parts if part.entries}

    def projection(self, variables: Collection[Symbol]) -> Projection:
        """The cells of these variables."""
        return self.layout.of_variables(
            i for i, v in enumerate(self.instance.system.variables) if v in variables
        )
