"""Print an ``Answer`` or an ``Outcome`` as text for a terminal, or as JSON (``infer.schema.json``)."""
