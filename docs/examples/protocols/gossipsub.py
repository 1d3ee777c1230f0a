"""gossip-lab run --preset ethereum --protocol gossipsub.py

The rules of `--dissemination gossipsub`, as a base class for your own variants. The defaults are
Ethereum's, as in `--preset ethereum`. Change them with `--set d=6`.

Vyzovitis et al., "GossipSub: Attack-Resilient Message Propagation in the Filecoin and ETH2.0
Networks", 2020. Where the specification leaves a choice, it follows go-libp2p-pubsub 0.13.1.
"""

from __future__ import annotations

from gossip_lab import Message, Node, ProtocolError

#: The heartbeats for which an IDONTWANT holds.
REFUSAL_LIFETIME = 3


class GossipSub(Node):
    """GossipSub 1.2 with one topic and without scoring."""

    #: The desired number of peers in the mesh, and the bounds at which a heartbeat restores it.
    #: A bound of 0 follows D: 3/4 of it, and 3/2 of it but at least 12.
    d = 8
    d_low = 0
    d_high = 0
    #: The mesh peers that the node has dialled itself.
    d_out = 2
    #: The peers outside the mesh that get an IHAVE: this number or this share, whichever is more.
    d_lazy = 6
    gossip_factor = 0.25
    heartbeat_interval = 0.7
    #: The heartbeats for which the node serves a value, and in which it announces the value.
    mcache_len = 6
    mcache_gossip = 3
    prune_backoff = 60.0
    #: Send IDONTWANT for values of at least this many bytes.
    idontwant = True
    idontwant_threshold = 1024
    #: The seconds for which the node checks a value before it forwards it.
    validation = 0.001
    #: A value's origin also sends it beyond its mesh, up to this many bytes in all; 0 for no limit.
    flood_publish = False
    flood_publish_limit = 0

    # Both ends of a link must agree on whether it is in the mesh.
    reliable_verbs = ["graft", "prune"]
    repair_verbs = ["reply"]

    #: The mesh, which the map draws.
    links: set[int]

    def on_start(self) -> None:
        self.d_low = self.d_low or (3 * self.d + 3) // 4
        self.d_high = self.d_high or (self.d and max(12, (3 * self.d + 1) // 2))
        if not self.d_low <= self.d <= self.d_high or self.mcache_gossip > self.mcache_len:
            raise ProtocolError("GossipSub needs d_low <= d <= d_high, mcache_gossip <= mcache_len")
        self.links = set()
        #: The pruned peers, with the time until which they may not be grafted.
        self.backoffs: dict[int, float] = {}
        #: The mesh peers whose connections have closed.
        self.lost: set[int] = set()
        #: The neighbours and the closed connections for which the mesh was last updated.
        self.connections: tuple[list[int], list[int]] = ([], [])
        self.heartbeats = 0
        #: The message cache: each forwarded value, with its heartbeat.
        self.mcache: dict[int, int] = {}
        #: The value and the peer of each IDONTWANT, with its heartbeat.
        self.refusals: dict[tuple[int, int], int] = {}
        self.after(self.random.random() * self.heartbeat_interval, "heartbeat")

    # Values

    def on_value(self, value: int, sender: int | None) -> None:
        if sender is None:
            self.forward(value, None)
            return
        if self.idontwant and self.value_size >= self.idontwant_threshold:
            for peer in sorted(self.links):
                self.send(peer, "idontwant", about=[value])
        self.after(self.validation, "validated", value, sender)

    def on_validated(self, value: int, sender: int) -> None:
        self.forward(value, sender)

    def forward(self, value: int, sender: int | None) -> None:
        """Passes on a valid value. `sender` is None at its origin."""
        self.mcache[value] = self.heartbeats
        if self.is_mesh_outdated():
            self.maintain_mesh()
        for peer in self.receivers(value, sender):
            self.push(peer, value, sender)

    def receivers(self, value: int, sender: int | None) -> list[int]:
        """Returns the peers that get a value, in the order of sending, which is random."""
        mesh = [peer for peer in self.links if peer != sender and self.may_want(peer, value)]
        peers = self.pick(mesh, len(mesh))
        if sender is None and self.flood_publish:
            limit = self.flood_publish_limit
            count = limit // max(1, self.value_size) if limit else self.node_count
            peers += self.pick(self.outsiders(), count - len(peers))
        return peers

    def push(self, peer: int, value: int, sender: int | None) -> None:
        self.send(peer, "push", values=[value])

    def may_want(self, peer: int, value: int) -> bool:
        return (value, peer) not in self.refusals

    def on_idontwant(self, message: Message) -> None:
        for value in message.about:
            # For a value that the node has forwarded, it comes too late.
            if value not in self.mcache:
                self.refusals[value, message.sender] = self.heartbeats

    # Gossip

    def on_heartbeat(self) -> None:
        self.maintain_mesh()
        if self.gossiped_values():
            peers = self.outsiders()
            self.gossip(self.pick(peers, max(self.d_lazy, int(self.gossip_factor * len(peers)))))
        self.heartbeats += 1
        start = self.heartbeats - self.mcache_len
        self.mcache = {value: beat for value, beat in self.mcache.items() if beat > start}
        start = self.heartbeats - REFUSAL_LIFETIME
        self.refusals = {key: beat for key, beat in self.refusals.items() if beat > start}
        self.after(self.heartbeat_interval, "heartbeat")

    def gossiped_values(self) -> list[int]:
        start = self.heartbeats - self.mcache_gossip
        return [value for value, beat in self.mcache.items() if beat > start]

    def gossip(self, peers: list[int]) -> None:
        if values := self.gossiped_values():
            for peer in peers:
                self.send(peer, "ihave", about=values)

    def on_ihave(self, message: Message) -> None:
        if wanted := [value for value in message.about if not self.has(value)]:
            self.send(message.sender, "iwant", about=wanted)

    def on_iwant(self, message: Message) -> None:
        if found := self.requested_values(message):
            self.send(message.sender, "reply", values=found)

    def requested_values(self, request: Message) -> list[int]:
        """Returns the values in `request` that the node serves."""
        return [v for v in request.about if v in self.mcache and self.may_want(request.sender, v)]

    # The mesh

    def maintain_mesh(self) -> None:
        """Grafts and prunes peers until the mesh is within its bounds."""
        if self.is_mesh_outdated():
            self.update_connections()
        self.backoffs = {peer: end for peer, end in self.backoffs.items() if end > self.now}
        if len(self.links) < self.d_low:
            self.graft(self.pick(self.candidates(), self.d - len(self.links)))
        quota = min(self.d_out, self.d // 2, max(0, self.d_low - 1))
        if len(self.links) >= self.d_high:
            peers = self.pick(self.links, len(self.links))
            kept = [peer for peer in peers if self.is_outbound(peer)][:quota]
            for peer in [peer for peer in peers if peer not in kept][self.d - len(kept) :]:
                self.prune(peer, self.prune_backoff)
        shortage = quota - sum(map(self.is_outbound, self.links))
        if shortage > 0 and len(self.links) >= self.d_low:
            self.graft(self.pick(filter(self.is_outbound, self.candidates()), shortage))

    def is_mesh_outdated(self) -> bool:
        return self.connections != (self.neighbors, sorted(self.disconnected))

    def update_connections(self) -> None:
        """Drops the peers whose connections have closed, and grafts them again once they are back.

        libp2p forgets such a peer, so the two sides of a partition would keep separate meshes.
        """
        if self.connections[0] not in ([], self.neighbors):
            self.lost.intersection_update(self.neighbors)
            for peer in sorted(self.links.difference(self.neighbors)):
                self.prune(peer, 0)
        self.connections = (self.neighbors, sorted(self.disconnected))
        returned = sorted(self.lost - self.disconnected)
        self.lost = (self.lost | self.links) & self.disconnected
        self.links -= self.lost
        self.refusals = {key: beat for key, beat in self.refusals.items() if key[1] not in returned}
        self.graft(returned)
        # They have missed the pushes, and in the mesh they get no more gossip.
        self.gossip(returned)

    def outsiders(self) -> set[int]:
        """Returns the connected neighbours outside the mesh."""
        return set(self.neighbors) - self.links - self.disconnected - {self.id}

    def candidates(self) -> set[int]:
        """Returns the peers that may be grafted."""
        return self.outsiders() - self.backoffs.keys()

    def is_outbound(self, peer: int) -> bool:
        """Returns true if this node dialled `peer`. Both ends compute the same direction."""
        return (self.id < peer) == ((self.id + peer) % 2 == 0)

    def graft(self, peers: list[int]) -> None:
        for peer in peers:
            self.links.add(peer)
            self.send(peer, "graft")

    def prune(self, peer: int, backoff: float) -> None:
        self.back_off(peer, backoff)
        self.send(peer, "prune", numbers=[round(backoff * 1000)])

    def back_off(self, peer: int, seconds: float) -> None:
        """Keeps `peer` out of the mesh for a time."""
        self.links.discard(peer)
        self.backoffs[peer] = max(self.backoffs.get(peer, 0), self.now + seconds)

    def on_graft(self, message: Message) -> None:
        peer = message.sender
        if peer in self.links:
            return
        self.lost.discard(peer)
        is_full = len(self.links) >= self.d_high and not self.is_outbound(peer)
        if is_full or self.backoffs.get(peer, 0) > self.now:
            self.prune(peer, self.prune_backoff)
        else:
            self.links.add(peer)

    def on_prune(self, message: Message) -> None:
        self.back_off(message.sender, message.numbers[0] / 1000)
