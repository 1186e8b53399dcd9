"""The HTML report: a single file without dependencies.  It is readable without scripts."""

from collections import Counter
from collections.abc import Mapping, Sequence

from tlaverify.check.session.files import shown_path, shown_place
from tlaverify.check.session.outcome.results import VERDICTS, rank
from tlaverify.check.session.outcome.transcript import CheckedModule, CheckedObligation, Transcript
from tlaverify.kernel.diagnostic import Diagnostic
from tlaverify.kernel.structs import replace
from tlaverify.kernel.words import plural
from tlaverify.report.diagnostics import Lines, cut_text, render_diagnostic
from tlaverify.report.failures import FAILED, conditional_diagnostic
from tlaverify.report.html.behaviour import show_behaviour
from tlaverify.report.html.frame import badge, checks_section, duration, footer, resource, whole_page
from tlaverify.report.html.listing import listing
from tlaverify.report.html.markup import Html, data_table, tag
from tlaverify.report.html.proof_graph import LemmaDiagram, graph_section
from tlaverify.report.html.tree import ProofTree, anchors_of
from tlaverify.report.not_proved import omitted_at
from tlaverify.report.tree import result_lines


def to_html(
    run: Transcript, sequents: Mapping[str, str] | None = None, graph: LemmaDiagram | None = None
) -> str:
    """The run as an HTML page.

    sequents  the text of each obligation by id, if known; otherwise the page shows the goal.
    graph     the proof graph of an invariant that was found.
    """
    anchors = anchors_of(run.modules)
    failing = [
        _failing(o, names[o.id], f"m{number}-L{o.place.line}")
        for number, (module, names) in enumerate(zip(run.modules, anchors, strict=True))
        for theorem in module.theorems
        for o in theorem.obligations
        if o.verdict in FAILED and not o.is_unfinished
    ]
    modules = [
        _module(module, number, names, sequents or {}, many=len(run.modules) > 1)
        for number, (module, names) in enumerate(zip(run.modules, anchors, strict=True))
    ]
    several = sum(len(table.rows) for table in run.models) > 1
    headline = (
        _headline(run) if graph is None or several else f"{graph.parts[0].name}: {_headline(run).lower()}"
    )
    return whole_page(
        f"{headline} – verify",
        tag("a", "Skip to the proofs", href="#proofs", class_="skip"),
        _header(run, headline),
        tag(
            "main",
            checks_section(run.models),
            _problems(run, failing),
            graph_section(graph) if graph is not None else None,
            _overview(run),
            tag("section", tag("h2", "Proofs"), _filters(run), *modules, id="proofs", tabindex=-1),
        ),
        footer(run),
        script=resource("report.js"),
    )


def _headline(run: Transcript) -> str:
    if run.interrupted:
        return "Interrupted"
    if not run.obligations and not run.models:
        return "Nothing was checked"
    if worst := next((d for d in run.diagnostics if d.code == "violated"), None):
        return worst.message[0].upper() + worst.message[1:]
    if any(d.severity == "error" for d in run.diagnostics):
        return "There are errors"
    if _has_open_check(run):
        return "Not everything is proved"
    if all(o.verdict == "proved" for o in run.obligations) and not any(t.open for t in run.theorems):
        if any(row.status != "proved" for table in run.models for row in table.rows):
            return "All checks pass"
        return "Everything selected is proved" if run.partial else "All proved"
    return "Not everything is proved"


def _has_open_check(run: Transcript) -> bool:
    return any(row.effect in ("open", "violated") for table in run.models for row in table.rows)


