"""The surroundings of a node, and the checks on the effects of its handlers."""

from __future__ import annotations

import functools
import math
import operator
import re
import reprlib
from collections.abc import Iterable, Mapping, Sequence
from numbers import Real
from typing import Any, NamedTuple

from ._errors import ProtocolError, is_typo
from ._message import encode, unboxed
from ._random import GENERATOR

# The wire has only 64-bit integers, and the lowest of them announces a float.
_NUMBER_LIMIT = 1 << 63
#: The name of a recorded number, as a regular expression.
RECORD_NAME = r"[A-Za-z][A-Za-z0-9_-]{0,39}"
_REAL = (float, int, Real)
_LONGEST_DELAY = 1e9
# The variance of the variances of several runs must fit into a float.
_LARGEST_RECORD = 1e60
_MAX_EFFECTS = 200_000
# Up to this many neighbours are kept as one list.
_MAX_LISTED = 64
# The default of the lists of `Node.send`. Python has only one empty tuple.
_ABSENT = ()
# The names of recorded numbers that have been checked.
_record_names: set[str] = set()
_Send = tuple[list[int], str, Any, Any, Any, str]


class Connections(NamedTuple):
    #: The neighbours in parts. Ranges keep those of a complete graph small.
    runs: tuple[Sequence[int], ...] = ()
    neighbor_count: int = 0
    disconnected: frozenset[int] = frozenset()
    value_size: int = 0


