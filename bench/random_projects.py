"""Compare how TLC and we read random projects of several files.

    python -m bench random_projects ANSWERS.json [--tlc CLASSPATH --count N] [--keep FOLDER]
    python -m bench random_projects --proofs [--count N] [--keep FOLDER]

A project has modules in its own folder and in two -I folders, nested and appended modules, instances, and few
names, so that they repeat.  Its main module defines ``Probe``.  With ``--tlc``, a recent TLC with the
CommunityModules evaluates it, and the values go to ANSWERS.json.  Then ``verify check`` must find the same
value, or refuse the project.  The exit code is 1 if it does neither.

With ``--proofs``, the projects cite theorems instead (``random_citations``).

TLC can be wrong, too: project 653 shows ``findings/tlc-inherited-constant-ignores-with.sh``.
"""

import argparse
import hashlib
import io
import json
import re
import subprocess
import sys
import tempfile
from collections import Counter
from contextlib import redirect_stderr, redirect_stdout
from dataclasses import dataclass, field
from itertools import count
from pathlib import Path
from random import Random

from random_citations import check_project

from tlaverify.frontends.cli.start import run

FOLDERS = ("", "lib/", "more/")
# A library module, one that extends it, another definition of one of its operators, and a use of that.
LIBRARY = (
    ("Quorum", "QuorumTheorems", "QuorumSystem(S) == {S}", "QuorumSystem({1})"),
    ("Functions", "FunctionTheorems", "Range(f) == DOMAIN f", "Range(<<7>>)"),
    ("Relation", "Relation", "IsReflexive(R, S) == FALSE", "IsReflexive(<<>>, {})"),
    ("Option", "Option", "Some(e) == [other |-> e]", "Some(1)"),
    ("FiniteSetsExt", "FiniteSetsExt", "Max(S) == 0", "FoldSet(LAMBDA e, s : <<e, s>>, Max({3}), {1, 2})"),
)


@dataclass
class Draft:
    """A module's text, the expressions and the actions that it offers, and its parameters."""

    name: str
    extends: list[str] = field(default_factory=list)
    lines: list[str] = field(default_factory=list)
    values: list[str] = field(default_factory=list)
    actions: list[str] = field(default_factory=list)
    parameters: list[str] = field(default_factory=list)
    nested: list[Draft] = field(default_factory=list)

    def text(self) -> str:
        extends = [f"EXTENDS {', '.join(dict.fromkeys(self.extends))}"] if self.extends else []
        return "\n".join([f"---- MODULE {self.name} ----", *extends, *self.lines, "====", ""])


