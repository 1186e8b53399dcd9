"""The tools of the MCP server.  Their docstrings and parameters are what an assistant reads."""

from __future__ import annotations

import inspect
import json
import math
from collections.abc import Mapping, Sequence
from itertools import count
from typing import Annotated, Any, Final, Literal

import anyio
from mcp.server import MCPServer
from mcp.server.mcpserver import Context
from mcp.server.mcpserver.tools import Tool
from mcp.types import CallToolResult, TextContent, ToolAnnotations
from pydantic import Field

from tlaverify.check.session.exits import Exit
from tlaverify.check.session.internal import version
from tlaverify.frontends.mcp.answers import MAX_SECONDS, for_assistant
from tlaverify.frontends.mcp.process import run_call
from tlaverify.frontends.mcp.request import ServedFolder, ServerMemory, ToolCall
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

ModulePath = Annotated[str, Field(description="A .tla file; a relative path starts at the server's folder.")]
Text = Annotated[str | None, Field(description="The module's text, in place of the file's.")]
Selector = Annotated[str, Field(description="A theorem (Safety), a step (Safety!<1>2), or a pattern with *.")]
Limit = Annotated[
    float, Field(gt=0, le=MAX_SECONDS, description="Time limit in seconds; results may be partial.")
]
Assumed = Annotated[Sequence[str], Field(description="Formulas about the constants that may be assumed.")]
Named = Annotated[str, Field(description="The name of a definition; detected by default.")]
Initialiser = Annotated[str, Field(description="The name of a predicate that fixes the constants.")]
Verbose = Annotated[bool, Field(description="Return the whole result, even above 8 KB.")]
Configuration = Annotated[str | None, Field(description="A .cfg file; detected by default.")]


class _Tools:
    def __init__(self, folders: Sequence[ServedFolder], jobs: int | None) -> None:
        self._folders, self._jobs = tuple(folders), jobs
        self._running = anyio.Semaphore(_MAX_CALLS)
        self._memory = ServerMemory()

    async def check(
        self,
        context: Context,
        path: ModulePath,
        selector: Selector = "",
        only: Annotated[Literal["proofs", "models"] | None, Field(description="By default, both.")] = None,
        properties: Annotated[Sequence[str], Field(description="Names; by default, all in the .cfg.")] = (),
        init: Named = "",
        next: Named = "",
        cinit: Initialiser = "",
        symbolic_depth: Annotated[int | None, Field(ge=0, description="Search only so many steps.")] = None,
        text: Text = None,
        verbose: Verbose = False,
        time_limit: Limit = _SECONDS,
    ) -> CallToolResult:
        """Check the proofs and TLC models of a module, or the selected proofs, and the theorems they cite.

        open_steps has each unproved step as a formula, with a counterexample if there is one.
        """
        return await self._call("check", locals())

    async def show_obligation(
        self,
        context: Context,
        path: ModulePath,
        selector: Selector,
        text: Text = None,
        verbose: Verbose = False,
        time_limit: Limit = _SECONDS,
    ) -> CallToolResult:
        """Show what a step must prove: its usable facts, its expanded definitions, and its goal."""
        return await self._call("show", locals())

    async def explain(
        self,
        context: Context,
        path: ModulePath,
        selector: Selector,
        text: Text = None,
        verbose: Verbose = False,
        time_limit: Limit = _SECONDS,
    ) -> CallToolResult:
        """Explain why steps fail: a counterexample, missing citations, or a trace to a violation."""
        return await self._call("explain", locals())

    async def try_proofs(
        self,
        context: Context,
        path: ModulePath,
        step: Annotated[str, Field(description="One theorem (Safety) or step (Safety!<1>2).")],
        proofs: Annotated[list[str], Field(min_length=1, description="Proofs, without the statement.")],
        text: Text = None,
        verbose: Verbose = False,
        time_limit: Limit = _SECONDS,
    ) -> CallToolResult:
        """Check several candidate proofs of one theorem or step, each in place of the present proof.

        A candidate is OBVIOUS, BY ..., or steps of the next level that end with QED. To test a decomposition,
        leave its steps OMITTED. A step may use earlier steps even if these are unproved, so check the whole
        theorem at the end.
        """
        return await self._call("try-proofs", locals())

    async def prove(
        self,
        context: Context,
        path: ModulePath,
        selector: Selector,
        depth: Annotated[int, Field(ge=0, description="How deep steps may nest; 1 splits the goal.")] = 4,
        text: Text = None,
        verbose: Verbose = False,
        time_limit: Limit = _SECONDS,
    ) -> CallToolResult:
        """Search for a proof of a theorem or step. If none is found, return a skeleton with open steps."""
        return await self._call("prove", locals())

    async def try_invariant(
        self,
        context: Context,
        path: ModulePath,
        invariants: Annotated[Sequence[str], Field(description="Names; by default, those in the .cfg.")] = (),
        lemmas: Annotated[Sequence[str], Field(description="More conjuncts: F, or Name == F.")] = (),
        only: Annotated[Sequence[str], Field(description="Cells to try: ROW, ACTION or ROW/ACTION.")] = (),
        fail_fast: Annotated[bool, Field(description="Stop at the first counterexample.")] = False,
        fixed_constants: Annotated[bool, Field(description="Only for the model's constants.")] = False,
        proof_file: Annotated[str | None, Field(description="A .tla file whose new text to return.")] = None,
        assume: Assumed = (),
        specification: Named = "",
        init: Named = "",
        next: Named = "",
        cinit: Initialiser = "",
        configuration: Configuration = None,
        text: Text = None,
        verbose: Verbose = False,
        time_limit: Limit = _SECONDS,
    ) -> CallToolResult:
        """Check whether the conjunction of the invariants and the lemmas is inductive. No proof is needed.

        Each conjunct and action gets a proof or a counterexample to induction. Add a lemma that excludes the
        counterexample's first state, and call again. That state need not be reachable.
        With proof_file, the result has a proof, or a draft with a LEMMA for each open cell. Save it in that
        file. The next call uses the theorems that you have proved there, and keeps your text.
        """
        return await self._call("inductive", locals())

    async def infer(
        self,
        context: Context,
        path: ModulePath,
        properties: Annotated[Sequence[str], Field(description="Names; by default, all in the .cfg.")] = (),
        hints: Annotated[Sequence[str], Field(description="Predicates that lemmas may use.")] = (),
        assume: Assumed = (),
        specification: Named = "",
        types: Named = "",
        init: Named = "",
        next: Named = "",
        configuration: Configuration = None,
        text: Text = None,
        verbose: Verbose = False,
        time_limit: Limit = _SECONDS,
    ) -> CallToolResult:
        """Model-check a specification, and search for inductive invariants that prove its properties.

        Each check gets a shortest violating trace, or a proof for constants of every size, or stays open.
        """
        return await self._call("infer", locals())

    async def repair(
        self,
        context: Context,
        path: ModulePath,
        rename: Annotated[dict[str, str] | None, Field(description="Renamings, from old to new.")] = None,
        assume: Assumed = (),
        text: Text = None,
        verbose: Verbose = False,
        time_limit: Limit = _SECONDS,
    ) -> CallToolResult:
        """Repair a module's proofs after a change of the specification. Returns a diff, or a violation."""
        return await self._call("repair", locals())

    async def audit(
        self,
        context: Context,
        path: ModulePath,
        selector: Selector = "",
        text: Text = None,
        verbose: Verbose = False,
        time_limit: Limit = _SECONDS,
    ) -> CallToolResult:
        """List what each theorem rests on: assumptions, axioms, library facts and unproved theorems."""
        return await self._call("audit", locals())

    async def _call(self, schema: str, parameters: Mapping[str, Any]) -> CallToolResult:
        """``parameters`` are all those of the tool's method, so that none can be forgotten here."""
        arguments = {name: value for name, value in parameters.items() if name != "self"}
        context, seconds, verbose = map(arguments.pop, ("context", "time_limit", "verbose"))
        numbers = count(1)

        async def report(line: str) -> None:
            if line:
                await context.report_progress(next(numbers), message=line)

        call = ToolCall(schema, arguments, self._folders, self._jobs)
        deadline = anyio.current_time() + seconds
        document = unanswered_document(schema, Exit.INTERRUPTED, (), call.asked).as_object()
        with anyio.CancelScope(deadline=deadline) as waiting:
            async with self._running:
                waiting.deadline = math.inf
                document = await run_call(call, deadline - anyio.current_time(), report, self._memory)
        document = for_assistant(document, call, verbose, seconds)
        content = TextContent(type="text", text=json.dumps(document, separators=(",", ":")))
        return CallToolResult(
            content=[content], structured_content=document, is_error=document["exit"] in _ERRORS
        )


