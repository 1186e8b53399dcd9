r"""Write temporal formulas as their author did.

tlapm compares the atoms of temporal formulas by their text. Terms have lost some of it: ``b >= a`` is
``a <= b``, ``a # b`` is ``~(a = b)``, and a bulleted list is a plain conjunction.
"""

import re
from collections.abc import Callable, Iterable, Iterator
from typing import Final

from msgspec import Struct

from tlaverify.check.proofs.edit import ModuleEditor
from tlaverify.check.proofs.rename import renamed_text
from tlaverify.kernel.binders import fresh, placeholder
from tlaverify.kernel.diagnostic import DiagnosticError
from tlaverify.kernel.mentions import symbols_in
from tlaverify.kernel.rewrite import canonical, children, map_children, substitute
from tlaverify.kernel.term import (
    Apply,
    Level,
    Symbol,
    Term,
    conjunction,
    is_builtin,
    is_builtin_of,
    negation,
    ref,
)
from tlaverify.language.semantics.elaborate import expression
from tlaverify.language.semantics.program import TheoremUnit
from tlaverify.language.semantics.scope import Declared, Defined, FactEntry, Scope
from tlaverify.language.syntax import ast
from tlaverify.language.syntax.source import Source
from tlaverify.language.syntax.walk import nodes
lazy from tlaverify.language.syntax.pluscal.insert import translated_source

_CONNECTIVES: Final = ("/\\", "\\/", "~", "=>", "<=>", "[]", "<>", "~>", "'", "ENABLED")
_SUBSCRIPTED: Final = ("[]_", "<<>>_", "WF_", "SF_")
_CLOSED: Final = re.compile(r'[\w!]+(\([^()]*\))?|"\w*"')


def as_operand(text: str) -> str:
    """The formula in parentheses, unless it is a name or a call."""
    return text if _CLOSED.fullmatch(text) else f"({text})"


class Phrase(Struct, frozen=True):
    """A part of a definition, with its meaning.  The variables bound around it are free in ``term``."""

    node: ast.Expr
    editor: ModuleEditor
    term: Term


def instance_of(pattern: Term, term: Term) -> dict[Symbol, Term] | None:
    """The values of the pattern's free variables that turn it into the term; None if there are none."""
    values: dict[Symbol, Term] = {}
    pairs = [(pattern, term)]
    for one, other in pairs:  # grows during the iteration
        if isinstance(one, Apply) and one.op in pattern.free and other.free <= term.free:
            values[one.op] = other
        elif type(one) is not type(other):
            return None
        else:
            pairs += zip(children(one), children(other), strict=False)
    return values if canonical(substitute(pattern, values)) == canonical(term) else None


def _means_here(node: ast.Expr, scope: Scope) -> Term | None:
    """The meaning of a text from elsewhere; None if it uses a LOCAL name, or binds one that is taken here."""
    try:
        return expression(node, scope)
    except DiagnosticError:
        return None


def assumption_text(formula: Term, assumes: Iterable[FactEntry], scope: Scope) -> str:
    """The text of an ASSUME, by which tlapm finds one without a name; empty if it is not valid here."""
    for text in (entry.text for entry in assumes if entry.statement == formula):
        if text is not None and _means_here(text.body, scope) == formula:
            return ModuleEditor(text.scope.source.text).quotation(text.body)
    return ""


