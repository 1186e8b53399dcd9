"""The theorems that the structured proofs of one system share.  Each is added when a proof first needs it."""

from collections.abc import Mapping, Sequence
from functools import cached_property
from typing import Final

from tlaverify.check.proofs.draft import ByProof
from tlaverify.induction.finite.constants import interpret_instance
from tlaverify.induction.graph.builder import CellBuilder
from tlaverify.induction.graph.facts.laws import read_laws
from tlaverify.induction.graph.outline import write_instance
from tlaverify.induction.graph.trials import CellTrials
from tlaverify.induction.problem.finiteness import CARDINALITY, IS_FINITE
from tlaverify.induction.tactics.forms import Forms
from tlaverify.induction.tactics.notation import Notation
from tlaverify.induction.tactics.sets import SetNames
from tlaverify.induction.tactics.supersets import Supersets
from tlaverify.induction.tactics.variants import add_variant_lemmas, list_variant_symbols
from tlaverify.induction.tactics.views import Views
from tlaverify.kernel.rewrite import subterms
from tlaverify.kernel.term import Level, Symbol, Term, is_builtin
from tlaverify.models.evaluate.evaluate import evaluate
from tlaverify.models.evaluate.show import tabulate
from tlaverify.models.evaluate.values import Undefined
from tlaverify.models.states.instance import Instance


class Theory:
    """``citations`` has for each law its theorem, and the definitions that a step expands to use it."""

    def __init__(
        self, builder: CellBuilder, trials: CellTrials, instances: Sequence[Instance], reserved: set[str]
    ) -> None:
        self._instances = instances
        self.notation: Final = Notation(builder, trials, reserved)
        self.names: Final = SetNames(self.notation)
        self.supersets: Final = Supersets(self.notation, self.names)
        self.forms: Final = Forms(self.notation, self.names)
        self.views: Final = Views(self.notation)
        self.citations: Final[dict[Symbol, ByProof]] = {}

    @property
    def folded(self) -> set[Symbol]:
        """The operators about which a step learns only from laws."""
        return {*self.names.symbols, *list_variant_symbols(self.notation)}

    def count(self, members: Term) -> int | None:
        """The size of a constant set for the fixed constants, if it has one."""
        if not self._instances or not self.notation.is_constant(members):
            return None
        value = evaluate(members, interpret_instance(self._instances[0], self.notation.system.definitions))
        listed = None if isinstance(value, Undefined) else tabulate(value)
        return len(listed) if isinstance(listed, frozenset) else None

    @cached_property
    def numbering(self) -> set[Symbol]:
        """Such as ``Proc == 1..N`` and ``Leader(v) == v % N``.  A solver tries each number as an index."""
        found = set()
        for symbol, definition in self.notation.system.own.items():
            has_remainder = any(is_builtin(term, "%") for term in subterms(definition.body))
            is_numbering = has_remainder if symbol.arity else is_builtin(definition.body, "..")
            if is_numbering and symbol.level is Level.CONSTANT:
                found.add(symbol)
        return found

    @cached_property
    def variant_lemmas(self) -> list[str]:
        return add_variant_lemmas(self.notation)

    @cached_property
    def size_laws(self) -> Mapping[str, Symbol]:
        """The predicates of the module Counting.  The theorem for ``Sized`` is ``SizedLaw``, and so on."""
        notation, counting = self.notation, read_laws("Counting")
        scope, rules = notation.builder.scope, notation.take_name("SizeRules")
        own = [name for law in counting.arities for name in (law, f"{law}Law")]
        names = {name: notation.take_name(name) for name in own} | counting.cite_through(rules)
        for symbol in (CARDINALITY, IS_FINITE):  # the module may know them only through a named instance
            names.update((symbol.name, name) for name in scope.name_symbols([symbol]))
        units = [write_instance(rules, "FiniteSetTheorems")]
        units += (counting.copy_unit(name, names, scope.taken) for name in own)
        notation.add_units(units, "Integers", "FiniteSets")
        laws = {law: notation.declare(names[law], arity) for law, arity in counting.arities.items()}
        for law, symbol in laws.items():
            self.citations[symbol] = ByProof((names[f"{law}Law"],), (symbol.name,))
        return laws
