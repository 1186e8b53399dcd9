"""The table of the operators that are computed without their definitions.

TLC finds an override by the names of the module and the operator, and by the arity.  So it also applies to a
copy that an INSTANCE has made, and to a project's own file of that name.
"""

import itertools
import operator
from collections.abc import Callable
from enum import Enum
from functools import cached_property, partial
from typing import Any, Final

from msgspec import Struct

from tlaverify.kernel.term import Kind, Symbol, Term
from tlaverify.language.semantics.readings import is_project_copy, name_in_tlc
from tlaverify.models.evaluate.values import Model, Unlisted, function
from tlaverify.models.states.equality import same, size
from tlaverify.models.states.overrides import formats, graphs
from tlaverify.models.states.overrides import functions as f
from tlaverify.models.states.overrides.run import TlcRun
from tlaverify.models.states.problems import OnlyInTlc

CHECKS: Final[dict[str, Callable[[Any], Any]]] = {
    "set": f.as_set,
    "sequence": f.as_sequence,
    "number": f.as_number,
    "string": f.as_string,
    "function": f.as_entries,
    "bag": f.as_bag,
}
"""For a type in a signature, the function that checks an argument and converts it."""


class Effect(Enum):
    """What a call does besides computing a value."""

    NONE = "none"
    RANDOM = "it draws a new value"
    OUTPUT = "it prints"
    INPUT = "it reads a file"
    RUN = "it reads or changes the run, so its result may not be cached"


class Override(Struct, frozen=True, dict=True):
    """The implementation of an operator.

    signature    the types of the arguments, and ``-> bool`` if the result is Python's True or False.  A first
                 word ``run`` stands for the ``TlcRun``.  Besides those of ``CHECKS``, there are:

                 value     any value.
                 unlisted  a value that may be a lazy set.
                 delayed   a function that computes the value.
                 operator  a function of values; a ``test`` returns Python's True or False.

    differs      how the value differs from that of the definition; empty if it does not.
    placeholder  whether the library's definition only serves proofs, and must never be evaluated.
    in_tlc       False if TLC evaluates the definition.  A project's copy then keeps its own.
    """

    signature: str
    function: Callable[..., Any]
    differs: str = ""
    placeholder: bool = False
    effect: Effect = Effect.NONE
    in_tlc: bool = True

    @cached_property
    def parameters(self) -> tuple[str, ...]:
        return tuple(self.signature.removeprefix("run").partition("->")[0].split())

    @property
    def is_predicate(self) -> bool:
        return self.signature.endswith("-> bool")

    def bound_to(self, run: TlcRun) -> Callable[..., Any]:
        """The function of the arguments alone."""
        return partial(self.function, run) if self.signature.startswith("run") else self.function

    def own_arguments(self, args: tuple[Term, ...]) -> tuple[Term, ...]:
        """The arguments without those of the INSTANCE, which come first in ``I(n)!Op(a, b)``."""
        return args[len(args) - len(self.parameters) :]


_placeholder: Final = partial(Override, placeholder=True)
_shortcut: Final = partial(Override, in_tlc=False)
_fold: Final = partial(Override, differs="folds take the elements in TLC's order")
_random: Final = partial(
    Override, differs="random choices give the values that were tried", effect=Effect.RANDOM
)
_WHOLE_SEQUENCE: Final = "SelectInSubSeq counts from the start of the whole sequence, as in TLC"


def _unsupported(why: str, in_tlc: bool = True, **arities: int) -> dict[str, Override]:
    """Rows for placeholders without an implementation."""

    def refuse(name: str, *_: object) -> None:
        raise (OnlyInTlc if why == _OF_RUN else Unlisted)(f"{name} {why}")

    return {
        name: _placeholder("delayed " * arity, partial(refuse, name), in_tlc=in_tlc)
        for name, arity in arities.items()
    }


_MISSING: Final = "is not supported in a model"
_OF_RUN: Final = "depends on the run of TLC"
_PATHS: Final = {
    "AreConnectedIn": Override("value value function -> bool", graphs.connected),
    "SimplePath": Override("function", graphs.simple_paths),
}

