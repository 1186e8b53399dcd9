"""The data of a ledger: the theorems and obligations of one module, as they were when it was written."""

from collections.abc import Mapping
from hashlib import sha256

from msgspec import Struct, field

from tlaverify.kernel.sequent import Place

FORMAT = 2
"""The format's number.  It changes whenever the content or the meaning of an entry changes."""
PHRASES = "; "
"""Separates the phrases in one field."""


class Stored(Struct, frozen=True, kw_only=True):
    """A ledger of any kind.  ``format`` is that of the file from which it was read."""

    format: int = FORMAT


class AssumptionRecord(Struct, frozen=True):
    """An ASSUME or AXIOM, called ``Module!Name``, of the module or of one that it extends."""

    assumption: str
    keyword: str
    statement: str


class DefinitionRecord(Struct, frozen=True):
    """A definition of the module, or of one that it extends, with the digest of its text.

    pieces  the digests of ``pieces.py``.  Empty, and not in the file, if the text is not known.
    """

    definition: str
    statement: str
    pieces: str = ""


class DefinitionPiece(Struct, frozen=True):
    """A piece of a definition's text.  ``place`` has only its first line."""

    digest: str
    place: Place


class TheoremLine(Struct, frozen=True):
    """A theorem with the digest of its statement and its dependencies, as ``kind name``, sorted.

    role  in a module that ``--write`` has written, "generated" for the theorem of a check and
          "auxiliary" for a lemma.  Otherwise empty, and not in the file.
    doubts, bounds  those of its judgement, joined by ``PHRASES``.  Format 1 has neither.
    """

    theorem: str
    statement: str
    verdict: str
    rests_on: tuple[str, ...] = ()
    role: str = ""
    doubts: str = ""
    bounds: str = ""


class ObligationLine(Struct, frozen=True):
    """An obligation's id, the digest of its statement, and the solver that proved it.

    confirmed  the second solver and encoding that proved it, ``cvc5, untyped``; "no solver" and "no encoding"
               say what is missing.  Empty, and not in the file, if no confirmation was requested.
    """

    step: str
    statement: str
    verdict: str
    encoding: str
    solver: str
    version: str
    confirmed: str = ""


class Ledger(Stored, frozen=True):
    """One file; ``path`` is the module's file, relative to the ledger's folder."""

    module: str
    path: str
    assumptions: tuple[AssumptionRecord, ...] = ()
    definitions: tuple[DefinitionRecord, ...] = ()
    theorems: tuple[TheoremLine, ...] = ()
    obligations: tuple[ObligationLine, ...] = ()


class SettingLine(Struct, frozen=True):
    """A part of a TLC configuration, such as ``CONSTANT N``, with its value or the digest of its meaning."""

    setting: str
    value: str


class CheckLine(Struct, frozen=True):
    """A check of a TLC model, with the digest of its formula and its ``CheckOutcome.verdict``.

    theorem  the theorem that covers it.  Empty, and not in the file, if there is none.
    """

    check: str
    statement: str
    verdict: str
    theorem: str = ""


class ModelLedger(Stored, frozen=True):
    """The ledger of a TLC model; ``path`` is the configuration's file, relative to the ledgers' folder."""

    module: str
    path: str
    settings: tuple[SettingLine, ...] = ()
    definitions: tuple[DefinitionRecord, ...] = ()
    checks: tuple[CheckLine, ...] = ()


STRENGTHS = ("failed", "bounded", "holds", "proved")
"""Of an inductive invariant: none, within the user's bounds, for some constants, and for all."""


class QuestionPart(Struct, frozen=True, order=True):
    """One thing that decides what an answer means.  ``induction/question/record.py`` lists them.

    kind     Init, Next, invariant, assertions, constants, replacement, bound or assumption.
    name     what tells it from others of its kind: a name, a variable, a formula or values.
    meaning  its digest, which covers the definitions that it uses; empty if the name says everything.
    origin   for an assumption: ``ASSUME``, ``--assume``, a switch, or the file that suggests it.  For
             constants, it is ``--cinit`` if their values are not listed.
    """

    kind: str
    name: str
    meaning: str = ""
    origin: str = ""


class InductiveLine(Struct, frozen=True):
    """The answer to an ``[[inductive]]`` table, which ``check`` names.  A failed one has no ``question``."""

    check: str
    strength: str
    question: tuple[QuestionPart, ...] = ()

    @property
    def statement(self) -> str:
        """A digest of the whole question; empty if there is none."""
        return sha256(ascii(self.question).encode()).hexdigest()[:24] if self.question else ""


class InductiveLedger(Stored, frozen=True):
    """The inductive invariants of the module in ``path``, which is relative to the ledgers' folder."""

    module: str
    path: str
    checks: tuple[InductiveLine, ...] = ()


class Recorded(Struct, frozen=True):
    """The ledger of a run, with data for messages that a ledger does not contain.

    places   the places of the theorems, assumptions, definitions and obligations.
    reasons  why an obligation is not proved, with the counterexample if it is refuted.
    reaches  the definitions that a theorem's statement uses.
    chains   for a theorem and one of its ``rests_on``, the theorems through which it depends on that.
    pieces   those of each definition.
    """

    ledger: Ledger
    places: Mapping[str, Place] = field(default_factory=dict)
    reasons: Mapping[str, str] = field(default_factory=dict)
    reaches: Mapping[str, tuple[str, ...]] = field(default_factory=dict)
    chains: Mapping[tuple[str, str], tuple[str, ...]] = field(default_factory=dict)
    pieces: Mapping[str, tuple[DefinitionPiece, ...]] = field(default_factory=dict)
