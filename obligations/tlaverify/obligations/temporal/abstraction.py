"""Translate an obligation to a formula of propositional temporal logic.

Every maximal subformula without a temporal operator becomes an atom.  The obligation ``H1, ..., Hn |- G``
becomes ``H1 /\\ ... /\\ Hn /\\ []B1 /\\ ... /\\ ~G``, which is unsatisfiable only if the obligation is valid.

Why this is sound: the value of an atom at an instant is the truth of its formula on the suffix of the
behaviour that starts there, and ``next`` goes from one suffix to the following one.  So each TLA behaviour
gives a sequence of valuations, which satisfies everything that the translation uses:

- ``[]``, ``<>``, ``~>`` and the connectives have the same meaning in both logics.  ``WF``, ``SF``, ``[A]_v``,
  ``<<A>>_v`` and ``UNCHANGED`` are replaced by their definitions ("Specifying Systems", 8.4, 16.2.3).
- For a formula F of level STATE or below, ``F'`` is F at the next suffix.  A formula is such an ``F'`` if all
  its state-dependent parts are primed.  Other actions say nothing about ``next``.
- A formula of constant level has the same truth value in the whole behaviour, so its atom is rigid.  So is
  the atom of a quantified fairness condition.  An atom that stays true once it is true equals its own ``[]``
  (``kernel.persistence``).
- ``ENABLED A`` is an atom.  ``enabled`` uses that it is true iff A is true for some next state.
- Formulas with the same normal form (``normal``) share an atom.
- Quantified temporal formulas, ``\\EE``, ``-+->`` and hidden definitions are atoms.  This is a coalescing in
  the sense of Doligez, Kriener, Lamport, Libal & Merz, "Coalescing: syntactic abstraction for reasoning in
  first-order modal logics", 2014.  All atoms are closed here, so different bound variables are never
  identified.  Before that, ``\\A`` over a constant domain is moved into ``[]`` and ``/\\``.  This is an
  equivalence because its variable is rigid.

A fact is used at the present instant.  Its ``[]`` is only used if ``Hypothesis.necessitable`` says that the
fact holds at all later instants, too (``kernel.hypotheses``).
"""

from msgspec import Struct

from tlaverify.kernel.binders import bind, open_bind
from tlaverify.kernel.levels import Levels
from tlaverify.kernel.persistence import Persistence, stays
from tlaverify.kernel.rewrite import conjuncts
from tlaverify.kernel.sequent import Definitions, Obligation, Sequent
from tlaverify.kernel.term import (
    Apply,
    Bind,
    Binder,
    Kind,
    Level,
    Symbol,
    Term,
    builtin,
    conjunction,
    is_builtin,
    is_builtin_of,
)
from tlaverify.obligations.actions import expand_actions, unchanged
from tlaverify.obligations.expand import Expander
from tlaverify.obligations.prime import distribute_prime
from tlaverify.obligations.ptl.formula import (
    FALSE,
    TRUE,
    Formula,
    always,
    atom,
    conj,
    disj,
    eventually,
    iff,
    implies,
    next_,
    not_,
)
from tlaverify.obligations.temporal.enabled import MAX_ACTIONS, TemporalFact, enabled_facts
from tlaverify.obligations.temporal.local import local_formula
from tlaverify.obligations.temporal.normal import Normaliser
from tlaverify.obligations.temporal.unprime import unprime


class Abstraction(Struct, frozen=True):
    """A propositional formula that is unsatisfiable only if the obligation is valid.

    rigid         the atoms whose truth values never change.
    side_queries  the formula uses facts about ENABLED, which hold if these queries are unsatisfiable.
    """

    formula: Formula
    rigid: frozenset[str]
    side_queries: tuple[str, ...]


