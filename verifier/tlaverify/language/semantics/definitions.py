"""Elaborate definitions of operators and functions, and RECURSIVE sections, in modules, proofs and LETs."""

from collections.abc import Callable, Sequence

from tlaverify.kernel.binders import bind, fresh, lambda_, with_level
from tlaverify.kernel.sequent import Definition
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Binder, Bound, Kind, LetDef, Level, Symbol, Term, builtin, ref
from tlaverify.language.semantics.instance import instantiate_in_let
from tlaverify.language.semantics.levels import info_of
from tlaverify.language.semantics.pragmas import builtin_name, prover_names
from tlaverify.language.semantics.scope import (
    Backend,
    Declared,
    Defined,
    Forward,
    Interpreted,
    LetDefined,
    OperatorInfo,
    Scope,
    Text,
)
from tlaverify.language.syntax import ast
lazy from tlaverify.language.semantics.expressions import Elaborator

DefinitionUnit = ast.OpDef | ast.FnDef


def define_operator(
    elab: Elaborator, unit: DefinitionUnit, scope: Scope
) -> tuple[Scope, Defined | Interpreted]:
    """Elaborate a definition of a module or a proof.  Returns the extended scope and the new entry."""
    forward = _forward(elab, unit, scope)
    if isinstance(unit, ast.OpDef) and scope.library:
        name = builtin_name(unit.pragma, scope.module, unit.name)
        if name is not None:
            known = Interpreted(name, len(unit.params), scope.module, scope.place(unit.span))
            return scope.bind(unit.name, known), known
    params, body, text = _body(elab, unit, scope, None)
    if not scope.library:
        elab.require_shallow(body, unit.span, scope)
    info = info_of(elab.levels.of(body), params)
    if forward is not None:
        _require_unprimed(elab, unit, params, body, scope)
    if params and any(elab.limited_arguments(body)):
        info = replace(info, strict=True)
    symbol = Symbol(unit.name, Kind.DEFINED, len(params), info.level, scope.origin)
    closed = lambda_(params, body)
    recursive, place = forward is not None, scope.place(unit.span)
    definition = Definition(symbol, closed.params, closed.body, info.leibniz, recursive, place=place)
    backend = None
    if isinstance(unit, ast.OpDef):
        provers = prover_names(unit.pragma)
        backend = Backend(unit.name, provers) if provers else None
    entry = Defined(definition, info, text, backend)
    new = scope.bind(unit.name, entry)
    elab.within(new)
    return new, entry


def _require_unprimed(
    elab: Elaborator, unit: DefinitionUnit, params: Sequence[Symbol], body: Term, scope: Scope
) -> None:
    """Refuse a recursive operator that primes a parameter, as SANY does."""
    limits = elab.levels.of(body).limits
    # The ENABLED of an instance limits its arguments, too, even if it does not prime them.
    passed_on = {v for _, arg, _ in elab.limited_arguments(body) for v in arg.free}
    for param in params:
        if limits.get(param) is Level.STATE and param not in passed_on:
            message = f"the recursive operator `{unit.name}` primes its parameter `{param.name}`"
            hint = "pass the primed value as another argument"
            raise scope.refuse("level", message, unit.span, hint)


def _forward(elab: Elaborator, unit: DefinitionUnit, scope: Scope) -> Forward | None:
    """The RECURSIVE declaration that this definition completes; None if there is none."""
    entry = scope.lookup(unit.name)
    if not isinstance(entry, Forward):
        elab.check_new(unit.name, scope, unit.span)
        return None
    arities = tuple(p.arity for p in unit.params) if isinstance(unit, ast.OpDef) else ()
    if len(arities) != entry.symbol.arity:
        raise scope.refuse(
            "arity",
            f"`{unit.name}` is declared RECURSIVE with {entry.symbol.arity} arguments and defined "
            f"with {len(arities)}",
            unit.span,
        )
    return entry


def _body(
    elab: Elaborator, unit: DefinitionUnit, scope: Scope, local: Symbol | None
) -> tuple[tuple[Symbol, ...], Term, Text]:
    """The fresh parameters, the body and the text of a definition; ``local`` is its symbol in a LET."""
    if isinstance(unit, ast.OpDef):
        inner, params = elab.parameters(unit.params, scope)
        body = elab.body(unit.body, inner)
        return params, body, Text(unit.body, scope, params)
    # f[x \in S] == e means CHOOSE f : f = [x \in S |-> e]; if f does not occur in e, this is the function
    # itself.
    f = fresh(unit.name)
    node = ast.FnCons(unit.binds, unit.body, span=unit.span)
    recursive = isinstance(scope.lookup(unit.name), Forward)
    function = elab.body(node, scope if recursive else scope.bind(unit.name, Declared(f)))
    level = elab.levels.level(function)
    own = with_level(local, level) if local else Symbol(unit.name, Kind.DEFINED, 0, level, scope.origin)
    text = Text(node, scope.bind(unit.name, Declared(own)))
    if f in function.free:
        function = bind(Binder.CHOOSE, (Bound(f, None),), builtin("=", ref(f), function))
    return (), function, text


