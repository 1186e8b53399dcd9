"""Write terms and statements as TLA+ text that people and the parser can read.

A text for a place in a module or proof has the meaning of the term at that place.  Each symbol gets the name
that it has there (``I!Sig`` for an operator of an instance), bound variables get unused names, and a LET
defines symbols that have no name there.  Without a place, each symbol gets the name of its declaration.
"""

from collections.abc import Callable, Iterable

from tlaverify.kernel.binders import fresh, let, open_lambda
from tlaverify.kernel.mentions import symbols_in
from tlaverify.kernel.operators import STANDARD_MODULE
from tlaverify.kernel.rewrite import subterms, with_symbols
from tlaverify.kernel.sequent import Definition, Naming, New, Path, Sequent
from tlaverify.kernel.term import Apply, Bind, Kind, LetDef, Symbol, Term, free_name
from tlaverify.language.semantics.many_lines import ManyLines
from tlaverify.language.semantics.one_line import Names, declared, plain

ONE_LINE = 1_000_000
"""The width at which ``show`` never breaks a line."""


def show(
    term: Term, width: int = 96, indent: int = 0, avoid: Iterable[str] = (), names: Naming | None = None
) -> str:
    """The term as TLA+ text.  Lines after the first are indented by ``indent`` additional columns.

    names  the names of symbols at the place of the text.
    Bound variables are renamed if they would capture another symbol, or if their name is in ``avoid``.
    """
    return Writer(names, width, avoid).formula(term, indent)


def declaration(symbol: Symbol, name: str) -> str:
    """``NEW x``, ``NEW STATE F(_)``."""
    short = {Kind.CONSTANT: "NEW", Kind.VARIABLE: "NEW VARIABLE"}
    keyword = short.get(symbol.kind, f"NEW {symbol.level.name}")
    return f"{keyword} {declared((symbol,), (name,))[0]}"


def called(symbol: Symbol, names: Naming | None) -> str:
    """The symbol's name in a DEF list; empty if it has none."""
    path = ((symbol.name, 0),) if names is None else names.path(symbol) or ()
    return "!".join(part for part, _ in path)


class Writer:
    """Writes texts for one place, with the same names in all of them.

    new  symbols that have neither a name nor a definition there, with their new names.  The texts are
         meaningful only after a declaration of these names.
    """

    def __init__(self, names: Naming | None = None, width: int = 96, avoid: Iterable[str] = ()) -> None:
        self._here = names
        self._taken = frozenset(avoid)
        self._named: frozenset[str] = frozenset()
        self._instances: dict[str, str] = {}
        self._printer = ManyLines(self._path, self._means, width)
        self.new: dict[Symbol, str] = {}

    def formula(self, term: Term, indent: int = 0, names: Names | None = None) -> str:
        """The term as text, as for ``show``; ``names`` has the symbols that enclosing statements declare."""
        return self._write(self._printer.lines, term, indent, names or {})

    def clause(self, term: Term) -> str:
        """Like ``formula``, with the leading universal quantifiers on one line."""
        return self._write(self._printer.clause_lines, term, 0, {})

    def pick(self, formula: Bind, indent: int) -> str:
        """The PICK step for the witnesses of an existential formula."""
        return self._write(self._printer.pick_lines, formula, indent, {})

    def _write(
        self, lay_out: Callable[[Term, Names, int], list[str]], term: Term, indent: int, names: Names
    ) -> str:
        if self._here is None:
            self._named = self._named | _names_in(term)
        else:
            term = self._define_unnamed(term, names)
        free = {s: plain(s.name) for s in sorted(term.free, key=lambda s: s.name)}
        self._instances.clear()
        text = "\n".join(lay_out(term, {**free, **self.new, **names}, indent))
        for module, name in sorted(self._instances.items()):
            text = f"LET {name} == INSTANCE {module} IN\n{' ' * indent}{text}"
        return text

    def statement(self, statement: Term | Sequent, indent: int = 0, names: Names | None = None) -> str:
        """A formula, or ``ASSUME ... PROVE ...``."""
        if isinstance(statement, Term):
            return self.formula(statement, indent, names)
        known: Names = names or {}
        box = "[]" if statement.boxed else ""
        inside = indent + len(box) + 8
        parts = []
        for element in statement.context:
            if isinstance(element, New):
                domain = element.domain and f" \\in {self.formula(element.domain, inside, known)}"
                known, (name,) = self._printer.fresh((element.symbol,), known)
                parts.append(f"{declaration(element.symbol, name)}{domain or ''}")
            else:
                parts.append(self.statement(element, inside, known))
        goal = self.formula(statement.goal, inside, known)
        if not parts:
            return goal
        given = f",\n{' ' * inside}".join(parts)
        return f"{box}ASSUME  {given}\n{' ' * indent}{box}PROVE   {goal}"

    def _path(self, symbol: Symbol) -> Path:
        if self._here is None:
            return ((symbol.name, symbol.arity),)
        found = self._here.path(symbol)
        if found is not None:
            return found
        # After _define_unnamed, only operators of the standard modules are left.
        module = STANDARD_MODULE[symbol.name]
        name = self._instances[module] = free_name(module, self._here.means, "_")
        return ((name, 0), (symbol.name, symbol.arity))

    def _means(self, name: str) -> bool:
        """Whether the name is in use, so that no bound variable may have it."""
        if name in self._taken or name in self._named or name in self.new.values():
            return True
        return self._here is not None and (name.split("_")[0] in _MODULES or self._here.means(name))

    def _define_unnamed(self, term: Term, names: Names) -> Term:
        """Define the symbols without a name here in a LET: ``LET Sig == ... IN ...``.

        A symbol with neither a name nor a definition is given a name in ``new``.
        """
        here = self._here
        assert here is not None
        found: dict[Symbol, Definition] = {}
        begun: set[Symbol] = set(names)

        def visit(inside: Term) -> None:
            for t in subterms(inside):
                if not isinstance(t, Apply) or t.op.kind in (Kind.BUILTIN, Kind.BOUND) or t.op in begun:
                    continue
                begun.add(t.op)
                if here.path(t.op) is not None:
                    continue
                definition = here.definition(t.op)
                if definition is None:
                    if t.op not in self.new:
                        _, (self.new[t.op],) = self._printer.fresh((t.op,), {**self.new, **names})
                else:
                    visit(definition.body)
                    found[t.op] = definition

        visit(term)
        if not found:
            return term
        own = {s: fresh(s.name.rpartition("!")[2], s.arity, level=s.level, rigid=False) for s in found}
        defs = []
        for symbol, d in found.items():
            params, body = open_lambda(d.operator)
            defs.append(LetDef(own[symbol], params, with_symbols(body, own), d.recursive))
        return let(defs, with_symbols(term, own))


_MODULES = frozenset(STANDARD_MODULE.values())


def _names_in(term: Term) -> frozenset[str]:
    return frozenset(s.name for s in symbols_in(term) if s.kind is not Kind.BOUND)