OVERRIDES: Final[dict[str, dict[str, Override]]] = {
    "FiniteSets": {
        "IsFiniteSet": Override("unlisted -> bool", f.is_finite),
        "Cardinality": Override("run unlisted", f.cardinality),
    },
    "Sequences": {"SelectSeq": Override("sequence test", lambda s, test: tuple(filter(test, s)))},
    "TLC": {
        ":>": Override("value value", lambda key, value: function({key: value})),
        "@@": Override("value value", f.merge),
        "Assert": Override("value delayed -> bool", f.assert_true),
        "Permutations": Override("set", f.permutations),
        "SortSeq": Override("sequence test", f.sort_sequence),
        "Print": Override("run delayed value", TlcRun.print_and_return, effect=Effect.OUTPUT),
        "PrintT": Override("run delayed -> bool", TlcRun.print_true, effect=Effect.OUTPUT),
        "TLCSet": Override("run value delayed -> bool", TlcRun.store, effect=Effect.RUN),
        "TLCGet": _placeholder("run value", TlcRun.get, effect=Effect.RUN),
        "ToString": _placeholder("run value", TlcRun.to_string),
        "RandomElement": _random("run unlisted", lambda run, s: run.dice.roll(s)),
        **_unsupported(_OF_RUN, JavaTime=0),
        **_unsupported(_MISSING, Any=0),
    },
    "TLCExt": {
        "TLCGetOrDefault": _placeholder("run value value", TlcRun.get_or_default, effect=Effect.RUN),
        "TLCGetAndSet": _placeholder(
            "run value operator value value", TlcRun.get_and_set, effect=Effect.RUN, in_tlc=False
        ),
        "TLCModelValue": _placeholder("string", Model),
        "PickSuccessor": _placeholder("value -> bool", f.pick_successor),
        **_unsupported(_OF_RUN, Trace=0, CounterExample=0, ToTrace=1, TLCFP=1),
        **_unsupported(_MISSING, AssertError=2, TLCEvalDefinition=1, TLCDefer=1),
    },
    "Randomization": {
        "RandomSubset": _random("run number unlisted", lambda run, *args: run.dice.subset(*args)),
        "RandomSetOfSubsets": _random(
            "run number number unlisted", lambda run, *args: run.dice.subsets(*args)
        ),
    },
    "Bags": {
        "IsABag": Override(
            "value -> bool", f.is_bag, "IsABag is false for all but functions to numbers, as in TLC"
        ),
        "BagCardinality": Override("bag", lambda bag: sum(bag.values())),
        "BagOfAll": Override("operator bag", f.map_bag),
        "SubBag": _shortcut("bag", f.sub_bags),
    },
    "BagsExt": {
        "FoldBag": Override(
            "run operator value bag",
            f.fold_bag,
            "FoldBag calls its operator as TLC does, not as it is defined",
        )
    },
    "FiniteSetsExt": {
        "FoldSet": _fold("run operator value set", f.fold_set),
        "Quantify": Override("set test", lambda s, test: size(frozenset(filter(test, s)))),
        "Max": _shortcut("set", partial(f.extreme, max)),
        "Min": _shortcut("set", partial(f.extreme, min)),
    },
    "Functions": {
        "FoldFunction": _fold("run operator value function", f.fold_function),
        "FoldFunctionOnSet": _fold("run operator value function set", f.fold_on_set),
        "IsInjective": Override("function -> bool", lambda g: size(frozenset(g.values())) == len(g)),
    },
    "SequencesExt": {
        "SetToSeq": Override("run set", f.list_in_order),
        "SetToSeqs": Override("set", lambda s: frozenset(itertools.permutations(s))),
        "Contains": Override("sequence value -> bool", lambda s, e: any(same(x, e) for x in s)),
        "IsPrefix": Override("value value -> bool", f.is_prefix),
        "LongestCommonPrefix": Override("set", f.longest_common_prefix),
        "Suffixes": Override("sequence", lambda s: frozenset(s[i:] for i in range(len(s) + 1))),
        "AllSubSeqs": Override("sequence", f.all_subsequences),
        "ReplaceAllSubSeqs": Override("value value value", f.replace_all),
        "RemoveFirst": Override("sequence value", lambda s, e: f.remove_first(s, partial(same, e))),
        "RemoveFirstMatch": Override("sequence test", f.remove_first),
        "SelectInSeq": Override("sequence test", lambda s, test: f.select_first(s, 1, len(s), test)),
        "SelectLastInSeq": Override("sequence test", lambda s, test: f.select_last(s, 1, len(s), test)),
        "SelectInSubSeq": Override("sequence number number test", f.select_first, _WHOLE_SEQUENCE),
        "SelectLastInSubSeq": Override("sequence number number test", f.select_last, _WHOLE_SEQUENCE),
        "FoldSeq": _fold("run operator value function", f.fold_function),
        "FoldLeft": Override("operator value sequence", f.fold_left),
        "FoldRight": Override("operator sequence value", f.fold_right),
    },
    "Bitwise": {
        "&": Override("number number", f.on_naturals(operator.and_)),
        "|": Override("number number", f.on_naturals(operator.or_)),
        "^^": Override("number number", f.on_naturals(operator.xor)),
        "Not": Override("number", f.on_naturals(lambda n: 2 ** n.bit_length() - 1 - n)),
        "shiftR": Override("number number", f.on_naturals(f.shift_right)),
    },
    "Combinatorics": {
        "choose": Override("number number", f.binomial, "choose(n, k) is 0 for k > n, as in TLC")
    },
    "Graphs": _PATHS,
    "UndirectedGraphs": {**_PATHS, "ConnectedComponents": Override("function", graphs.components)},
    "Json": {
        "ToJson": _placeholder("run value", formats.json_text),
        "ToJsonArray": _placeholder("run value", formats.json_array),
        "ToJsonObject": _placeholder("run value", formats.json_object),
        "JsonDeserialize": _placeholder("run string", formats.read_json, effect=Effect.INPUT),
        "ndJsonDeserialize": _placeholder("run string", formats.read_json_lines, effect=Effect.INPUT),
        "JsonSerialize": Override("run string delayed -> bool", formats.write_json, effect=Effect.RUN),
        "ndJsonSerialize": Override(
            "run string delayed -> bool", formats.write_json_lines, effect=Effect.RUN
        ),
    },
    "CSV": {
        "CSVRead": _placeholder("run sequence string string", formats.read_csv, effect=Effect.INPUT),
        "CSVRecords": _placeholder("run string", formats.count_rows, effect=Effect.RUN),
        "CSVWrite": Override("run string delayed string -> bool", formats.write_row, effect=Effect.RUN),
        "CSVWriteRecord": Override(
            "run delayed string value string -> bool", formats.write_record, effect=Effect.RUN
        ),
    },
    "IOUtils": {
        "IOEnv": _placeholder("run", lambda run: run.files.variables()),
        "atoi": _placeholder("string", f.parse_number),
        "zeroPadN": _placeholder("number number", lambda n, width: str(n).rjust(width, "0"), in_tlc=False),
        **_unsupported(_MISSING, IOSerialize=3, IODeserialize=2, Serialize=3, Deserialize=2),
        **_unsupported(
            "would run a command, which a specification may not do",
            IOExec=1,
            IOEnvExec=2,
            IOExecTemplate=2,
            IOEnvExecTemplate=3,
        ),
    },
    "VectorClocks": {
        "CausalOrder": _placeholder("run sequence operator operator operator", f.order_causally)
    },
    "Statistics": _unsupported(_MISSING, ChiSquare=3),
    "GraphViz": _unsupported(_MISSING, DotDiGraph=3),
    "SVG": _unsupported(
        _MISSING, SVGElemToString=1, NodeOfRingNetwork=5, NodesOfDirectedMultiGraph=3, PointOnLine=3
    ),
    "HTML": _unsupported(f"of module HTML {_MISSING}", in_tlc=False, Markup=1),
    "Toolbox": _unsupported(_MISSING, _TETrace=0),
    "Apalache": _unsupported(_MISSING, Gen=1),
}
"""By module and operator.  ``docs/from-tlc.md`` describes the differences for users."""

