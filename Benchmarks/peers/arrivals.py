"""A protocol file whose state grows with the run."""

from __future__ import annotations

from gossip_lab import Node


class Arrivals(Node):
    """A flood that notes when each value has arrived."""

    def on_start(self) -> None:
        self.arrivals: dict[int, float] = {}

    def on_value(self, value: int, sender: int | None) -> None:
        self.arrivals[value] = self.now
        for peer in self.neighbors:
            if peer != sender:
                self.send(peer, "push", values=[value])
