"""gossip-lab run --preset ethereum --protocol gossipsub_v2.py --set d_announce=8

The draft of GossipSub 2.0: https://github.com/libp2p/specs/pull/653
"""

from __future__ import annotations

from gossip_lab import Message
from gossipsub import GossipSub


class GossipSubV2(GossipSub):
    """Announces a value to most of the mesh, and requests it from one peer at a time."""

    #: Of the D peers in a mesh, the mean number that get an IANNOUNCE in place of the value.
    d_announce = 7
    #: The seconds until the node sends its INEED to the next peer.
    timeout = 0.5

    def on_start(self) -> None:
        super().on_start()
        #: For each requested value, the other peers that have announced it.
        self.announcers: dict[int, list[int]] = {}

    def push(self, peer: int, value: int, sender: int | None) -> None:
        # No peer can have the value before its origin, which announces only if all nodes must.
        is_lazy = sender is not None or self.d_announce >= self.d
        if is_lazy and self.random.random() * self.d < self.d_announce:
            self.send(peer, "iannounce", about=[value])
        else:
            super().push(peer, value, sender)

    def on_iannounce(self, message: Message) -> None:
        value = message.about[0]
        if value in self.announcers:
            self.announcers[value].append(message.sender)
        else:
            self.announcers[value] = [message.sender]
            self.on_request(value)

    def on_request(self, value: int) -> None:
        if self.has(value) or not self.announcers[value]:
            del self.announcers[value]
        else:
            self.send(self.announcers[value].pop(0), "ineed", about=[value])
            self.after(self.timeout, "request", value)

    def on_ineed(self, message: Message) -> None:
        for value in self.requested_values(message):
            self.send(message.sender, "push", values=[value])
