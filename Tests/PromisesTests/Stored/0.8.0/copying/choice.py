import random
from gossip_lab import Node

random.seed(1)

class Walk(Node):
    """Keeps a function of the module random, and with it a copy of its generator."""

    def on_start(self):
        self.choose = random.choice

    def on_value(self, value, sender):
        self.send(self.choose(self.neighbors), "push", values=[value])
