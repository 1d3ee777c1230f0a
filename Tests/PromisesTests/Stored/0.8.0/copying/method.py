from gossip_lab import Node

class Later(Node):
    """Passes a method to a timer, and with it a copy of the node."""

    def on_start(self):
        self.count = 0

    def on_value(self, value, sender):
        self.count += 1
        self.after(0.5, "forward", self.receivers, value)

    def receivers(self):
        return self.neighbors[: 1 + self.count % 3]

    def on_forward(self, receivers, value):
        for peer in receivers():
            self.send(peer, "push", values=[value])
