"""Checks for data that a node has under two names, one of which is about to become a copy."""

from __future__ import annotations

import collections
import gc
import sys
from types import FunctionType, ModuleType
from typing import Any

from ._errors import ProtocolError, warn
from ._fields import fields_of
from ._message import ATOMS
from ._node import Node

_OPAQUE = (Node, type, FunctionType, ModuleType)
_MAX_VISITED = 10_000
# The number of views of one array that are compared with each other.
_MAX_VIEWS = 16
_timer_counts: collections.Counter[str] = collections.Counter()


def check_timer(name: str, originals: list[Any], node: Node) -> None:
    """Warns if a field holds one of the `originals` that were copied for a timer.

    It searches the fields for the first timers with this name, and then less and less often.
    """
    count = _timer_counts[name] = _timer_counts[name] + 1
    if (count <= 32 or count & (count - 1) == 0) and (field := _field_with(originals, node)):
        warn(
            f"the timer {name!r} gets a copy of data in {field}, so neither sees changes to the "
            f"other: read the field in on_{name}, or pass copy.deepcopy() of it if you want a copy"
        )


def check_views(arrays: list[Any], node: Node) -> None:
    """Ends the run if two of the `arrays` in a checkpoint share memory."""
    by_owner: dict[int, list[Any]] = {}
    for array in arrays:
        others = by_owner.setdefault(id(array if array.base is None else array.base), [])
        for other in others[:_MAX_VIEWS]:
            if sys.modules["numpy"].shares_memory(array, other):
                view, whole = (
                    _field_with([each], node) or "a timer's argument"
                    for each in sorted([array, other], key=lambda each: int(each.size))
                )
                raise ProtocolError(
                    f"{view} holds a view of an array in {whole}, but becomes a copy at a "
                    "checkpoint: take the view in each handler, or write .copy() if you want a copy"
                )
        others.append(array)


def _field_with(objects: list[Any], node: Node) -> str | None:
    """Returns the first field that is one of the objects, or contains it: `self.name`."""
    wanted = set(map(id, objects))
    for name, value in fields_of(node).items():
        pending = [value]
        visited: set[int] = set()
        while pending and len(visited) < _MAX_VISITED:
            part = pending.pop()
            if id(part) in wanted:
                return f"self.{name}"
            if not (type(part) in ATOMS or id(part) in visited or isinstance(part, _OPAQUE)):
                visited.add(id(part))
                pending += gc.get_referents(part)
    return None
