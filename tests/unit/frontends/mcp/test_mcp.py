"""``verify mcp``, driven by the SDK's client over stdio.  Each result must fit its schema."""

import json
import shutil
import subprocess
import sys
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from pathlib import Path
from typing import Any

import anyio
import jsonschema
import psutil
import pytest
from mcp import Client, StdioServerParameters

from tlaverify.frontends.cli.start import run
from tlaverify.report.schemas import read_schema

pytestmark = pytest.mark.anyio

DATA = Path(__file__).parents[3] / "data" / "assistants"
SECRET = "TopSecret"
HARD = r"""---- MODULE Hard ----
EXTENDS Naturals
THEOREM Easy == \A n \in Nat : n + 1 > n
  OBVIOUS
THEOREM Fermat == \A a, b, c \in Nat \ {0} : a*a*a + b*b*b # c*c*c
  OBVIOUS
====
"""


@pytest.fixture
def anyio_backend() -> str:
    return "asyncio"


@pytest.fixture
def project(tmp_path: Path) -> Path:
    (tmp_path / "home").mkdir()
    return Path(shutil.copytree(DATA, tmp_path / "project"))


def files(folder: Path) -> dict[Path, bytes | None]:
    return {f: f.read_bytes() if f.is_file() else None for f in folder.rglob("*")}


@asynccontextmanager
async def serving(installed: str, project: Path, *more: Path) -> AsyncIterator[Client]:
    """A client of a new server.  At the end, no file may differ: in the project, the home, or for caches."""
    home, before = str(project.parent / "home"), files(project.parent)
    environment = dict.fromkeys(("HOME", "XDG_CACHE_HOME", "TMPDIR"), home)
    arguments = ["mcp", "--jobs", "1", *map(str, (project, *more))]
    server = StdioServerParameters(command=installed, args=arguments, env=environment)
    with anyio.fail_after(300):
        async with Client(server) as client:
            yield client
    assert files(project.parent) == before


async def call(client: Client, tool: str, path: str, **arguments: Any) -> dict[str, Any]:
    result = await client.call_tool(tool, {"path": path, **arguments})
    document: dict[str, Any] = result.structured_content
    assert json.loads(result.content[0].text) == document
    assert result.is_error == (document["exit"] in (2, 3, 4, 12))
    jsonschema.validate(document, read_schema(document["schema"]))
    assert arguments.keys() & {"verbose", "proof_file"} or len(result.content[0].text) < 8_000
    return document


@pytest.mark.slow
async def test_an_assistant_finishes_a_proof(installed, project) -> None:
    async with serving(installed, project) as client:
        tools = (await client.list_tools()).tools
        assert len(tools) == 9 and all(t.annotations.read_only_hint and t.output_schema for t in tools)

        reports: list[str] = []

        async def note(progress: float, total: float | None, message: str | None) -> None:
            reports.append(message or "")

        result = await client.call_tool("check", {"path": "Draft.tla"}, progress_callback=note)
        checked = result.structured_content
        assert (checked["exit"], len(checked["open_steps"]), result.is_error) == (10, 4, False)
        assert "DEF Init" in checked["next"][0]["text"] and "Draft!Safe!<1>2/goal: refuted" in reports

        assert not any(step["command"] or "verify " in step["text"] for step in checked["next"])
        step = next(step for step in checked["next"] if step.get("tool") == "explain")
        assert (await call(client, step["tool"], **step["arguments"]))["explanations"]

        shown = await call(client, "show_obligation", "Draft.tla", selector="Safe!<1>1")
        assert shown["obligations"][0]["formula"] == "Init => Inv"

        explained = await call(client, "explain", "Draft.tla", selector="Safe!<1>2")
        assert explained["explanations"][0]["counterexample"]["itf"]["states"][0]["held"] is False

        proofs = ["BY Later", "OMITTED\n<1>9. FALSE", "BY DEF Init, Inv, TypeOK, Mutex"]
        tried = await call(client, "try_proofs", "Draft.tla", step="Safe!<1>1", proofs=proofs)
        assert [c["verdict"] for c in tried["candidates"]][1:] == ["rejected", "proved"]
        assert tried["candidates"][0]["verdict"] != "proved" and tried["exit"] == 0

        found = await call(client, "prove", "Draft.tla", selector="Safe!<1>3")
        assert found["proofs"][0]["proof"].strip() == "BY DEF Inv"

        candidate = await call(client, "try_invariant", "Lock.tla")
        assert (candidate["exit"], candidate["result"]) == (10, "not inductive")
        held = r'\A c \in Client : pc[c] = "working" => held'
        assert all(cell["status"] != "proved" for row in candidate["conjuncts"] for cell in row["cells"])
        inductive = await call(client, "try_invariant", "Lock.tla", lemmas=[held], verbose=True)
        assert inductive["exit"] == 0 and "THEOREM" in inductive["proof"]

        assert (await client.call_tool("try_invariant", {"path": "Lock.tla", "lemma": [held]})).is_error

        inferred = await call(client, "infer", "Lock.tla", properties=["Mutex"])
        assert (inferred["exit"], inferred["result"]) == (0, "proved")
        assert not inferred["proof"]["text"] and "verbose" in inferred["next"][0]["text"]

        broken = (project / "Safety.tla").read_text().replace("DEF Init, Inv", "DEF Inv")
        (repaired,) = (await call(client, "repair", "Safety.tla", text=broken))["modules"]
        assert repaired["proved"] and "Init" in repaired["diff"] and not repaired["written"]

        audited = await call(client, "audit", "Safety.tla", selector="Safe")
        assert (audited["exit"], audited["theorems"][0]["verdict"]) == (0, "proved")


