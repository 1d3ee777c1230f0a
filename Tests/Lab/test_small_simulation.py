"""The figures of the laboratory beside those of the small simulation, which shares no code with it.

Both run with fixed seeds, so the same figures are compared each time.
"""

import heapq
import json
import math
import pathlib
import statistics

from laboratory import output
from small_simulation import NEVER, SECOND, Flood, Gossip, Settings, quantile

# In standard errors. With other seeds, one correct figure in a thousand would be further off.
TOLERANCE = 4
# Without full exchanges, a value that the packets did not bring to some node stays missing there.
MEMBERLIST = ["--preset", "memberlist-lan", "--node-count", "40", "--gossip-mode", "none", "--no-probes"]


def test_memberlist_spreads_values_as_in_the_small_simulation():
    assert_agreement(
        [*MEMBERLIST, "--rate", "20", "--time-limit", "25"],
        GossipOfClients, Settings(nodes=40, duration=25, value_bytes=4))


def test_memberlist_in_three_data_centres_is_as_fast_as_in_the_small_simulation():
    """Each value is sent less often than usual, so that one in twelve misses a node."""
    pathlib.Path("centres.map").write_text(
        "a n0-n13\nb n14-n26\nc n27-n39\n"
        "a a 1\nb b 1\nc c 1\na b 40\na c 60\nb c 90\n")
    assert_agreement(
        [*MEMBERLIST, "--latency-map", "centres.map", "--retransmit-mult", "3", "--rate", "20",
         "--time-limit", "25"],
        GossipOfClients,
        Settings(centres="14,13,13", apart="40,60,90", multiplier=3, duration=25, value_bytes=4))


def test_batches_flood_a_tree_as_in_the_small_simulation():
    """The nodes send their batches at times that differ from run to run, so it takes many runs."""
    assert_agreement(
        ["--node-count", "40", "--topology", "tree4", "--batch-interval", "50ms", "--latency", "10",
         "--network", "ideal", "--rate", "20", "--time-limit", "10"],
        FloodOfClients, Settings(nodes=40, links="tree:4", batch=50, latency=10, duration=10),
        seed_count=40)


class Clients:
    """Values from clients that ask one node after the other, as Maelstrom's do, and then stop."""

    turn = 0

    def run(self):
        """Returns all values, after the last message."""
        self.at(self.next_birth(), self.create)
        while self.events[0][0] < NEVER:
            self.now, _, action, arguments = heapq.heappop(self.events)
            action(*arguments)
        return self.values

    def next_origin(self):
        return self.turn

    def next_birth(self):
        """Returns the time of the next operation that is no read, as half of them are."""
        time, is_read = self.now, True
        while is_read:
            time += int(self.random.uniform(0, SECOND / self.settings.rate))
            self.turn = (self.turn + 1) % self.nodes
            is_read = self.random.random() < 0.5
        return time if time < self.settings.duration * SECOND else NEVER


class GossipOfClients(Clients, Gossip):
    pass


class FloodOfClients(Clients, Flood):
    pass


def assert_agreement(options, simulation, settings, seed_count=8):
    """Runs both programs, and compares their figures within the statistical error."""
    lines = output(
        "sweep", *options, "--seed", "1", "--runs", str(seed_count), "--format", "ndjson")
    reports = [json.loads(line) for line in lines.splitlines()]
    assert len(reports) == seed_count
    # Like Maelstrom's, the clients of the laboratory begin most operations a little late.
    settings.rate = statistics.fmean(
        report["workload"]["attempt-count"] for report in reports) / settings.duration
    ours = [laboratory_figures(report) for report in reports]
    others = [simulation_figures(simulation(settings, seed)) for seed in range(seed_count)]
    for name in ours[0]:
        samples = [[figures[name] for figures in runs] for runs in (ours, others)]
        first, second = map(statistics.fmean, samples)
        error = math.sqrt(sum(statistics.variance(sample) / len(sample) for sample in samples))
        assert abs(first - second) <= TOLERANCE * error, f"{name}: {first:g}, expected {second:g}"


def laboratory_figures(report):
    count = report["workload"]["attempt-count"]
    servers, spread = report["net"]["servers"], report["propagation"]
    delays = spread["latencies"]  # of the values that all nodes have
    return {
        "seconds until all nodes have a value, median": delays["0.5"] / 1000,
        "seconds until all nodes have a value, 95 %": delays["0.95"] / 1000,
        "messages per value": servers["msg-count"] / count,
        "copies per value": servers["value-count"] / count,
        "share of the values that miss a node": spread["incomplete-count"] / count}


def simulation_figures(simulation):
    values = simulation.run()
    delays = sorted(value.delay() for value in values if max(value.learned) < NEVER)
    return {
        "seconds until all nodes have a value, median": quantile(delays, 0.5),
        "seconds until all nodes have a value, 95 %": quantile(delays, 0.95),
        "messages per value": simulation.messages / len(values),
        "copies per value": simulation.copies / len(values),
        "share of the values that miss a node": 1 - len(delays) / len(values)}
