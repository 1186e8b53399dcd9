"""The wording of errors about names."""

from tlaverify.kernel.diagnostic import Annotation, Diagnostic, DiagnosticError, error_at
from tlaverify.kernel.sequent import Place
from tlaverify.language.semantics.problems import did_you_mean
from tlaverify.language.semantics.scope import Ambiguous, Entry, Scope, Unsupported, place_of
from tlaverify.language.syntax import ast


def unknown_name(name: str, scope: Scope, span: ast.Span) -> DiagnosticError:
    """The error for a name or a step that means nothing here."""
    if name.startswith("<"):
        steps = [n for n in scope.names if n.startswith("<")]
        return scope.refuse(
            "unknown-step",
            f"there is no step {name} that can be cited here",
            span,
            *did_you_mean(name, steps),
        )
    visible = [n for n in scope.names if not n.startswith(("<", "MODULE "))]
    message, hints = f"`{name}` is not declared or defined", did_you_mean(name, visible)
    return error_at("unknown-identifier", message, scope.place(span), "unknown here", hints)


def unsupported_member(entry: Unsupported, scope: Scope, span: ast.Span) -> DiagnosticError:
    """The error for a use of a member of an instance that the instantiation rule refuses."""
    hint = "replace the variables by different variables, or use the parts without ENABLED and fairness"
    return scope.refuse("unsupported", f"`{entry.name}` cannot be used: {entry.reason}", span, hint)


def ambiguous_name(entry: Ambiguous, place: Place) -> DiagnosticError:
    """The error for a use of a name with two meanings."""
    meanings = map(Annotation, entry.places, ("one meaning", "the other meaning"))
    marks = (Annotation(place), *meanings)
    hint = "rename or remove one of them, or instantiate its module under a name"
    return DiagnosticError([Diagnostic("clash", f"`{entry.name}` {entry.reason}", marks, hints=(hint,))])


def redefinition(name: str, old: Entry | None, scope: Scope, span: ast.Span) -> DiagnosticError:
    """The error for a name that is declared or defined again; ``old`` is its first meaning."""
    places = filter(None, (scope.place(span), place_of(old)))
    marks = tuple(map(Annotation, places, ("declared again", "its first meaning")))
    return DiagnosticError([Diagnostic("redefinition", f"`{name}` is already defined here", marks)])


def written_name(node: ast.Expr) -> str:
    """The name of an applied operator as the text has it."""
    if isinstance(node, ast.OpApp):
        return "!".join(c.name for c in node.path if isinstance(c, ast.Name))
    return "this operator"
