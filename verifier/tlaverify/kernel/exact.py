"""Create evidence for the kernel.  Only the modules that guarantee its exactness may use this one.

The kernel cannot check whether an SMT-LIB text has the same meaning as an obligation.  The encoder and the
temporal decision procedure guarantee it, and declare it here.  The import contracts in ``pyproject.toml``
prevent every other module from importing this one.
"""

from collections.abc import Sequence

from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.verdict import Query


def exact_queries(obligation: Obligation, texts: Sequence[str], encoding: str) -> tuple[Query, ...]:
    """Create a query for each text.  The caller guarantees: if all are unsat, the obligation is valid.

    encoding  the encoding's name and version, ``typed-def/13``.
    """
    queries = tuple(Query(obligation, text, encoding, n, len(texts)) for n, text in enumerate(texts))
    for query in queries:
        object.__setattr__(query, "exact", True)
    return queries
