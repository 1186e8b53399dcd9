"""Write to the standard streams, and remember if that has failed.

The command goes on after a failure, because its files and its exit code are still of use.
"""

import errno
import os
import sys
from contextlib import suppress
from typing import TextIO

lazy from tlaverify.check.session.usage import describe_failure


class _Failed:
    error: OSError | None = None


def write_line(stream: TextIO, text: str) -> None:
    """Write the text and a line feed, and flush."""
    try:
        stream.write(text + "\n")
        stream.flush()
    except OSError as error:
        give_up(stream, error)


def give_up(stream: TextIO, error: OSError) -> None:
    """Remember the failure.  The stream now leads to the null device, so that closing it causes no error."""
    _Failed.error = _Failed.error or error
    with suppress(OSError), open(os.devnull, "wb") as nowhere:  # noqa: PTH123
        os.dup2(nowhere.fileno(), stream.fileno())


def report_lost_output() -> bool:
    """Say why output was lost since the last call, if some was.  Returns whether that is so."""
    try:
        if not sys.stdout.closed:  # a server closes it when its client leaves
            sys.stdout.flush()  # libraries print, too
    except OSError as problem:
        give_up(sys.stdout, problem)
    if (error := _Failed.error) is not None:
        # Windows reports a pipe without a reader as an invalid argument.
        is_pipe = error.errno in (errno.EPIPE, errno.EINVAL)
        why = "the pipe was closed before its end" if is_pipe else describe_failure(error)
        write_line(sys.stderr, f"error[output]: cannot write the output: {why}")
    _Failed.error = None
    return error is not None
