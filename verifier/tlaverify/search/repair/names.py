"""Make a module readable again after names of its specification were changed, removed or added."""

import re
from collections.abc import Mapping, Set
from difflib import SequenceMatcher
from itertools import islice
from typing import Final

from tlaverify.check.proofs.edit import Edit
from tlaverify.kernel.diagnostic import Diagnostic
from tlaverify.kernel.mentions import symbols_in
from tlaverify.kernel.term import free_name
from tlaverify.language.semantics.load import library_modules
from tlaverify.language.semantics.meaning import definition_digest
from tlaverify.language.semantics.scope import Declared, Defined, Entry, FactEntry, InstanceEntry
from tlaverify.language.syntax import ast
from tlaverify.language.syntax.walk import nodes
from tlaverify.search.repair.protected import (
    keeps_structure,
    list_cited_names,
    list_final_theorems,
    list_protected_names,
    read_code,
)
from tlaverify.search.repair.removal import remove_citations, remove_conjuncts, remove_lemmas, remove_steps
from tlaverify.search.repair.scopes import list_occurrences
from tlaverify.search.repair.statements import (
    collect_names,
    list_conjuncts,
    list_premises,
    name_of,
    reach_names,
    rename_symbols,
)
from tlaverify.search.repair.workbench import Version, Workbench

_MAX_CANDIDATES: Final = 4
"""Each candidate for a new name costs a check of the proofs."""
_SIMILAR: Final = 0.6
"""The least similarity (``difflib``) of two names that suggests a renaming.  It is that library's default."""
_IDENTIFIER: Final = re.compile(r"\w+")


def find_unknown_name(version: Version, error: Diagnostic) -> str:
    """The identifier at which the error is, if a renaming in the module can mend the error."""
    place = error.annotations[0].place if error.annotations else None
    if error.code not in ("unknown-identifier", "redefinition") or place is None:
        return ""
    quoted = re.search(r"`(\w+)`", error.message)
    return quoted[1] if quoted and place.path == str(version.snapshot.path) else ""


def _find_unknown_symbol(version: Version, error: Diagnostic) -> str:
    """Like ``find_unknown_name``, but with the instances through which the name is reached: ``I!Op``."""
    name = find_unknown_name(version, error)
    if not name or error.code == "redefinition":
        return name
    place = error.annotations[0].place
    start = version.editor.offset(place.line, place.column)
    later = (o for o in list_occurrences(version.editor) if o.name == name and o.start >= start)
    return next((o.qualifier for o in later), "") + name


