"""Show the user's expressions instead of the names that the TLA+ Toolbox generates for them.

Before and after::

    within constr_170000000000006000        within `now <= 3`
"""

from __future__ import annotations

import re

from tlaverify.language.semantics.printing import ONE_LINE, show
from tlaverify.language.semantics.program import ModuleInfo
from tlaverify.language.semantics.scope import Defined
from tlaverify.models.states.tlc.find import TOOLBOX_NAME


def spell_out(text: str, module: ModuleInfo) -> str:
    """Replace each generated name in the text by its definition in the module."""

    def expression(found: re.Match[str]) -> str:
        entry = module.scope.lookup(found[0])
        if not isinstance(entry, Defined) or entry.definition.params:
            return found[0]
        return f"`{show(entry.definition.body, ONE_LINE)}`"

    return TOOLBOX_NAME.sub(expression, text)