def abstract_obligation(obligation: Obligation) -> Abstraction:
    """The negation of the obligation as a propositional temporal formula.

    Raises DiagnosticError for a prime around an action or a temporal formula.
    """
    abstractor = Abstractor(obligation.definitions, obligation.visible)
    facts: list[TemporalFact] = []
    for hypothesis in obligation.hypotheses:
        statement = hypothesis.statement
        term = local_formula(statement) if isinstance(statement, Sequent) else statement
        if term is None:
            continue  # it has no formula; leaving a fact out is sound
        formula = abstractor.formula(term)
        if hypothesis.necessitable:
            formula = always(formula)
        facts.append(TemporalFact(formula, hypothesis.necessitable, hypothesis.under <= Level.STATE))
    goal = abstractor.formula(obligation.goal)
    enabled = {atom(name): action for name, action in abstractor.enabled.items()}
    if "enabledaxioms" in obligation.backends:
        enabled |= dict(list(abstractor.guarded.items())[: max(0, MAX_ACTIONS - len(enabled))])
    rules = enabled_facts(enabled, abstractor.walk, facts, frozenset(abstractor.rigid))
    formula = conj((*(f.formula for f in facts), *rules, not_(goal)))
    return Abstraction(formula, frozenset(abstractor.rigid), tuple(rules.values()))