class Project:
    """Writes one project.  It does not know what the text means; that is for TLC to say."""

    def __init__(self, seed: int) -> None:
        self.random = Random(seed)
        self.numbers = count(1)
        self.files: dict[str, str] = {}
        self.appended: list[str] = []
        self.modules: list[Draft] = []
        if self.chance(0.3):
            self.add_library()
        for name in "ABC"[: self.random.randint(1, 3)]:
            draft = self.module(name)
            self.store(name, draft.text())
            self.modules.append(draft)
        main = self.module("Main")
        if len(main.actions) > 1:
            main.values.append("ENABLED (" + " /\\ ".join(main.actions) + ")")
        main.extends.append("TLC")
        main.lines += [f"Probe == <<{', '.join(dict.fromkeys(main.values))}>>", "Claim == CLAIM"]
        main.lines += ["Init == x = 0", "Next == x' = 0"]
        self.files["Main.tla"] = main.text() + "".join(self.appended)
        constant = "CONSTANT K = 0\n" if "K" in main.parameters else ""
        self.files["Main.cfg"] = f"{constant}INIT Init\nNEXT Next\nINVARIANT Claim\n"

    def chance(self, probability: float) -> bool:
        return self.random.random() < probability

    def mark(self) -> str:
        """A value that tells which definition was read; ``store`` adds the file."""
        return f'"@{next(self.numbers)}"'

    def store(self, name: str, text: str) -> None:
        """Put versions of a module in one or two places."""
        for place in self.random.sample((*FOLDERS, "end"), self.random.choice((1, 2))):
            version = text.replace("@", place)
            if place == "end":
                self.appended.append(version)
            else:
                self.files[f"{place}{name}.tla"] = version

    def add_library(self) -> None:
        name, user, definition, use = self.random.choice(LIBRARY)
        if self.chance(0.7):
            self.store(name, Draft(name, lines=[definition]).text())
        self.modules += [Draft(name, values=[use]), Draft(user, values=[use])]

    def module(self, name: str, outer: Draft | None = None) -> Draft:
        draft = Draft(name)
        others = [m for m in self.modules if m.name != name]
        for other in self.random.sample(others, min(len(others), self.random.randint(0, 2))):
            draft.extends.append(other.name)
            draft.values += other.values
            draft.actions += other.actions
            draft.parameters += other.parameters
            draft.nested += other.nested
        if outer is None:
            self.declare(draft)
        own = "Size" if self.chance(0.4) else f"Own{next(self.numbers)}"
        if own not in draft.values and (outer is None or own not in outer.values):
            self.define(draft, own, self.mark())
        if outer is None and self.chance(0.3):
            self.nest(draft)
        choices = [*others, *draft.nested, *draft.nested]
        for _ in range(self.random.randint(int(name == "Main"), 2) if choices and outer is None else 0):
            self.instantiate(draft, self.random.choice(choices))
        if self.chance(0.1):
            comment = self.random.choice(("a", "é", "🔒", "\t"))
            indent = " " * self.random.randint(10, 11)
            self.define(
                draft, f"List{next(self.numbers)}", f"\n(* {comment} *) ~ /\\ TRUE\n{indent}/\\ FALSE"
            )
        seen = self.random.sample(draft.values, min(2, len(draft.values)))
        self.define(draft, f"Seen{next(self.numbers)}", f"<<{', '.join([*seen, self.mark()])}>>")
        if self.chance(0.2):
            draft.values.append(f"{draft.values[-1]}!1")
        return draft

    def define(self, draft: Draft, name: str, body: str) -> None:
        draft.lines.append(f"{name} == {body}")
        draft.values.append(name)

    def declare(self, draft: Draft) -> None:
        number = next(self.numbers)
        if "K" not in draft.parameters and self.chance(0.25):
            draft.parameters.append("K")
            draft.lines += ["CONSTANT K", f"LOCAL Hidden{number} == K"]
            self.define(draft, f"Given{number}", f"<<Hidden{number}>>")
        if "x" not in draft.parameters and (draft.name == "Main" or self.chance(0.3)):
            draft.parameters.append("x")
            draft.lines += ["VARIABLE x", f"Set{number} == x' = {number}"]
            draft.actions.append(f"Set{number}")
            self.define(draft, f"Can{number}", f"ENABLED (x = 0 /\\ Set{number})")
            if self.chance(0.3):
                body = f"ENABLED (a /\\ Set{number})"
                if self.chance(0.5):
                    draft.lines.append(f"Apply{number}(F(_), e) == F(e)")
                    body = f"Apply{number}(LAMBDA b : ENABLED (b /\\ Set{number}), a)"
                draft.lines.append(f"Also{number}(a) == {body}")
                argument = self.random.choice(("TRUE", "x = 0", "x' = 0"))
                draft.values.append(f"Also{number}({argument})")

    def nest(self, draft: Draft) -> None:
        inner = self.module(f"Part{next(self.numbers)}", draft)
        draft.lines.append(inner.text().replace("@", "@inner"))
        draft.nested.append(inner)
        if self.chance(0.5):
            self.store(inner.name, inner.text())

    def instantiate(self, draft: Draft, other: Draft) -> None:
        number = next(self.numbers)
        name, use, argument = f"I{number}", f"I{number}", self.mark()
        form = self.random.choice(("named", "named", "let", "let", "unnamed"))
        if form == "let":
            name = use = "T"
        if form != "unnamed" and self.chance(0.2):
            name, use, argument = f"{name}(p)", f"{name}({argument})", "p"
        has_variable = "x" in draft.parameters
        if "x" in other.parameters and not has_variable:
            return  # TLC does not evaluate ENABLED as TLA+ defines it if an expression replaces a variable
        instance = f"INSTANCE {other.name}" + (f" WITH K <- {argument}" if "K" in other.parameters else "")
        values = self.random.sample(other.values, min(3, len(other.values)))
        members = f"<<{', '.join(f'{use}!{value}' for value in values)}>>"
        if form == "unnamed":
            draft.lines.append(self.random.choice(("", "LOCAL ")) + instance)
            members = f"<<{', '.join(values)}>>"
        elif form == "let":
            members = f"LET {name} == {instance} IN {members}"
        else:
            draft.lines.append(f"{name} == {instance}")
        self.define(draft, f"Use{number}", members)

    @property
    def digest(self) -> str:
        return hashlib.sha256(json.dumps(self.files).encode()).hexdigest()[:12]

    def write(self, folder: Path, claim: str) -> None:
        for below in FOLDERS:
            (folder / below).mkdir(parents=True, exist_ok=True)
        for name, text in self.files.items():
            (folder / name).write_text(text.replace("CLAIM", claim), encoding="utf-8")


