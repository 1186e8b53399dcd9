"""The timeline of a run: a row for each worker, a bar for each obligation, a table of the slowest ones."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from tlaverify.check.session.transcript import CheckedObligation, Transcript
from tlaverify.kernel.words import plural
from tlaverify.report.html.markup import Html, tag
from tlaverify.report.html.words import badge, duration

SLOWEST = 10


def lanes_of(obligations: Sequence[CheckedObligation]) -> list[list[CheckedObligation]]:
    """Assign the obligations to the timeline's lanes.  A replacement worker continues its predecessor's lane.

    Overlapping obligations get separate lanes (a cluster runs many at the same time).
    """
    by_worker: dict[str, list[CheckedObligation]] = {}
    for one in sorted((o for o in obligations if o.worker), key=lambda o: (o.began, o.id)):
        by_worker.setdefault(one.worker, []).append(one)
    tracks: list[list[CheckedObligation]] = []
    for work in by_worker.values():
        own: list[list[CheckedObligation]] = []
        for one in work:
            _assign_lane(own, [one])
        tracks.extend(own)
    lanes: list[list[CheckedObligation]] = []
    for track in sorted(tracks, key=lambda track: (track[0].began, track[0].id)):
        _assign_lane(lanes, track)
    return lanes


def _assign_lane(lanes: list[list[CheckedObligation]], work: list[CheckedObligation]) -> None:
    """Put ``work`` into the first row that is free at that time, else into a new one."""
    free = next((lane for lane in lanes if lane[-1].ended <= work[0].began), None)
    if free is None:
        lanes.append(work)
    else:
        free.extend(work)


def timeline(run: Transcript, anchors: Mapping[str, str]) -> Html | None:
    """The section; None if nothing was checked.

    anchors  for each obligation's id, the anchor of its step.
    """
    lanes = lanes_of(run.obligations)
    if not lanes and not run.obligations:
        return None
    if not lanes:
        words = "No worker was needed: all results were in the cache, or needed no solver."
        return tag("section", tag("h2", "Timeline"), tag("p", words, class_="lead"), id="timeline")
    whole = max(run.summary.wall_s, *(o.ended for lane in lanes for o in lane), 0.001)
    rows = [
        tag(
            "div",
            tag("span", _lane_label(lane), class_="who"),
            tag("div", *(_bar(o, whole, anchors) for o in lane), class_="track"),
            class_="lane",
        )
        for lane in lanes
    ]
    ticks = [
        tag("span", f"{at:g} s", style=f"left:{100 * at / whole:.2f}%", class_="tick") for at in _ticks(whole)
    ]
    axis = tag("div", tag("span", class_="who"), tag("div", *ticks, class_="track axis"), class_="lane")
    count = plural(sum(map(len, lanes)), "obligation")
    summary = f"{count} over {whole:.1f} s in {plural(len(lanes), 'lane')}"
    return tag(
        "section",
        tag("h2", "Timeline"),
        tag("p", f"{summary}; each bar shows when a worker handled an obligation.", class_="lead"),
        tag("div", *rows, axis, class_="lanes", role="group", aria_label=f"Timeline: {summary}"),
        _slowest(run.obligations, anchors),
        id="timeline",
    )


def _lane_label(lane: Sequence[CheckedObligation]) -> str:
    workers = list(dict.fromkeys(o.worker for o in lane))
    return workers[0] if len(workers) == 1 else f"{workers[0]} and {len(workers) - 1} more"


def _bar(obligation: CheckedObligation, whole: float, anchors: Mapping[str, str]) -> Html:
    left = 100 * obligation.began / whole
    width = 100 * (obligation.ended - obligation.began) / whole
    took = duration(obligation.ended - obligation.began) or "< 1 ms"
    label = f"{obligation.id}: {obligation.verdict}, {took}, {obligation.worker}"
    return tag(
        "a",
        class_=f"bar v-{obligation.verdict}",
        href=f"#{anchors[obligation.id]}",
        style=f"left:{left:.3f}%;width:{width:.3f}%",
        title=label,
        aria_label=label,
        tabindex=-1,
    )


def _ticks(whole: float) -> list[float]:
    """At most eight axis ticks for ``whole`` seconds, at a step of 1, 2 or 5 times a power of ten."""
    step = 0.001
    while True:
        for factor in (1, 2, 5):
            if whole / (step * factor) <= 8:
                return [step * factor * n for n in range(int(0.97 * whole / (step * factor)) + 1)]
        step *= 10


def _slowest(obligations: Sequence[CheckedObligation], anchors: Mapping[str, str]) -> Html:
    worked = sorted((o for o in obligations if o.worker), key=lambda o: (o.began - o.ended, o.id))[:SLOWEST]
    head = tag(
        "tr", *(tag("th", w, scope="col") for w in ("obligation", "verdict", "worker", "from", "took"))
    )
    rows = [
        tag(
            "tr",
            tag("td", tag("a", o.id, href=f"#{anchors[o.id]}")),
            tag("td", badge(o.verdict)),
            tag("td", o.worker),
            tag("td", f"{o.began:.2f} s"),
            tag("td", duration(o.ended - o.began)),
        )
        for o in worked
    ]
    table = tag("table", tag("thead", head), tag("tbody", *rows))
    return tag(
        "details", tag("summary", f"The slowest {len(rows)}"), tag("div", table, class_="wide"), class_="more"
    )
