"""Real nodes on a network that the test controls."""

import json
import time

from programs import PATIENCE


class Cluster:
    """Delivers the messages between nodes while the test waits for values."""

    def __init__(self, start, node_count, *options):
        self.nodes = {
            f"n{index}": start(*options, node_count=node_count, node=index)
            for index in range(node_count)}
        # Pairs of sender and receiver.
        self.blocked = set()

    def suggest_topology(self):
        """Tells the nodes that they have not restarted, as Maelstrom does."""
        for name, node in self.nodes.items():
            node.send({"type": "topology", "topology": {name: list(self.nodes)}})

    def cut(self, one, others):
        self.blocked |= {(one, other) for other in others} | {(other, one) for other in others}

    def kill(self, name):
        self.nodes.pop(name).kill()

    def deliver(self):
        """Passes on the lines that have been written. Returns the values of each read."""
        reads = {}
        for name, node in self.nodes.items():
            for _ in range(node.lines.qsize()):
                line = node.lines.get()
                message = json.loads(line)
                if message["body"]["type"] == "read_ok":
                    reads[name] = message["body"]["messages"]
                elif message["dest"] in self.nodes and (name, message["dest"]) not in self.blocked:
                    self.nodes[message["dest"]].write(line)
        return reads

    def wait_for(self, values, names=None):
        """Runs until the named nodes, or else all, hold exactly `values`."""
        deadline = time.monotonic() + PATIENCE
        waiting = set(names or self.nodes)
        asked = set()
        while waiting:
            assert time.monotonic() < deadline, f"{sorted(waiting)} hold other values"
            for name in waiting - asked:
                self.nodes[name].send({"type": "read", "msg_id": 2})
            time.sleep(0.01)

            reads = self.deliver()
            waiting -= {name for name, held in reads.items() if sorted(held) == sorted(values)}
            asked = waiting - set(reads)
