"""The operator symbols of TLA+: spellings, precedence ranges, associativity.

Source: L. Lamport, "Specifying Systems", tables 5, 6 and 8, with SANY's ranges where SANY is stricter than
the book (``SUBSET``, ``UNION``, ``DOMAIN`` and ``\\X`` are 10-13; in the book SUBSET and UNION are 8-8,
DOMAIN is 9-9).  If SANY's ranges give another tree than the book and TLAPS, we follow the book
(``BY_THE_BOOK``).
"""

import re
from enum import Enum
from typing import Final

from msgspec import Struct


class Fix(Enum):
    """The position of an operator: before its argument, between two arguments, or after its argument."""

    PREFIX = "prefix"
    INFIX = "infix"
    POSTFIX = "postfix"


class OperatorSyntax(Struct, frozen=True):
    """An operator with its precedence range; ``left`` says that ``a op b op c`` is ``(a op b) op c``."""

    name: str
    low: int
    high: int
    fix: Fix
    left: bool = False


def _infix(low: int, high: int, names: str, left: bool) -> list[OperatorSyntax]:
    return [OperatorSyntax(name, low, high, Fix.INFIX, left) for name in names.split()]


_TABLE: Final[list[OperatorSyntax]] = [
    *_infix(1, 1, "=>", False),
    *_infix(2, 2, "<=> ~> -+->", False),
    *_infix(3, 3, "/\\ \\/", True),
    *_infix(
        5,
        5,
        "= # < > <= >= \\in \\notin \\subseteq"
        " \\subset \\supset \\supseteq \\sqsubset \\sqsubseteq \\sqsupset \\sqsupseteq"
        " \\prec \\succ \\preceq \\succeq \\sim \\simeq \\ll \\gg \\asymp \\approx"
        " \\cong \\doteq \\propto |- |= -| =| := ::=",
        False,
    ),
    *_infix(5, 14, "\\cdot", True),
    *_infix(6, 6, "@@", True),
    *_infix(7, 7, ":> <:", False),
    *_infix(8, 8, "\\", False),
    *_infix(8, 8, "\\cup \\cap", True),
    *_infix(9, 9, ".. ...", False),
    *_infix(9, 13, "!!", False),
    *_infix(9, 13, "## $ $$ ?? \\sqcap \\sqcup \\uplus", True),
    *_infix(9, 14, "\\wr", False),
    *_infix(10, 10, "+ ++ \\oplus", True),
    *_infix(10, 11, "%", False),
    *_infix(10, 11, "%% | ||", True),
    *_infix(10, 13, "\\X", True),
    *_infix(11, 11, "- -- \\ominus", True),
    *_infix(13, 13, "/ // \\oslash \\div", False),
    *_infix(13, 13, "* ** & && \\odot \\otimes \\star \\o \\bigcirc \\bullet", True),
    *_infix(14, 14, "^ ^^", False),
    OperatorSyntax("~", 4, 4, Fix.PREFIX),
    *(OperatorSyntax(name, 4, 15, Fix.PREFIX) for name in ("[]", "<>", "ENABLED", "UNCHANGED")),
    *(OperatorSyntax(name, 10, 13, Fix.PREFIX) for name in ("SUBSET", "UNION", "DOMAIN")),
    OperatorSyntax("-.", 12, 12, Fix.PREFIX),
    *(OperatorSyntax(name, 15, 15, Fix.POSTFIX) for name in ("'", "^+", "^*", "^#")),
    # not operators of the language, but they have the precedence of postfix ones: f[e] and r.f
    OperatorSyntax("[", 16, 16, Fix.POSTFIX),
    OperatorSyntax(".", 17, 17, Fix.POSTFIX),
]

#: Prefix operators, with the infix operators that their operand may contain without parentheses. The book and
#: TLAPS read ``SUBSET 0..n`` as ``SUBSET (0..n)``.  SANY reads it as ``(SUBSET 0)..n``, which is never
#: intended.
BY_THE_BOOK: Final = frozenset((p, i) for p in ("SUBSET", "UNION") for i in ("..", "..."))

#: Canonical name -> operator.
OPERATORS: Final[dict[str, OperatorSyntax]] = {operator.name: operator for operator in _TABLE}

