"""TLC's configuration files: ``Configuration`` is the text, and ``instance_of`` gives its instance.

Source: L. Lamport, "Specifying Systems", section 14.7.1.
"""
