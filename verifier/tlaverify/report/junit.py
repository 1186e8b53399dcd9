"""JUnit XML: a test suite for each module, a test case for each step.

Source: the schema that Jenkins and others use for JUnit's reports (junit-10.xsd of its xUnit plugin).
"""

import re
from collections.abc import Collection, Sequence
from xml.etree import ElementTree as ET

from tlaverify.check.session.files import shown_path
from tlaverify.check.session.outcome.judgement import Judgement
from tlaverify.check.session.outcome.results import rank
from tlaverify.check.session.outcome.transcript import (
    CheckedModule,
    CheckedObligation,
    CheckedTheorem,
    CheckTable,
    Transcript,
)
from tlaverify.kernel.diagnostic import Diagnostic
from tlaverify.kernel.sequent import Place
from tlaverify.report.diagnostics import render_diagnostic
from tlaverify.report.failures import FAILED, conditional_diagnostic, failure


def to_junit(run: Transcript) -> str:
    """The run as an XML document.

    An unproved step is a failure, and an omitted one is skipped.  An unreadable module, or any other error,
    is a case with an error.  A conditional theorem is a failure if one of its premises failed and no other
    test case shows that failure.  Otherwise it is skipped.
    """
    failed = {
        (shown_path(m.path), t.root.id)
        for m in run.modules
        for t in m.theorems
        if any(o.verdict in FAILED for o in t.obligations)
    }
    root = ET.Element("testsuites", name="verify", time=f"{run.summary.wall_s:.3f}")
    # The suite of a model has its violations, so they are not listed a second time.
    diagnostics = [d for d in run.diagnostics if not (run.models and d.code == "violated")]
    for module in run.modules:
        _suite(root, run, module, [d for d in diagnostics if _belongs_to(d, module)], failed)
    for table in run.models:
        _model_suite(root, table)
    elsewhere = [d for d in diagnostics if not any(_belongs_to(d, m) for m in run.modules)]
    if elsewhere:
        suite = _begin(root, run, "verify")
        _errors(suite, "verify", elsewhere)
        _end(suite, elsewhere)
    for name in ("tests", "failures", "errors"):
        root.set(name, str(sum(int(suite.get(name, "0")) for suite in root)))
    return _write(root)


def _belongs_to(diagnostic: Diagnostic, module: CheckedModule) -> bool:
    places = [a.place.path for a in diagnostic.annotations[:1]]
    return bool(places) and shown_path(places[0]) == shown_path(module.path)


def _begin(root: ET.Element, run: Transcript, name: str) -> ET.Element:
    """Start a suite, with properties that identify the run."""
    made = run.made
    suite = _add(root, "testsuite", name=name)
    if made.began:
        suite.set("timestamp", made.began.removesuffix("+00:00"))
    facts = {"command": made.command, "version": made.version, "digest": run.digest if run.sources else ""}
    properties = _add(suite, "properties")
    for key, value in facts.items():
        _add(properties, "property", name=key, value=value)
    return suite


def _suite(
    root: ET.Element,
    run: Transcript,
    module: CheckedModule,
    diagnostics: Sequence[Diagnostic],
    failed: Collection[tuple[str, str]],
) -> None:
    suite = _begin(root, run, module.name)
    suite.set("file", xml_text(shown_path(module.path)))
    causes = _causes(module, diagnostics)
    with_steps = [d for found in causes.values() for d in found]
    others = [d for d in diagnostics if d not in with_steps]
    _errors(suite, module.name, others, "" if module.readable else "read")
    for theorem in module.theorems:
        for step, obligations in theorem.by_step.items():
            _case(suite, module, theorem, step, obligations, causes=causes.get(step, ()))
        _conditional(suite, module, theorem, failed)
        if theorem.judgement.list_conditions():
            _qualify(_find_own_case(suite, module, theorem), theorem.judgement, "vacuity is not ruled out")
    _end(suite, diagnostics)


def _causes(module: CheckedModule, diagnostics: Sequence[Diagnostic]) -> dict[str, list[Diagnostic]]:
    """Map each step's id to the syntax errors that prevent checking it. The innermost step gets the error."""
    unread = {o.step for t in module.theorems for o in t.obligations if o.verdict == "error" and not o.code}
    steps = [s for t in module.theorems for s in t.root.walk() if s.id in unread]
    by_step: dict[str, list[Diagnostic]] = {}
    for diagnostic in diagnostics:
        if diagnostic.severity == "error" and diagnostic.annotations:
            at = diagnostic.annotations[0].place
            around = [s.id for s in steps if _covers(s.place, at)]
            if around:
                by_step.setdefault(around[-1], []).append(diagnostic)
    return by_step


def _covers(place: Place, other: Place) -> bool:
    """Whether ``other`` begins inside ``place``."""
    begin, end = (place.line, place.column), (place.end_line, place.end_column)
    return begin <= (other.line, other.column) < end


