"""The order of the sets in a node's fields.

A set's order depends on its history, and a checkpoint rebuilds it. The sets of small fields are
rebuilt after every event, too. That order is a part of the results of stored runs.
"""

from __future__ import annotations

import collections
import enum
import sys
from types import FunctionType, MethodType, ModuleType
from typing import Any

from ._fields import fields_of
from ._message import ATOMS
from ._node import Node

# The size of the largest small field. An element counts once, and a container ten times.
_SMALL = 1_000
# The size up to which a field without sets may yet get one.
_TINY = 20
# The `id` of each object that was visited and, for a set, the containers and keys that lead to it.
_Places = dict[int, list[tuple[Any, Any]]]
_OPAQUE = (Node, type, enum.Enum, FunctionType, MethodType, ModuleType)
_reference_count = getattr(sys, "getrefcount", lambda value: 0)


class SetRebuilder:
    """Rebuilds the sets of one node between two of its checkpoints."""

    __slots__ = ("_constants", "_skipped", "_room", "_may_hold_sets")

    def __init__(self, constants: dict[int, int]) -> None:
        """`constants` has the `id` of each object that all nodes share."""
        self._constants = constants
        # The fields that are large, or filled with something other than sets.
        self._skipped: tuple[str, ...] = ()

    def rebuild(self, fields: dict[str, Any]) -> None:
        if len(fields) == len(self._skipped):
            return
        places: _Places = {}
        for name, value in fields.items():
            if type(value) not in ATOMS and name not in self._skipped:
                self._room, self._may_hold_sets = _SMALL, False
                self._visit(fields, name, places)
                if self._room < (0 if self._may_hold_sets else _SMALL - _TINY):
                    self._skipped += (name,)
        # This reference would be counted.
        value = None
        for references in places.values():
            if references:
                _rebuild(references)

    def _visit(self, parent: Any, key: Any, places: _Places) -> None:
        value = parent[key]
        if isinstance(value, (set, frozenset)):
            self._room -= 10 + len(value)
            self._may_hold_sets = True
            if self._room >= 0:
                places.setdefault(id(value), []).append((parent, key))
            return
        parts = None if id(value) in places or id(value) in self._constants else _parts(value)
        if parts is None:
            return
        places[id(value)] = []
        self._room -= 10 + len(parts)
        self._may_hold_sets |= not parts
        for place, part in parts.items() if isinstance(parts, dict) else enumerate(parts):
            if self._room < 0:
                return
            if type(part) not in ATOMS:
                self._visit(parts, place, places)


def _rebuild(references: list[tuple[Any, Any]]) -> None:
    """Rebuilds the set that each of these containers has under its key."""
    parent, key = references[0]
    is_replaceable = _reference_count(parent[key]) == len(references) + 1
    value = parent[key]
    kind, elements = type(value), list(value)
    for parent, _ in references:
        is_replaceable &= not isinstance(parent, tuple)
    # Only a new set forgets where `pop` has stopped, but it must replace all references.
    if is_replaceable and kind in (set, frozenset):
        value = kind(elements)
        for parent, key in references:
            parent[key] = value
    elif isinstance(value, set):
        set.clear(value)
        set.update(value, elements)


def _parts(value: Any) -> Any:
    """Returns the dict or sequence of a value's parts; None if it has none that are data."""
    kind: Any = type(value)
    if isinstance(value, (dict, list, tuple, collections.deque)):
        # A subclass may do anything when it is read, as a cache does.
        is_standard = kind.__module__ in ("builtins", "collections")
        return value if is_standard or isinstance(value, tuple) else None
    if isinstance(value, _OPAQUE):
        return None
    if getattr(kind, "__slots__", None):
        return tuple(fields_of(value).values())
    return getattr(value, "__dict__", None)


def unstable_order(value: Any, depth: int = 0) -> str | None:
    """Returns the reason why a set in `value` has another order in each process, if one has.

    It looks only at the first parts of a large value.
    """
    if isinstance(value, (set, frozenset)):
        return next(filter(None, map(_unstable_hash, list(value)[:64])), None)
    parts = None if depth > 2 or type(value) in ATOMS else _parts(value)
    if not parts:
        return None
    first = zip(range(8), parts.values() if isinstance(parts, dict) else parts)
    return next(filter(None, (unstable_order(part, depth + 1) for _, part in first)), None)


def _unstable_hash(element: Any) -> str | None:
    if element is None:
        is_address = sys.hexversion < 0x030C0000
        return "the hash of None is its address before Python 3.12" if is_address else None
    kind: Any = type(element)
    if kind.__hash__ is object.__hash__:
        return f"the hash of a {kind.__name__} is its address"
    if hasattr(element, "__dataclass_fields__"):
        element = tuple(part for part in fields_of(element).values() if part is None)
    parts = element if isinstance(element, (tuple, frozenset)) else ()
    return next(filter(None, map(_unstable_hash, parts)), None)
