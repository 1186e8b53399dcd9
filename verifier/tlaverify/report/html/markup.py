"""HTML as a type of its own: every string that is not ``Html`` is escaped."""

import html
import re
from collections.abc import Iterable


class Html(str):
    """HTML text.  Only the functions of this file create it, from escaped parts."""

    __slots__ = ()


_FORBIDDEN = re.compile("[\x00-\x08\x0b\x0c\x0e-\x1f\x7f-\x9f\ud800-\udfff\ufdd0-\ufdef\ufffe\uffff]")
_BIDI = re.compile("[\u061c\u200e\u200f\u202a-\u202e\u2066-\u2069]")
_VOID = frozenset({"input", "link", "meta"})

Attribute = str | int | bool | None


def text(value: str) -> Html:
    """Escape ``value``, and remove characters that could hide or reorder other text.

    >>> text("<b> & </script>")
    '&lt;b&gt; &amp; &lt;/script&gt;'
    """
    value = _BIDI.sub(lambda m: f"[U+{ord(m.group()):04X}]", _FORBIDDEN.sub("\ufffd", value))
    return Html(html.escape(value, quote=True))


def join(parts: Iterable[str | None]) -> Html:
    """Concatenate the parts; None is skipped."""
    return Html("".join(p if isinstance(p, Html) else text(p) for p in parts if p is not None))


def tag(name: str, /, *children: str | None, **attributes: Attribute) -> Html:
    """An element.

    In attribute names, a final ``_`` is dropped and other ``_`` become ``-``.  An attribute with the value
    None or False is left out; True gives an attribute without a value.

    >>> tag("a", "x < y", href="#s1", class_="v-proved", hidden=False)
    '<a href="#s1" class="v-proved">x &lt; y</a>'
    """
    words = [name]
    for key, value in attributes.items():
        if value is None or value is False:
            continue
        key = key.rstrip("_").replace("_", "-")
        words.append(key if value is True else f'{key}="{text(str(value))}"')
    opening = f"<{' '.join(words)}>"
    return Html(opening if name in _VOID else f"{opening}{join(children)}</{name}>")


def data_table(columns: Iterable[str], rows: Iterable[Html], class_: str | None = None) -> Html:
    """A table with a heading for each column.  It scrolls sideways if it is too wide."""
    head = tag("thead", tag("tr", *(tag("th", word, scope="col") for word in columns)))
    return tag("div", tag("table", head, tag("tbody", *rows), class_=class_), class_="wide")


def arrowhead(name: str) -> Html:
    """The SVG definition of a marker, which a line uses with ``marker_end="url(#name)"``."""
    shape = tag("path", d="M0 0 8 4 0 8z")
    geometry: dict[str, Attribute] = {
        "viewBox": "0 0 8 8",
        "refX": 7,
        "refY": 4,
        "markerWidth": 7,
        "markerHeight": 7,
    }
    return tag("defs", tag("marker", shape, id=name, **geometry, orient="auto"))