class NameFollower:
    """Renames or removes each unknown name, and renames what clashes with a new name of the specification.

    stated   the renamings that the user has named, from old to new names.
    digests  the digests of the definitions in the ledgers, by ``Module!Name``.
    outside  the words in other files that can name the module's definitions.
    remove   whether steps, citations and auxiliary invariants may be removed.
    """

    def __init__(
        self,
        bench: Workbench,
        version: Version,
        stated: Mapping[str, str],
        digests: Mapping[str, str],
        *,
        outside: Set[str],
        remove: bool,
    ) -> None:
        self._bench, self._stated, self._outside, self._remove = bench, stated, outside, remove
        head = bench.read_head(version)
        extended = {head.module.name, *head.module.all_extends} if head.readable else set()
        pairs = ((name.partition("!"), value) for name, value in digests.items())
        self._digests = {name: value for (module, _, name), value in pairs if module in extended}
        self._imported = frozenset(head.module.scope.names if head.readable else ())
        configurations = " ".join(map(read_code, bench.path.parent.glob("*.cfg")))
        self._checked = frozenset(configurations.replace(",", " ").split())
        self._own = set(version.units)
        """The module's own names.  If one is unknown, its unit was removed or cannot be read."""

    def follow(self, version: Version, compare: bool = True, tried: frozenset[str] = frozenset()) -> Version:
        """compare: whether the prover chooses among candidates; otherwise the likeliest is taken."""
        while error := next(
            (e for e in version.errors if _find_unknown_symbol(version, e) not in ("", *tried)), None
        ):
            name = find_unknown_name(version, error)
            tried |= {_find_unknown_symbol(version, error)}
            if error.code == "redefinition":
                paths = {annotation.place.path for annotation in error.annotations}
                version = self._make_room(version, name, imported=len(paths) > 1) or version
            elif name not in version.units:  # else its own error comes first
                version = self._follow_best(version, name, error, compare, tried) or version
        return version

    def _follow_best(
        self, version: Version, name: str, error: Diagnostic, compare: bool, tried: frozenset[str]
    ) -> Version | None:
        qualifier = _find_unknown_symbol(version, error).removesuffix(name)
        if name in self._stated:
            return self._follow_stated(version, name, qualifier)
        usage = _Usage(version, name, self._outside)
        pool = self._list_candidates(version, usage, error) if name not in self._own else {}
        same = [n for n, e in pool.items() if name in self._digests and _digest(e) == self._digests[name]]
        if len(same) == 1:
            return self._apply_renamings(version, {name: same[0]}, qualifier)
        if usage.outside_proofs:  # nothing can confirm a candidate; this may be a typing error
            return None
        if usage.frozen:
            pool = {n: e for n, e in pool.items() if self._is_credible(version, usage, n, e)}
        renamed = (self._apply_renamings(version, {name: new}, qualifier) for new in pool)
        readable = (v for v in renamed if _list_error_kinds(v) <= _list_error_kinds(version))
        options = list(islice(readable, _MAX_CANDIDATES))
        if usage.frozen and len(options) > 1 and usage.expanded:
            options = []
        if options and usage.expanded and (len(options) == 1 or not usage.stated):
            return options[0]
        removed = self._remove_mentions(version, usage) if self._remove else None
        if not options or not compare:
            return options[0] if options else removed
        scores = []
        for option in (*options, *filter(None, [removed])):
            whole = self.follow(option, False, tried)
            count = len(self._bench.list_suspects(whole)) if whole.readable else 1_000_000
            scores.append((count + len(whole.errors), option))
            if not scores[-1][0] and not usage.frozen:
                break
        least = min(score for score, _ in scores)
        best = [option for score, option in scores if score == least]
        if usage.frozen and (len(best) > 1 or (removed is None and least)):
            return removed  # only the proof speaks for the candidate, and not clearly
        return best[0]

    def _list_candidates(self, version: Version, usage: _Usage, error: Diagnostic) -> dict[str, Entry]:
        """The names that may be the new one, the likeliest first: those that no proof mentions yet."""
        editor, line = version.editor, error.annotations[0].place.line
        if not (earlier := [u for u in editor.tree.units if u.span.line <= line]):
            return {}  # the error is in a PlusCal algorithm, above its translation
        above = editor.text[: editor.start(earlier[-1])]
        before = version if version.readable else self._bench.read(f"{above}\n====")
        if not before.readable:
            return {}
        scope, library = before.module.scope, library_modules()
        entries: Mapping[str, Entry] = {n: e for n in scope.names if (e := scope.lookup(n)) is not None}
        listed = (entries.get(n) for n in usage.listed)
        exposed = {s.name for e in listed if isinstance(e, Defined) for s in symbols_in(e.definition.body)}
        used = set(exposed)
        for helper in map(entries.get, exposed):
            if isinstance(helper, Defined):
                used.update(s.name for s in symbols_in(helper.definition.body, before.module.definitions))
        if isinstance(instance := entries.get(usage.qualifier), InstanceEntry):
            entries, exposed = instance.members, set(instance.members)
        found: dict[str, Entry] = {}
        for name, entry in entries.items():
            if name in usage.mentioned or name in self._digests or not _IDENTIFIER.fullmatch(name):
                continue
            if isinstance(entry, Defined) and entry.definition.symbol.scope not in library:
                unguarded = usage.frozen or not usage.personal or _is_similar(usage.name, name)
                fits = name in exposed or (usage.declared_with and unguarded)
                fits = fits and usage.arity in (None, len(entry.arities))
            elif isinstance(entry, FactEntry):
                fits = usage.cited and not entry.library
            else:
                fits = isinstance(entry, Declared | InstanceEntry) and not (usage.expanded or usage.cited)
                if isinstance(entry, Declared) and (usage.frozen or usage.personal):
                    fits = fits and (name in used or _is_similar(usage.name, name))
            found |= {name: entry} if fits else {}

        def rank(name: str) -> tuple[bool, float]:
            likely = name in exposed if usage.expanded else isinstance(found[name], Declared)
            return not likely, -_measure_similarity(usage.name, name)

        return {name: found[name] for name in sorted(found, key=rank)}

    def _is_credible(self, version: Version, usage: _Usage, new: str, entry: Entry) -> bool:
        """Whether a name in an assumption, a property or a final theorem may become ``new``."""
        place = entry.definition.place if isinstance(entry, Defined) else getattr(entry, "place", None)
        if usage.in_specification and place is not None and place.path == str(version.snapshot.path):
            return False  # the specification itself is wrong, for example by a typing error
        if isinstance(entry, Declared):
            return usage.name not in self._digests
        known = usage.name in self._digests  # then its meaning has changed, too
        checked = new in self._checked and not (usage.personal or usage.in_specification)
        return not known and (checked or _is_similar(usage.name, new))

    def _follow_stated(self, version: Version, name: str, qualifier: str) -> Version | None:
        """Follow the user's renaming of ``name``, together with those of the names that it takes over.

        After ``A=B`` and ``B=C``, the old B is still defined, so no error would lead to its renaming.
        """
        stated, names = self._stated, dict[str, str]()
        while name in stated and name not in names:
            names[name] = stated[name]
            name = stated[name]
        if len(names) > 1 and not _list_declared(version).isdisjoint(names):
            return None  # the specification is in this module, so some uses of B may already mean the new B
        return self._apply_renamings(version, names, qualifier)

    def _apply_renamings(self, version: Version, names: Mapping[str, str], qualifier: str) -> Version:
        """The module after the renamings.  What would capture a new name gets another name first."""
        roomy = version
        for new in names.values():
            imported = new in self._imported
            roomy = self._make_room(roomy, new, imported) or roomy
            if imported and new in _list_declared(roomy):
                return version
        changes = (f"followed the renaming of {old} to {new}" for old, new in names.items())
        after = self._bench.edit(roomy, rename_symbols(roomy.editor, names, qualifier), *changes)
        return after if keeps_structure(version, after) else version

    def _make_room(self, version: Version, name: str, imported: bool) -> Version | None:
        """Rename the symbols of the proofs that have a name which the specification now uses.

        imported  whether the specification's symbol comes from another module.
        """
        editor = version.editor
        defined = imported and name in _list_declared(version)
        if defined and name in list_protected_names(version, self._outside):
            return None
        plain = (o for o in list_occurrences(editor) if o.name == name and not o.qualifier)
        own = [o for o in plain if defined or o.binder is not None]
        if not imported:  # the specification is in this module, and must stay
            theorems = [u for u in editor.tree.units if isinstance(u, ast.Theorem)]
            own = [o for o in own if any(editor.start(t) <= o.start < editor.end(t) for t in theorems)]
        if not own:
            return None
        taken = {*_IDENTIFIER.findall(editor.text), *self._imported, *self._stated}
        new = free_name(name, taken.__contains__, "")
        change = f"renamed {name} to {new}, because the specification now uses that name"
        after = self._bench.edit(version, (o.rename(new) for o in own), change)
        return after if keeps_structure(version, after) else None

    def _remove_mentions(self, version: Version, usage: _Usage) -> Version | None:
        """The module without what mentions the name; None if something of it must stay."""
        editor, name, edits, changes = version.editor, usage.name, list[Edit](), list[str]()
        for unit in editor.tree.units:
            if name not in collect_names(unit):
                continue
            if isinstance(unit, ast.UseHide):
                edits += remove_citations(editor, unit, unit, {name})
            elif isinstance(unit, ast.Theorem) and name not in collect_names(unit.statement):
                if usage.conjunct:
                    edits += remove_lemmas(editor, unit, {name})
                else:
                    edits += remove_steps(editor, unit, lambda step: _is_case(step, name), {name})
            elif isinstance(unit, ast.OpDef) and unit.name in usage.auxiliary:
                items = list_conjuncts(unit.body)
                gone = [i for i, item in enumerate(items) if name in collect_names(item)]
                whole = len(gone) == len(items)
                if whole and not version.generated:  # a person may want the text again
                    start, end = editor.start(unit), editor.end(unit)
                    edits += [Edit(start, start, "(* "), Edit(end, end, " *)")]
                else:
                    edits += [editor.remove(unit)] if whole else remove_conjuncts(editor, items, gone)
                texts = " and ".join(editor.one_line(items[i]) for i in gone)
                what = unit.name if whole else f"{texts} of {unit.name}"
                changes.append(f"auxiliary invariant: dropped {what}, which mentions {name}")
            elif isinstance(unit, ast.Theorem | ast.Assumption) and _is_generated_for(version, unit, name):
                edits.append(editor.remove(unit))
                changes.append(f"removed the generated {unit.keyword} {unit.name}, which mentions {name}")
            else:
                return None
        smaller = self._bench.edit(version, edits, f"removed the uses of {name}, which is gone", *changes)
        return smaller if edits else None


