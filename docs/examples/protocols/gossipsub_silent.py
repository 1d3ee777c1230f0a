"""gossip-lab run --preset ethereum --protocol gossipsub_silent.py --set silent_nodes=0.7"""

from __future__ import annotations

from gossipsub import GossipSub


class Silent(GossipSub):
    """GossipSub in which a share of the nodes stays in the mesh, but passes on no values."""

    silent_nodes = 0.5

    def on_start(self) -> None:
        super().on_start()
        # Evenly spaced by their numbers.
        if int((self.id + 1) * self.silent_nodes) > int(self.id * self.silent_nodes):
            self.mark = "s"

    def forward(self, value: int, sender: int | None) -> None:
        if sender is None or self.mark != "s":
            super().forward(value, sender)
