"""Tests of searches share ``found`` of ``searching``."""

import sys
from pathlib import Path

sys.path.insert(0, str(Path(__file__).parent))
