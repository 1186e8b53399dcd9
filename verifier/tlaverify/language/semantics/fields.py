"""Warn about field names that are probably misspelt.

TLA+ does not declare records.  If every record has the field ``maxVBal``, the expression ``m.maxVbal`` is
still legal, but its value is unspecified.  A proof step that needs it fails, often far away from the typo.
"""

from collections import Counter
from collections.abc import Iterator

from tlaverify.kernel.diagnostic import Annotation, Diagnostic
from tlaverify.language.semantics.problems import did_you_mean
from tlaverify.language.semantics.program import Program
from tlaverify.language.syntax import ast
from tlaverify.language.syntax.walk import nodes


def odd_fields(program: Program) -> tuple[Diagnostic, ...]:
    """Warnings for the main module, in the order of the text.

    Two cases are reported: a field that is read but never constructed, if a similar field exists; and the
    rarer of two field names that differ only in case.
    """
    made: Counter[str] = Counter()
    read: Counter[str] = Counter()
    main = list(_uses(program.main.node))
    if not main:
        return ()
    # A program may have been cut down to one module.
    modules = {info.name: info for info in (*program.main.imported, *program.modules.values())}
    for info in modules.values():
        if info.library:  # the records of the library do not belong to the specification
            continue
        for name, _, making in main if info is program.main else _uses(info.node):
            (made if making else read)[name] += 1
    all_uses = made + read
    out: list[Diagnostic] = []
    source = program.main.source
    for name, span, making in main:
        twins = [n for n in all_uses if n != name and n.lower() == name.lower()]
        if any(all_uses[n] > all_uses[name] for n in twins):
            message = f"the field `{name}` differs from another only in case"
            hints = did_you_mean(name, twins)
        elif not making and name not in made and (hints := did_you_mean(name, made)):
            message = f"no record here has a field `{name}`"
        else:
            continue
        place = Annotation(source.place(span))
        out.append(Diagnostic("odd-field", message, (place,), severity="warning", hints=hints))
    return tuple(sorted(out, key=lambda d: (d.annotations[0].place.line, d.annotations[0].place.column)))


def _uses(node: ast.Node) -> Iterator[tuple[str, ast.Span, bool]]:
    """The field names, with their places and whether a record with that field is constructed there."""
    for n in nodes(node):
        if isinstance(n, ast.Field):
            yield n.name, n.span, False
        elif isinstance(n, ast.RecCons | ast.RecSet):
            for name, _ in n.fields:
                yield name, n.span, True
