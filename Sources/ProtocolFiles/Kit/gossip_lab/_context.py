"""The surroundings of a node during one event, and the checks on its effects."""

from __future__ import annotations

import functools
import operator
import reprlib
import struct
from collections.abc import Iterable
from typing import Any, NamedTuple

from ._random import GENERATOR

# The wire has only 64-bit integers. This one announces the bits of a float.
_FLOAT_MARK = -(1 << 63)
_LONGEST_DELAY = 1e9
_MAX_EFFECTS = 200_000
# The default of the lists of `Node.send`. Python has only one empty tuple.
_ABSENT = ()


class ProtocolError(Exception):
    """A mistake in a protocol. The text says what would be right."""


class Message(NamedTuple):
    """A message from another node."""

    sender: int
    #: The values that it carries. The node holds them already when the handler runs.
    values: list[int]
    #: The values that it names without carrying them.
    about: list[int]
    numbers: list[Any]


class Context:
    """Gives a node its place in the cluster, and collects what it sends and schedules."""

    random = GENERATOR

    def __init__(
        self,
        handlers: frozenset[str],
        id: int,
        node_count: int,
        now: float,
        seed: int,
        neighbors: list[int],
        held: tuple[int, int],
        value_limit: int,
        value_size: int = 0,
        disconnected: Iterable[int] = (),
    ) -> None:
        """`held` is a number below which the node holds all values, and a mask of the rest."""
        self.handlers = handlers
        self.id = id
        self.node_count = node_count
        self.now = now
        self.neighbors = neighbors
        self.disconnected = frozenset(disconnected)
        self.value_size = value_size
        self.held_below, self.held_mask = held
        self.value_limit = value_limit
        self.sends: list[tuple[int, str, list[int], list[int], list[Any]]] = []
        self.timers: list[tuple[float, str, tuple[Any, ...]]] = []
        self.random.seed(seed)

    def has(self, value: int) -> bool:
        value = _integer(value, "has() takes the number of one value")
        offset = value - self.held_below
        return value >= 0 and (offset < 0 or self.held_mask >> offset & 1 == 1)

    def peer(self, peer: Any, place: str) -> int:
        if type(peer) is int and 0 <= peer < self.node_count:
            return peer
        rule = f"{place}: a peer is a number from 0 to {self.node_count - 1}"
        if peer is None:
            raise ProtocolError(f"{rule}, not None, which is the sender of a client's value")
        number = _integer(peer, rule)
        if not 0 <= number < self.node_count:
            raise ProtocolError(f"{rule}, not {number}")
        return number

    def send(self, peer: Any, verb: Any, values: Any, about: Any, numbers: Any) -> None:
        peer = self.peer(peer, "send()")
        # An empty batch is a message of values, too.
        is_batch = values is not _ABSENT
        values = _values(values, "values") if is_batch else []
        about = [] if about is _ABSENT else _values(about, "about")
        numbers = [] if numbers is _ABSENT else list(map(_number, _listed(numbers, "numbers")))
        if not isinstance(verb, str) or verb not in self.handlers:
            self._check_unhandled(verb, is_batch and not about and not numbers)
        for value in values:
            if not self.has(value):
                raise ProtocolError(
                    f"send(): n{self.id} does not hold value {value}; "
                    "about= names a value without carrying it"
                )
        for value in about:
            if not 0 <= value < self.value_limit:
                raise ProtocolError(
                    f"send(): n{self.id} has not heard of a value {value}; "
                    "numbers= is for other numbers"
                )
        self.sends.append((peer, verb, values, about, numbers))
        if len(self.sends) > _MAX_EFFECTS:
            raise _too_many("messages")

    def _check_unhandled(self, verb: Any, has_only_values: bool) -> None:
        """Allows a verb without a handler if `on_value` gets everything that it carries."""
        if not isinstance(verb, str):
            raise ProtocolError(
                f"send(): the verb is a word such as 'push', not {reprlib.repr(verb)}; "
                "write send(peer, 'push', values=[value])"
            )
        for name in ("message", "receive"):
            if name in self.handlers:
                raise ProtocolError(
                    f"on_{name} does not get the verb {verb!r}: name its handler on_{verb}"
                )
        if not has_only_values or _resembles(verb, self.handlers):
            raise self._unhandled("verb", verb, "message")

    def after(self, seconds: Any, name: Any, arguments: tuple[Any, ...]) -> None:
        if not isinstance(seconds, (int, float)) or not 0 <= seconds <= _LONGEST_DELAY:
            raise ProtocolError(
                f"after(): the delay is 0 or more seconds, not {reprlib.repr(seconds)}"
            )
        if not isinstance(name, str):
            raise ProtocolError(
                "after(): give the timer's name as text, such as after(0.1, 'retry') for on_retry"
            )
        if name not in self.handlers:
            raise self._unhandled("timer", name, "*numbers" if arguments else "")
        self.timers.append((seconds, name, arguments))
        if len(self.timers) > _MAX_EFFECTS:
            raise _too_many("timers")

    def _unhandled(self, kind: str, name: str, parameter: str) -> ProtocolError:
        if name in ("start", "value"):
            return ProtocolError(f"on_{name} has a meaning of its own: rename the {kind} {name!r}")
        for known in self.handlers:
            if name == f"on_{known}" or is_typo(name, known):
                return ProtocolError(f"there is no {kind} {name!r}; did you mean {known!r}?")
        signature = ", ".join(filter(None, ["self", parameter]))
        return ProtocolError(
            f"the {kind} {name!r} has no handler: add 'def on_{name}({signature})'"
        )


def _too_many(effects: str) -> ProtocolError:
    return ProtocolError(
        f"one event causes more than {_MAX_EFFECTS:,} {effects}: does a loop never end?"
    )


def is_typo(word: str, intended: str) -> bool:
    """Returns true if the words differ in case, by one letter, or by the order of two letters."""
    word, intended = word.lower(), intended.lower()
    if len(word) < 3 or len(word) == len(intended) and sorted(word) == sorted(intended):
        return sorted(word) == sorted(intended)
    short, long = sorted((word, intended), key=len)
    return any(long[:place] + long[place + 1 :] == short for place in range(len(long)))


@functools.lru_cache(maxsize=256)
def _resembles(verb: str, handlers: frozenset[str]) -> bool:
    return any(is_typo(verb, name) for name in handlers)


def encode_numbers(numbers: list[Any]) -> list[int]:
    """Returns integers and floats as the integers that a message holds."""
    encoded = []
    for number in numbers:
        if isinstance(number, float):
            encoded += [_FLOAT_MARK, *struct.unpack("q", struct.pack("d", number))]
        else:
            encoded.append(number)
    return encoded


def decode_numbers(encoded: list[int]) -> list[Any]:
    """The inverse of `encode_numbers`."""
    rest = iter(encoded)
    return [
        struct.unpack("d", struct.pack("q", next(rest, 0)))[0] if number == _FLOAT_MARK else number
        for number in rest
    ]


def _integer(value: Any, rule: str) -> int:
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
    listed = _listed(values, name)
    for value in listed:
        if type(value) is not int:
            return [_integer(value, f"send(): {name}= lists values by number") for value in listed]
    return listed


def _number(number: Any) -> Any:
    if isinstance(number, float):
        return float(number)
    number = _integer(number, "send(): numbers= lists integers and floats")
    if not _FLOAT_MARK < number < -_FLOAT_MARK:
        raise ProtocolError("send(): an integer in numbers= must fit into 63 bits and a sign")
    return number
