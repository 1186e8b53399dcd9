"""List the trusted files with their lines in docs/trusted.md: ``python tools/trusted.py``.

A file is trusted if a mistake in it can make a false theorem ``proved``.  The list has the modules that
``ROOTS`` import, directly or not, without those in ``UNTRUSTED``; and it has the modules in ``ALONE``.
"""

import ast
import re
import textwrap
from itertools import chain, groupby
from pathlib import Path

import grimp

ROOT = Path(__file__).resolve().parent.parent
DOCUMENT = ROOT / "docs/trusted.md"
BLOCK = re.compile(r"(?<=<!-- tools/trusted.py writes this list -->\n```\n).*?(?=```)", re.DOTALL)

ROOTS = ("language.semantics.load", "obligations.generate", "obligations.temporal.leaf", "encodings.encode")
"""From the text of a module to the evidence for an obligation."""
CHECKED = {
    "kernel.rules": (
        "encodings.built",
        "encodings.instances",
        "encodings.matching",
        "encodings.witnesses",
        "encodings.equations",
        "encodings.cases",
        "encodings.unfold",
        "encodings.folds",
        "encodings.sum_definitions",
    ),
    "kernel.instantiation": ("obligations.schema",),
    "encodings.lemmas": (
        "encodings.cardinality",
        "encodings.changes",
        "encodings.finiteness",
        "encodings.laws",
        "encodings.patterns",
        "encodings.pointwise",
        "encodings.sites",
        "encodings.sum_reader",
        "encodings.sums",
    ),
    "obligations.temporal.arbitrary": ("obligations.temporal.values",),
    "encodings.quantifiers": ("encodings.triggers", "encodings.loops"),
    "encodings.extensionality": ("encodings.comparisons",),
    "encodings.identities": ("encodings.polynomials",),
    "encodings.confine": ("encodings.form_sources",),
    "encodings.shared_prefix": ("encodings.stating",),
    "obligations.recursion.facts": ("obligations.recursion.guess",),
    "obligations.ptl.certificate": ("obligations.ptl.decide",),
}
"""The searches that trusted code calls, by the trusted module that checks their results."""
WORDING = (
    "kernel.diagnostic",
    "language.syntax.explain",
    "language.syntax.labels",
    "language.semantics.problems",
    "language.semantics.name_errors",
    "language.semantics.translations",
    "obligations.temporal_goals",
)
"""Modules that only word or raise errors.  ``returned_by_wording`` shows that they return nothing else."""
ADVICE = ("language.semantics.naming", "obligations.unused")
"""Modules that fill an obligation's ``names``, ``hidden`` and ``around``, which no prover reads."""
ARBITRARY = ("obligations.visibility", "obligations.temporal.term_order")
"""Modules whose every result is sound: a set of definitions to expand, and a key for sorting."""
RESOURCES = ("kernel.work", "kernel.meter", "kernel.garbage")
"""Modules that count or limit work, or tune the cycle collector.  They see no terms and return nothing."""
UNTRUSTED = (*chain.from_iterable(CHECKED.values()), *WORDING, *ADVICE, *ARBITRARY, *RESOURCES, "kernel.lint")
ALONE = (
    "check.audit.citations",
    "check.audit.dependencies",
    "check.audit.meanings",
    "check.session.selection.cited",
    "check.session.run",
    "check.session.outcome.results",
    "check.session.modules.unchanged",
    "solvers.schedule.result",
    "solvers.schedule.record",
    "solvers.schedule.stored",
    "solvers.schedule.sqlite_cache",
    "solvers.schedule.module_cache",
    "solvers.request",
    "solvers.driver",
    "solvers.z3_engine",
    "solvers.cvc5_engine",
    "solvers.command_engine",
    "check.session.certificate",
    "check.session.standing",
)
"""Modules that read solvers' answers, store verdicts or combine them.  Their other imports only report."""
FOR_HOLDS = (
    "models/evaluate/*",
    "models/systems/actions",
    "encodings/finite/*",
    "solvers/circuits",
    "solvers/circuit_search",
    "solvers/sat",
    "solvers/incremental",
    "induction/finite/*",
    "induction/assumptions/free_choices",
    "induction/assumptions/implied_types",
    *(
        f"induction/table/{name}"
        for name in ("certificate", "columns", "conjuncts", "fixed_cells", "run", "start", "summary")
    ),
)
"""What the result *holds* rests on besides the language, as patterns of files."""
NOT_FOR_HOLDS = ("definedness", "draw", "errors", "last_check", "unroll")
"""The files in those folders that only test the result, or serve other commands."""


def trusted() -> list[Path]:
    """The trusted files, sorted."""
    graph = grimp.build_graph("tlaverify", exclude_type_checking_imports=True, cache_dir=None)
    skipped = {f"tlaverify.{name}" for name in UNTRUSTED}
    found = [f"tlaverify.{name}" for name in ROOTS]
    for module in found:  # grows during the iteration
        found += graph.find_modules_directly_imported_by(module) - skipped - set(found)
    modules = (m.removeprefix("tlaverify.").replace(".", "/") for m in (*found, *ALONE))
    return sorted({_file(module) for module in modules}, key=lambda file: (_folder(file), file.name))


def trusted_for_holds() -> list[Path]:
    """The further files on which *holds* rests, sorted."""
    files = {file for pattern in FOR_HOLDS for file in ROOT.glob(f"*/tlaverify/{pattern}.py")}
    further = (file for file in files.difference(trusted()) if file.stem not in NOT_FOR_HOLDS)
    return sorted(further, key=lambda file: (_folder(file), file.name))


def returned_by_wording() -> set[str]:
    """The return types of all functions that trusted files import from the modules in ``WORDING``."""
    returned = set()
    for file in trusted():
        for node in ast.walk(ast.parse(file.read_text(encoding="utf-8"))):
            if not isinstance(node, ast.ImportFrom):
                continue
            if (module := (node.module or "").removeprefix("tlaverify.")) in WORDING:
                body = ast.parse(_file(module.replace(".", "/")).read_text(encoding="utf-8")).body
                types = {f.name: f.returns for f in body if isinstance(f, ast.FunctionDef) and f.returns}
                returned |= {ast.unparse(types[a.name]) for a in node.names if a.name in types}
    return returned


def _file(module: str) -> Path:
    (file,) = (f for end in (".py", "/__init__.py") for f in ROOT.glob(f"*/tlaverify/{module}{end}"))
    return file


def _folder(file: Path) -> str:
    return "/".join(file.relative_to(ROOT).parts[2:-1]) + "/"


def listings() -> list[str]:
    """The lists of the document, in its order."""
    return [_list_files(trusted()), _list_files(trusted_for_holds())]


def _list_files(listed: list[Path]) -> str:
    """Each folder with its files and their numbers of lines, and the total."""
    lines = {file: len(file.read_text(encoding="utf-8").splitlines()) for file in listed}
    out = []
    for folder, group in groupby(lines, _folder):
        files = list(group)
        head = f"{folder:<26}{sum(lines[f] for f in files):>6}  "
        names = " ".join(f"{f.stem}:{lines[f]}" for f in files)
        out.append(textwrap.fill(names, 120, initial_indent=head, subsequent_indent=" " * len(head)))
    return "\n".join((*out, f"{f'{len(lines)} files':<26}{sum(lines.values()):>6}", ""))


if __name__ == "__main__":
    text = DOCUMENT.read_text(encoding="utf-8")
    blocks = iter(listings())
    DOCUMENT.write_text(BLOCK.sub(lambda _: next(blocks), text), encoding="utf-8")
