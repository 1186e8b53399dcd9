#!/usr/bin/env bash
# An empty Z3 context takes about 16 MiB of physical memory before it has seen a term.
#
# A program that opens a new context for each query, to get reproducible answers, writes this memory each time.
# A profile shows the time in the constructor of ast_manager.
# Seen with z3-solver 5.5.0.0 on Linux, in December 2026: "16 MiB for each empty context".
set -euo pipefail
tmp=$(mktemp -d); trap 'rm -rf "$tmp"' EXIT
python3 -m venv "$tmp/venv"
"$tmp/venv/bin/pip" install --quiet --disable-pip-version-check z3-solver==5.5.0.0
"$tmp/venv/bin/python" - <<'EOF'
from resource import RUSAGE_SELF, getrusage

import z3

first = z3.Context()  # it also initialises the library
before = getrusage(RUSAGE_SELF).ru_maxrss
contexts = [z3.Context() for _ in range(10)]
each = (getrusage(RUSAGE_SELF).ru_maxrss - before) // 1024 // len(contexts)
print(f"{each} MiB for each empty context")
assert 15 <= each <= 18, "this has changed"
EOF
