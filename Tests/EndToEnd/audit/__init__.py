"""Checks what Raftarium says about random sessions against what happened in them.

1. `player` and `episodes` play a `session` through `run --json`, which reports the `cluster`.
   A `walkthrough` is a second, shorter session for the same seed.
2. `questions` chooses what to ask, and `transcript` asks it in linear mode. The tagged `catalog`
   tells which template and which values each `sentence` of an answer came from.
3. `history`, `truth`, `attempts` and `user_requests` derive the facts from the reports alone.
4. `predicates` judge the sentences, and `pictures` judges a frame and a web page's data.
   `frames` reads the `node_table`, and passes its `notes`, `tallies` and `vote_table` to the same
   predicates as `labels`. It compares the cards, the logs and the `pills` with the truth itself.

`auditor` runs these steps for each seed, and collects the verdicts in a `report`.
"""
