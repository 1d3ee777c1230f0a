"""The flood of arrivals.py in SimPy's usual style: a process for each node and each message.

Usage: arrivals_simpy.py SECONDS. The grid of 25 nodes gets 50 values per second.
"""

from __future__ import annotations

import importlib
import random
import sys
from collections.abc import Iterator
from typing import Any

SIDE = 5
# The type check runs without SimPy.
simpy = importlib.import_module("simpy")
environment = simpy.Environment()
inboxes = [simpy.Store(environment) for _ in range(SIDE * SIDE)]


def message(sender: int, receiver: int, value: int) -> Iterator[Any]:
    yield environment.timeout(0.1)
    inboxes[receiver].put((sender, value))


def node(own: int) -> Any:
    neighbors = [
        other
        for other in range(SIDE * SIDE)
        if abs(own // SIDE - other // SIDE) + abs(own % SIDE - other % SIDE) == 1
    ]
    arrivals: dict[int, float] = {}
    while True:
        sender, value = yield inboxes[own].get()
        if value not in arrivals:
            arrivals[value] = environment.now
            for peer in neighbors:
                if peer != sender:
                    environment.process(message(own, peer, value))


def client(seconds: int) -> Iterator[Any]:
    for value in range(50 * seconds):
        random.choice(inboxes).put((None, value))
        yield environment.timeout(0.02)


for process in [*map(node, range(SIDE * SIDE)), client(int(sys.argv[1]))]:
    environment.process(process)
environment.run()
