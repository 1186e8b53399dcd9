"""Turn Apalache's type annotations into sets.  They are guesses, which a check must confirm."""

from collections.abc import Iterator
from itertools import zip_longest
from typing import Final

from tlaverify.induction.problem.formulas import is_constant, unite
from tlaverify.kernel.mentions import reached
from tlaverify.kernel.rewrite import children
from tlaverify.kernel.shapes import is_function
from tlaverify.kernel.term import Num, Str, Term, builtin, is_builtin, is_builtin_of, ref
from tlaverify.language.semantics.annotations import AnnotatedType, Annotations
from tlaverify.language.semantics.program import Program
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.models.systems.unfold import unfold_head


class TypeAnnotations(Annotations):
    """The annotations in a program, as sets for the constants of a system."""

    def __init__(self, program: Program, system: TransitionSystem) -> None:
        super().__init__(program.main)
        self._system: Final = system

    def make_set(self, type_: AnnotatedType, example: Term | None = None) -> Term | None:
        """The values of a type; None if the domain of a function is unknown.

        example  a value of the type, or a set of such values, which shows the domains of its functions.
        """
        example = example and unfold_head(example, self._system.own)
        if type_.kind == "->":
            return self._make_functions(type_, example)
        fields = {}
        if is_builtin_of(example, ("REC", "RECSET")):
            fields = dict(zip(example.args[::2], example.args[1::2], strict=True))
        examples = [fields.get(Str(label)) for label in type_.labels]
        parts = [
            made for part, own in zip_longest(type_.parts, examples) if (made := self.make_set(part, own))
        ]
        if len(parts) < len(type_.parts) or type_.kind == "=>":
            return None
        labelled = list(zip(map(Str, type_.labels), parts, strict=False))
        if type_.kind == "{":
            return builtin("RECSET", *(term for pair in labelled for term in pair))
        if type_.kind == "|":
            return unite([builtin("RECSET", *pair) for pair in labelled])
        if type_.kind == "<<":
            return (
                builtin("\\X", *parts) if len(parts) > 1 else builtin("[->]", builtin("{}", Num(1)), *parts)
            )
        operator = {"Int": "Int", "Bool": "BOOLEAN", "Set": "SUBSET", "Seq": "Seq"}.get(type_.kind)
        return builtin(operator, *parts) if operator else self._make_names(type_)

    def _make_functions(self, type_: AnnotatedType, example: Term | None) -> Term | None:
        domain, inner = None, None
        if is_builtin(example, "[->]"):
            domain, inner = example.args
        elif is_function(example):
            domains = [bound.domain for bound in example.bounds if bound.domain is not None]
            domain, inner = domains[0] if len(domains) == 1 else builtin("\\X", *domains), example.body
        elif type_.parts[0].kind.isupper():
            domain = self._make_names(type_.parts[0])
        if domain is None or not is_constant(domain, self._system.own):
            return None
        values = self.make_set(type_.parts[1], inner)
        return values and builtin("[->]", domain, values)

    def _make_names(self, type_: AnnotatedType) -> Term | None:
        """Str or an uninterpreted type: its constants, and the literals in the specification."""
        constants = [(ref(c), self.types.get(c.name)) for c in self._system.constants if not c.arity]
        sets: list[Term] = [term for term, own in constants if own == AnnotatedType("Set", (type_,))]
        single: list[Term] = [term for term, own in constants if own == type_]
        single += (
            s for s in list_strings(self._system) if (s.value.partition("_OF_")[2] or "Str") == type_.kind
        )
        return unite([*sets, builtin("{}", *single)] if single else sets)


def list_strings(system: TransitionSystem, *more: Term) -> list[Str]:
    """The strings in Init, Next and these further terms, without the names of fields."""

    def walk(term: Term) -> Iterator[Str]:
        parts = list(children(term))
        if isinstance(term, Str):
            yield term
        elif is_builtin_of(term, ("REC", "RECSET")):
            parts = parts[1::2]
        elif is_builtin(term, "APPLY"):
            parts = parts[:1]
        for part in parts:
            yield from walk(part)

    texts = reached([system.init, system.next, *more], system.definitions)
    return list(dict.fromkeys(string for text in texts for string in walk(text)))
