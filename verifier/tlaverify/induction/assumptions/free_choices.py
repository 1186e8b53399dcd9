r"""Turn Apalache's ``Gen(n)`` and ``Guess(S)`` into existential quantifiers.

    x' = Guess(S) + 1           becomes   \E choice \in S : x' = choice + 1
    f = [p \in P |-> Gen(1)]    becomes   \E choice \in [P -> Int] : f = [p \in P |-> choice[p]]

An occurrence that cannot be moved stays as it is, and the caller must refuse it.
"""

from collections.abc import Iterator
from functools import partial, reduce
from itertools import chain
from typing import Final

from tlaverify.induction.assumptions.annotations import TypeAnnotations
from tlaverify.induction.assumptions.shapes import find_domain
from tlaverify.induction.problem.finiteness import CARDINALITY, IS_FINITE
from tlaverify.kernel.binders import bind, exists, fresh, inline_first, open_bind, open_first
from tlaverify.kernel.mentions import symbols_under
from tlaverify.kernel.rewrite import expand_call, substitute, subterms
from tlaverify.kernel.sequent import Definitions
from tlaverify.kernel.shapes import is_existential, is_function, is_variable, without_prime
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import (
    Apply,
    Bind,
    Binder,
    Bound,
    Kind,
    Let,
    Num,
    Str,
    Symbol,
    Term,
    builtin,
    disjunction,
    is_builtin,
    is_builtin_of,
    ref,
)
from tlaverify.language.semantics.annotations import AnnotatedType
from tlaverify.language.semantics.printing import ONE_LINE, show
from tlaverify.language.semantics.program import Program
from tlaverify.language.semantics.readings import is_guess, name_in_tlc
from tlaverify.models.systems.actions import disjuncts
from tlaverify.models.systems.system import Action, TransitionSystem

HOISTING_HINT: Final = "Gen and Guess can be used in Init and Next, and Gen needs a @type there"
_BASIC_SETS: Final = {"Int": "Int", "Bool": "BOOLEAN", "Str": "STRING"}
_ABOUT_OTHER_STATES: Final = ("'", "ENABLED", "UNCHANGED", "[]_", "<<>>_", "\\cdot")


def hoist_free_choices(
    system: TransitionSystem, program: Program, definitions: Definitions
) -> tuple[TransitionSystem, tuple[str, ...]]:
    """The rewritten system, and each ``Gen(n)`` that limits a size.  Only these definitions are expanded."""
    if not any(map(is_guess, symbols_under([system.init, system.next], definitions))):
        return system, ()
    hoister = _Hoister(definitions, TypeAnnotations(program, system), system)
    actions = tuple(hoister.split(Action("Next", (), system.next, system.place)))
    steps = disjunction([action.closed for action in actions])
    system = replace(system, init=hoister.rewrite(system.init), next=steps, actions=actions, fairness=())
    return replace(system, specification=system.formula), tuple(dict.fromkeys(hoister.bounds))


