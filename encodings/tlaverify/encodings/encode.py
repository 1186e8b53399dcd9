"""Encode an obligation as SMT-LIB queries."""

from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from itertools import chain, count, islice
from typing import Final

from msgspec import Struct

from tlaverify.encodings import smt
from tlaverify.encodings.applications import Pairs, has_lemmas
from tlaverify.encodings.confine import FormOptions
from tlaverify.encodings.encoder import Encoder, Unencodable
from tlaverify.encodings.instantiation import GroundInstance, GroundProblem
from tlaverify.encodings.numeric import numeric_script
from tlaverify.encodings.script import list_problems
from tlaverify.encodings.sequent import OpenSequent, Splitting, split
from tlaverify.encodings.shared_prefix import SharedPrefix, Writer, write_script
from tlaverify.encodings.sorts import write_sorted
from tlaverify.encodings.statement import MAX_TEXT, SmtAssertion, TooLong, assertion_of, require_short
from tlaverify.encodings.stating import EVERYTHING, Digests, Hint, Stating, apply_hint, digest, digests_of
from tlaverify.encodings.uninterpreted import without_values
from tlaverify.kernel.exact import exact_queries
from tlaverify.kernel.garbage import uncollected
from tlaverify.kernel.lint import check_first_order
from tlaverify.kernel.sequent import Definitions, Obligation
from tlaverify.kernel.structs import replace
from tlaverify.kernel.verdict import NotApplicable, Query, text_digest
from tlaverify.kernel.work import OutOfWork, at_most
from tlaverify.obligations.congruence import with_congruences
from tlaverify.obligations.prepare import MAX_STEPS, Prepared, prepare
from tlaverify.obligations.temporal.fairness import reduce_fairness
from tlaverify.obligations.temporal.leaf import decide_temporal

__all__ = ["STRATEGIES", "VERSION", "NotApplicable", "encode", "encode_named", "form_digest", "hypotheses_of"]

VERSION: Final = "51"
"""The version of the encodings. It must change whenever the text of some query may change."""


type InstanceSearch = Callable[[GroundProblem], Sequence[GroundInstance]]


def _write_numeric(_: Encoder, assertions: Sequence[SmtAssertion], names: Sequence[str]) -> list[str]:
    return [numeric_script(assertions, names)]


def _write_sorted(enc: Encoder, assertions: Sequence[SmtAssertion], _: Sequence[str]) -> Iterator[str]:
    return map(write_sorted, list_problems(enc, assertions))


class _Strategy(Struct, frozen=True):
    options: FormOptions
    splitting: Splitting = Splitting()
    uninterpreted: bool = False
    write: Writer = write_script
    reduced: bool = False
    lemmas: bool = True


_DEF: Final = FormOptions(typed=True, relations=True)
_INLINE: Final = FormOptions(typed=True, relations=False)
_DERIVED: Final = FormOptions(typed=True, relations=False, derived=True)
_UNTYPED: Final = FormOptions(typed=False)
_BY_CONJUNCT: Final = Splitting(by_conjunct=True)
_CLOSED: Final = Splitting(sliced=True, closed=True)

_STRATEGIES: Final[dict[str, _Strategy]] = {
    "typed-def": _Strategy(_DEF, Splitting(sliced=True)),
    "typed-inst": _Strategy(_DEF, Splitting(instances=True)),
    "typed-sizes": _Strategy(_DEF, Splitting(instances=True, sizes=True)),
    "typed-cases": _Strategy(_DEF, Splitting(by_case=True, instances=True)),
    "typed-inl": _Strategy(_INLINE, Splitting(laws=False)),
    "typed-split": _Strategy(_DEF, _BY_CONJUNCT),
    "untyped": _Strategy(_UNTYPED, Splitting(laws=False)),
    "untyped-split": _Strategy(_UNTYPED, replace(_BY_CONJUNCT, laws=False)),
    "uninterpreted": _Strategy(_UNTYPED, Splitting(instances=True, laws=False), uninterpreted=True),
    "numeric": _Strategy(_DEF, write=_write_numeric),
    "typed-reduced": _Strategy(_DEF, reduced=True),
    "typed-bare": _Strategy(_DEF, Splitting(instances=True, sizes=True), lemmas=False),
    "typed-twins": _Strategy(FormOptions(marks=True, twins=True), _CLOSED),
    "typed-marks": _Strategy(FormOptions(marks=True), _CLOSED),
    "untyped-marks": _Strategy(FormOptions(typed=False, marks=True), _CLOSED),
    "typed-applied": _Strategy(FormOptions(marks=True), Splitting(sliced=True, applied=Pairs.TWINS)),
    "typed-paired": _Strategy(
        FormOptions(marks=True), Splitting(by_conjunct=True, sliced=True, applied=Pairs.CLOSED)
    ),
    "sorted": _Strategy(_DERIVED, Splitting(closed=True, types_first=True), write=_write_sorted),
    "typed-built": _Strategy(_DERIVED, Splitting(by_conjunct=True, built=True, types_first=True)),
}

