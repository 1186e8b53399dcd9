"""``verify minimise STEP|MODULE``: find the facts and definitions that the proofs need."""

from __future__ import annotations

import shlex
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Any

import typer

from tlaverify.check.session.exits import exit_for
from tlaverify.frontends.cli.flags import ProofFlags, with_flags

if TYPE_CHECKING:
    from tlaverify.check.session.project import SelectedModule
    from tlaverify.explain.citations.needed import NeededCitations
    from tlaverify.kernel.diagnostic import Diagnostic


@dataclass(frozen=True, slots=True)
class MinimiseFlags(ProofFlags):
    """The flags of ``verify minimise``."""

    UNLISTED = ("fail_fast",)

    write: Annotated[
        bool, typer.Option("--write", help="Remove unneeded citations from the BY lists in the files.")
    ] = False


def verify_minimise(selectors: Sequence[str], flags: MinimiseFlags) -> int:
    """Print the BY and DEF lists that suffice, confirmed by a second run.

    A step stays as it is if it is not proved, or proved from contradictory facts.
    """
    from tlaverify.api.documents.project import list_unanswered
    from tlaverify.check.session.contexts import contradictory_steps
    from tlaverify.check.session.shorter_proofs import ShorterProofs
    from tlaverify.check.session.suggestions import explain_failure
    from tlaverify.explain.citations.needed import needed_citations
    from tlaverify.frontends.cli.prove import caches_of, options_of
    from tlaverify.frontends.cli.reply import reply
    from tlaverify.frontends.cli.selected import open_selected
    from tlaverify.report.document import Document, next_steps
    from tlaverify.solvers.schedule.worker_pool import WorkerPool

    example = "a module, a theorem, a step or FILE:LINE"
    settings, console, project = open_selected(selectors, flags, example)
    options = replace(options_of(settings), refuter="", fail_fast=False)
    caches = caches_of(settings, options, console)
    cache = caches.outcomes if caches is not None else None

    pool = WorkerPool(options, cache)
    proofs = ShorterProofs(options, pool, cache)
    failed: list[str] = []
    absurd: dict[str, Diagnostic] = {}
    documents: list[dict[str, object]] = []
    total = unused = 0
    done = 0
    with pool, suppress(KeyboardInterrupt):
        for module in project.modules:
            chosen = [o for t in module.theorems for o in t.obligations]
            if module.info is None or module.program is None or not chosen:
                done += 1
                continue
            bad = {o.step: o.id for o, ok in zip(chosen, proofs.thorough(chosen), strict=True) if not ok}
            failed += bad.values()
            proved = [o for o in chosen if o.step not in bad]
            contradictory = contradictory_steps(module, proved, options, pool)
            absurd |= contradictory
            steps = {o.step for o in proved} - {o.step for o in proved if o.id in contradictory}
            found = needed_citations(module.info, module.program, steps, proofs.quick, proofs.thorough)
            if flags.write and any(n.unused for n in found):
                _write(module, found)
            for needed in found:
                total += len(needed.node.facts) + len(needed.node.defs)
                unused += needed.unused
                documents.append(_object(module, needed))
                if needed.unused:
                    console.lines(_lines(documents[-1]))
            done += 1
    if caches is not None:
        caches.outcomes.checkpoint()
    for name in failed:
        console.text(f"{name}: not proved, left as it is")
    console.diagnostics(absurd.values())
    state = "left out" if flags.write else "not needed"
    console.text(f"{unused} of {total} citations {state} in {len(documents)} BY proofs")
    left = project.modules[done:]
    console.lines(f"interrupted: {module.name} was not minimised" for module in left)
    code = exit_for(
        project,
        interrupted=bool(left),
        failed=bool(absurd),
        incomplete=bool(failed),
        nothing=not project.obligations,
    )
    if console.machine:
        body = {
            "summary": {"citations": total, "not_needed": unused, "written": flags.write},
            "not_proved": failed,
            "contradictory": list(absurd),
            "proofs": documents,
        }
        hints = [explain_failure(name) for name in failed]
        if unused and not flags.write:
            hints.append(f"{shlex.join(['verify', 'minimise', *selectors])} --write makes these changes")
        reply(
            Document(
                schema="minimise",
                exit=code,
                body=body,
                diagnostics=(*project.diagnostics, *absurd.values()),
                next=next_steps(hints),
                not_checked=list_unanswered(
                    project, (name for m in left for t in m.theorems for name in t.ids)
                ),
            )
        )
    return code


command = with_flags(MinimiseFlags, verify_minimise, "SELECTOR", "MODULE, FILE, MODULE!THEOREM!<1>2 ...")


def _object(module: SelectedModule, needed: NeededCitations) -> dict[str, object]:
    from tlaverify.explain.citations.shorten import text_of

    assert module.info is not None
    source, node = module.info.source, needed.node
    return {
        "step": needed.step,
        "path": str(module.path),
        "line": node.span.line,
        "column": node.span.column,
        "only": node.only,
        "facts": [text_of(source, node.facts[i]) for i in needed.facts],
        "definitions": [text_of(source, node.defs[i]) for i in needed.defs],
        "spare_facts": [text_of(source, f) for i, f in enumerate(node.facts) if i not in needed.facts],
        "spare_definitions": [text_of(source, d) for i, d in enumerate(node.defs) if i not in needed.defs],
    }


def _lines(about: dict[str, Any]) -> list[str]:
    facts, definitions = ", ".join(about["facts"]), ", ".join(about["definitions"])
    short = " ".join(
        [
            "BY",
            *(["ONLY"] if about["only"] else []),
            *([facts] if facts else []),
            *([f"DEF {definitions}"] if definitions else []),
        ]
    )
    unused = ", ".join(
        [
            *about["spare_facts"],
            *(["DEF " + ", ".join(about["spare_definitions"])] if about["spare_definitions"] else []),
        ]
    )
    return [
        f"{about['step']}  {about['path']}:{about['line']}",
        f"  suffices    {short if short != 'BY' else 'OBVIOUS'}",
        f"  not needed  {unused}",
    ]


def _write(module: SelectedModule, found: Sequence[NeededCitations]) -> None:
    """Write the shortened proofs to the module's file.

    Raises UsageProblem if the file has changed in the meantime, or cannot be written.
    """
    from tlaverify.check.session.module_files import edited, replace_file
    from tlaverify.explain.citations.needed import with_citations
    from tlaverify.explain.citations.shorten import shorten_proofs
    from tlaverify.frontends.cli.config import UsageProblem
    from tlaverify.language.syntax.parse import parse_module
    from tlaverify.language.syntax.source import Source, source_of

    assert module.info is not None
    path, source = Path(module.path), module.info.source
    text = shorten_proofs(source, found)
    wanted = [u.node for u in with_citations(module.info, found).theorems]
    written = [u for u in parse_module(Source(source.path, text)).units if type(u) is type(wanted[0])]
    if written != wanted:
        raise RuntimeError("the edited module has an unexpected meaning; nothing was written")
    before = path.read_bytes()
    if source_of(path, before.decode("utf-8-sig", "replace")).text != source.text:
        raise UsageProblem(f"{path} was changed in the meantime", "run it again")
    replace_file(path, before, edited(before, text))
