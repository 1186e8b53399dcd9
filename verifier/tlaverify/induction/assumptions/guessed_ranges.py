"""Ranges for the variables of a circuit that are no types: only a counterexample may rest on them."""

from typing import Final

from tlaverify.induction.problem.dependencies import get_dependencies
from tlaverify.induction.problem.formulas import is_constant, unfold_conjuncts
from tlaverify.induction.problem.types import read_stated_type, write_partial_functions
from tlaverify.kernel.sequent import Definitions
from tlaverify.kernel.shapes import is_variable
from tlaverify.kernel.term import Str, Symbol, Term, builtin, is_builtin, is_builtin_of
from tlaverify.models.evaluate.partial_functions import match_partial_functions
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.models.systems.unfold import unfold_head

_FOREIGN: Final = builtin("{}", Str("something else"))


def loosen(type_: Term, definitions: Definitions) -> Term:
    r"""The type with the values that only a missing conjunct could exclude.

    [Proc -> [n : Nat, by : Proc]]   becomes   [Proc -> [n : Int, by : Proc \cup {"something else"}]]
    """

    def loosen_part(part: Term) -> Term:
        return loosen(part, definitions)

    head = unfold_head(type_, definitions)
    if is_builtin(head, "UNION") and (parts := match_partial_functions(head.args[0])):
        return write_partial_functions(*map(loosen_part, parts))
    if is_builtin(head, "RECSET"):
        return builtin("RECSET", *(loosen_part(own) if n % 2 else own for n, own in enumerate(head.args)))
    if is_builtin(head, "[->]"):
        return builtin("[->]", head.args[0], loosen_part(head.args[1]))
    if is_builtin_of(head, ("SUBSET", "Seq", "\\X", "\\cup")):
        return builtin(head.op.name, *map(loosen_part, head.args))
    if is_builtin_of(head, ("Nat", "Int", "..")):
        return builtin("Int")
    return type_ if is_builtin(head, "BOOLEAN") else builtin("\\cup", type_, _FOREIGN)


def find_deciding(system: TransitionSystem, conjunct: Term, action: Term) -> set[Symbol]:
    """The variables that may decide whether the action breaks the conjunct."""
    dependencies = get_dependencies(system)
    own = system.find_variables(conjunct)
    changed = own & dependencies.assigned[action]
    return own.union(dependencies.guards[action], *map(dependencies.find_sources, changed))


def pin_unread(system: TransitionSystem, conjunct: Term, action: Term) -> dict[Symbol, Term]:
    """For each variable that cannot decide whether the action breaks the conjunct, that it is as in Init."""
    read = find_deciding(system, conjunct, action)
    pinned: dict[Symbol, Term] = {}
    for part in unfold_conjuncts(system.init, system.definitions):
        if is_builtin(part, "="):
            part = builtin("\\in", part.args[0], builtin("{}", part.args[1]))
        if (stated := read_stated_type(part)) is None:
            continue
        variable, values = stated
        if is_variable(variable) and variable.op not in read and is_constant(values, system.definitions):
            pinned[variable.op] = part
    return pinned