SCHEMAS: Final = {
    "check": "check",
    "show_obligation": "show",
    "explain": "explain",
    "try_proofs": "try-proofs",
    "prove": "prove",
    "try_invariant": "inductive",
    "infer": "infer",
    "repair": "repair",
    "audit": "audit",
}
"""The name of the schema of each tool's result."""


def make_server(folders: Sequence[ServedFolder], jobs: int | None) -> MCPServer:
    """A server whose tools read below ``folders``, each call with ``jobs`` workers."""
    functions, tools = _Tools(folders, jobs), []
    harmless = ToolAnnotations(read_only_hint=True, idempotent_hint=True, open_world_hint=False)
    for name in SCHEMAS:
        function = getattr(functions, name)
        tool = Tool.from_function(function, description=inspect.getdoc(function), annotations=harmless)
        tool.fn_metadata.output_schema = _ENVELOPE  # the SDK derives schemas only from Python types
        for parameter in tool.parameters["properties"].values():
            parameter.pop("title", None)  # it only repeats the name
        arguments = tool.fn_metadata.arg_model  # by default, a misspelt argument would be dropped silently
        arguments.model_config["extra"], tool.parameters["additionalProperties"] = "forbid", False
        arguments.model_rebuild(force=True)
        tools.append(tool)
    served = ", ".join(str(folder.path) for folder in folders)
    instructions = f"{' '.join(_INSTRUCTIONS.split())} The tools only read files under: {served}"
    server = MCPServer(
        "tlaverify", instructions=instructions, version=version(), tools=tools, log_level="WARNING"
    )

    @server.resource("tlaverify://schemas/{tool}", mime_type="application/json")
    def schema(tool: str) -> str:
        """The JSON Schema of a tool's result."""
        return json.dumps(read_schema(SCHEMAS[tool]))

    return server
