import random
from gossip_lab import Node

random.seed(1)
# networkx draws from this instance.
PEERS = [random._inst.sample(range(25), 4) for _ in range(25)]

class Overlay(Node):
    def on_value(self, value, sender):
        for peer in PEERS[self.id]:
            self.send(peer, "push", values=[value])
