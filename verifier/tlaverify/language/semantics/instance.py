"""INSTANCE: import the names of a module, with expressions substituted for its parameters.

Operators whose meaning does not change keep their symbols: ``F == INSTANCE FiniteSets`` uses the same
Cardinality.  ``instantiation`` has the substitution on terms.

Source: "Specifying Systems", sections 17.5 and 17.6.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import replace
from typing import TYPE_CHECKING

from tlaverify.kernel.binders import lambda_, open_lambda
from tlaverify.kernel.declarations import map_terms
from tlaverify.kernel.instantiation import NotInstantiable
from tlaverify.kernel.rewrite import substitute
from tlaverify.kernel.sequent import Sequent
from tlaverify.kernel.term import Symbol, Term, builtin, conjunction
from tlaverify.language.semantics.instantiation import ModuleInstance, without_primes
from tlaverify.language.semantics.problems import refuse
from tlaverify.language.semantics.scope import (
    Broken,
    Defined,
    Entry,
    FactEntry,
    InstanceEntry,
    Interpreted,
    Meaning,
    ModuleEntry,
    Scope,
    Statement,
    Text,
    Unsupported,
)
from tlaverify.language.semantics.unfold import CannotUnfold, expand_all
from tlaverify.language.syntax import ast

if TYPE_CHECKING:
    from tlaverify.language.semantics.expressions import Elaborator


def instantiate(elab: Elaborator, node: ast.InstanceDef, scope: Scope) -> tuple[Scope, dict[str, Entry]]:
    """Elaborate an INSTANCE of a module or proof.  Returns the extended scope and the added names."""
    if node.name is not None:
        elab.check_new(node.name, scope, node.span)
    work = _Instance(elab, node, scope)
    members = work.members()
    added: dict[str, Entry] = {}
    if node.name is not None:
        added[node.name] = InstanceEntry(node.name, node.module, work.params, members, node.local)
    else:
        for name, entry in members.items():
            old = scope.lookup(name)
            if old is None:
                added[name] = entry
            elif isinstance(entry, Unsupported) or isinstance(old, Unsupported):
                continue
            elif not same_meaning(old, entry) and sort_of(old) != sort_of(entry):
                # If a name has two definitions, the first one is used, as by the TLA+ tools.
                elab.check_new(name, scope, node.span)
    try:
        new = scope.with_definitions(work.definitions, work.infos).bind_all(added)
    except ValueError:  # two different operators would have the same symbol
        raise refuse(
            "redefinition",
            f"an INSTANCE of {node.module} with other values has defined its names here",
            scope,
            node.span,
            hints=("name one of the two: `I == INSTANCE ...`",),
        ) from None
    elab.within(new)
    return new, added


def instantiate_in_let(elab: Elaborator, node: ast.InstanceDef, scope: Scope) -> Scope:
    """Elaborate an INSTANCE in a LET.  Its names represent fully expanded operators."""
    if node.name is not None:
        elab.check_new(node.name, scope, node.span)
    work = _Instance(elab, node, scope)
    members = _Inlined(work, node, scope)
    if node.name is not None:
        return scope.bind(node.name, InstanceEntry(node.name, node.module, work.params, members, True))
    return scope.bind_all({n: members[n] for n in members if scope.lookup(n) is None})


def same_meaning(a: Entry, b: Entry) -> bool:
    """Whether two entries with one name have the same meaning, so that the name may be imported twice."""
    if a is b:
        return True
    if isinstance(a, Defined) and isinstance(b, Defined):
        return a.definition.symbol == b.definition.symbol
    if isinstance(a, Interpreted) and isinstance(b, Interpreted):
        return (a.name, a.arity) == (b.name, b.arity)
    if isinstance(a, FactEntry) and isinstance(b, FactEntry):
        return (a.module, a.path, a.statement) == (b.module, b.path, b.statement)
    if isinstance(a, ModuleEntry) and isinstance(b, ModuleEntry):
        return a.module is b.module
    return getattr(a, "symbol", None) is not None and getattr(a, "symbol", None) == getattr(b, "symbol", 0)


def sort_of(entry: Entry) -> str:
    """The sort of an entry: definition, declaration, fact ...  Entries with one name must agree in it."""
    if isinstance(entry, (Defined, Interpreted)):
        return "definition"
    return type(entry).__name__


class _Instance(ModuleInstance):
    """The names that an INSTANCE creates."""

    def members(self) -> dict[str, Entry]:
        """The module's names with the substitution applied."""
        out: dict[str, Entry] = {}
        for name, entry in self.module.exports.items():
            new = self.entry(entry)
            if new is not None:
                out[name] = new
        return out

    def entry(self, entry: Entry) -> Entry | None:
        """One entry with the substitution applied; None if INSTANCE does not import it."""
        if isinstance(entry, Defined):
            old = entry.definition.symbol
            try:
                new = self.copy(old)
            except NotInstantiable as error:
                return Unsupported(self.prefix + old.name, self.reason(error))
            if new is None:
                return self.unchanged(entry)
            return Defined(self.definitions[new], self.infos[new], self._text(entry.text), entry.backend)
        if isinstance(entry, Interpreted):
            return entry if not self.params else None
        if isinstance(entry, FactEntry):
            try:
                return self._fact(entry)
            except NotInstantiable as error:
                return Unsupported(self.prefix + entry.name, self.reason(error))
        if isinstance(entry, InstanceEntry):
            inner = {n: e for n, m in entry.members.items() if (e := self.entry(m)) is not None}
            return InstanceEntry(self.prefix + entry.name, entry.module, (*self.params, *entry.params), inner)
        if isinstance(entry, (Broken, Unsupported)):
            return entry
        return None

    def unchanged(self, entry: Defined) -> Defined:
        """The member for a definition that keeps its symbol."""
        if self.prefix and self.captures(entry.definition.symbol):
            entry = replace(
                entry, info=replace(entry.info, limits=without_primes(entry.info.limits), strict=True)
            )
        # The text may still mention a parameter that the term has lost, or have an ENABLED of its own.
        affected = self.values or (self.prefix and self.module.scope.declared)
        return replace(entry, text=self._text(entry.text)) if affected else entry

    def reason(self, error: NotInstantiable) -> str:
        """Why a member of this instance cannot be used."""
        return f"the substitution of INSTANCE {self.module.name} does not apply, because {error}"

    def _text(self, text: Text | None) -> Text | None:
        if text is None:
            return None
        before = text.transform

        def work(term: Term) -> Term:
            term = term if before is None else before(term)
            try:
                self.require_no_capture(term)
                return self.term(term)
            except NotInstantiable as error:
                message = f"a subexpression cannot be used: {self.reason(error)}"
                raise refuse("unsupported", message, self.scope, self.node.span) from None

        return Text(
            text.body,
            text.scope,
            text.params,
            transform=work,
            prefix=(*self.params, *text.prefix),
            inner=text.inner,
        )

    def _fact(self, entry: FactEntry) -> FactEntry:
        statement = entry.statement
        if entry.theorem:
            statement = _under(tuple(a.statement for a in self.module.assumes if not a.params), statement)
        symbol = entry.symbol and (self.copy(entry.symbol) or entry.symbol)
        return FactEntry(
            self.prefix + entry.name,
            entry.keyword,
            entry.module,
            entry.path,
            statement=map_terms(statement, self.term),
            symbol=symbol,
            place=entry.place,
            params=(*self.params, *entry.params),
            limits=self.limits + entry.limits,
            assumed=False,
            theorem=entry.theorem,
            library=entry.library,
            text=self._text(entry.text),
            in_proof="<" in self.scope.origin,
        )