class _Usage:
    """How a module uses an unknown name.

    expanded          whether a DEF list has it, so that it was a definition.
    cited             whether it is only cited as a fact.
    stated            whether a step or a theorem states something about it.
    declared_with     whether a definition, an assumption or the statement of a theorem has it.
    conjunct          whether it is a conjunct of a definition.
    in_specification  whether a protected definition or an assumption has it.
    frozen            the same, or whether a final theorem states something about it.
    personal          whether the statement of a theorem that a person has written has it.
    auxiliary         the definitions that may change: those that are generated, or that only proofs use.
    outside_proofs    whether only definitions have it that neither a proof nor a property uses.
    listed            the names in all DEF lists.
    mentioned         the names in all proofs and auxiliary definitions.
    qualifier         ``I`` for ``I!name``.
    """

    def __init__(self, version: Version, name: str, outside: Set[str]) -> None:
        tree = version.editor.tree
        every, cited = list(nodes(tree)), list_cited_names(tree)
        citations = [n for n in every if isinstance(n, ast.By | ast.UseHide)]
        bare = {id(x.path[-1]) for c in citations for x in c.defs}
        facts = {id(x.path[-1]) for c in citations for x in c.facts if isinstance(x, ast.OpApp)}
        uses = [n for n in every if isinstance(n, ast.Name) and n.name == name]
        applied = [n for n in uses if id(n) not in bare]
        heads = {u.statement if isinstance(u, ast.Theorem) else u: u for u in tree.units}
        holders = [
            u for head, u in heads.items() if not isinstance(u, ast.UseHide) and name in collect_names(head)
        ]
        self.name, self.protected = name, list_protected_names(version, outside)
        self.expanded, self.stated = len(applied) < len(uses), bool(applied)
        self.declared_with = bool(holders)
        self.cited = not self.expanded and all(id(n) in facts for n in uses)
        self.arity = len(applied[0].args) if applied else None
        definitions = (u for u in holders if isinstance(u, ast.OpDef))
        self.conjunct = any(name in map(name_of, list_conjuncts(u.body)) for u in definitions)
        self.in_specification = any(
            not isinstance(u, ast.Theorem) and (not isinstance(u, ast.OpDef) or u.name in self.protected)
            for u in holders
        )
        self.frozen = self.in_specification or any(u in holders for u in list_final_theorems(version))
        self.personal = any(isinstance(u, ast.Theorem) and u.name not in version.written for u in holders)
        own = {n: u for n, u in version.units.items() if isinstance(u, ast.OpDef)}
        self.auxiliary = (set(own) if version.generated else reach_names(cited, own)) - self.protected
        idle = [u for n, u in own.items() if n not in self.auxiliary and n not in self.protected]
        self.outside_proofs = name not in cited and all(u in idle for u in holders)
        self.listed = collect_names(*(x for c in citations for x in c.defs))
        auxiliary = (u for u in tree.units if isinstance(u, ast.OpDef) and u.name not in self.protected)
        self.mentioned = cited | collect_names(*(u for u in auxiliary if u.name in cited))
        paths = (n.path for n in every if isinstance(n, ast.OpApp) and len(n.path) == 2)
        self.qualifier = next((getattr(a, "name", "") for a, b in paths if b in uses), "")


