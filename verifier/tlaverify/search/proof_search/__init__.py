"""``verify prove``: search for a proof by premise selection and by the tactics in ``strategies``.

The other searches call it through ``open_step``.  ``shorten`` serves ``verify prove --minimise``.
"""
