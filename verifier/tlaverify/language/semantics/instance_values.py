"""The values that INSTANCE ... WITH gives to a module's parameters, and the levels that they may have."""

from collections.abc import Mapping

from tlaverify.kernel.binders import open_lambda
from tlaverify.kernel.leibniz import is_leibniz_operator
from tlaverify.kernel.term import Apply, Kind, Lambda, Level, Symbol, Term, ref
from tlaverify.language.semantics.problems import did_you_mean
from tlaverify.language.semantics.scope import Scope
from tlaverify.language.syntax import ast
lazy from tlaverify.language.semantics.expressions import Elaborator
lazy from tlaverify.language.semantics.program import ModuleInfo


def substituted_values(
    elab: Elaborator, module: ModuleInfo, node: ast.InstanceDef, scope: Scope
) -> dict[Symbol, Term]:
    """The value of each parameter of the module; one that keeps its own symbol is left out."""
    parameters = {s.name: s for s in (*module.constants, *module.variables)}
    given: dict[str, ast.Substitution] = {}
    for s in node.substitutions:
        if s.name not in parameters:
            raise scope.refuse(
                "bad-substitution",
                f"module {module.name} has no CONSTANT or VARIABLE `{s.name}`",
                s.span,
                *did_you_mean(s.name, parameters),
            )
        if s.name in given:
            raise scope.refuse("bad-substitution", f"`{s.name}` is substituted for twice", s.span)
        given[s.name] = s
    values: dict[Symbol, Term] = {}
    for symbol in (*module.constants, *module.variables):  # two extended modules may declare one name
        name = symbol.name
        span = given[name].span if name in given else node.span
        if name in given:
            value: ast.Expr = given[name].value
        else:
            if scope.lookup(name) is None:
                raise scope.refuse(
                    "bad-substitution",
                    f"INSTANCE {module.name} gives no value to its {symbol.kind.value} `{name}`",
                    span,
                    f"add `{name} <- ...` to WITH, or declare `{name}` here",
                )
            value = ast.OpApp((ast.Name(name, span=node.span),), span=node.span)
        term = elab.argument(value, symbol.arity, scope, f"the value of `{name}`")
        if isinstance(term, Apply) and term.op == symbol and not term.args:
            continue
        if symbol in module.enclosing and not _is_itself(term, symbol):
            # The module's theorems may rest on the enclosing module's facts about this parameter.
            raise scope.refuse(
                "bad-substitution",
                f"`{name}` cannot be replaced, because the module around {module.name} declares it, too",
                span,
                f"move module {module.name} to a file of its own",
            )
        _check_level(elab, module, symbol, value=term, span=span, scope=scope)
        term = elab.require_strict_limits(term, span, scope)
        if any(not v.rigid for _, arg, _ in elab.limited_arguments(term) for v in arg.free):
            message = f"the value of `{name}` passes a parameter under the ENABLED of an instance"
            raise scope.refuse("bad-substitution", message, span)
        values[symbol] = term
    return values


def _is_itself(value: Term, operator: Symbol) -> bool:
    """Whether the value is ``LAMBDA x, y : operator(x, y)``."""
    if not isinstance(value, Lambda):
        return False
    params, body = open_lambda(value)
    return body == Apply(operator, tuple(map(ref, params)))


def parameter_limits(
    module: ModuleInfo, params: tuple[Symbol, ...], values: Mapping[Symbol, Term]
) -> tuple[Level, ...]:
    """For each parameter of the instance, the maximal level of its arguments."""
    constant = module.constant_level
    out = []
    for p in params:
        limit = Level.TEMPORAL
        for symbol, value in values.items():
            if p in value.free:
                if symbol.kind is Kind.VARIABLE:
                    limit = min(limit, Level.STATE)
                elif not constant:
                    limit = Level.CONSTANT
        out.append(limit)
    return tuple(out)


def _check_level(
    elab: Elaborator, module: ModuleInfo, symbol: Symbol, value: Term, span: ast.Span, scope: Scope
) -> None:
    """Refuse a value as TLA+ does, for the whole module.  The kernel's rule checks each term again."""
    if isinstance(value, Lambda) and not is_leibniz_operator(value, scope.definitions):
        # The module's theorems assume that operators are functions of values: a = b implies F(a) = F(b).
        raise scope.refuse(
            "bad-substitution",
            f"the operator for `{symbol.name}` primes its argument or looks at it at other times",
            span,
        )
    if symbol.kind is Kind.VARIABLE:
        elab.require(value, Level.STATE, span, scope, f"the value of the variable `{symbol.name}`")
    elif elab.levels.level(value) is not Level.CONSTANT and not module.constant_level:
        elab.require(
            value,
            Level.CONSTANT,
            span,
            scope,
            f"the value of the constant `{symbol.name}` of a module that is not a constant module",
        )
