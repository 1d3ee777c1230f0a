"""The guide's averaging protocol: little work in each handler, and data in each message."""

from __future__ import annotations

import random

from gossip_lab import Message, Node


class Average(Node):
    """Averages its estimate with that of a random neighbour, once a second."""

    def on_start(self) -> None:
        self.estimate = float(self.id)
        self.record("estimate", self.estimate)
        self.after(random.random(), "exchange")

    def on_exchange(self) -> None:
        self.send(random.choice(self.neighbors), "offer", estimate=self.estimate)
        self.after(1, "exchange")

    def on_offer(self, message: Message) -> None:
        change = (message.estimate - self.estimate) / 2
        self.add(change)
        self.send(message.sender, "settle", change=-change)

    def on_settle(self, message: Message) -> None:
        self.add(message.change)

    def add(self, change: float) -> None:
        self.estimate += change
        self.record("estimate", self.estimate)