def _header(run: Transcript, headline: str) -> Html:
    worst = max((o.verdict for o in run.obligations), key=rank, default="")
    if worst == "proved" and any(t.open for t in run.theorems):
        worst = "conditional"
    word = ""
    if run.models and worst in ("", "proved"):
        worst, word = ("unknown", "open") if _has_open_check(run) else ("proved", "passed")
    errors = run.interrupted or any(d.severity == "error" for d in run.diagnostics)
    counts = _count_verdicts(run)
    # One failure decides the result, so the share of the proved obligations would mislead.
    has_failed = errors or _has_open_check(run) or worst in FAILED
    legend = [tag("li", badge(verdict), tag("strong", str(n))) for verdict, n in counts]
    return tag(
        "header",
        tag("p", tag("code", run.made.command), class_="eyebrow"),
        tag("h1", badge("error") if errors else badge(worst, word), headline),
        tag("p", "; ".join(result_lines(run)), class_="lead"),
        None if has_failed else _draw_shares(counts),
        tag("ul", *legend, class_="legend", aria_label="Obligations by verdict"),
        class_="top",
    )


def _draw_shares(counts: Sequence[tuple[str, int]]) -> Html:
    total = max(1, sum(n for _, n in counts))
    parts = (
        tag("span", class_=f"part v-{verdict}", style=f"width:{100 * n / total:.3f}%", title=f"{n} {verdict}")
        for verdict, n in counts
    )
    return tag("div", *parts, class_="meter", aria_hidden="true")


def _count_verdicts(run: Transcript) -> list[tuple[str, int]]:
    counts = Counter(obligation.verdict for obligation in run.obligations)
    return [(verdict, counts[verdict]) for verdict in VERDICTS if counts[verdict]]


def _problems(run: Transcript, failing: Sequence[Html]) -> Html | None:
    """The problems: failures, theorems that depend on something unproved, omitted proofs, and notes."""
    errors = [d for d in run.diagnostics if d.severity == "error"]
    notes = [d for d in run.diagnostics if d.severity != "error"]
    conditional = [d for d in map(conditional_diagnostic, run.theorems) if d is not None]
    omitted = [place for m in run.modules if (place := omitted_at(m))]
    if not any((failing, errors, notes, conditional, omitted)):
        return None
    texts = {shown_path(m.path): m.text.split("\n") for m in run.modules}

    def lines(path: str) -> Sequence[str]:
        return texts.get(shown_path(path), ())

    return tag(
        "section",
        tag("h2", "Problems"),
        *(_diagnostic(d, lines) for d in errors if d.illustration),
        tag("ul", *failing, class_="failing") if failing else None,
        *(_diagnostic(d, lines) for d in errors if not d.illustration),
        _summarise_conditional([_diagnostic(d, lines) for d in conditional], bool(failing or errors)),
        _summarise_omitted_proofs(omitted, dict(_count_verdicts(run))["omitted"]) if omitted else None,
        *(_diagnostic(d, lines) for d in notes),
        id="amiss",
    )


def _summarise_omitted_proofs(places: Sequence[str], count: int) -> Html:
    """One line for all omitted proofs; their places appear after a click."""
    summary = tag("summary", badge("omitted"), f" {plural(count, 'proof')}")
    return tag("details", summary, tag("ul", *(tag("li", p) for p in places), class_="where"), class_="gaps")


def _summarise_conditional(boxes: Sequence[Html], has_failure: bool) -> Html | None:
    """After a failure, these only repeat it, so they appear after a click."""
    summary = tag("summary", badge("conditional"), f" {plural(len(boxes), 'theorem')}")
    return tag("details", summary, *boxes, class_="gaps", open=not has_failure) if boxes else None


def _diagnostic(diagnostic: Diagnostic, lines: Lines) -> Html:
    if whole := diagnostic.illustration:
        diagnostic = replace(diagnostic, notes=tuple(note for note in diagnostic.notes if note != whole.note))
    return tag(
        "div",
        tag("pre", render_diagnostic(diagnostic, lines)),
        tag("div", *show_behaviour(whole.picture), class_="beside") if whole else None,
        class_=f"diagnostic {diagnostic.severity}",
        role="note",
    )


def _failing(obligation: CheckedObligation, anchor: str, line: str) -> Html:
    """An entry with links to the counterexample or obligation and to its line in the text."""
    place = shown_place(obligation.place)
    goal = " ".join(obligation.goal.split())
    return tag(
        "li",
        badge(obligation.verdict),
        tag("a", obligation.where, href=f"#{anchor}", data_line=line),
        tag("code", cut_text(goal, 120)) if goal else None,
        tag("span", obligation.failing or obligation.reason, class_="reason"),
        tag("span", place, class_="where"),
    )