AS_DEFINED: Final = {
    "TLC": ("TLCEval",),
    "TLCExt": ("TLCNoOp", "TLCCache"),
    "Bags": (
        "EmptyBag",
        "BagIn",
        "CopiesIn",
        "\\oplus",
        "\\ominus",
        "BagUnion",
        "\\sqsubseteq",
        "BagToSet",
        "SetToBag",
    ),
    "FiniteSetsExt": ("kSubset",),
    "Functions": ("AntiFunction",),
    "SequencesExt": ("FoldLeftDomain", "FoldRightDomain", "ReplaceFirstSubSeq"),
    "Combinatorics": ("factorial",),
    "Graphs": ("IsStronglyConnected",),
}
"""TLC also implements these.  The library's definitions give the same values, so they need no row."""


def override_of(symbol: Symbol) -> Override | None:
    """The row for a defined operator in a TLC model; None if the model uses its definition."""
    module, name = name_in_tlc(symbol)
    row = OVERRIDES.get(module, {}).get(name) if symbol.kind is Kind.DEFINED else None
    if row is None or (is_project_copy(symbol) and not row.in_tlc):
        return None
    extra = symbol.arity - len(row.parameters)
    is_in_instance = symbol.name != name
    return row if extra == 0 or (extra > 0 and is_in_instance) else None