class _Hoister:
    def __init__(
        self, definitions: Definitions, annotations: TypeAnnotations, system: TransitionSystem
    ) -> None:
        self._definitions, self._annotations, self._written = definitions, annotations, system.definitions
        self.bounds: Final[list[str]] = []

    def split(self, action: Action) -> Iterator[Action]:
        """Unlike ``disjuncts``, this never expands a LET with a choice, which would make it several."""
        term = action.formula
        if not self._has_choice(term):
            for part in disjuncts(term, self._definitions, action.place):
                yield replace(part, parameters=(*action.parameters, *part.parameters))
        elif is_builtin(term, "\\/"):
            for disjunct in term.args:
                yield from self.split(replace(action, formula=disjunct))
        elif is_existential(term) and not any(
            bound.domain and self._has_choice(bound.domain) for bound in term.bounds
        ):
            bounds, inner = open_bind(term)
            yield from self.split(replace(action, parameters=(*action.parameters, *bounds), formula=inner))
        elif isinstance(term, Apply) and (body := self._expand(term)):
            yield from self.split(replace(action, name=term.op.name, formula=body))
        else:
            yield replace(action, formula=self.rewrite(term))

    def rewrite(self, formula: Term) -> Term:
        """For a formula in a positive position.  Each quantifier stays as far inside as it can."""
        choices: list[Bound] = []
        if not self._has_choice(formula):
            return formula
        if is_builtin(formula, "/\\"):
            parts = (self._generate_on_domain(part, formula) or self.rewrite(part) for part in formula.args)
            return builtin("/\\", *parts)
        if is_builtin(formula, "\\/"):
            return builtin("\\/", *map(self.rewrite, formula.args))
        if is_builtin_of(formula, ("IF", "=>")):
            condition = self._extract(choices, formula.args[0], AnnotatedType("Bool"))
            return exists(choices, builtin(formula.op.name, condition, *map(self.rewrite, formula.args[1:])))
        if isinstance(formula, Bind) and formula.binder in (Binder.EXISTS, Binder.FORALL):
            bounds, inner = open_bind(formula)
            plain = [Bound(b.symbol, b.domain and self._extract(choices, b.domain)) for b in bounds]
            return exists(choices, bind(formula.binder, plain, self.rewrite(inner)))
        if isinstance(formula, Let) and (rest := self._inline(choices, formula)):
            return exists(choices, self.rewrite(rest))
        if isinstance(formula, Apply) and (body := self._expand(formula)):
            return self.rewrite(body)
        atom = self._extract(choices, formula, AnnotatedType("Bool"))
        return exists(choices, atom)

    def _generate_on_domain(self, part: Term, whole: Term) -> Term | None:
        """Rewrite ``f = Gen(n)`` if another conjunct fixes the domain.  A circuit needs to know the keys."""
        if not is_builtin(part, "=") or not isinstance(call := part.args[1], Apply) or not self._is_gen(call):
            return None
        target, type_ = part.args[0], self._type_arguments(part, None)[1]
        domain = find_domain(target, whole, self._definitions)
        if domain is None or type_ is None or type_.kind != "->" or self._has_choice(domain):
            return None
        if (values := self._make_generated(type_.parts[1], call)) is None:
            return None
        self.bounds.append(show(call, ONE_LINE))
        choice, key = fresh("choice"), fresh("key")
        value = _decode(type_.parts[1], builtin("APPLY", ref(choice), ref(key)))
        is_small = builtin("<=", Apply(CARDINALITY, (domain,)), call.args[0])
        equation = builtin("=", target, bind(Binder.FUNCTION, [Bound(key, domain)], value))
        return builtin("/\\", is_small, exists([Bound(choice, builtin("[->]", domain, values))], equation))

    def _is_gen(self, call: Apply) -> bool:
        return self._is_choice(call.op) and name_in_tlc(call.op)[1] == "Gen"

    def _extract(self, choices: list[Bound], term: Term, type_: AnnotatedType | None = None) -> Term:
        """Replace the choices in an expression by new variables, which are added to ``choices``."""
        if not self._has_choice(term) or is_builtin_of(term, _ABOUT_OTHER_STATES):
            return term
        if isinstance(term, Let) and (rest := self._inline(choices, term)):
            return self._extract(choices, rest, type_)
        if is_function(term) and len(term.bounds) == 1:
            return self._extract_pointwise(choices, term, type_)
        if not isinstance(term, Apply):
            return term
        if body := self._expand(term):
            return self._extract(choices, body, type_ or self._find_type(term.op))
        if term.op.kind is Kind.BUILTIN:
            return Apply(
                term.op,
                tuple(map(partial(self._extract, choices), term.args, self._type_arguments(term, type_))),
            )
        if (domain := self._make_domain(choices, term, type_)) is None:
            return term
        choices.append(Bound(fresh("choice"), domain))
        choice = ref(choices[-1].symbol)
        return _decode(type_, choice) if type_ and self._is_gen(term) else choice

    def _extract_pointwise(self, choices: list[Bound], function: Bind, type_: AnnotatedType | None) -> Term:
        (point,), body = open_bind(function)
        inner: list[Bound] = []
        body = self._extract(inner, body, type_.parts[1] if type_ and type_.kind == "->" else None)
        local = {point.symbol, *(choice.symbol for choice in inner)}
        if any(choice.domain and choice.domain.free & local for choice in inner):
            return function
        for choice in inner:
            assert point.domain is not None and choice.domain is not None
            choices.append(Bound(fresh("choice"), builtin("[->]", point.domain, choice.domain)))
            body = substitute(
                body, {choice.symbol: builtin("APPLY", ref(choices[-1].symbol), ref(point.symbol))}
            )
        return bind(Binder.FUNCTION, [point], body)

    def _inline(self, choices: list[Bound], term: Let) -> Term | None:
        """The LET without its first definition.  One without parameters chooses only once."""
        first, rest = open_first(term)
        calls = (t for t in subterms(rest) if isinstance(t, Apply) and t.op == first.symbol)
        if first.recursive or any(map(self._has_choice, calls)):
            return None
        if first.params:
            return inline_first(term)
        value = self._extract(choices, first.body, self._find_type(first.symbol))
        return None if self._has_choice(value) else substitute(rest, {first.symbol: value})

    def _expand(self, call: Apply) -> Term | None:
        """The body of a call, unless it would repeat a choice in an argument."""
        definition = self._definitions.get(call.op)
        if definition is None or definition.recursive or self._is_choice(call.op):
            return None
        used = [part.op for part in subterms(definition.body) if isinstance(part, Apply)]
        pairs = zip(definition.params, call.args, strict=True)
        if any(used.count(parameter) > 1 and self._has_choice(argument) for parameter, argument in pairs):
            return None
        return expand_call(definition, call.args)

    def _make_domain(self, choices: list[Bound], call: Apply, type_: AnnotatedType | None) -> Term | None:
        name = name_in_tlc(call.op)[1] if self._is_choice(call.op) else ""
        if name == "Gen" and type_ is not None:
            return self._make_generated(type_, call)
        if name != "Guess":
            return None
        members = self._extract(choices, call.args[0])
        if is_builtin_of(members, ("Nat", "Int", "BOOLEAN", "SUBSET")) or (
            is_builtin(members, "{}") and members.args
        ):
            return members
        # An empty set must not disable the step: its Guess is some value, of which nothing is known.
        unknown = bind(Binder.CHOOSE, [Bound(fresh("x"), members)], builtin("TRUE"))
        return builtin("IF", builtin("=", members, builtin("{}")), builtin("{}", unknown), members)

    def _make_generated(self, type_: AnnotatedType, call: Apply) -> Term | None:
        """All values of the type whose sets, sequences and domains have at most n elements.

        No set has the functions with all such domains, so a sequence of pairs stands for each (``_decode``).
        """
        if type_.kind in _BASIC_SETS:
            return builtin(_BASIC_SETS[type_.kind])
        if type_.kind == "->":
            return self._make_generated(AnnotatedType("Seq", (AnnotatedType("<<", type_.parts),)), call)
        if type_.kind == "UNIT":
            return builtin("{}", Str("U_OF_UNIT"))
        if type_.kind.isupper():  # its values are strings, unless a configuration has model values for them
            names = self._annotations.make_set(type_)
            return builtin("STRING") if names is None else builtin("\\cup", names, builtin("STRING"))
        parts = [made for part in type_.parts if (made := self._make_generated(part, call))]
        if len(parts) < len(type_.parts):
            return None
        if type_.kind == "{":
            return builtin(
                "RECSET", *(t for pair in zip(map(Str, type_.labels), parts, strict=True) for t in pair)
            )
        if type_.kind == "|":
            cases = (builtin("RECSET", Str(tag), part) for tag, part in zip(type_.labels, parts, strict=True))
            return reduce(partial(builtin, "\\cup"), cases)
        if type_.kind == "<<" and len(parts) > 1:
            return builtin("\\X", *parts)
        if type_.kind not in ("Set", "Seq"):
            return None
        self.bounds.append(show(call, ONE_LINE))
        value, size = fresh("s"), call.args[0]
        if type_.kind == "Seq":
            is_short = builtin("<=", builtin("Len", ref(value)), size)
            return bind(Binder.FILTER, [Bound(value, builtin("Seq", *parts))], is_short)
        is_small = builtin("<=", Apply(CARDINALITY, (ref(value),)), size)
        test = builtin("/\\", Apply(IS_FINITE, (ref(value),)), is_small)
        return bind(Binder.FILTER, [Bound(value, builtin("SUBSET", *parts))], test)

    def _type_arguments(self, term: Apply, type_: AnnotatedType | None) -> list[AnnotatedType | None]:
        name, count = term.op.name, len(term.args)
        if name == "=":
            sides = (without_prime(side) for side in reversed(term.args))
            return [self._find_type(s.op) if is_variable(s) else None for s in sides]
        if name == "IF":
            return [AnnotatedType("Bool"), type_, type_]
        if name == "REC" and type_ is not None and type_.kind == "{":
            fields = dict[Term, AnnotatedType](zip(map(Str, type_.labels), type_.parts, strict=True))
            return [own for label in term.args[::2] for own in (None, fields.get(label))]
        return [type_ if name in ("\\cup", "\\cap", "\\", "\\o", "+", "-") else None] * count

    def _find_type(self, symbol: Symbol) -> AnnotatedType | None:
        found = self._annotations.find_unambiguous(symbol.name.rpartition("!")[2])
        return found.parts[-1] if found and found.kind == "=>" and found.parts else found

    def _is_choice(self, symbol: Symbol) -> bool:
        """A configuration may have replaced Gen or Guess."""
        return is_guess(symbol) and self._definitions.get(symbol) == self._written.get(symbol)

    def _has_choice(self, term: Term) -> bool:
        return any(map(self._is_choice, symbols_under([term], self._definitions)))


