"""The theorems that the ground proofs of one system share.  Each is added when a proof first needs it."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping, Sequence
from functools import cached_property
from typing import Final, TypeAlias

from tlaverify.check.proofs.draft import ByProof
from tlaverify.check.proofs.module import ModuleUnit
from tlaverify.check.proofs.template import template_units
from tlaverify.induction.finite.constants import interpret_instance
from tlaverify.induction.graph.builder import CellBuilder
from tlaverify.induction.graph.facts.writer import read_template
from tlaverify.induction.graph.trials import CellTrials
from tlaverify.induction.premises.missing_assumptions import IS_FINITE
from tlaverify.induction.problem.finiteness import CARDINALITY
from tlaverify.induction.problem.fresh_names import pick_unused_name
from tlaverify.induction.table.ground.forms import Forms
from tlaverify.induction.table.ground.notation import Notation
from tlaverify.induction.table.ground.sets import SetNames
from tlaverify.induction.table.ground.supersets import Supersets
from tlaverify.induction.table.ground.variants import add_variant_lemmas, list_variant_symbols
from tlaverify.kernel.rewrite import subterms
from tlaverify.kernel.term import Level, Symbol, Term, is_builtin
from tlaverify.models.evaluate.evaluate import evaluate
from tlaverify.models.evaluate.show import tabulate
from tlaverify.models.evaluate.values import Undefined
from tlaverify.models.states.instance import Instance

_VARIABLES: Final = "PSTUVabcdixyz"
"""The names that the texts of the laws bind."""
_HEAD: Final = re.compile(r"^(?:THEOREM )?(\w+)(?:\(.*?\))? ==", re.MULTILINE)
_SUM: Final = "Total(T) == CALL\nTerm(i) == SUMMAND\n"

Laws: TypeAlias = Mapping[str, Symbol]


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
        self.citations: Final[dict[Symbol, ByProof]] = {}
        self._variables: Final = {name: pick_unused_name(name, builder.scope.taken) for name in _VARIABLES}
        for symbol in (CARDINALITY, IS_FINITE):  # the module may know them only through a named instance
            self._variables.update((symbol.name, name) for name in builder.scope.name_symbols([symbol]))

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
    def size_laws(self) -> Laws:
        text = read_template("size_laws")
        names = self._take_names(text, "")
        units = template_units(text, names | self._variables)
        self.notation.add_units(units, "Integers", "FiniteSets")
        return self._declare_laws(units, names, ())

    def _take_names(self, text: str, prefix: str) -> dict[str, str]:
        return {name: self.notation.take_name(prefix + name) for name in _HEAD.findall(text)}

    def _declare_laws(
        self, units: Iterable[ModuleUnit], names: Mapping[str, str], helpers: Sequence[str]
    ) -> Laws:
        arities, laws = {unit.identifier: unit.name.count(",") + 1 for unit in units}, {}
        for law, name in names.items():
            if theorem := names.get(f"{law}Law"):
                laws[law] = self.notation.declare(name, arities[name])
                self.citations[laws[law]] = ByProof((theorem,), (name, *helpers))
        return laws
