"""Register code actions, and the edits that need a search."""

from collections.abc import Callable
from functools import partial
from operator import attrgetter
from typing import Any

from lsprotocol import types

from tlaverify.api.job import Job, ModuleText
from tlaverify.check.session.prove import Prover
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
)
from tlaverify.frontends.lsp.apply import apply_change
from tlaverify.frontends.lsp.induction import induction_table
from tlaverify.frontends.lsp.invariants import found_invariant, question_at
from tlaverify.frontends.lsp.lsp import Server
from tlaverify.frontends.lsp.merge import merge_changes
from tlaverify.frontends.lsp.proposals import (
    NothingFound,
    Search,
    found_proof,
    propose_decomposition,
    shorter_proofs,
)
from tlaverify.frontends.lsp.repair import propose_repair
from tlaverify.frontends.lsp.state import ModuleState, StepCursor, find_cursor
from tlaverify.frontends.lsp.text import path_of
from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.kernel.structs import replace
from tlaverify.solvers.schedule.cancel import Cancellation

_Work = Callable[[Search], str]
_StepWork = Callable[[Search, StepCursor], str]
_Applies = Callable[[StepCursor], object]
"""Whether a command applies to a step."""


def register_edits(ls: Server) -> None:
    setup = ls.checker.setup

    @ls.feature(types.TEXT_DOCUMENT_CODE_ACTION)
    async def actions(params: types.CodeActionParams) -> list[Offer]:
        uri = params.text_document.uri
        state = await ls.newest(uri)
        return [] if state is None else [*offers(ls, state, uri, params.range)]

    async def edit_step(uri: str, place: types.Range, title: str, work: _StepWork, applies: _Applies) -> None:
        """Compute a new text for the theorem at a place, and apply the changes."""
        state = await ls.newest(uri)
        if not state or not (cursor := find_cursor(state, place.start.line + 1)) or not applies(cursor):
            ls.say("this command does not apply here")
            return
        span = cursor.whole.outline.place
        _begin(ls, uri, state, title, lambda s: work(s, cursor), lines=range(span.line - 1, span.end_line))

    def offer(command: str, title: str, work: _StepWork, applies: _Applies) -> None:
        @ls.command(command)
        async def run(document: types.TextDocumentIdentifier, place: types.Range) -> None:
            await edit_step(document.uri, place, title, work, applies)

    is_open = attrgetter("is_open")
    offer(FIND, "Proof found", partial(found_proof, depth=4), is_open)
    offer(SPLIT, "Proof found", partial(found_proof, depth=1), is_open)
    offer(DROP_UNUSED, "Citations dropped", shorter_proofs, lambda _: True)
    offer(
        INVARIANT, "Invariant found", partial(found_invariant, on_lemmas=ls.checker.found_lemmas), question_at
    )

    @ls.command(DECOMPOSE)
    async def decompose(document: types.TextDocumentIdentifier, place: types.Range, title: str) -> None:
        await edit_step(document.uri, place, title, partial(propose_decomposition, title=title), is_open)

    @ls.command(REPAIR)
    async def repair(document: types.TextDocumentIdentifier, place: Any) -> None:
        if state := await ls.newest(document.uri):
            _begin(ls, document.uri, state, "Proofs repaired", partial(propose_repair, ledgers=setup.ledgers))

    @ls.command(INDUCTIVE)
    async def inductive(document: types.TextDocumentIdentifier, place: Any, names: Any, choices: Any) -> None:
        if state := await ls.newest(document.uri):
            work = partial(induction_table, invariants=names, cache=setup.cache, choices=choices)
            _begin(ls, document.uri, state, "Invariant checked", work)


def _begin(
    ls: Server, uri: str, state: ModuleState, title: str, work: _Work, lines: range = range(1)
) -> None:
    """Start the work.  Its edit is dropped if these lines (from 0) change in the meantime."""
    others = [ModuleText(path, text) for path, text in ls.checker.texts.items() if path != state.path]

    def report(text: str) -> None:
        ls.later(lambda: ls.display.say(text))

    def task(prover: Prover, token: Cancellation) -> None:
        def unless_stopped(then: Callable[[], None]) -> None:
            ls.later(lambda: None if token.cancelled else then())

        job = Job(replace(prover.options, parts=False), ls.checker.roots, others, report, token)
        try:
            new = work(Search(state, prover, job))
        except NothingFound as nothing:
            unless_stopped(partial(ls.say, str(nothing), nothing.shown, nothing.page, nothing.kind))
        except DiagnosticError as error:
            unless_stopped(partial(ls.say, str(error)))
        else:
            change = partial(merge_changes, state.lines, new, theorem=lines)
            unless_stopped(lambda: ls.begin(apply_change(ls, uri, title, change)))

    ls.checker.work(path_of(uri), task)
