r"""Random theorems about sequences, bags, sums and choices: each is a law, or nearly one.

A theorem measures a collection before and after one or two operations.  It would be true with all its
premises and the right difference, but it may lack a premise or have a wrong term.  In the texts, ``$`` is the
collection, and ``W(e)`` is what the element e adds to the measure.
"""

import random
import re
from typing import Final, NamedTuple


class Measure(NamedTuple):
    text: str
    weight: str
    """``W(#)``."""


class Operation(NamedTuple):
    text: str
    difference: str
    premises: tuple[str, ...] = ()


class Family(NamedTuple):
    """``starts`` are collections, and ``premises`` give the types of those that are constants."""

    starts: tuple[str, ...]
    premises: tuple[str, ...]
    measures: tuple[Measure, ...]
    operations: tuple[Operation, ...]


_HEADER: Final = r"""---- MODULE R ----
EXTENDS Integers, Sequences, FiniteSets, SequencesExt, Bags, BagsExt, TLC
CONSTANTS x, y, s, queue, bag, grid
RECURSIVE Sum(_, _), Listed(_)
Sum(h, D) == IF D = {} THEN 0 ELSE LET i == CHOOSE j \in D : TRUE IN h[i] + Sum(h, D \ {i})
Listed(q) == IF q = <<>> THEN 0 ELSE Head(q) + Listed(Tail(q))
"""
_DEFINITIONS: Final = (
    *(
        "Sum",
        "Listed",
        "ToBag",
        "Range",
        "CopiesIn",
        "BagIn",
        "BagToSet",
        "IsABag",
        "BagAdd",
        "BagRemove",
        "Max",
        "Min",
    ),
    *("FoldLeft", "FoldSeq", "FoldFunction", "FoldFunctionOnSet", "MapThenSumSet", "MapThenFoldSet"),
)
_OPTIONAL_DEFINITIONS: Final = "(+), (-), SetToBag, EmptyBag, @@, :>, BagCardinality"
"""The laws of bags hold whether or not these are expanded."""

_FILLED: Final = ("Len($) > 0",)
_SEQUENCES: Final = Family(
    ("queue", "queue", "queue", "<<>>"),
    (r"queue \in Seq(Int)", r"s \in Seq(Int)", r"x \in Int"),
    (
        Measure("Len(SelectSeq($, LAMBDA e : e = 1))", "IF # = 1 THEN 1 ELSE 0"),
        Measure(r"Cardinality({i \in DOMAIN $ : $[i] = 1})", "IF # = 1 THEN 1 ELSE 0"),
        Measure("CopiesIn(y, ToBag($))", "IF # = y THEN 1 ELSE 0"),
        Measure("Listed($)", "#"),
        Measure("FoldSeq(+, 0, $)", "#"),
        Measure("FoldLeft(LAMBDA t, e : t + e, 0, $)", "#"),
    ),
    (
        Operation("Append($, x)", "W(x)"),
        Operation(r"($ \o <<x>>)", "W(x)"),
        Operation(r"(<<x>> \o $)", "W(x)"),
        Operation(r"($ \o s)", "M(s)"),
        Operation("Tail($)", "-W(Head($))", _FILLED),
        Operation("SubSeq($, 2, Len($))", "-W($[1])", _FILLED),
        Operation("SubSeq($, 1, Len($) - 1)", "-W($[Len($)])", _FILLED),
        Operation("[$ EXCEPT ![1] = x]", "W(x) - W($[1])", _FILLED),
    ),
)
_BAGS: Final = Family(
    ("bag", "bag", "bag", "EmptyBag"),
    ("IsABag(bag)", "IsFiniteSet(DOMAIN bag)"),
    (
        Measure("BagCardinality($)", "1"),
        Measure("Sum($, DOMAIN $)", "1"),
        Measure(r"Sum($, {e \in DOMAIN $ : e # 0})", "IF # = 0 THEN 0 ELSE 1"),
    ),
    (
        Operation("($ (+) SetToBag({x}))", "W(x)"),
        Operation("($ (+) SetToBag({x, y}))", "W(x) + W(y)", ("x # y",)),
        Operation("($ (-) SetToBag({x}))", "-W(x)", (r"x \in DOMAIN $",)),
        Operation("BagAdd($, y)", "W(y)"),
        Operation("BagRemove($, y)", "-W(y)", (r"y \in DOMAIN $",)),
        Operation("[$ EXCEPT ![x] = @ + 1]", "W(x)", (r"x \in DOMAIN $",)),
        Operation("($ @@ (y :> 1))", "W(y)", (r"y \notin DOMAIN $",)),
        Operation("((x :> 1) @@ $)", "W(x)", (r"x \notin DOMAIN $",)),
    ),
)
_IN_ROW: Final = (r"x \in DOMAIN $", r"y \in DOMAIN $[x]")
_GRIDS: Final = Family(
    ("grid",),
    ("IsFiniteSet(DOMAIN grid)", r"grid \in [DOMAIN grid -> Seq(Int)]"),
    (
        Measure(r"Sum([r \in DOMAIN $ |-> Listed($[r])], DOMAIN $)", "#"),
        Measure(r"MapThenSumSet(LAMBDA r : Sum($[r], DOMAIN $[r]), DOMAIN $)", "#"),
        Measure(
            r"Sum([r \in DOMAIN $ |-> Cardinality({i \in DOMAIN $[r] : $[r][i] = 1})], DOMAIN $)",
            "IF # = 1 THEN 1 ELSE 0",
        ),
    ),
    (
        Operation("[$ EXCEPT ![x][y] = 1]", "W(1) - W($[x][y])", _IN_ROW),
        Operation("[$ EXCEPT ![x] = Append(@, 1)]", "W(1)", _IN_ROW[:1]),
        Operation("[$ EXCEPT ![x] = Tail(@)]", "-W($[x][1])", (_IN_ROW[0], "Len($[x]) > 0")),
    ),
)
_CLAIMS: Final = (
    # about a sequence, with the premises beyond its type
    (r"Range(Append($, x)) = Range($) \cup {x}", ()),
    (r"Range($) = Range(Tail($)) \cup {Head($)}", _FILLED),
    (r"Range($ \o s) = Range($) \cup Range(s)", ()),
    (r"Range(SelectSeq($, LAMBDA e : e = 1)) = {1}", (r"1 \in Range($)",)),
    (r"ToBag(Append($, x)) = ToBag($) (+) SetToBag({x})", ()),
    (r"ToBag(Tail($)) = ToBag($) (-) SetToBag({Head($)})", _FILLED),
    (r"Max(Range($)) \in Range($)", _FILLED),
    (r"Min(DOMAIN $) = 1", _FILLED),
    (r"$[CHOOSE i \in DOMAIN $ : $[i] = 1 /\ \A j \in 1 .. i - 1 : $[j] # 1] = 1", (r"1 \in Range($)",)),
    (
        r"(CHOOSE n \in 0 .. 9 : \A i \in DOMAIN $ : n > $[i]) \notin Range($)",
        (r"\A i \in DOMAIN $ : $[i] < 9",),
    ),
)
_VALUES: Final = {
    "x": ("1", "1", "2"),
    "y": ("1", "2"),
    "s": ("<<>>", "<<1, 3>>"),
    "queue": ("<<1, 2, 4>>", "<<2, 1, 0>>", "<<1>>", "<<>>"),
    "bag": (r"[e \in {1, 2} |-> e]", r"[e \in {1} |-> 3]"),
    "grid": ("<<<<1, 2>>, <<3, 1>>>>", "<<<<>>, <<0, 1>>>>"),
}
"""With fixed values, a wrong law also proves the negation of a true theorem."""
_MISTAKES: Final = (
    ("W(x)", "W(y)"),
    ("[1]", "[2]"),
    ("-W", "W"),
    ("W(1)", "W(0)"),
    ("{x}", "{y}"),
    ("M(s)", "0"),
)