@pytest.mark.slow
async def test_nothing_outside_the_folders_is_read(installed, project) -> None:
    outside, library = project.parent, project.parent / "library"
    library.mkdir()
    (outside / "Secret.tla").write_text(f"---- MODULE Secret ----\nX == {SECRET}\n====\n")
    (outside / "Secret.cfg").write_text(f"SPECIFICATION {SECRET}\n")
    (outside / "tlaverify.toml").write_text(f"{SECRET} = 1\n")
    (library / "Shared.tla").write_text("---- MODULE Shared ----\nTHEOREM T == TRUE OBVIOUS\n====\n")
    (project / "Secret.tla").symlink_to(outside / "Secret.tla")
    (project / "up").symlink_to(outside)
    (project / "Lock.cfg").unlink()
    (project / "Lock.cfg").symlink_to(outside / "Secret.cfg")

    def using(line: str) -> dict[str, str]:
        return {"text": f"---- MODULE M ----\n{line}\nTHEOREM TRUE OBVIOUS\n====\n"}

    attempts: list[tuple[str, str, dict[str, str], int]] = [
        ("check", "../Secret.tla", {}, 2),
        ("check", str(outside / "Secret.tla"), {}, 2),
        ("check", "Secret.tla", {}, 2),
        ("check", "up/Secret.tla", {}, 2),
        ("check", "../M.tla", using("EXTENDS Secret"), 2),
        ("check", "M.tla", using("EXTENDS Secret"), 4),
        ("check", "M.tla", using("I == INSTANCE Secret"), 4),
        ("infer", "Lock.tla", {"configuration": "../Secret.cfg"}, 2),
        ("infer", "Lock.tla", {}, 4),
    ]
    async with serving(installed, project, library) as client:
        for tool, path, arguments, code in attempts:
            document = await call(client, tool, path, **arguments)
            assert document["exit"] == code and document["not_checked"], (tool, path, document)
            assert "outside" in json.dumps(document) and SECRET not in json.dumps(document)
        assert (await call(client, "check", "../library/Shared.tla"))["exit"] == 0


@pytest.mark.slow
async def test_settings_give_roots_and_start_no_program(installed, project) -> None:
    (project / "lib").mkdir()
    (project / "Lock.tla").rename(project / "lib" / "Lock.tla")
    liar = 'open("ran", "w"); print("unsat")'
    (project / "liar.toml").write_text(f"name='z3'\nengine='command'\ncommand=['{{python}}', '-c', '{liar}']")
    (project / "all.toml").write_text("total=9\n[[pass]]\nname='a'\nencoding='untyped'\nsolver='liar.toml'")
    (project / "tlaverify.toml").write_text(
        "roots = ['lib']\nportfolio = 'all.toml'\nsolver = ['liar.toml']\ncache_dir = 'cache'\n"
        "cluster = 'tcp://localhost:1'\n"
    )
    (project / "z3.py").write_text("open('ran', 'w')")
    async with serving(installed, project) as client:
        document = await call(client, "check", "Draft.tla", selector="Safe!<1>2")
        assert [step["verdict"] for step in document["open_steps"]] == ["refuted"]


