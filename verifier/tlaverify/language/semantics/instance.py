"""INSTANCE: import the names of a module, with expressions substituted for its parameters.

Operators whose meaning does not change keep their symbols: ``F == INSTANCE FiniteSets`` uses the same
Cardinality.  ``instantiation`` has the substitution on terms.

Source: "Specifying Systems", sections 17.5 and 17.6.
"""

from collections.abc import Iterator, Mapping
from functools import partial

from tlaverify.kernel.binders import eta, lambda_
from tlaverify.kernel.declarations import map_terms
from tlaverify.kernel.instantiation import NotInstantiable
from tlaverify.kernel.rewrite import substitute
from tlaverify.kernel.sequent import Sequent
from tlaverify.kernel.structs import replace
from tlaverify.kernel.term import Apply, Symbol, Term, builtin, conjunction
from tlaverify.language.semantics.clashes import imported_names
from tlaverify.language.semantics.instantiation import ModuleInstance
from tlaverify.language.semantics.names import anonymous
from tlaverify.language.semantics.scope import (
    Ambiguous,
    Broken,
    Defined,
    Entry,
    FactEntry,
    FactStatement,
    InstanceEntry,
    Interpreted,
    Meaning,
    Scope,
    Statement,
    Text,
    Unsupported,
)
from tlaverify.language.syntax import ast
lazy from tlaverify.language.semantics.expressions import Elaborator


def instantiate(
    elab: Elaborator, node: ast.InstanceDef, scope: Scope
) -> tuple[Scope, dict[str, Entry], list[FactEntry]]:
    """Elaborate an INSTANCE of a module or proof.

    Returns the extended scope, the added names, and the module's ASSUMEs after the substitution.
    """
    work = _Instance(elab, node, scope)
    members, assumes = work.members(), work.list_assumes()
    try:
        new = scope.with_definitions(work.definitions, work.infos)
    except ValueError:  # two different operators would have the same symbol
        raise scope.refuse(
            "redefinition",
            f"an INSTANCE of {node.module} with other values has defined its names here",
            node.span,
            "name one of the two: `I == INSTANCE ...`",
        ) from None
    added = work.names(members, new)
    new = new.bind_all(added)
    elab.within(new)
    return new, added, assumes


def instantiate_in_let(elab: Elaborator, node: ast.InstanceDef, scope: Scope) -> Scope:
    """Elaborate an INSTANCE in a LET.  Its copies are expanded where they are used."""
    work = _Instance(elab, node, scope, in_let=True)
    elab.require_definitions(work.module.definitions, node.span, scope)
    return scope.bind_all(work.names(_Inlined(work, work.members()), scope))


class _Instance(ModuleInstance):
    """The names that an INSTANCE creates."""

    def names(self, members: Mapping[str, Entry], scope: Scope) -> dict[str, Entry]:
        """The entries to add to ``scope``, which must have the definitions of the members."""
        node = self.node
        if node.name is None:
            return imported_names(members, scope, node.span)
        return {node.name: InstanceEntry(node.name, node.module, self.params, members)}

    def members(self) -> dict[str, Entry]:
        """The module's names with the substitution applied."""
        out: dict[str, Entry] = {}
        for name, entry in self.module.exports.items():
            new = self.entry(entry)
            if new is not None and not name.startswith("MODULE "):
                out[name] = new
        return out

    def list_assumes(self) -> list[FactEntry]:
        """The ASSUMEs of the module and of its instances, also those without a name.  They are no facts."""
        own = (fact for fact in (*self.module.assumes, *self.module.instantiated_assumes) if not fact.library)
        return [fact for fact in map(self.entry, own) if isinstance(fact, FactEntry)]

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
            return entry if self.in_let or not self.params else None
        if isinstance(entry, FactEntry):
            try:
                return self._fact(entry)
            except NotInstantiable as error:
                return Unsupported(self.prefix + entry.name, self.reason(error))
        if isinstance(entry, InstanceEntry):
            inner = {n: e for n, m in entry.members.items() if (e := self.entry(m)) is not None}
            return InstanceEntry(self.prefix + entry.name, entry.module, (*self.params, *entry.params), inner)
        if isinstance(entry, (Broken, Unsupported, Ambiguous)):
            return entry
        return None

    def unchanged(self, entry: Defined) -> Defined:
        """The member for a definition that keeps its symbol."""
        info = self.without_capture(entry.definition.symbol, entry.info) if self.prefix else entry.info
        if info is not entry.info:
            entry = replace(entry, info=info)
        # The text may still mention a parameter that the term has lost, or have an ENABLED of its own.
        affected = self.values or self.params or (self.prefix and self.module.scope.declared)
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
                return self.inline(self.term(term)) if self.in_let else self.term(term)
            except NotInstantiable as error:
                message = f"a subexpression cannot be used: {self.reason(error)}"
                raise self.scope.refuse("unsupported", message, self.node.span) from None

        return replace(text, transform=work, prefix=(*self.params, *text.prefix))

    def _fact(self, entry: FactEntry) -> FactEntry:
        statement = entry.statement
        if entry.theorem:
            statement = _under(tuple(a.statement for a in self.module.assumes if not a.params), statement)
        symbol = entry.symbol and (self.copy(entry.symbol) or entry.symbol)
        return replace(
            entry,
            name=self.prefix + entry.name,
            stated=partial(FactStatement, map_terms(statement, self.term), self._text(entry.text)),
            symbol=symbol,
            params=(*self.params, *entry.params),
            limits=self.limits + entry.limits,
            assumed=False,
            in_proof="<" in self.scope.origin,
        )


class _Inlined(Mapping[str, Entry]):
    """The members of an INSTANCE inside LET.  Each is expanded when it is first needed."""

    def __init__(self, work: _Instance, members: Mapping[str, Entry]) -> None:
        self._work = work
        self._members = {name: e for name, e in members.items() if not isinstance(e, FactEntry)}

    def __getitem__(self, name: str) -> Entry:
        work, entry = self._work, self._members[name]
        if isinstance(entry, InstanceEntry):
            return replace(entry, members=_Inlined(work, entry.members))
        if not isinstance(entry, Defined):
            return entry
        symbol = entry.definition.symbol
        unchanged = symbol in work.module.definitions
        if unchanged and not work.params:
            return entry
        if entry.info.strict:
            return Unsupported(name, "an INSTANCE inside LET cannot limit its arguments under ENABLED")
        own = anonymous(entry.arities)
        try:
            body = work.inline(Apply(symbol, tuple(map(eta, own))))
        except NotInstantiable as error:
            return Unsupported(name, work.reason(error))
        params = (*work.params, *own) if unchanged else own
        return Meaning(lambda_(params, body) if params else body, entry.text)

    def __iter__(self) -> Iterator[str]:
        return iter(self._members)

    def __len__(self) -> int:
        return len(self._members)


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
