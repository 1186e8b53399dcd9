"""States in which to test a guess: reachable ones (``instances``), and some near them (``splicing``)."""
