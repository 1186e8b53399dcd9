"""TLC's configuration files: ``Configuration`` is the text, ``Configured`` the instance that it describes.

Source: L. Lamport, "Specifying Systems", section 14.7.1.
"""
