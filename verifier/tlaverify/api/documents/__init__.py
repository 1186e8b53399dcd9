"""The results of ``api`` as JSON documents, for ``--json`` and for the MCP server (docs/json.md)."""
