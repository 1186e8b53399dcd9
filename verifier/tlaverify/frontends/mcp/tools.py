"""The tools of the MCP server.  The docstrings and fields of their classes are what an assistant reads."""

import inspect
import json
import math
from collections.abc import AsyncIterator, Awaitable, Callable, Sequence
from contextlib import asynccontextmanager
from functools import partial
from itertools import count
from typing import Annotated, Any, Final, Literal

import anyio
from mcp.server import MCPServer
from mcp.server.mcpserver import Context
from mcp.server.mcpserver.tools import Tool
from mcp.server.mcpserver.utilities.func_metadata import ArgModelBase, FuncMetadata
from mcp.types import CallToolResult, TextContent, ToolAnnotations
from pydantic import Field, create_model

from tlaverify.check.session.exits import Exit
from tlaverify.check.session.internal import version
from tlaverify.frontends.mcp.answers import MAX_SECONDS, for_assistant, name_tool
from tlaverify.frontends.mcp.process import CallProcesses
from tlaverify.frontends.mcp.request import ServedFolder, ToolCall
from tlaverify.report.document import unanswered_document
from tlaverify.report.schemas import read_schema

_INSTRUCTIONS: Final = """\
These tools check TLA+ proofs and invariants with SMT solvers. They change no file: apply the proofs and diffs
yourself. In each result, only exit = 0 is a success; next says what to do, and not_checked lists what has no
answer. Never make a check pass with a new ASSUME, AXIOM or OMITTED, or with a weaker statement."""

_SECONDS: Final = 50.0
"""The default time limit.  Many clients give up a call after one minute."""
_MAX_CALLS: Final = 2
"""The number of calls that run at the same time; each has its own workers."""
_ERRORS: Final = (Exit.USAGE, Exit.INTERNAL, Exit.UNREADABLE, Exit.NOTHING)
"""The exit codes of calls that count as errors.  A proof that fails is an ordinary result."""
_ENVELOPE: Final = {"type": "object", "required": ["schema", "exit", "diagnostics", "next", "not_checked"]}
"""What each tool declares.  The whole schemas would take 60 KB of an assistant's context."""

Selector = Annotated[str, Field(description="A theorem (Safety), a step (Safety!<1>2), or a pattern with *.")]
Limit = Annotated[
    float, Field(gt=0, le=MAX_SECONDS, description="Time limit in seconds; results may be partial.")
]
Assumed = Annotated[Sequence[str], Field(description="Formulas about the constants that may be assumed.")]
Named = Annotated[str, Field(description="The name of a definition; detected by default.")]
Initialiser = Annotated[str, Field(description="The name of a predicate that fixes the constants.")]
Configuration = Annotated[str | None, Field(description="A .cfg file; detected by default.")]


class _Arguments(ArgModelBase, extra="forbid"):  # by default, a misspelt argument would be dropped silently
    path: Annotated[str, Field(description="A .tla file; a relative path starts at the server's folder.")]


class _LastArguments(_Arguments):
    """Every tool has these after its own."""

    text: Annotated[str | None, Field(description="The module's text, in place of the file's.")] = None
    verbose: Annotated[bool, Field(description="Return the whole result, even above 8 KB.")] = False
    time_limit: Limit = _SECONDS


class _Check(_Arguments):
    """Check the proofs and TLC models of a module, or the selected proofs, and the theorems they cite.

    open_steps has each unproved step as a formula, with a counterexample if there is one.
    """

    selector: Selector = ""
    only: Annotated[Literal["proofs", "models"] | None, Field(description="By default, both.")] = None
    properties: Annotated[Sequence[str], Field(description="Names; by default, all in the .cfg.")] = ()
    init: Named = ""
    next: Named = ""
    cinit: Initialiser = ""
    symbolic_depth: Annotated[int | None, Field(ge=0, description="Search only so many steps.")] = None


class _Show(_Arguments):
    """Show what a step must prove: its usable facts, its expanded definitions, and its goal."""

    selector: Selector


class _Explain(_Arguments):
    """Explain why steps fail: a counterexample, missing citations, or a trace to a violation."""

    selector: Selector


class _TryProofs(_Arguments):
    """Check several candidate proofs of one theorem or step, each in place of the present proof.

    A candidate is OBVIOUS, BY ..., or steps of the next level that end with QED. To test a decomposition,
    leave its steps OMITTED. A step may use earlier steps even if these are unproved, so check the whole
    theorem at the end.
    """

    step: Annotated[str, Field(description="One theorem (Safety) or step (Safety!<1>2).")]
    proofs: Annotated[list[str], Field(min_length=1, description="Proofs, without the statement.")]


class _Prove(_Arguments):
    """Search for a proof of a theorem or step. If none is found, return a skeleton with open steps."""

    selector: Selector
    depth: Annotated[int, Field(ge=0, description="How deep steps may nest; 1 splits the goal.")] = 4


