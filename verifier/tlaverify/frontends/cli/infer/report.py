"""Write reports of what ``verify infer`` found: a proof with its graph, or a behaviour with its picture."""

from collections.abc import Sequence
from pathlib import Path

from tlaverify.api.documents.infer import infer_command
from tlaverify.api.settings import Settings
from tlaverify.check.audit.dependencies import DependencyGraph
from tlaverify.check.session.exits import Exit
from tlaverify.check.session.outcome.results import ModuleRun, Run, TheoremRun
from tlaverify.check.session.outcome.transcribe import transcribe
from tlaverify.check.session.outcome.transcript import CheckTable
from tlaverify.explain.render.picture import picture_of
from tlaverify.frontends.cli.output.console import Console
from tlaverify.frontends.cli.output.reports import ENDINGS, PICTURE, circumstances, formats_of, write_text
from tlaverify.induction.problem.problem import Problem
from tlaverify.kernel.premise import PremiseFindings
from tlaverify.kernel.structs import replace
from tlaverify.language.semantics.printing import show
from tlaverify.models.modelcheck.results import CheckKind
from tlaverify.models.systems.unfold import unfold_head
from tlaverify.report.answers.text import goal_name
from tlaverify.report.checks import all_diagnostics, checks_json_lines, checks_markdown
from tlaverify.report.formats import behaviour_transcript, document
from tlaverify.report.html.proof_graph import GraphNode, LemmaDiagram, Need
from tlaverify.report.junit import checks_junit
from tlaverify.search.answers.answer import InferReport
from tlaverify.search.invariance.outcome import Synthesised


def write_reports(
    files: Sequence[Path],
    report: InferReport,
    table: CheckTable,
    settings: Settings,
    code: Exit,
    console: Console,
) -> None:
    """Write reports of the first violation, or else of the proofs.

    Raises UsageProblem if a file cannot be written.
    """
    every = formats_of(files, ENDINGS | PICTURE)
    wanted = [(name, file) for name, file in every if name not in PICTURE.values()]
    attempts = (a.attempt for a in report.answers if a.attempt and a.check.kind is CheckKind.INVARIANT)
    proofs = [(a.problem, a.outcome) for a in attempts if a.problem and isinstance(a.outcome, Synthesised)]
    for answer in report.answers:  # the proof of a property's premises alone would look like a success
        a = answer.attempt
        if a and a.problem and isinstance(a.outcome, Synthesised) and a.temporal and a.temporal.checked:
            whole = replace(a.outcome, checked=a.temporal.checked)
            proofs.append((replace(a.problem, title=answer.check.name), whole))
    problems, made = tuple(all_diagnostics([table])), circumstances(report.seconds, settings, code)

    if (violation := report.first_violation) is not None:
        picture, made = picture_of(violation.trace), replace(made, command=infer_command(report.question))
        transcript = behaviour_transcript(violation.trace, picture, made, report.seconds)
        for name, file in every:
            write_text(file, document(name, replace(transcript, models=(table,)), picture=picture))
    elif wanted and proofs:
        problem, found = proofs[0]
        obligations = {o.id: o for t in found.checked.module.theorems.values() for o in t.obligations}
        run = Run((_build_module_run(found, report.premise),), problems, wall_s=report.seconds)
        read = () if (program := found.checked.module.program) is None else program.modules.values()
        texts = {module.source.path: module.source.text for module in read if not module.library}
        transcript = transcribe(run, made, lambda name: show(obligations[name].goal), texts)
        graph = graph_of(problem, found)
        for name, file in wanted:
            write_text(file, document(name, replace(transcript, models=(table,)), lambda: obligations, graph))
        if len(proofs) > 1:
            console.text(f"the reports show the proof of {goal_name(problem)}; --property selects another")
    elif wanted:
        transcript = transcribe(Run((), problems, interrupted=report.interrupted), made)
        for name, file in wanted:
            write_text(file, document(name, replace(transcript, models=(table,))))
    else:
        console.text("there is no behaviour to draw")


def checks_document(name: str, tables: Sequence[CheckTable], settings: Settings, code: Exit) -> str:
    """The tables in an output format other than text and JSON."""
    if name == "junit":
        return checks_junit(tables)
    if name == "markdown":
        return "\n".join(checks_markdown(tables))
    if name == "jsonl":
        return "\n".join(checks_json_lines(tables, int(code)))
    run = Run((), tuple(all_diagnostics(tables)))
    transcript = transcribe(run, circumstances(0.0, settings, code))
    return document(name, replace(transcript, models=tuple(tables)))


def _build_module_run(found: Synthesised, premise: PremiseFindings) -> ModuleRun:
    module, results = found.checked.module, iter(found.checked.results)
    dependency_graph, theorems = DependencyGraph(), []
    for theorem in module.theorems.values():
        one = TheoremRun(theorem.outline, tuple(next(results) for _ in theorem.obligations), premise=premise)
        theorems.append(replace(one, dependencies=dependency_graph.add(one, module.meanings)))
    return ModuleRun(module.path.stem, str(module.path), tuple(theorems))


def graph_of(problem: Problem, found: Synthesised) -> LemmaDiagram:
    """The graph of the goal and the lemmas, with an edge for each dependency."""
    goal = goal_name(problem)
    lemmas = found.list_lemmas(goal)
    parts = [GraphNode(goal, show(unfold_head(problem.goal, problem.system.definitions)))]
    parts += [GraphNode(lemma.name, show(lemma.formula), lemma.sentence) for lemma in lemmas]
    drawn = {part.name for part in parts}  # the types are not drawn
    needs = [Need(target, x.name, action) for x in lemmas for target, action in x.needs if target in drawn]
    return LemmaDiagram(tuple(parts), tuple(needs))