class Context:
    """Gives a node its place in the cluster, and collects the effects of one event."""

    random = GENERATOR
    disconnected = property(operator.attrgetter("connections.disconnected"))
    value_size = property(operator.attrgetter("connections.value_size"))

    def __init__(self, handlers: frozenset[str], id: int, node_count: int) -> None:
        self.handlers = handlers
        self.id = id
        self.node_count = node_count
        self.connections = Connections()
        #: The values that the node holds: bit i of word w is value 64 * w + i.
        self.held: dict[int, int] = {}
        #: The node has heard of no value with this number or a higher one.
        self.value_limit = 0
        #: The arguments of pending timers, by keys from 1.
        self.arguments: dict[int, Any] = {}
        self.last_key = 0
        self.begin(0, 0)

    def connect(
        self, runs: tuple[Sequence[int], ...], disconnected: Iterable[int], value_size: int
    ) -> None:
        count = sum(map(len, runs))
        if count <= _MAX_LISTED:
            runs = ([peer for run in runs for peer in run],)
        self.connections = Connections(runs, count, frozenset(disconnected), value_size)

    def begin(self, microseconds: int, seed: int) -> None:
        """Prepares for the next event."""
        self.now = microseconds / 1e6
        #: The receivers, verb, values, named values, numbers and encoded data of each message.
        self.sends: list[_Send] = []
        #: The latest of the `sends` if it has nothing but values, and otherwise None.
        self.latest_push: _Send | None = None
        #: The delay in microseconds, the name, and the key of the arguments of each new timer.
        self.timers: list[tuple[int, str, int]] = []
        self.records: dict[str, float] = {}
        #: This event's own list of the neighbours, which a handler may shuffle or keep.
        self.listed_neighbors: list[int] | None = None
        GENERATOR.state = seed
        GENERATOR.gauss_next = None

    @property
    def neighbors(self) -> list[int]:
        listed = self.listed_neighbors
        if listed is None:
            listed = self.listed_neighbors = []
            for run in self.connections.runs:
                listed += run
        return listed

    def has(self, value: int) -> bool:
        if type(value) is not int:
            value = integer(value, "has() takes the number of one value")
        return self.held.get(value >> 6, 0) >> (value & 63) & 1 == 1

    def peer(self, peer: Any, place: str) -> int:
        if type(peer) is int and 0 <= peer < self.node_count:
            return peer
        rule = f"{place}: a peer is a number from 0 to {self.node_count - 1}"
        if peer is None:
            raise ProtocolError(f"{rule}, not None, which is the sender of a client's value")
        number = integer(peer, rule)
        if not 0 <= number < self.node_count:
            raise ProtocolError(f"{rule}, not {number}")
        return number

    def send(
        self, peer: Any, verb: Any, values: Any, about: Any, numbers: Any, data: dict[str, Any]
    ) -> None:
        if type(peer) is not int or not 0 <= peer < self.node_count:
            peer = self.peer(peer, "send()")
        # Most handlers send the same values to several peers, and those are checked only once.
        push = self.latest_push
        if push and verb is push[1] and about is numbers is _ABSENT and not data:
            if type(values) is list and values == push[2]:
                push[0].append(peer)
                if len(push[0]) > _MAX_EFFECTS:
                    raise _too_many("messages")
                return
        # An empty batch is a message of values, too.
        is_batch = values is not _ABSENT
        if is_batch:
            values = values[:] if type(values) is list else _listed(values, "values")
            for value in values:
                if type(value) is not int or not self.held.get(value >> 6, 0) >> (value & 63) & 1:
                    values = self._held_values(values)
                    break
        if about is not _ABSENT:
            about = _values(about, "about")
        if numbers is not _ABSENT:
            numbers = _numbers(numbers, data)
        if type(verb) is not str or verb not in self.handlers:
            if not isinstance(verb, str):
                raise ProtocolError(
                    f"send(): the verb is a word such as 'push', not {reprlib.repr(verb)}; "
                    "write send(peer, 'push', values=[value])"
                )
            if type(verb) is not str:
                verb = _plain_text(verb)
            has_only_values = is_batch and not (about or numbers or data)
            may_hide_value = not is_batch and bool(numbers or data) and any(self.held.values())
            _check_verb(verb, self.handlers, has_only_values, may_hide_value)
        for value in about:
            if not 0 <= value < self.value_limit:
                raise ProtocolError(
                    f"send(): n{self.id} has not heard of a value {value}; "
                    "numbers= is for other numbers"
                )
        if "sender" in data and data.pop("sender") != self.id:
            raise ProtocolError("send(): every message has a sender already: write origin=")
        send = ([peer], verb, values, about, numbers, encode(data) if data else "")
        self.sends.append(send)
        self.latest_push = None if about or numbers or data else send
        if len(self.sends) > _MAX_EFFECTS:
            raise _too_many("messages")

    def _held_values(self, values: Any) -> list[int]:
        listed = _values(values, "values")
        for value in listed:
            if not self.has(value):
                raise ProtocolError(
                    f"send(): n{self.id} does not hold value {value}; about= names a value without "
                    "carrying it, and other data takes any other name"
                )
        return listed

    def after(self, seconds: Any, name: Any, arguments: tuple[Any, ...]) -> None:
        delay = float(seconds) if isinstance(seconds, _REAL) else math.nan
        if not 0.0 <= delay <= _LONGEST_DELAY:
            raise ProtocolError(
                f"after(): the delay is 0 or more seconds, not {reprlib.repr(seconds)}"
            )
        if type(name) is not str:
            name = _timer_name(name)
        if name not in self.handlers:
            raise _unhandled("timer", name, "*numbers" if arguments else "", self.handlers)
        key = 0
        if arguments:
            key = self.last_key = self.last_key + 1
            self.arguments[key] = arguments
        self.timers.append((round(delay * 1e6), name, key))
        if len(self.timers) > _MAX_EFFECTS:
            raise _too_many("timers")

    def record(self, name: Any, number: Any) -> None:
        is_known = type(name) is str and name in _record_names
        if is_known and type(number) is float and abs(number) < _LARGEST_RECORD:
            self.records[name] = number
            return
        if not isinstance(name, str) or not (is_known or re.fullmatch(RECORD_NAME, name)):
            raise ProtocolError(
                "record(name, number): the name is a word of up to 40 letters, digits, '_' and "
                f"'-', such as 'estimate', not {reprlib.repr(name)}"
            )
        name = _plain_text(name)
        _record_names.add(name)
        number = unboxed(number)
        if number is None:
            self.records[name] = math.nan
        elif isinstance(number, _REAL) and abs(float(number)) < _LARGEST_RECORD:
            self.records[name] = float(number)
        else:
            raise ProtocolError(
                f"record({name!r}, number) takes a finite number below {_LARGEST_RECORD}, or None "
                f"for no number, not {reprlib.repr(number)}; self.mark counts the nodes by state"
            )