STRATEGIES: Final[tuple[str, ...]] = tuple(_STRATEGIES)
"""The names of the exact encodings."""
INSTANTIATED: Final = "instantiated"
"""The name of one more, which needs a search: see ``encode_instantiated``."""


def encode(
    obligation: Obligation,
    strategy: str,
    hint: Hint | None = None,
    on_query: Callable[[Query], None] = lambda _: None,
) -> tuple[Query, ...]:
    """The queries of ``obligation`` under a strategy; the obligation is valid if all are unsatisfiable.

    hint      which hypotheses of the obligation the queries state; by default, all.
    on_query  gets a copy of each query as soon as it is written.  It is not exact, so it proves nothing.
              The callback may raise an exception to save the work on the others.  It must not encode.

    Raises NotApplicable if the strategy cannot encode the obligation, or if the hint names a hypothesis that
    it does not have, or if ``strategy`` is not one of STRATEGIES.  A user's portfolio may name a former one.
    """
    if strategy not in _STRATEGIES:
        raise NotApplicable(f"there is no encoding {strategy}")
    name, parts = f"{strategy}/{VERSION}", count()
    if not _STRATEGIES[strategy].lemmas and any(h.is_lemma for h in obligation.hypotheses):
        bare = replace(obligation, hypotheses=tuple(h for h in obligation.hypotheses if not h.is_lemma))
        return exact_queries(obligation, [query.text for query in encode(bare, "typed-sizes")], name)
    if _STRATEGIES[strategy].reduced and (reduced := _reduced_texts(obligation)):
        return exact_queries(obligation, reduced, name)
    texts = _texts(
        obligation,
        strategy,
        lambda goals: apply_hint(hint, [g.hypotheses for g in goals]),
        lambda text: on_query(Query(obligation, text, name, next(parts), parts=0)),
    )
    return exact_queries(obligation, [*chain(*texts)], name)


def encode_instantiated(obligation: Obligation, search: InstanceSearch) -> tuple[Query, ...]:
    """The queries of ``typed-built``, with the instances that ``search`` chooses in place of quantifiers.

    Raises as ``encode`` does, and what the search raises.  The search must not encode.
    """

    def write(enc: Encoder, assertions: Sequence[SmtAssertion], _: Sequence[str]) -> Iterator[str]:
        problems = map(GroundProblem, list_problems(enc, assertions))
        return (problem.write(search(problem)) for problem in problems)

    groups = _texts(obligation, "typed-built", lambda goals: [EVERYTHING] * len(goals), write=write)
    return exact_queries(obligation, [*chain(*groups)], f"{INSTANTIATED}/{VERSION}")


def _reduced_texts(obligation: Obligation) -> list[str]:
    """The queries of other obligations that together imply this one; empty if no reduction applies."""
    with _encoding():
        with at_most(MAX_STEPS, "write out the actions of the instance"):
            main, *conditions = reduce_fairness(with_congruences(obligation))
        if main is obligation:
            return []
        certificates = decide_temporal(main) if conditions else None
    queries = certificates if isinstance(certificates, tuple) else encode(main, "typed-def")
    return [query.text for query in (*queries, *(q for c in conditions for q in encode(c, "typed-def")))]


def encode_named(obligation: Obligation, strategy: str) -> tuple[tuple[Query, ...], ...]:
    """For each sequent of ``obligation``, queries whose unsat cores tell which hypotheses a proof needs.

    ``stating.used`` converts a core to the sequent's part of a hint.  The obligation is valid if all queries
    of all sequents are unsatisfiable.  Raises as ``encode`` does.
    """
    groups = _texts(obligation, strategy, lambda goals: [Stating(named=True)] * len(goals))
    queries = iter(exact_queries(obligation, [*chain(*groups)], f"{strategy}/{VERSION}"))
    return tuple(tuple(islice(queries, len(group))) for group in groups)


def hypotheses_of(obligation: Obligation, strategy: str) -> tuple[Digests, ...]:
    """The hypotheses of each sequent of ``obligation`` under a strategy.  Raises as ``encode`` does."""
    with _encoding():
        return tuple(digests_of(g.hypotheses) for g in _work_for(obligation).sequents(strategy))


def form_digest(obligation: Obligation) -> str:
    """A digest of the obligation, with the visible definitions expanded; "" if it has no first-order form.

    Obligations with the same form often have the same queries.  The digest is much cheaper than the queries.
    """
    given = _work_for(obligation).prepared
    if isinstance(given, OutOfWork):
        return ""
    marks = " ".join(map(digest, (*given.hypotheses, given.goal)))
    return text_digest(marks)


