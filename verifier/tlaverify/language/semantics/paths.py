"""Subexpression references: ``Op(a)!(m, r)``, ``Op!1!2``, ``<1>2!Q``, ``Op!lab(x)``, ``Op!@``.

The reference is followed in the syntax tree of the definition or step.  The expression found is elaborated in
its own scope.  Bound variables on the way become parameters of the result; ``!(e)`` gives them values, and
``!@`` leaves them open.

Source: L. Lamport, "TLA+2: A Preliminary Guide", section 6 (naming subexpressions).
"""

from collections import deque
from collections.abc import Iterator, Sequence

from msgspec import Struct, field

from tlaverify.kernel.binders import lambda_, let, open_lambda
from tlaverify.kernel.declarations import close_sequent, free_locals
from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.kernel.mentions import symbols_in
from tlaverify.kernel.rewrite import beta
from tlaverify.kernel.sequent import Sequent
from tlaverify.kernel.term import Lambda, LetDef, Symbol, Term, builtin, ref
from tlaverify.language.semantics.definitions import let_definitions
from tlaverify.language.semantics.names import anonymous
from tlaverify.language.semantics.operands import Binding, bare, binds, operands, subexpressions
from tlaverify.language.semantics.problems import already_reported, did_you_mean
from tlaverify.language.semantics.scope import (
    Broken,
    Declared,
    Defined,
    Entry,
    FactEntry,
    LetDefined,
    Meaning,
    Scope,
    StepEntry,
    Text,
)
from tlaverify.language.semantics.statements import assume_prove
from tlaverify.language.syntax import ast
from tlaverify.language.syntax.walk import nodes
lazy from tlaverify.language.semantics.expressions import Elaborator

Component = ast.Name | ast.Select | ast.Args


class _Position(Struct):
    """The current position while a path is followed."""

    node: ast.Expr | ast.NewDecl
    scope: Scope
    params: list[Symbol] = field(default_factory=list)
    lets: list[tuple[LetDef, ...]] = field(default_factory=list)
    operands: tuple[ast.Expr, ...] = ()  # those of a step, as long as none is selected


def select(
    elab: Elaborator, node: ast.OpApp, entry: Entry, used: int, arg_nodes: Sequence[ast.Expr], scope: Scope
) -> Term | Sequent:
    """Resolve the path of ``node``.  ``entry`` is the meaning of its first ``used`` components.

    Returns a Lambda if parameters are left open, and a closed Sequent if the path names an ASSUME/PROVE.
    """
    text = _text(entry, node, scope)
    arities = [p.arity for p in (*text.prefix, *text.params)]
    args = [elab.argument(a, arity, scope) for a, arity in zip(arg_nodes, arities, strict=False)]
    if len(arg_nodes) != len(arities) and arg_nodes:
        raise scope.refuse("arity", f"this takes {len(arities)} arguments, not {len(arg_nodes)}", node.span)
    position = _Position(text.body, text.body_scope, list(text.params), operands=text.operands)
    found = _Walker(elab, scope, text, args).run(position, deque(node.path[used:]), node)
    if escaped := free_locals(found).difference(scope.declared):
        message = f"this is in the scope of NEW {min(s.name for s in escaped)}, but the reference is not"
        raise scope.refuse("subexpression", message, node.span)
    if isinstance(found, Term):
        elab.require_definitions(symbols_in(found), node.span, scope)
    return found


def _text(entry: Entry, node: ast.OpApp, scope: Scope) -> Text:
    if isinstance(entry, Broken):
        raise already_reported()
    if isinstance(entry, (Defined, LetDefined, FactEntry, StepEntry, Meaning)) and entry.text is not None:
        return entry.text
    raise scope.refuse("subexpression", "this has no text whose subexpressions could be named", node.span)


