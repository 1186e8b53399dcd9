"""An editor's side of the protocol, over the pipes of the installed command."""

import json
import os
import queue
import subprocess
import threading
from collections.abc import Callable, Mapping
from pathlib import Path
from typing import Any

DATA = Path(__file__).parents[3] / "data/editor"
WITH_CACHE = os.environ | {"TLAVERIFY_CACHE": "yes"}
"""The suite's own cache is there for people's sake, whatever proofs are tested without."""

PATIENCE = 100.0
"""Seconds after which an answer is taken to be lost: no result depends on them."""


class Editor:
    """Speaks with ``verify lsp``.

    settings: more of its environment.
    """

    def __init__(self, command: list[str], folder: Path, settings: Mapping[str, str] | None = None) -> None:
        self.process = subprocess.Popen(
            command,
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            stderr=subprocess.DEVNULL,
            cwd=folder,
            env=WITH_CACHE | dict(settings or {}),
        )
        self._messages: queue.Queue[dict[str, Any] | None] = queue.Queue()
        self._number = 0
        self.raw = b""
        threading.Thread(target=self._listen, daemon=True).start()

    def _listen(self) -> None:
        out = self.process.stdout
        assert out is not None
        while True:
            length = 0
            while (line := out.readline()).strip():
                assert line.lower().startswith(b"content-"), line  # nothing but the protocol stands here
                if line.lower().startswith(b"content-length:"):
                    length = int(line.split(b":")[1])
            if not line:
                self._messages.put(None)
                return
            self._messages.put(json.loads(out.read(length)))

    def send(self, message: dict[str, Any]) -> None:
        body = json.dumps({"jsonrpc": "2.0", **message}).encode()
        assert self.process.stdin is not None
        self.process.stdin.write(f"Content-Length: {len(body)}\r\n\r\n".encode() + body)
        self.process.stdin.flush()

    def notify(self, method: str, params: object) -> None:
        self.send({"method": method, "params": params})

    def request(self, method: str, params: object = None) -> Any:
        """The result of a request; AssertionError for an error."""
        self._number += 1
        number = self._number
        self.send({"id": number, "method": method, "params": params})
        answer = self.until(lambda m: m.get("id") == number and "method" not in m)
        assert "error" not in answer, answer
        return answer["result"]

    def grant(self, request: dict[str, Any]) -> Any:
        """The result that a request of the server's gets."""
        return None

    def until(self, wanted: Callable[[dict[str, Any]], bool]) -> dict[str, Any]:
        """The next message that is wanted; the server's own requests are granted."""
        while True:
            message = self._messages.get(timeout=PATIENCE)
            assert message is not None, "the server has gone"
            if "id" in message and "method" in message:
                self.send({"id": message["id"], "result": self.grant(message)})
            if wanted(message):
                return message

    def open(self, path: Path, text: str, version: int = 1) -> str:
        uri = path.as_uri()
        document = {"uri": uri, "languageId": "tlaplus", "version": version, "text": text}
        self.notify("textDocument/didOpen", {"textDocument": document})
        return uri

    def change(self, uri: str, text: str, version: int) -> None:
        document = {"uri": uri, "version": version}
        self.notify("textDocument/didChange", {"textDocument": document, "contentChanges": [{"text": text}]})

    def marks(self, uri: str, wanted: Callable[[dict[int, str]], bool]) -> dict[int, str]:
        """The statuses by line (from 1), as soon as they are as wanted."""

        def fits(message: dict[str, Any]) -> bool:
            return message.get("method") == "tlaplus/tlaps/proofStepMarkers" and wanted(by_line(message))

        def by_line(message: dict[str, Any]) -> dict[int, str]:
            where, marks = message["params"]
            assert where == uri
            return {m["range"]["start"]["line"] + 1: m["status"] for m in marks}

        return by_line(self.until(fits))

    def diagnostics(self, uri: str, wanted: Callable[[list[dict[str, Any]]], bool]) -> list[dict[str, Any]]:
        """The diagnostics of a module, as soon as they are as wanted."""

        def fits(message: dict[str, Any]) -> bool:
            if message.get("method") != "textDocument/publishDiagnostics":
                return False
            output = message["params"]
            return bool(output["uri"] == uri and wanted(output["diagnostics"]))

        found: list[dict[str, Any]] = self.until(fits)["params"]["diagnostics"]
        return found

    def check(self, uri: str, line: int) -> None:
        at = {"line": line - 1, "character": 0}
        self.request(
            "workspace/executeCommand",
            {
                "command": "tlaplus.tlaps.check-step.lsp",
                "arguments": [{"uri": uri, "version": 1}, {"start": at, "end": at}],
            },
        )

    def leave(self) -> int:
        """Shut the server down; its exit code."""
        self.request("shutdown")
        self.notify("exit", None)
        return self.process.wait(PATIENCE)