def ask_tlc(seeds: range, class_path: str, folder: Path) -> dict[str, tuple[str, str | None]]:
    """For each seed, the project's digest and TLC's value of Probe; None if TLC rejects the project."""
    for seed in seeds:
        Project(seed).write(folder / str(seed), 'PrintT("VALUE") /\\ PrintT(Probe) /\\ PrintT("END")')
    options = [
        "-XX:+UseSerialGC",
        "-XX:TieredStopAtLevel=1",
        "-Dfile.encoding=UTF-8",
        f"-Djava.io.tmpdir={folder}",
    ]
    command = ["java", *options, str(Path(__file__).with_name("TlcBatch.java")), class_path]
    output = subprocess.check_output([*command, *(str(folder / str(s)) for s in seeds)], text=True)
    answers = {}
    for seed, said in zip(seeds, output.split("\nPROJECT ")[1:], strict=True):
        (folder / str(seed) / "tlc.txt").write_text(said, encoding="utf-8")
        value = re.search(r'"VALUE"\n((?:(?!"VALUE").)*?)"END"', said, re.DOTALL)
        answers[str(seed)] = Project(seed).digest, " ".join(value[1].split()) if value else None
    return answers


def compare(seed: int, digest: str, value: str | None, folder: Path) -> str:
    """The outcome for one project, in words.  It begins with WRONG if it shows a fault."""
    project = Project(seed)
    if project.digest != digest:
        raise ValueError("the generator has changed; ask TLC again")
    expected = (value or "Probe").replace("1..1", "{1}")  # Main need not extend Naturals
    project.write(folder, f"Probe = {expected}")
    roots = [word for below in FOLDERS[1:] for word in ("-I", str(folder / below))]
    with redirect_stdout(io.StringIO()) as said, redirect_stderr(said):
        code = run(["check", str(folder / "Main.tla"), *roots, "--no-cache", "-j", "1"])
    (folder / "verify.txt").write_text(said.getvalue(), encoding="utf-8")
    if value is None and code in (0, 4, 11):
        return "only TLC refuses" if code == 0 else "both refuse"
    return {0: "agree", 4: "only we refuse"}.get(code, f"WRONG: exit code {code}")


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    kind = parser.add_mutually_exclusive_group(required=True)
    kind.add_argument("answers", type=Path, nargs="?")
    kind.add_argument("--proofs", action="store_true")
    parser.add_argument("--tlc", metavar="CLASSPATH")
    parser.add_argument("--count", type=int, default=500)
    parser.add_argument(
        "--keep", type=Path, help="a new folder for the projects and the output of both tools"
    )
    given = parser.parse_args()
    outcomes: Counter[str] = Counter()
    with tempfile.TemporaryDirectory() as temporary:
        folder = (given.keep or Path(temporary)).resolve()
        if given.tlc:
            answers = ask_tlc(range(given.count), given.tlc, folder)
            given.answers.write_text(json.dumps(answers, indent=0) + "\n", encoding="utf-8")
        known = {} if given.proofs else json.loads(given.answers.read_text(encoding="utf-8"))
        for seed in map(str, range(given.count)) if given.proofs else known:
            if given.proofs:
                outcome = check_project(int(seed), folder / seed)
            else:
                digest, value = known[seed]
                outcome = compare(int(seed), digest, value, folder / seed)
            outcomes[outcome] += 1
            if outcome.startswith("WRONG"):
                print(f"project {seed}: {outcome}", flush=True)
    print(", ".join(f"{number} {outcome}" for outcome, number in outcomes.most_common()))
    return int(any(outcome.startswith("WRONG") for outcome in outcomes))


if __name__ == "__main__":
    sys.exit(main())
