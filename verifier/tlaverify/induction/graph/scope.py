"""What the steps of a proof can name: definitions, assumptions and auxiliary theorems."""

import re
from collections.abc import Collection, Container, Iterable, Iterator, Sequence
from functools import cached_property, lru_cache
from typing import Final

from tlaverify.check.proofs.draft import ByProof, Draft
from tlaverify.check.proofs.module import ModuleUnit
from tlaverify.check.proofs.wrap import WIDTH
from tlaverify.induction.graph.cells import AuxiliaryUnits, CellPlan, by, deduplicate
from tlaverify.induction.graph.facts.helpers import (
    find_large_helpers,
    is_local_recursion,
    state_defining_equation,
)
from tlaverify.induction.graph.facts.laws import read_laws
from tlaverify.induction.graph.facts.operators import OPERATORS, OperatorTheorems
from tlaverify.induction.graph.facts.selections import SELECT_SEQ, write_selection_units
from tlaverify.induction.graph.graph import ProofGraph, read_exported_names
from tlaverify.induction.graph.outline import (
    Outline,
    SystemText,
    name_assumption,
    write_added_assumption,
    write_instance,
    write_unnamed_assumption,
)
from tlaverify.induction.graph.sizes import mentions_sizes
from tlaverify.induction.problem.finiteness import find_cardinality
from tlaverify.induction.problem.folds import find_folds
from tlaverify.induction.problem.formulas import list_constants
from tlaverify.induction.problem.fresh_names import pick_unused_name, take_unused_name
from tlaverify.induction.problem.problem import Problem
from tlaverify.kernel.binders import instantiate
from tlaverify.kernel.mentions import reached_subterms, symbols_in
from tlaverify.kernel.rewrite import children
from tlaverify.kernel.shapes import is_call
from tlaverify.kernel.term import Apply, Kind, Level, Symbol, Term, conjunction, is_builtin, negation, ref
from tlaverify.language.semantics.clashes import COPY
from tlaverify.language.semantics.load import library_modules
from tlaverify.language.semantics.printing import ONE_LINE, called, show
from tlaverify.language.semantics.scope import Defined
from tlaverify.models.systems.actions import above_actions
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.models.systems.unfold import is_unbounded_choice
from tlaverify.models.systems.unread import is_unit_test

AT_MOST_ONE: Final = "AtMostOneElement"
_AXIOMATISED: Final = (("FiniteSets", "Cardinality"), ("FiniteSets", "IsFiniteSet"), SELECT_SEQ)
"""Definitions that are not unfolded, because the solvers have axioms or theorems for them."""
_IDENTIFIER: Final = re.compile(r"[A-Za-z0-9_!]*[A-Za-z][A-Za-z0-9_!]*\Z")


