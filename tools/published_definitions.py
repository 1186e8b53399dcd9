"""Record published definitions that our library words differently: ``published_definitions.py FOLDER...``.

The folders hold the standard modules of TLC, the CommunityModules, or the library of tlapm.  A project's copy
of these counts as faithful.  The script adds digests to ``library/published.json``, and prints their names.
Compare each such definition with ours before you commit the result: nothing else checks that they agree.
"""

import json
import sys
from pathlib import Path

from tlaverify.language.semantics import copies
from tlaverify.language.semantics.files import Files
from tlaverify.language.semantics.load import KnownModules, library_modules, load_module

TABLE = Path(__file__).resolve().parent.parent / "verifier/tlaverify/language/library/published.json"


def main(folders: list[str]) -> None:
    known = KnownModules()
    table = copies.published_digests()
    # Only a module that another library module uses can apply together with its copy.
    used = {m for name in library_modules() for m in load_module(name, (), known).modules if m != name}
    for file in (f for folder in folders for f in sorted(Path(folder).glob("*.tla")) if f.stem in used):
        alone = Path(__file__).resolve().with_name(file.name)  # so it uses our modules, not its neighbours
        copy = load_module(alone, (), known, Files({str(alone): file.read_text(encoding="utf-8")})).main
        pair = load_module(file.stem, (), known).main, copy
        # A digest depends on which earlier definitions are faithful, so they are added one by one.
        while found := next((d for d in copies.differences([pair]) if d[2]), None):
            ours, _, digest = found
            table.setdefault(f"{ours.symbol.scope}!{ours.symbol.name}", []).append(digest)
            print(f"{file}: {ours.symbol.name}")
    TABLE.write_text(json.dumps(table, indent=1, sort_keys=True) + "\n", encoding="utf-8")


if __name__ == "__main__":
    main(sys.argv[1:])
