import functools
from gossip_lab import Node

UNSET = object()
COUNTS = [0] * 300

class Habits(Node):
    """Has a sentinel, a cached method and a large global, all of which 0.8.0 treated differently."""

    def on_start(self):
        self.leader, self.count = UNSET, 0

    @functools.cache
    def doubled(self):
        return 2 * self.count

    def on_value(self, value, sender):
        COUNTS[self.id] += 1
        self.count += 1
        for peer in self.neighbors:
            self.send(peer, "push", values=[value], numbers=[self.leader is UNSET, self.doubled()])

    def on_push(self, message):
        pass
