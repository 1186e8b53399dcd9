"""The real encoder, in a worker that dies once, midway in the portfolio, of each obligation that fails."""

import os
from pathlib import Path

from tlaverify.encodings.encode import encode as really_encode
from tlaverify.kernel.sequent import Obligation
from tlaverify.kernel.verdict import Query


def encode(obligation: Obligation, strategy: str) -> tuple[Query, ...]:
    mark = Path(os.environ["MORTAL_ENCODER"]) / f"{obligation.place.line}"
    if strategy == "untyped" and not mark.exists():
        mark.touch()
        os._exit(139)
    return really_encode(obligation, strategy)
