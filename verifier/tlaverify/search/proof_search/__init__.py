"""``verify prove``: search for a proof by premise selection and by the tactics in ``strategies``.

``shorten`` serves ``verify minimise``.
"""
