"""``make lint`` reports code that is hard to read, and accepts its plain form."""

import pytest
from lint_style import violations


@pytest.mark.parametrize(
    ("compressed", "plain"),
    [
        ("f(1, 2, 3, 4, 5, 6)", "f(1, 2, 3, 4, 5, last=6)"),
        ("a if p else b if q else c", "a if p else b"),
        ("[x] * (n > 1)", "[x] * (n + 1)"),
        ("'s' * bool(items)", "' ' * len(items)"),
        ("[x] * (found and not done)", "[x] * (found or 1)"),
    ],
)
def test_compressed_code_is_reported(compressed: str, plain: str) -> None:
    assert [line for line, _ in violations(compressed)] == [1]
    assert not list(violations(plain))
