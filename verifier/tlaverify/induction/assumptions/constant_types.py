r"""Read the type of a constant from its value in a TLC model, however nested that value is.

    Route = ("pay" :> [backend |-> "b1", attempts |-> 1])    [Path -> [attempts : Nat, backend : Backend]]

The type becomes an assumption, so it must keep no accident of the model: no length, and no list of names.
"""

from collections.abc import Iterable, Mapping

from tlaverify.induction.assumptions.types_from_states import ConstantSets, infer_type
from tlaverify.kernel.mentions import reached_subterms, symbols_in
from tlaverify.kernel.rewrite import children, map_children, subterms
from tlaverify.kernel.shapes import is_function
from tlaverify.kernel.term import Num, Str, Symbol, Term, builtin, conjunction, is_builtin, is_builtin_of, ref
from tlaverify.models.evaluate.values import Value
from tlaverify.models.states.constants.modelled import SystemWithExamples
from tlaverify.models.states.instance import Instance
from tlaverify.models.states.problems import NotExplored
from tlaverify.models.systems.unfold import unfold_head


def read_constant_type(
    system: SystemWithExamples, constant: Symbol, examples: Mapping[Symbol, Value]
) -> Term | None:
    """A set that contains the constant's value; None if its parts have no names.

    examples  the values of the constants that the specification uses.
    """
    value = examples[constant]
    if isinstance(value, frozenset) and all(isinstance(element, int) for element in value):
        is_natural = all(isinstance(element, int) and element >= 0 for element in value)
        return builtin("SUBSET", builtin("Nat" if is_natural else "Int"))
    try:
        sets = ConstantSets(system, [Instance(system, {**system.examples, **system.atoms})], whole=False)
    except NotExplored:
        return None
    written = {*reached_subterms([conjunction([system.init, system.next])], system.own), *map(ref, examples)}
    has_lengths = any(
        is_builtin_of(t, ("Len", "Tail")) for d in system.own.values() for t in subterms(d.body)
    )
    is_sequence = builtin("DOMAIN", ref(constant)) in written or (
        has_lengths and _is_passed_on(constant, system)
    )

    def is_usable(name: Term) -> bool:
        if is_sequence and is_builtin(unfold_head(name, system.definitions), ".."):
            return False  # its length equals another constant only by chance
        return name in written and constant not in symbols_in(name, system.definitions)

    sets.keep_for_constant(is_usable)
    type_ = infer_type([(0, value)], sets)
    if type_ is None or any(t == builtin("{}") or is_builtin(t, "UNION") for t in subterms(type_)):
        return None  # the model has no example of some part, or no name for a domain
    domains = list_domains([*written, *subterms(type_)])
    type_ = _drop_bounds(_drop_accidents(type_, written, in_set=False), system, domains)
    has_tuples = any(is_builtin(part, "\\X") for part in subterms(type_))
    return None if has_tuples and (has_lengths or is_sequence) else type_  # a tuple has a fixed length


def list_domains(written: Iterable[Term]) -> set[Term | None]:
    """The sets whose elements are the arguments of functions.  Such numbers are names."""
    terms = list(written)
    domains = {t.bounds[0].domain for t in terms if is_function(t)}
    return domains | {t.args[0] for t in terms if is_builtin(t, "[->]")}


def _drop_bounds(type_: Term, system: SystemWithExamples, domains: set[Term | None]) -> Term:
    """Widen ``0..Limit``, which would assume an order between constants (ADR 067)."""
    if type_ in domains:
        return type_
    if is_builtin(interval := unfold_head(type_, system.definitions), ".."):
        return builtin("Nat" if isinstance(interval.args[0], Num) else "Int")
    return map_children(type_, lambda part: _drop_bounds(part, system, domains))


def _is_passed_on(constant: Symbol, system: SystemWithExamples) -> bool:
    """Whether the module uses the constant as a whole, and not only in ``constant[x]``."""
    terms = (term for definition in system.own.values() for term in subterms(definition.body))
    return any(ref(constant) in children(term) and not is_builtin(term, "APPLY") for term in terms)


def _drop_accidents(type_: Term, written: set[Term], in_set: bool) -> Term:
    """Allow any length and any string, apart from tuples in a set and the labels of the specification."""
    if type_ in written:
        return type_
    if is_builtin(type_, "{}") and any(isinstance(e, Str) and e not in written for e in type_.args):
        return builtin("STRING")
    if is_builtin(type_, "\\X") and len(set(type_.args)) == 1 and not in_set:
        type_ = builtin("Seq", type_.args[0])
    has_elements = is_builtin_of(type_, ("SUBSET", "Seq"))
    return map_children(type_, lambda part: _drop_accidents(part, written, has_elements))
