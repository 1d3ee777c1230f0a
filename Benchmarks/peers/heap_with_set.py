"""The manual's heap.py as the article has it: each node keeps its values in a set."""

from __future__ import annotations

import random

from gossip_lab import Node


class Heap(Node):
    """Sends batches to its two children every 50 ms, and all values to five peers every 5 s."""

    links: list[int]

    def on_start(self) -> None:
        self.links = [(2 * self.id + offset) % self.node_count for offset in (1, 2)]
        self.batch: list[int] = []
        self.values: set[int] = set()
        self.after(random.random() * 0.05, "flush")
        self.after(random.random() * 5, "gossip")

    def on_value(self, value: int, sender: int | None) -> None:
        self.batch.append(value)
        self.values.add(value)

    def on_flush(self) -> None:
        for child in self.links:
            self.send(child, "batch", values=self.batch)
        self.batch.clear()
        self.after(0.05, "flush")

    def on_gossip(self) -> None:
        for peer in random.sample(range(self.node_count), 5):
            self.send(peer, "everything", values=self.values)
        self.after(5, "gossip")