#: Canonical name -> its other spellings.
SYNONYMS: Final[dict[str, str]] = {
    "~": "\\lnot \\neg ¬",
    "/\\": "\\land ∧",
    "\\/": "\\lor ∨",
    "=>": "⟹ ⇒",
    "<=>": "\\equiv ≡ ⟺ ⇔",
    "~>": "⇝ ↝",
    "-+->": "⇸ ⥅",
    "[]": "□",
    "<>": "⋄ ◇",
    "#": "/= ≠",
    "<=": "=< \\leq ≤",
    ">=": "\\geq ≥",
    "\\in": "∈",
    "\\notin": "∉",
    "\\cup": "\\union ∪",
    "\\cap": "\\intersect ∩",
    "\\X": "\\times ×",
    "\\o": "\\circ ∘",
    "\\oplus": "(+) ⊕",
    "\\ominus": "(-) ⊖",
    "\\odot": "(.) ⊙",
    "\\oslash": "(/) ⊘",
    "\\otimes": "(\\X) ⊗",
    "..": "‥",
    "...": "…",
    "|-": "⊢",
    "|=": "⊨",
    "-|": "⊣",
    "=|": "⫤",
    ":=": "≔",
    "::=": "⩴",
    "||": "‖",
    "!!": "‼",
    "??": "⁇",
    "^+": "⁺",
    "\\approx": "≈",
    "\\asymp": "≍",
    "\\bigcirc": "◯",
    "\\bullet": "●",
    "\\cdot": "⋅",
    "\\cong": "≅",
    "\\div": "÷",
    "\\doteq": "≐",
    "\\gg": "≫",
    "\\ll": "≪",
    "\\prec": "≺",
    "\\preceq": "⪯",
    "\\propto": "∝",
    "\\sim": "∼",
    "\\simeq": "≃",
    "\\sqcap": "⊓",
    "\\sqcup": "⊔",
    "\\sqsubset": "⊏",
    "\\sqsubseteq": "⊑",
    "\\sqsupset": "⊐",
    "\\sqsupseteq": "⊒",
    "\\star": "⋆",
    "\\subset": "⊂",
    "\\subseteq": "⊆",
    "\\succ": "≻",
    "\\succeq": "⪰",
    "\\supset": "⊃",
    "\\supseteq": "⊇",
    "\\uplus": "⊎",
    "\\wr": "≀",
}

#: Any spelling of an operator -> its canonical name.
CANONICAL: Final[dict[str, str]] = {
    **{name: name for name in OPERATORS if name not in "[."},
    **{other: name for name, others in SYNONYMS.items() for other in others.split()},
}

#: Prefix operators that are words.
KEYWORD_OPERATORS: Final[frozenset[str]] = frozenset({"SUBSET", "UNION", "DOMAIN", "ENABLED", "UNCHANGED"})

#: Matches the longest symbol at a position, like SANY's lexer.
LONGEST_SYMBOL: Final = re.compile(
    "|".join(
        [r"={4,}", r"-{4,}", r"\\[oO][0-7]+", r"\\[bB][01]+", r"\\[hH][0-9a-fA-F]+"]
        + [
            re.escape(symbol)
            for symbol in sorted(
                {*CANONICAL, "-.", "==", "->", "<-", "|->", "<<", ">>", ">>_", "]_", "::", "\\A", "\\E"}
                | {"\\AA", "\\EE", "\\exists", "\\forall"},
                key=len,
                reverse=True,
            )
        ]
    )
)

THEOREM_WORDS: Final = frozenset({"THEOREM", "LEMMA", "PROPOSITION", "COROLLARY"})

#: Words that begin a unit of a module, and that no expression contains.
UNIT_WORDS: Final = THEOREM_WORDS.union(
    {"MODULE", "EXTENDS", "CONSTANT", "CONSTANTS", "VARIABLE", "VARIABLES", "ASSUMPTION", "AXIOM"}
)

#: Words that begin a proof, or the text of a step.
PROOF_WORDS: Final = frozenset({"PROOF", "BY", "OBVIOUS", "OMITTED"}).union(
    {"DEFINE", "HAVE", "HIDE", "PICK", "QED", "SUFFICES", "TAKE", "USE", "WITNESS"}
)

#: Words that cannot be identifiers.
RESERVED: Final = (KEYWORD_OPERATORS | UNIT_WORDS | PROOF_WORDS).union(
    {"IF", "THEN", "ELSE", "CASE", "OTHER", "LET", "IN", "CHOOSE", "EXCEPT", "LAMBDA", "WF_", "SF_"},
    {"INSTANCE", "WITH", "LOCAL", "RECURSIVE", "DEF", "DEFS", "ONLY"},
    {"ASSUME", "PROVE", "NEW", "STATE", "ACTION", "ACTIONS", "TEMPORAL", "TEMPORALS"},
)
