"""Tests of searches share ``found`` of ``test_strategies``."""

import sys
from pathlib import Path

sys.path.insert(0, str(Path(__file__).parent))
