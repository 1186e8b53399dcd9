"""What the gate says after an edit, and what that costs: ``python -m bench gate_drill guards|edits``.

``guards`` replaces each guard of each action of three specifications by TRUE, one at a time.  Where the gate
shows no counterexample, ``verify inductive`` says whether the invariant is still inductive.  The exit code is
1 if the gate calls a proof stale whose invariant is not.

``edits`` makes five harmless edits to specifications with generated proofs, and adds up the CPU seconds of
the gate with ``--trust-cache`` and of ``verify repair``.  Run it beside itself with ``--verify OTHER``.
"""

import argparse
import json
import shutil
import sys
import tempfile
from collections import Counter
from collections.abc import Iterator
from pathlib import Path
from typing import Final

from processes import Cost, adopt_orphans, cost_of

from tlaverify.check.proofs.edit import Edit, ModuleEditor
from tlaverify.language.syntax import ast
from tlaverify.language.syntax.walk import nodes
from tlaverify.search.repair.statements import collect_names, index_units, list_conjuncts, reach_names

ROOT: Final = Path(__file__).parents[1]
_BAKERY: Final = "-p TypeOK -p SyncInv -p NumInv -p Inv"
GUARDED: Final = {
    "specs/paxos/PaxosHistVar": ("-p Inv", ()),
    "specs/bakery/BakeryDeconstructedAtomic": (_BAKERY, ("BakeryData", "BakeryDeconstructedAtomicAuto")),
    "specs/broadcast/ReliableBroadcast": (
        "-p Agreement -p Integrity -p Relay -p Inv",
        ("ReliableBroadcastProof",),
    ),
}
"""Each specification with its invariant, and with the other modules that its proof needs."""

_RESTART: Final = (
    r"Restart(r) == commit' = [commit EXCEPT ![r] = 0] /\ UNCHANGED <<view, status, lastNormal, log, msgs>>"
)
_SKIP: Final = r"""Skip(i) == pc[<<i>>] = "cs" /\ pc' = [pc EXCEPT ![<<i>>] = "P"] /\ UNCHANGED <<number, localNum, localCh>>"""  # noqa: E501
_ATOMIC, _PLAIN = "specs/bakery/BakeryDeconstructedAtomic", "specs/bakery/BakeryDeconstructed"
EDITS: Final = (
    ("new action", _ATOMIC, _BAKERY, "", {"main(i) ==": f"{_SKIP}\nmain(i) == Skip(i) \\/"}),
    ("renamed action", _ATOMIC, _BAKERY, "", {"Lb(i, j)": "Lower(i, j)"}),
    ("new helper", _PLAIN, _BAKERY, "", {'cs(i) ==\n  /\\ pc[<<i>>] = "cs"': 'Inside(i) == pc[<<i>>] = "cs"\ncs(i) ==\n  /\\ Inside(i)'}),  # noqa: E501
    ("split action", _PLAIN, _BAKERY, "", {"main(i) ==": "Early(i) == ncs(i) /\\ number[i] = 0\nmain(i) == Early(i) \\/"}),  # noqa: E501
    ("new action", "tests/data/induction/ViewChange", "-p Round4", "Lemmas", {"\nNext ==": f"\n{_RESTART}\nNext ==", "Elect(r)\n": "Elect(r) \\/ Restart(r)\n"}),  # noqa: E501
)  # fmt: skip
"""The kind, the specification, its invariant, the module that has that, and the replacements."""


class Project:
    """A copy of some modules, with a cache of its own."""

    def __init__(self, folder: Path, verify: str, specification: str, others: tuple[str, ...]) -> None:
        source = ROOT / f"{specification}.tla"
        for name in (source.stem, *others):
            for file in source.parent.glob(f"{name}.*"):
                shutil.copy(file, folder)
        self.file, self._verify = folder / source.name, verify

    def run(self, words: str) -> Cost:
        flags = "--jobs", "1", "--cache-dir", ".cache"
        return cost_of([self._verify, *words.split(), *flags], self.file.parent)


