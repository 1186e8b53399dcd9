"""The flags of ``verify infer``."""

from dataclasses import dataclass
from pathlib import Path

from tlaverify.frontends.cli.flags import ModelFlags, SearchFlags, option, switch


@dataclass(frozen=True, slots=True)
class InferFlags(ModelFlags, SearchFlags):
    """The flags of ``verify infer``."""

    UNLISTED = ("cinit", "keywords", "fail_fast")

    property: list[str] | None = option(
        "NAME",
        "A property, or a theorem Spec => P; may be repeated (default: each check "
        "of the configuration, or else the first theorem without a proof).",
        "--property -p --invariant",
    )
    spec: str | None = option("NAME", "The specification (default: detected).")
    types: str | None = option("NAME", "The type invariant (default: detected).")
    assume: list[str] | None = option("FORMULA", "An additional assumption; may be repeated.")
    hint: list[str] | None = option("FORMULA", "A predicate that lemmas may use; may be repeated.")
    write: Path | None = option(
        "[FILE]", "Write one module with a theorem for each proved check (default: one beside each model)."
    )
    partial: bool = switch("With --write: also keep unfinished proofs, with steps OMITTED.")
    reports: list[Path] | None = option(
        "FILE",
        "Write a report of the proof or of the violating behaviour: .html (with a picture), .svg "
        "(the picture alone) and others; may be repeated.",
        "--report",
    )
    itf: Path | None = option("FILE", "Write the violating behaviour as an ITF trace.")
    tla: Path | None = option("FILE", "Write this behaviour as a module and .cfg for TLC.")
    verbose: bool = switch("Print lemmas, coverage, and the states that block a proof.", "--verbose -v")
    max_states: int | None = option(
        "N", "Explore this many states, then use random walks (default: a million, within the budget)."
    )
