"""The requests and replies between the simulator and its Python process.

A frame has 64-bit words in the machine's byte order, and then bytes. Two words before them give
their sizes in bytes. A list is its length and its elements; a text is its length, and takes that
many of the bytes. `Frame.swift` is the other side.

A request begins with its kind and the slot of its node. A reply without words is JSON.
"""

from __future__ import annotations

import struct
from array import array
from typing import Any, BinaryIO

from ._context import FLOAT_MARK
from ._events import LiveNode

#: The kinds of requests. Events come first. Those from `CONNECT` on get no reply.
START, VALUES, MESSAGE, TIMER, STOP, FIELDS, ECHO, CONNECT, RESTORE, RELEASE = range(10)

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


def effects(
    live: LiveNode, verbs: dict[str, int], printed: list[str], checkpoint: bytes
) -> bytes:
    """Returns the reply to an event: messages, timers and, if there is any, everything else."""
    context = live.context
    words, texts = [len(context.sends)], []
    for peer, verb, values, about, numbers, data in context.sends:
        if about or numbers or data:
            numbers = encode_numbers(numbers)
            words += (peer, verbs.get(verb, -1), len(values), *values, len(about), *about)
            words += (len(numbers), *numbers, len(data))
            texts.append(data.encode())
        else:
            words += (peer, verbs.get(verb, -1), len(values), *values, 0, 0, 0)
    words.append(len(context.timers))
    for microseconds, name, key in context.timers:
        words += (microseconds, verbs[name], key)
    if context.records or live.has_new_appearance or printed or checkpoint:
        words.append(len(context.records))
        for name, number in context.records.items():
            texts.append(name.encode())
            words += (len(texts[-1]), *_WORD.unpack(_FLOAT.pack(number)))
        words.append(live.has_new_appearance)
        if live.has_new_appearance:
            mark, links = live.appearance()
            words += (ord(mark or "\0"), links is not None, len(links or ()), *(links or ()))
        rest = [*map(str.encode, printed), checkpoint]
        words += (len(printed), *map(len, rest))
        texts += rest
    return frame(words, b"".join(texts))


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
