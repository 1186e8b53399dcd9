"""Collecting the obligations and diagnostics of one theorem."""

from collections.abc import Iterable, Sequence

from msgspec import Struct, field

from tlaverify.kernel.binders import ScopeError
from tlaverify.kernel.diagnostic import Diagnostic, DiagnosticError
from tlaverify.kernel.sequent import Cited, Definitions, Hypothesis, Obligation, Place
from tlaverify.kernel.term import Kind, Level, Symbol, Term, free_name
from tlaverify.language.semantics.levels import level_of
from tlaverify.language.semantics.naming import NamesAt
from tlaverify.obligations.context import Context
from tlaverify.obligations.replace import symbols_of, terms_of
from tlaverify.obligations.visibility import visible_in


class Emitter(Struct):
    """The obligations and diagnostics of one theorem, collected while its proof is traversed."""

    obligations: list[Obligation] = field(default_factory=list)
    diagnostics: list[Diagnostic] = field(default_factory=list)
    lost: str = ""
    """After an error: why the present context may not be the one that the text describes.  Else empty."""
    _used: set[str] = field(default_factory=set)
    _symbols: dict[Term, frozenset[Symbol]] = field(default_factory=dict)
    _levels: dict[int, tuple[Term, Level]] = field(default_factory=dict)

    def emit(
        self,
        context: Context,
        step: str,
        kind: str,
        place: Place,
        *,
        goal: Term | None = None,
        extra: Iterable[Hypothesis] = (),
        omitted: bool = False,
        suffix: str = "",
        rests: Iterable[Cited] = (),
    ) -> None:
        """Add the obligation ``usable facts of context, extra |- goal``, by default for the context's goal.

        rests  the theorems and assumptions that ``extra`` come from.
        """
        if self.lost:
            self.refuse(context, step, suffix or kind, place, self.lost)
            return
        goal = context.goal if goal is None else goal
        context.antecedent.require_in_scope(goal)
        usable = context.usable()
        hypotheses = (*usable, *extra)
        for hypothesis in hypotheses[len(usable) :]:
            context.antecedent.require_fact(hypothesis)
        definitions = context.definitions
        terms = list(terms_of((goal, *(h.statement for h in hypotheses))))
        symbols = {s for term in terms for s in symbols_of(term, self._symbols)}
        for symbol in symbols:  # a scope never gives a symbol two definitions, but it could give it none
            if symbol.kind is Kind.DEFINED and symbol not in definitions:
                raise ScopeError(f"{symbol.name} has no definition")
        visible = visible_in(symbols, context, self._symbols)
        unusable = [fact.hypothesis for fact in context.facts if not fact.usable]
        hidden, around = context.around.unused(usable, unusable)
        self.obligations.append(
            Obligation(
                id=self._name(f"{step}/{suffix or kind}"),
                step=step,
                kind=kind,
                place=place,
                declared=context.scope.declared,
                hypotheses=hypotheses,
                goal=goal,
                definitions=definitions,
                visible=visible,
                hidden=hidden,
                around=around,
                backends=context.backends,
                omitted=omitted,
                rests_on=tuple(dict.fromkeys((*context.rests_on(), *rests))),
                level=self._level(terms, definitions),
                names=NamesAt(context.scope),
            )
        )

    def refuse(self, context: Context, step: str, kind: str, place: Place, why: str) -> None:
        """Add the obligation of a step with an error; its result is that error."""
        self.obligations.append(
            Obligation(
                id=self._name(f"{step}/{kind}"),
                step=step,
                kind=kind,
                place=place,
                declared=context.scope.declared,
                hypotheses=(),
                goal=context.goal,
                definitions=context.definitions,
                visible=frozenset(),
                refused=why,
                names=NamesAt(context.scope),
            )
        )

    def support(
        self, context: Context, step: str, kind: str, place: Place, goal: Term, suffix: str = ""
    ) -> None:
        """Add the obligation for a formula that a step needs as a premise.

        If an equal formula is in the context, it counts as cited, usable or not.
        """
        known = context.find(goal)
        extra, rests = ((), ()) if known is None else ((known.hypothesis,), known.rests)
        self.emit(context, step, kind, place, goal=goal, extra=extra, suffix=suffix, rests=rests)

    def _name(self, wanted: str) -> str:
        name = free_name(wanted, self._used.__contains__, first=2)
        self._used.add(name)
        return name

    def report(self, error: DiagnosticError) -> str:
        """Record a step's error so that the traversal can continue.  Returns the reason for ``refuse``."""
        self.diagnostics.extend(error.diagnostics)
        cause = error.diagnostics[0].message if error.diagnostics else "it depends on what could not be read"
        return f"not checked: {cause}"

    def _level(self, terms: Sequence[Term], definitions: Definitions) -> Level:
        """The highest level of the terms.  The steps of a proof share most of them."""
        for term in terms:
            if id(term) not in self._levels:
                self._levels[id(term)] = term, level_of(term, definitions)
        return max(self._levels[id(term)][1] for term in terms)
