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
from tlaverify.frontends.lsp.invariants import Surroundings, found_invariant, question_at
from tlaverify.frontends.lsp.merge import merge_changes
from tlaverify.frontends.lsp.proposals import (
    EditProposal,
    NothingFound,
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


def register_edits(server: Server) -> None:
    setup = server.checker.setup

    @server.feature(types.TEXT_DOCUMENT_CODE_ACTION)
    async def actions(ls: Server, params: types.CodeActionParams) -> list[Offer]:
        uri = params.text_document.uri
        state = await ls.newest(uri)
        return [] if state is None else [*offers(ls, state, uri, params.range)]

    def offer(command: str, propose: _Propose) -> None:
        @server.command(command)
        async def run(ls: Any, document: Any, place: Any) -> None:
            await _propose(ls, uri_of(document), line_of(place), propose)

    def around() -> Surroundings:
        return Surroundings(server.checker.texts, server.checker.roots, server.checker.found_lemmas)

    def invariant(state: ModuleState, theorem: ProofContext, line: int) -> EditProposal | None:
        step = state.at(line)
        question = None if step is None else question_at(state, theorem, step)
        return None if question is None else found_invariant(state, question, around())

    offer(FIND, lambda state, theorem, line: _for_step(state, theorem, line, 4))
    offer(SPLIT, lambda state, theorem, line: _for_step(state, theorem, line, 1))
    offer(DROP_UNUSED, lambda state, theorem, _: shorter_proofs(state, theorem))
    offer(INVARIANT, invariant)

    @server.command(REPAIR)
    async def repair(ls: Any, document: Any, place: Any) -> None:
        if (state := await ls.newest(uri := uri_of(document))) is not None:
            _begin(ls, uri, state, propose_repair(state, around(), setup.ledgers), range(1))

    @server.command(INDUCTIVE)
    async def inductive(ls: Any, document: Any, place: Any, invariants: Any, choices: Any) -> None:
        if (state := await ls.newest(uri := uri_of(document))) is not None:
            _begin(
                ls, uri, state, induction_table(state, invariants, around(), setup.cache, choices), range(1)
            )

    @server.command(DECOMPOSE)
    async def decompose(ls: Any, document: Any, place: Any, title: str) -> None:
        def propose(state: ModuleState, theorem: ProofContext, line: int) -> EditProposal | None:
            step = open_step(state, theorem, line)
            return None if step is None else propose_decomposition(state, theorem, step.outline.id, title)

        await _propose(ls, uri_of(document), line_of(place), propose)


_Propose = Callable[[ModuleState, "ProofContext", int], EditProposal | None]


def _for_step(state: ModuleState, theorem: ProofContext, line: int, depth: int) -> EditProposal | None:
    step = open_step(state, theorem, line)
    return None if step is None else found_proof(state, theorem, step.outline.id, depth)


async def _propose(ls: Server, uri: str, line: int, propose: _Propose) -> None:
    """Compute a new text for the theorem at a line, and apply the changes."""
    state = await ls.newest(uri)
    theorem = None if state is None else theorem_at(state, line)
    proposal = None if state is None or theorem is None else propose(state, theorem, line)
    if state is None or theorem is None or proposal is None:
        ls.say("this command does not apply here")
        return
    assert isinstance(theorem.unit, TheoremUnit)
    place = theorem.unit.node.span
    _begin(ls, uri, state, proposal, range(place.line - 1, place.end_line))


def _begin(ls: Server, uri: str, state: ModuleState, proposal: EditProposal, lines: range) -> None:
    """Start the proposal's work.  Its edit is dropped if these lines (from 0) change in the meantime."""
    read = text_of(state.text)

    def work(prover: Prover, token: Cancellation) -> None:
        def unless_stopped(then: Callable[[], None]) -> None:
            ls.later(lambda: None if token.cancelled else then())

        try:
            new = proposal.work(prover, token, lambda text: ls.later(lambda: ls.display.say(text)))
        except NothingFound as nothing:
            said, shown, page, kind = str(nothing), nothing.shown, nothing.page, nothing.kind
            unless_stopped(lambda: ls.say(said, shown, page, kind))
        else:
            change = partial(merge_changes, read, new, theorem=lines)
            unless_stopped(lambda: ls.begin(apply_change(ls, uri, proposal.title, change)))

    ls.checker.work(path_of(uri), work)
