"""Gossip protocols as Python files, for gossip-tui, gossip-lab and maelstrom-broadcast.

A protocol is a subclass of `Node`. `gossip_lab.testing` runs one node in a unit test.
"""

from ._errors import ProtocolError
from ._message import Message
from ._node import Node

__all__ = ["Message", "Node", "ProtocolError"]
