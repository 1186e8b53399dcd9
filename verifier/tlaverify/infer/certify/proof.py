"""Write the invariant and its proof as a TLA+ module, in steps that TLAPS can also check."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Final

from tlaverify.infer.problem.additions import Additions
from tlaverify.infer.problem.counting import HELPERS
from tlaverify.infer.problem.fresh_names import unused_name
from tlaverify.kernel.mentions import reached, symbols_in
from tlaverify.kernel.rewrite import substitute, subterms
from tlaverify.kernel.term import (
    Apply,
    Bind,
    Binder,
    Kind,
    Level,
    Symbol,
    Term,
    builtin,
    is_builtin,
    negation,
    ref,
)
from tlaverify.semantics.naming import NamesAt
from tlaverify.semantics.printing import called, show
from tlaverify.systems.system import TransitionSystem

THEOREMS: Final = ("IndInv", "Initially", "Inductive", "Safe")
"""The preferred names of the invariant and of the theorems about it."""

_WIDTH: Final = 100
_ONE_LINE: Final = 1_000_000
_ONE: Final = "AtMostOneElement"
_KNOWN: Final = (("FiniteSets", "Cardinality"), ("FiniteSets", "IsFiniteSet"))
"""Definitions that are not expanded, because the solvers have axioms for them."""
_IDENTIFIER: Final = re.compile(r"[A-Za-z0-9_!]*[A-Za-z][A-Za-z0-9_!]*\Z")


@dataclass(frozen=True, slots=True)
class Conjunct:
    """A part of the invariant.

    name     its name in the proof.
    needs    the names of the parts that its induction step needs.
    steps    for each action of the system, the names of the parts that its steps need.  If it is not empty,
             each action is proved separately.
    defined  whether the module already defines it.
    """

    name: str
    formula: Term
    needs: tuple[str, ...] = ()
    defined: bool = False
    steps: tuple[tuple[str, ...], ...] = ()


@dataclass(frozen=True, slots=True)
class Claim:
    """What to prove: ``parts[0]`` is the type invariant, ``parts[1]`` the property.

    counted   the original property, if ``parts[1]`` restates it without cardinalities.
    implied   whether the other parts imply the property, so that it needs no induction of its own.
    left_out  assumptions that the proof must not use.
    optional  assumptions that only the steps in ``assuming`` cite, such as ``Inductive!<1>3``.
    by_action  the names of parts whose induction step is proved for each action by itself.
    families  facts about constant families of sets, with their preferred names: that any two quorums meet.
              The steps of single actions cite the facts about the families that they mention.
    states  if ``parts[0]`` is the disjunction of all reachable states: for each, those to which it leads.
            The step of ``parts[0]`` is then proved for each state.
    only      for steps that cite at most one such fact, its number: ``Inductive!<1>3!<2>1``.
    """

    system: TransitionSystem
    parts: tuple[Conjunct, ...]
    facts: Mapping[str, Sequence[str]] = field(default_factory=dict)
    """Additional facts for steps, by theorem and step: ``Inductive!<1>3``."""
    additions: Additions = field(default_factory=Additions)
    counted: Conjunct | None = None
    implied: bool = False
    left_out: frozenset[Term] = frozenset()
    optional: frozenset[Term] = frozenset()
    assuming: frozenset[str] = frozenset()
    by_action: frozenset[str] = frozenset()
    families: Mapping[Term, Mapping[str, Term]] = field(default_factory=dict)
    states: Mapping[Term, Term] = field(default_factory=dict)
    only: Mapping[str, int] = field(default_factory=dict)


def proof_module(claim: Claim, name: str) -> str:
    """The text of a module called ``name`` that extends the system's module."""
    return _Writer(claim, name).text()