class _Inductive(_Arguments):
    """Check whether the conjunction of the invariants and the lemmas is inductive. No proof is needed.

    Each conjunct and action gets a proof or a counterexample to induction. Add a lemma that excludes the
    counterexample's first state, and call again. That state need not be reachable.
    With proof_file, the result has a proof, or a draft with a LEMMA for each open cell. Save it in that
    file. The next call uses the theorems that you have proved there, and keeps your text.
    """

    invariants: Annotated[Sequence[str], Field(description="Names; by default, those in the .cfg.")] = ()
    lemmas: Annotated[Sequence[str], Field(description="More conjuncts: F, or Name == F.")] = ()
    only: Annotated[Sequence[str], Field(description="Cells to try: ROW, ACTION or ROW/ACTION.")] = ()
    fail_fast: Annotated[bool, Field(description="Stop at the first counterexample.")] = False
    fixed_constants: Annotated[bool, Field(description="Only for the model's constants.")] = False
    proof_file: Annotated[str | None, Field(description="A .tla file whose new text to return.")] = None
    assume: Assumed = ()
    specification: Named = ""
    init: Named = ""
    next: Named = ""
    cinit: Initialiser = ""
    configuration: Configuration = None


class _Infer(_Arguments):
    """Model-check a specification, and search for inductive invariants that prove its properties.

    Each check gets a shortest violating trace, or a proof for constants of every size, or stays open.
    """

    properties: Annotated[Sequence[str], Field(description="Names; by default, all in the .cfg.")] = ()
    hints: Annotated[Sequence[str], Field(description="Predicates that lemmas may use.")] = ()
    assume: Assumed = ()
    specification: Named = ""
    types: Named = ""
    init: Named = ""
    next: Named = ""
    configuration: Configuration = None


class _Repair(_Arguments):
    """Repair a module's proofs after a change of the specification. Returns a diff, or a violation."""

    rename: Annotated[dict[str, str] | None, Field(description="Renamings, from old to new.")] = None
    assume: Assumed = ()


class _Audit(_Arguments):
    """List what each theorem rests on: assumptions, axioms, library facts and unproved theorems."""

    selector: Selector = ""


_ARGUMENTS: Final[dict[str, type[_Arguments]]] = {
    "check": _Check,
    "show": _Show,
    "explain": _Explain,
    "try-proofs": _TryProofs,
    "prove": _Prove,
    "inductive": _Inductive,
    "infer": _Infer,
    "repair": _Repair,
    "audit": _Audit,
}
"""The declaration of each tool, by the name of the schema of its result."""


def make_server(folders: Sequence[ServedFolder], jobs: int | None) -> MCPServer:
    """A server whose tools read below ``folders``, each call with ``jobs`` workers."""
    running = anyio.Semaphore(_MAX_CALLS)
    processes = CallProcesses()

    @asynccontextmanager
    async def end_processes(_: MCPServer) -> AsyncIterator[None]:
        try:
            yield
        finally:
            await processes.close()

    async def answer(
        schema: str, context: Context, time_limit: float, verbose: bool, **arguments: Any
    ) -> CallToolResult:
        numbers = count(1)

        async def report(line: str) -> None:
            if line:
                await context.report_progress(next(numbers), message=line)

        call = ToolCall(schema, arguments, tuple(folders), jobs)
        deadline = anyio.current_time() + time_limit
        document = unanswered_document(schema, Exit.INTERRUPTED, (), call.asked).as_object()
        with anyio.CancelScope(deadline=deadline) as waiting:
            async with running:
                waiting.deadline = math.inf
                document = await processes.run_call(call, deadline - anyio.current_time(), report)
        document = for_assistant(document, call, verbose, time_limit)
        content = TextContent(type="text", text=json.dumps(document, separators=(",", ":")))
        return CallToolResult(
            content=[content], structured_content=document, is_error=document["exit"] in _ERRORS
        )

    tools = [_declare_tool(schema, partial(answer, schema)) for schema in _ARGUMENTS]
    served = ", ".join(str(folder.path) for folder in folders)
    instructions = f"{' '.join(_INSTRUCTIONS.split())} The tools only read files under: {served}"
    server = MCPServer(
        "tlaverify",
        instructions=instructions,
        version=version(),
        tools=tools,
        log_level="WARNING",
        lifespan=end_processes,
    )

    @server.resource("tlaverify://schemas/{tool}", mime_type="application/json")
    def schema(tool: str) -> str:
        """The JSON Schema of a tool's result."""
        schemas = {name_tool(schema): schema for schema in _ARGUMENTS}
        return json.dumps(read_schema(schemas[tool]))

    return server


def _declare_tool(schema: str, answer: Callable[..., Awaitable[CallToolResult]]) -> Tool:
    name, own = name_tool(schema), _ARGUMENTS[schema]
    arguments = create_model(f"{name}Arguments", __base__=(_LastArguments, own))
    parameters = arguments.model_json_schema()
    for described in (parameters, *parameters["properties"].values()):
        del described["title"]  # it only repeats the name
    return Tool(
        fn=answer,
        name=name,
        title=None,
        description=inspect.getdoc(own) or "",
        parameters=parameters,
        fn_metadata=FuncMetadata(arg_model=arguments, output_schema=_ENVELOPE),
        is_async=True,
        context_kwarg="context",
        annotations=ToolAnnotations(read_only_hint=True, idempotent_hint=True, open_world_hint=False),
    )
