"""Admit formulas as atoms if they differ from all earlier atoms and have few ground instances."""

from collections.abc import Iterable, Sequence
from contextlib import suppress
from functools import cache
from typing import Any, Final

from tlaverify.induction.problem.type_structure import Template
from tlaverify.kernel.binders import forall, open_bind
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Apply, Bind, Term, builtin, conjunction, is_builtin, is_builtin_of
from tlaverify.models.states.explore import State
from tlaverify.models.states.problems import UNDEFINED, NotExplored
from tlaverify.models.systems.unfold import unfold_head
from tlaverify.search.infer.samples.atoms import Atom, normalise
from tlaverify.search.infer.samples.sample import Sample

_ALONE: Final = 99
"""The tier of atoms that clauses do not combine with others.  It lies above all real tiers."""
_MAX_CONDITIONS: Final = 2
"""The conditions under which an atom has a value become part of it.  More would make lemmas unreadable."""
_MAX_GROUND: Final = (15, 15, 22.5, 22.5)
"""The limit on the ground instances of all atoms up to each tier, in multiples of the limit for one atom.

Each is evaluated in every state, and the later tiers need room of their own.
"""


class AtomTable:
    """The atoms, which are the same for all samples.

    max_instances  the largest number of ground instances of an atom.
    trials  states for each sample, most of them unreachable.  Formulas with the same value in all of them
            count as equivalent.
    """

    def __init__(
        self, samples: Sequence[Sample], trials: Sequence[Sequence[State]], max_instances: int
    ) -> None:
        self._max_instances: Final = max_instances
        self.atoms: Final[list[Atom]] = []
        self.samples: Final = list(samples)
        self._trials: Final = [s.make_columns(t) for s, t in zip(samples, trials, strict=True)]
        self._ground = [0] * len(samples)
        system = samples[0].instance.system
        self._numbers: Final = builtin("Int" if system.module.scope.lookup("Int") else "Nat")
        self._definitions: Final = system.definitions
        self._list_conditions: Final = cache(self._find_conditions)
        self._seen: Final[set[Any]] = set()
        self._by_formula: Final[dict[tuple[Term, tuple[Term, ...]], Atom]] = {}

    def add(self, formulas: Iterable[Template], tier: int) -> list[Atom]:
        """Admit the formulas that are not redundant, and return the new atoms."""
        new: list[Atom] = []
        for formula in formulas:
            formula = normalise(formula)
            key = (formula.term, tuple(b.domain for b in formula.parameters))
            if key in self._seen:
                continue
            self._seen.add(key)
            if self._fits(plain := self._make_atom(formula, tier)) and (atom := self._admit(plain)):
                counts = (sample.count(atom.sorts) for sample in self.samples)
                self._ground = [old + count for old, count in zip(self._ground, counts, strict=True)]
                self._enter(atom)
                new.append(atom)
        return new

    def _make_atom(self, formula: Template, tier: int) -> Atom:
        sorts = tuple(b.domain for b in formula.parameters if b.domain is not None)
        return Atom(len(self.atoms), formula.term, tuple(b.symbol for b in formula.parameters), sorts, tier)

    def _enter(self, atom: Atom) -> None:
        self.atoms.append(atom)
        self._by_formula[atom.term, atom.sorts] = atom
        for sample in self.samples:
            sample.extend([atom])

    def state_predicate(self, term: Term) -> Atom:
        """An atom for a predicate that is a lemma by itself and is not combined with others."""
        return self.adopt(Atom(-1, term, (), (), _ALONE))

    def adopt(self, foreign: Atom) -> Atom:
        """This table's atom for a formula. If it is new, the learners do not combine it with others."""
        key = foreign.term, foreign.sorts
        if key not in self._by_formula:
            self._enter(replace(foreign, index=len(self.atoms), tier=_ALONE))
        return self._by_formula[key]

    def has(self, predicate: Term) -> bool:
        """Whether the state predicate is an atom."""
        return (predicate, ()) in self._by_formula

    def relate(self, formulas: Iterable[Template]) -> None:
        """Admit relations between constants. ``generalise`` uses them as side conditions."""
        for formula in dict.fromkeys(map(normalise, formulas)):
            if self._fits(atom := self._make_atom(formula, _ALONE)):
                self._enter(atom)

    def list_varying(self) -> list[Atom]:
        """The atoms that are true in some reachable states and false in others.

        A single lemma states the value of any other atom.
        """
        return [a for a in self.atoms if a.tier < _ALONE and any(s.varies(a) for s in self.samples)]

    def join(self, sample: Sample, trials: Sequence[State]) -> None:
        """Add a sample, and evaluate all atoms in it."""
        sample.extend(self.atoms)
        self.samples.append(sample)
        self._ground.append(len(sample.ground))
        self._trials.append(sample.make_columns(trials))

    def _fits(self, atom: Atom) -> bool:
        """Whether the atom has few enough ground instances."""
        try:
            counts = [s.count(atom.sorts) for s in self.samples]
        except NotExplored:  # a parameter ranges over an infinite set, such as SUBSET Nat
            return False
        most = _MAX_GROUND[min(atom.tier, len(_MAX_GROUND) - 1)] * self._max_instances
        return all(
            n <= self._max_instances and n + old <= most for n, old in zip(counts, self._ground, strict=True)
        )

    def _admit(self, atom: Atom) -> Atom | None:
        """The atom if it is new. If it lacks a value in some state, it gets the conditions for having one."""
        with suppress(*UNDEFINED):
            return atom if self._is_new(atom) else None
        with suppress(*UNDEFINED):
            needed: list[Term] = []
            values = [[t.all] * s.count(atom.sorts) for t, s in zip(self._trials, self.samples, strict=True)]
            for condition in self._list_conditions(atom.term):
                partial = replace(atom, term=conjunction([*needed, condition]))
                if (fewer := [t.compute(partial) for t in self._trials]) != values:
                    needed, values = [*needed, condition], fewer
            atom = replace(atom, term=conjunction([*needed, atom.term]), tier=max(atom.tier, 1))
            return atom if 0 < len(needed) <= _MAX_CONDITIONS and self._is_new(atom) else None
        return None

    def _find_conditions(self, term: Term) -> list[Term]:
        r"""What the parts of a term need to have values, innermost first: ``x \in DOMAIN f`` for ``f[x]``."""
        term = unfold_head(term, self._definitions)
        found: list[Term] = []
        if isinstance(term, Bind) and all(b.domain is not None for b in term.bounds):
            bounds, body = open_bind(term)
            found += (forall(bounds, condition) for condition in self._list_conditions(body))
        elif isinstance(term, Apply):
            for argument in term.args:
                found += self._list_conditions(argument)
            if is_builtin(term, "APPLY"):
                found.append(builtin("\\in", term.args[1], builtin("DOMAIN", term.args[0])))
            elif is_builtin_of(term, ("Head", "Tail")):
                found.append(builtin("~", builtin("=", term.args[0], builtin("<<>>"))))
            elif is_builtin_of(term, ("<", "<=", "+", "-", "*")):
                found += (builtin("\\in", operand, self._numbers) for operand in term.args)
        return list(dict.fromkeys(found))

    def _is_new(self, atom: Atom) -> bool:
        """Raises one of UNDEFINED."""
        values = [(t.compute(atom), t.all) for t in self._trials]
        if all(v in (0, full) for found, full in values for v in found):
            return False
        same = tuple(frozenset(found) for found, _ in values)
        opposite = tuple(frozenset(full ^ v for v in found) for found, full in values)
        if same in self._seen or opposite in self._seen:
            return False
        self._seen.add(same)
        return True
