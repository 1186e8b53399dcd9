"""Repair the proofs of a module after a change of its specification (docs/repair.md).

A repair is a function from one ``Version`` of the module's text to the next.  Nothing here is trusted: the
ordinary checker proves the final text, and ``protected`` rejects a text that says something else.

    statements   read the form of steps and invariants in the syntax tree
    workbench    versions of a module, and the results of their obligations
    protected    what no repair may change
    removal      remove what mentions a name
    names        follow renamings
    table        fill the table again that has written the module
    cases        add steps for new actions
    assumptions  add the assumptions that the user has asked for
    citations    add definitions and facts
    merge        take lemmas, steps and theorems from a proof that ``verify infer`` has found
    lemmas       search for the lemmas that an invariant lacks
    steps        remove needless steps, and search for proofs of open ones
    generate     the proof module of a model
    written      make the report of ``verify infer`` describe that module
    regenerate   replace generated theorems that nothing else repairs
    run          the order of the repairs, and the search for violations
"""
