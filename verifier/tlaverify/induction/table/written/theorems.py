r"""Suggest plans that use the user's proved theorems, also in the next state.

A theorem ``Inv /\ P => Q`` about one state has *rows*, the conjuncts of the table among its hypotheses, and a
*rest* ``P => Q``.  A cell assumes the rows by their names, and expands only the rest.
"""

from collections.abc import Container, Iterable, Iterator, Sequence, Set
from contextlib import suppress
from functools import cached_property
from itertools import batched
from typing import Final

from msgspec import Struct

from tlaverify.check.proofs.comments import Comment
from tlaverify.check.proofs.draft import ByProof
from tlaverify.check.proofs.module import ModuleUnit
from tlaverify.check.session.certificate import Conjecture, audit_citations, certify_module
from tlaverify.check.session.modules.snapshot import Snapshot
from tlaverify.explain.counterexample.finite_search import as_formula
from tlaverify.explain.layout import enumerated
from tlaverify.induction.engine.effort import ALL_PASSES
from tlaverify.induction.graph.attempts import MOST_PASSES
from tlaverify.induction.graph.builder import CellBuilder
from tlaverify.induction.graph.cells import AND, INIT, CellKey, CellPlan, by, deduplicate
from tlaverify.induction.graph.trials import CellTrials, list_obligations
from tlaverify.induction.graph.writer import write_fact
from tlaverify.induction.problem.fresh_names import pick_unused_name
from tlaverify.induction.table.conjuncts import split_candidate
from tlaverify.induction.table.fixed_cells import FixedCells
from tlaverify.induction.table.written.data_lemmas import Folding, choose_folding
from tlaverify.kernel.binders import forall, open_bind
from tlaverify.kernel.diagnostic import Diagnostic, DiagnosticError
from tlaverify.kernel.mentions import symbols_in
from tlaverify.kernel.rewrite import canonical, conjuncts
from tlaverify.kernel.rules import separate
from tlaverify.kernel.sequent import Obligation, Sequent
from tlaverify.kernel.shapes import is_universal, without_prime
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Bind, Bound, Kind, Level, Symbol, Term, builtin, conjunction, is_builtin
from tlaverify.language.semantics.levels import level_of
from tlaverify.language.semantics.naming import NamesAt
from tlaverify.language.semantics.printing import ONE_LINE, called, show
from tlaverify.language.semantics.scope import FactEntry
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.models.systems.unfold import unfold_head
from tlaverify.obligations.formula import implication

_BATCH: Final = 8
"""Each theorem is proved again, and makes the queries larger.  So a cell gets only so many more at a time."""


class _Theorem(Struct, frozen=True):
    """``opened`` has the definitions that hide its rows, and ``goals`` the rows that it shows.

    shown  the conjuncts of its conclusion, without their primes and in canonical form.
    """

    name: str
    level: Level
    rows: tuple[str, ...]
    rest: Term
    goals: tuple[str, ...]
    opened: tuple[str, ...]
    shown: frozenset[Term]


