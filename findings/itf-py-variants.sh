#!/usr/bin/env bash
# itf-py cannot read a variant whose value is a number or a set, nor one with the tag None.
#
# ADR 015 of Apalache defines the format ITF.  A variant is {"tag": ..., "value": ...}, and its value "may be of any type".  The library takes every
# JSON object in that place for a record, also {"#bigint": "1"}, and makes a Python class named after the tag.  So both cases of Apalache's own
# Option type, Some(1) and None, raise ValueError.  A variant with a string is read.
# Seen with itf-py 0.5.0, in January 2027.  Source: https://apalache-mc.org/docs/adr/015adr-trace.html
set -euo pipefail
tmp=$(mktemp -d); trap 'rm -rf "$tmp"' EXIT
python3 -m venv "$tmp/venv"
"$tmp/venv/bin/pip" install --quiet --disable-pip-version-check itf-py==0.5.0
"$tmp/venv/bin/python" - <<'EOF'
from itf_py import value_from_json


def read(tag: str, value: object) -> str:
    try:
        return repr(value_from_json({"tag": tag, "value": value}))
    except ValueError as error:
        return f"ValueError: {error}"


seen = read("Some", "a"), read("Some", {"#bigint": "1"}), read("Some", {"#set": []}), read("None", "U_OF_UNIT")
print(*seen, sep="\n")
assert seen[0] == "Some(value='a')" and all(s.startswith("ValueError") for s in seen[1:]), "this has changed"
EOF
