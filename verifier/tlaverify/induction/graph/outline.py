"""The parts of a proof module around the cells: assumptions, auxiliary lemmas and final theorems."""

from collections.abc import Container
from typing import Final

from msgspec import Struct, field

from tlaverify.check.proofs.comments import Comment
from tlaverify.check.proofs.draft import OBVIOUS, ByProof
from tlaverify.check.proofs.module import ModuleUnit
from tlaverify.check.proofs.spelling import assumption_text
from tlaverify.induction.graph.cells import AuxiliaryUnits, by
from tlaverify.induction.graph.graph import print_formula
from tlaverify.induction.problem.formulas import list_constants
from tlaverify.induction.problem.fresh_names import take_first_words, take_unused_name, to_camel_case
from tlaverify.kernel.binders import forall, open_bind
from tlaverify.kernel.rewrite import canonical, conjuncts, map_children, subterms
from tlaverify.kernel.shapes import is_universal
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Apply, Term, conjunction, is_builtin, is_builtin_of
from tlaverify.language.semantics.program import ModuleInfo
from tlaverify.models.systems.system import TransitionSystem

THEOREMS: Final = ("IndInv", "Initially", "Inductive", "StepPremises", "Safe")
"""The preferred names of the invariant and of the theorems about it."""
_KINDS: Final = {
    "\\in": "Type",
    "\\subseteq": "Type",
    "IsFiniteSet": "Finite",
    "<": "Bound",
    "<=": "Bound",
    "=": "Value",
}
_NO_TRIGGERS: Final = ("=", "~", "/\\", "\\/", "=>", "<=>")


class SystemText(Struct, frozen=True):
    """The texts of ``Init``, ``[Next]_v``, ``UNCHANGED v`` and each action, as operands of a conjunction.

    above_actions  the definitions that turn ``next`` into the disjunction of the actions.
    """

    init: str
    next: str
    step: str
    unchanged: str
    actions: tuple[str, ...]
    above_actions: tuple[str, ...]


class InductionLemmas(Struct):
    """The invariant ``name``, which the lemmas ``initiation`` and ``consecution`` prove inductive.

    roots       rows of the graph.  The invariant has all conjuncts that they reach.
    stuttering  the proof of the stuttering step.
    """

    name: str
    initiation: str
    consecution: str
    roots: list[str] = field(default_factory=list)
    stuttering: ByProof = OBVIOUS


class StepLemma(Struct):
    """The lemma that each step from a state of the invariant satisfies these step goals."""

    induction: InductionLemmas
    goals: tuple[str, ...]
    stuttering: ByProof


class Outline(Struct):
    """All of the module ``name`` that is not in the graph.  The units are listed by their names.

    declared     the names that the extended modules and the searches' proofs declare.
    taken        the names that a new unit cannot have.
    assumptions  the added assumptions, and the lemmas that name an assumption of the user's.
    above, below  the other units before and after the inductions.  The definitions of step goals have
                 titles, and stand below.
    inductions   by their restrictions, because an assumption that fixes a constant would restrict each
                 theorem that rests on the induction.
    step_lemmas  the units in ``below`` whose steps are cells.
    theorems     for each final theorem, the rows that it needs.
    facts        the formulas of the assumptions, and of the lemmas about constants.
    cited_for    the fact to cite in place of a fact.
    corollaries  the fact to cite beside a fact.
    derived      the goals that their theorems derive from the invariant.
    libraries    the further modules to extend if a name is used.
    own          the user's units, each also without its proof.  They follow ``above``.
    on_own       the generated lemmas that follow them.
    labels       those of the steps for the columns, if the consecution goes by action and not by conjunct.
    lists_actions_once  whether a USE expands the actions for all steps of a consecution.
    """

    name: str
    extends: tuple[str, ...]
    system: SystemText
    declared: set[str] = field(default_factory=set)
    taken: set[str] = field(default_factory=set)
    assumptions: dict[str, ModuleUnit] = field(default_factory=dict)
    above: dict[str, ModuleUnit] = field(default_factory=dict)
    below: dict[str, ModuleUnit] = field(default_factory=dict)
    inductions: dict[frozenset[Term], InductionLemmas] = field(default_factory=dict)
    step_lemmas: dict[str, StepLemma] = field(default_factory=dict)
    theorems: dict[str, tuple[str, ...]] = field(default_factory=dict)
    facts: dict[str, Term] = field(default_factory=dict)
    cited_for: dict[str, str] = field(default_factory=dict)
    corollaries: dict[str, str] = field(default_factory=dict)
    derived: set[str] = field(default_factory=set)
    libraries: dict[str, tuple[str, ...]] = field(default_factory=dict)
    own: dict[ModuleUnit, ModuleUnit] = field(default_factory=dict)
    on_own: dict[str, ModuleUnit] = field(default_factory=dict)
    labels: tuple[str, ...] = ()
    lists_actions_once: bool = False

    def take_name(self, preferred: str) -> str:
        return take_unused_name(preferred, self.taken)

    def list_with_libraries(self, names: Container[str]) -> AuxiliaryUnits:
        """Those of the named units that stand above the inductions."""
        return tuple(
            (unit, self.libraries.get(name, ())) for name, unit in self.above.items() if name in names
        )

    def is_auxiliary(self, name: str) -> bool:
        return name in self.assumptions or name in self.above

    def is_background(self, fact: str) -> bool:
        """Whether the fact is an assumption or a theorem that precedes the inductions."""
        is_inductive = any(fact in (i.initiation, i.consecution) for i in self.inductions.values())
        return fact.isidentifier() and fact not in self.below and not is_inductive

    def is_added(self, fact: str) -> bool:
        """Whether the fact is an assumption that the specification does not have."""
        return fact in self.assumptions and self.assumptions[fact].keyword == "ASSUME"

    def drop_repeated_assumptions(self) -> None:
        """Instead of an added assumption, cite the user's assumption or the lemma that says the same."""
        known = {}
        for name, formula in self.facts.items():
            if not self.is_added(name):
                known.update({canonical(part): name for part in (formula, *conjuncts(formula))})
        for name in filter(self.is_added, self.facts):
            if twin := known.get(canonical(self.facts[name])):
                self.cited_for[name] = twin

    def nest_facts(self, system: TransitionSystem) -> None:
        """Nest the quantifiers of the facts about constants.  An ASSUME stays, and gets a corollary."""
        for name, formula in self.facts.items():
            parts = [nest_quantifiers(part) for part in conjuncts(formula) if nest_quantifiers(part) != part]
            if not parts:
                continue
            if self.is_auxiliary(name) and not self.is_added(name):
                units = self.above if name in self.above else self.assumptions
                units[name] = replace(units[name], statement=print_formula(nest_quantifiers(formula), system))
                continue
            corollary = self.corollaries[name] = self.take_name(f"{name}Nested")
            text, comment = print_formula(conjunction(parts), system), Comment.NESTED.format(name)
            self.above[corollary] = ModuleUnit("LEMMA", corollary, text, by(name), comment)


