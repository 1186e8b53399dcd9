"""What all searches share: one scheduler, one budget and one checker of obligations.

turns      runs searches in bounded turns, and ends them when the budget is spent
checker    proves obligations, each at most once with the same effort
effort     how hard the solvers try
trace      records what is tried
"""
