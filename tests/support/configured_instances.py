"""The instance of a TLC configuration, without a model checker around it."""

from dataclasses import dataclass

from tlaverify.kernel.sequent import Place
from tlaverify.kernel.term import Term
from tlaverify.language.semantics.program import ModuleInfo
from tlaverify.models.states.instance import Instance
from tlaverify.models.states.tlc.configuration import Configuration
from tlaverify.models.states.tlc.configured import formula_named, instance_of, system_of_model


@dataclass(frozen=True)
class Configured:
    instance: Instance
    constraints: tuple[Term, ...]


def configured(module: ModuleInfo, configuration: Configuration, place: Place) -> Configured:
    instance = instance_of(system_of_model(module, configuration, place), configuration, place)
    constraints = (formula_named(module, name, place) for name in configuration.named("constraints"))
    return Configured(instance, tuple(constraints))
