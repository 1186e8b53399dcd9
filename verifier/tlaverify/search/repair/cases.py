"""Add a step for each new action to the proofs that have a case for each action."""

import re
from collections.abc import Iterator, Sequence
from contextlib import suppress
from difflib import SequenceMatcher
from typing import Final

from tlaverify.check.proofs.edit import Edit, ModuleEditor
from tlaverify.explain.citations.additions import definitions_around
from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.kernel.sequent import Obligation
from tlaverify.language.semantics.printing import ONE_LINE, called, show
from tlaverify.language.syntax import ast
from tlaverify.language.syntax.walk import nodes
from tlaverify.models.systems.read import read_system, specifications
from tlaverify.models.systems.system import Action
from tlaverify.search.repair.citations import list_hidden_below
from tlaverify.search.repair.statements import (
    collect_names,
    find_last_named,
    generate_new_labels,
    get_goal,
    get_statement,
    list_items,
    list_premises,
    list_substeps,
    relabel_steps,
)
from tlaverify.search.repair.workbench import Version, Workbench

_MAX_MODELS: Final = 2
"""The number of steps with a structured proof that a new step may copy.  Each copy is checked as a whole."""


def add_cases(bench: Workbench, version: Version) -> Version:
    """Give each failing QED over actions the steps that it lacks, in the style of their siblings."""
    actions, done = _find_actions(version), set[tuple[str, str]]()
    for obligation in reversed(bench.list_suspects(version)):  # the ids of earlier theorems stay valid
        version = _extend_list(bench, version, obligation, actions)
    while True:
        missing = (
            (qed, action)
            for qed in bench.list_suspects(version)
            if qed.step.endswith("QED") and not qed.refused
            for action in _find_uncovered(version, qed, actions)
            if (qed.step, action.name) not in done
        )
        if (found := next(missing, None)) is None:
            return version
        done.add((found[0].step, found[1].name))
        version = _add_case(bench, version, *found, actions) or version


def _find_actions(version: Version) -> dict[str, Action]:
    """The actions of the module's specifications that occur once in their next-state relation.

    Those of instances are left out, because steps name them by a path.
    """
    found: dict[str, Action] = {}
    for name in specifications(version.module):
        with suppress(DiagnosticError):
            own = read_system(version.module, name).actions
            found |= {a.name: a for a in own if "!" not in a.name and sum(b.name == a.name for b in own) == 1}
    return found


def _find_list(step: ast.Node, actions: dict[str, Action]) -> list[ast.Expr]:
    r"""The disjuncts, if the step claims that one of several actions occurs: ``PICK p : A(p) \/ B(p)``."""
    if not isinstance(step, ast.Step) or isinstance(step.body, ast.CaseStep | ast.Qed):
        return []
    claimed = get_goal(step) or step.body
    for items in (list_items(node, "\\/") for node in nodes(claimed)):
        if sum(not collect_names(item).isdisjoint(actions) for item in items) > 1:
            return items
    return []


def _extend_list(
    bench: Workbench, version: Version, obligation: Obligation, actions: dict[str, Action]
) -> Version:
    """Add the new actions to the step's list of actions, if the step holds then."""
    editor, step = version.editor, version.nodes.get(obligation.step)
    if step is None or obligation.refused or not (items := _find_list(step, actions)):
        return version
    listed = {name: item for item in items for name in collect_names(item) & actions.keys()}
    hidden = (s.name for s in definitions_around(obligation)[0])
    new = [name for name in hidden if name in actions and name not in listed]
    before = editor.code[editor.offset(items[-1].span.line) : editor.start(items[-1])]
    separator = f"\n{before}" if before.strip() == "\\/" else " \\/ "
    text = ""
    for name in new:
        alike = [other for other in listed if _is_alike(actions[other], actions[name], obligation)]
        if alike:
            text += separator + _rename(editor.one_line(listed[alike[0]]), alike[0], name)
        else:
            closed = _print_action(actions[name], obligation, avoid=re.findall(r"\w+", editor.source(step)))
            text += separator + (closed if closed == name else f"({closed})")
    end = editor.end(items[-1])
    trial = bench.edit(version, [Edit(end, end, text)], f"{obligation.step}: added {', '.join(new)}")
    if not new or not trial.succeeds(version):
        return version
    suspects = bench.list_suspects(trial, obligation.step)
    return trial if all(bench.get_result(suspect).proved for suspect in suspects) else version


def _print_action(action: Action, obligation: Obligation, avoid: Sequence[str] = ()) -> str:
    return show(action.closed, ONE_LINE, avoid=avoid, names=obligation.names)


def _rename(text: str, old: str, new: str) -> str:
    return re.sub(rf'(?<![\w".]){old}\b', new, text)


def _is_alike(one: Action, other: Action, obligation: Obligation) -> bool:
    """Whether the actions have the same parameters in Next."""
    return _rename(_print_action(one, obligation), one.name, other.name) == _print_action(other, obligation)


def _find_cases(version: Version, qed: Obligation, actions: dict[str, Action]) -> dict[str, ast.Step]:
    """The siblings of the QED that assume one action each, by the action's name."""
    parent = version.nodes.get(qed.step.rpartition("!")[0])
    siblings = list_substeps(parent) if parent else ()
    steps = (step for step in siblings if step.id.label and not isinstance(step.body, ast.Suffices))
    assumed = ((collect_names(*list_premises(step)) & actions.keys(), step) for step in steps)
    return {names.pop(): step for names, step in assumed if len(names) == 1}


