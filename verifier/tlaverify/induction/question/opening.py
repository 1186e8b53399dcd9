"""Decide whether a question is about its TLC model, and if so, begin the exploration."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path
from typing import Final

from msgspec import Struct

from tlaverify.check.session.modules.workspace import Workspace
from tlaverify.induction.problem.additions import open_module
from tlaverify.induction.question.subject import Question, Subject
from tlaverify.kernel.diagnostic import Diagnostic
from tlaverify.kernel.hypotheses import rename
from tlaverify.kernel.structs import replace
from tlaverify.models.modelcheck.exploration import Exploration, ExplorationListener
from tlaverify.models.modelcheck.resources import Resources
from tlaverify.models.modelcheck.results import MODEL, Finding, Status
from tlaverify.models.systems.read import in_module

_NO_MODEL: Final = Finding(Status.NOT_CHECKED, reason="there is no TLC configuration")


class OpenedModel(Struct, frozen=True):
    """The exploration for a question; None if the question is about no model.

    unexplored  the finding of every check if there is no exploration.
    """

    exploration: Exploration | None
    unexplored: Finding = _NO_MODEL
    warnings: tuple[Diagnostic, ...] = ()


def open_exploration(
    question: Question,
    subject: Subject,
    workspace: Workspace,
    roots: Sequence[Path],
    listener: ExplorationListener,
    resources: Resources,
) -> OpenedModel:
    """Begin to explore the subject's model for its checks.  Raises DiagnosticError for a wrong ``--assume``.

    A question that names its properties is not about a model whose constants ``--assume`` excludes.  Nor is
    it about a configuration that was only found nearby, does not fit, and replaces nothing that matters.
    """
    model, system = subject.model, subject.system
    if model is None:
        return OpenedModel(None)
    given = (*question.assumed, *subject.initialiser)
    wider, added = open_module(workspace, Path(system.module.path), tuple(roots), given, ())
    facts = (fact.hypothesis for fact in in_module(system, wider).assumptions)
    assumed = [rename(h, "", h.place) for h in facts if h.name in added.assumed]
    exploration = Exploration(
        model, system, subject.checks, listener, assumed, resources=resources, is_bounded=True
    )
    terms = [*system.assumed, *(check.formula for check in subject.checks if check.formula is not None)]
    unfit = exploration.refusal and question.configuration is None and not exploration.replaced_in(terms)
    if question.properties and (exploration.excluded or unfit):
        warnings = tuple(replace(d, severity="warning") for d in exploration.refusal)
        return OpenedModel(None, replace(exploration.finding(MODEL), failed=False), warnings)
    return OpenedModel(exploration, warnings=exploration.warnings)
