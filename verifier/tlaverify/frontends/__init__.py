"""The ways to use the program.  They translate requests for ``api``, and present its results.

cli  the command line: flags, settings and printing
lsp  ``verify lsp``: module state, requests and quick fixes
mcp  ``verify mcp``: tools for assistants, each call in a confined process
"""