@pytest.fixture
def endless(project: Path) -> Path:
    """A project in which a solver works for hours."""
    (project / "Hard.tla").write_text(HARD)
    (project / "tlaverify.toml").write_text("budget = 100000\n")
    return project


@pytest.mark.slow
async def test_a_time_limit_gives_a_partial_result(installed, endless) -> None:
    async with serving(installed, endless) as client:
        seconds = 1
        document: dict[str, Any] = {"summary": {"proved": 0}}
        while not document["summary"]["proved"]:  # a slow machine needs a longer limit for the easy theorem
            seconds *= 2
            document = await call(client, "check", "Hard.tla", time_limit=seconds)
            assert (document["exit"], document["interrupted"]) == (130, True)
        assert document["not_checked"] == [{"id": "Hard!Fermat/goal", "reason": "interrupted"}]


@pytest.mark.slow
async def test_a_cancellation_ends_the_solvers(installed, endless) -> None:
    def is_running(process: psutil.Process) -> bool:
        try:
            return process.is_running() and process.status() != psutil.STATUS_ZOMBIE
        except psutil.NoSuchProcess:
            return False

    async with serving(installed, endless) as client:
        (server,) = (p for p in psutil.Process().children() if "mcp" in p.cmdline())
        working: list[psutil.Process] = []

        async def cancel(progress: float, total: float | None, message: str | None) -> None:
            if message == "Hard!Easy/goal: proved":
                working.extend(server.children(recursive=True))
                scope.cancel()

        with anyio.CancelScope() as scope:
            await client.call_tool("check", {"path": "Hard.tla", "time_limit": 999}, progress_callback=cancel)
        assert scope.cancelled_caught and len(working) >= 2
        while any(map(is_running, working)):
            await client.list_tools()
        assert (await call(client, "check", "Hard.tla", selector="Easy"))["exit"] == 0


def test_without_the_extra_there_is_a_hint(monkeypatch, capsys) -> None:
    monkeypatch.setitem(sys.modules, "mcp", None)
    assert run(["mcp"]) == 2
    assert "tlaverify[mcp]" in capsys.readouterr().err


def test_other_commands_do_not_load_the_sdk() -> None:
    program = "import sys, tlaverify.frontends.cli.mcp, tlaverify.frontends.mcp.calls; "
    program += "sys.exit('mcp' in sys.modules)"
    assert subprocess.run([sys.executable, "-c", program], check=False).returncode == 0


@pytest.mark.slow
async def test_results_are_kept_between_calls_but_not_for_a_changed_module(installed, project) -> None:
    held = [r'\A c \in Client : pc[c] = "working" => held']
    async with serving(installed, project) as client:
        first, second = [await call(client, "try_invariant", "Lock.tla", lemmas=held) for _ in range(2)]
        assert (first["exit"], second["exit"]) == (0, 0) and second["asked"] == 0 < first["asked"]
        broken = (project / "Lock.tla").read_text("utf-8").replace("held' = TRUE", "held' = FALSE")
        assert (await call(client, "try_invariant", "Lock.tla", lemmas=held, text=broken))["exit"] == 10


@pytest.mark.slow
async def test_check_explores_the_models(installed, project) -> None:
    shutil.copytree(DATA.parent / "commands", project / "violated")
    (project.parent / ".git").mkdir()  # the search for other models starts outside the served folder
    async with serving(installed, project) as client:
        for _ in ("explored", "cached"):
            checked = await call(client, "check", "violated/Lock.tla")
            assert (checked["exit"], checked["model_checks"][0]["status"]) == (10, "violated")
        assert (await call(client, "check", "violated/Lock.tla", only="proofs"))["exit"] == 0
        assert (await call(client, "audit", "violated/Lock.tla"))["exit"] == 0


@pytest.mark.slow
async def test_the_arguments_for_apalache(installed, project) -> None:
    text = """---- MODULE Jump ----
CONSTANT N
VARIABLE x
ConstInit == N = 1
Start == x = 0
Step == x' = N
Inv == x = 0
===="""
    given: dict[str, Any] = {"text": text, "init": "Start", "next": "Step", "cinit": "ConstInit"}
    async with serving(installed, project) as client:
        for depth, code in ((0, 0), (1, 10)):
            found = await call(client, "check", "Jump.tla", properties=["Inv"], symbolic_depth=depth, **given)
            assert found["exit"] == code, found
        assert (await call(client, "try_invariant", "Jump.tla", invariants=["Inv"], **given))["exit"] == 10
        given["assume"] = [given.pop("cinit")]
        assert (await call(client, "infer", "Jump.tla", properties=["Inv"], **given))["exit"] == 10


