"""The mark of generated text: the last lines of a proof file list a digest for each part that verify wrote.

All other text is the user's.  So is a generated part once it is edited, and all of a file without digests.
"""

import hashlib
import re
from collections.abc import Iterable
from textwrap import wrap
from typing import Final

from msgspec import Struct

from tlaverify.check.proofs.recipe import read_digests
from tlaverify.check.proofs.wrap import WIDTH
from tlaverify.language.syntax import ast
from tlaverify.language.syntax.walk import nodes

_MARK: Final = "\\* verify rewrites only the parts with these digests:"
_END: Final = "\\* (end of the digests)"
"""Without it, a comment of the user with a commit's hash would look like one more line of digests."""
_DIGESTS: Final = re.compile(
    rf"{re.escape(_MARK)} *$((?:\n\\\*(?: [0-9a-f]{{12}})+ *$)*)(?:\n{re.escape(_END)} *$)?\n?", re.MULTILINE
)


class GeneratedTheorems(Struct, frozen=True):
    """The names of some theorems of a module, and all names that these theorems use."""

    names: frozenset[str]
    cited: frozenset[str]

    @property
    def auxiliary(self) -> frozenset[str]:
        """Those that only serve other generated theorems.  The rest state the checks."""
        return self.names & self.cited


def find_generated(module: ast.Module, text: str) -> GeneratedTheorems:
    """The theorems whose lines have a listed digest.  A lemma without a proof is left to the user."""
    digests, lines = read_listed_digests(text), text.split("\n")
    proved = [unit for unit in module.units if isinstance(unit, ast.Theorem) and unit.proof is not None]
    own = [t for t in proved if digest_part("\n".join(lines[t.span.line - 1 : t.span.end_line])) in digests]
    # An edit makes the theorem of a check the user's, but what it cites still only serves it.
    # Other citations by the user must not count, or a check could pass for a lemma.
    checks = {f"{name}Holds" for name, _ in read_digests(text)}
    serving = collect_generated(t for t in proved if t.name in checks).cited - checks
    lemmas = {t.name for t in own if t.name and t.keyword == "LEMMA"}
    serving |= lemmas & collect_generated(proved).cited
    generated = collect_generated(own)
    return GeneratedTheorems(generated.names, generated.cited | serving)


def collect_generated(theorems: Iterable[ast.Theorem]) -> GeneratedTheorems:
    named = {theorem.name: theorem for theorem in theorems if theorem.name}
    cited = (n.name for theorem in named.values() for n in nodes(theorem) if isinstance(n, ast.Name))
    return GeneratedTheorems(frozenset(named), frozenset(cited))


def is_proof_file(text: str) -> bool:
    """Whether ``--write`` has written the text, even if it has been edited since."""
    return f"\n{_MARK}" in text


def digest_part(text: str) -> str:
    return hashlib.sha256("\n".join(map(str.rstrip, text.split("\n"))).encode()).hexdigest()[:12]


def read_listed_digests(text: str) -> set[str]:
    return {digest for found in _DIGESTS.findall(text) for digest in found.split()}


def write_digests(generated: Iterable[str]) -> str:
    """The last lines of a file with these generated parts."""
    digests = " ".join(dict.fromkeys(map(digest_part, filter(None, generated))))
    return "\n".join(
        [_MARK, *wrap(digests, WIDTH, initial_indent="\\* ", subsequent_indent="\\* "), _END, ""]
    )


def remove_digests(text: str) -> str:
    return _DIGESTS.sub("", text).rstrip("\n") + "\n"
