"""The budget of an evaluation, and the witnesses that it tries."""

from msgspec import Struct, field

from tlaverify.models.evaluate.values import ORDER, Order, Value


class OutOfFuel(Exception):
    """The step budget is used up; the evaluation's result is Undefined."""


class Work(Struct):
    """The budget and the witnesses of an evaluation.

    steps      the remaining number of elementary steps; it does not depend on time.
    size       the size up to which sets are enumerated.
    ints       integers to try for quantifiers over Nat and Int: those of the interpretation, and their
               neighbours.
    models     the values to try for unbounded quantifiers.
    apart      whether values of different kinds are different.
    witnesses  values to try for quantifiers over sets that cannot be enumerated.
    order      the order in which the elements of sets are tried.
    by_size    whether sets of different sizes differ, as in TLC, also if their elements cannot be compared.
    """

    steps: int = 2_000_000
    size: int = 20_000
    ints: tuple[int, ...] = (0, 1, 2, 3, -1, -2)
    models: tuple[Value, ...] = field(default=())
    witnesses: tuple[Value, ...] = field(default=())
    apart: bool = False
    order: Order = ORDER
    by_size: bool = False

    def met(self, value: Value) -> None:
        """Record a counterexample to a quantifier, so that it is tried again and can be reported."""
        if value not in self.witnesses:
            self.witnesses = (*self.witnesses, value)

    def spend(self, steps: int = 1) -> None:
        """Use up ``steps``.  Raises OutOfFuel if none are left."""
        self.steps -= steps
        if self.steps < 0:
            raise OutOfFuel
