"""The commands that the program suggests as next steps, each with a description.

All suggestions are built here, and ``tests/unit/frontends/cli/test_suggestions.py`` runs each one verbatim.
"""

from tlaverify.kernel.escapes import quote_path, quote_word


def explain_in_full(obligation: str) -> str:
    """Suggest how to see the full counterexample of a refuted obligation."""
    return f"verify explain {quote_word(obligation)} shows it in full"


def explain_failure(obligation: str) -> str:
    """Suggest how to investigate an obligation that is neither proved nor refuted."""
    return f"verify explain {quote_word(obligation)} looks for a larger counterexample and for missing facts"


def check_fact(fact: str, checked: bool) -> str:
    """Suggest checking a fact that a proved theorem depends on.

    checked  whether it was checked and failed; otherwise its state is not known yet.
    """
    return f"verify check {quote_word(fact)} {'shows why' if checked else 'finds out'}"


def find_proof(step: str) -> str:
    """Suggest a proof search for a theorem or step whose proof is omitted."""
    return f"verify prove {quote_word(step)} looks for a proof"


def find_smaller_steps(theorem: str) -> str:
    """Suggest a proof search for a theorem whose failing step no extra citation fixes."""
    return f"{find_proof(theorem)} by smaller steps"


def infer_lemmas(module: str, predicate: str) -> str:
    """Suggest inferring lemmas for a non-inductive invariant. ``module`` is the path of its file."""
    command = f"verify infer {quote_path(module)} --property {quote_word(predicate)}"
    return f"{command} searches for lemmas that make {predicate} inductive"


def infer_property(module: str, predicate: str = "") -> str:
    """Suggest inferring a proof for a specification without theorems. ``module`` is the path of its file.

    predicate  the property; empty if the module's TLC configuration names some.
    """
    command = f"verify infer {quote_path(module)}" + (
        f" --property {quote_word(predicate)}" if predicate else ""
    )
    holds = f"{predicate} holds" if predicate else "the invariants of the TLC configuration hold"
    return f"{command} finds out whether {holds} in all reachable states"


def new_module() -> str:
    """Suggest creating a module in a folder that has none."""
    return "verify init --new Tickets writes a small module to begin with"


def repair_proofs(module: str) -> str:
    """For proofs that fail after a change; ``module`` is the path of their file."""
    return f"verify repair {quote_path(module)} shows the edits, and --write makes them"


def show_behaviour(configuration: str) -> str:
    """For a violation in a TLC model that is shown in short."""
    return f"verify infer {quote_path(configuration)} shows the behaviour in full"


def write_ledgers() -> str:
    """Suggest writing ledgers in a repository that has theorems but no ledgers."""
    return "verify ledger update writes them; the ledgers setting says where"
