"""The ``verify`` command for tests that start it hundreds of times: each run is a copy of a loaded process.

Half of a short run is spent on importing modules.  Here one process has imported them all, and forks for each
run, whose arguments, folder, environment and standard streams it is sent by a small client (``CLIENT``).  The
run itself is what the installed command does.  Where that could make a difference, the client becomes the
installed command: for another setting of Python itself, and on a terminal.  It is for Linux.

Tests of signals, of what is left of processes, and of the start itself use the installed command.
"""

import array
import atexit
import contextlib
import functools
import gc
import importlib
import marshal
import os
import select
import shutil
import signal
import socket
import subprocess
import sys
import sysconfig
import tempfile
import threading
import traceback
from pathlib import Path
from typing import Final, NoReturn

CLIENT: Final = """\
#!{python} -IS
import _signal, _socket, marshal, os, sys
mine = {{k: v for k, v in os.environ.items() if k.startswith("PYTHON")}}
if mine != {settings!r} or any(map(os.isatty, range(3))):
    os.execv({command!r}, [{command!r}, *sys.argv[1:]])
server = _socket.socket(_socket.AF_UNIX, _socket.SOCK_STREAM)
server.connect({address!r})
streams = b"".join(n.to_bytes(4, sys.byteorder) for n in range(3))
order = marshal.dumps((sys.argv[1:], os.getcwd(), dict(os.environ)))
server.sendmsg([len(order).to_bytes(8, "big")], [(_socket.SOL_SOCKET, _socket.SCM_RIGHTS, streams)])
server.sendall(order)
for number in _signal.SIGINT, _signal.SIGTERM:
    _signal.signal(number, lambda number, _: server.sendall(bytes([number])))
code = server.recv(1)
os._exit(code[0] if code else 70)
"""
"""What tests start.  It sends the numbers of the signals that it gets, and is sent the exit code."""


@functools.cache
def command(*wrapper: str) -> str:
    """A ``verify`` that starts at once, until this process ends.  ``wrapper`` starts the loaded process."""
    installed = shutil.which("verify", path=sysconfig.get_path("scripts"))
    assert installed is not None, "verify is not installed here: pip install -e ."
    if sys.platform != "linux":
        return installed
    folder = Path(tempfile.mkdtemp(prefix="verify-"))
    atexit.register(shutil.rmtree, folder, ignore_errors=True)
    address = str(folder / "socket")
    server = subprocess.Popen(
        [*wrapper, sys.executable, __file__, address], stdin=subprocess.PIPE, stdout=subprocess.PIPE
    )
    assert server.stdin is not None and server.stdout is not None
    atexit.register(server.stdin.close)  # it ends with this process
    assert server.stdout.readline(), "the loaded process did not start"
    settings = {k: v for k, v in os.environ.items() if k.startswith("PYTHON")}
    client = folder / "verify"
    client.write_text(
        CLIENT.format(python=sys.executable, settings=settings, command=installed, address=address),
        encoding="utf-8",
    )
    client.chmod(0o755)
    return str(client)


def _serve(address: str) -> None:
    """Fork for each client; returns in the process that is to run a command."""
    importlib.import_module("imported")
    server = socket.socket(socket.AF_UNIX)
    server.bind(address)
    server.listen(64)
    signal.signal(signal.SIGCHLD, signal.SIG_IGN)
    gc.collect()
    gc.freeze()
    print("ready", flush=True)
    while True:
        if sys.stdin in select.select([server, sys.stdin], [], [])[0]:
            os._exit(0)
        client, _ = server.accept()
        if not os.fork():
            server.close()
            signal.signal(signal.SIGCHLD, signal.SIG_DFL)
            _attend(client)
            return
        client.close()


def _attend(client: socket.socket) -> None:
    """Run what a client asks for, and tell it the exit code; returns in the process that runs it."""
    head, control, _, _ = client.recvmsg(8, socket.CMSG_SPACE(12))
    streams = array.array("i", control[0][2])
    length, order = int.from_bytes(head, "big"), b""
    while len(order) < length:
        order += client.recv(length - len(order))
    child = os.fork()
    if child:
        for stream in streams:
            os.close(stream)
        for standard in range(3):
            os.close(standard)
        _watch(client, child)
    client.close()
    for number, stream in enumerate(streams):
        os.dup2(stream, number)
        os.close(stream)
    arguments, folder, environment = marshal.loads(order)
    os.chdir(folder)
    os.environ.clear()
    os.environ.update(environment)
    sys.argv = [sys.argv[0], *arguments]
    sys.stdin = os.fdopen(0, encoding=sys.stdin.encoding, closefd=False)
    sys.stdout = os.fdopen(1, "w", encoding=sys.stdout.encoding, closefd=False)
    sys.stderr = os.fdopen(2, "w", encoding=sys.stderr.encoding, errors="backslashreplace", closefd=False)


def _watch(client: socket.socket, child: int) -> NoReturn:
    """Hand signals on until the child ends; if the client is gone, kill it."""

    def forward() -> None:
        with contextlib.suppress(ConnectionError):
            while sent := client.recv(1):
                os.kill(child, sent[0])
        os.kill(child, signal.SIGKILL)

    # A thread, because conda-forge builds Python without os.pidfd_open.
    threading.Thread(target=forward, daemon=True).start()
    # The child stays a zombie, so that no other process gets its id while ``forward`` runs.
    ended = os.waitid(os.P_PID, child, os.WEXITED | os.WNOWAIT)
    assert ended is not None
    code = ended.si_status if ended.si_code == os.CLD_EXITED else 128 + ended.si_status
    client.send(bytes([code]))
    os._exit(0)


def _run() -> NoReturn:
    """Run a command, and end without taking down all that was loaded."""
    from tlaverify.frontends.cli.start import main

    code = 1
    try:
        main()
    except SystemExit as end:
        code = end.code if isinstance(end.code, int) else bool(end.code)
    except BaseException:
        traceback.print_exc()
    atexit._run_exitfuncs()
    for stream in (sys.stdout, sys.stderr):
        with contextlib.suppress(OSError, ValueError):
            stream.flush()
    os._exit(code)


if __name__ == "__main__":
    _serve(sys.argv[1])
    _run()