def _texts(
    obligation: Obligation,
    strategy: str,
    stating: Callable[[Sequence[OpenSequent]], list[Stating]],
    on_text: Callable[[str], None] = lambda _: None,
    write: Writer | None = None,
) -> list[list[str]]:
    """The query texts for each sequent of ``obligation``; ``stating`` gets the sequents."""
    options, write = _STRATEGIES[strategy].options, write or _STRATEGIES[strategy].write
    with _encoding():
        work = _work_for(obligation)
        goals = work.sequents(strategy)
        out: list[list[str]] = []
        for goal, stated in zip(goals, stating(goals), strict=True):
            key = options, goal, stated, write
            out.append(own := [])
            texts = work.scripts.get(key) or _scripts(goal, obligation.definitions, options, stated, write)
            for text in texts:
                own.append(text)
                require_short(chain(*out))
                on_text(text)
            work.scripts[key] = own  # only now is the list complete
        return out


@contextmanager
def _encoding() -> Iterator[None]:
    """Inside the ``with``, turn Unsupported, OutOfWork and TooLong into NotApplicable."""
    with uncollected():
        try:
            yield
        except Unencodable as e:
            raise NotApplicable(str(e)) from e
        except (OutOfWork, TooLong) as e:
            raise NotApplicable(str(e), MAX_TEXT) from e


class _Work:
    """Intermediate results that the encodings of one obligation share.

    prepared  its first-order form, or the error.
    scripts   by options, sequent, which of its hypotheses are stated, and the writer.
    """

    def __init__(self, obligation: Obligation) -> None:
        self.obligation: Final = obligation
        self.scripts: Final[dict[tuple[FormOptions, OpenSequent, Stating, Writer], list[str]]] = {}
        self._sequents: Final[dict[str, list[OpenSequent]]] = {}
        self._splits: Final[dict[tuple[Splitting, bool], list[OpenSequent]]] = {}
        try:
            self.prepared: Prepared | OutOfWork = prepare(obligation)
        except OutOfWork as problem:
            self.prepared = problem

    def sequents(self, strategy: str) -> list[OpenSequent]:
        """The sequents to prove under a strategy.  Raises Unencodable or OutOfWork."""
        if strategy not in self._sequents:
            s = _STRATEGIES[strategy]
            unfolds = s.options.typed and s.options.relations and not s.splitting.by_conjunct
            goals = self._split(s.splitting, unfolds=unfolds)
            self._sequents[strategy] = [without_values(g) for g in goals] if s.uninterpreted else goals
            check_first_order(t for g in self._sequents[strategy] for t in (*g.hypotheses, g.goal))
        return self._sequents[strategy]

    def _split(self, how: Splitting, *, unfolds: bool) -> list[OpenSequent]:
        """Call ``split``, unless another strategy has done it in the same way.  Raises OutOfWork."""
        given = self.prepared
        if isinstance(given, OutOfWork):
            raise given
        if how.applied and not has_lemmas(given.hypotheses):
            raise Unencodable("it cites no lemma about an operator")
        key = how, unfolds and bool(given.recursive)
        if key not in self._splits:
            with at_most(MAX_STEPS, "match the facts with the goal; cite fewer facts"):
                self._splits[key] = split(
                    given.hypotheses,
                    given.goal,
                    how,
                    given.recursive,
                    unfolds=unfolds,
                    notation=given.notation,
                )
        return self._splits[key]


_MAX_EXPRESSIONS: Final = 40_000
"""The largest number of SMT expressions kept between obligations, about 20 MB."""

_latest: list[_Work] = []
"""The work for the last obligation, if any: the strategies for an obligation run one after the other."""

_prefixes: Final[dict[FormOptions, SharedPrefix]] = {}
"""One encoder for each set of options: successive sequents often begin with the same hypotheses."""


def _work_for(obligation: Obligation) -> _Work:
    if not _latest or _latest[0].obligation is not obligation:
        if smt.table_size() > _MAX_EXPRESSIONS:
            while _prefixes:
                _prefixes.popitem()[1].clear()
            assertion_of.cache_clear()
            smt.forget()
        _latest[:] = [_Work(obligation)]
    return _latest[0]


def _scripts(
    goal: OpenSequent,
    definitions: Definitions,
    options: FormOptions,
    stating: Stating,
    write: Writer = write_script,
) -> Iterator[str]:
    if options not in _prefixes:
        _prefixes[options] = SharedPrefix(options)
    for made in _prefixes[options].scripts(goal, definitions, stating, write):
        if isinstance(made, OpenSequent):
            # The forms alone made it valid: let the solver prove it without derived types, or without forms.
            plain = _INLINE if options.derived else replace(_UNTYPED, marks=options.marks)
            yield from _scripts(made, definitions, plain, stating)
        else:
            yield made