def _is_case(step: ast.Step, name: str) -> bool:
    """Whether the step is the case of the action ``name``: it assumes the action, and expands it."""
    if isinstance(step.body, ast.Suffices) or name not in collect_names(*list_premises(step)):
        return False
    return any(name in collect_names(*n.defs) for n in nodes(step) if isinstance(n, ast.By | ast.UseHide))


def _is_generated_for(version: Version, unit: ast.Theorem | ast.Assumption, name: str) -> bool:
    """Whether ``verify infer`` has written the unit, as an assumption or as the theorem for a check."""
    if not version.generated:
        return False
    if isinstance(unit, ast.Assumption):
        return re.fullmatch(r"(Assumption|Supposition)\d+", unit.name or "") is not None
    return unit.name in version.written and (
        unit.name in version.auxiliary or name not in collect_names(*list_premises(unit))
    )


def _list_declared(version: Version) -> set[str]:
    """The names that the module itself declares or defines."""
    declarations = (
        u for u in version.editor.tree.units if isinstance(u, ast.ConstantDecl | ast.VariableDecl)
    )
    return {*version.units, *(n.name for u in declarations for n in nodes(u) if isinstance(n, ast.Arity))}


def _list_error_kinds(version: Version) -> set[str]:
    """The kinds of errors, except those of names: a wrong candidate has another level or arity."""
    return {e.code for e in version.errors} - {"unknown-identifier", "redefinition"}


def _digest(entry: Entry) -> str:
    return definition_digest(entry.definition) if isinstance(entry, Defined) else ""


def _measure_similarity(old: str, new: str) -> float:
    one, other = old.lower(), new.lower()
    ratio = SequenceMatcher(None, one, other).ratio()
    return max(ratio, _SIMILAR) if len(one) > 2 and (one in other or other in one) else ratio


def _is_similar(old: str, new: str) -> bool:
    return _measure_similarity(old, new) >= _SIMILAR