class ProofScope:
    """The scope of the proof module ``name`` for a graph.  It fills ``outline`` with the units to cite.

    taken     the names that the module has, apart from those of its theorems.
    optional  the name of each assumption from the TLC model.
    family_facts  the theorems about families of sets, by their names in this module.
    outsiders  the facts such as "None is not in S" that every step cites as theorems.
    large_helpers  the definitions that steps keep as symbols.  All invariants of a model have the same.
    specification, opening  the text of the specification, and the definitions that hide its conjuncts.
    """

    def __init__(self, problem: Problem, graph: ProofGraph, name: str, operators: OperatorTheorems) -> None:
        self._operators = operators
        self._problem = problem
        self._graph = graph
        self._system = problem.system
        system = problem.system
        added = problem.additions
        self._names: Final = read_exported_names(system)
        self._formulas: Final = [system.init, system.next, *(row.formula for row in graph.rows.values())]
        self.taken: Final = {*system.module.scope.names, *graph.rows}
        self._imported: Final[dict[Symbol, str]] = {}
        self._equations: Final[dict[Symbol, str]] = {}
        large = find_large_helpers(system, problem.related or (problem.goal,))
        self.large_helpers: Final = tuple(filter(self._has_provable_equation, large))
        extends = deduplicate((added.module or system.module.name, "TLAPS", *added.extends))
        self.outline: Final = Outline(name, extends, self._write_system())
        self._import_sums()
        self._repeat_local_instances()
        self.optional: Final[dict[Term, str]] = {}
        self.family_facts: Final[dict[str, Term]] = {}
        self.outsiders: Final = dict(self._find_outsiders())
        self._tests: Final = {f for f in system.assumed if is_unit_test(f, system, self._formulas)}
        self._assumed: Final = [*self._add_assumptions(), *self._add_outsiders(), *self._add_selections()]
        assumed = (formula for formula in system.assumed if formula not in self._tests)
        predicates = self.name_symbols(_list_named_conjuncts(assumed, system))
        self._assumed_predicates: Final = [
            n for n in predicates if n.partition("!")[0] in system.module.exports
        ]
        self._specified, self.opening = self._open_specification()
        self.specification: Final = self.print_specification(())

    def list_assumed(self, from_model: Container[Term]) -> list[str]:
        """The names of the facts that every step cites, and of these assumptions from the TLC model."""
        left_out = {name for formula, name in self.optional.items() if formula not in from_model}
        return [name for name in self._assumed if name not in left_out]

    def cite(
        self, plan: CellPlan, terms: Sequence[Term], definitions: Iterable[str], is_action: bool
    ) -> ByProof:
        """The proof of a step about the terms.  It expands the definitions unless the plan hides them."""
        families = self.find_families(terms) if plan.quorums else []
        about_families = (pair for family in families for pair in self._graph.families[family].items())
        facts = [self.add_family_fact(*pair) for pair in about_families]
        facts += self.list_assumed(plan.assumptions)
        facts += (self.add_set_fact(fact) for fact in plan.facts if fact != OPERATORS)
        # Without a needless pragma, the cell is the same in the proofs of all goals.
        has_enabled = any(s.name == "ENABLED" for s in self._collect_symbols(terms))
        facts += (pragma for pragma in self._pragmas if has_enabled or not terms or pragma != "ExpandENABLED")

        hidden = self._list_hidden_definitions(families)
        expanded = [*(name for name in definitions if name not in hidden), *self._assumed_predicates]
        recursions = filter(self._has_provable_equation, self._local_recursions)
        helpers = () if plan.expanded else (*self.large_helpers, *recursions)
        facts += (self._add_equation(helper) for helper in helpers if called(helper, self._names) in expanded)
        symbols = self.name_symbols(helpers)
        proof = by(*facts, unfold=(name for name in expanded if name not in symbols))
        return self._cite_operator_facts(proof, terms, is_action) if OPERATORS in plan.facts else proof

    def _list_hidden_definitions(self, families: Sequence[Term]) -> tuple[str, ...]:
        """Theorems replace the definitions of a family.  The step may still need that of its base set."""
        used = (symbol for family in families for symbol in _list_symbols(family, self._system))
        return self.name_definitions(
            s for s in used if s.arity or ref(s) in families or mentions_sizes(ref(s), self._system)
        )

    def cite_for_stuttering(self, definitions: Iterable[str]) -> ByProof:
        """A proof that formulas of unchanged variables are unchanged.  Only folds need facts for that."""
        recursions = self.name_symbols(self._local_recursions)
        definitions = [name for name in definitions if name not in recursions]
        plans = self._graph.plans.values()
        folding = [
            row.formula for row in self._graph.rows.values() if find_folds([row.formula], self._system)
        ]
        if not folding:
            return ByProof(self._pragmas, deduplicate(definitions))
        assumed = self.list_assumed({formula for plan in plans for formula in plan.assumptions})
        proof = ByProof((*assumed, *self._pragmas), deduplicate(definitions))
        if any(OPERATORS in plan.facts for plan in plans):
            return self._cite_operator_facts(proof, folding, is_action=True)
        return proof

    def find_families(self, terms: Iterable[Term]) -> list[Term]:
        """The graph's families of sets that the terms mention."""
        mentioned = set(reached_subterms(terms, self._system.definitions))
        operators = {t.op for t in mentioned if isinstance(t, Apply)}
        return [
            family
            for family in self._graph.families
            if family in mentioned or (family.free and isinstance(family, Apply) and family.op in operators)
        ]

    def add_family_fact(self, preferred: str, fact: Term) -> str:
        """Add a theorem about a family of sets, and return its name."""
        # The encoder compares only a few finite sets, so unrelated ones must not take their places.
        own = set(list_constants(fact, self._system.definitions))
        related = [formula for formula in self.optional if not own.isdisjoint(symbols_in(formula))]
        assumed = self.list_assumed(self._graph.premises_of_facts.get(fact, related))
        definitions = deduplicate((*self.list_definitions([fact]), *self._assumed_predicates))
        name = self.add_theorem(preferred, self.print_block(fact), ByProof(tuple(assumed), definitions))
        self.family_facts[name] = fact
        return name

    def add_set_fact(self, fact: str) -> str:
        """Make a theorem of FiniteSetTheorems or of Counting available, and return its name."""
        if fact in (counting := read_laws("Counting")).units:
            unit = counting.copy_unit(fact, {fact: pick_unused_name(fact, self.taken)}, self.taken)
            fact, self.outline.above[unit.name] = unit.name, unit
        self.outline.libraries[fact] = ("FiniteSetTheorems",)
        return fact

    def add_theorem(self, preferred: str, statement: str, proof: Draft) -> str:
        """Add a theorem, and return its name.  A second call with the same statement replaces the proof."""
        # The facts about Quorums(A) and about Quorums(B) prefer the same names.
        others = {name for name, unit in self.outline.above.items() if unit.statement != statement}
        name = pick_unused_name(re.sub(r"\W", "", preferred), self.taken | others)
        self.outline.above[name] = ModuleUnit("THEOREM", name, statement, proof)
        return name

    def add_units(self, units: Iterable[ModuleUnit], *libraries: str) -> None:
        for unit in units:
            self.outline.above[unit.identifier] = unit
            self.outline.libraries[unit.identifier] = libraries

    def adopt(self, units: AuxiliaryUnits) -> None:
        """Add those units of another module for the system that this one lacks."""
        for unit, libraries in units:
            if unit.identifier not in self.outline.above:
                self.add_units([unit], *libraries)

    def _import_sums(self) -> None:
        """Extend the modules without which a step could not unfold a sum over a set."""
        system, libraries = self._system, self.outline.libraries
        for _, fold in find_folds(self._formulas, system):
            if fold.over != "set" or fold.summand is None:
                continue
            if find_cardinality(system):  # the recursion ends only on finite sets
                libraries[called(fold.call.op, self._names).partition("!")[0]] = ("FiniteSets",)
            # A library may reach its recursion through a LOCAL INSTANCE.
            for symbol in _list_symbols(fold.call, system):
                is_hidden = symbol.kind is Kind.DEFINED and not called(symbol, self._names)
                module = symbol.scope.removesuffix(COPY)
                if is_hidden and module in library_modules() and symbol.name not in self.taken:
                    self._imported[symbol], libraries[symbol.name] = symbol.name, (module,)

    def _repeat_local_instances(self) -> None:
        """Name the operators that the user's modules have only from a LOCAL INSTANCE, by a new instance.

        Without parameters, all instances of a module have the same operators.
        """
        system = self._system
        own = (system.own[symbol].body for symbol in self._symbols if symbol in system.own)
        todo = [symbol for text in (*self._formulas, *own) for symbol in symbols_in(text)]
        instances: dict[str, str] = {}
        for symbol in todo:  # grows during the iteration
            if symbol.kind is not Kind.DEFINED or self.name_symbols([symbol]):
                continue
            if (symbol.scope, symbol.name) in _AXIOMATISED or not (home := _find_home(symbol, system)):
                continue
            if home not in instances:
                instances[home] = take_unused_name(f"Local{home}", self.taken)
                self.add_units([write_instance(instances[home], home)])
            self._imported[symbol] = f"{instances[home]}!{symbol.name}"
            todo += (s for s in symbols_in(system.definitions[symbol].body) if s.scope == symbol.scope)

    def _add_assumptions(self) -> list[str]:
        """State the added assumptions, and a lemma for each unnamed one.  Returns all names."""
        citable, units = [], self.outline.assumptions
        for hypothesis in (fact.hypothesis for fact in self._system.assumptions):
            formula, origin = hypothesis.statement, self._problem.additions.assumed.get(hypothesis.name)
            if origin is None and formula in self._tests:
                continue
            if _IDENTIFIER.match(hypothesis.name) and origin is None:
                citable.append(hypothesis.name)
            elif isinstance(formula, Term) and formula not in self.optional:
                name = take_unused_name(name_assumption(formula), self.taken)
                text = self.print_block(formula)
                if origin is None:
                    units[name] = write_unnamed_assumption(name, formula, text, self._system.module)
                    continue
                units[name] = write_added_assumption(name, text, origin)
                if origin != "--assume":
                    self.optional[formula] = name
        return [*citable, *units]

    def _add_outsiders(self) -> Iterator[str]:
        for symbol, fact in self.outsiders.items():
            name = called(symbol, self._names)
            yield self.add_theorem(
                f"{name}IsOutside", self.print_block(fact), ByProof(("NoSetContainsEverything",), (name,))
            )

    def _find_outsiders(self) -> Iterator[tuple[Symbol, Term]]:
        r"""For each ``None == CHOOSE v : v \notin S``, the fact ``None \notin S`` to cite instead."""
        for symbol in self._symbols:
            definition = self._system.definitions.get(symbol)
            if definition is None or symbol.arity or symbol.level is not Level.CONSTANT:
                continue
            body = definition.body
            if not is_unbounded_choice(body):
                continue
            inside = negation(body.body)
            if not is_builtin(inside, "\\in") or inside.args[0] != ref(body.bounds[0].symbol):
                continue
            if not inside.args[1].free and called(symbol, self._names):
                yield symbol, instantiate(body, (ref(symbol),))

    def _add_selections(self) -> list[str]:
        general, own = write_selection_units(self._system, self._formulas, self.taken, self.print_line)
        self.add_units((*general, *own), "Naturals", "Sequences")
        return [unit.name for unit in own]

    def _add_equation(self, helper: Symbol) -> str:
        if helper not in self._equations:
            name = called(helper, self._names)
            equation = self.print_block(state_defining_equation(self._system.definitions[helper], self.taken))
            self._equations[helper] = self.add_theorem(f"{name}Definition", equation, ByProof((), (name,)))
        return self._equations[helper]

    def _cite_operator_facts(self, proof: ByProof, terms: Sequence[Term], is_action: bool) -> ByProof:
        """Cite the theorems about the terms' operators.  One stays folded if all its uses have theorems."""
        by_site = self._operators.find(self._problem, terms)
        found = list(filter(None, by_site.values()))
        for facts in found:
            self.add_units(facts.units, *facts.extends)
        needed = {
            site.term.op for site, facts in by_site.items() if not facts and isinstance(site.term, Apply)
        }
        folded = self.name_symbols(
            facts.folded for facts in found if facts.folded and facts.folded not in needed
        )
        hidden = (*folded, *self.name_symbols((*self.outsiders, *self.large_helpers)))
        equations = [self._add_equation(s) for s in self.large_helpers if called(s, self._names) in folded]
        cited = (fact for fact in proof.facts if fact not in equations)
        theorems = (facts.change if is_action else facts.value for facts in found)
        definitions = (*proof.definitions, *(name for facts in found for name in facts.definitions))
        return by(*cited, *theorems, unfold=(name for name in definitions if name not in hidden))

    @cached_property
    def _symbols(self) -> list[Symbol]:
        return self._collect_symbols(self._formulas)

    def _collect_symbols(self, terms: Iterable[Term]) -> list[Symbol]:
        return list(dict.fromkeys(s for term in terms for s in _list_symbols(term, self._system)))

    @cached_property
    def _local_recursions(self) -> list[Symbol]:
        own = self._system.own
        return [symbol for symbol in self._symbols if symbol in own and is_local_recursion(own[symbol])]

    def _has_provable_equation(self, helper: Symbol) -> bool:
        """False if the helper uses a definition without a name: a LOCAL one, or one of two equal ones."""
        used = (s for s in symbols_in(self._system.own[helper].body) if s.kind is Kind.DEFINED)
        return all(called(s, self._names).partition("!")[0] in self._system.module.exports for s in used)

    @cached_property
    def _pragmas(self) -> tuple[str, ...]:
        """ExpandENABLED if the invariant says what is enabled, and ExpandCdot if actions are composed."""
        stated = self._collect_symbols(row.formula for row in self._graph.rows.values())
        enabled = ("ExpandENABLED",) if any(s.name == "ENABLED" for s in stated) else ()
        composed = ("ExpandCdot",) if any(s.name == "\\cdot" for s in self._symbols) else ()
        return enabled + composed

    def _write_system(self) -> SystemText:
        system = self._system
        subscript = self.print_line(system.subscript)
        if not is_builtin(system.subscript, "<<>>") and any(children(system.subscript)):
            subscript = self.print_operand(system.subscript)
        return SystemText(
            init=self.print_operand(system.init),
            next=self.print_operand(system.next),
            step=f"[{self.print_line(system.next)}]_{subscript}",
            unchanged=f"UNCHANGED {subscript}",
            actions=tuple(self.print_operand(action.closed) for action in system.actions),
            above_actions=self.name_symbols(above_actions(system.next, system.actions, system.definitions)),
        )

    def _open_specification(self) -> tuple[Term, tuple[str, ...]]:
        system = self._system
        fair = symbols_in(conjunction(system.fairness), system.definitions)
        used = symbols_in(system.specification, system.definitions)
        temporal = [s for s in used if s.kind is Kind.DEFINED and s.level is Level.TEMPORAL and s not in fair]
        unfolded = self.name_symbols(temporal)
        if len(unfolded) < len(temporal):  # LOCAL definitions cannot be unfolded
            return system.formula, ()
        return system.specification, unfolded

    def print_specification(self, names: Collection[str]) -> str:
        """The specification as the premise of an implication.  Its bound variables avoid these names."""
        formula = self._specified
        text = show(formula, ONE_LINE, avoid=frozenset(names), names=self._names)
        return text if is_call(formula) or is_builtin(formula, "/\\") else f"({text})"

    def list_definitions(self, terms: Iterable[Term]) -> tuple[str, ...]:
        """The names of the definitions that the terms use."""
        return self.name_definitions(self._collect_symbols(terms))

    def name_definitions(self, used: Iterable[Symbol]) -> tuple[str, ...]:
        """The names of those symbols that a step expands."""
        own = (s for s in used if s.kind is Kind.DEFINED and (s.scope, s.name) not in _AXIOMATISED)
        return self.name_symbols(s for s in own if s not in self.outsiders)

    def name_symbols(self, symbols: Iterable[Symbol]) -> tuple[str, ...]:
        return tuple(name for s in symbols if (name := called(s, self._names) or self._imported.get(s)))

    def print_block(self, formula: Term) -> str:
        return show(formula, WIDTH - 4, names=self._names)

    def print_line(self, formula: Term) -> str:
        return show(formula, ONE_LINE, names=self._names)

    def print_operand(self, formula: Term) -> str:
        """The formula in one line, in parentheses unless it applies a definition."""
        return self.print_line(formula) if is_call(formula) else f"({self.print_line(formula)})"


@lru_cache(512)  # each trial proof asks for the same actions and conjuncts
def _list_symbols(term: Term, system: TransitionSystem) -> tuple[Symbol, ...]:
    return tuple(symbols_in(term, system.definitions))


def _find_home(symbol: Symbol, system: TransitionSystem) -> str:
    """The name of a module without parameters that exports the definition; empty if there is none."""
    for module in system.module.imported:
        entry = module.exports.get(symbol.name)
        is_exported = isinstance(entry, Defined) and entry.definition.symbol == symbol
        if is_exported and not (module.constants or module.variables or module.outer):
            return module.name
    return ""


def _list_named_conjuncts(formulas: Iterable[Term], system: TransitionSystem) -> Iterator[Symbol]:
    """The definitions without parameters that are conjuncts.  ``ASSUME P`` says nothing without ``DEF P``."""
    for formula in formulas:
        if isinstance(formula, Apply) and not formula.args and formula.op in system.own:
            yield formula.op
            yield from _list_named_conjuncts([system.own[formula.op].body], system)
        elif is_builtin(formula, "/\\"):
            yield from _list_named_conjuncts(formula.args, system)
