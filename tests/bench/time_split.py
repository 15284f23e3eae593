"""Splits the time of a command into what Kafka needs and what Ballast adds."""

import collections
import re
import statistics
from typing import Any

from stalls import moment

# In these, Kafka carries out a request, stops, starts or copies. Every other second is Ballast's.
KAFKAS = {
    "REQUESTS",
    "STOPPING",
    "STARTING",
    "TOPICS_NOT_KNOWN",
    "NOT_SEEN_BY_KAFKA",
    "CATCHING_UP",
    "REPLICAS_MOVE",
    "REASSIGNING",
    "new brokers start",
}
Split = dict[str, float]


def new_brokers_start(events: list[dict[str, Any]]) -> float:
    def times(state: str) -> list[float]:
        return [moment(one["ts"]) for one in events if one["kind"] == "transition" and one["state"] == state]

    return max(times("SERVING")) - min(times("STARTING"))


def split_of(events: list[dict[str, Any]], began: float, seconds: float, scales: bool = False) -> Split:
    """The coordinator logs the time by reason at the end of each operation that has no stages."""
    events = [one for one in events if moment(one["ts"]) >= began]
    split: Split = collections.defaultdict(float)
    for event in events:
        _, _, reasons = event["message"].partition("time by reason: ")
        for reason, time in re.findall(r"(\w+) ([\d.]+) s", reasons):
            split[reason] += float(time)
    if scales:
        split["new brokers start"] = new_brokers_start(events)
    return {**split, "command, plan and stages": seconds - sum(split.values())}


def own_share(title: str, splits: list[Split]) -> float:
    """Prints the mean of each reason, and returns the median of Ballast's shares."""
    means = {
        reason: statistics.mean(one.get(reason, 0) for one in splits) for run in splits for reason in run
    }
    print(f"\n{title}: time by reason")
    for reason in sorted(means, key=lambda name: (name not in KAFKAS, -means[name])):
        print(f"  {'Kafka' if reason in KAFKAS else 'Ballast':<9}{reason:<26}{means[reason]:>7.2f} s")
    return statistics.median(
        sum(time for reason, time in one.items() if reason not in KAFKAS) / sum(one.values())
        for one in splits
    )
