r"""Guess a finite superset of a counted set from the types, and prove that it is finite.

``{m \in sent : m.round = r}`` is a subset of ``[from : Proc, round : {r}]``, even if rounds never end.
"""

from collections.abc import Iterator, Mapping, Sequence
from functools import cached_property
from itertools import chain, permutations
from typing import Final

from tlaverify.check.proofs.draft import OBVIOUS, ByProof, DraftStep
from tlaverify.induction.graph.cells import end_with_qed
from tlaverify.induction.problem.finiteness import (
    CARDINALITY,
    IS_FINITE,
    find_finite_sets,
    list_finiteness_premises,
)
from tlaverify.induction.problem.formulas import state_empty, unite
from tlaverify.induction.problem.type_structure import read_fields
from tlaverify.induction.tactics.notation import Notation
from tlaverify.induction.tactics.sets import SetNames, is_size
from tlaverify.induction.tactics.variants import is_explicit_function, list_variant_symbols, read_generated
from tlaverify.kernel.binders import bind, forall, instantiate, open_bind
from tlaverify.kernel.rewrite import children, conjuncts, subterms
from tlaverify.kernel.shapes import is_filter, is_image, without_prime
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import (
    Apply,
    Bind,
    Binder,
    Bound,
    Kind,
    Num,
    Str,
    Symbol,
    Term,
    builtin,
    conjunction,
    is_builtin,
    is_builtin_of,
    ref,
)
from tlaverify.models.systems.unfold import all_conjuncts

type Domains = Mapping[Symbol, Term | None]


class Supersets:
    """The guesses for one table.  A proof that uses one must show the inclusion itself."""

    def __init__(self, notation: Notation, names: SetNames) -> None:
        self._notation, self._names = notation, names
        self._parameters: Final[dict[Symbol, tuple[Apply, ...]]] = {}
        self._lemmas: Final[dict[Term, str]] = {}
        self._largest: Final[dict[Term, Term]] = {}
        for row in notation.builder.graph.rows.values():
            for part in all_conjuncts(row.formula, notation.system.own):
                if generated := read_generated(notation.unfold(part), notation):
                    self._largest[generated.variable] = generated.build(generated.universes)

    def find(self, members: Term, domains: Domains) -> Term | None:
        """A superset, with a name unless it is constant.  ``domains`` are those of the free variables."""
        found = self._widen(members, domains)
        return found and self._names.name_set(found)

    def find_sort(self, element: Term, domains: Domains) -> Term | None:
        """The set to which the types confine a variable, or a part of its value."""
        members = self._find_type(element, domains)
        whole = members and self._widen(members, domains)
        return whole and find_base(whole, self._notation)

    def _widen(self, members: Term, domains: Domains) -> Term | None:
        if self._notation.is_constant(members):
            return members
        term = self._notation.unfold(members)
        if isinstance(term, Bind):
            return self._widen_comprehension(term, domains)
        if is_builtin_of(term, ("..", "{}", "RECSET")):
            return term
        if is_builtin_of(term, ("\\", "\\cap", "'")):
            return self._widen(term.args[0], domains)
        if is_builtin(term, "\\cup"):
            return _unite([self._widen(part, domains) for part in term.args])
        if is_builtin(term, "DOMAIN"):
            functions = self._find_type(term.args[0], domains)
            if is_builtin(functions, "[->]"):
                return functions.args[0]
            return builtin("..", Num(1), builtin("Len", *term.args))
        if largest := self._find_largest(term):
            return self._widen(largest, domains)
        family = self._find_type(term, domains)
        return self._widen(family.args[0], domains) if is_builtin(family, "SUBSET") else None

    def _find_largest(self, path: Term) -> Term | None:
        if is_builtin(path, "APPLY") and (whole := self._find_largest(path.args[0])):
            function = self._notation.unfold(whole)
            return instantiate(function, path.args[1:]) if is_explicit_function(function) else None
        return self._largest.get(without_prime(path))

    def _find_type(self, path: Term, domains: Domains) -> Term | None:
        found = None
        if is_builtin(path, "'"):
            return self._find_type(path.args[0], domains)
        if is_builtin(path, "APPLY") and (whole := self._find_type(path.args[0], domains)):
            is_uniform = is_builtin_of(whole, ("[->]", "Seq"))
            found = [*children(whole)][-1] if is_uniform else self._project(whole, path.args[1], domains)
        elif isinstance(path, Apply):
            found = self._notation.builder.problem.typing.types.get(path.op) or domains.get(path.op)
        return found and find_base(found, self._notation)

    def _widen_comprehension(self, term: Bind, domains: Domains) -> Term | None:
        (bound, *others), body = open_bind(term)
        if others or not bound.domain or not (whole := self._widen(bound.domain, domains)):
            return None
        element = ref(bound.symbol)
        if term.binder is Binder.MAP:
            if is_builtin(body, "APPLY") and body.args[0] == element:
                return self._project(whole, body.args[1], domains)
            return bind(Binder.MAP, [Bound(bound.symbol, whole)], body)
        if term.binder is not Binder.FILTER:
            return None
        pinned = {}
        for equation in (part for part in conjuncts(body) if is_builtin(part, "=")):
            for left, right in permutations(equation.args):
                if is_builtin(left, "APPLY") and left.args[0] == element and bound.symbol not in right.free:
                    pinned[left.args[1]] = builtin("{}", right)
        parts = self.list_parts(whole)
        narrow = [_pin_fields(part, pinned) for part in parts]
        return whole if narrow == parts else _unite([part for part in narrow if part])

    def _project(self, records: Term, field: Term, domains: Domains) -> Term | None:
        parts = self.list_parts(self._widen(records, domains) or records)
        return _unite([fields[field] for fields in map(read_fields, parts) if field in fields])

    def list_parts(self, members: Term) -> list[Term]:
        """The operands of a union, unfolded."""
        term = self._notation.unfold(members)
        if is_builtin(term, "\\cup"):
            return [part for operand in term.args for part in self.list_parts(operand)]
        return [term]

    def prove_finite(self, members: Term) -> str:
        """The name of a proved lemma about the size of a superset, for all its arguments; else empty."""
        notation, params = self._notation, tuple[Apply, ...]()
        if self._names.is_named(members):
            if members.op not in self._parameters:
                self._parameters[members.op] = notation.make_parameters(members.args)
            params = self._parameters[members.op]
            members = Apply(members.op, params)
        if members not in self._lemmas:
            self._lemmas[members] = self._add_lemma(members, params)
        return self._lemmas[members] if notation.is_proved(self._lemmas[members]) else ""

    def _add_lemma(self, members: Term, params: Sequence[Apply]) -> str:
        notation, shown = self._notation, self._notation.unfold(members)
        ends = {end for part in subterms(shown) if is_builtin(part, "..") for end in part.args}
        bounds = [Bound(param.op, builtin("Int") if param in ends else None) for param in params]
        cited = notation.cite_assumptions([members], list_variant_symbols(notation))
        claim = conjunction([_say_finite(members), *_state_size(members, shown, notation)])
        declared, steps = ", ".join(map(notation.print_new, bounds)), []
        if declared:
            steps.append(DraftStep("", f"SUFFICES ASSUME {declared} PROVE {notation.print(claim)}", OBVIOUS))

        def prove(formula: Term) -> ByProof:
            labels = []
            if is_size(formula) and formula not in self._assumed:
                for premise in _list_premises(notation.unfold(formula.args[0]), formula.args[0]):
                    proof = prove(premise)
                    steps.append(DraftStep(str(len(steps) + 1), notation.print(premise), proof))
                    labels.append(f"<1>{len(steps)}")
            return replace(cited, facts=tuple(labels) or cited.facts)

        last = prove(_say_finite(members))
        statement = notation.print(forall(bounds, claim))
        is_named = isinstance(members, Apply) and members.op.kind is not Kind.BUILTIN
        name = notation.print(members).partition("(")[0] if is_named else "Set"
        proof = end_with_qed(*steps, qed=last) if steps else cited
        return notation.add_lemma(f"{name}Size", statement, proof, "Integers", "FiniteSets")

    @cached_property
    def _assumed(self) -> set[Term]:
        return set(map(_say_finite, find_finite_sets(self._notation.system)))


