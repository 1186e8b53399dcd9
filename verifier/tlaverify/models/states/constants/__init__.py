"""Choose values for the constants of a small instance such that the ASSUMEs hold.

``small_instances`` (``choose.py``) tries candidates for each constant.  They come from the constant's
sort (``sorts``), its uses (``uses``), the ASSUMEs (``assumed``) and a TLC configuration (``modelled``).
"""

from tlaverify.models.states.constants.choose import SIZES, are_satisfiable, small_instances

__all__ = ["SIZES", "are_satisfiable", "small_instances"]
