"""``python -m bench infer_properties EXAMPLES work|unseen``: how many PROPERTYs ``verify infer`` proves.

EXAMPLES is a checkout of tlaplus/Examples. A PROPERTY counts if the manifest says that TLC confirms its model
by an exhaustive search in 30 seconds. The hash of its folder's name assigns it to one of two halves, so that
no specification is in both. For the unseen half, only the counts are printed.
"""

from __future__ import annotations

import argparse
import hashlib
import json
from collections import Counter
from collections.abc import Iterator
from pathlib import Path

from infer_models import VERIFY, run_limited

from tlaverify.check.session.workspace import Workspace
from tlaverify.induction.question.subject import Question, read_subject
from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.models.modelcheck.results import CheckKind
from tlaverify.models.states.tlc.configuration import read_configuration
from tlaverify.search.properties.parts import Initially, Liveness, TemporalReader, Variables

HALVES = ("work", "unseen")


def models(examples: Path, half: str) -> Iterator[tuple[Path, Path, list[str]]]:
    """The module, the configuration and the names of the PROPERTYs of each model in one half."""
    for manifest in sorted(examples.glob("specifications/*/manifest.json")):
        if HALVES[hashlib.sha256(manifest.parent.name.encode()).digest()[0] % 2] != half:
            continue
        for module in json.loads(manifest.read_text(encoding="utf-8"))["modules"]:
            for model in module["models"]:
                confirmed = (model["result"], model["mode"]) == ("success", "exhaustive search")
                if confirmed and model["runtime"] <= "00:00:30":
                    path = examples / model["path"]
                    names = read_configuration(path.read_text(encoding="utf-8"), str(path)).named(
                        "properties"
                    )
                    if names:
                        yield examples / module["path"], path, list(names)


def kind_of(module: Path, configuration: Path, name: str, roots: list[Path]) -> str:
    """``refinement`` has an initial predicate; otherwise ``liveness`` has a liveness part."""
    try:
        subject = read_subject(Question(module, (name,), configuration=configuration), Workspace(), roots)
    except DiagnosticError:
        return "unread"
    (check,) = subject.checks
    if check.kind is CheckKind.INVARIANT or check.formula is None:
        return "invariant"
    parts = TemporalReader(subject.system, Variables(subject.system)).list_parts(check.formula)
    claims = {type(part.claim) for part in parts}
    return "refinement" if Initially in claims else "liveness" if Liveness in claims else "action"


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("examples", type=Path)
    parser.add_argument("half", choices=HALVES)
    parser.add_argument("--seconds", type=int, default=120, help="of CPU for each property")
    parser.add_argument("--model-seconds", type=int, default=0, help="of CPU for each model, instead")
    parser.add_argument("-I", dest="roots", type=Path, action="append", default=[])
    flags = parser.parse_args()
    counts: Counter[tuple[str, str]] = Counter()
    total = 0.0
    for module, configuration, names in models(flags.examples, flags.half):
        words = [str(VERIFY), "infer", str(module), "--config", str(configuration), "--max-states", "2000"]
        words += [
            w for flag, values in (("-p", names), ("-I", flags.roots)) for v in values for w in (flag, str(v))
        ]
        document, _, seconds = run_limited(
            [*words, "--json", "--jobs", "1", "--no-cache"], flags.model_seconds or flags.seconds * len(names)
        )
        total += seconds
        statuses = {c["name"]: c["status"] for c in json.loads(document or "{}").get("checks", ())}
        for name in names:
            status, kind = statuses.get(name, "no answer"), kind_of(module, configuration, name, flags.roots)
            counts[kind, status if status in ("proved", "violated", "no answer") else "open"] += 1
            if flags.half == "work":
                print(
                    configuration.relative_to(flags.examples),
                    name,
                    kind,
                    status,
                    f"{seconds:.0f} s",
                    flush=True,
                )
    for kind in sorted({kind for kind, _ in counts}):
        own = {status: n for (other, status), n in counts.items() if other == kind}
        print(f"{kind}: {own.get('proved', 0)} of {sum(own.values())} proved", own)
    print(f"{total:.0f} s of CPU")


if __name__ == "__main__":
    main()
