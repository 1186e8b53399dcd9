"""A summary in Markdown, for a pull request or a job's summary page."""

from collections.abc import Iterator, Sequence
from textwrap import indent

from tlaverify.check.session.files import shown_place
from tlaverify.check.session.outcome.transcript import CheckedModule, CheckedTheorem, Transcript
from tlaverify.kernel.diagnostic import Diagnostic
from tlaverify.kernel.words import plural
from tlaverify.report.checks import checks_markdown
from tlaverify.report.failures import failures
from tlaverify.report.markdown_text import code_in_cell, fenced_block, inline_code, plain_text
from tlaverify.report.not_proved import omitted_at
from tlaverify.report.tree import rests_on, result_lines, should_fold


def markdown_lines(run: Transcript) -> Iterator[str]:
    """The unproved steps, and a table of the theorems.  If there are many modules, each has one row."""
    violated = [d for d in run.diagnostics if d.code == "violated"]
    if violated:  # a false property matters more than the proofs that it breaks
        yield from ("### False properties", "", *map(_item, violated), "")
    yield f"**{plain_text('; '.join(result_lines(run)))}**"
    yield ""
    failed = [_item(d) for d in failures(run) if d.code != "omitted"]
    omitted = [f"- **omitted** at {inline_code(place)}" for m in run.modules if (place := omitted_at(m))]
    problems = [_item(d) for d in run.diagnostics if d not in violated]
    for title, items in (("Not proved", [*failed, *omitted]), ("Errors and warnings", problems)):
        if items:
            yield from (f"### {title}", "", *items, "")
    yield from checks_markdown(run.models)
    if run.theorems:
        yield "| module | theorem | verdict | obligations | rests on |"
        yield "|---|---|---|---|---|"
    folded = should_fold(run.modules)
    for module in run.modules:
        if folded and module.theorems and all(t.verdict == "proved" for t in module.theorems):
            yield _row(module, plural(len(module.theorems), "theorem"), module.theorems)
        else:
            yield from (_row(module, code_in_cell(t.name), [t]) for t in module.theorems)
    if run.made.began:
        yield ""
        yield f"{inline_code(run.made.command)} of {run.made.began}, tlaverify {run.made.version}" + (
            f", digest of the modules {inline_code(run.digest[:16])}" if run.sources else ""
        )


def _row(module: CheckedModule, name: str, theorems: Sequence[CheckedTheorem]) -> str:
    """One row of the table, for theorems with the same verdict."""
    proved = sum(o.verdict == "proved" for t in theorems for o in t.obligations)
    total = sum(t.total for t in theorems)
    rests = dict.fromkeys(code_in_cell(fact) for t in theorems for fact in rests_on(t.rests_on, t.open))
    verdict = theorems[0].verdict
    return f"| {code_in_cell(module.name)} | {name} | {verdict} | {proved} of {total} | {', '.join(rests)} |"


def _item(diagnostic: Diagnostic) -> str:
    where = ""
    if diagnostic.annotations:
        first = diagnostic.annotations[0]
        where = f" at {inline_code(shown_place(first.place))}"
        where += f" ({inline_code(first.label)})" if first.label else ""
    notes = (*diagnostic.notes, *diagnostic.hints)
    rest = "; ".join(plain_text(text) for text in notes if "\n" not in text)
    blocks = "".join("\n" + indent(f"\n{fenced_block(text)}", "  ") for text in notes if "\n" in text)
    said = "; ".join(filter(None, [inline_code(diagnostic.message), rest]))
    return f"- **{diagnostic.code}**{where}: {said}{blocks}"
