"""Stop a command early: after Ctrl-C, at its time limit, or for a signal that limits its run time.

Each of these raises KeyboardInterrupt, so that the command reports what it has.  That exception can get lost:
Python ignores it in a finaliser, and an optional part of a search may catch it and carry on.  So the request
to stop is also remembered.  ``check_stop`` raises it again, and ``final_exit`` puts it into the exit code.
"""

import _thread
import os
import signal
import sys
import threading
from collections.abc import Callable, Iterable, Iterator
from contextlib import ExitStack, contextmanager
from types import FrameType
from typing import Final

from msgspec import Struct, field

from tlaverify.check.session.exits import Exit, first_of

_RETRY_SECONDS: Final = 0.05
"""How long to wait before an ignored KeyboardInterrupt is raised again."""


class _Requests(Struct):
    """The requests to stop the running command.

    own_signal  whether the next SIGINT comes from a timer, and not from the user.
    postponed   whether the time limit must not interrupt what is being done.
    """

    interrupted: bool = False
    timed_out: bool = False
    own_signal: bool = False
    postponed: bool = False
    undo: ExitStack = field(default_factory=ExitStack)


class _Running:
    requests = _Requests()


@contextmanager
def one_command() -> Iterator[None]:
    """Forget the requests to stop, and undo ``listen``, at the end of the ``with``."""
    requests = _Running.requests = _Requests()
    try:
        with requests.undo:
            try:
                yield
            finally:
                requests.postponed = True
    finally:
        _Running.requests = _Requests()


def listen(time_limit: float | None = None) -> None:
    """Remember Ctrl-C from now on, and stop after ``time_limit`` seconds.  Call it within ``one_command``."""
    if threading.current_thread() is not threading.main_thread():
        return
    requests, report_ignored = _Running.requests, sys.unraisablehook
    _stop_at_limits(requests)

    def on_signal(_number: int, _frame: FrameType | None) -> None:
        own, requests.own_signal = requests.own_signal, False
        requests.interrupted |= not own
        if not (own and requests.postponed):
            raise KeyboardInterrupt

    def on_ignored(ignored: sys.UnraisableHookArgs) -> None:
        if issubclass(ignored.exc_type, KeyboardInterrupt):
            _interrupt_after(_RETRY_SECONDS, requests, is_limit=False)
        else:
            report_ignored(ignored)

    # A shell starts background jobs with SIGINT ignored.  That stays so, unless the timer needs the signal.
    if time_limit is not None or signal.getsignal(signal.SIGINT) is signal.default_int_handler:
        requests.undo.callback(signal.signal, signal.SIGINT, signal.signal(signal.SIGINT, on_signal))
        requests.undo.callback(setattr, sys, "unraisablehook", report_ignored)
        sys.unraisablehook = on_ignored
    if time_limit is not None:
        _interrupt_after(min(time_limit, threading.TIMEOUT_MAX), requests, is_limit=True)


def _interrupt_after(seconds: float, requests: _Requests, is_limit: bool) -> None:
    main = threading.main_thread().ident or 0

    def interrupt() -> None:
        requests.timed_out |= is_limit
        if requests.postponed:
            return
        requests.own_signal = True
        if hasattr(signal, "pthread_kill"):  # only a real signal wakes a waiting thread, or stops Z3
            signal.pthread_kill(main, signal.SIGINT)
        else:
            _thread.interrupt_main()

    _call_after(seconds, interrupt, requests)


def _call_after(seconds: float, action: Callable[[], None], requests: _Requests) -> None:
    timer = threading.Timer(seconds, action)
    timer.daemon = True
    timer.start()
    requests.undo.callback(timer.join)
    requests.undo.callback(timer.cancel)


def stop_requested() -> bool:
    return _Running.requests.interrupted or _Running.requests.timed_out


def timed_out() -> bool:
    """Whether the time limit, and not the user, has stopped the command."""
    return _Running.requests.timed_out and not _Running.requests.interrupted


def check_stop() -> None:
    """Raise KeyboardInterrupt if the command should have stopped."""
    if stop_requested():
        raise KeyboardInterrupt


def forget_stop() -> None:
    """For a command whose normal end is Ctrl-C."""
    _Running.requests.interrupted = _Running.requests.timed_out = False


@contextmanager
def reporting() -> Iterator[None]:
    """Keep the time limit and SIGTERM from cutting off the results that are written inside the ``with``."""
    requests = _Running.requests
    before, requests.postponed = requests.postponed, True
    try:
        yield
    finally:
        requests.postponed = before


def final_exit(code: int, known: Iterable[Exit] = ()) -> Exit:
    """The exit code of a command that may have been stopped.  It is never 0 if it was.

    code   the command's own code; 130 if it has noticed an interruption.
    known  the codes of the results that it had by then.  They count if the time limit was the cause.
    """
    if timed_out():
        return first_of(c for c in (Exit(code), *known, Exit.INCOMPLETE) if c is not Exit.INTERRUPTED)
    return Exit.INTERRUPTED if stop_requested() else Exit(code)


def _stop_at_limits(requests: _Requests) -> None:
    """Treat signals that limit the run time like Ctrl-C, so that the results found so far are printed."""
    process = os.getpid()
    signals = [getattr(signal, name) for name in ("SIGTERM", "SIGXCPU") if hasattr(signal, name)]

    def stop(number: int, _frame: FrameType | None) -> None:
        if os.getpid() != process:  # a forked worker has nothing to report
            signal.signal(number, signal.SIG_DFL)
            signal.raise_signal(number)
        requests.interrupted = True
        if requests.postponed:  # results are being printed
            _call_after(_RETRY_SECONDS, lambda: os.kill(process, number), requests)
            return
        signal.signal(number, signal.SIG_IGN)  # the kernel repeats SIGXCPU every second
        raise KeyboardInterrupt

    for number in signals:
        requests.undo.callback(signal.signal, number, signal.signal(number, stop))