def write_module(seed: int, count: int) -> str:
    """A module with this many theorems.  The same seed gives the same text."""
    rng = random.Random(seed)
    return _HEADER + "".join(f"THEOREM {_write_theorem(rng)}\n" for _ in range(count)) + "====\n"


def _write_theorem(rng: random.Random) -> str:
    if rng.random() < 0.25:
        premises, goal = _make_claim(rng)
    else:
        premises, goal = _make_balance(rng, rng.choice((_SEQUENCES, _SEQUENCES, _BAGS, _GRIDS)))
    if rng.random() < 0.5:
        premises.remove(rng.choice(premises))
    else:
        used = (name for name in _VALUES if re.search(rf"\b{name}\b", goal))
        premises += (f"{name} = {rng.choice(_VALUES[name])}" for name in used)
    hidden = rng.random() < 0.3
    definitions = ", ".join(_DEFINITIONS if hidden else (*_DEFINITIONS, _OPTIONAL_DEFINITIONS))
    return f"ASSUME {', '.join(('TRUE', *premises))}\nPROVE {goal}\nBY DEF {definitions}"


def _make_claim(rng: random.Random) -> tuple[list[str], str]:
    start = rng.choice(_SEQUENCES.starts)
    goal, own = rng.choice(_CLAIMS)
    premises = [*_SEQUENCES.premises, *(premise.replace("$", start) for premise in own)]
    return premises, _make_mistake(rng, goal).replace("$", start)


def _make_balance(rng: random.Random, family: Family) -> tuple[list[str], str]:
    measure = rng.choice(family.measures)
    value = rng.choice(family.starts)
    premises = [*family.premises]
    total = measure.text.replace("$", value)
    for operation in rng.choices(family.operations, k=2 if rng.random() < 0.2 else 1):
        premises += (premise.replace("$", value) for premise in operation.premises)
        difference = _make_mistake(rng, operation.difference).replace("M(s)", measure.text.replace("$", "s"))
        difference = re.sub(r"W\((Head\(\$\)|[^ ]*?)\)(?= |$)", lambda m: _weigh(measure, m[1]), difference)
        total += f" + ({difference.replace('$', value)})"
        value = operation.text.replace("$", value)
    return premises, f"{measure.text.replace('$', value)} = {total}"


def _weigh(measure: Measure, element: str) -> str:
    return f"({measure.weight.replace('#', element)})"


def _make_mistake(rng: random.Random, text: str) -> str:
    """Half of the texts stay as they are."""
    possible = [mistake for mistake in _MISTAKES if mistake[0] in text]
    return text.replace(*rng.choice(possible), 1) if possible and rng.random() < 0.5 else text
