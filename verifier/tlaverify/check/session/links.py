"""Link a theorem without a proof to a theorem of another module that means the same (ADR 073).

Before: ``THEOREM T == P`` in X is omitted, and X_proofs proves ``THEOREM T == P``.
After:  ``X!T`` has one obligation of the kind "link", which rests on ``X_proofs!T`` like a citation.

Validity does not depend on the names of definitions.  So the proof carries over if the statements have the
same digest, and X makes each assumption that the proof uses.  ``audit.dependencies`` rules out circles.
"""

from __future__ import annotations

from collections.abc import Set as AbstractSet
from typing import TYPE_CHECKING

from tlaverify.check.audit.dependencies import LINK
from tlaverify.kernel.identity import Identity, identity_of
from tlaverify.kernel.sequent import Cited, Obligation, Place, Sequent
from tlaverify.kernel.term import Apply, Term, builtin
from tlaverify.obligations.step_outline import StepOutline
from tlaverify.solvers.schedule.record import AssumptionDigest, Meanings

if TYPE_CHECKING:
    from tlaverify.language.semantics.program import Program


def meanings_of(program: Program) -> Meanings:
    """The digests of the main module's theorems and assumptions.  Nested and appended modules have none."""
    from tlaverify.language.semantics.meaning import exact_digest

    module = program.main
    parameters = {*module.constants, *module.variables}
    if len({symbol.name for symbol in parameters}) < len(parameters):  # a digest knows them by name
        return Meanings({}, ())

    def digest(statement: Term | Sequent) -> str:
        # ``LEMMA Name`` states what Name stands for.
        while isinstance(statement, Apply) and not statement.args:
            definition = module.definitions.get(statement.op)
            if definition is None or definition.recursive:
                break
            statement = definition.body
        return exact_digest(statement, module.definitions.get)

    # An axiom of the library is true in every module, unless it is about constants.
    assumed = (a for a in module.assumes if not a.library or program.modules[a.module].constants)
    return Meanings(
        {f"{module.name}!{theorem.id}": digest(theorem.statement) for theorem in module.theorems},
        tuple(AssumptionDigest(digest(a.statement), a.place, a.library) for a in assumed),
    )


def needs_more_assumptions(stating: Meanings, proving: Meanings, used: AbstractSet[Identity]) -> bool:
    """Whether a proof needs an assumption of its module that the stating module does not make.

    used  the assumptions under the proof, without names.  The proofs of the library are not read, so its
          assumptions always count as used.
    """
    made = {assumption.digest for assumption in stating.assumptions}
    more = (assumption for assumption in proving.assumptions if assumption.digest not in made)
    # An assumption from another place, such as a second copy of a module, may stand for any of them.
    uses_all = not used <= {identity_of("", a.place) for a in proving.assumptions}
    return any(uses_all or a.library or identity_of("", a.place) in used for a in more)


def link_obligation(stated: StepOutline, place: Place, proved: StepOutline) -> Obligation:
    """The obligation that replaces an omitted proof.  All its content is what it rests on."""
    return Obligation(
        id=f"{stated.id}/goal",
        step=stated.id,
        kind=LINK,
        place=place,
        declared=(),
        hypotheses=(),
        goal=builtin("TRUE"),
        definitions={},
        visible=frozenset(),
        rests_on=(Cited(proved.id, "theorem", proved.id, proved.place),),
    )
