"""Compare our translation of each PlusCal algorithm below some folders with that of ``pcal.trans``.

    python -m bench against_pcal CLASSPATH FOLDER...

The parsed units must be equal and in the same order; only parentheses and the nesting of conjunctions and
disjunctions may differ.  The script also lists the files whose translation we call stale, and says whether
that of ``pcal.trans`` differs from the file's, too.  It needs a JDK, and changes no file.
"""

import subprocess
import sys
import tempfile
from collections import Counter
from collections.abc import Iterator
from itertools import zip_longest
from pathlib import Path
from typing import Final

from tlaverify.kernel.deep import more_recursion
from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.kernel.structs import replace
from tlaverify.language.semantics.translations import STALE, check_translation
from tlaverify.language.syntax import ast
from tlaverify.language.syntax.parse import parse_module
from tlaverify.language.syntax.pluscal.compare import differences, flatten
from tlaverify.language.syntax.pluscal.locate import Located, locate, written_translation
from tlaverify.language.syntax.pluscal.translate import translate
from tlaverify.language.syntax.source import Source, read_source, source_of

DRIVER: Final = """
public class Driver {
    public static void main(String[] files) throws Exception {
        var run = Class.forName("pcal.trans").getMethod("runMe", String[].class);
        run.setAccessible(true);
        util.ToolIO.setMode(util.ToolIO.TOOL);
        for (String file : files) {
            util.ToolIO.reset();
            try {
                run.invoke(null, (Object) new String[] {"-nocfg", "-label", file});
            } catch (Throwable error) {
                System.err.println(file + ": " + error);
            }
        }
    }
}
"""


def official_units(copy: Path) -> tuple[ast.Unit, ...] | None:
    """What pcal.trans has written into the copy; None if it has refused, or written no TLA+."""
    text = read_source(copy).text
    located = locate(text)
    if located is None or not copy.with_suffix(".old").exists():
        return None
    lines = text.split("\n")[located.begin : located.end - 1]
    try:
        return parse_module(Source("", "\n".join(["---- MODULE M ----", *lines, "===="]))).units
    except DiagnosticError:
        return None


def compare(source: Source, located: Located, theirs: tuple[ast.Unit, ...] | None) -> tuple[str, str]:
    try:
        ours = translate(source, replace(located, options=replace(located.options, add_labels=True)))
    except DiagnosticError as error:
        return "both refuse" if theirs is None else "ONLY WE REFUSE", str(error)
    if theirs is None:
        return "only pcal.trans fails", ""
    pairs = zip_longest(flatten(ours.units), flatten(theirs))
    names = [getattr(one or other, "name", "a declaration") for one, other in pairs if one != other]
    if names and ours.departures:
        return "defect of pcal.trans", ours.departures[0].message
    return "DIFFERENT" if names else "same", ", ".join(names)


def staleness(
    source: Source, located: Located, theirs: tuple[ast.Unit, ...] | None
) -> Iterator[tuple[str, str]]:
    try:
        node = parse_module(source)
    except DiagnosticError:
        return
    for warning in check_translation(node, source):
        if warning.code == STALE:
            agrees = theirs is None or differences(theirs, written_translation(node, located))
            yield "stale" if agrees else "STALE ONLY FOR US", (*warning.notes, warning.message)[0]


def main(class_path: str, *folders: str) -> int:
    more_recursion()
    files = (file for folder in folders for file in sorted(Path(folder).rglob("*.tla")) if file.is_file())
    sources = (source_of(file, file.read_text(encoding="utf-8-sig", errors="replace")) for file in files)
    found = [(source, located) for source in sources if (located := locate(source.text))]
    counts: Counter[str] = Counter()
    with tempfile.TemporaryDirectory() as scratch:
        copies = [Path(scratch, f"M{number}.tla") for number in range(len(found))]
        for copy, (source, _) in zip(copies, found, strict=True):
            copy.write_text(source.text, encoding="utf-8")
        Path(scratch, "Driver.java").write_text(DRIVER, encoding="utf-8")
        java = ["java", "-XX:TieredStopAtLevel=1", "-Dfile.encoding=UTF-8", "-cp", class_path]
        subprocess.run([*java, f"{scratch}/Driver.java", *copies], check=True, stdout=subprocess.DEVNULL)
        for copy, (source, located) in zip(copies, found, strict=True):
            theirs = official_units(copy)
            for verdict, detail in (compare(source, located, theirs), *staleness(source, located, theirs)):
                counts[verdict] += 1
                if verdict != "same":
                    print(f"{verdict}: {source.path}: {detail}", flush=True)
    print(f"{len(found)} algorithms:", ", ".join(f"{n} {verdict}" for verdict, n in counts.most_common()))
    return int(any(verdict.isupper() for verdict in counts))


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]) if sys.argv[2:] else __doc__)