class _Walker:
    def __init__(self, elab: Elaborator, scope: Scope, text: Text, args: list[Term]) -> None:
        self.elab = elab
        self.scope = scope  # the scope of the reference
        self.text = text
        self.args = args

    def _refuse(self, message: str, span: ast.Span, *hints: str) -> DiagnosticError:
        return self.scope.refuse("subexpression", message, span, *hints)

    def run(self, at: _Position, rest: deque[Component], node: ast.OpApp) -> Term | Sequent:
        after_name = True
        while rest:
            part = rest.popleft()
            if isinstance(part, ast.Name) and after_name:
                at = self._label(at, part)
            elif isinstance(part, ast.Name):
                done = self._let_operator(at, part, rest, node)
                if not isinstance(done, _Position):
                    return done
                at = done
            elif isinstance(part, ast.Select) and part.what == ":":
                if not after_name or (rest and not isinstance(rest[0], ast.Name)):
                    raise self._refuse(
                        "`!:` is allowed only between a name and an operator of a LET", part.span
                    )
            elif at.operands:
                # For the step ``SUFFICES A``, ``<1>1!1`` is A, and ``<1>1!1!1`` is the first operand of A.
                at.node, at.operands = self._pick(part, at.operands), ()
            else:
                at.node = bare(at.node)
                if isinstance(at.node, ast.Case) and isinstance(part, ast.Select):
                    at.node = self._case(at.node, part, rest.popleft() if rest else None)
                else:
                    self._step(at, part)
            after_name = isinstance(part, ast.Name)
        return self._finish(at, node)

    def _step(self, at: _Position, part: ast.Select | ast.Args) -> None:
        node = at.node
        if isinstance(node, Binding | ast.LambdaExpr):
            at.node = self._binder(at, node, part)
        elif isinstance(part, ast.Args) or part.what == "@":
            raise self._refuse("there are no bound variables here that arguments could replace", part.span)
        elif isinstance(node, ast.AssumeProve):
            at.node = self._assume(at, node, part)
        elif isinstance(node, ast.LetIn):
            at.node = self._pick(part, (node.body,))
            self._enter_let(at, node)
        elif (parts := operands(node)) is not None:
            at.node = self._pick(part, parts)
        else:
            raise self._refuse(
                "the expression reached here has no subexpressions that can be named", part.span
            )

    def _pick(self, part: ast.Select | ast.Args, parts: Sequence[ast.Expr | None]) -> ast.Expr:
        """The one of the parts that a selector names."""
        if isinstance(part, ast.Args):
            raise self._nothing(part, len(parts))
        chosen = parts[self._number(part, len(parts)) - 1]
        if chosen is None:
            raise self._nothing(part)
        return chosen

    def _number(self, part: ast.Select, count: int) -> int:
        if part.what == "<<" and count > 0:
            return 1
        if part.what == ">>" and count == 2:
            return 2
        if part.what.isdigit() and 0 < int(part.what) <= count:
            return int(part.what)
        raise self._nothing(part, count)

    def _nothing(self, part: ast.Select | ast.Args, count: int | None = None) -> DiagnosticError:
        shown = "!(...)" if isinstance(part, ast.Args) else f"!{part.what}"
        operands = "1 operand" if count == 1 else f"{count} operands"
        has = "" if count is None else f": it has {operands}"
        return self._refuse(f"`{shown}` names nothing in the expression reached{has}", part.span)

    def _binder(self, at: _Position, node: Binding | ast.LambdaExpr, part: ast.Select | ast.Args) -> ast.Expr:
        if isinstance(part, ast.Select) and part.what != "@":
            if isinstance(node, ast.LambdaExpr):
                raise self._nothing(part)
            return self._pick(part, [b.domain for b in binds(node)])
        symbols = self._enter_binder(at, node)
        if isinstance(part, ast.Args):
            if len(part.args) != len(symbols):
                raise self._refuse(
                    f"the bound variables are {len(symbols)}, the arguments {len(part.args)}", part.span
                )
            self._fill(at, symbols)
            self.args.extend(
                self.elab.argument(a, s.arity, self.scope) for a, s in zip(part.args, symbols, strict=True)
            )
        return node.body

    def _fill(self, at: _Position, symbols: Sequence[Symbol]) -> None:
        if len(self.args) != len(self.text.prefix) + len(at.params) - len(symbols):
            raise self._refuse(
                "arguments are given for inner bound variables but not for outer ones", at.node.span
            )

    def _enter_binder(self, at: _Position, node: Binding | ast.LambdaExpr) -> tuple[Symbol, ...]:
        if isinstance(node, ast.LambdaExpr):
            at.scope, symbols = self.elab.parameters(node.params, at.scope)
        else:
            at.scope, groups = self.elab.groups(binds(node), at.scope)
            symbols = tuple(s for g in groups for s in g.symbols)
        at.params.extend(symbols)
        return symbols

    def _enter_let(self, at: _Position, node: ast.LetIn) -> None:
        """Move the position into a LET, and add its definitions to the scope."""
        at.scope, defs = let_definitions(self.elab, node.units, at.scope)
        at.lets.append(defs)

    def _require_new_names(self, at: _Position, node: ast.AssumeProve) -> None:
        """All parts of an ASSUME/PROVE are read in one scope here, which is wrong if a NEW hides a name."""
        for new in node.assumes:
            if isinstance(new, ast.NewDecl) and at.scope.lookup(new.op.name) is not None:
                message = f"the parts of this ASSUME cannot be named, because NEW {new.op.name} hides a name"
                raise at.scope.refuse("subexpression", message, new.span, "rename it")

    def _assume(self, at: _Position, node: ast.AssumeProve, part: ast.Select) -> ast.Expr | ast.NewDecl:
        self._require_new_names(at, node)
        n = self._number(part, len(node.assumes) + 1)
        inner = self.text.inner if node is bare(self.text.body) else None
        for before in node.assumes[:n]:
            if isinstance(before, ast.NewDecl):
                known = None if inner is None else inner.lookup(before.op.name)
                here = self.scope.lookup(before.op.name)
                if not (isinstance(known, Declared) and isinstance(here, Declared)) or (
                    known.symbol != here.symbol
                ):
                    raise self._refuse(
                        f"this is in the scope of NEW {before.op.name}, but the reference is not", part.span
                    )
        if inner is not None:
            at.scope = inner
        return node.assumes[n - 1] if n <= len(node.assumes) else node.prove

    def _case(self, node: ast.Case, part: ast.Select, nxt: Component | None) -> ast.Expr:
        arms: list[tuple[ast.Expr | None, ast.Expr]] = list(node.arms)
        if node.other is not None:
            arms.append((None, node.other))
        if not isinstance(nxt, ast.Select):
            raise self._refuse(
                "a part of CASE is named by two numbers: `!i!1` the test, `!i!2` the value", part.span
            )
        return self._pick(nxt, arms[self._number(part, len(arms)) - 1])

    def _label(self, at: _Position, part: ast.Name) -> _Position:
        found: list[str] = []
        for label, position in self._labels(at):
            found.append(label.name)
            if label.name != part.name:
                continue
            given = [p for p in position.params if p not in at.params]
            by_name = {s.name: s for s in given}
            if set(label.params) - set(by_name) or len(by_name) < len(given):
                raise self._refuse(
                    f"the label `{label.name}` has parameters that differ from the enclosing bound variables",
                    part.span,
                )
            if len(part.args) != len(label.params) and part.args:
                raise self.scope.refuse(
                    "arity",
                    f"the label `{label.name}` takes {len(label.params)} arguments, not {len(part.args)}",
                    part.span,
                )
            ordered = [by_name[p] for p in label.params]
            self.args.extend(self.elab.expression(a, self.scope) for a in part.args)
            position.params = [*at.params, *ordered]
            position.node = label.body
            position.operands = ()
            return position
        raise self._refuse(
            f"there is no label `{part.name}` here", part.span, *did_you_mean(part.name, found)
        )

    def _labels(self, at: _Position) -> Iterator[tuple[ast.Label, _Position]]:
        """The labels in an expression that are not inside another label or a definition of a LET."""
        stack = [at]
        while stack:
            here = stack.pop()
            node = here.node
            if isinstance(node, ast.Label):
                yield node, here
                continue
            stack.extend(reversed(list(self._children(here))))

    def _children(self, at: _Position) -> Iterator[_Position]:
        node = at.node

        def same(child: ast.Expr) -> _Position:
            return _Position(child, at.scope, list(at.params), list(at.lets))

        if isinstance(node, ast.Paren):
            yield same(node.body)
        elif isinstance(node, Binding | ast.LambdaExpr):
            if not isinstance(node, ast.LambdaExpr):
                for bind in binds(node):
                    if bind.domain is not None:
                        yield same(bind.domain)
            if any(isinstance(n, ast.Label) for n in nodes(node.body)):
                inside = same(node.body)
                self._enter_binder(inside, node)
                yield inside
        elif isinstance(node, ast.LetIn):
            if any(isinstance(n, ast.Label) for n in nodes(node.body)):
                inside = same(node.body)
                self._enter_let(inside, node)
                yield inside
        elif isinstance(node, ast.AssumeProve):
            self._require_new_names(at, node)
            inner = self.text.inner if node is bare(self.text.body) else None
            for part in (*node.assumes, node.prove):
                if not isinstance(part, ast.NewDecl):
                    yield _Position(part, inner or at.scope, list(at.params), list(at.lets))
        elif not isinstance(node, ast.NewDecl):
            for child in subexpressions(node):
                yield same(child)

    def _let_operator(
        self, at: _Position, part: ast.Name, rest: Sequence[Component], node: ast.OpApp
    ) -> Term | Sequent | _Position:
        """``!op(args)`` after a LET expression: the operator ``op`` that the LET defines."""
        local = bare(at.node)
        if at.operands or not isinstance(local, ast.LetIn):
            raise self._refuse(
                f"`!{part.name}` is a name, but the expression reached is not a LET", part.span
            )
        self._enter_let(at, local)
        entry = at.scope.lookup(part.name)
        if not isinstance(entry, LetDefined) or entry.symbol not in {d.symbol for d in at.lets[-1]}:
            known = [d.symbol.name for d in at.lets[-1]]
            raise self._refuse(
                f"this LET does not define `{part.name}`", part.span, *did_you_mean(part.name, known)
            )
        text = entry.text
        if text is not None and rest:
            at.scope, at.node = text.body_scope, text.body
            at.params.extend(text.params)
            self.args.extend(self.elab.expression(a, self.scope) for a in part.args)
            return at
        params = anonymous(entry.arities)
        call = self.elab.applied(
            entry, tuple(ref(p) for p in params), [part.span] * len(params), node, at.scope
        )
        at.params.extend(params)
        self.args.extend(
            self.elab.argument(a, k, self.scope) for a, k in zip(part.args, entry.arities, strict=False)
        )
        return self._close(at, call, node)

    def _finish(self, at: _Position, node: ast.OpApp) -> Term | Sequent:
        if at.operands:
            raise self._refuse(
                "this step states no formula itself", node.span, "`!1` names its first operand"
            )
        body = bare(at.node)
        if isinstance(body, ast.AssumeProve):
            if at.params or at.lets or self.text.transform is not None:
                raise self._refuse(
                    "an ASSUME/PROVE of a definition with parameters cannot be named", node.span
                )
            sequent, _ = assume_prove(self.elab, body, at.scope)
            return close_sequent(sequent)
        if isinstance(body, ast.NewDecl):
            entry = at.scope.lookup(body.op.name)
            if body.domain is None or not isinstance(entry, Declared):
                raise self._refuse(
                    "this names a NEW declaration without a domain, which is not a fact", node.span
                )
            return builtin("\\in", ref(entry.symbol), self.elab.quoted(body.domain, at.scope))
        if isinstance(body, ast.LambdaExpr):
            params, inner = open_lambda(self.elab.lambda_(body, at.scope))
            at.params.extend(params)
            return self._close(at, inner, node)
        return self._close(at, self.elab.quoted(body, at.scope), node)

    def _close(self, at: _Position, term: Term, node: ast.OpApp) -> Term:
        for defs in reversed(at.lets):
            term = let(defs, term)
        params = (*self.text.prefix, *at.params)
        # The instance's parameters are free in the result of ``transform``; the others are bound here.
        result: Term = lambda_(at.params, term) if at.params else term
        if self.text.transform is not None:
            result = self.text.transform(result)
        if not params:
            return result
        own, body = open_lambda(result) if isinstance(result, Lambda) and at.params else ((), result)
        operator = lambda_((*self.text.prefix, *own), body)
        if not self.args:
            return operator
        if len(self.args) != len(params):
            raise self._refuse(
                f"arguments are given for {len(self.args)} of {len(params)} parameters and bound variables",
                node.span,
            )
        return beta(operator, tuple(self.args))