class Abstractor:
    """Translates several terms that share their atoms.

    atoms    maps each atom to its formula; those in ``rigid`` never change.
    enabled  maps each atom ``ENABLED A`` to its action A.
    guarded  maps the formula of each ``ENABLED (P /\\ A)`` to its whole action.
    """

    def __init__(self, definitions: Definitions, visible: frozenset[Symbol]) -> None:
        self.atoms: dict[str, Term] = {}
        self.rigid: set[str] = set()
        self.enabled: dict[str, Term] = {}
        self.guarded: dict[Formula, Term] = {}
        self._definitions = definitions
        self._expander = Expander(definitions, visible)
        self._normaliser = Normaliser()
        self._levels = Levels()
        self._names: dict[Term, Formula] = {}
        self._done: dict[Term, Formula] = {}

    def formula(self, term: Term) -> Formula:
        """The propositional temporal formula for ``term``."""
        expanded = expand_actions(self._expander.expand(term))
        return self.walk(distribute_prime(expanded, self._definitions))

    def walk(self, term: Term) -> Formula:
        """Like ``formula``, for a term whose definitions are expanded and whose primes are distributed."""
        known = self._done.get(term)
        if known is None:
            known = self._done[term] = self._translate(term)
        return known

    def _translate(self, term: Term) -> Formula:
        if isinstance(term, Bind):
            return self._quantified(term)
        if not isinstance(term, Apply) or term.op.kind is not Kind.BUILTIN:
            return self._atom(term)
        args = term.args
        match term.op.name:
            case "TRUE":
                return TRUE
            case "FALSE":
                return FALSE
            case "~":
                return not_(self.walk(args[0]))
            case "/\\":
                return conj(self.walk(a) for a in args)
            case "\\/":
                return disj(self.walk(a) for a in args)
            case "=>":
                return implies(self.walk(args[0]), self.walk(args[1]))
            case "<=>":
                return iff(self.walk(args[0]), self.walk(args[1]))
            case "IF":
                test, yes, no = map(self.walk, args)
                return conj((implies(test, yes), disj((test, no))))
            case "[]":
                return always(self.walk(args[0]))
            case "<>":
                return eventually(self.walk(args[0]))
            case "~>":
                return always(implies(self.walk(args[0]), eventually(self.walk(args[1]))))
            case "WF_" | "SF_":
                return self._fair(term.op.name, args[0], args[1])
            case "'":
                return self._prime(term)
            case "ENABLED":
                return self._enabled(term)
        return self._atom(term)

    def _enabled(self, term: Apply) -> Formula:
        """Translate ``ENABLED (P /\\ A)`` to ``P /\\ ENABLED A`` for a state formula P.

        ``ENABLED P`` is P, because a next state always exists.
        """
        now: list[Term] = []
        later: list[Term] = []
        for part in conjuncts(term.args[0]):
            (now if self._levels.of(part) <= Level.STATE else later).append(part)
        out = [self.walk(p) for p in now]
        if later:
            action = conjunction(later)
            enabled = self._atom(builtin("ENABLED", action))
            if enabled.op == "atom":
                self.enabled.setdefault(enabled.name, action)
            out.append(enabled)
            if now:
                self.guarded.setdefault(conj(out), term.args[0])
        return conj(out)

    def _fair(self, name: str, subscript: Term, action: Term) -> Formula:
        """``WF_v(A)`` is ``<>[]ENABLED <<A>>_v => []<><<A>>_v``; ``SF_v(A)`` has ``[]<>`` before ENABLED."""
        still = distribute_prime(unchanged(subscript), self._definitions)
        step = builtin("/\\", action, builtin("~", still))
        enabled, taken = self.walk(builtin("ENABLED", step)), self.walk(step)
        if name == "WF_":  # one []<> for both disjuncts, so that the tableau does not branch
            return always(eventually(implies(enabled, taken)))
        return implies(always(eventually(enabled)), always(eventually(taken)))

    def _prime(self, term: Apply) -> Formula:
        """A primed state formula is true iff the formula is true at the next instant."""
        inner = term.args[0]
        return next_(self.walk(inner)) if self._levels.of(inner) <= Level.STATE else self._atom(term)

    def _quantified(self, term: Bind) -> Formula:
        """Translate ``\\A x \\in S : P /\\ []Q`` to ``(\\A x \\in S : P) /\\ [](\\A x \\in S : Q)``.

        S must be constant.  In the same way, ``\\E`` is moved into ``\\/`` and ``<>``.  Other quantified
        temporal formulas are atoms.  For two kinds of them, an implication is added: ``\\E x \\in S : []Q``
        implies ``[](\\E x \\in S : Q)``, and ``<>(\\A x \\in S : Q)`` implies ``\\A x \\in S : <>Q``.
        """
        if self._levels.of(term) is not Level.TEMPORAL or term.binder not in (Binder.FORALL, Binder.EXISTS):
            return self._atom(term)
        bounds, body = open_bind(term)
        constant = self._levels.has_constant_domains(term)
        junction, modality = ("/\\", "[]") if term.binder is Binder.FORALL else ("\\/", "<>")
        if is_builtin(body, junction):
            parts = [self.walk(bind(term.binder, bounds, a)) for a in body.args]
            return conj(parts) if junction == "/\\" else disj(parts)
        if constant and is_builtin(body, modality):
            inner = self.walk(bind(term.binder, bounds, body.args[0]))
            return always(inner) if modality == "[]" else eventually(inner)
        if isinstance(body, Bind) and body.binder is term.binder and len(term.bounds) == 1:
            more, inside = open_bind(body)
            if all(b.domain is None or bounds[0].symbol not in b.domain.free for b in more):
                return self.walk(bind(term.binder, (*bounds, *more), inside))
        if constant and is_builtin_of(body, ("[]", "<>")):
            inner = self.walk(bind(term.binder, bounds, body.args[0]))
            if term.binder is Binder.EXISTS:
                return conj((self._atom(term), always(inner)))
            return disj((self._atom(term), eventually(inner)))
        return self._atom(term)

    def _atom(self, term: Term) -> Formula:
        """The atom for a formula.  If its normal form has a connective at the top, translate that instead."""
        if term not in self._names:
            self._names[term] = self._name(self._normaliser.formula(term))
        return self._names[term]

    def _steady(self, out: Formula, truth: Persistence) -> Formula:
        """An atom that never changes is rigid; F equals ``[]F`` if F => []F, and ``<>F`` if ~F => []~F."""
        if truth.true and truth.false:
            self.rigid.add(out.name)
            return out
        if truth.true:
            return always(out)
        return eventually(out) if truth.false else out

    def _name(self, normal: Term) -> Formula:
        """The formula for a term in normal form."""
        known = self._names.get(normal)
        if known is not None:
            return known
        out: Formula
        if is_builtin(normal, "TRUE"):
            out = TRUE
        elif is_builtin(normal, "FALSE"):
            out = FALSE
        elif is_builtin(normal, "~"):
            out = not_(self._name(normal.args[0]))
        else:
            level = self._levels.of(normal)
            before = unprime(normal, self._definitions) if level is Level.ACTION else None
            if before is not None:
                out = next_(self.walk(before))
            else:
                name = f"{level.name.lower()} {len(self.atoms) + 1}"
                self.atoms[name] = normal
                out = self._steady(atom(name), stays(normal, self._levels))
        self._names[normal] = out
        return out
