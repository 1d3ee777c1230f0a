"""Unit tests for a protocol: one node, without a cluster.

For example, with pytest:

    def test_a_value_goes_to_all_but_its_sender():
        driver = Driver(Flood, neighbors=[1, 2])
        assert driver.receive(1, "push", values=[7]) == [Sent(2, "push", values=[7])]
"""

from __future__ import annotations

import dataclasses
import heapq
import itertools
import math
import pickle
from collections.abc import Iterable, Mapping
from typing import Any, Generic, TypeVar, cast

from . import _events
from ._context import Context, ProtocolError
from ._node import Node
from ._random import SplitMix64

__all__ = ["Driver", "Sent"]

_Protocol = TypeVar("_Protocol", bound=Node)

# A node's values are a bit mask.
_VALUE_LIMIT = 1_000_000
_MAX_TIMERS_PER_INSTANT = 10_000


@dataclasses.dataclass
class Sent:
    """A message that the node has sent, with the arguments of `Node.send`."""

    peer: int
    verb: str
    values: list[int] = dataclasses.field(default_factory=list)
    about: list[int] = dataclasses.field(default_factory=list)
    numbers: list[float] = dataclasses.field(default_factory=list)


class Driver(Generic[_Protocol]):
    """Plays the clients, the peers and the clock for one node.

    Each method returns the messages that the node sends meanwhile. A handler's exception, and a
    `ProtocolError` for a wrong call or a field that cannot be stored, reach the test.
    """

    #: The node. A test may read and change its fields.
    node: _Protocol
    #: All messages so far, including those of `on_start`.
    sent: list[Sent]
    #: The peers that are down or behind a cut. A test may change the set.
    disconnected: set[int]

    def __init__(
        self,
        protocol: type[_Protocol],
        *,
        id: int = 0,
        neighbors: Iterable[int] = (),
        node_count: int = 25,
        settings: Mapping[str, bool | float | str] | None = None,
        seed: int = 0,
        value_size: int = 0,
    ) -> None:
        """Starts a node at the time 0. `settings` apply to this node only."""
        self._protocol = _configured(protocol, settings or {})
        self._handlers = _events.handler_names(protocol)
        self._id, self._neighbors, self._node_count = id, list(neighbors), node_count
        for number in [id, *self._neighbors]:
            if not 0 <= number < node_count:
                raise ValueError(f"a cluster of {node_count} has no node {number}: set node_count=")
        self._value_size, self.disconnected = value_size, set()
        self._seeds = SplitMix64(seed)
        self._microseconds = 0
        self._ranks = itertools.count()
        self.sent = []
        self.restart()

    def restart(self) -> list[Sent]:
        """Replaces the node as a crash does: its fields, values and timers are lost."""
        self._held = self._value_limit = 0
        self._timers: list[tuple[int, int, str, bytes]] = []
        self.node = cast(_Protocol, _events.restore(self._protocol, b"", self._context()))
        return self._handle("start")

    def broadcast(self, value: int) -> list[Sent]:
        """Gives the node a client's value."""
        return self._handle("values", self._learn([value], []), None)

    def receive(
        self,
        sender: int,
        verb: str,
        values: Iterable[int] = (),
        about: Iterable[int] = (),
        numbers: Iterable[float] = (),
    ) -> list[Sent]:
        """Delivers a message from another node."""
        # A peer that holds all values sends it, so the checks of `send` apply.
        everything = (_VALUE_LIMIT, 0)
        peer = Context(self._handlers, sender, self._node_count, 0, 0, [], everything, _VALUE_LIMIT)
        peer.send(peer.peer(sender, "receive()"), verb, values, about, numbers)
        message = peer.sends[0]
        new = self._learn(message[2], message[3])
        if verb in self._handlers:
            return self._handle("message", new, *message)
        return self._handle("values", new, sender)

    def advance(self, seconds: float) -> list[Sent]:
        """Moves the clock forward, and fires each timer at its time."""
        if not 0 <= seconds < math.inf:
            raise ValueError(f"advance() takes 0 or more seconds, not {seconds}")
        end = self._microseconds + round(seconds * 1e6)
        sent: list[Sent] = []
        fired = 0
        while self._timers and self._timers[0][0] <= end:
            deadline, _, name, arguments = heapq.heappop(self._timers)
            fired = fired + 1 if deadline == self._microseconds else 1
            if fired > _MAX_TIMERS_PER_INSTANT:
                raise ProtocolError(f"timers without end: give {name!r} a longer delay")
            self._microseconds = deadline
            sent += self._handle("timer", name, pickle.loads(arguments))
        self._microseconds = end
        self.node._context.now = end / 1e6
        return sent

    def _learn(self, values: list[int], about: list[int]) -> list[int]:
        """Gives the node `values`, and returns those that are new."""
        new = []
        for value in values:
            if not 0 <= value < _VALUE_LIMIT:
                raise ValueError(f"a value is a number from 0 to {_VALUE_LIMIT - 1}, not {value}")
            if not self._held >> value & 1:
                self._held |= 1 << value
                new.append(value)
        self._value_limit = max(self._value_limit, 1 + max(values + about, default=-1))
        return new

    def _context(self) -> Context:
        return Context(
            self._handlers,
            self._id,
            self._node_count,
            self._microseconds / 1e6,
            self._seeds.getrandbits(64),
            list(self._neighbors),
            (0, self._held),
            self._value_limit,
            self._value_size,
            self.disconnected,
        )

    def _handle(self, *event: Any) -> list[Sent]:
        node = self.node
        node._context = context = self._context()
        _events.handle(node, event)
        # These raise an error for a mark or links that the map could not draw.
        _events.mark_of(node)
        _events.links_of(node)
        for seconds, name, arguments in context.timers:
            deadline = self._microseconds + round(seconds * 1e6)
            stored = _events.stored(arguments, "a timer's argument")
            heapq.heappush(self._timers, (deadline, next(self._ranks), name, stored))
        # As in a run, the next event gets a copy of the fields.
        node.__dict__ = vars(_events.restore(self._protocol, _events.store(node), context))
        sent = [Sent(*send) for send in context.sends]
        self.sent += sent
        return sent


def _configured(protocol: type[Node], settings: Mapping[str, Any]) -> type[Node]:
    """Returns a subclass with other settings, so that the class stays as it is for other tests."""
    known = _events.settings_of(protocol)
    for name in settings:
        if name not in known:
            raise ValueError(
                f"{protocol.__name__} has no setting {name!r}: it has {', '.join(known) or 'none'}"
            )
    return type(protocol.__name__, (protocol,), dict(settings)) if settings else protocol
