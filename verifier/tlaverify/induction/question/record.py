"""Record what a question asks, so that a later run can tell whether it asks the same."""

from collections.abc import Iterable, Mapping, Sequence
from hashlib import sha256

from tlaverify.check.ledger.model import QuestionPart
from tlaverify.induction.question.assertions import calls_assert
from tlaverify.induction.question.subject import Subject
from tlaverify.kernel.term import Term, builtin
from tlaverify.language.semantics.meaning import statement_digest
from tlaverify.language.semantics.naming import NamesAt
from tlaverify.language.semantics.printing import ONE_LINE, show
from tlaverify.models.systems.system import TransitionSystem
lazy from tlaverify.check.ledger.models import list_settings


def record_question(
    subject: Subject,
    system: TransitionSystem,
    invariants: Sequence[tuple[str, Term]],
    assumptions: Mapping[Term, str],
    constants: Sequence[QuestionPart] | None = None,
) -> tuple[QuestionPart, ...]:
    """The parts of the question, in an order that depends only on them.

    system       the subject's, with the definitions that the lemmas and the assumptions need.
    assumptions  those on which the answer rests, each with its origin.
    constants    their choices; None if the question is about all constants that the assumptions allow.
    """

    def digest(formula: Term) -> str:
        return statement_digest(formula, system.definitions.get)

    def write(formula: Term) -> str:
        return show(formula, ONE_LINE, names=NamesAt(system.module.scope))

    parts = [
        QuestionPart("Init", "", digest(system.init)),
        QuestionPart("Next", "", digest(builtin("[]_", system.next, system.subscript))),
        *(QuestionPart("invariant", name, digest(formula)) for name, formula in invariants),
        *(QuestionPart("assumption", write(f), digest(f), origin) for f, origin in assumptions.items()),
    ]
    if calls_assert(system, [formula for _, formula in invariants]):
        parts.append(QuestionPart("assertions", ""))
    if constants is not None:
        parts += constants
        parts += (
            QuestionPart("bound", v.name, f"Gen({write(n)}) {digest(n)}") for v, n in subject.bounds.items()
        )
    if subject.model is not None:
        # Without fixed constants, the model is explored with its replacements.
        settings = (s for s in list_settings(subject.model) if s.setting.endswith(("<-", "(...)")))
        parts += (QuestionPart("replacement", s.setting.split()[1], s.value) for s in settings)
    return tuple(sorted(set(parts)))


def digest_question(question: Iterable[QuestionPart]) -> dict[str, str]:
    """One digest for each property, and one for each other kind of part.  An origin does not count."""
    meanings: dict[str, set[str]] = {}
    for part in sorted(question):
        is_property = part.kind == "invariant" and part.name.isidentifier()
        meanings.setdefault(part.name if is_property else part.kind, set()).add(part.meaning or part.name)
    return {name: sha256(ascii(sorted(own)).encode()).hexdigest()[:8] for name, own in meanings.items()}
