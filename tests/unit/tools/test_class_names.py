"""One public class name has one meaning."""

import re
from collections import defaultdict
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]
SOURCE_ROOTS = ("verifier", "encodings", "obligations")


def test_each_public_class_name_is_defined_once() -> None:
    homes: dict[str, list[str]] = defaultdict(list)
    for root in SOURCE_ROOTS:
        package = ROOT / root / "tlaverify"
        for path in sorted(package.rglob("*.py")):
            file = path.relative_to(package).as_posix()
            for name in re.findall(r"^class ([A-Z]\w*)", path.read_text(encoding="utf-8"), re.MULTILINE):
                homes[name].append(file)
    assert homes["Term"] == ["kernel/term.py"]
    assert {name: files for name, files in homes.items() if len(files) > 1} == {}
