"""The predicates, numbers, labels and queues from which rankings are built."""

from collections.abc import Iterable, Iterator, Sequence
from contextlib import suppress
from functools import cache, cached_property
from itertools import permutations, product
from typing import Final

from tlaverify.induction.problem.formulas import uses_operator
from tlaverify.induction.problem.type_structure import Template
from tlaverify.kernel.binders import placeholder
from tlaverify.kernel.mentions import symbols_in, variables_in
from tlaverify.kernel.rewrite import replace_terms, substitute, subterms
from tlaverify.kernel.term import Bound, Num, Term, builtin, is_builtin, is_builtin_of, negation, ref
from tlaverify.models.states.problems import NotExplored
from tlaverify.models.systems.numerals import numerals_in
from tlaverify.models.systems.unfold import unfold_head
from tlaverify.search.infer.grammar.from_text import propose_from_text
from tlaverify.search.infer.grammar.from_types import TypedSystem, describe_part
from tlaverify.search.infer.samples.atoms import normalise
from tlaverify.search.properties.graphs import StepTable
from tlaverify.search.properties.parts import Variables, for_some

ELEMENT: Final = placeholder("element")
"""The variable of a predicate about the elements of a queue."""
_MAX_BOUNDS: Final = 2
"""The number of quantified variables in one component of a ranking.

The table of steps grows exponentially with them.
"""
_MAX_TEMPLATES: Final = 400
"""Each template is evaluated in all states of the small instances."""
_MAX_CUMULATIVE: Final = 40
"""These have a quantifier, so each costs as much as ten other templates."""
_OTHER: Final = placeholder("m")
_HARD: Final = ("Cardinality", "SelectSeq")
_INFINITE: Final = ("Nat", "Int", "Seq", "STRING", "Real")


