"""Check an answer against its question.  ``verify infer`` and ``verify prove`` say "proved" only after this.

Both commands turn the question into text or into another module, and prove a theorem there.  Neither the
search nor that text is trusted.  The theorem answers the question if

- its statement implies the conjecture syntactically, and both use the same definitions;
- each of these definitions comes from the same file as in the question;
- its module assumes nothing that the question does not assume; and
- the audit finds no unproved theorem under it.
"""

import os
from collections.abc import Container, Mapping, Sequence

from msgspec import Struct, field

from tlaverify.check.session.selection.project import Project, SelectedModule
from tlaverify.check.session.standing import Standing
from tlaverify.kernel.rewrite import expand_call, map_children
from tlaverify.kernel.sequent import Cited, Definitions, Obligation, Sequent
from tlaverify.kernel.term import Apply, Let, Term, is_builtin
from tlaverify.language.semantics.load import library_modules
from tlaverify.language.semantics.meaning import reached, statement_digest
from tlaverify.language.semantics.naming import NamesAt
from tlaverify.language.semantics.printing import called, show
from tlaverify.language.semantics.program import ModuleInfo
from tlaverify.language.semantics.unfold import without_let
from tlaverify.models.systems.unfold import all_conjuncts, unfold_head
lazy from tlaverify.check.session.modules.snapshot import Snapshot
lazy from tlaverify.check.session.prove import Prover
lazy from tlaverify.solvers.schedule.result import Result


class Conjecture(Struct, frozen=True):
    """The statement that the user asked to have proved.

    module       the user's module, which gives the statement its meaning.
    assumptions  what a proof may assume besides the module's ASSUMEs.  The answer must list these formulas.
    """

    module: ModuleInfo
    statement: Term | Sequent
    assumptions: tuple[Term, ...] = ()


class Certificate(Struct, frozen=True):
    """The result of checking a theorem against a conjecture.

    mismatch  why the theorem says something else; None if it says what was asked.
    unproved  the theorems that it rests on and that are not proved, with their states, such as "omitted".
    """

    mismatch: str | None = None
    unproved: Mapping[Cited, str] = field(default_factory=dict)

    @property
    def objection(self) -> str | None:
        """Why the conjecture is not proved; None if it is."""
        open_ = [f"{c.name} ({c.place.path}), which is {state}" for c, state in self.unproved.items()]
        return self.mismatch or (f"the proof rests on {', and on '.join(open_)}" if open_ else None)


def certify(
    asked: Conjecture,
    module: ModuleInfo,
    statement: Term | Sequent,
    obligations: Sequence[Obligation],
    standing: Standing,
    selected: SelectedModule,
) -> Certificate:
    """Check a theorem of ``module`` whose ``obligations`` are all proved.

    standing, selected  the audit of cited theorems, and the module from which it reaches them.
    """
    why = mismatch(asked, module, statement)
    return Certificate(why, {} if why else standing.unproved(selected, obligations))


def mismatch(asked: Conjecture, module: ModuleInfo, statement: Term | Sequent) -> str | None:
    """Why a statement in ``module`` does not say what was asked; None if it does."""
    return _Comparison(asked, module).mismatch(statement)


def certify_module(
    asked: Conjecture,
    proof: Snapshot,
    results: Sequence[Result],
    prover: Prover,
    *,
    name: str = "",
    granted: Container[str] = (),
) -> Certificate:
    """Check the named or else the last theorem of a generated module, given all its ``results`` in order.

    granted  the ids of its lemmas that the caller has decided in another way.  They have no results.
    """
    obligations = [o for t in proof.theorems.values() if t.id not in granted for o in t.obligations]
    proved = [r.id for r in results if r.proved]
    if proof.program is None or not obligations or proved != [o.id for o in obligations]:
        return Certificate("a step of the proof is not proved")
    module = proof.program.main
    selected = SelectedModule(proof.path, snapshot=proof, roots=proof.roots)
    standing = Standing(Project((selected,)), prover.options, prover.pool)
    for theorem in proof.theorems.values():  # ``obligations`` already includes all their citations
        standing.learn(selected, theorem.id, theorem.obligations, "" if theorem.obligations else "omitted")
    claimed = next(
        (theorem for theorem in module.theorems if name and theorem.name == name), module.theorems[-1]
    )
    return certify(asked, module, claimed.statement, obligations, standing, selected=selected)


