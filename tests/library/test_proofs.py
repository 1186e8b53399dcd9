"""Most theorems of the library are proved here, from the others: what ``docs/library.md`` says is so."""

import importlib.util
from collections.abc import Mapping
from pathlib import Path
from types import ModuleType

import pytest

from tlaverify.check.audit.library import proved_theorems, trusted_below
from tlaverify.encodings import laws
from tlaverify.encodings.encode import STRATEGIES
from tlaverify.encodings.lemmas import Lemmas
from tlaverify.encodings.sum_definitions import read_sum
from tlaverify.kernel.structs import replace
from tlaverify.language.semantics.load import load_module
from tlaverify.language.semantics.meaning import statement_digest
from tlaverify.language.semantics.program import ModuleInfo
from tlaverify.obligations.generate import obligations_of
from tlaverify.obligations.prepare import prepare
from tlaverify.solvers.schedule.options import Options
from tlaverify.solvers.schedule.run import run

ROOT = Path(__file__).parents[2]
ENCODINGS = tuple(s for s in STRATEGIES if s not in ("typed-sizes", "typed-bare"))
"""Those know the theorems about finite sets, which are proved here."""
BUDGET = 0.2
"""A fifth of what each query may take is enough, and costs less where the first encodings do not do."""

PROOFS = sorted(Path(__file__).parent.glob("*_proofs.tla"))


@pytest.fixture(scope="module")
def tool() -> ModuleType:
    spec = importlib.util.spec_from_file_location("library_proofs", ROOT / "tools/library_proofs.py")
    assert spec is not None and spec.loader is not None
    module = importlib.util.module_from_spec(spec)
    spec.loader.exec_module(module)
    return module


def digests(module: ModuleInfo) -> dict[str, str]:
    """What each theorem of the module says, by its name."""
    return {t.id: statement_digest(t.statement, module.definitions.get) for t in module.theorems}


@pytest.mark.slow
@pytest.mark.parametrize("file", PROOFS, ids=lambda file: file.stem)
def test_the_library_s_own_statements_are_proved(file: Path) -> None:
    program = load_module(file)
    said = digests(load_module(file.stem.removesuffix("_proofs")).main)
    proved = {name: digest for name, digest in digests(program.main).items() if name.endswith("_proof")}
    assert {name: said[name.removesuffix("_proof")] for name in proved} == proved
    obligations = [o for t in obligations_of(program.main, program) for o in t.obligations]
    options = Options(jobs=2, budget=BUDGET, encodings=ENCODINGS)
    assert [r.id for r in run(obligations, options).results if not r.proved] == []


@pytest.mark.slow
def test_the_laws_of_sums_are_not_needed_in_their_own_proofs() -> None:
    """The encoder adds them without a citation, and Cardinality itself is defined as a sum."""
    cited = proved_theorems()
    below = [name for name in cited if name.startswith("ImplicitSums!")]
    for name in below:  # grows during the iteration
        below += set(cited.get(name, ())) - set(below)
    with_sums = []
    for module in sorted({name.partition("!")[0] for name in below}):
        program = load_module(Path(__file__).with_name(f"{module}_proofs.tla"))
        for obligation in (o for t in obligations_of(program.main, program) for o in t.obligations):
            if any(unfolding.axioms and read_sum(unfolding) for unfolding in prepare(obligation).recursive):
                with_sums.append(obligation)
    options = Options(jobs=1, budget=BUDGET, encodings=("typed-inl", "untyped", "uninterpreted"))
    assert with_sums and [r.id for r in run(with_sums, options).results if not r.proved] == []


@pytest.mark.slow
@pytest.mark.parametrize(
    ("own", "encodings"),
    [
        (laws.SELECTIONS, ("typed-inl", "untyped", "uninterpreted")),
        (laws.BAGS, ("typed-inl", "untyped", "uninterpreted")),
        (laws.SIZES, ("typed-inl", "untyped", "uninterpreted")),
        (laws.NUMBERS, ("typed-inl", "untyped", "uninterpreted")),
        (laws.POSITIONS, ("typed-def", "untyped")),
        (laws.COMPARISONS, ("typed-def", "untyped")),
        (laws.CHOICES, ("typed-def", "untyped")),
        (laws.SEQUENCES, ("typed-def", "untyped")),
    ],
    ids=lambda value: getattr(value, "module", ""),
)
def test_laws_are_not_needed_in_their_own_proofs(own: laws.LawSet, encodings: tuple[str, ...]) -> None:
    """Each step that has a trigger is proved by encodings without these laws."""
    program = load_module(Path(__file__).with_name(f"{own.module}_proofs.tla"))
    with_laws = []
    for obligation in (o for t in obligations_of(program.main, program) for o in t.obligations):
        form = prepare(obligation)
        if laws.instantiate_laws(
            replace(own, is_open=True), form.hypotheses, form.goal, Lemmas(form.notation)
        ):
            with_laws.append(obligation)
    options = Options(jobs=1, budget=BUDGET, encodings=encodings)
    assert [r.id for r in run(with_laws, options).results if not r.proved] == []


def circle(name: str, cited: Mapping[str, tuple[str, ...]], done: set[str], above: tuple[str, ...]) -> str:
    """A chain of theorems that ends where it begins; empty where there is none."""
    if name in above:
        return " -> ".join((*above[above.index(name) :], name))
    if name in done:
        return ""
    found = next((c for n in cited.get(name, ()) if (c := circle(n, cited, done, (*above, name)))), "")
    done.add(name)
    return found


def test_no_theorem_rests_on_itself() -> None:
    cited, done = proved_theorems(), set[str]()
    assert [found for name in cited if (found := circle(name, cited, done, ()))] == []
    assert trusted_below("FiniteSetTheorems!FS_Union") == ("NaturalsInduction!NatInduction",)
    assert len(cited) >= 433, "a theorem that was proved is trusted again"


@pytest.mark.slow
def test_what_is_written_down_is_what_the_proofs_cite(tool: ModuleType) -> None:
    proved = {name: cited for file in PROOFS for name, cited in tool.proved_by(file).items()}
    written = (ROOT / "verifier/tlaverify/language/library/proved.json").read_text(encoding="utf-8")
    assert tool.in_json(proved) == written, "run tools/library_proofs.py"
    assert tool.in_words(proved) == (ROOT / "docs/library.md").read_text(encoding="utf-8")