def run_units[T](
    units: Sequence[ast.Unit],
    scope: Scope,
    step: Callable[[ast.Unit, Scope], tuple[Scope, T]],
    local: Callable[[ast.Arity, OperatorInfo], Symbol] | None = None,
) -> tuple[Scope, list[T]]:
    """Elaborate units in order with ``step``.

    The levels of RECURSIVE operators are not known in advance.  So a RECURSIVE section is repeated until the
    assumed levels equal the computed ones.  In a LET, ``local`` creates the symbol that represents an
    operator until its definition.
    """
    out: list[T] = []
    i = 0
    while i < len(units):
        unit = units[i]
        if not isinstance(unit, ast.RecursiveDecl):
            scope, result = step(unit, scope)
            out.append(result)
            i += 1
            continue
        end, ops = _section(units, i, scope)
        arities = _arities(units[i : end + 1], ops)
        assumed = {op.name: OperatorInfo.least(op.arity) for op in ops}
        while True:
            inner = scope
            for op in ops:
                if inner.lookup(op.name) is not None:
                    raise scope.refuse("redefinition", f"`{op.name}` is already defined here", op.span)
                info = assumed[op.name]
                defined = Symbol(op.name, Kind.DEFINED, op.arity, info.level, inner.origin)
                symbol = defined if local is None else local(op, info)
                inner = inner.bind(op.name, Forward(symbol, info, arities[op.name], inner.place(op.span)))
            results = []
            for u in units[i : end + 1]:
                if not isinstance(u, ast.RecursiveDecl):
                    inner, result = step(u, inner)
                    results.append(result)
            found = {op.name: assumed[op.name].joined(_found(inner, op.name, assumed[op.name])) for op in ops}
            if found == assumed:
                break
            assumed = found
        scope = inner
        out.extend(results)
        i = end + 1
    return scope, out


def _section(units: Sequence[ast.Unit], start: int, scope: Scope) -> tuple[int, list[ast.Arity]]:
    """The index of the last unit of the recursive section that starts at ``start``, and its operators."""
    ops: list[ast.Arity] = []
    missing: dict[str, ast.Arity] = {}
    for i in range(start, len(units)):
        unit = units[i]
        if isinstance(unit, ast.RecursiveDecl):
            ops.extend(unit.ops)
            missing.update((op.name, op) for op in unit.ops)
        elif isinstance(unit, (ast.OpDef, ast.FnDef)):
            missing.pop(unit.name, None)
        elif not isinstance(unit, ast.Separator):
            raise scope.refuse(
                "recursive",
                "only definitions are allowed between RECURSIVE and the definitions of the "
                "operators that it declares",
                unit.span,
            )
        if not missing:
            return i, ops
    op = next(iter(missing.values()))
    raise scope.refuse(
        "recursive",
        f"`{op.name}` is declared RECURSIVE but not defined",
        op.span if op.span.line else units[start].span,
    )


def _arities(units: Sequence[ast.Unit], ops: Sequence[ast.Arity]) -> dict[str, tuple[int, ...]]:
    """The arities of each operator's parameters; only its definition tells which of them are operators."""
    found = {op.name: (0,) * op.arity for op in ops}
    for unit in units:
        if isinstance(unit, ast.OpDef) and len(found.get(unit.name, ())) == len(unit.params):
            found[unit.name] = tuple(p.arity for p in unit.params)
    return found


def _found(scope: Scope, name: str, assumed: OperatorInfo) -> OperatorInfo:
    entry = scope.lookup(name)
    return entry.info if isinstance(entry, (Defined, LetDefined)) else assumed


def let_definitions(
    elab: Elaborator, units: Sequence[ast.Unit], scope: Scope
) -> tuple[Scope, tuple[LetDef, ...]]:
    """Elaborate the definitions of a LET.  Their symbols and parameters are fresh variables."""

    def local(op: ast.Arity, info: OperatorInfo) -> Symbol:
        symbol = fresh(op.name, op.arity, level=info.level, rigid=False)
        elab.levels.enter(symbol, info)
        return symbol

    def step(unit: ast.Unit, inner: Scope) -> tuple[Scope, LetDef | None]:
        if isinstance(unit, ast.InstanceDef):
            return instantiate_in_let(elab, unit, inner), None
        if not isinstance(unit, (ast.OpDef, ast.FnDef)):
            raise inner.refuse(
                "not-a-definition", "only definitions and INSTANCE are allowed in LET", unit.span
            )
        declared = _forward(elab, unit, inner)
        arity = len(unit.params) if isinstance(unit, ast.OpDef) else 0
        symbol = fresh(unit.name, arity, rigid=False) if declared is None else declared.symbol
        params, body, text = _body(elab, unit, inner, symbol)
        own = [s for s in body.free if s.name != unit.name and scope.lookup(s.name) is None]
        waiting = [s for s in own if isinstance(inner.lookup(s.name), Forward)]
        if waiting:
            raise inner.refuse(
                "unsupported",
                f"`{unit.name}` and `{waiting[0].name}` are mutually recursive inside a LET; "
                "define them in the module",
                unit.span,
            )
        info = info_of(elab.levels.of(body), params)
        if declared is not None:
            _require_unprimed(elab, unit, params, body, inner)
        symbol = with_level(symbol, info.level)
        elab.levels.enter(symbol, info)
        entry = LetDefined(symbol, info, tuple(p.arity for p in params), text, inner.place(unit.span))
        return inner.bind(unit.name, entry), LetDef(symbol, params, body, declared is not None)

    inner, results = run_units(units, scope, step, local)
    return inner, tuple(d for d in results if d is not None)
