"""``verify mcp``: the functions of ``api`` as tools of the Model Context Protocol (docs/assistants.md).

``tools`` declares them with the SDK.  ``process`` runs each call in a process of its own.  There, ``confine``
restricts the access to files, and ``calls`` answers.
"""
