"""Register code actions, and the edits that need a search."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from typing import TYPE_CHECKING, Any

from lsprotocol import types

from tlaverify.check.session.prove import Cancellation, Prover
from tlaverify.frontends.lsp.actions import (
    DECOMPOSE,
    DROP_UNUSED,
    FIND,
    INDUCTIVE,
    INVARIANT,
    REPAIR,
    SPLIT,
    Offer,
    offers,
    open_step,
    theorem_at,
)
from tlaverify.frontends.lsp.apply import apply_change
from tlaverify.frontends.lsp.arguments import line_of, path_of, uri_of
from tlaverify.frontends.lsp.induction import induction_table
from tlaverify.frontends.lsp.invariants import found_invariant, question_at
from tlaverify.frontends.lsp.merge import merge_changes
from tlaverify.frontends.lsp.proposals import (
    NothingFound,
    Search,
    found_proof,
    propose_decomposition,
    shorter_proofs,
)
from tlaverify.frontends.lsp.repair import propose_repair
from tlaverify.frontends.lsp.state import ModuleState
from tlaverify.frontends.lsp.text import text_of
from tlaverify.language.semantics.program import TheoremUnit

if TYPE_CHECKING:
    from tlaverify.frontends.lsp.lsp import Server
    from tlaverify.obligations.generate import ProofContext


_Work = Callable[[Search], str]
_Choose = Callable[[ModuleState, "ProofContext", int], _Work | None]
"""Gives the work for a line of a theorem; None if the command does not apply there."""


def register_edits(server: Server) -> None:
    checker, setup = server.checker, server.checker.setup

    @server.feature(types.TEXT_DOCUMENT_CODE_ACTION)
    async def actions(ls: Server, params: types.CodeActionParams) -> list[Offer]:
        uri = params.text_document.uri
        state = await ls.newest(uri)
        return [] if state is None else [*offers(ls, state, uri, params.range)]

    def offer(command: str, title: str, choose: _Choose) -> None:
        @server.command(command)
        async def run(ls: Any, document: Any, place: Any) -> None:
            await _edit_theorem(ls, uri_of(document), line_of(place), title, choose)

    def invariant(state: ModuleState, theorem: ProofContext, line: int) -> _Work | None:
        step = state.at(line)
        question = None if step is None else question_at(state, theorem, step)
        if question is None:
            return None
        return partial(found_invariant, question=question, on_lemmas=checker.found_lemmas)

    offer(FIND, "Proof found", _for_open_step(partial(found_proof, depth=4)))
    offer(SPLIT, "Proof found", _for_open_step(partial(found_proof, depth=1)))
    offer(DROP_UNUSED, "Citations dropped", lambda _, theorem, line: partial(shorter_proofs, theorem=theorem))
    offer(INVARIANT, "Invariant found", invariant)

    @server.command(REPAIR)
    async def repair(ls: Any, document: Any, place: Any) -> None:
        if (state := await ls.newest(uri := uri_of(document))) is not None:
            _begin(ls, uri, state, "Proofs repaired", partial(propose_repair, ledgers=setup.ledgers))

    @server.command(INDUCTIVE)
    async def inductive(ls: Any, document: Any, place: Any, invariants: Any, choices: Any) -> None:
        if (state := await ls.newest(uri := uri_of(document))) is not None:
            work = partial(induction_table, invariants=invariants, cache=setup.cache, choices=choices)
            _begin(ls, uri, state, "Invariant checked", work)

    @server.command(DECOMPOSE)
    async def decompose(ls: Any, document: Any, place: Any, title: str) -> None:
        choose = _for_open_step(partial(propose_decomposition, title=title))
        await _edit_theorem(ls, uri_of(document), line_of(place), title, choose)


def _for_open_step(work: Callable[[Search, ProofContext, str], str]) -> _Choose:
    def choose(state: ModuleState, theorem: ProofContext, line: int) -> _Work | None:
        step = open_step(state, theorem, line)
        return None if step is None else lambda search: work(search, theorem, step.outline.id)

    return choose


async def _edit_theorem(ls: Server, uri: str, line: int, title: str, choose: _Choose) -> None:
    """Compute a new text for the theorem at a line, and apply the changes."""
    state = await ls.newest(uri)
    theorem = None if state is None else theorem_at(state, line)
    if state is None or theorem is None or (work := choose(state, theorem, line)) is None:
        ls.say("this command does not apply here")
        return
    assert isinstance(theorem.unit, TheoremUnit)
    place = theorem.unit.node.span
    _begin(ls, uri, state, title, work, lines=range(place.line - 1, place.end_line))


def _begin(
    ls: Server, uri: str, state: ModuleState, title: str, work: _Work, lines: range = range(1)
) -> None:
    """Start the work.  Its edit is dropped if these lines (from 0) change in the meantime."""
    read, texts, roots = text_of(state.text), ls.checker.texts, ls.checker.roots

    def report(text: str) -> None:
        ls.later(lambda: ls.display.say(text))

    def task(prover: Prover, token: Cancellation) -> None:
        def unless_stopped(then: Callable[[], None]) -> None:
            ls.later(lambda: None if token.cancelled else then())

        try:
            new = work(Search(state, texts, roots, prover, token, report=report))
        except NothingFound as nothing:
            unless_stopped(partial(ls.say, str(nothing), nothing.shown, nothing.page, nothing.kind))
        else:
            change = partial(merge_changes, read, new, theorem=lines)
            unless_stopped(lambda: ls.begin(apply_change(ls, uri, title, change)))

    ls.checker.work(path_of(uri), task)