class _Inlined(Mapping[str, Entry]):
    """The members of an INSTANCE inside LET.  Each is expanded when it is first needed."""

    def __init__(self, work: _Instance, node: ast.InstanceDef, scope: Scope) -> None:
        self._work, self._node, self._scope = work, node, scope

    def __getitem__(self, name: str) -> Entry:
        entry = self._work.module.exports[name]
        if isinstance(entry, (Interpreted, Broken)):
            return entry
        if not isinstance(entry, Defined):
            raise KeyError(name)
        d, work = entry.definition, self._work
        unchanged = d.symbol not in work.touched and d.symbol not in work.binding
        if unchanged and d.symbol in self._scope.definitions:
            return work.unchanged(entry)
        if entry.info.strict or work.captures(d.symbol):
            return Unsupported(name, "an INSTANCE inside LET cannot limit its arguments under ENABLED")
        own, body = open_lambda(d.operator)
        try:
            body = expand_all(body, work.module.scope.definitions)
        except CannotUnfold as error:
            if unchanged:
                return work.unchanged(entry)
            raise refuse(
                "unsupported",
                f"`{name}` uses the recursive operator `{error}`: an INSTANCE inside LET does not support it",
                self._scope,
                self._node.span,
            ) from None
        try:
            body = work.term(body)
        except NotInstantiable as error:
            return Unsupported(name, work.reason(error))
        params = (*work.params, *own)
        return Meaning(lambda_(params, body) if params else body, len(params))

    def __iter__(self) -> Iterator[str]:
        return (
            n for n, e in self._work.module.exports.items() if isinstance(e, (Defined, Interpreted, Broken))
        )

    def __len__(self) -> int:
        return sum(1 for _ in self)


def put(statement: Statement, values: Mapping[Symbol, Term]) -> Statement:
    """Replace fresh variables of the statement by values."""
    return map_terms(statement, lambda t: substitute(t, values))


def _under(assumes: tuple[Statement, ...], statement: Statement) -> Statement:
    """``assumptions => theorem``."""
    if not assumes:
        return statement
    if isinstance(statement, Sequent):
        return Sequent((*assumes, *statement.context), statement.goal, statement.boxed)
    terms = tuple(a for a in assumes if isinstance(a, Term))
    if len(terms) != len(assumes):
        return Sequent(assumes, statement)
    return builtin("=>", conjunction(terms), statement)