def audit_citations(proof: Snapshot, obligations: Sequence[Obligation], prover: Prover) -> dict[Cited, str]:
    """Prove the theorems that these obligations of a generated module cite.  Returns the unproved ones."""
    selected = SelectedModule(proof.path, snapshot=proof, roots=proof.roots)
    standing = Standing(Project((selected,)), prover.options, prover.pool, fail_fast=True)
    return standing.unproved(selected, obligations)


class _Comparison:
    """Compares statements in the module of a proof with those in the module of the question."""

    def __init__(self, asked: Conjecture, module: ModuleInfo) -> None:
        self._asked, self._module = asked, module
        self._names = NamesAt(module.scope)
        # An added assumption may use an operator of the package library that the user's module lacks.
        library = library_modules()
        added = {s: d for s, d in module.definitions.items() if s.scope in library}
        self._conjecture_definitions: Definitions = {**added, **asked.module.definitions}
        self._proof_definitions: Definitions = module.definitions

    def mismatch(self, statement: Term | Sequent) -> str | None:
        asked = self._asked
        allowed = [*(a.statement for a in asked.module.assumes), *asked.assumptions]
        for stated in (asked.statement, *allowed):
            if (other := self._other_file(stated)) is not None:
                return other
        if not self._implies(statement, asked.statement):
            shown = f" `{show(statement)}`" if isinstance(statement, Term) else ""
            return f"the theorem{shown} that was proved does not say what was asked"
        digests = {self._digest(a, self._conjecture_definitions) for a in allowed}
        for fact in self._module.assumes:
            if not fact.library and self._digest(fact.statement, self._proof_definitions) not in digests:
                return f"the proof assumes {fact.name or 'a formula'} of {fact.path}; the question does not"
        return None

    def _other_file(self, statement: Term | Sequent) -> str | None:
        """A message if the proof takes one of the question's definitions from another file; else None."""
        definitions = self._asked.module.definitions
        for symbol in reached(statement, definitions.get):
            own, other = definitions[symbol], self._module.definitions.get(symbol)
            if other is None or own.place is None or other.place is None:
                continue  # the digests cover its meaning
            paths = own.place.path, other.place.path
            if paths[0] != paths[1] and os.path.realpath(paths[0]) != os.path.realpath(paths[1]):
                return f"the proof is about {symbol.name} of {paths[1]}, not of {paths[0]}"
        return None

    def _implies(self, proved: Term | Sequent, asked: Term | Sequent) -> bool:
        """Whether the statements are equal, or ``A => P`` and ``B => P`` where B has all conjuncts of A."""
        here, there = self._proof_definitions, self._conjecture_definitions
        if self._digest(proved, here) == self._digest(asked, there):
            return True
        if not (is_builtin(proved, "=>") and is_builtin(asked, "=>")):
            return False

        def parts(statement: Apply, definitions: Definitions) -> tuple[set[str], str]:
            premises = all_conjuncts(statement.args[0], definitions)
            goal = unfold_head(statement.args[1], definitions)
            return {self._digest(p, definitions) for p in premises}, self._digest(goal, definitions)

        (used, shown), (given, wanted) = parts(proved, here), parts(asked, there)
        return used <= given and shown == wanted

    def _digest(self, statement: Term | Sequent, definitions: Definitions) -> str:
        """A hash of the normalised statement and of every definition that it uses."""
        normal = self._normal(statement, definitions) if isinstance(statement, Term) else statement
        return statement_digest(normal, definitions.get)

    def _normal(self, term: Term, definitions: Definitions) -> Term:
        """Unfold the definitions that only one side can name: those of the proof, LOCAL ones, and LETs."""
        term = map_children(term, lambda part: self._normal(part, definitions))
        if isinstance(term, Let) and not any(d.recursive for d in term.defs):
            return self._normal(without_let(term), definitions)
        definition = definitions.get(term.op) if isinstance(term, Apply) else None
        if definition is None or definition.recursive or not isinstance(term, Apply):
            return term
        if term.op in self._conjecture_definitions and called(term.op, self._names):
            return term
        return self._normal(expand_call(definition, term.args), definitions)
