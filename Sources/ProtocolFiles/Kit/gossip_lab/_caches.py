"""The functions of a protocol file with `functools.cache`, whose results all nodes share."""

from __future__ import annotations

import collections
import functools
import gc
import itertools
from types import ModuleType
from typing import Any

from ._errors import ProtocolError
from ._storage import members_of

_CACHED_FUNCTION = type(functools.cache(len))
_MUTABLE = (list, dict, set, collections.deque)
# The number of results that are watched, and the length of the largest.
_MAX_WATCHED = 32
_MAX_LENGTH = 2_000


class Caches:
    """Keeps one run from affecting the next, and notices if a node changes a cached result."""

    def __init__(self, modules: list[ModuleType]) -> None:
        members = (
            value.__func__ if isinstance(value, (staticmethod, classmethod)) else value
            for value in members_of(modules)
        )
        self._functions: list[Any] = [value for value in members if type(value) is _CACHED_FUNCTION]
        # A result from loading may have drawn random numbers, and could not be computed again.
        self._initially_empty = [each for each in self._functions if not each.cache_info().currsize]
        # The name of the function, the result and its first text, by the result's `id`.
        self._watched: dict[int, tuple[str, Any, str]] = {}

    def reset(self) -> None:
        """Prepares for another run."""
        for function in self._initially_empty:
            function.cache_clear()
        self._watched.clear()

    def check(self) -> None:
        for name, result, text in self._watched.values():
            if _text(result) != text:
                raise ProtocolError(
                    f"a result of {name}() has changed, but its cache gives the same object to all "
                    "nodes: copy it before you change it"
                )
        for function in self._functions:
            for result in _first_results(function):
                is_new = id(result) not in self._watched and len(self._watched) < _MAX_WATCHED
                if is_new and (first_text := _text(result)):
                    self._watched[id(result)] = (function.__name__, result, first_text)


def _text(result: Any) -> str:
    """Returns a text that changes with a small mutable result; "" for any other result."""
    if type(result).__name__ == "ndarray" and result.size <= _MAX_LENGTH:
        return str(result.tobytes().hex())
    return repr(result) if isinstance(result, _MUTABLE) and len(result) <= _MAX_LENGTH else ""


def _first_results(function: Any) -> list[Any]:
    """Returns some results in a cache, among other objects. Only the collector can list them."""
    parts = [part for part in gc.get_referents(function) if part is not vars(function)]
    table = next((part for part in reversed(parts) if type(part) is dict), {})
    # A bounded cache refers to its results itself, and an unbounded cache through its table.
    direct = [part for part in parts[:_MAX_WATCHED] if part is not table]
    return direct + list(itertools.islice(table.values(), _MAX_WATCHED))