def list_guards(editor: ModuleEditor) -> Iterator[tuple[str, ast.Node]]:
    """The conjuncts of the actions that say nothing about the next state, each with its action's name."""
    units = index_units(editor.tree)

    def is_action(node: ast.Node) -> bool:
        reached = (units[name] for name in reach_names(collect_names(node), units) if name in units)
        return any(
            "'" in editor.source(part) or "UNCHANGED" in editor.source(part) for part in (node, *reached)
        )

    def visit(node: ast.Expr) -> Iterator[ast.Node]:
        for part in list_conjuncts(node):
            if not is_action(part):
                inner = (n for n in nodes(part) if isinstance(n, ast.Junction) and list_conjuncts(n)[1:])
                yield from (part, *(item for junction in inner for item in list_conjuncts(junction)))
            elif isinstance(body := getattr(part, "body", None), ast.Expr):
                yield from visit(body)

    used = reach_names(["Next"], units)
    for name, unit in units.items():
        if name in used and isinstance(unit, ast.OpDef) and is_action(unit.body):
            yield from ((name, guard) for guard in visit(unit.body))


def delete_guards(verify: str, names: list[str]) -> bool:
    outcomes = Counter[str]()
    print("| Specification | Action | Guard | Gate | `inductive` | CPU s |\n|---|---|---|---|---|---:|")
    for specification, (invariant, others) in GUARDED.items():
        if names and Path(specification).name not in names:
            continue
        with tempfile.TemporaryDirectory() as folder:
            project = Project(Path(folder), verify, specification, others)
            assert project.run("ledger update").code == 0
            assert project.run("ledger check --trust-cache").code == 0
            editor = ModuleEditor(project.file.read_text("utf-8"))
            for action, guard in list_guards(editor):
                edit = Edit(editor.start(guard), editor.end(guard), "TRUE")
                project.file.write_text(editor.apply([edit]), "utf-8")
                gate = project.run("ledger check --trust-cache --json")
                outcome, truth = json.loads(gate.output)["outcome"], ""
                if outcome not in ("false", "not inductive") and gate.code:
                    code = project.run(f"inductive {project.file.name} {invariant} -x").code
                    truth = {0: "inductive", 10: "not inductive"}.get(code, "unknown")
                outcomes[f"{outcome}, {truth}".rstrip(", ")] += 1
                shown = " ".join(editor.source(guard).split())[:50]
                cells = project.file.stem, action, f"`{shown}`", outcome, truth, f"{gate.cpu:.0f}"
                print(f"| {' | '.join(cells)} |", flush=True)
    print("", *(f"{count:4} {outcome}" for outcome, count in outcomes.most_common()), sep="\n")
    return not outcomes["stale, not inductive"]


def repair_edits(verify: str) -> bool:
    total, is_repaired = 0.0, True
    for kind, specification, invariant, lemmas, changes in EDITS:
        with tempfile.TemporaryDirectory() as folder:
            project = Project(Path(folder), verify, specification, (lemmas or "BakeryData",))
            project.run(f"inductive {lemmas or project.file.stem}.tla {invariant} --write")
            project.run("ledger update --max-states 1000")
            project.run("ledger check --trust-cache --max-states 1000")
            text = project.file.read_text("utf-8")
            for old, new in changes.items():
                assert old in text
                text = text.replace(old, new)
            project.file.write_text(text, "utf-8")
            gate = project.run("ledger check --trust-cache --max-states 1000")
            repair = project.run("repair --write --max-states 1000")
            total, is_repaired = total + gate.cpu + repair.cpu, is_repaired and ": repaired," in repair.output
            figures = f"gate {gate.code} in {gate.cpu:.1f} s, repair {repair.code} in {repair.cpu:.1f} s"
            print(f"{project.file.stem}, {kind}: {figures}", flush=True)
    print(f"total: {total:.1f} s")
    return is_repaired


def main() -> int:
    parser = argparse.ArgumentParser(description=(__doc__ or "").splitlines()[0])
    parser.add_argument("drill", choices=("guards", "edits"))
    parser.add_argument("names", nargs="*", metavar="SPECIFICATION")
    parser.add_argument("--verify", default=str(Path(sys.executable).with_name("verify")))
    flags = parser.parse_args()
    adopt_orphans()
    is_good = (
        delete_guards(flags.verify, flags.names) if flags.drill == "guards" else repair_edits(flags.verify)
    )
    return int(not is_good)


if __name__ == "__main__":
    sys.exit(main())
