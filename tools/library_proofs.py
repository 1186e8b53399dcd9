#!/usr/bin/env python3
"""Write down which theorems of the library ``tests/library`` proves, and what each proof cites.

It writes ``library/proved.json`` and the table in ``docs/library.md``; whether the proofs
hold is what ``tests/library/test_proofs.py`` finds out.
"""

import json
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Final

from tlaverify.language.semantics.load import library_modules, load_module
from tlaverify.obligations.generate import TheoremObligations, obligations_of

ROOT: Final = Path(__file__).parents[1]
PROOFS: Final = sorted((ROOT / "tests/library").glob("*_proofs.tla"))
SUFFIX: Final = "_proof"

TEXT: Final = """# The library's theorems

tlaverify includes its own versions of the standard modules, the TLAPS library and the CommunityModules.
They state {all} theorems. The tests in `tests/library` prove {proved} of them from the other {trusted}, which
are trusted without proof. `verify explain --audit` shows which trusted theorems your own proofs depend on.

| Module | Theorems | Proved | Trusted |
|---|---|---|---|
"""


def cited_in(theorem: TheoremObligations, lemmas: Mapping[str, tuple[str, ...]]) -> tuple[str, ...]:
    """The theorems of the library that the proof cites, itself or by way of its module's ``lemmas``.

    Raises KeyError where it cites anything else.
    """
    found: set[str] = set()
    for cited in {c for o in theorem.obligations for c in o.rests_on}:
        found |= {cited.fact} if cited.kind == "trusted-library" else {*lemmas[cited.fact]}
    return tuple(sorted(found))


def proved_by(file: Path) -> dict[str, tuple[str, ...]]:
    """The theorems that the module in ``file`` proves, as the library calls them, with what each cites."""
    program = load_module(file)
    found: dict[str, tuple[str, ...]] = {}
    for theorem in obligations_of(program.main, program):
        found[theorem.id] = cited_in(theorem, found)
    return {
        name.replace("_proofs!", "!").removesuffix(SUFFIX): cited
        for name, cited in found.items()
        if name.endswith(SUFFIX)
    }


def in_json(proved: Mapping[str, Sequence[str]]) -> str:
    """What ``proved.json`` holds, a line for each theorem."""
    lines = (f"{json.dumps(name)}: {json.dumps(list(cited))}" for name, cited in sorted(proved.items()))
    return "{\n" + ",\n".join(lines) + "\n}\n"


def in_words(proved: Mapping[str, Sequence[str]]) -> str:
    """What ``docs/library.md`` holds."""
    rows = []
    count = 0
    for name in library_modules():
        theorems = [f"{name}!{t.id}" for t in load_module(name).main.theorems]
        open_ = [t.partition("!")[2] for t in theorems if t not in proved]
        count += len(theorems)
        if theorems:
            named = ", ".join(f"`{t}`" for t in open_)
            rows.append(f"| `{name}` | {len(theorems)} | {len(theorems) - len(open_)} | {named} |\n")
    return TEXT.format(all=count, proved=len(proved), trusted=count - len(proved)) + "".join(rows)


def main() -> None:
    proved = {name: cited for file in PROOFS for name, cited in proved_by(file).items()}
    (ROOT / "verifier/tlaverify/language/library/proved.json").write_text(in_json(proved), encoding="utf-8")
    (ROOT / "docs/library.md").write_text(in_words(proved), encoding="utf-8")


if __name__ == "__main__":
    main()
