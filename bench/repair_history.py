"""Replay the commits of a repository in which a specification and its proof changed together.

    python -m bench repair_history REPOSITORY FOLDER [--list] [--lines N] [--budget FACTOR]

Each case is the new specification with the old proof.  If both are in one module, the old theorems replace
the new ones of the same names.  A case is repaired if as many theorems are proved as in the old version.
FOLDER keeps the modules and the results, so a run can be resumed.
"""

from __future__ import annotations

import argparse
import json
import re
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path, PurePosixPath

from repair_drill import VERIFY, run

from tlaverify.check.proofs.edit import Edit, ModuleEditor
from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.language.syntax import ast


class Repository:
    def __init__(self, path: Path) -> None:
        self.path = path

    def git(self, *words: str) -> str:
        ran = subprocess.run(["git", "-C", str(self.path), *words], capture_output=True, check=False)
        return ran.stdout.decode("utf-8", "replace").replace("\r\n", "\n")

    def module(self, commit: str, file: PurePosixPath) -> ModuleEditor | None:
        editor = ModuleEditor(self.git("show", f"{commit}:{file}"))
        try:
            return editor if editor.tree.units else None
        except DiagnosticError:
            return None

    def cases(self) -> Iterator[tuple[str, PurePosixPath, str]]:
        """The commit, the file of the proof, and its text with the old proofs."""
        log = self.git(
            "log", "--all", "--no-merges", "--diff-filter=M", "--name-only", "--format=@%h", "--", "*.tla"
        )
        for entry in log.split("@")[1:]:
            commit, *names = entry.split()
            files = [PurePosixPath(name) for name in names]
            for file in (f for f in files if "QED" in self.git("show", f"{commit}^:{f}")):
                old, new = self.module(f"{commit}^", file), self.module(commit, file)
                if old is None or new is None or _proofs(old) == _proofs(new):
                    continue
                used = (
                    f
                    for f in files
                    if f != file and f.parent == file.parent and re.search(rf"\b{f.stem}\b", old.code)
                )
                if any(_rest(self.module(f"{commit}^", f)) != _rest(self.module(commit, f)) for f in used):
                    yield commit, file, old.text
                elif _rest(old) != _rest(new):
                    yield commit, file, _with_old_theorems(old, new)

    def export(self, commit: str, file: PurePosixPath, folder: Path) -> None:
        """Write the module and the neighbours that it uses, except their own copies of the proof library."""
        folder.mkdir(parents=True, exist_ok=True)
        listed = self.git("ls-tree", "--name-only", commit, f"{file.parent}/").split("\n")
        names = {PurePosixPath(name).stem for name in listed if name.endswith(".tla")}
        todo = [file.stem]
        for name in todo:  # grows during the iteration
            text = self.git("show", f"{commit}:{file.with_stem(name)}")
            (folder / f"{name}.tla").write_text(text, encoding="utf-8")
            used = names.intersection(re.findall(r"\w+", ModuleEditor(text).code)).difference(todo)
            todo += sorted(n for n in used if not re.fullmatch(r"TLAPS|\w+Theorems|\w+Induction", n))


def _proofs(module: ModuleEditor) -> list[ast.Proof | None]:
    return [u.proof for u in module.tree.units if isinstance(u, ast.Theorem)]


def _rest(module: ModuleEditor | None) -> list[ast.Unit]:
    units = () if module is None else module.tree.units
    return [u for u in units if not isinstance(u, ast.Theorem | ast.UseHide | ast.Separator)]


def _with_old_theorems(old: ModuleEditor, new: ModuleEditor) -> str:
    """The new text with the old theorems.  New theorems go, and so do those that the commit has removed."""
    earlier = {u.name or u.statement: u for u in old.tree.units if isinstance(u, ast.Theorem)}
    edits = []
    for unit in (u for u in new.tree.units if isinstance(u, ast.Theorem)):
        other = earlier.get(unit.name or unit.statement)
        text = "" if other is None else old.text[old.start(other) : old.end(other)]
        edits.append(Edit(new.start(unit), new.end(unit), text))
    return new.apply(edits)


def replay(
    repository: Repository, commit: str, file: PurePosixPath, text: str, folder: Path, budget: str
) -> str:
    """What came of one case, in words."""

    flags = ("--budget", budget, "--cache-dir", str(folder.parent / "cache"))

    def verify(version: str, *words: str) -> tuple[int, str, float]:
        return run([str(VERIFY), *words, file.name, *flags], folder / version)

    def proved(version: str) -> int:
        """The number of the module's theorems that are proved, possibly if unproved ones hold."""
        output = verify(version, "all", "--output-format", "text", "--quiet")[1]
        found = re.search(r"(?m)^(\d+)(?: of \d+)? theorems?,.*?(?:(\d+) theorems? conditional.*)?$", output)
        return 0 if found is None else int(found[1]) + int(found[2] or 0)

    repository.export(f"{commit}^", file, folder / "old")
    repository.export(commit, file, folder / "mixed")
    (folder / "mixed" / file.name).write_text(text, encoding="utf-8")
    if not (before := min(proved("old"), len(_proofs(ModuleEditor(text))))):
        return "left out: no old theorem is proved here"
    if (broken := proved("mixed")) >= before:
        return "still holds"
    _, output, seconds = verify("mixed", "repair", "--write")
    (folder / "output.txt").write_text(output, encoding="utf-8")
    after = proved("mixed")
    word = "repaired" if after >= before else "not repaired"
    return f"{word} in {seconds:.0f} s; theorems proved: {before}, then {broken}, then {after}"


def main() -> int:
    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    parser.add_argument("repository", type=Path)
    parser.add_argument("folder", type=Path)
    parser.add_argument("--list", action="store_true", help="only list the cases")
    parser.add_argument("--lines", type=int, default=700, help="leave out longer modules")
    parser.add_argument("--budget", default="1")
    given = parser.parse_args()
    repository, seen = Repository(given.repository), set[tuple[str, str]]()
    for commit, file, text in sorted(repository.cases(), key=lambda case: len(case[2])):
        if (
            text.count("\n") > given.lines
            or (key := (text, repository.git("show", f"{commit}:{file}"))) in seen
        ):
            continue  # a rebased commit has the same texts
        seen.add(key)
        folder = given.folder.resolve() / f"{commit}-{file.stem}"
        record = folder / "result.json"
        if not given.list and not record.exists():
            folder.mkdir(parents=True, exist_ok=True)
            record.write_text(json.dumps(replay(repository, commit, file, text, folder, given.budget)))
        said = json.loads(record.read_text()) if record.exists() else f"{text.count(chr(10))} lines"
        print(f"{commit} {file}: {said}", flush=True)
    return 0


if __name__ == "__main__":
    sys.exit(main())
