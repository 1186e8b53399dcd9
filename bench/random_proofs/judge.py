"""Compare the program's verdicts on a generated module with the semantics.

A step is *established* if the program proves its obligations and all steps that it can use are established.
An established step with a counterexample is a fault.  The program is used only through its public interface.
"""

from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field

from random_proofs.contexts import Context, parts_of
from random_proofs.semantics import evaluate
from random_proofs.trees import By, Module, Node, Path, Printer, Sequent, Step
from tlaverify.api import Job, ModuleText
from tlaverify.check.session.outcome.results import reason
from tlaverify.check.session.prove import Prover
from tlaverify.kernel.structs import replace
from tlaverify.kernel.verdict import word
from tlaverify.solvers.schedule.job import Goal


@dataclass
class Judgement:
    """The result for one module.

    module    the module that was judged.  It may cite fewer facts than the given one.
    faults    the line of each step that is established and false.
    defects   the messages of internal errors.
    counts    the numbers of steps: "steps", "proved" (established and compared), "false", "rejected".
    """

    module: Module
    faults: list[int] = field(default_factory=list)
    defects: list[str] = field(default_factory=list)
    counts: Counter[str] = field(default_factory=Counter)


@dataclass(frozen=True)
class _Known:
    """What is known of the facts in scope.

    established  by name, whether a step or theorem is established.  Assumptions have no entry.
    usable       whether all facts that need no citation are established.
    doubtful     the statements of the steps that are not established; None for a sequent, else its value.
    parts        the same for the references to parts of statements.
    blameless    the steps whose own obligations are proved, whatever they cite.
    """

    established: Mapping[str, bool] = field(default_factory=dict)
    usable: bool = True
    doubtful: frozenset[int | None] = frozenset()
    parts: Mapping[str, int | None] = field(default_factory=dict)
    blameless: frozenset[str] = frozenset()

    def is_established(self, name: str) -> bool:
        """Whether a cited name is established.  A reference may be taken for a step that says the same."""
        if name in self.parts:
            return self.parts[name] not in self.doubtful
        return self.established.get(name.removeprefix("I!").removeprefix("J!"), True)

    def supports(self, cited: By) -> bool:
        return self.usable and all(map(self.is_established, cited.facts))


def judge_module(module: Module, prover: Prover) -> Judgement:
    """Prove the module and judge its steps.  Raises IllFormed if the semantics rejects the module."""
    judge = _Judge(module, prover)
    judge.walk(module.units, (), Context(), _Known())
    if judge.excused and not judge.judgement.faults and judge.failed:
        # A false step was proved from doubtful facts.  Perhaps it does not need them.
        again = judge_module(replace(module, units=_drop_citations(module.units, (), judge.failed)), prover)
        if again.faults:
            return replace(again, counts=judge.judgement.counts)
    return judge.judgement


def _drop_citations(steps: Sequence[Step], around: Path, failed: Mapping[Path, set[str]]) -> tuple[Step, ...]:
    kept = []
    for index, step in enumerate(steps):
        path, proof = (*around, index), step.proof
        if isinstance(proof, tuple):
            proof = _drop_citations(proof, path, failed)
        elif proof is not None and path in failed:
            proof = replace(proof, facts=tuple(name for name in proof.facts if name not in failed[path]))
        kept.append(replace(step, proof=proof))
    return tuple(kept)


class _Judge:
    """Judges one module.

    excused  whether a false step is proved from facts that are not established.
    failed   for each step, the cited facts whose own proofs fail.
    """

    def __init__(self, module: Module, prover: Prover) -> None:
        printer = Printer(module)
        project = Job().project(ModuleText("Random.tla", printer.text), "")
        defects = [f"internal error: {d.message}" for d in project.diagnostics if d.code == "internal"]
        self.judgement = Judgement(module, defects=defects)
        self.excused = False
        self.failed: dict[Path, set[str]] = {}
        self._lines = {path: line for line, path in printer.paths.items()}
        self._verdicts: dict[Path, list[str]] = {}
        self._cited: dict[Path, set[Path]] = {}
        self._established: dict[Path, bool] = {}
        for _, result in prover.results(Goal(o) for o in project.obligations):
            path = printer.paths[result.place.line]
            self._verdicts.setdefault(path, []).append(word(result.verdict))
            if reason(result.verdict).startswith("internal error"):
                self.judgement.defects.append(reason(result.verdict))
            # A theorem can be cited by its formula.  The program must then report that.
            theorems = (printer.paths[c.place.line] for c in result.rests_on if c.kind == "theorem")
            self._cited.setdefault(path, set()).update(theorems)

    def walk(self, steps: Sequence[Step], around: Path, context: Context, known: _Known) -> bool:
        """Judge the steps of a proof or the units of a module.  Returns whether they establish the goal."""
        complete = True
        for index, step in enumerate(steps):
            path = (*around, index)
            if step.keyword == "MODULE" and isinstance(step.proof, tuple):
                self.walk(step.proof, path, context, known)
                units = enumerate(step.proof)
                inner = {unit.name: self._established.get((*path, n), True) for n, unit in units}
                known = replace(known, established=inner)
            elif step.keyword == "USE" and isinstance(step.body, By):
                known = replace(known, usable=known.supports(step.body))
            elif step.proof is not None:
                established = self._judge_step(step, path, context, known)
                if step.keyword in ("SUFFICES", "PICK", "QED"):
                    complete = complete and established
                else:
                    known = _with_fact(known, step, established, context)
                    if set(self._verdicts.get(path, ())) == {"proved"}:
                        known = replace(known, blameless=known.blameless | {step.name})
            context = context.after(step)
        return complete

    def _judge_step(self, step: Step, path: Path, context: Context, known: _Known) -> bool:
        inside = context.inside(step)
        verdicts = self._verdicts.get(path, [])
        established = all(verdict == "proved" for verdict in verdicts)
        false = inside is not None and bool(inside.counterexamples())
        if isinstance(step.proof, By):
            self.excused = self.excused or (established and false)
            doubted = {name for name in step.proof.facts if not known.is_established(name)}
            if failed := doubted - known.blameless:
                self.failed[path] = failed
            theorems = all(self._established.get(cited, False) for cited in self._cited.get(path, ()))
            established = established and bool(verdicts) and theorems and known.supports(step.proof)
        elif step.proof is not None and inside is not None:
            established = self.walk(step.proof, path, inside, known) and established
        self.judgement.counts.update(
            steps=1, proved=int(established), false=int(false), rejected=int("error" in verdicts)
        )
        if established and false:
            self.judgement.faults.append(self._lines[path])
        # The consequences of a fault are not reported again.
        self._established[path] = established and not false
        return established and not false


def _with_fact(known: _Known, step: Step, established: bool, context: Context) -> _Known:
    """What is known after an assertion, a CASE or a theorem."""
    statement = step.body if isinstance(step.body, Sequent) else None
    doubtful, parts = known.doubtful, dict(known.parts)
    if not established and step.keyword != "THEOREM":
        plain = statement is not None and not statement.context
        doubtful |= {evaluate(statement.goal, context.env).bits if statement and plain else None}
    if statement is not None:
        inner = context.enter(statement).env
        for name, part in parts_of(step.name, statement):
            parts[name] = evaluate(part, inner).bits if isinstance(part, Node) else None
    usable = known.usable and (established or not step.name.endswith(">"))
    return _Known({**known.established, step.name: established}, usable, doubtful, parts, known.blameless)
