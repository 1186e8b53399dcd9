"""Bounds on the lengths of sequences, read from the samples.

The exact check for fixed constants has no answer for sequences of any length, so its invariant needs them.
"""

from collections.abc import Iterator

from tlaverify.kernel.binders import forall, free_variables, fresh
from tlaverify.kernel.rewrite import substitute
from tlaverify.kernel.shapes import build_implication
from tlaverify.kernel.term import Bound, Num, Term, builtin, ref
from tlaverify.search.infer.ic3.blueprint import Blueprint
from tlaverify.search.infer.ic3.circuits import InstanceCircuit
from tlaverify.search.infer.ic3.layout import PartForm, PartLayout


def guess_lengths(circuit: InstanceCircuit) -> Iterator[Term | None]:
    """For each sequence in the types, its least bound; None if it reaches ours.  This needs ``explore``."""
    blueprint = circuit.states.blueprint
    for part in (part for variable in blueprint.types for part in blueprint.layouts[variable].walk()):
        if part.form is PartForm.SEQUENCE:
            bounds = (_state_bound(blueprint, part, length) for length in range(circuit.sized.sizes.length))
            yield next((one for one in bounds if circuit.admits(one)), None)


def _state_bound(blueprint: Blueprint, part: PartLayout, length: int) -> Term:
    claim = build_implication(part.exists, builtin("<=", builtin("Len", part.path), Num(length)))
    named = {old: fresh(f"k{number}") for number, old in enumerate(free_variables(claim), 1)}
    bounds = (Bound(new, blueprint.sorts.of[old]) for old, new in named.items())
    return forall(bounds, substitute(claim, {old: ref(new) for old, new in named.items()}))
