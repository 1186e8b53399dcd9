"""Write text so that it stays text: on one line, and without characters that a terminal obeys."""

import re
from typing import Final

_NAMED: Final = {"\n": "\\n", "\t": "\\t", "\r": "\\r", "\f": "\\f"}
_CONTROLS: Final = re.compile("[\x00-\x1f\x7f-\x9f\u2028\u2029]")


def escape_controls(text: str) -> str:
    r"""Replace the control characters by TLA+'s escapes, or by their numbers if TLA+ has none.

    >>> print(escape_controls("a\nb\x1b"))
    a\nb\u001b
    """
    return _CONTROLS.sub(lambda found: _NAMED.get(found[0]) or f"\\u{ord(found[0]):04x}", text)
