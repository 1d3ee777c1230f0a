"""The requests and replies between the simulator and its Python process.

A frame has 64-bit words in the machine's byte order, and then bytes. Two words before them give
their sizes in bytes. A list is its length and its elements; a text is its length, and takes that
many of the bytes. `Frame.swift` is the other side.

A request begins with its kind and the slot of its node. Events and connections travel in batches,
each as its number of bytes and the list of its words. A reply without words is JSON.
"""

from __future__ import annotations

import struct
from array import array
from collections.abc import Sequence
from typing import Any, BinaryIO

from ._context import FLOAT_MARK
from ._events import LiveNode

#: The kinds of requests. The last two get no reply.
START, VALUES, MESSAGE, TIMER, STOP, CONNECT, BATCH, FIELDS, ECHO, RESTORE, RELEASE = range(11)

_SIZES = struct.Struct("qq")
_WORD, _FLOAT = struct.Struct("q"), struct.Struct("d")


def read(stream: BinaryIO) -> tuple[list[int], bytes] | None:
    """Returns the words and bytes of the next frame; None at the end of the stream."""
    sizes = stream.read(16)
    if len(sizes) < 16:
        return None
    word_bytes, byte_count = _SIZES.unpack(sizes)
    words = array("q", stream.read(word_bytes)).tolist()
    return words, stream.read(byte_count) if byte_count else b""


def frame(words: list[int], tail: bytes) -> bytes:
    count = len(words)
    return struct.pack(f"{count + 2}q", 8 * count, len(tail), *words) + tail


class Reply:
    """The effects of the events in a batch."""

    def __init__(self, verbs: list[str]) -> None:
        self.verbs = {verb: index for index, verb in enumerate(verbs)}
        self.words: list[int] = []
        self.texts: list[bytes] = []

    def take(self) -> bytes:
        reply = frame(self.words, b"".join(self.texts))
        self.words, self.texts = [], []
        return reply

    def add(self, live: LiveNode, printed: Sequence[str], checkpoint: bytes) -> None:
        """Adds the messages and timers of an event and, if there is any, everything else."""
        context, words, verbs = live.context, self.words, self.verbs
        # This may raise an error, so it comes before anything is added.
        appearance = live.appearance() if live.has_new_appearance else None
        words.append(len(context.sends))
        for peers, verb, values, about, numbers, data in context.sends:
            words.append(len(peers))
            words += peers
            words += (verbs.get(verb, -1), len(values))
            words += values
            if about or numbers or data:
                numbers = encode_numbers(numbers)
                words += (len(about), *about, len(numbers), *numbers, len(data))
                self.texts.append(data.encode())
            else:
                words += (0, 0, 0)
        words.append(len(context.timers))
        for microseconds, name, key in context.timers:
            words += (microseconds, verbs[name], key)
        if not (context.records or appearance or printed or checkpoint):
            words.append(False)
            return
        words += (True, len(context.records))
        for name, number in context.records.items():
            self.texts.append(name.encode())
            words += (len(name), *_WORD.unpack(_FLOAT.pack(number)))
        words.append(appearance is not None)
        if appearance:
            mark, links = appearance
            words += (ord(mark or "\0"), links is not None, len(links or ()), *(links or ()))
        rest = [*map(str.encode, printed), checkpoint]
        words += (len(printed), *map(len, rest))
        self.texts += rest


def encode_numbers(numbers: list[Any]) -> list[int]:
    """Returns integers and floats as the integers that a message holds."""
    encoded = []
    for number in numbers:
        if type(number) is float:
            encoded += [FLOAT_MARK, *_WORD.unpack(_FLOAT.pack(number))]
        else:
            encoded.append(number)
    return encoded


def decode_numbers(encoded: list[int]) -> list[Any]:
    """The inverse of `encode_numbers`."""
    if FLOAT_MARK not in encoded:
        return encoded
    rest = iter(encoded)
    return [
        _FLOAT.unpack(_WORD.pack(next(rest, 0)))[0] if number == FLOAT_MARK else number
        for number in rest
    ]