def _plain_text(text: str) -> str:
    """Returns the text of a subclass of str, such as an enum, which no frame can hold."""
    return str.__str__(text)


def _timer_name(name: Any) -> str:
    if not isinstance(name, str):
        raise ProtocolError(
            "after(): give the timer's name as text, such as after(0.1, 'retry') for on_retry"
        )
    return _plain_text(name)


@functools.lru_cache(maxsize=256)
def _check_verb(
    verb: str, handlers: frozenset[str], has_only_values: bool, may_hide_value: bool
) -> None:
    """Allows a verb without a handler if `on_value` gets everything that it carries."""
    if verb in handlers:
        return
    for name in ("message", "receive"):
        if name in handlers:
            raise ProtocolError(
                f"on_{name} does not get the verb {verb!r}: name its handler on_{verb}"
            )
    has_typo = any(is_typo(verb, name) for name in handlers - {"stop"})
    if may_hide_value and not has_typo:
        raise ProtocolError(
            f"only values= carries a value, as in send(peer, {verb!r}, values=[value]); "
            f"for other data, {_unhandled('verb', verb, 'message', handlers)}"
        )
    if not has_only_values or has_typo:
        raise _unhandled("verb", verb, "message", handlers)


def _unhandled(kind: str, name: str, parameter: str, handlers: frozenset[str]) -> ProtocolError:
    if name in ("start", "value"):
        return ProtocolError(f"on_{name} has a meaning of its own: rename the {kind} {name!r}")
    for known in handlers:
        if name == f"on_{known}" or is_typo(name, known):
            return ProtocolError(f"there is no {kind} {name!r}; did you mean {known!r}?")
    signature = ", ".join(filter(None, ["self", parameter]))
    return ProtocolError(f"the {kind} {name!r} has no handler: add 'def on_{name}({signature})'")


def _too_many(effects: str) -> ProtocolError:
    return ProtocolError(
        f"one event causes more than {_MAX_EFFECTS:,} {effects}: does a loop never end?"
    )


def integer(value: Any, rule: str) -> int:
    try:
        return int(operator.index(value))
    except TypeError:
        raise ProtocolError(f"{rule}, not {reprlib.repr(value)}") from None


def _listed(elements: Any, name: str) -> list[Any]:
    if type(elements) in (list, tuple):
        return list(elements)
    if isinstance(elements, (str, bytes)) or not isinstance(elements, Iterable):
        shown = reprlib.repr(elements)
        example = f": write {name}=[{shown}]" if isinstance(elements, (int, float)) else ""
        raise ProtocolError(f"send(): {name}= takes a list of numbers, not {shown}{example}")
    return sorted(elements) if isinstance(elements, (set, frozenset)) else list(elements)


def _values(values: Any, name: str) -> list[int]:
    listed = values[:] if type(values) is list else _listed(values, name)
    for value in listed:
        if type(value) is not int:
            rule = f"send(): give other data a name, as in ttl=3; {name}= lists values by number"
            return [integer(value, rule) for value in listed]
    return listed


def _numbers(numbers: Any, data: dict[str, Any]) -> list[Any]:
    """Returns a list of 64-bit integers and floats. Any other collection moves into `data`."""
    if type(numbers) is not list and isinstance(numbers, Mapping):
        data["numbers"] = numbers
        return []
    listed, converted = _listed(numbers, "numbers"), list[Any]()
    for number in listed:
        if type(number) is not int:
            number = unboxed(number)
        if isinstance(number, float):
            converted.append(float(number))
        elif isinstance(number, int) and abs(number) < _NUMBER_LIMIT:
            converted.append(int(number))
        else:
            data["numbers"] = listed
            return []
    return converted