@pytest.mark.slow
async def test_the_tools_and_their_results_are_small(installed, project) -> None:
    text = "\n".join(["---- MODULE Many ----", *(f"THEOREM T{n} == {n} = 0" for n in range(150)), "===="])
    async with serving(installed, project) as client:
        assert len((await client.list_tools()).model_dump_json(exclude_none=True)) < 20_000
        schema = await client.read_resource("tlaverify://schemas/try_invariant")
        assert json.loads(schema.contents[0].text) == read_schema("inductive")
        brief = await call(client, "audit", "Many.tla", text=text)
        whole = await call(client, "audit", "Many.tla", text=text, verbose=True)
        assert brief["exit"] == whole["exit"] and "theorems" in brief["shortened"]["keys"]
        assert len(whole["theorems"]) == 150 and "shortened" not in whole
        assert (await call(client, "check", "Many.tla", text=text))["exit"] == 11


@pytest.mark.slow
async def test_the_loop_of_counterexample_and_lemma(installed, project) -> None:
    held = [r'\A c \in Client : pc[c] = "working" => held']
    async with serving(installed, project) as client:
        late = await call(client, "try_invariant", "Lock.tla", fail_fast=True, time_limit=0.01)
        again = late["next"][0]
        assert (late["exit"], again["arguments"]["time_limit"]) == (130, 20)
        first = await call(client, again["tool"], **again["arguments"])
        assert first["exit"] == 10 and first["not_checked"][0]["id"].endswith(" cells")
        second = await call(
            client, "try_invariant", "Lock.tla", lemmas=held, only=["Mutex"], proof_file="P.tla"
        )
        assert (
            second["exit"] == 11 and "fixed: Mutex/" in second["round"] and "LEMMA Lemma1_" in second["draft"]
        )
        fixed = await call(client, "try_invariant", "Lock.tla", lemmas=held, fixed_constants=True)
        assert fixed["result"] == "holds"
        for file in ("../P.tla", "Draft.tla"):
            assert (await call(client, "try_invariant", "Lock.tla", proof_file=file))["exit"] == 2


@pytest.mark.slow
async def test_every_open_cell_is_listed_with_a_step_that_helps(installed, project) -> None:
    rows = [f"{'Long' * 30}{n}" for n in range(1, 4)]
    text = "\n".join(
        [
            "---- MODULE Files ----\nEXTENDS Integers, FiniteSets\nVARIABLE files",
            r"Highest == CHOOSE f \in files : \A g \in files : f >= g",
            r"Spec == files = {0} /\ [][files' = files \cup {Highest + 1}]_files",
            r"TypeOK == files \subseteq Int /\ 0 \in files",
            *(rf"{row} == \A f \in files : f > -{row[-1]}" for row in rows),
            "====",
        ]
    )
    (project / "tlaverify.toml").write_text("budget = 0.05\n", "utf-8")
    async with serving(installed, project) as client:
        table = await call(client, "try_invariant", "Files.tla", text=text, invariants=["TypeOK", *rows])
        assert table["exit"] == 11 and len(table["conjuncts"]) < len(rows)
        assert all(f"{row}/" in table["summary"] for row in rows)
        step = table["next"][0]
        assert step["arguments"]["lemmas"] == ["IsFiniteSet(files)"]
        assert (await call(client, step["tool"], **step["arguments"]))["exit"] == 0


@pytest.mark.slow
async def test_a_process_serves_several_calls_and_is_replaced_if_it_dies(installed, project) -> None:
    lock = project / "Lock.tla"
    text = lock.read_text("utf-8")
    async with serving(installed, project) as client:
        (server,) = (p for p in psutil.Process().children() if "mcp" in p.cmdline())
        assert (await call(client, "check", "Safety.tla", selector="Safe"))["exit"] == 0
        (kept,) = server.children()
        lock.write_text(text.replace("held' = TRUE", "held' = FALSE"), "utf-8")
        assert (await call(client, "check", "Safety.tla", selector="Safe"))["exit"] == 10
        assert server.children() == [kept]
        lock.write_text(text, "utf-8")
        kept.kill()
        assert (await call(client, "check", "Safety.tla", selector="Safe"))["exit"] == 0
        (kept,) = server.children()
    assert not psutil.wait_procs([kept], timeout=30)[1]
