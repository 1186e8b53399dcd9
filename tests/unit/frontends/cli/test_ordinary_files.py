"""Files as users save them, text that looks like commands, and output that cannot be written."""

import json
import os
import resource
import shutil
import subprocess
from pathlib import Path

import pytest
from markdown_it import MarkdownIt

pytestmark = pytest.mark.mostly_slow(3)

CASES = Path(__file__).parents[3] / "data/stress"
BOM = b"\xef\xbb\xbf"
COUNTER = b"""---- MODULE Count ----
EXTENDS Naturals
VARIABLE x
Init == x = 0
Next == x' = 1 - x
Spec == Init /\\ [][Next]_x
Inv == x \\in 0..1
====
"""
MODEL = b"SPECIFICATION Spec\nINVARIANT Inv\n"


@pytest.fixture
def verify(loaded, tmp_path):
    def run(*words, program=loaded, **options):
        kept = {k: v for k, v in os.environ.items() if not k.startswith("TLAVERIFY_")}
        given = {"stdout": subprocess.PIPE, "stderr": subprocess.PIPE, "cwd": tmp_path} | options
        variables = kept | {"TLAVERIFY_JOBS": "1", "TLAVERIFY_CACHE": "0"}
        return subprocess.run([program, *words], env=variables, text=True, timeout=120, check=False, **given)

    return run


def save(folder, **files):
    for name, data in ({"Count.tla": COUNTER, "Count.cfg": MODEL} | files).items():
        (folder / name).parent.mkdir(exist_ok=True)
        (folder / name).write_bytes(data)


def copy_case(name, folder):
    shutil.copytree(CASES / name, folder, dirs_exist_ok=True)


HARMLESS = {
    "before the module": {"Count.tla": b"caf\xe9\n" + COUNTER},
    "after the module": {"Count.tla": COUNTER + b"\\* caf\xe9\n"},
    "in comments": {"Count.tla": COUNTER.replace(b"Inv ==", b"\\* \x93a\x94\n(* \xe9 *) Inv ==")},
    "in the configuration": {"Count.cfg": BOM + b"\\* caf\xe9\r\n(* \xe9 *)\r" + MODEL},
    "in the settings": {"tlaverify.toml": BOM + b"# caf\xe9\r\nbudget = 5\r\n[[models]]\r\nconfig = '*'\r\n"},
    "in a shared file": {
        "pyproject.toml": BOM + b"[project]\nname = 'caf\xe9'\n[tool.tlaverify]\nseed = 1\n"
    },
    "a mark without our table": {"pyproject.toml": BOM + b"[project]\nname = 'other'\n"},
    "a broken file without our table": {"pyproject.toml": b"[project\ndependencies = ['tlaverify']\n"},
    "no table of tools": {"pyproject.toml": b"tool = 3  # tool.tlaverify\n"},
}


@pytest.mark.parametrize("name", HARMLESS)
def test_what_does_not_matter_changes_nothing(verify, tmp_path, name):
    save(tmp_path, **HARMLESS[name])
    done = verify("check", "Count.tla", "--report", "r.html", "--json")
    assert done.returncode == 0, done.stderr
    assert json.loads(done.stdout)["diagnostics"] == []


HARMFUL = {
    "string": ("Count.tla", COUNTER.replace(b"Inv ==", b'S == "\xe9"\nInv =='), "Count.tla:7:7", 4),
    "name": ("Count.tla", COUNTER.replace(b"VARIABLE x", b"VARIABLE x\xe9"), "Count.tla:3:11", 4),
    "UTF-16": ("Count.tla", COUNTER.decode().encode("utf-16"), "Count.tla:1:1", 4),
    "constant": ("Count.cfg", MODEL + b'CONSTANT S = "\xe9"', "Count.cfg:3:15", 4),
    "invariant": ("Count.cfg", MODEL.replace(b"Inv", b"Inv\xe9"), "Count.cfg:2:14", 4),
    "setting": ("tlaverify.toml", b"# \xe9\nroots = ['caf\xe9']\n", "tlaverify.toml:2:14", 2),
    "settings in UTF-16": ("pyproject.toml", "[tool.tlaverify]\n".encode("utf-16"), "pyproject.toml:1:1", 2),
}


@pytest.mark.parametrize("name", HARMFUL)
def test_a_foreign_byte_that_matters_gets_its_place_and_the_cause(verify, tmp_path, name):
    file, data, place, code = HARMFUL[name]
    save(tmp_path, **{file: data})
    done = verify("check", "Count.tla")
    assert done.returncode == code
    assert all(text in done.stderr for text in ("is not UTF-8", place, "save the file as UTF-8"))


@pytest.mark.parametrize("broken", [b"models = [", b"[[models]]\nconfig = 3", b"\xff\xfe"])
@pytest.mark.parametrize("command", ["check", "inductive", "infer"])
def test_broken_settings_stop_only_their_own_project(verify, tmp_path, broken, command):
    other = {"other/Other.tla": COUNTER.replace(b"Count", b"Other"), "other/Other.cfg": MODEL}
    save(tmp_path, **other, **{"other/tlaverify.toml": broken, ".git/HEAD": b""})
    done = verify(command, "Count.tla")
    assert done.returncode == 0, done.stderr
    done = verify(command, "other/Other.tla")
    assert done.returncode in (2, 4) and "other/tlaverify.toml" in done.stderr


