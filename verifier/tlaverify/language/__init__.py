"""Read TLA+: from the text of a module to its terms and theorems.

syntax     text to ``ast.Module``, with tree-sitter; the translator of PlusCal
library    the standard modules and the proof library, which ``tests/library`` proves
semantics  EXTENDS, INSTANCE, scopes, arities and levels; terms back to text (``Program``, ``ModuleInfo``)
"""
