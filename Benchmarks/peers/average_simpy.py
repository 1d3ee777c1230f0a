"""The protocol of average.py in SimPy's usual style: a process for each node, timer and message.

Usage: average_simpy.py NODES SECONDS. The nodes form a square grid.
"""

from __future__ import annotations

import importlib
import math
import random
import sys
from collections.abc import Iterator
from typing import Any

SIDE = math.isqrt(int(sys.argv[1]))
# The type check runs without SimPy.
simpy = importlib.import_module("simpy")
environment = simpy.Environment()
inboxes = [simpy.Store(environment) for _ in range(SIDE * SIDE)]


def message(receiver: int, content: tuple[str, int, float]) -> Iterator[Any]:
    yield environment.timeout(0.1)
    inboxes[receiver].put(content)


def timer(own: int, estimates: list[float]) -> Iterator[Any]:
    row, column = divmod(own, SIDE)
    places = [(row - 1, column), (row, column - 1), (row, column + 1), (row + 1, column)]
    neighbors = [y * SIDE + x for y, x in places if 0 <= y < SIDE and 0 <= x < SIDE]
    yield environment.timeout(random.random())
    while True:
        environment.process(message(random.choice(neighbors), ("offer", own, estimates[own])))
        yield environment.timeout(1)


def node(own: int, estimates: list[float]) -> Any:
    while True:
        verb, sender, number = yield inboxes[own].get()
        if verb == "offer":
            number = (number - estimates[own]) / 2
            environment.process(message(sender, ("settle", own, -number)))
        estimates[own] += number


def main() -> None:
    estimates = [float(own) for own in range(SIDE * SIDE)]
    for own in range(SIDE * SIDE):
        environment.process(node(own, estimates))
        environment.process(timer(own, estimates))
    environment.run(int(sys.argv[2]))


if __name__ == "__main__":
    main()
