"""States and environments of an evaluation.

TLA+ definitions are expanded by substitution.  So an argument is evaluated at the occurrences of the
parameter: under a prime, this is the next state.  Therefore arguments are passed by name, as a ``Thunk`` with
a cache for each state.  A variable bound by a quantifier is rigid, so it is bound to a value.
"""

from msgspec import Struct, field

from tlaverify.kernel.term import Symbol, Term
from tlaverify.models.evaluate.values import Undefined, Value


class Frame(Struct, eq=False):
    """A state, and the next state to which primes refer; None if there is none."""

    state: dict[Symbol, Value]
    following: Frame | None
    memo: dict[Symbol, Value | Undefined] = field(default_factory=dict)


class Thunk(Struct, eq=False):
    """An unevaluated argument."""

    term: Term
    env: Env
    memo: dict[Frame, Value | Undefined] = field(default_factory=dict)


class Closure(Struct, eq=False):
    """An operator with the environment of its body: an argument, or one that a LET or a module defines."""

    params: tuple[Symbol, ...]
    body: Term
    env: Env


Env = dict[Symbol, Value | Thunk | Closure]