class UserTheorems:
    """The theorems of the specification's modules and of the proof file.

    unproved  the states of those that were considered, but are not proved.
    tried     the names of those that an attempt at each cell has cited.
    """

    def __init__(self, builder: CellBuilder, trials: CellTrials, fixed: FixedCells) -> None:
        self._builder, self._graph, self._trials, self._fixed = builder, builder.graph, trials, fixed
        self._audited: set[str] = set()
        self.tried: Final[dict[CellKey, set[str]]] = {}
        self._restated: dict[str, tuple[str, str] | None] = {}
        self.unproved: Final[dict[str, str]] = {}

    def require_no_assumption(self) -> None:
        """Raise DiagnosticError if the user's units would give every cell an ASSUME or an unproved fact."""
        if not self._builder.outline.own:
            return
        snapshot, _ = self._read(self._add_probe(()))
        results = self._trials.check(list_obligations(snapshot), ALL_PASSES)
        system = self._graph.system
        asked = Conjecture(system.module, builtin("TRUE"), tuple(system.assumed))
        if objection := certify_module(asked, snapshot, results, self._trials.prover).objection:
            hint = "move an ASSUME to the specification, and USE only theorems that are proved"
            message = f"no cell can be proved in {self._trials.path}: {objection}"
            raise DiagnosticError([Diagnostic("other-question", message, hints=(hint,))])

    def describe_use(self, key: CellKey) -> str:
        """Which theorems were tried for an open cell, and why the others were not.  It may be empty."""
        tried = [theorem.name for theorem in self._theorems if theorem.name in self.tried.get(key, ())]
        others = [t.name for t in self._theorems if t.name not in (*tried, *self.unproved)]
        sentences = [f"it was tried with {enumerated(tried)}"] if tried else []
        if others:
            names = enumerated(others) if len(others) <= _BATCH else f"{len(others)} other theorems"
            sentences.append(f"not tried, as they seem to be about other terms or actions: {names}")
        return "; ".join(sentences)

    def _add_probe(self, cited: tuple[str, ...]) -> str:
        name = pick_unused_name("Cited", self._builder.scope.taken)
        self._builder.outline.on_own[name] = ModuleUnit("LEMMA", name, "TRUE", ByProof(cited))
        return name

    def list_direct_plans(self, key: CellKey) -> Iterator[CellPlan]:
        """Plans for a cell that a theorem states, perhaps together with other cells."""
        above = self._builder.outline.system.above_actions
        action = self._list_words(self._builder.list_terms(key, CellPlan())[:1])
        stating = [
            t for t in self._theorems if key.conjunct in t.goals and action <= self._list_words([t.rest])
        ]
        for theorem in self._keep_proved(stating):
            for definitions in dict.fromkeys(((), theorem.opened, deduplicate((*theorem.opened, *above)))):
                yield CellPlan(
                    deduplicate((*theorem.rows, key.conjunct)), draft=ByProof((theorem.name,), definitions)
                )

    def fold_operators(self, key: CellKey, plan: CellPlan, *, only_hard: bool) -> CellPlan | None:
        """The plan with the proved lemmas about its operators, if there are any.  See ``choose_folding``."""
        terms = self._builder.list_terms(key, plan)
        if (folding := self._choose_folding(terms, only_hard=only_hard)) is None:
            return None
        self.tried.setdefault(key, set()).update(folding.lemmas)
        plan = replace(plan, facts=(), expanded=True)
        plain = self._builder.build_cell(key, plan).citations
        scope = self._builder.scope
        hidden = scope.name_symbols(self._list_words(terms).difference(folding.expanded))
        names = (*plain.definitions, *scope.name_definitions(folding.expanded))
        proof = by(*plain.facts, *folding.lemmas, unfold=(name for name in names if name not in hidden))
        return replace(plan, draft=proof, needs_no_units=True)

    def _choose_folding(self, terms: Sequence[Term], *, only_hard: bool) -> Folding | None:
        """Without an unproved lemma, its operator is expanded, and may show the operators of other lemmas."""
        constant = [theorem for theorem in self._theorems if theorem.level is Level.CONSTANT]
        while lemmas := {t.name: t.rest for t in constant if t.name not in self.unproved}:
            folding = choose_folding(terms, lemmas, self._system.own, only_hard=only_hard)
            self.audit(folding.lemmas)
            if self.unproved.keys().isdisjoint(folding.lemmas):
                return folding if folding.lemmas else None
        return None

    def list_plans(self, key: CellKey) -> Iterator[CellPlan]:
        """Plans that add theorems to the cell's own plan.  Those nearest to the cell's words come first."""
        words = self._list_words(self._builder.list_terms(key, self._graph.plans[key]))
        ranked = [t for t in self._theorems if self._may_apply(t, words)]
        ranked.sort(key=lambda t: -len(words & self._list_words([t.rest])))
        near: list[_Theorem] = []
        for batch in batched(ranked, _BATCH, strict=False):
            if proved := self._keep_proved(batch):
                near += proved
                self.tried.setdefault(key, set()).update(theorem.name for theorem in proved)
                yield from self._list_plans_with(key, near)

    def cite_for_cases(self, key: CellKey) -> list[ByProof]:
        """A proof by each theorem that concludes some conjuncts of the cell's row, in the cell's state."""
        row = self._graph.rows[key.conjunct].formula
        parts = {*map(canonical, (row, *separate([unfold_head(row, self._system.own)])))}
        words = self._list_words(self._builder.list_terms(key, CellPlan()))
        stating = [
            theorem
            for theorem in self._theorems
            if (theorem.level is Level.ACTION) == (key.column != INIT)
            and parts.issuperset(theorem.shown)
            and words.issuperset(
                s for s in symbols_in(theorem.rest) if s.level is Level.ACTION and s in self._system.own
            )
        ]
        return [by(t.name, unfold=(*t.opened, key.conjunct)) for t in self._keep_proved(stating)]

    def _may_apply(self, theorem: _Theorem, words: Set[Symbol]) -> bool:
        """False for a theorem about other actions or other operators, even if it shares a variable."""
        used = self._list_words([theorem.rest])
        if theorem.level is Level.CONSTANT:
            subjects = {symbol for symbol in used if symbol.arity and symbol in self._system.own}
        else:
            subjects = {symbol for symbol in symbols_in(theorem.rest) if symbol.level is Level.ACTION}
            subjects &= self._system.own.keys()
        is_about_rows = theorem.level > Level.STATE and bool(theorem.goals)
        return not is_about_rows and not words.isdisjoint(subjects or used)

    def _list_plans_with(self, key: CellKey, near: Sequence[_Theorem]) -> Iterator[CellPlan]:
        plan = self._graph.plans[key]
        finished = self._graph.list_finished(key)
        of_state = [t for t in near if t.level is Level.STATE and key.column != INIT]
        in_next = [t for t in of_state if set(t.rows) <= set(finished)]
        others = [t for t in near if t.level is not Level.STATE]
        if chosen := self._choose_premises(key, finished, of_state, in_next):
            premises, primed = ([n for n in self._graph.rows if n + mark in chosen] for mark in ("", "'"))
            now, after = ([t for t in of_state if t.name + mark in chosen] for mark in ("", "'"))
            if primed or now or after:
                few = replace(plan, premises=tuple(premises), primed=tuple(primed))
                yield replace(self._cite(key, few, now, after), effort=ALL_PASSES)
                yield self._cite(key, few, [*now, *others], after)
        yield self._cite(key, plan, others, [])
        yield self._cite(key, plan, [*of_state, *others], in_next)
        for theorem in near:
            yield self._cite(key, plan, [theorem], [theorem] if theorem in in_next else [])

    def _choose_premises(
        self, key: CellKey, finished: Sequence[str], now: Sequence[_Theorem], after: Sequence[_Theorem]
    ) -> Container[str]:
        """A minimal unsat core for fixed constants.  Conjuncts are dropped first, and theorems last."""
        fixed = self._fixed
        if not now:
            return ()
        # A theorem with parameters would need an instance for each combination of them.
        stated, primed = (
            {t.name + m: t.rest for t in group if not isinstance(t.rest, Bind)}
            for m, group in (("", now), ("'", after))
        )
        optional = [*(name + mark for name in fixed.by_cost for mark in ("", "'")), *stated, *primed]
        primed |= {f"{name}'": fixed.invariant[name] for name in fixed.by_cost if name in finished}
        decider = replace(fixed.decider, system=self._system)
        invariant = {**fixed.invariant, **stated}
        found = decider.decide(
            invariant, [key], is_brief=True, cuts_numbers=True, optional=optional, primed=primed
        )
        return found[key].answer.premises if found else ()

    def _cite(
        self, key: CellKey, plan: CellPlan, now: Sequence[_Theorem], after: Sequence[_Theorem]
    ) -> CellPlan:
        plan = replace(plan, draft=None, effort=None)
        plain = self._builder.build_cell(key, plan).citations
        facts = [
            names[i] for i, group in enumerate((now, after)) for t in group if (names := self._restate(t))
        ]
        rests = [t.rest for t in (*now, *after) if t.level is Level.STATE]
        used = symbols_in(conjunction(rests), self._system.own)
        return replace(
            plan,
            premises=deduplicate((*plan.premises, *(row for theorem in now for row in theorem.rows))),
            primed=deduplicate((*plan.primed, *(row for theorem in after for row in theorem.rows))),
            draft=ByProof((*plain.facts, *facts), deduplicate((*plain.definitions, *self._name(used)))),
        )

    def _restate(self, theorem: _Theorem) -> tuple[str, str] | None:
        """The names of the lemmas that derive its rest from its rows, in this state and in the next."""
        if theorem.level is Level.CONSTANT:
            return theorem.name, theorem.name
        if theorem.name not in self._restated:
            outline, taken = self._builder.outline, self._builder.scope.taken
            now, after = (pick_unused_name(theorem.name + suffix, taken) for suffix in ("Now", "Next"))
            rest = show(theorem.rest, ONE_LINE, names=NamesAt(self._system.module.scope))
            statement = f"{AND.join(theorem.rows)} => ({rest})" if theorem.rows else rest
            proof, comment = ByProof((theorem.name,), theorem.opened), Comment.FROM_ROWS.format(theorem.name)
            outline.on_own[now] = ModuleUnit("LEMMA", now, statement, proof, comment)
            outline.on_own[after] = ModuleUnit("LEMMA", after, f"({statement})'", ByProof((now, "PTL")))
            obligations = self._read(*((now, after) if theorem.level is Level.STATE else (now,)))[1]
            is_proved = obligations and all(r.proved for r in self._trials.check(obligations, MOST_PASSES))
            self._restated[theorem.name] = (now, after) if is_proved else None
        return self._restated[theorem.name]

    def _read(self, *names: str) -> tuple[Snapshot, list[Obligation]]:
        snapshot = self._trials.read(write_fact(self._graph, self._builder.outline, *names).text())
        obligations = [] if snapshot.diagnostics else list_obligations(snapshot)
        return snapshot, [obligation for obligation in obligations if obligation.step.split("!")[1] in names]

    def _keep_proved(self, theorems: Sequence[_Theorem]) -> list[_Theorem]:
        self.audit([theorem.name for theorem in theorems])
        return [theorem for theorem in theorems if theorem.name not in self.unproved]

    def audit(self, names: Iterable[str]) -> None:
        """Prove the named theorems, with all that they cite.  The certificate does not rely on this."""
        if new := tuple(name for name in names if name not in self._audited | self.unproved.keys()):
            self._trials.status(f"checking {', '.join(new)}")
            snapshot, obligations = self._read(self._add_probe(new))
            if obligations:
                states = audit_citations(snapshot, obligations, self._trials.prover)
                self.unproved.update(
                    {cited.name.rpartition("!")[2]: state for cited, state in states.items()}
                )
            else:
                self.unproved.update(dict.fromkeys(new, "not checked"))
            self._audited.update(new)

    @cached_property
    def _system(self) -> TransitionSystem:
        """The system in a module that has the user's units."""
        system, own = self._graph.system, self._builder.outline.own
        program = self._read(*self._graph.rows, *(unit.name for unit in own))[0].program if own else None
        return system if program is None else replace(system, module=program.main)

    @cached_property
    def _theorems(self) -> list[_Theorem]:
        found: list[_Theorem] = []
        for name, entry in self._system.module.exports.items():
            if isinstance(entry, FactEntry) and entry.theorem and not entry.library and not entry.params:
                with suppress(DiagnosticError):
                    found += self._analyse(name, entry.statement)
        return found

    def _analyse(self, name: str, statement: Term | Sequent) -> Iterator[_Theorem]:
        formula = as_formula(statement)
        if formula is None or (level := level_of(formula, self._system.definitions)) is Level.TEMPORAL:
            return
        bounds: list[Bound] = []
        hypotheses: list[Term] = []
        while is_builtin(formula, "=>") or is_universal(formula):
            if isinstance(formula, Bind):
                own, formula = open_bind(formula)
                bounds += own
            else:
                hypotheses, formula = [*hypotheses, *conjuncts(formula.args[0])], formula.args[1]
        opened: list[str] = []
        matches = {part: self._match_rows(part, opened) for part in hypotheses}
        rows = deduplicate(row for found in matches.values() if all(found) for row in found)
        rest = implication(tuple(part for part, found in matches.items() if not all(found)), formula)
        shown = [inner for part in conjuncts(formula) for inner in conjuncts(without_prime(part))]
        goals = deduplicate(row for part in shown for row in self._match_rows(part, opened))
        yield _Theorem(
            name,
            level,
            rows,
            rest=forall(bounds, rest),
            goals=goals,
            opened=deduplicate(opened),
            shown=frozenset(map(canonical, shown)),
        )

    def _match_rows(self, formula: Term, opened: list[str]) -> list[str]:
        """The row of each conjunct, or an empty name.  The definitions that show this join ``opened``."""
        if formula.free or level_of(formula, self._system.definitions) > Level.STATE:
            return [""]
        split, rows = split_candidate(self._system, [("Part", formula)]), self._graph.rows
        by_formula = {canonical(row.formula): name for name, row in rows.items()}
        named = {part.name for part in split.conjuncts if part.defined and part.name in rows}
        found = [
            p.name if p.name in named else by_formula.get(canonical(p.formula), "") for p in split.conjuncts
        ]
        if any(found):
            opened += (*self._name(split.opened), *(name for name in found if name not in named))
        return found

    def _name(self, symbols: Iterable[Symbol]) -> tuple[str, ...]:
        names, own = NamesAt(self._system.module.scope), self._system.own
        return deduplicate(
            called(symbol, names) for symbol in symbols if symbol in own and not own[symbol].recursive
        )

    def _list_words(self, terms: Sequence[Term]) -> set[Symbol]:
        symbols = symbols_in(conjunction(terms), self._system.own)
        return {symbol for symbol in symbols if symbol.kind not in (Kind.BUILTIN, Kind.BOUND)}
