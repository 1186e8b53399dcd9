"""Run the slow tests of the core, and record the digest of their inputs: ``make test-core``.

The core is the packages from ``kernel`` to ``solvers``, which rarely change.  CI skips these tests only while
their inputs have the recorded digest (ADR 060).  The false twins are not among them: they always run.
"""

from __future__ import annotations

import hashlib
import os
import subprocess
import sys
from pathlib import Path
from typing import Final

ROOT: Final = Path(__file__).resolve().parents[2]
RECORD: Final = "tests/core.sha256"

TESTS: Final = (
    "tests/soundness/test_axioms.py",
    "tests/soundness/test_planted.py",
    "tests/soundness/test_planted_encoder.py",
    "tests/soundness/test_renaming.py",
    "tests/soundness/test_states.py",
    "tests/soundness/test_valid.py",
    "tests/unit/encodings/test_counted_work.py",
    "tests/unit/encodings/test_indices.py",
    "tests/unit/encodings/test_shared_prefix.py",
    "tests/unit/evaluate/test_equality.py",
    "tests/unit/semantics/test_instance_values.py",
    "tests/unit/semantics/test_printing.py",
    "tests/unit/syntax/test_precedence.py",
)
"""The files whose slow tests use nothing but INPUTS."""

INPUTS: Final = (
    # Imports run one way, so these packages use no others.
    "verifier/tlaverify/kernel",
    "verifier/tlaverify/language",
    "obligations/tlaverify/obligations",
    "verifier/tlaverify/models",
    "encodings/tlaverify/encodings",
    "verifier/tlaverify/solvers",
    *dict.fromkeys(test.rpartition("/")[0] for test in TESTS),
    "tests/conftest.py",
    "tests/support",
    "specs",
    "requirements",
    "pyproject.toml",
)


def digest_inputs(root: Path) -> str:
    """A digest of Python's version, and of the names and contents of the files in INPUTS."""
    digest = hashlib.sha256(f"{sys.platform} {sys.version_info[:2]}".encode())
    for place in (root / name for name in INPUTS):
        for file in (place, *sorted(place.rglob("*"))):
            name = file.relative_to(root)
            is_cache = any(part.startswith(".") or part == "__pycache__" for part in name.parts)
            if file.is_file() and not is_cache:
                digest.update(f"{name.as_posix()}\0".encode() + hashlib.sha256(file.read_bytes()).digest())
    return digest.hexdigest()


def have_passed(root: Path = ROOT) -> bool:
    """Whether the tests have passed with exactly the present inputs."""
    record = root / RECORD
    return record.is_file() and record.read_text(encoding="utf-8").strip() == digest_inputs(root)


def main() -> int:
    """Returns pytest's exit code."""
    before = digest_inputs(ROOT)  # an edit during the run must not count as tested
    (ROOT / RECORD).unlink(missing_ok=True)
    # These variables could select fewer tests, smaller budgets or other code.
    environment = {
        k: v for k, v in os.environ.items() if not k.startswith(("PYTEST_", "TLAVERIFY_", "PYTHON", "Z3_"))
    }
    command = [
        sys.executable,
        "-m",
        "pytest",
        "-q",
        "-n",
        "logical",
        "--dist",
        "worksteal",
        "-m",
        "slow and not drill",
        *TESTS,
    ]
    code = subprocess.run(command, cwd=ROOT, env=environment, check=False).returncode
    if code == 0:
        (ROOT / RECORD).write_text(f"{before}\n", encoding="utf-8")
    return code


if __name__ == "__main__":
    sys.exit(main())