def find_base(domain: Term, notation: Notation) -> Term:
    r"""The unfolded set from which the domain selects, as S for ``S \ {p}``."""
    term = notation.unfold(domain)
    if is_builtin_of(term, ("\\", "'")):
        return find_base(term.args[0], notation)
    if is_filter(term) and term.bounds[0].domain:
        return find_base(term.bounds[0].domain, notation)
    return term


def _say_finite(members: Term) -> Term:
    return Apply(IS_FINITE, (members,))


def _list_premises(shown: Term, members: Term) -> Sequence[Term]:
    premises = list_finiteness_premises(shown, members, _say_finite)
    if premises and is_builtin(premises[-1], "="):
        return _say_finite(premises[-1].args[1]), premises[-1]
    return premises


def _state_size(members: Term, shown: Term, notation: Notation) -> Iterator[Term]:
    def count(part: Term) -> Term:
        listed = notation.unfold(part)
        is_listed = is_builtin(listed, "{}") and all(isinstance(e, Str | Num) for e in listed.args)
        return Num(len({*children(listed)})) if is_listed else Apply(CARDINALITY, (part,))

    if is_builtin(shown, ".."):
        low, high = shown.args
        length = builtin("+", builtin("-", high, low), Num(1))
        yield builtin("=", count(members), builtin("IF", builtin("<=", low, high), length, Num(0)))
    elif is_builtin(shown, "{}") and isinstance(count(shown), Num):
        yield builtin("=", Apply(CARDINALITY, (members,)), count(shown))
    elif is_builtin(shown, "\\cup"):
        total = builtin("+", *map(count, shown.args))
        are_disjoint = state_empty(builtin("\\cap", *shown.args))
        yield builtin("<=", count(members), total)
        yield builtin("=>", are_disjoint, builtin("=", count(members), total))
    elif is_builtin(shown, "\\X") and len(shown.args) == 2:
        yield builtin("=", count(members), builtin("*", *map(count, shown.args)))
    elif is_image(shown) and len(shown.bounds) == 1:
        yield builtin("<=", count(members), count(next(children(shown))))


def _pin_fields(records: Term, pinned: Mapping[Term, Term]) -> Term | None:
    """The records or tuples with these values; None if their tag is another one."""
    if not (fields := read_fields(records)):
        return records
    for name in fields.keys() & pinned.keys():
        tags = {*children(fields[name]), *children(pinned[name])}
        is_tag = is_builtin(fields[name], "{}") and all(isinstance(tag, Str) for tag in tags)
        if is_tag and tags != set(children(fields[name])):
            return None
        fields[name] = pinned[name]
    if is_builtin(records, "\\X"):
        return builtin("\\X", *fields.values())
    return builtin("RECSET", *chain.from_iterable(fields.items()))


def _unite(parts: Sequence[Term | None]) -> Term | None:
    return unite(dict.fromkeys(filter(None, parts))) if all(parts) else None