def _case(
    suite: ET.Element,
    module: CheckedModule,
    theorem: CheckedTheorem,
    step: str,
    obligations: Sequence[CheckedObligation],
    causes: Sequence[Diagnostic],
) -> None:
    case = _add(
        suite,
        "testcase",
        classname=f"{module.name}.{theorem.name}",
        name=step[len(theorem.root.id) + 1 :] or theorem.name,
        time=f"{sum(o.seconds for o in obligations):.3f}",
    )
    worst = max(obligations, key=lambda o: rank(o.verdict))
    text = _render([*filter(None, map(failure, obligations)), *causes])
    message = f"{worst.id}: {worst.reason}"
    if worst.verdict == "omitted":
        _add(case, "skipped", message=worst.reason)
    elif worst.verdict == "error":
        _add(case, "error", text, type=causes[0].code if causes else "error", message=message)
    elif worst.verdict != "proved":
        _add(case, "failure", text, type=worst.verdict, message=message)


def _conditional(
    suite: ET.Element, module: CheckedModule, theorem: CheckedTheorem, failed: Collection[tuple[str, str]]
) -> None:
    """Mark the theorem's own case, or a new one, if the theorem depends on something unproved."""
    diagnostic = conditional_diagnostic(theorem)
    if diagnostic is None:
        return
    case = _find_own_case(suite, module, theorem)
    if any(f.state in FAILED and (shown_path(f.place.path), f.id) not in failed for f in theorem.open):
        _add(
            case,
            "failure",
            type="conditional",
            message=diagnostic.message,
            text=render_diagnostic(diagnostic),
        )
    else:
        _add(case, "skipped", message=f"conditional: {diagnostic.message}")


def _find_own_case(suite: ET.Element, module: CheckedModule, theorem: CheckedTheorem) -> ET.Element:
    """The case with the theorem's name.  It is added if only the theorem's steps have cases."""
    names = {"classname": xml_text(f"{module.name}.{theorem.name}"), "name": xml_text(theorem.name)}
    for case in suite.findall("testcase"):
        if names.items() <= case.attrib.items():
            return case
    return _add(suite, "testcase", **names, time="0.000")


def _qualify(case: ET.Element, judgement: Judgement, message: str) -> None:
    """JUnit has only one kind of pass.  A weaker one is skipped, and the conditions become the output."""
    if not judgement.is_established:
        _add(case, "skipped", message=message)
    if conditions := judgement.list_conditions():
        _add(case, "system-out", "\n".join(conditions))


def _errors(suite: ET.Element, owner: str, diagnostics: Sequence[Diagnostic], name: str = "") -> None:
    """A case for each error; with ``name``, a single case of that name for all errors."""
    errors = [d for d in diagnostics if d.severity == "error"]
    cases = [(name, errors)] if name else [(d.message, [d]) for d in errors]
    for title, about in cases:
        case = _add(suite, "testcase", classname=owner, name=title, time="0.000")
        code, message = (about[0].code, about[0].message) if about else ("error", "it could not be read")
        _add(case, "error", type=code, message=message, text=_render(about))


def _end(suite: ET.Element, diagnostics: Sequence[Diagnostic]) -> None:
    """Add the warnings as the suite's error output, and the number of cases of each kind."""
    _count_cases(suite)
    seconds = sum(float(case.get("time", "0")) for case in suite.findall("testcase"))
    suite.set("time", f"{seconds:.3f}")
    if warnings := [d for d in diagnostics if d.severity != "error"]:
        _add(suite, "system-err", text=_render(warnings))


def _count_cases(suite: ET.Element) -> None:
    cases = suite.findall("testcase")
    suite.set("tests", str(len(cases)))
    for name, tag in (("failures", "failure"), ("errors", "error"), ("skipped", "skipped")):
        suite.set(name, str(sum(case.find(tag) is not None for case in cases)))


def xml_text(text: str) -> str:
    """Replace the characters that XML 1.0 does not allow by U+FFFD."""
    return re.sub("[^\t\n\r\x20-\ud7ff\ue000-\ufffd\U00010000-\U0010ffff]", "\ufffd", text)


def _add(parent: ET.Element, tag: str, text: str = "", **attributes: str) -> ET.Element:
    element = ET.SubElement(parent, tag, {name: xml_text(value) for name, value in attributes.items()})
    element.text = xml_text(text)
    return element


def _render(diagnostics: Sequence[Diagnostic]) -> str:
    return "\n\n".join(map(render_diagnostic, diagnostics))


def _write(root: ET.Element) -> str:
    ET.indent(root)
    return '<?xml version="1.0" encoding="utf-8"?>\n' + ET.tostring(root, encoding="unicode")


def checks_junit(tables: Sequence[CheckTable]) -> str:
    """A test suite for each model of ``verify infer``."""
    root = ET.Element("testsuites", name="verify infer")
    for table in tables:
        _model_suite(root, table)
    return _write(root)


def _model_suite(root: ET.Element, table: CheckTable) -> None:
    """A violation is a failure.  A check that is open, bounded or sampled is skipped."""
    suite = _add(root, "testsuite", name=table.title)
    for error in (d for d in table.diagnostics if d.severity == "error"):
        case = _add(suite, "testcase", classname=table.title, name=error.message)
        _add(case, "error", type=error.code, text=render_diagnostic(error))
    for row in table.rows:
        case = _add(suite, "testcase", classname=table.title, name=row.name)
        if row.effect == "violated":
            _add(case, "failure", message=row.summary, text=row.trace)
        else:
            _qualify(case, row.judgement, row.summary)
    _count_cases(suite)