def _overview(run: Transcript) -> Html | None:
    """A table of the modules, if there are several."""
    if len(run.modules) < 2:
        return None
    words = ("module", "verdict", "theorems", "steps", "obligations", "solvers")
    rows = []
    for number, module in enumerate(run.modules):
        steps = [s for t in module.theorems for s in t.root.walk() if s.verdict and s is not t.root]
        obligations = [o for t in module.theorems for o in t.obligations]
        rows.append(
            tag(
                "tr",
                tag("th", tag("a", module.name, href=f"#m{number}"), scope="row"),
                tag("td", badge(_worst(module))),
                tag("td", _share([t.verdict for t in module.theorems])),
                tag("td", _share([s.verdict for s in steps])),
                tag("td", _share([o.verdict for o in obligations])),
                tag("td", duration(sum(o.seconds for o in obligations)) or "–"),
            )
        )
    return tag("section", tag("h2", "Modules"), data_table(words, rows, "modules"), id="modules")


def _worst(module: CheckedModule) -> str:
    if not module.readable:
        return "error"
    verdicts = [o.verdict for t in module.theorems for o in t.obligations]
    verdicts += ["omitted" for t in module.theorems if t.verdict == "omitted"]
    if set(verdicts) <= {"proved"}:
        for verdict in ("conditional", "partial"):
            if any(t.verdict == verdict for t in module.theorems):
                return verdict
    return max(verdicts, key=rank, default="")


def _share(verdicts: list[str]) -> str:
    proved = verdicts.count("proved")
    return str(proved) if proved == len(verdicts) else f"{proved} of {len(verdicts)}"


def _filters(run: Transcript) -> Html:
    """The filters.  They need a script, which also makes them visible."""
    boxes = [
        tag(
            "label",
            tag("input", type="checkbox", name="verdict", value=verdict, checked=True),
            badge(verdict),
            str(n),
        )
        for verdict, n in _count_verdicts(run)
    ]
    times = (("0", "any time"), ("0.01", "10 ms or more"), ("0.1", "0.1 s or more"), ("1", "1 s or more"))
    return tag(
        "form",
        tag("fieldset", tag("legend", "Verdict"), *boxes),
        tag(
            "label",
            "Solver time ",
            tag("select", *(tag("option", word, value=value) for value, word in times), name="least"),
        ),
        tag("label", "Name ", tag("input", type="search", name="words", placeholder="<1>2 or a theorem")),
        tag("button", "Unfold all", type="button", name="unfold"),
        tag("button", "Fold all", type="button", name="fold"),
        tag("output", aria_live="polite"),
        class_="filters",
        hidden=True,
    )


def _module(
    module: CheckedModule, number: int, anchors: Mapping[str, str], sequents: Mapping[str, str], many: bool
) -> Html:
    verdict = _worst(module)
    figures = plural(len(module.theorems), "theorem")
    summary = tag(
        "summary",
        badge(verdict),
        tag("h3", module.name),
        tag("span", shown_path(module.path), class_="where"),
        tag("span", figures, class_="figures"),
    )
    text = tag("pre", listing(module, number, anchors), class_="listing", tabindex=0) if module.text else None
    tree = ProofTree(module, number, anchors, sequents)
    proofs = tag("ul", *map(tree.theorem, module.theorems), class_="tree") if module.theorems else None
    inside = tag(
        "div",
        tag("div", proofs, class_="proof") if proofs is not None else None,
        tag(
            "div",
            text or "The text could not be read.",
            class_="source",
            role="region",
            aria_label=f"Text of {module.name}",
        ),
        class_="columns" if proofs is not None else "columns alone",
    )
    return tag(
        "details",
        summary,
        inside,
        class_=f"module v-{verdict or 'none'}",
        id=f"m{number}",
        open=not many or verdict not in ("proved", ""),
    )
