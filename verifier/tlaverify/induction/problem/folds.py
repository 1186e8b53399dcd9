"""Find the calls of folds in a specification.  ``encodings/folds.py`` reads their definitions.

Nothing here is trusted: ``graph/facts`` states what follows as theorems with proofs.
"""

from collections.abc import Iterable
from functools import lru_cache, partial
from typing import Final

from msgspec import Struct

from tlaverify.encodings.folds import ELEMENT, VALUE, Collection, find_summand, read_fold
from tlaverify.induction.problem.sites import Site, find_sites
from tlaverify.kernel.binders import instantiate, open_bind, placeholder
from tlaverify.kernel.mentions import symbols_in
from tlaverify.kernel.rewrite import beta, children, expand_call, map_children, substitute, subterms
from tlaverify.kernel.sequent import Definitions
from tlaverify.kernel.term import Apply, Bind, Lambda, Num, Term, builtin, is_builtin, is_builtin_of, ref
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.models.systems.unfold import unfold_head
from tlaverify.obligations.recursion.facts import is_recursive_function

FOLD_LEFT: Final = "SequencesExt", "FoldLeft"


class FoldCall(Struct, frozen=True):
    """A call of an operator that folds one of its arguments.

    position     the index of that argument.
    accumulator  the index of the argument that holds the value so far, if any.  ``base`` is then VALUE.
    from_last    whether the recursion removes the last element of a sequence.
    """

    call: Apply
    position: int
    over: Collection
    base: Term
    step: Term
    accumulator: int | None = None
    from_last: bool = False

    @property
    def range(self) -> Term:
        """The set, number or sequence that is folded."""
        return self.call.args[self.position]

    def apply_to(self, collection: Term, start: Term | None = None) -> Apply:
        """The same fold of another collection.  ``start`` replaces the accumulator, if there is one."""
        call = _replace_argument(self.call, self.position, collection)
        if start is None or self.accumulator is None:
            return call
        return _replace_argument(call, self.accumulator, start)

    def take_step(self, element: Term, value: Term) -> Term:
        return substitute(self.step, {ELEMENT: element, VALUE: value})

    @property
    def summand(self) -> Term | None:
        """What each ELEMENT adds, if the fold is a sum."""
        only_adds = self.base == Num(0) or self.accumulator is not None
        return find_summand(self.step) if only_adds else None


def find_folds(texts: Iterable[Term], system: TransitionSystem) -> list[tuple[Site, FoldCall]]:
    """The folds of parts of the state that the texts mention, directly or through definitions."""
    return _find_folds(tuple(text for text in texts if _is_recursive(text, system)), system)


@lru_cache(64)  # each trial proof asks for the same actions and conjuncts
def _find_folds(texts: tuple[Term, ...], system: TransitionSystem) -> list[tuple[Site, FoldCall]]:
    read = partial(_read_call, system=system)
    return [(site, fold) for site in find_sites(texts, system.definitions, read) if (fold := read(site.term))]


@lru_cache(512)
def _is_recursive(text: Term, system: TransitionSystem) -> bool:
    used = [system.definitions[s] for s in symbols_in(text, system.definitions) if s in system.definitions]
    own = [d for d in used if d.symbol.scope not in ("Sequences", "FiniteSets")]
    return any(d.recursive or any(map(is_recursive_function, subterms(d.body))) for d in own)


def _read_call(call: Term, system: TransitionSystem) -> FoldCall | None:
    """The term as a fold, if it is the call of one."""
    definitions = system.definitions
    if not (isinstance(call, Apply) and call.args and call.op in definitions and _is_recursive(call, system)):
        return None
    if (call.op.scope, call.op.name) == FOLD_LEFT and isinstance(operator := call.args[0], Lambda):
        step = beta(operator, (ref(VALUE), ref(ELEMENT)))  # its definition folds the indices instead
        return FoldCall(call, 2, "sequence", call.args[1], step, from_last=True)
    places = {
        placeholder(f"argument${n}"): n for n, own in enumerate(call.args) if not isinstance(own, Lambda)
    }
    general = call
    for parameter, place in places.items():
        general = _replace_argument(general, place, ref(parameter))
    if definitions[call.op].recursive:
        body = expand_call(definitions[call.op], general.args)
    elif unrolled := unroll_function(general, unfold_head(general, definitions)):
        _, body = unrolled
    else:
        return None
    for collection, position in places.items():
        plain = _inline_helpers(body, ref(collection), definitions)
        inner = (term for term in subterms(plain) if isinstance(term, Apply) and term.op == call.op)
        fold = read_fold(plain, {term: {p: term.args[n] for p, n in places.items()} for term in inner})
        if fold is None or fold.collection != collection or call.op in symbols_in(fold.step, definitions):
            continue
        values, accumulator = {parameter: call.args[n] for parameter, n in places.items()}, None
        if fold.accumulator is not None:
            if fold.base != ref(fold.accumulator):  # the laws in ``Folding.tla`` assume that
                return None
            values[fold.accumulator], accumulator = ref(VALUE), places[fold.accumulator]
        base, step = (substitute(term, values) for term in (fold.base, fold.step))
        from_last = fold.removal.over == "sequence" and not fold.removal.is_first
        return FoldCall(
            call, position, fold.removal.over, base, step, accumulator=accumulator, from_last=from_last
        )
    return None


def unroll_function(call: Apply, body: Term) -> tuple[int, Term] | None:
    r"""Read the body ``LET F[k \in S] == e IN F[x]`` of a call as if the operator called itself.

    Returns the place of x among the arguments, and e for x.
    """
    if not is_builtin(body, "APPLY") or body.args[1] not in call.args:
        return None
    choice, argument = body.args
    if not isinstance(choice, Bind) or not is_recursive_function(choice):
        return None
    itself, function = children(open_bind(choice)[1])
    if not isinstance(function, Bind) or len(function.bounds) > 1:
        return None
    place = call.args.index(argument)

    def call_operator(term: Term) -> Term:
        if is_builtin(term, "APPLY") and term.args[0] == itself:
            return _replace_argument(call, place, term.args[1])
        return map_children(term, call_operator)

    unrolled = call_operator(instantiate(function, [argument]))
    return (place, unrolled) if unrolled.free.isdisjoint(itself.free) else None


def _inline_helpers(term: Term, collection: Term, definitions: Definitions) -> Term:
    """Expand LETs, ``Front(q)``, and ``Empty`` in ``q = Empty``.  The facts keep all other names."""
    term = unfold_head(term, {})
    if isinstance(term, Apply) and collection in term.args:
        term = unfold_head(term, definitions)
    parts = {collection, builtin("Len", collection)}
    if is_builtin_of(term, ("=", "\\")) and not parts.isdisjoint(term.args):
        term = map_children(term, partial(unfold_head, definitions=definitions))
    return map_children(term, partial(_inline_helpers, collection=collection, definitions=definitions))


def _replace_argument(call: Apply, position: int, argument: Term) -> Apply:
    return Apply(call.op, (*call.args[:position], argument, *call.args[position + 1 :]))
