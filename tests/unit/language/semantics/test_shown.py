"""What ``verify explain --show`` prints, read again where the step stands, is what is to be proved."""

import re
from pathlib import Path

import pytest
from loaded_modules import read_program
from nameless import nameless

from tlaverify.kernel.sequent import Definition, New, Obligation, Sequent
from tlaverify.kernel.term import Apply, Kind, Symbol, ref
from tlaverify.language.semantics import elaborate
from tlaverify.language.semantics.load import load_module
from tlaverify.language.semantics.naming import NamesAt
from tlaverify.language.semantics.scope import ModuleEntry
from tlaverify.language.syntax import ast
from tlaverify.language.syntax.parse import parse_module
from tlaverify.language.syntax.source import Source
from tlaverify.obligations.generate import generate
from tlaverify.report.sequent import sequent_lines

ROOT = Path(__file__).parents[4]
MODULES = [
    path
    for folder in ("specs", "tests/soundness/valid", "tests/soundness/invalid", "tests/data/shown")
    for path in sorted((ROOT / folder).rglob("*.tla"))
    if "\nTHEOREM " in path.read_text(encoding="utf-8")
]
STANDARD = {name: load_module(name).main for name in ("Naturals", "Integers", "Reals", "Sequences")}


def read_again(shown: str, names: NamesAt) -> Sequent:
    """The facts and the goal that are shown, as an ASSUME/PROVE in the place's scope."""
    above, below = shown.split("\n" + "-" * 60 + "\n")
    facts = [x for x in above.split("\n") if not x.startswith(("\\*", "CONSTANT ", "VARIABLE ", "DEF "))]
    while facts and facts[0].startswith("NEW ") and names.means(re.split(r"[(,]", facts[0].split()[-1])[0]):
        del facts[0]  # a reminder of what the proof has declared
    text = "\n".join(["ASSUME", *facts, "PROVE", below] if facts else [below])
    module = parse_module(Source("shown", f"---- MODULE Shown ----\nTHEOREM\n{text}\n====\n"))
    (theorem,) = (u for u in module.units if isinstance(u, ast.Theorem))
    scope = names.scope.bind_all({f"MODULE {n}": ModuleEntry(m) for n, m in STANDARD.items()})
    return elaborate.assume(theorem.statement, scope)[0]


@pytest.mark.parametrize("path", MODULES, ids=lambda p: p.stem)
@pytest.mark.slow
def test_what_is_shown_is_what_is_to_be_proved(path: Path) -> None:
    program = read_program(path)
    theorems, _ = generate(program.main, program)
    obligations = [o for t in theorems for o in t.obligations if not o.refused]
    assert obligations
    for obligation in obligations:
        names = obligation.names
        assert isinstance(names, NamesAt)

        def expand(symbol: Symbol, o: Obligation = obligation, names: NamesAt = names) -> Definition | None:
            """Definitions without a name there, which are told in a LET."""
            d = o.definitions.get(symbol) if names.path(symbol) is None else None
            return None if d is None or d.body == Apply(symbol, tuple(map(ref, d.params))) else d

        def unknown(symbol: Symbol, names: NamesAt = names) -> bool:
            return symbol.kind is not Kind.BUILTIN and names.path(symbol) is None

        shown = "\n".join(sequent_lines(obligation))
        again = read_again(shown, names)
        # what has neither a name nor a definition there is declared first
        declared = len(again.context) - len(obligation.hypotheses)
        assert all(isinstance(e, New) for e in again.context[:declared])
        parsed = Sequent(again.context[declared:], again.goal)
        meant = Sequent(tuple(h.statement for h in obligation.hypotheses), obligation.goal)
        assert nameless(parsed, unknown=unknown) == nameless(meant, expand, unknown), shown
