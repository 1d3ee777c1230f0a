"""The base class of protocols."""

from __future__ import annotations

import contextlib
import operator
import random
from collections.abc import Collection, Iterable
from typing import TYPE_CHECKING, Any, TypeVar

from ._context import Context, integer
from ._errors import ProtocolError

_Peer = TypeVar("_Peer")
# The default of an argument that is given by its name.
_NAMED: Any = object()

#: The attributes that the cluster gives to a node, each with advice for code that assigns to it.
GIVEN = {
    "id": "give your field another name",
    "node_count": "give your field another name",
    "neighbors": "keep the peers that the node chooses in self.links",
    "disconnected": "give your field another name",
    "value_size": "the option --value-size sets it",
    "now": "give your field another name",
    "random": "it is seeded already",
}


def _given(name: str) -> property:
    def refuse(node: Node, value: Any) -> None:
        raise ProtocolError(f"self.{name} cannot be changed: {GIVEN[name]}")

    return property(operator.attrgetter("_context." + name), refuse)


class Node:
    """One node of a protocol.

    Define `on_value`, a method `on_VERB(self, message)` for each kind of message, and a method
    `on_NAME(self, *arguments)` for each timer. Keep all state in fields of `self`. The class's
    numbers, flags and texts are its settings, which `--set name=value` changes.
    """

    __slots__ = ("_context", "__dict__")
    _context: Context

    #: The node's number, from 0.
    id: int
    node_count: int
    #: The nodes to which the topology links this one. A command can change them during a run.
    neighbors: list[int]
    #: The neighbours and links, present or previous, that are down or behind a cut.
    disconnected: frozenset[int]
    #: The bytes of each value.
    value_size: int
    #: The time in seconds.
    now: float
    #: Random numbers that repeat with the seed of the run, as do those of the module `random`.
    random: random.Random
    if not TYPE_CHECKING:
        id, node_count, neighbors, disconnected, value_size, now, random = map(_given, GIVEN)

    #: The peers that the node has chosen, as a list, set or dict. The map draws them in place of
    #: the topology.
    links: Any = None
    #: A character that the map draws beside the node.
    mark: str | None = None

    #: The verbs whose messages the network neither loses nor duplicates, as over TCP.
    reliable_verbs: Collection[str] = ()
    #: The verbs whose values count as a repair and not as a push, such as replies to requests.
    repair_verbs: Collection[str] = ()

    def on_start(self) -> None:
        """Runs once at the start, and on a fresh node after each crash."""

    def on_value(self, value: int, sender: int | None) -> None:
        """Runs for the first copy of each value. `sender` is None if a client gave it."""

    def on_stop(self) -> None:
        """Runs at the end of the run, unless the node is down."""

    def send(
        self,
        peer: int = _NAMED,
        verb: str = _NAMED,
        /,
        values: Iterable[int] = (),
        about: Iterable[int] = (),
        numbers: Iterable[Any] = (),
        **data: Any,
    ) -> None:
        """Sends a message to any node, whose `on_VERB` gets it.

        The message carries `values`, and only names those in `about`. Any other name carries plain
        data, and the receiver gets a copy as an attribute of the message. A message that has
        nothing but values needs no handler.
        """
        if verb is _NAMED:
            peer, verb = data.pop("peer", None) if peer is _NAMED else peer, data.pop("verb", None)
        self._context.send(peer, verb, values, about, numbers, data)

    def after(self, seconds: float, name: str, *arguments: Any) -> None:
        """Calls `on_NAME(*arguments)` once, after a delay.

        Lists, sets and dicts among the arguments are copied when the present handler returns.
        """
        self._context.after(seconds, name, arguments)

    def record(self, name: str, number: float | None) -> None:
        """Sets a named number of this node, or removes it with None.

        Its count, mean, variance, minimum and maximum over the nodes are metrics of the run.
        """
        self._context.record(name, number)

    def has(self, value: int) -> bool:
        """Returns true if the node holds `value`."""
        return self._context.has(value)

    def pick(self, peers: Iterable[_Peer], count: int) -> list[_Peer]:
        """Returns `count` of the peers at random, or all if there are fewer, in random order."""
        count = integer(count, "pick(peers, count): the count is a whole number")
        pool: list[Any] = list(peers)
        # Sorting makes the result independent of the order of a set.
        with contextlib.suppress(TypeError, ValueError):
            pool = sorted(pool)
        count = max(0, min(count, len(pool)))
        # Unlike `sample`, this draws the same peers in every version of Python.
        draw = self._context.random.getrandbits
        for place in range(count):
            other = place + (draw(64) * (len(pool) - place) >> 64)
            pool[place], pool[other] = pool[other], pool[place]
        return pool[:count]