def test_edits_keep_the_foreign_bytes_of_comments(verify, tmp_path):
    theorem = b"THEOREM T == Init => Inv  \\* caf\xe9\n  OMITTED  \\* th\xe9\n===="
    save(tmp_path, **{"Count.tla": BOM + COUNTER.replace(b"====", theorem)})
    assert verify("prove", "Count.tla", "--write").returncode == 0
    after = (tmp_path / "Count.tla").read_bytes()
    assert after.startswith(BOM) and b"caf\xe9" in after and b"th\xe9" in after and b"OMITTED" not in after
    assert verify("inductive", "Count.tla", "--write", "Proof.tla").returncode == 0
    proof = tmp_path / "Proof.tla"
    proof.write_bytes(proof.read_bytes().replace(b"\n====", b"\n\\* na\xefve\n===="))
    assert verify("inductive", "Count.tla", "--write", "Proof.tla").returncode == 0
    assert b"na\xefve" in proof.read_bytes()


def test_a_translation_keeps_foreign_bytes_and_its_hint_is_quoted(verify, tmp_path):
    copy_case("stale", tmp_path / "it's mine")
    module = tmp_path / "it's mine/Steps.tla"
    module.write_bytes(module.read_bytes().replace(b"EXTENDS", b"\\* caf\xe9\nEXTENDS"))
    (hint,) = (line for line in verify("all").stderr.splitlines() if "verify translate" in line)
    words = subprocess.check_output(
        ["bash", "-c", f"printf '%s\\n' {hint.partition('verify ')[2]}"], text=True
    )
    assert verify(*words.splitlines()).returncode == 0
    assert b"caf\xe9" in module.read_bytes()
    assert verify("all").returncode == 0


@pytest.mark.parametrize("name", ["Note", "Reply"])
def test_a_trace_with_any_string_can_be_checked_again(verify, tmp_path, name):
    copy_case("strings", tmp_path)
    assert verify("infer", f"{name}.tla", "--tla", "Shown.tla").returncode == 10
    done = verify("check", "Shown.tla")
    assert done.returncode == 10, done.stderr
    assert '"two\\nlines"' in done.stdout or "failed\\n::error" in done.stdout


@pytest.mark.parametrize("form", ["text", "github", "markdown", "json", "junit"])
def test_no_string_or_file_name_is_obeyed(verify, tmp_path, form):
    folder = tmp_path / "a\n::warning::\x1b[1m ##[error]<i>`"
    copy_case("strings", folder)
    done = verify("check", str(folder / "Reply.tla"), "--output-format", form, "--report", "r.md")
    assert done.returncode == 10
    for line in (done.stdout + done.stderr).splitlines():
        assert "\x1b" not in line
        is_ours = line.startswith("::error file=")
        assert is_ours or not (line.lstrip().startswith("::") or "##[" in line)
    assert ("::error file=" in done.stdout) == (form == "github")
    assert form != "json" or "##[error]" in json.dumps(json.loads(done.stdout))
    page = MarkdownIt("commonmark").enable("table").render((tmp_path / "r.md").read_text())
    assert "&lt;b&gt;bold" in page
    assert not any(text in page for text in ("<b>", "<i>", "\x1b"))


def test_a_bar_in_a_message_is_shown_without_a_backslash(verify, tmp_path):
    save(tmp_path, **{"Count.tla": COUNTER.replace(b"Inv ==", b"R == 1 || 2\nInv ==")})
    verify("check", "Count.tla", "--report", "r.md")
    page = MarkdownIt("commonmark").render((tmp_path / "r.md").read_text())
    assert "||" in page and "\\|" not in page


def limit_files(size):
    return lambda: resource.setrlimit(resource.RLIMIT_FSIZE, (size, size))


def test_a_models_file_survives_a_full_disk(verify, installed, tmp_path):
    copy_case("full-disk", tmp_path)
    assert verify("check", "Table.tla").returncode == 0
    before = {file.name: file.read_bytes() for file in tmp_path.iterdir()}
    done = verify("check", "Table.tla", "--set", "N=3000", program=installed, preexec_fn=limit_files(2048))
    assert done.returncode == 2
    assert "cannot write" in done.stderr and "table.json" in done.stderr
    assert {file.name: file.read_bytes() for file in tmp_path.iterdir()} == before
    assert "the model has written table.json" in verify("check", "Table.tla", "--set", "N=6").stdout


def test_init_leaves_no_empty_file_on_a_full_disk(verify, installed, tmp_path):
    done = verify("init", program=installed, preexec_fn=limit_files(0))
    assert done.returncode == 2 and "cannot write" in done.stderr
    assert not [*tmp_path.iterdir()]


@pytest.mark.parametrize("words", [("check", "Count.tla"), ("eval", "1"), ("--version",), ("--help",)])
@pytest.mark.parametrize("cause", ["the disk is full", "the pipe was closed"])
def test_lost_output_has_its_own_message_and_is_no_success(verify, installed, tmp_path, words, cause):
    save(tmp_path)
    reader, writer = os.pipe()
    os.close(reader)
    with os.fdopen(writer, "wb") as pipe, Path("/dev/full").open("wb") as disk:
        done = verify(*words, program=installed, stdout=pipe if "pipe" in cause else disk)
    assert done.returncode == 2
    assert cause in done.stderr
    assert "bug" not in done.stderr and "Exception" not in done.stderr