class RankingVocabulary:
    """Terms about the states of a system. A ``Template`` is instantiated for a table with ``list_instances``.

    texts  state predicates of the property.
    """

    def __init__(self, typed: TypedSystem, texts: Sequence[Term], variables: Variables) -> None:
        self.system, self._typed, self._texts, self._variables = typed.system, typed, texts, variables
        self._parts: Final = [(part, typed.unfold(type_)) for part, type_ in typed.parts]
        self._get_bound, self._fits = cache(self._declare_bound), cache(self._is_inside)

    def list_instances(
        self, template: Template, table: StepTable, given: Sequence[Bound], quantified: bool = False
    ) -> Iterator[tuple[tuple[Bound, ...], Term]]:
        """Replace the template's parameters by those variables of the table whose values fit.

        quantified  whether at least one parameter stays, with a finite domain; it is returned in the bounds.
        """
        used = [b for b in template.parameters if b.symbol in template.term.free]
        if any(b.domain is None or b.domain.free for b in used):
            return
        choices: list[list[Bound | None]] = []
        for domain in (b.domain for b in used if b.domain):
            choices.append([v for v in given if self._fits(table, v, domain)])
            if quantified and not uses_operator(domain, self.system.definitions, _INFINITE):
                choices[-1].append(None)  # the parameter stays
        for row in product(*choices):
            kept = [b for b, chosen in zip(used, row, strict=True) if chosen is None]
            if bool(kept) != quantified or len(kept) > _MAX_BOUNDS:
                continue
            bounds = {b: self._get_bound(b.domain, i) for i, b in enumerate(kept)}
            values = {
                b.symbol: ref((chosen or bounds[b]).symbol) for b, chosen in zip(used, row, strict=True)
            }
            with suppress(NotExplored):
                table.extend(tuple(bounds.values()))
                yield tuple(bounds.values()), substitute(template.term, values)

    @cached_property
    def predicates(self) -> list[Template]:
        """The atoms of the text, then those of the types, then those that are hard for solvers."""
        typed = (f for part, type_ in self._parts for f in describe_part(self._typed, part, type_))
        numbers = {part.term for part, type_ in self._parts if self._typed.is_number(type_)}
        ordered = (
            Template(builtin("<", *f.term.args), f.parameters)
            for f in self._written
            if is_builtin(f.term, "=") and not numbers.isdisjoint(f.term.args)
        )
        return sorted(_drop_duplicates([*self._written, *typed, *ordered]), key=self._is_hard)

    @cached_property
    def cumulative(self) -> list[Template]:
        r"""For an atom P(n) over an interval: ``\E m \in S : m <= n /\ P(m)``, and likewise with ``>=``."""
        out = []
        for atom in self.predicates:
            for bound in (b for b in atom.parameters if b.symbol in atom.term.free):
                if bound.domain and is_builtin(unfold_head(bound.domain, self.system.definitions), ".."):
                    other, ends = Bound(_OTHER, bound.domain), (ref(_OTHER), ref(bound.symbol))
                    there = substitute(atom.term, {bound.symbol: ref(_OTHER)})
                    beyond = (builtin("/\\", builtin("<=", *pair), there) for pair in (ends, ends[::-1]))
                    out += [Template(for_some((other,), term), atom.parameters) for term in beyond]
        return out[:_MAX_CUMULATIVE]

    @cached_property
    def labels(self) -> list[tuple[Template, list[Term]]]:
        """The parts of the state whose types enumerate values, such as ``pc[p]``, with these values."""
        members = ((p, [m for m, own in self._typed.list_members(t) if not own]) for p, t in self._parts)
        return [
            (part, values) for part, values in members if len(values) > 1 and builtin("TRUE") not in values
        ]

    @cached_property
    def numbers(self) -> list[Template]:
        """Numbers of the state, and their distances from one another, from constants and from compared terms.

        Some of these terms are not numbers.
        """
        own = [p for p, t in self._parts if self._typed.is_number(t)]
        own += [Template(builtin("Len", p.term), p.parameters) for p, _ in self.queues]
        pairs: list[tuple[Term, Term, tuple[Bound, ...]]] = [
            (f.term.args[0], f.term.args[1], f.parameters)
            for f in self._written
            if is_builtin_of(f.term, ("<", "<=", "="))
        ]
        for part, type_ in self._parts:
            if is_builtin(ends := unfold_head(type_, self.system.definitions), ".."):
                pairs += [(part.term, end, part.parameters) for end in ends.args]
        constants: list[Term] = [ref(c) for c in self.system.constants if not c.arity]
        constants += sorted(numerals_in(self.system, [self.system.next]), key=lambda n: n.value)[-1:]
        for x in own:
            number, bounds = self._typed.make_variable(builtin("Int"))
            pairs += [(x.term, Num(0), x.parameters), (x.term, number, (*x.parameters, *bounds))]
            pairs += [(x.term, c, x.parameters) for c in constants]
        pairs += [(x.term, y.term, (*x.parameters, *y.parameters)) for x, y in permutations(own, 2)]
        gaps = [Template(_subtract(*order), bounds) for a, b, bounds in pairs for order in ((a, b), (b, a))]
        return _drop_duplicates([*own, *gaps])

    def list_ring_distances(self, place: Bound, conditions: Sequence[Term]) -> Iterator[Term]:
        """The steps that a cursor needs to reach a place of an interval, if it wraps around at the end.

        conditions  for a cursor at the place: that its turn is still to come.  Otherwise it goes round again.
        """
        ring = place.domain and unfold_head(place.domain, self.system.definitions)
        if not is_builtin(ring, ".."):
            return
        first, last = ring.args
        size = last if first == Num(1) else builtin("+", _subtract(last, first), Num(1))
        cursors = [p.term for p, type_ in self._parts if self._typed.is_number(type_) and not p.parameters]
        for cursor in cursors:
            for start, end in permutations((cursor, ref(place.symbol))):
                gap = builtin("-", end, start)
                before, there = builtin("<", start, end), builtin("=", start, end)
                waiting = (builtin("\\/", before, builtin("/\\", there, c)) for c in conditions)
                for is_ahead in (builtin("<=", start, end), before, *waiting):
                    yield builtin("IF", is_ahead, gap, builtin("+", gap, size))

    @cached_property
    def sets(self) -> list[Template]:
        """The parts of the state that are sets."""
        return [part for part, type_ in self._parts if is_builtin(type_, "SUBSET")]

    @cached_property
    def queues(self) -> list[tuple[Template, list[Template]]]:
        """The parts of the state that are sequences, each with predicates about ELEMENT."""
        out = []
        for part, type_ in self._parts:
            if is_builtin(type_, "Seq"):
                whole = self._typed.list_members(type_.args[0])
                found = [Template(builtin("=", ref(ELEMENT), form), bounds) for form, bounds in whole]
                for field, own in self._typed.list_parts(ref(ELEMENT), type_.args[0]):
                    found += describe_part(self._typed, field, own)
                found += self._find_head_predicates(part.term)
                denied = (Template(negation(f.term), f.parameters) for f in found)
                out.append((part, _drop_duplicates([*found, *denied])))
        return out

    def _is_hard(self, atom: Template) -> bool:
        definitions = self.system.definitions
        used = symbols_in(atom.term, definitions)
        return any(s.name in _HARD or (s in definitions and definitions[s].recursive) for s in used)

    def _find_head_predicates(self, queue: Term) -> Iterator[Template]:
        variables = variables_in(queue, self.system.definitions)
        for formula in self._written:
            heads = (t for t in subterms(formula.term) if is_builtin(t, "Head"))
            own: dict[Term, Term] = {
                t: ref(ELEMENT) for t in heads if variables_in(t, self.system.definitions) == variables
            }
            if own and ELEMENT in (term := replace_terms(formula.term, own)).free:
                yield Template(term, formula.parameters)

    @cached_property
    def _written(self) -> list[Template]:
        return _drop_duplicates(propose_from_text(self._typed, (*self._texts, self.system.next)))

    def _is_inside(self, table: StepTable, variable: Bound, domain: Term) -> bool:
        """Whether all values of the variable are in the domain."""
        inside = builtin("\\in", ref(variable.symbol), domain)
        return variable.domain == domain or table.holds_initially(inside)

    def _declare_bound(self, domain: Term, number: int) -> Bound:
        """All parameters with this domain get the same variable, so that their terms share a table."""
        return Bound(self._variables.declare("qr"[number]), domain)


def _subtract(a: Term, b: Term) -> Term:
    return a if b == Num(0) else builtin("-", a, b)


def _drop_duplicates(templates: Iterable[Template]) -> list[Template]:
    return list({normalise(t): t for t in templates}.values())[:_MAX_TEMPLATES]
