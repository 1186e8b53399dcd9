"""Handle the signals that limit the run time of a command."""

from __future__ import annotations

import signal
import threading
from collections.abc import Iterator
from contextlib import contextmanager
from types import FrameType


@contextmanager
def stopped_by_limits() -> Iterator[None]:
    """Treat signals that limit the run time like Ctrl-C, so that the results found so far are printed."""
    main = threading.current_thread() is threading.main_thread()
    signals = [getattr(signal, name) for name in ("SIGTERM", "SIGXCPU") if main and hasattr(signal, name)]

    def stop(number: int, _frame: FrameType | None) -> None:
        signal.signal(number, signal.SIG_IGN)  # the kernel repeats SIGXCPU every second
        raise KeyboardInterrupt

    before = [signal.signal(s, stop) for s in signals]
    try:
        yield
    finally:
        for s, handler in zip(signals, before, strict=True):
            signal.signal(s, handler)