def name_assumption(formula: Term) -> str:
    r"""``NType`` for ``N \in Nat``, and ``KeysFinite`` for ``IsFiniteSet(Keys)``."""
    constants = take_first_words((to_camel_case(s.name) for s in list_constants(formula, {})), 2)
    operator = formula.op.name if isinstance(formula, Apply) and constants else ""
    return "".join(constants) + _KINDS.get(operator, "Assumption")


def write_added_assumption(name: str, text: str, origin: str) -> ModuleUnit:
    """``origin`` is ``--assume`` or the name of a TLC configuration."""
    comment = Comment.ASKED if origin == "--assume" else Comment.ADDED.format(origin)
    return ModuleUnit("ASSUME", name, text, comment=comment)


def write_unnamed_assumption(name: str, formula: Term, text: str, module: ModuleInfo) -> ModuleUnit:
    """A lemma that cites an ASSUME by its formula.  Unlike a copy, it fails if the ASSUME is weakened."""
    text = assumption_text(formula, module.assumes, module.scope) or text
    comment = Comment.UNNAMED.format(
        next((a.module for a in module.assumes if a.statement == formula), module.name)
    )
    return ModuleUnit("LEMMA", name, text, ByProof((text,)), comment)


def nest_quantifiers(formula: Term) -> Term:
    r"""Split the leading universal quantifiers if a term joins several of their variables.

    Before: ``\A Q, R \in Quorum : Q \cap R # {}``
    After:  ``\A Q \in Quorum : \A R \in Quorum : Q \cap R # {}``

    tlapm leaves the triggers to Z3, which prefers a term with all variables of a quantifier. So it uses the
    first formula only if the term ``Q \cap R`` occurs elsewhere, but the second for any two quorums.
    """
    if is_builtin(formula, "/\\"):
        return map_children(formula, nest_quantifiers)
    if not is_universal(formula):
        return formula
    bounds, body = open_bind(formula)
    own, groups = {bound.symbol for bound in bounds}, [bounds]
    terms = (t for t in subterms(body) if isinstance(t, Apply) and not is_builtin_of(t, _NO_TRIGGERS))
    if joining := [term for term in terms if len(term.free & own) > 1]:
        # A tuple is a good trigger.  Without it, the solver would build all tuples of the known values.
        together = next((term.free for term in joining if is_builtin(term, "<<>>")), frozenset())
        groups = [tuple(b for b in bounds if b.symbol in together)]
        groups += ((b,) for b in bounds if b.symbol not in together)
    body = nest_quantifiers(body)
    for group in filter(None, reversed(groups)):
        body = forall(group, body)
    return body


def write_instance(name: str, module: str) -> ModuleUnit:
    return ModuleUnit("", name, f"INSTANCE {module}", instance_of=module)