def _decode(type_: AnnotatedType, choice: Term) -> Term:
    """The value that an element of ``_make_generated`` stands for."""

    def at(function: Term, *arguments: Term) -> Term:
        return reduce(partial(builtin, "APPLY"), arguments, function)

    if not _has_function(type_):
        return choice
    one, key, indices = fresh("i"), fresh("key"), builtin("DOMAIN", choice)
    if type_.kind == "Set":
        return bind(Binder.MAP, [Bound(one, choice)], _decode(type_.parts[0], ref(one)))
    if type_.kind == "Seq":
        return bind(Binder.FUNCTION, [Bound(one, indices)], _decode(type_.parts[0], at(choice, ref(one))))
    if type_.kind == "<<":
        return builtin("<<>>", *(_decode(own, at(choice, Num(n))) for n, own in enumerate(type_.parts, 1)))
    if type_.kind == "->":
        argument = _decode(type_.parts[0], at(choice, ref(one), Num(1)))
        domain = bind(Binder.MAP, [Bound(one, indices)], argument)
        index = bind(Binder.CHOOSE, [Bound(one, indices)], builtin("=", argument, ref(key)))
        return bind(Binder.FUNCTION, [Bound(key, domain)], _decode(type_.parts[1], at(choice, index, Num(2))))
    pairs = zip(map(Str, type_.labels), type_.parts, strict=True)
    fields = [(label, _decode(own, at(choice, label))) for label, own in pairs]
    if type_.kind == "{":
        return builtin("REC", *chain(*fields))
    return builtin("CASE", *chain(*((builtin("\\in", f[0], indices), builtin("REC", *f)) for f in fields)))


def _has_function(type_: AnnotatedType) -> bool:
    return type_.kind == "->" or any(map(_has_function, type_.parts))
