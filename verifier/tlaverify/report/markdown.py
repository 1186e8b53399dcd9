"""A summary in Markdown, for a pull request or a job's summary page."""

from collections.abc import Iterator, Sequence
from textwrap import indent

from tlaverify.check.session.files import shown_place
from tlaverify.check.session.outcome.transcript import CheckedModule, CheckedTheorem, Transcript
from tlaverify.kernel.diagnostic import Diagnostic
from tlaverify.kernel.words import plural
from tlaverify.report.checks import checks_markdown
from tlaverify.report.failures import failures
from tlaverify.report.not_proved import omitted_at
from tlaverify.report.tree import rests_on, result_lines, should_fold


def markdown_lines(run: Transcript) -> Iterator[str]:
    """The unproved steps, and a table of the theorems.  If there are many modules, each has one row."""
    violated = [d for d in run.diagnostics if d.code == "violated"]
    if violated:  # a false property matters more than the proofs that it breaks
        yield from ("### False properties", "", *map(_item, violated), "")
    yield f"**{'; '.join(result_lines(run))}**"
    yield ""
    failed = [_item(d) for d in failures(run) if d.code != "omitted"]
    omitted = [f"- **omitted** at {_code(place)}" for m in run.modules if (place := omitted_at(m))]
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
            yield from (_row(module, _code(t.name), [t]) for t in module.theorems)
    if run.made.began:
        yield ""
        yield f"{_code(run.made.command)} of {run.made.began}, tlaverify {run.made.version}" + (
            f", digest of the modules {_code(run.digest[:16])}" if run.sources else ""
        )


def _row(module: CheckedModule, name: str, theorems: Sequence[CheckedTheorem]) -> str:
    """One row of the table, for theorems with the same verdict."""
    proved = sum(o.verdict == "proved" for t in theorems for o in t.obligations)
    total = sum(t.total for t in theorems)
    rests = dict.fromkeys(_code(fact) for t in theorems for fact in rests_on(t.rests_on, t.open))
    verdict = theorems[0].verdict
    return f"| {_code(module.name)} | {name} | {verdict} | {proved} of {total} | {', '.join(rests)} |"


def _item(diagnostic: Diagnostic) -> str:
    where = ""
    if diagnostic.annotations:
        first = diagnostic.annotations[0]
        where = f" at {_code(shown_place(first.place))}"
        where += f" ({_code(first.label)})" if first.label else ""
    notes = (*diagnostic.notes, *diagnostic.hints)
    rest = "; ".join(_escape(text) for text in notes if "\n" not in text)
    blocks = "".join(_block(text) for text in notes if "\n" in text)
    return f"- **{diagnostic.code}**{where}: {_code(diagnostic.message)}{f'; {rest}' if rest else ''}{blocks}"


def _block(text: str) -> str:
    """``text`` as a fenced block inside the previous list item."""
    fence = "```"
    while fence in text:
        fence += "`"
    return "\n" + indent(f"\n{fence}text\n{text}\n{fence}", "  ")


def _code(text: str) -> str:
    """``text`` as inline code, with enough backticks; vertical bars are replaced, as they end a cell."""
    text = " ".join(text.split()).replace("|", "\\|")
    ticks = "`"
    while ticks in text:
        ticks += "`"
    pad = " " if "`" in text else ""
    return f"{ticks}{pad}{text}{pad}{ticks}"


def _escape(text: str) -> str:
    return "".join(f"\\{c}" if c in "\\`*_[]<>#|" else c for c in text)
