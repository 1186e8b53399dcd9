"""Whether a release works: ``make release-check`` builds it and installs it in clean environments.

For each supported Python that is found on PATH: a new environment, the locked dependencies with their
hashes, the wheel, and a proof outside this repository with each solver.  Then the newest dependencies that
the wheel allows, as README installs them; the steps of the Containerfile, without an engine for containers;
and what the GitHub Action installs.
"""

import os
import re
import shlex
import subprocess
import sys
import tempfile
from collections.abc import Mapping
from pathlib import Path

import yaml

ROOT = Path(__file__).resolve().parent.parent
SUPPORTED = ("3.15",)
PIP = ("-m", "pip", "--disable-pip-version-check", "--quiet")
MODULE = """---- MODULE Tried ----
EXTENDS Integers, TLAPS
VARIABLE x
THEOREM Kept == x \\in Nat /\\ x' = x + 1 => x' \\in Nat
  OBVIOUS
====
"""


def run(
    *words: str, cwd: Path = ROOT, path: Path | None = None, more: Mapping[str, str] | None = None
) -> str:
    """What a command prints; a failure ends this program and shows it.

    path  a folder of programs to put before the others.
    more  further environment variables.
    """
    environment = {k: v for k, v in os.environ.items() if not k.startswith(("TLAVERIFY_", "PYTHON"))}
    environment |= more or {}
    if path is not None:
        environment["PATH"] = f"{path}{os.pathsep}{environment['PATH']}"
    done = subprocess.run(words, cwd=cwd, env=environment, capture_output=True, text=True, check=False)
    if done.returncode:
        sys.exit(f"failed: {shlex.join(words)}\n{done.stdout}{done.stderr}")
    return done.stdout


def pythons() -> list[str]:
    """The programs of the supported versions that this machine has."""
    find = (sys.executable, "-m", "uv", "python", "find", "--no-python-downloads", "--no-project", "--system")
    found = (
        subprocess.run([*find, version], capture_output=True, text=True, check=False) for version in SUPPORTED
    )
    return [done.stdout.strip() for done in found if done.returncode == 0] or [sys.executable]


def environment(python: str, place: Path) -> Path:
    """A new environment's folder of programs."""
    run(python, "-m", "venv", str(place))
    return place / ("Scripts" if sys.platform == "win32" else "bin")


def proves(programs: Path, folder: Path) -> str:
    """Use the installed commands as a user does; returns the versions that they print."""
    (folder / "Tried.tla").write_text(MODULE, encoding="utf-8")
    for solver in ("z3", "cvc5"):
        said = run(str(programs / "verify"), "all", "Tried.tla", "--no-cache", "--solver", solver, cwd=folder)
        if "1 theorem and 1 obligation proved" not in said:
            sys.exit(f"the installed command does not prove what it should with {solver}:\n{said}")
    run(str(programs / "tlaverify"), "--version", cwd=folder)
    run(str(programs / "python"), "-m", "tlaverify", "--version", cwd=folder)
    return ", ".join(run(str(programs / "verify"), "--version", cwd=folder).splitlines())


def container_steps() -> list[str]:
    """The commands that building the image runs in its source folder."""
    return re.findall(r"^RUN (.+)$", (ROOT / "Containerfile").read_text(encoding="utf-8"), re.MULTILINE)


def install_as_action(source: Path, folder: Path) -> Path:
    """Run the action's installation as a GitHub runner does; returns the folder of programs."""
    steps = yaml.safe_load((source / "action.yml").read_text(encoding="utf-8"))["runs"]["steps"]
    (install,) = (step["run"] for step in steps if "GITHUB_PATH" in step.get("run", ""))
    runner = {
        "GITHUB_ACTION_PATH": str(source),
        "GITHUB_PATH": str(folder / "path"),
        "RUNNER_TEMP": str(folder),
        "PYTHON": sys.executable,
    }
    run("bash", "-eo", "pipefail", "-c", install, more=runner)
    command = Path((folder / "path").read_text(encoding="utf-8").strip(), "verify")
    return command.resolve().parent


def main() -> None:
    """Build, install and use the release; the first failure ends it."""
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        run(sys.executable, *PIP, "wheel", "--no-deps", "--no-build-isolation", "-w", str(folder), ".")
        (wheel,) = folder.glob("*.whl")
        print(f"built {wheel.name}, {wheel.stat().st_size // 1024} KiB", flush=True)
        for number, python in enumerate(pythons()):
            programs = environment(python, folder / f"venv-{number}")
            pip = (str(programs / "python"), *PIP, "install")
            run(*pip, "--require-hashes", "-r", "requirements/locked.txt")
            run(*pip, "--no-deps", str(wheel))
            print(f"installed: {proves(programs, folder)}", flush=True)
        programs = environment(sys.executable, folder / "newest")
        run(str(programs / "python"), *PIP, "install", str(wheel))
        print(f"with the newest dependencies: {proves(programs, folder)}", flush=True)
        source = folder / "source"
        run("git", "clone", "--quiet", str(ROOT), str(source))
        programs = environment(sys.executable, folder / "container")
        for step in container_steps():
            run(*shlex.split(step), cwd=source, path=programs)
        print(f"as the container: {proves(programs, folder)}", flush=True)
        print(f"as the action: {proves(install_as_action(source, folder), folder)}")


if __name__ == "__main__":
    main()
