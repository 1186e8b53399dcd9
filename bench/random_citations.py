"""Random projects with stated theorems, linked proofs, and ASSUMEs that are cited through lemmas.

``python -m bench random_projects --proofs`` runs them.  Each fact bounds one number N, so that Python knows
what is true without TLC.  Every step is valid as its own file reads it: only the citations can be wrong.
"""

import io
from collections.abc import Iterable
from contextlib import redirect_stderr, redirect_stdout
from dataclasses import dataclass
from pathlib import Path
from random import Random

from tlaverify.frontends.cli.start import run


@dataclass(frozen=True)
class Limit:
    """``N > number`` or ``N < number``.  Without a number, it uses the definition Size."""

    relation: str
    number: int | None

    def __str__(self) -> str:
        return f"N \\in Nat /\\ N {self.relation} {'Size' if self.number is None else self.number}"

    def solve(self, size: int) -> set[int]:
        number = size if self.number is None else self.number
        return set(range(number + 1, 12) if self.relation == ">" else range(number))


def solve_all(limits: Iterable[Limit], size: int) -> set[int]:
    return set(range(12)).intersection(*(limit.solve(size) for limit in limits))


class CitingProject:
    """Main cites the lemmas of Base.  ``faults`` say why it must not pass; without any, it must."""

    def __init__(self, seed: int) -> None:
        self.random = random = Random(seed)
        self.files: dict[str, str] = {}
        self.faults: list[str] = []
        folder = random.choice(("", "lib/", "lib/"))
        self.checked_size = self.size = random.randint(2, 7)
        self.store(f"{folder}Sizes", [f"Size == {self.size}"])
        if folder and random.random() < 0.5:
            self.size = random.choice((self.size, random.randint(2, 7)))
            self.store("Sizes", [f"Size == {self.size}"])
        self.base, self.later = ["EXTENDS Naturals, Sizes", "CONSTANT N"], list[str]()
        self.proofs = ["EXTENDS Base"]
        self.linked = random.choice((0.0, 0.5, 1.0))
        limits = [Limit(relation, random.choice((None, *range(2, 8, 2)))) for relation in "<>"]
        for number, limit in enumerate(limits):
            self.base += [] if random.random() < 0.8 else [f"ASSUME Spare{number} == N = 0"]
            self.add_lemma(number, limit)
        self.store(f"{folder}Base", self.base + self.later)
        self.store(f"{folder}Base_proofs", self.proofs)
        self.add_main({n: limits[n] for n in random.choice(([0], [1], [0, 1], [0, 1]))})

    def store(self, name: str, lines: list[str]) -> None:
        self.files[f"{name}.tla"] = "\n".join([f"---- MODULE {Path(name).name} ----", *lines, "====", ""])

    def add_lemma(self, number: int, limit: Limit) -> None:
        """Assume the limit, and restate it with the value that Size has in this folder."""
        is_named, is_linked = self.random.random() < 0.7, self.random.random() < self.linked
        assumption = f"ASSUME A{number} == {limit}" if is_named else f"ASSUME {limit}"
        statement = f"TRUE => {Limit(limit.relation, limit.number or self.checked_size)}"
        proof = f"BY {f'A{number}' if is_named else limit} DEF Size"
        is_late = is_linked and self.random.random() < 0.2
        (self.later if is_late else self.base).append(assumption + f"  \\* for L{number}")
        home = self.proofs if is_linked else self.base
        if self.random.random() < 0.3:
            home.append(f"LEMMA Step{number} == {statement} {proof}")
            proof = f"BY Step{number}"
        if is_linked:
            self.base.append(f"LEMMA L{number} == {statement}")
        home.append(f"LEMMA L{number}{'Proved' if is_linked else ''} == {statement} {proof}")

    def add_main(self, cited: dict[int, Limit]) -> None:
        limits = list(cited.values())
        citations = [f"L{number}" for number in cited]
        is_direct = self.random.random() < 0.2
        if is_direct:
            citations = list(map(str, limits))
        elif self.size != self.checked_size and any(limit.number is None for limit in limits):
            self.faults.append("a lemma was proved with another module")
        elif any(line.endswith(name) for line in self.later for name in citations):
            self.faults.append("a linked proof uses a later ASSUME")
        values = solve_all(limits, self.size if is_direct else self.checked_size)
        if not values:
            self.faults.append(
                f"contradictory ASSUMEs, cited {'by formula' if is_direct else 'through lemmas'}"
            )
        own = []
        if self.random.random() < 0.25:
            first = self.random.randint(0, 8)
            own.append(f"N \\in {first}..{first + 2}")
            if values and values.isdisjoint(range(first, first + 3)):
                self.faults.append("the theorem's own assumption contradicts an ASSUME")
        goal = f"N >= {min(values)}" if values else "1 = 2"
        statement = f"ASSUME {own[0]} PROVE {goal}" if own else goal
        self.store("Main", ["EXTENDS Base", f"THEOREM T == {statement} BY {', '.join(citations)} DEF Size"])


def check_project(seed: int, folder: Path) -> str:
    """The outcome for one project, in words.  It begins with WRONG if it shows a fault."""
    project = CitingProject(seed)
    (folder / "lib").mkdir(parents=True)
    for name, text in project.files.items():
        (folder / name).write_text(text, encoding="utf-8")
    with redirect_stdout(io.StringIO()) as said, redirect_stderr(said):
        code = run(["check", str(folder / "Main.tla"), "-I", str(folder / "lib"), "--no-cache", "-j", "1"])
    (folder / "verify.txt").write_text(said.getvalue(), encoding="utf-8")
    if not project.faults:
        return "proved" if code == 0 else f"WRONG: exit code {code} for a right proof"
    return "rejected" if code in (4, 10, 11) else f"WRONG: exit code {code} ({project.faults[0]})"
