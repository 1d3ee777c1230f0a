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
import random
import sys
from collections.abc import Callable, Iterable, Mapping
from typing import Any, Generic, TypeVar, cast

from . import _events
from ._context import Context
from ._errors import ProtocolError
from ._message import received
from ._node import Node
from ._random import SplitMix64
from ._storage import Storage

__all__ = ["Driver", "Sent"]

_Protocol = TypeVar("_Protocol", bound=Node)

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
    #: The data under other names, such as `{"colour": "red"}`.
    data: dict[str, Any] = dataclasses.field(default_factory=dict)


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
    #: The numbers that the node has recorded.
    records: dict[str, float]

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
        names = dict.fromkeys(kind.__module__ for kind in protocol.__mro__ if kind is not object)
        self._storage = Storage(sys.modules[name] for name in names if name in sys.modules)
        self._seeds = SplitMix64(seed)
        self._microseconds = 0
        self._ranks = itertools.count()
        self.sent = []
        self.restart()

    def restart(self) -> list[Sent]:
        """Replaces the node as a crash does: its fields, values and timers are lost."""
        self._timers: list[tuple[int, int, str, int]] = []
        context = Context(self._handlers, self._id, self._node_count)
        self._live = _events.LiveNode(self._protocol, context, self._storage)
        self.node, self.records = cast(_Protocol, self._live.node), {}
        # Creating a node takes a seed. Users' tests pin the results of their seeds.
        self._seeds.getrandbits(64)
        return self._handle(self._live.start)

    def stop(self) -> None:
        """Ends the run, which calls `on_stop`."""
        self._handle(self.node.on_stop)

    def broadcast(self, value: int) -> list[Sent]:
        """Gives the node a client's value."""
        return self._handle(self._take, self._learn([value], []), None)

    def receive(
        self,
        sender: int,
        verb: str,
        values: Iterable[int] = (),
        about: Iterable[int] = (),
        numbers: Iterable[Any] = (),
        **data: Any,
    ) -> list[Sent]:
        """Delivers a message from another node."""
        # A peer sends it, so the checks of `send` apply.
        peer = _Peer(self._handlers, sender, self._node_count)
        peer.value_limit = _VALUE_LIMIT
        peer.send(peer.peer(sender, "receive()"), verb, values, about, numbers, data)
        _, _, values, about, numbers, text = peer.sends[0]
        message = received(sender, list(values), list(about), list(numbers), text)
        new = self._learn(message.values, message.about)
        if verb in self._handlers:
            return self._handle(self._live.deliver, "on_" + verb, message, new)
        return self._handle(self._take, new, sender)

    def advance(self, seconds: float) -> list[Sent]:
        """Moves the clock forward, and fires each timer at its time."""
        if not 0 <= seconds < math.inf:
            raise ValueError(f"advance() takes 0 or more seconds, not {seconds}")
        end = self._microseconds + round(seconds * 1e6)
        sent: list[Sent] = []
        fired = 0
        while self._timers and self._timers[0][0] <= end:
            deadline, _, name, key = heapq.heappop(self._timers)
            fired = fired + 1 if deadline == self._microseconds else 1
            if fired > _MAX_TIMERS_PER_INSTANT:
                raise ProtocolError(f"timers without end: give {name!r} a longer delay")
            self._microseconds = deadline
            sent += self._handle(self._live.fire, "on_" + name, key)
        self._microseconds = end
        self.node._context.now = end / 1e6
        return sent

    def _learn(self, values: list[int], about: list[int]) -> list[int]:
        """Gives the node `values`, and returns those that are new."""
        context, new = self._live.context, []
        for value in values:
            if not 0 <= value < _VALUE_LIMIT:
                raise ValueError(f"a value is a number from 0 to {_VALUE_LIMIT - 1}, not {value}")
            if not context.has(value):
                context.held[value >> 6] = context.held.get(value >> 6, 0) | 1 << (value & 63)
                new.append(value)
        context.value_limit = max(context.value_limit, 1 + max(values + about, default=-1))
        return new

    def _take(self, values: list[int], sender: int | None) -> None:
        for value in values:
            self.node.on_value(value, sender)

    def _handle(self, handler: Callable[..., None], *arguments: Any) -> list[Sent]:
        live, context = self._live, self._live.context
        seed, outer_state = hash(self._seeds.getrandbits(64)), random.getstate()
        context.connect((self._neighbors,), self.disconnected, self._value_size)
        context.begin(self._microseconds, seed)
        random.seed(seed)
        try:
            handler(*arguments)
        finally:
            random.setstate(outer_state)
        live.end_event()
        # These raise an error for anything that a run could not draw or store.
        live.appearance()
        live.checkpoint()
        for delay, name, key in context.timers:
            heapq.heappush(self._timers, (self._microseconds + delay, next(self._ranks), name, key))
        records = {**self.records, **context.records}
        self.records = {name: number for name, number in records.items() if not math.isnan(number)}
        sent = []
        for peers, verb, values, about, numbers, text in context.sends:
            for peer in peers:
                message = received(self._id, list(values), list(about), list(numbers), text)
                sent.append(Sent(peer, verb, *message[1:], data=vars(message)))
        self.sent += sent
        return sent


class _Peer(Context):
    """The context of a node that holds all values."""

    def has(self, value: int) -> bool:
        return 0 <= value < _VALUE_LIMIT


def _configured(protocol: type[Node], settings: Mapping[str, Any]) -> type[Node]:
    """Returns a subclass with other settings, so that the class stays as it is for other tests."""
    known = _events.settings_of(protocol)
    for name in settings:
        if name not in known:
            raise ValueError(
                f"{protocol.__name__} has no setting {name!r}: it has {', '.join(known) or 'none'}"
            )
    return type(protocol.__name__, (protocol,), dict(settings)) if settings else protocol
