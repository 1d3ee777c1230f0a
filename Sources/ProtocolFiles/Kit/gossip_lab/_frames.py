"""The requests and replies between the simulator and its Python process.

A frame is its size in four bytes, and one tuple in version 2 of the format of `marshal`, which
Python reads and writes faster than any other: a whole batch takes one call. Frames never leave the
two pipes. `Frame.swift` is the other side.

A request is its kind, and then the arguments of the method that handles it. A reply is a text,
which is JSON or empty, and a list with the `Effects` of each event.
"""

from __future__ import annotations

import marshal
from typing import Any, BinaryIO

#: The kinds of requests. The last three get no reply.
LOAD, BATCH, FIELDS, ECHO, RESTORE, REPEAT, RELEASE = range(7)
#: The kinds of events.
START, VALUES, MESSAGE, TIMER, STOP = range(5)

#: The kind, the time in microseconds, the seed, `Context.value_limit`, the changed items of
#: `Context.held`, the connections if they have changed, and the details of the kind.
Event = tuple[int, int, int, int, Any, Any, Any]
#: The sends, timers and records of a `Context`; then None, or the node's new appearance, the
#: printed lines and a checkpoint.
Effects = tuple[Any, Any, Any, Any]


def read(stream: BinaryIO) -> Any:
    """Returns the next request; None at the end of the stream."""
    size = int.from_bytes(stream.read(4), "little")
    return marshal.loads(stream.read(size)) if size else None


def reply(text: str, effects: list[Effects]) -> bytes:
    content = marshal.dumps((text, effects), 2)
    return len(content).to_bytes(4, "little") + content