class Spelling:
    """The text of theorems and of the temporal definitions under ``formulas``, where valid in ``scope``."""

    def __init__(self, scope: Scope, formulas: Iterable[Term], theorems: Iterable[TheoremUnit]) -> None:
        self._phrases: list[Phrase] = []
        for theorem in (t for t in theorems if isinstance(t.statement, Term)):
            self._phrases += _phrases(theorem.node.statement, scope, ModuleEditor(theorem.before.source.text))
        for symbol in symbols_in(conjunction([*formulas]), scope.definitions):
            entry = scope.lookup(symbol.name)
            if symbol.level is Level.TEMPORAL and isinstance(entry, Defined) and entry.text is not None:
                inner = _with_variables(scope, (p.name for p in entry.text.params))
                body, editor = _written(entry.text.body, entry.text.scope.source)
                self._phrases += _phrases(body, inner, editor)

    def phrase(self, term: Term) -> Phrase | None:
        """The atom or quantified formula that means the term."""
        return next((p for p in self._phrases if instance_of(p.term, term) is not None), None)

    def line(self, term: Term, write: Callable[[Term], str], declared: Callable[[str], bool]) -> str:
        """The formula in one line.

        write     prints a term in one line.
        declared  whether the proof has declared a name, which no bound variable may then have.
        """
        texts: dict[str, str] = {}

        def quoted(text: str) -> Term:
            texts[name := f"Quoted__{len(texts)}"] = as_operand(text)
            return ref(placeholder(name))

        def spelled(part: Term) -> Term:
            if (text := self._atom(part, write, declared)) is not None:
                return part if text == write(part) else quoted(text)
            if (text := self._atom(negation(part), write, declared)) is not None:
                return negation(quoted(text))
            return map_children(part, spelled) if is_builtin_of(part, _CONNECTIVES + _SUBSCRIPTED) else part

        return self._atom(term, write, declared) or renamed_text(write(spelled(term)), texts)

    def has_both_signs(self, term: Term) -> bool:
        """Whether ``a = b`` and ``a # b`` both occur.  For tlapm, they are unrelated atoms."""
        return is_builtin(term, "~") and None not in (self.phrase(term), self.phrase(negation(term)))

    def _atom(self, term: Term, write: Callable[[Term], str], declared: Callable[[str], bool]) -> str | None:
        if (phrase := self.phrase(term)) is None:
            return None
        for node in nodes(phrase.node):
            if isinstance(node, ast.Junction | ast.Label | ast.LetIn | ast.LambdaExpr):
                return None  # it needs several lines, or declares further names
            if isinstance(node, ast.BindGroup) and any(map(declared, node.names)):
                return None
        values = {
            s.name: as_operand(write(value)) for s, value in (instance_of(phrase.term, term) or {}).items()
        }
        records = (node for node in nodes(phrase.node) if isinstance(node, ast.RecCons | ast.RecSet))
        if any(values.get(name, name) != name for record in records for name, _ in record.fields):
            return None  # the field would be renamed with the variable
        return renamed_text(re.sub(r"\n *", " ", phrase.editor.source(phrase.node)), values)


def _written(body: ast.Expr, source: Source) -> tuple[ast.Expr, ModuleEditor]:
    """The body of a definition, in a text that has it."""
    editor = ModuleEditor(source.text)
    if editor.source(body):
        return body, editor
    # It points into a comment, so it comes from PlusCal that was translated in memory.
    editor = ModuleEditor(translated_source(source).text)
    same = (u.body for u in editor.tree.units if isinstance(u, ast.OpDef) and u.body == body)
    return next(same, body), editor


def _phrases(node: ast.Expr, scope: Scope, editor: ModuleEditor) -> Iterator[Phrase]:
    parts: tuple[ast.Expr, ...] = ()
    match node:
        case ast.Paren():
            parts = (node.body,)
        case ast.Label() if not isinstance(node.body, ast.AssumeProve):
            parts = (node.body,)
        case ast.Junction():
            parts = node.items
        case ast.Box() | ast.Angle() | ast.Fairness():
            parts = (node.action,)
        case ast.OpApp(path=(ast.Name() as head,)) if head.name in _CONNECTIVES:
            parts = head.args
        case _:
            term = _means_here(node, scope)
            if term is not None and any(children(term)):  # a lone parameter would match every formula
                yield Phrase(node, editor, term)
            if isinstance(node, ast.Quant):
                parts, scope = (node.body,), _with_variables(scope, (n for b in node.binds for n in b.names))
    for part in parts:
        yield from _phrases(part, scope, editor)


def _with_variables(scope: Scope, names: Iterable[str]) -> Scope:
    return scope.bind_all({name: Declared(fresh(name)) for name in names})