class _Writer:
    def __init__(self, claim: Claim, name: str) -> None:
        self._claim, self._name = claim, name
        self._system = claim.system
        self._parts = {p.name: p for p in claim.parts}
        taken = {*self._system.module.scope.names, *self._parts}
        if claim.counted is not None:
            taken.add(claim.counted.name)
        self._taken = taken
        own = (unused_name(n, taken) for n in THEOREMS)
        self._invariant, self._first, self._kept, self._goal = own
        self._facts = {
            family: {unused_name(name, taken): fact for name, fact in facts.items()}
            for family, facts in claim.families.items()
        }
        self._helpers = {n: unused_name(n, taken) for n in HELPERS if n in self._cited()}
        self._names = NamesAt(self._system.module.scope)
        self._outside = dict(self._outsiders())
        self._init = self._definitions([self._system.init])
        self._next = self._definitions([self._system.next])
        assumptions = [
            f.hypothesis for f in self._system.assumptions if f.hypothesis.statement not in claim.left_out
        ]
        self._repeated = {
            unused_name(f"Assumption{i}", taken): h.statement
            for i, h in enumerate(assumptions, 1)
            if self._is_repeated(h.name) and isinstance(h.statement, Term)
        }
        names = [h.name for h in assumptions]
        named = [n for n in names if not self._is_repeated(n)]
        self._assumed = [*named, *self._repeated, *(name for name, _ in self._outside.values())]

    def _outsiders(self) -> Iterator[tuple[Symbol, tuple[str, Term]]]:
        r"""Each ``None == CHOOSE v : v \notin S``, with a name for the fact ``None \notin S``, and the fact.

        Steps cite the fact instead of the definition.
        """
        system = self._system
        whole = builtin("/\\", system.init, system.next, *(p.formula for p in self._claim.parts))
        for symbol in symbols_in(whole, system.definitions):
            known = system.definitions.get(symbol)
            body = None if known is None or symbol.arity or symbol.level is not Level.CONSTANT else known.body
            if isinstance(body, Bind) and body.binder is Binder.CHOOSE and body.bounds[0].domain is None:
                inside, value = negation(body.body), body.bounds[0].symbol
                if not is_builtin(inside, "\\in") or inside.args[0] != ref(value):
                    continue
                if not inside.args[1].free and (name := called(symbol, self._names)):
                    theorem = unused_name(f"{name.replace('!', '')}IsOutside", self._taken)
                    yield symbol, (theorem, substitute(body.body, {value: ref(symbol)}))

    def _is_repeated(self, name: str) -> bool:
        """Whether the assumption must be repeated under a new name, because a proof cannot cite it in the
        original module."""
        return not _IDENTIFIER.match(name) or name in self._claim.additions.assumed

    def text(self) -> str:
        added = self._claim.additions
        facts = ("FiniteSetTheorems",) if self._cited() else ()
        extended = [added.module or self._system.module.name, "TLAPS", *added.extends, *facts]
        title = f" MODULE {self._name} "
        lines = [
            title.center(_WIDTH, "-"),
            f"EXTENDS {', '.join(dict.fromkeys(extended))}",
            "",
        ]
        if self._repeated:
            lines.append(r"\* Additional assumptions, and copies of assumptions that have no name to cite:")
            for name, formula in self._repeated.items():
                lines += [f"ASSUME {name} ==", self._shown(formula), ""]
        for part in (*self._claim.parts, *self._counted()):
            if not part.defined:
                lines += [f"{part.name} ==", self._shown(part.formula), ""]
        lines += [f"{self._invariant} ==", *(f"  /\\ {p}" for p in self._parts), ""]
        for helper, own in self._helpers.items():
            text = HELPERS[helper].replace(helper, own)
            lines += [re.sub(r"\b[STxy]\b", lambda m: unused_name(m[0], self._taken), text)]
        for symbol, (name, fact) in self._outside.items():
            why = f"  BY NoSetContainsEverything DEF {called(symbol, self._names)}"
            lines += [f"THEOREM {name} ==", self._shown(fact), why, ""]
        lines += self._about_families()
        lines += [*self._initially(), "", *self._inductive(), "", *self._safe(), "=" * _WIDTH]
        return "\n".join(lines) + "\n"

    def _initially(self) -> list[str]:
        init = self._operand(self._system.init)
        out = [f"THEOREM {self._first} == {init} => {self._invariant}"]
        for i, part in enumerate(self._claim.parts, 1):
            out.append(f"<1>{i}. {init} => {part.name}")
            names = [*self._init, *self._opened([part])]
            out += self._by(*self._with_families([part.formula], names), f"{self._first}!<1>{i}")
        return [*out, *_qed(len(self._parts), [self._invariant])]

    def _inductive(self) -> list[str]:
        next_ = self._operand(self._system.next)
        sub, whole = show(self._system.subscript, names=self._names), self._invariant
        out = [f"THEOREM {self._kept} == {whole} /\\ [{next_}]_{sub} => {whole}'"]
        for i, part in enumerate(self._claim.parts, 1):
            if i == 2 and self._claim.implied:
                others = " /\\ ".join(f"{name}'" for name in self._parts if name != part.name)
                why = self._by([], self._opened(self._claim.parts), f"{self._kept}!<1>{i}")
                out += [f"<1>{i}. {others} => {part.name}'", *why]
                continue
            needs = self._needed(part, part.needs)
            given = " /\\ ".join(p.name for p in needs)
            out += [f"<1>{i}. {given} /\\ {next_} => {part.name}'"]
            steps, key = ["<1>1"] if i > 1 else [], f"{self._kept}!<1>{i}"
            if self._claim.states:
                known = self._opened([self._claim.parts[0], part])
                out += self._by(steps, known, "", False) if steps else self._by_state()
            elif part.steps or part.name in self._claim.by_action:
                out += self._by_action(part, needs, steps, key)
            else:
                out += self._by(steps, [*self._next, *self._opened(needs)], key)
        n = len(self._parts) + 1
        out.append(f"<1>{n}. {whole} /\\ UNCHANGED {sub} => {whole}'")
        out += self._by(
            [],
            [whole, *self._definitions([self._system.subscript]), *self._opened(self._claim.parts)],
            "",
            False,
        )
        return [*out, *_qed(n, [whole])]

    def _operand(self, formula: Term) -> str:
        """The formula in one line, in parentheses unless it is a name or an application."""
        shown = show(formula, _ONE_LINE, names=self._names)
        named = isinstance(formula, Apply) and formula.op.kind is Kind.DEFINED
        return shown if named else f"({shown})"

    def _needed(self, part: Conjunct, names: Iterable[str]) -> list[Conjunct]:
        """What must hold before a step so that the part holds after it: the types, these parts and itself."""
        found = [self._claim.parts[0], *(self._parts[n] for n in names), part]
        return list({p.name: p for p in found}.values())

    def _by_action(self, part: Conjunct, needs: Sequence[Conjunct], steps: list[str], key: str) -> list[str]:
        """The steps of a proof that each action preserves the part."""
        out, actions = [], [a.closed for a in self._system.actions]
        for i, action in enumerate(actions, 1):
            given = self._needed(part, part.steps[i - 1]) if part.steps else needs
            shown = show(action, _ONE_LINE, names=self._names)
            before = " /\\ ".join(p.name for p in given)
            out += [f"  <2>{i}. {before} /\\ ({shown}) => {part.name}'"]
            names = [*self._definitions([action]), *self._opened(given)]
            facts, opened_ = self._with_families([action, *(p.formula for p in given)], names)
            if (only := self._claim.only.get(f"{key}!<2>{i}")) is not None:
                facts = facts[only : only + 1]
            why = self._by(facts, opened_, "") if part.steps else self._by([*steps, *facts], opened_, key)
            out += [f"  {line}" for line in why]
        cases = ", ".join(f"<2>{i}" for i, _ in enumerate(actions, 1))
        above = [name for s in self._above_actions() if (name := called(s, self._names))]
        return [*out, "  <2> QED", f"    BY {cases}" + (f" DEF {', '.join(above)}" if above else "")]

    def _with_families(self, terms: Iterable[Term], names: list[str]) -> tuple[list[str], list[str]]:
        """The facts about the families that the terms mention, and the other definitions among ``names``."""
        families = self._mentioned_families(terms)
        known = {name for family in families for name in self._definitions([family])}
        return [name for f in families for name in self._facts[f]], [n for n in names if n not in known]

    def _mentioned_families(self, terms: Iterable[Term]) -> list[Term]:
        """The families of sets with known facts that the terms mention."""
        wholes = reached(list(terms), self._system.definitions)
        mentioned = {t for whole in wholes for t in subterms(whole)}
        operators = {t.op for t in mentioned if isinstance(t, Apply)}
        return [
            family for family in self._claim.families
            if family in mentioned or (family.free and isinstance(family, Apply) and family.op in operators)
        ]

    def _about_families(self) -> list[str]:
        """Theorems about the families of sets."""
        out = []
        for facts in self._facts.values():
            for name, fact in facts.items():
                why = self._by([], self._definitions([fact]), "")
                out += [f"THEOREM {name} ==", self._shown(fact), *why, ""]
        return out

    def _by_state(self) -> list[str]:
        """The steps of a proof that each reachable state only leads to others."""
        next_, name = self._operand(self._system.next), self._claim.parts[0].name
        out = []
        for i, pair in enumerate(self._claim.states.items(), 1):
            state, after = (show(formula, _ONE_LINE, names=self._names) for formula in pair)
            out += [f"  <2>{i}. ({state}) /\\ {next_} => ({after})'"]
            out += [f"  {line}" for line in self._by([], self._next, "")]
        cases = ", ".join(f"<2>{i}" for i, _ in enumerate(self._claim.states, 1))
        return [*out, "  <2> QED", f"    BY {cases} DEF {name}"]

    def _above_actions(self) -> list[Symbol]:
        """The definitions that have to be expanded to see that a step is one of the actions."""
        formulas = {a.formula.op for a in self._system.actions if isinstance(a.formula, Apply)}
        found: dict[Symbol, None] = {}
        todo = [self._system.next]
        for term in todo:  # grows during the iteration
            for t in subterms(term):
                op = t.op if isinstance(t, Apply) else None
                known = None if op is None or op in formulas else self._system.definitions.get(op)
                if op is not None and known is not None and op.level is Level.ACTION and op not in found:
                    found[op] = None
                    todo.append(known.body)
        return list(found)
    def _safe(self) -> list[str]:
        goal = self._claim.parts[1].name
        spec = show(self._system.formula, names=self._names)
        why = f"  BY DEF {self._invariant}"
        for counted in self._counted():
            own = dict.fromkeys([self._invariant, *self._opened([self._claim.parts[1], counted])])
            goal, why = counted.name, f"  BY {self._helpers[_ONE]} DEF {', '.join(own)}"
        return [
            f"THEOREM {self._goal} == {spec} => []{goal}",
            f"<1>1. {self._invariant} => {goal}",
            why,
            "<1> QED",
            f"  BY {self._first}, {self._kept}, <1>1, PTL",
        ]

    def _cited(self) -> frozenset[str]:
        """The facts about finite sets that the proof cites."""
        one = () if self._claim.counted is None else (_ONE,)
        return frozenset((*one, *(f for facts in self._claim.facts.values() for f in facts)))

    def _counted(self) -> tuple[Conjunct, ...]:
        return () if self._claim.counted is None else (self._claim.counted,)

    def _by(self, steps: list[str], definitions: Iterable[str], key: str, assumed: bool = True) -> list[str]:
        own = (self._helpers.get(f, f) for f in self._claim.facts.get(key, ()))
        optional = frozenset() if key in self._claim.assuming else self._claim.optional
        cited = (name for name in self._assumed if assumed and self._repeated.get(name) not in optional)
        facts = [*steps, *cited, *own]
        head = "  BY " + ", ".join(facts) + (" " if facts else "")
        return [head + "DEF " + ", ".join(dict.fromkeys(definitions))]

    def _opened(self, parts: Sequence[Conjunct]) -> list[str]:
        """The names to expand: the parts themselves, and the definitions that they use."""
        own = [p.name for p in parts]
        return [*own, *self._definitions([p.formula for p in parts])]

    def _definitions(self, terms: Iterable[Term]) -> list[str]:
        """The names of the module's operators that the terms use."""
        found: dict[Symbol, None] = {}
        for term in terms:
            found.update(symbols_in(term, self._system.definitions))
        own = (s for s in found if s.kind is Kind.DEFINED and (s.scope, s.name) not in _KNOWN)
        return [name for s in own if s not in self._outside and (name := called(s, self._names))]

    def _shown(self, formula: Term) -> str:
        """The formula, indented as the body of a definition."""
        return "  " + show(formula, _WIDTH - 2, 2, names=self._names)


def _qed(steps: int, definitions: list[str]) -> list[str]:
    return [
        "<1> QED",
        f"  BY {', '.join(f'<1>{i}' for i in range(1, steps + 1))} DEF {', '.join(definitions)}",
    ]
