"""``verify prove --minimise STEP|MODULE``: find the facts and definitions that the proofs need."""

from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path

from tlaverify.api.documents.minimise import MinimisedProof, MinimiseJson, MinimiseSummary, describe_citations
from tlaverify.check.proofs.edit import ModuleEditor
from tlaverify.check.session.exits import exit_for
from tlaverify.check.session.module_files import edited, replace_file
from tlaverify.check.session.prove import Prover
from tlaverify.check.session.selection.project import SelectedModule
from tlaverify.check.session.suggestions import explain_failure
from tlaverify.check.session.usage import UsageProblem
from tlaverify.explain.citations.needed import NeededCitations, with_citations
from tlaverify.frontends.cli.flags import ProofFlags, switch
from tlaverify.frontends.cli.output.reply import reply
from tlaverify.frontends.cli.selected import open_selected
from tlaverify.kernel.diagnostic import Diagnostic
from tlaverify.kernel.escapes import join_words
from tlaverify.kernel.structs import replace
from tlaverify.kernel.text_files import decode_text
from tlaverify.language.syntax.parse import parse_module
from tlaverify.language.syntax.source import Source, source_of
from tlaverify.report.document import INTERRUPTED, Document, next_steps
from tlaverify.search.proof_search.shorten import minimise_steps, shorten_proofs


@dataclass(frozen=True, slots=True)
class MinimiseFlags(ProofFlags):
    """The flags of ``verify prove --minimise``."""

    UNLISTED = ("fail_fast",)

    write: bool = switch("Remove unneeded citations from the BY lists in the files.")


def verify_minimise(selectors: Sequence[str], flags: MinimiseFlags) -> int:
    """Print the BY and DEF lists that suffice, confirmed by a second run.

    A step stays as it is if it is not proved, or proved from contradictory facts.
    """
    example = "a module, a theorem, a step or FILE:LINE"
    settings, console, project = open_selected(selectors, flags, example)
    options = replace(settings.make_options(), refuter="", fail_fast=False)
    caches = settings.open_caches(options, console.diagnostics)
    cache = caches.outcomes if caches is not None else None

    failed: list[str] = []
    absurd: dict[str, Diagnostic] = {}
    proofs: list[MinimisedProof] = []
    total = unused = 0
    done = 0
    with Prover(options, cache) as prover, suppress(KeyboardInterrupt):
        for module in project.modules:
            chosen = [o for t in module.theorems for o in t.obligations]
            if module.info is None or module.program is None or not chosen:
                done += 1
                continue
            found = minimise_steps(module, chosen, prover)
            failed += found.failed
            absurd.update(found.contradictory)
            if flags.write and any(n.unused for n in found.needed):
                _write(module, found.needed)
            editor = ModuleEditor(module.info.source.text)
            for needed in found.needed:
                total += len(needed.node.facts) + len(needed.node.defs)
                unused += needed.unused
                proofs.append(describe_citations(module.path, editor, needed))
                if needed.unused:
                    console.lines(_lines(proofs[-1]))
            done += 1
    if caches is not None:
        caches.outcomes.checkpoint()
    for name in failed:
        console.text(f"{name}: not proved, left as it is")
    console.diagnostics(absurd.values())
    state = "left out" if flags.write else "not needed"
    console.text(f"{unused} of {total} citations {state} in {len(proofs)} BY proofs")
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
        body = MinimiseJson(MinimiseSummary(total, unused, flags.write), failed, list(absurd), proofs)
        hints = [explain_failure(name) for name in failed]
        if unused and not flags.write:
            hints.append(
                f"{join_words(['verify', 'prove', '--minimise', *selectors])} --write makes these changes"
            )
        unanswered = ((name, INTERRUPTED) for m in left for t in m.theorems for name in t.ids)
        problems = (*project.diagnostics, *absurd.values())
        not_checked = (*project.unread, *unanswered)
        reply(Document("minimise", code, body, problems, next_steps(hints), not_checked=not_checked))
    return code


def _lines(proof: MinimisedProof) -> list[str]:
    needed = [", ".join(proof.facts), _list_definitions(proof.definitions)]
    short = " ".join(filter(None, ["BY", "ONLY" if proof.only else "", *needed]))
    unused = ", ".join(filter(None, [*proof.spare_facts, _list_definitions(proof.spare_definitions)]))
    return [
        f"{proof.step}  {proof.path}:{proof.line}",
        f"  suffices    {short if short != 'BY' else 'OBVIOUS'}",
        f"  not needed  {unused}",
    ]


def _list_definitions(names: Sequence[str]) -> str:
    return f"DEF {', '.join(names)}" if names else ""


def _write(module: SelectedModule, found: Sequence[NeededCitations]) -> None:
    """Write the shortened proofs to the module's file.

    Raises UsageProblem if the file has changed in the meantime, or cannot be written.
    """
    assert module.info is not None
    path, source = Path(module.path), module.info.source
    text = shorten_proofs(source, found)
    wanted = [u.node for u in with_citations(module.info, found).theorems]
    written = [u for u in parse_module(Source(source.path, text)).units if type(u) is type(wanted[0])]
    if written != wanted:
        raise RuntimeError("the edited module has an unexpected meaning; nothing was written")
    before = path.read_bytes()
    if source_of(path, decode_text(before)).text != source.text:
        raise UsageProblem(f"{path} was changed in the meantime", "run it again")
    replace_file(path, before, edited(before, text))
