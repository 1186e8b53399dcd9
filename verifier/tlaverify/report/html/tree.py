"""The proof tree as nested ``details`` elements, with obligations and counterexamples in the leaves."""

import re
from collections.abc import Iterator, Mapping, Sequence

from tlaverify.check.session.outcome.transcript import (
    CheckedModule,
    CheckedObligation,
    CheckedStep,
    CheckedTheorem,
)
from tlaverify.kernel.verdict import Answer
from tlaverify.kernel.words import plural
from tlaverify.report.html.frame import badge, duration
from tlaverify.report.html.markup import Html, data_table, tag
from tlaverify.report.tree import rests_on
from tlaverify.solvers.schedule.result import Attempt


def anchors_of(modules: Sequence[CheckedModule]) -> list[dict[str, str]]:
    """For each module, the anchors of its steps and obligations, by id."""
    number = 0
    out = []
    for module in modules:
        anchors: dict[str, str] = {}
        for theorem in module.theorems:
            for step in theorem.root.walk():
                number += 1
                anchors[step.id] = f"s{number}"
            anchors |= {o.id: f"s{number}-{n}" for n, o in enumerate(theorem.obligations, 1)}
        out.append(anchors)
    return out


_NAME = re.compile(r"(<\d+>[\w*]*\.?|(LEMMA|THEOREM|PROPOSITION|COROLLARY)( \w+ ?==)?) ?")


class ProofTree:
    """The theorems of module ``number`` of the report, with the data that their parts share.

    sequents  the text of each obligation by id, if known.
    """

    def __init__(
        self, module: CheckedModule, number: int, anchors: Mapping[str, str], sequents: Mapping[str, str]
    ) -> None:
        self.number, self.anchors, self.sequents = number, anchors, sequents
        self.lines = module.text.split("\n")

    def theorem(self, theorem: CheckedTheorem) -> Html:
        rests = rests_on(theorem.rests_on, theorem.open)
        note = tag("p", "rests on ", *_list_names(rests), class_="rests") if rests else None
        return self.step(theorem.root, theorem.by_step, theorem.verdict, note)

    def step(
        self,
        step: CheckedStep,
        by_step: Mapping[str, Sequence[CheckedObligation]],
        verdict: str,
        note: Html | None = None,
    ) -> Html:
        inner = [self.step(child, by_step, child.verdict) for child in step.children if child.verdict]
        figures = [plural(step.obligations, "obligation")] if inner or step.obligations != 1 else []
        figures += [duration(step.seconds)]
        summary = tag(
            "summary",
            badge(verdict),
            tag("span", step.title, class_="name"),
            tag("span", self.words(step), class_="goal"),
            tag("span", " · ".join(f for f in figures if f), class_="figures"),
        )
        where = tag("a", self.span(step), class_="where", href=f"#m{self.number}-L{step.head.line}")
        own = [self.obligation(o) for o in by_step.get(step.id, ())]
        return tag(
            "li",
            tag(
                "details",
                summary,
                tag("div", where, note, *own, tag("ul", *inner) if inner else None, class_="below"),
                id=self.anchors[step.id],
                class_=f"step v-{verdict or 'none'}",
                open=verdict != "proved",
            ),
        )

    def statement_lines(self, step: CheckedStep) -> list[str]:
        """The lines of the step's statement, without its proof."""
        head = step.head
        lines = self.lines[head.line - 1 : head.end_line]
        if not lines:
            return []
        if len(lines) == head.end_line - head.line + 1:
            lines[-1] = lines[-1][: head.end_column - 1]
        lines[0] = lines[0][head.column - 1 :]
        while len(lines) > 1 and not lines[-1].strip():
            lines.pop()
        return lines

    def span(self, step: CheckedStep) -> str:
        """``line 3`` or ``lines 3 to 5``."""
        first, last = step.head.line, step.head.line + max(0, len(self.statement_lines(step)) - 1)
        return f"line {first}" if first == last else f"lines {first} to {last}"

    def words(self, step: CheckedStep) -> str:
        """The step's statement on one line, as in the text, without its name and keyword."""
        statement = " ".join(" ".join(self.statement_lines(step)).split())
        match = _NAME.match(statement)
        return statement[match.end() :] if match else statement

    def obligation(self, obligation: CheckedObligation) -> Html:
        return tag(
            "div",
            tag(
                "p",
                badge(obligation.verdict),
                tag("span", obligation.id.rpartition("/")[2], class_="kind"),
                tag("span", _proof_summary(obligation), class_="account"),
            ),
            *(tag("p", str(part), class_="reason") for part in obligation.parts),
            tag("p", obligation.reason, class_="reason") if obligation.reason else None,
            *self.parts(obligation),
            class_=f"obligation v-{obligation.verdict}",
            id=None if obligation.counterexample else self.anchors[obligation.id],
            data_verdict=obligation.verdict,
            data_seconds=f"{obligation.seconds:.4f}",
            data_name=obligation.id,
        )

    def parts(self, obligation: CheckedObligation) -> Iterator[Html]:
        """The details that appear after a click."""
        if obligation.counterexample:
            lines = "\n".join(obligation.counterexample)
            yield _collapsible("counterexample", tag("pre", lines, id=self.anchors[obligation.id]))
        sequent = self.sequents.get(obligation.id, obligation.goal)
        if sequent:
            label = "obligation" if obligation.id in self.sequents else "goal"
            yield _collapsible(label, tag("pre", sequent))
        if len(obligation.tried) > 1 or (obligation.tried and obligation.verdict != "proved"):
            rows = [_attempt_row(attempt) for attempt in obligation.tried]
            table = data_table(("pass", "solver", "answer", "time", "note"), rows)
            queries = "query" if len(rows) == 1 else "queries"
            yield _collapsible(f"{len(rows)} {queries} tried", table)


def _attempt_row(attempt: Attempt) -> Html:
    version, answer, seconds, note = "", "–", 0.0, attempt.note
    if (outcome := attempt.outcome) is not None:  # otherwise the pass did not apply
        version, answer, seconds = outcome.version, outcome.answer.value, outcome.seconds
        note = note or outcome.reason
    return tag(
        "tr",
        tag("td", f"{attempt.name} ({attempt.encoding})" if attempt.encoding else attempt.name),
        tag("td", f"{attempt.solver} {version}".strip()),
        tag("td", answer),
        tag("td", duration(seconds)),
        tag("td", f"{note}{' (from the cache)' if attempt.cached else ''}".strip()),
    )


def _collapsible(label: str, body: Html) -> Html:
    return tag("details", tag("summary", label), body, class_="more")


def _proof_summary(obligation: CheckedObligation) -> str:
    """The solver, the encoding and the time of the proof."""
    if obligation.verdict != "proved":
        return duration(obligation.seconds)
    if obligation.solver == "trivial":
        return "the goal is one of the facts"
    took = duration(obligation.seconds)
    cached = any(t.cached and t.outcome and t.outcome.answer is Answer.UNSAT for t in obligation.tried)
    words = f"{obligation.solver} {obligation.version} on {obligation.encoding}"
    return " · ".join(w for w in (words, took, "from the cache" if cached else "") if w)


def _list_names(names: Sequence[str]) -> Iterator[str]:
    for n, name in enumerate(names):
        if n:
            yield ", "
        yield tag("code", name)