def _find_uncovered(version: Version, qed: Obligation, actions: dict[str, Action]) -> list[Action]:
    if not _find_cases(version, qed, actions):
        return []
    siblings = list_substeps(version.nodes[qed.step.rpartition("!")[0]])
    covered = collect_names(*(s.body for s in siblings if not _find_list(s, actions)))
    hidden = (s.name for s in definitions_around(qed)[0])
    return [actions[name] for name in hidden if name in actions and name not in covered]


def _add_case(
    bench: Workbench, version: Version, qed: Obligation, action: Action, actions: dict[str, Action]
) -> Version | None:
    parent, last = qed.step.rpartition("!")[0], version.nodes[qed.step]
    steps, editor = list_substeps(version.nodes[parent]), version.editor
    if not isinstance(last.proof, ast.By):
        return None
    label, anchor = next(generate_new_labels(steps)), find_last_named(steps)
    name = f"<{anchor.id.level}>{label}"
    best: tuple[int, Version] | None = None
    for text in dict.fromkeys(_propose_texts(version, qed, action, actions, label)):
        edits = [editor.after(anchor, text), *editor.cite(last.proof, [name], [])]
        trial = bench.edit(version, edits, f"{parent}: added the step {name} for the action {action.name}")
        if trial.succeeds(version):
            left = len(bench.list_suspects(trial, f"{parent}!{name}"))
            best = (left, trial) if best is None or left < best[0] else best
            if not left:
                break
    return None if best is None else best[1]


def _propose_texts(
    version: Version, qed: Obligation, action: Action, actions: dict[str, Action], label: str
) -> Iterator[str]:
    """Texts for the new step: first with a BY, then with copies of the proofs for similar actions."""
    editor, cases = version.editor, _find_cases(version, qed, actions)

    def measure_similarity(other: str) -> float:
        bodies = (qed.definitions.get(getattr(a.formula, "op", None)) for a in (action, actions[other]))  # type: ignore[arg-type]
        one, two = (re.findall(r"\w+|\S", show(d.body, ONE_LINE)) if d else [] for d in bodies)
        return SequenceMatcher(None, one, two, autojunk=False).ratio()

    def copy(other: str) -> str:
        step = cases[other]
        text = _rename(editor.source(step), other, action.name)
        return relabel_steps(text, step.id.level, {step.id.label or "": label})

    ranked = sorted(cases, key=measure_similarity, reverse=True)
    alike = [name for name in ranked if _is_alike(actions[name], action, qed)]
    leaves = [n for n in ranked if isinstance(cases[n].proof, ast.By)]
    yield from (copy(n) for n in [n for n in alike if n in leaves][:1])
    model = (leaves or ranked)[0]
    step = cases[model]
    own = f"<{step.id.level}>{label}"
    cited = step.proof if isinstance(step.proof, ast.By) else ast.By((), ())
    facts = [editor.source(f) for f in cited.facts if step.id.text not in collect_names(f)]
    facts = [own, *facts] if isinstance(step.body, ast.CaseStep) or _is_sequent(step) else facts
    names = [editor.source(d) for d in cited.defs if collect_names(d) != {model}]
    below = list_hidden_below(qed, [s for s in definitions_around(qed)[0] if s.name == action.name])
    names = list(dict.fromkeys([*names, *(called(s, qed.names) for s in below)]))
    statement = _adapt_statement(editor, step, model, _print_action(action, qed))
    yield f"{own}. {statement}\n  BY {', '.join(facts)} DEF {', '.join(names)}".replace("BY  DEF", "BY DEF")
    yield from (copy(n) for n in [n for n in alike if n not in leaves][:_MAX_MODELS])


def _is_sequent(step: ast.Step) -> bool:
    return isinstance(get_statement(step), ast.AssumeProve)


def _adapt_statement(editor: ModuleEditor, model: ast.Step, other: str, action: str) -> str:
    """The statement of the step ``model``, with ``action`` in place of the action ``other``."""
    goal = get_goal(model)
    if goal is None:
        return f"CASE {action}"
    rest = [
        p for p in list_premises(model) if other not in collect_names(p) and not isinstance(p, ast.NewDecl)
    ]
    given, conclusion = [editor.source(p) for p in rest], editor.source(goal)
    if not _is_sequent(model):
        return " /\\ ".join([*given, f"({action})"]) + f" => {conclusion}"
    return f"ASSUME {', '.join([*given, *_declare_parameters(action)])} PROVE {conclusion}"


def _declare_parameters(action: str) -> Sequence[str]:
    r"""``NEW p \in S`` and ``A(p)`` for ``\E p \in S : A(p)``."""
    editor = ModuleEditor(f"---- MODULE Case ----\nCase == {action}\n====")
    (unit,) = editor.tree.units
    assert isinstance(unit, ast.OpDef)
    body, parts = unit.body, []
    while isinstance(body, ast.Quant) and body.kind == "\\E" and not any(b.tupled for b in body.binds):
        for group in body.binds:
            domain = "" if group.domain is None else f" \\in {editor.source(group.domain)}"
            parts += [f"NEW {name}{domain}" for name in group.names]
        body = body.body
    return [*parts, editor.source(body)]
