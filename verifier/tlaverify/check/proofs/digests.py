"""The mark of generated text: the last lines of a proof file list a digest for each part that verify wrote.

All other text is the user's.  So is a generated part once it is edited, and all of a file without digests.

In format 1, ``verify inductive`` had other words in the mark.  ``verify infer`` listed the names of its
theorems, and ended the file with one digest of the whole text.  So all of such a file is generated until it
is edited, and all of it is the user's afterwards.
"""

import re
from collections.abc import Callable, Iterable
from textwrap import wrap
from typing import Final

from msgspec import Struct

from tlaverify.check.proofs.recipe import GENERATED, UNPROVED, is_generated, read_digests
from tlaverify.check.proofs.wrap import WIDTH
from tlaverify.check.session.module_files import is_sealed, remove_seal
from tlaverify.kernel.verdict import text_digest
from tlaverify.language.syntax import ast
from tlaverify.language.syntax.walk import nodes

FORMAT: Final = 2
"""The number of the format of generated proofs.  The digests' last line has it."""

_MARK: Final = "\\* verify rewrites only the parts with these digests:"
_END: Final = f"\\* (end of the digests; format {FORMAT})"
"""Without it, a comment of the user with a commit's hash would look like one more line of digests."""
_ANY_MARK: Final = r"\\\* verify (?:inductive )?rewrites only the parts with these digests:"
_ANY_END: Final = r"\\\* \(end of the digests(?:; format (\d{1,9}))?\) *$"
_DIGESTS: Final = re.compile(
    rf"{_ANY_MARK} *$((?:\n\\\*(?: [0-9a-f]{{12}})+ *$)*)(?:\n{_ANY_END})?\n?", re.MULTILINE
)
_NAMES: Final = "\n\\* Generated theorems: "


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
    is_listed = read_digest_test(text)
    lines = text.split("\n")
    proved = [unit for unit in module.units if isinstance(unit, ast.Theorem) and unit.proof is not None]
    own = [t for t in proved if is_listed("\n".join(lines[t.span.line - 1 : t.span.end_line]))]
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
    return bool(re.search(f"\n{_ANY_MARK}", text)) or _lists_names(text)


def _lists_names(text: str) -> bool:
    return _NAMES in text and is_generated(text) and not re.search(_ANY_MARK, text)


def remove_first_header(head: str) -> str:
    """The lines up to EXTENDS, without the comments that ``verify infer`` put there in format 1."""
    starts = "|".join(map(re.escape, (GENERATED, UNPROVED, _NAMES.lstrip())))
    return re.sub(rf"\n(?:{starts})(?:.*\\\n)*.*", "", head) if _NAMES in head else head


def read_format(text: str) -> int:
    """The number in the last lines of a proof file; 0 if they are from before the numbers."""
    return max((int(number or 0) for number in re.findall(_ANY_END, text, re.MULTILINE)), default=0)


def digest_part(text: str) -> str:
    return text_digest("\n".join(map(str.rstrip, text.split("\n"))))[:12]


def read_digest_test(text: str) -> Callable[[str], bool]:
    """A test of whether a part of the file is as verify wrote it."""
    if _lists_names(text):
        is_unedited = is_sealed(text)
        return lambda _: is_unedited
    digests = {digest for found, _ in _DIGESTS.findall(text) for digest in found.split()}
    return lambda part: digest_part(part) in digests


def write_digests(generated: Iterable[str]) -> str:
    """The last lines of a file with these generated parts."""
    digests = " ".join(dict.fromkeys(map(digest_part, filter(None, generated))))
    return "\n".join(
        [_MARK, *wrap(digests, WIDTH, initial_indent="\\* ", subsequent_indent="\\* "), _END, ""]
    )


def remove_digests(text: str) -> str:
    return remove_seal(_DIGESTS.sub("", text)).rstrip("\n") + "\n"
