"""The predicates, such as ``ConstInit``, with which Apalache's users give values to constants."""

from tlaverify.kernel.diagnostic import error_at
from tlaverify.kernel.mentions import mentions_next, symbols_in, variables_in
from tlaverify.kernel.rewrite import map_children
from tlaverify.kernel.shapes import without_prime
from tlaverify.kernel.term import Level, Term, conjunction, is_builtin_of, ref
from tlaverify.language.semantics.problems import did_you_mean
from tlaverify.language.semantics.program import ModuleInfo
from tlaverify.language.semantics.readings import is_guess
from tlaverify.language.semantics.scope import Defined
from tlaverify.models.systems.system import TransitionSystem
from tlaverify.models.systems.unfold import all_conjuncts, unfold_head


def read_initialiser(module: ModuleInfo, name: str) -> Term:
    """The constant formula for ``--cinit``.  Raises DiagnosticError."""
    entry, hints = module.scope.lookup(name), tuple[str, ...]()
    if not isinstance(entry, Defined) or entry.definition.params:
        problem = f"module {module.name} has no such definition without parameters"
        hints = did_you_mean(name, module.exports)
    elif variables_in(entry.definition.body, module.definitions) or entry.info.level is Level.TEMPORAL:
        problem = "this is not a predicate about the constants"
    elif any(map(is_guess, symbols_in(entry.definition.body, module.definitions))):
        problem, hints = "constants cannot be drawn with Gen or Guess", ("write C \\in S",)
    else:
        return _drop_primes(ref(entry.definition.symbol), module)
    raise error_at("usage", f"--cinit {name}: {problem}", hints=hints)


def _drop_primes(term: Term, module: ModuleInfo) -> Term:
    """Older projects write ``N' = 3``.  A prime means nothing in a term without variables."""
    if not mentions_next(term, module.definitions):
        return term
    inner = map_children(unfold_head(term, module.definitions), lambda part: _drop_primes(part, module))
    return without_prime(inner)


def list_initialisers(system: TransitionSystem) -> tuple[str, ...]:
    """The predicates such as ``ConstInit == N = 3``, unless one of them is assumed."""
    constants = {ref(constant) for constant in system.constants if not constant.arity}
    found = []
    for symbol, definition in system.own.items():
        if symbol.arity or "init" not in symbol.name.lower() or variables_in(definition.body, system.own):
            continue
        parts = all_conjuncts(_drop_primes(definition.body, system.module), system.own)
        if any(is_builtin_of(part, ("=", "\\in")) and part.args[0] in constants for part in parts):
            found.append(symbol)
    assumed = symbols_in(conjunction(system.assumed), system.own)
    return () if assumed.keys() & found else tuple(symbol.name for symbol in found)
