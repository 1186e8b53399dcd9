"""Where the commands put their results: the terminal, report files and the JSON document."""
