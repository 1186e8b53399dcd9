"""Explicit-state model checking: all checks of a TLC configuration in one exploration.

``ModelChecker`` (``checker.py``) explores a ``FiniteModel`` breadth first, can be resumed, and gives a
``Finding`` for each ``Check``.  It prints nothing and proves nothing: its results are about one model.

``exploration`` a TLC model as every command explores it, and whether a proof covers it.
``decision``    the status of a check, from its finding and its proof.
``warnings``    checks that say less than they seem to.
``fairness``    whether any behaviour satisfies the fairness; ``machine_closure`` has the easy case.
``results``     the types of checks and findings.
``model``       a TLC configuration with its module; its checks, and the model to explore.
``checks``      what each check asks of states and steps, and the reports of violations.
``traversal``   breadth-first search and random walks; ``graph`` holds what they have found.
``disk``        the part of the graph that does not fit into the memory.
``checkpoints`` saves a search in a file and resumes it.
``waves``       the same search for many states at once.
``workers``     forked processes that share the work; ``value_log`` keeps their keys the same.
``cluster``     the same work on other machines, whose side is in ``replicas``; ``parcels`` carries the keys.
``simulation``  the random choices of a walk.
``resources``   the number of jobs, and the limit on memory.
``keys``        states as integers, for the cached ``transitions`` and ``formulas``.
``ground``      the ground instances of actions and invariants; ``trees`` keeps their results by cells.
``reduction``   SYMMETRY and VIEW, and the choice of one state of each orbit.
``temporal``    temporal formulas in negation normal form, and their truth on a lasso.
``split``       the parts of a property that states and steps decide.
``postconditions``  formulas that are evaluated at the end.
``logs``        the line of a log that no step matches.
``tableau``     the automaton of a temporal formula, and equivalent formulas with smaller automata.
``step_tests``  its guards and conditions, evaluated on the steps of the graph.
``liveness``    the search for a fair cycle in the product of the state graph and that automaton.
``instances``   the assumptions of an instance; small instances in place of a configuration.
``recompute``   the evaluator's second opinion on each lasso, and on a sample of the states.
``shown``       ALIAS, and the abstract state of a refinement.
``violations``  from a path to a trace: its actions, the culprit in the formula, and what it depends on.

Sources: Y. Yu, P. Manolios and L. Lamport, "Model checking TLA+ specifications" (1999); L. Lamport,
"Specifying Systems", section 14.3.
"""
