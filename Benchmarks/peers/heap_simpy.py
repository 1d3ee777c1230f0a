"""The protocol of the manual's heap.py in SimPy, under the load of the challenges.

Usage: heap_simpy.py SECONDS. As in a run of gossip-lab, ten quiet seconds follow.
"""

from __future__ import annotations

import importlib
import random
import sys
from collections.abc import Iterator
from typing import Any

NODE_COUNT = 25
# The type check runs without SimPy.
simpy = importlib.import_module("simpy")
environment = simpy.Environment()


class Node:
    """Sends batches to its two children every 50 ms, and all values to five peers every 5 s."""

    def __init__(self, own: int) -> None:
        self.children = [(2 * own + offset) % NODE_COUNT for offset in (1, 2)]
        self.inbox = simpy.Store(environment)
        self.values: set[int] = set()
        self.batch: list[int] = []

    def receive(self) -> Any:
        while True:
            for value in (yield self.inbox.get()):
                if value not in self.values:
                    self.values.add(value)
                    self.batch.append(value)

    def flush(self) -> Iterator[Any]:
        yield environment.timeout(random.random() * 0.05)
        while True:
            for child in self.children:
                environment.process(message(child, self.batch))
            self.batch = []
            yield environment.timeout(0.05)

    def gossip(self) -> Iterator[Any]:
        yield environment.timeout(random.random() * 5)
        while True:
            for peer in random.sample(range(NODE_COUNT), 5):
                environment.process(message(peer, list(self.values)))
            yield environment.timeout(5)


nodes = [Node(own) for own in range(NODE_COUNT)]


def message(receiver: int, values: list[int]) -> Iterator[Any]:
    yield environment.timeout(0.1)
    nodes[receiver].inbox.put(values)


def clients(seconds: int) -> Iterator[Any]:
    for value in range(50 * seconds):
        random.choice(nodes).inbox.put([value])
        yield environment.timeout(0.02)


def main() -> None:
    seconds = int(sys.argv[1])
    for node in nodes:
        for process in (node.receive(), node.flush(), node.gossip()):
            environment.process(process)
    environment.process(clients(seconds))
    environment.run(seconds + 10)


if __name__ == "__main__":
    main()
