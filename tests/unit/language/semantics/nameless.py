"""Terms and statements without the names that are bound in them: equal if they say the same word by word."""

from collections.abc import Callable, Iterable

from tlaverify.kernel.sequent import Definition, New, Sequent
from tlaverify.kernel.term import Apply, Bind, Binder, Kind, Lambda, Let, Symbol, Term

Env = dict[object, object]
DEPTH = "how many variables are bound around"


def nameless(
    statement: Term | Sequent,
    expand: Callable[[Symbol], Definition | None] = lambda _: None,
    unknown: Callable[[Symbol], bool] = lambda _: False,
) -> object:
    """Bound variables become numbers, and operators of a LET what defines them.

    ``\\A x, y \\in S`` is taken for two quantifiers.  ``expand`` gives the definitions of other operators
    that are to be seen through as those of a LET are; what is ``unknown`` counts by where it is first met.
    """
    met: dict[Symbol, int] = {}

    def more(env: Env, symbols: Iterable[object]) -> Env:
        out = dict(env)
        for s in symbols:
            out[s] = out[DEPTH] = out.get(DEPTH, 0) + 1  # type: ignore[operator]
        return out

    def defined(params: tuple[Symbol, ...], body: Term, env: Env, own: Symbol | None) -> object:
        inner = env if own is None else {**env, own: "itself"}
        return [p.arity for p in params], term(body, more(inner, params))

    def operator(op: Symbol, env: Env) -> object:
        if op in env:
            return env[op]
        definition = expand(op) if op.kind is Kind.DEFINED else None
        if definition is None:
            return (met.setdefault(op, len(met)), op.arity, op.level) if unknown(op) else op
        return defined(definition.params, definition.body, {}, op if definition.recursive else None)

    def term(t: Term, env: Env) -> object:
        if isinstance(t, Apply):
            return operator(t.op, env), [term(a, env) for a in t.args]
        if isinstance(t, Bind):
            symbols = [b.symbol for b in t.bounds]
            domains = [b.domain and term(b.domain, more(env, range(i))) for i, b in enumerate(t.bounds)]
            inner = term(t.body, more(env, symbols))
            if t.binder not in (Binder.FORALL, Binder.EXISTS):
                return t.binder, domains, inner
            for domain in reversed(domains):
                inner = t.binder, [domain], inner
            return inner
        if isinstance(t, Lambda):
            return defined(t.params, t.body, env, None)
        if isinstance(t, Let):
            for d in t.defs:
                env = {**env, d.symbol: defined(d.params, d.body, env, d.symbol if d.recursive else None)}
            return term(t.body, env)
        return repr(t)

    def sequent(s: Term | Sequent, env: Env) -> object:
        if isinstance(s, Term):
            return term(s, env)
        out: list[object] = []
        for e in s.context:
            if isinstance(e, New):
                kind = e.symbol.kind, e.symbol.arity, e.symbol.level
                out.append((kind, e.domain and term(e.domain, env)))
                env = more(env, (e.symbol,))
            else:
                out.append(sequent(e, env))
        return s.boxed, out, term(s.goal, env)

    return sequent(statement, {})
