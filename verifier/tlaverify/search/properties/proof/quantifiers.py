r"""Give names to the bodies of quantified temporal formulas.

tlapm's first-order provers reject WF and SF, and its PTL prover knows no quantifiers. With
``Fair(p) == WF_v(A(p))``, the former instantiate ``\A p \in S : Fair(p)``, and the latter expands Fair.
"""

from collections.abc import Iterator, Sequence
from typing import Final

from tlaverify.check.proofs.draft import Draft
from tlaverify.check.proofs.module import ModuleUnit
from tlaverify.check.proofs.spelling import as_operand, instance_of
from tlaverify.induction.graph.cells import by
from tlaverify.kernel.binders import open_bind
from tlaverify.kernel.shapes import is_universal
from tlaverify.kernel.term import Bind, Bound, Term
from tlaverify.language.syntax import ast
from tlaverify.models.systems.unfold import all_conjuncts, unfold_head
from tlaverify.search.properties.parts import FairAction
from tlaverify.search.properties.proof.titles import find_subject
from tlaverify.search.properties.proof.writer import ProofWriter, StepList


class Quantified:
    r"""``\A bounds : body``, in the user's spelling, with a definition for the body.

    prefix, head  the quantifiers, and the definition's name with its parameters.
    definitions   the names that hide the body's temporal operators.
    sets          the definitions of the domains whose elements the proof names.
    """

    def __init__(self, writer: ProofWriter, term: Bind, title: str) -> None:
        self._w, self.term = writer, term
        phrase = writer.spelling.phrase(term)
        assert phrase is not None
        self.bounds: tuple[Bound, ...] = ()
        self._body: Term = term
        node, self.prefix = phrase.node, ""
        while _is_universal(node) and isinstance(node, ast.Quant) and isinstance(self._body, Bind):
            bounds, self._body = open_bind(self._body)
            self.bounds += bounds
            groups = ", ".join(phrase.editor.source(group) for group in node.binds)
            if "\n" in groups:  # the prefix is put in the middle of lines
                groups = ", ".join(
                    f"{b.symbol.name} \\in {writer.print_line(b.domain)}" for b in bounds if b.domain
                )
            node, self.prefix = node.body, f"{self.prefix}\\A {groups} : "
        name = writer.take_name(title)
        self.head: Final = f"{name}({', '.join(b.symbol.name for b in self.bounds)})"
        self.text: Final = self.prefix + self.head
        body = phrase.editor.quotation(node) or writer.spell(self._body, self.bounds)
        self.definition: Final = ModuleUnit("", self.head, body)
        self.definitions: Final = (name, *writer.list_temporal(self._body))
        self.sets: Final = writer.name_listed_sets(term)

    def find_call(self, formula: Term, whole: bool = False) -> str:
        """The call that has the formula as a conjunct, or as its ``whole`` body; empty if there is none."""
        definitions = self._w.system.definitions
        for part in [self._body] if whole else all_conjuncts(self._body, definitions):
            values = instance_of(unfold_head(part, definitions), formula)
            if values is not None and all(b.symbol in values for b in self.bounds):
                arguments = ", ".join(self._w.print_line(values[b.symbol]) for b in self.bounds)
                return f"{self.definition.identifier}({arguments})"
        return ""


def list_quantified_conjuncts(writer: ProofWriter, formula: Term, title: str) -> Iterator[Quantified]:
    """The conjuncts that quantify over a temporal formula, and whose text is known."""
    definitions = writer.system.definitions
    for part in (unfold_head(c, definitions) for c in all_conjuncts(formula, definitions)):
        if is_universal(part) and writer.has_quantifiers(part):
            phrase = writer.spelling.phrase(part)
            if phrase is not None and not phrase.term.free and _is_universal(phrase.node):
                yield Quantified(writer, part, title)


def _is_universal(node: ast.Expr) -> bool:
    return (
        isinstance(node, ast.Quant)
        and node.kind == "\\A"
        and all(b.domain and not b.tupled for b in node.binds)
    )


class FairnessLemmas:
    """Writes a lemma ``Spec => []F`` for each conjunct F of the specification that a proof asks for.

    declared  the variables of the property, in whose scope F is used.
    """

    def __init__(self, writer: ProofWriter, declared: Sequence[Bound]) -> None:
        self._w, self._declared = writer, declared
        self.units: Final[list[ModuleUnit]] = []
        self._lemmas: Final[dict[Term, tuple[str, str]]] = {}
        self._named: Final[dict[Term, tuple[str, Quantified]]] = {}

    def add_lemma(self, source: Term) -> tuple[str, str]:
        """The name of the lemma, and the text of F."""
        if source not in self._lemmas:
            w, steps = self._w, StepList()
            quantified = next(list_quantified_conjuncts(w, source, "Fair"), None)
            # The source may be a conjunct of a definition, such as Fairness.
            definitions = w.system.definitions
            around = (f for f in w.system.fairness if source in all_conjuncts(f, definitions))
            unfold = [*w.invariance.scope.opening, *w.list_temporal(source, *around)]
            text = w.print_line(source)
            if quantified is not None:
                text = w.take_name("AllFair")
                self._named[source] = text, quantified
                self.units.extend((quantified.definition, ModuleUnit("", text, quantified.text)))
                proof = self._prove_always(steps, text, quantified, unfold)
            elif w.has_quantifiers(source):
                text = as_operand(text)
                kept = by(steps.upcoming, "PTL", unfold=w.list_temporal(source))
                proof = steps.conclude(by(steps.add(f"ASSUME {text} PROVE []{text}", kept), unfold=unfold))
            else:
                text, proof = w.print_conjunct(source, self._declared), by("PTL", unfold=unfold)
            name = w.take_name("AllFairAlways" if quantified else f"{find_subject(source)}Fairness")
            self.units.append(ModuleUnit("LEMMA", name, f"{w.specification} => []{text}", proof))
            self._lemmas[source] = name, text
        return self._lemmas[source]

    def name(self, source: Term) -> str:
        """The name that the lemma has given to a quantified conjunct; empty if it has none."""
        return self._named[source][0] if source in self._named else ""

    def prove_instance(self, steps: StepList, fair: FairAction, every: str) -> Draft:
        """Derive the condition from the step ``every``, which states its source."""
        if fair.source not in self._named:
            return steps.conclude(by(every, unfold=self._w.list_temporal(fair.source)))
        name, quantified = self._named[fair.source]
        if not (call := quantified.find_call(fair.formula)):
            return steps.conclude(by(every, unfold=[name, *quantified.definitions, *quantified.sets]))
        one = steps.add(call, by(every, unfold=[name, *quantified.sets]))
        return steps.conclude(by(one, "PTL", unfold=quantified.definitions))

    def _prove_always(self, steps: StepList, name: str, quantified: Quantified, unfold: list[str]) -> Draft:
        w, head, boxed = self._w, quantified.head, f"{quantified.prefix}[]{quantified.head}"
        stated = steps.add(
            f"{w.specification} => {name}", by("PTL", unfold=[*unfold, name, *quantified.definitions])
        )
        claim = f"ASSUME {w.print_new(quantified.bounds)}, {head} PROVE []{head}"
        each = steps.add(claim, by(steps.upcoming, "PTL", unfold=quantified.definitions))
        every = steps.add(f"{name} => {boxed}", by(each, unfold=[name]))
        return steps.conclude(by(stated, every, steps.add(f"({boxed}) => []{name}", by(unfold=[name]))))
