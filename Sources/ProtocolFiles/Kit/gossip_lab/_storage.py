"""Checkpoints: pickles in which the node and the file's constants keep their identity.

The node and the constants are pickled by reference, so that a field can refer to them, and `is`
keeps working. Every other object is a copy after a checkpoint: its `id()` changes, and a view of a
numpy array no longer shares the array's memory (see `_aliases.check_views`).
"""

from __future__ import annotations

import ast
import functools
import importlib
import io
import itertools
import marshal
import pickle
import sys
from collections.abc import Iterable, Iterator
from types import CellType, CodeType, FunctionType, MethodType, ModuleType
from typing import Any

from ._errors import ProtocolError
from ._node import Node

_IMMUTABLE = (object, str, bytes, float, tuple, FunctionType, ModuleType)
_FILE_MODULES = ("_io", "_csv")
# A linked list, such as a chain of blocks, takes several levels for each link.
_RECURSION_LIMIT = 10_000


def classes_of(module: ModuleType) -> Iterator[type[Any]]:
    """Yields the classes that `module` defines."""
    for value in list(vars(module).values()):
        if isinstance(value, type) and value.__module__ == module.__name__:
            yield value


def members_of(modules: list[ModuleType]) -> Iterator[Any]:
    """Yields the globals and class attributes."""
    spaces: list[Any] = [space for module in modules for space in (module, *classes_of(module))]
    for space in spaces:
        yield from (value for name, value in vars(space).items() if not name.startswith("__"))


class Storage:
    """Converts a node's state to bytes and back."""

    def __init__(self, modules: Iterable[ModuleType]) -> None:
        # The objects that are stored as their index. The index -1 stands for the node.
        self.constants = list(_constants(list(modules)))
        self.indices = {id(constant): index for index, constant in enumerate(self.constants)}
        #: The arrays that the latest `dump` has stored.
        self.arrays: list[Any] = []

    def dump(self, state: Any, node: Node) -> bytes:
        stream, limit = io.BytesIO(), sys.getrecursionlimit()
        self.indices[id(node)] = -1
        sys.setrecursionlimit(max(limit, _RECURSION_LIMIT))
        try:
            pickler = _Pickler(stream, self.indices)
            pickler.dump(state)
            self.arrays = pickler.arrays
        finally:
            sys.setrecursionlimit(limit)
            del self.indices[id(node)]
        return stream.getvalue()

    def load(self, stored: bytes, node: Node) -> Any:
        return _Unpickler(stored, [*self.constants, node]).load()

    def check(self, value: Any, name: str, node: Node) -> None:
        """Raises an error that calls `value` by `name`, unless it survives a checkpoint.

        A generator, a view of a dict, and a file that a handler has opened cannot be pickled. Under
        Python 3.14, neither can the iterators of `itertools`, except `count`.
        """
        try:
            self.load(self.dump(value, node), node)
        except Exception as error:
            raise ProtocolError(
                f"{name} cannot be stored, which rewinding needs ({error}): {_advice(error)}"
            ) from None


def _advice(error: Exception) -> str:
    if isinstance(error, RecursionError):
        return "link long chains of objects through the keys of a dict"
    if "itertools." in str(error):
        return "Python 3.14 dropped that ability of itertools, so keep a list and an index"
    return (
        "keep a list in place of a generator or a view, and define classes and open files at the "
        "top of the file"
    )


def _constants(modules: list[ModuleType]) -> Iterator[Any]:
    """Yields the globals and class attributes that code may compare with `is`."""
    names = {module.__name__ for module in modules}
    for value in members_of(modules):
        parts = [*value, *value.values()] if type(value) is dict else value
        for part in [value, *parts[:256]] if type(parts) in (list, tuple) else [value]:
            kind = type(part)
            if kind in _IMMUTABLE or kind.__module__ in (*names, *_FILE_MODULES):
                yield part


class _Pickler(pickle.Pickler):
    def __init__(self, stream: io.BytesIO, indices: dict[int, int]) -> None:
        super().__init__(stream, 4)
        self.indices = indices
        self.arrays: list[Any] = []

    def reducer_override(self, value: Any) -> Any:
        """Stores lambdas, inner functions and private methods, which pickle cannot find by name."""
        kind = type(value)
        if kind is FunctionType and "<" in value.__qualname__:
            parts = _marshalled(value.__code__), value.__globals__["__name__"], value.__closure__
            names = "__defaults__", "__kwdefaults__", "__qualname__"
            return _function, parts, (vars(value), {name: getattr(value, name) for name in names})
        if kind is CellType:
            return _cell, (), (None, {"cell_contents": value.cell_contents})
        if kind is MethodType and id(value.__func__) in self.indices:
            return _method, (value.__func__, value.__self__)
        if kind is itertools.count and sys.hexversion >= 0x030E0000:
            # Python 3.14 shows the state of a counter only in its text.
            return kind, ast.literal_eval(repr(value)[len("count(") : -1] + ",")
        if kind.__name__ == "ndarray":
            self.arrays.append(value)
        return NotImplemented

    def persistent_id(self, value: Any) -> int | None:
        return self.indices.get(id(value))


class _Unpickler(pickle.Unpickler):
    def __init__(self, stored: bytes, constants: list[Any]) -> None:
        super().__init__(io.BytesIO(stored))
        self.constants = constants

    def persistent_load(self, index: int) -> Any:
        return self.constants[index]


@functools.cache
def _marshalled(code: CodeType) -> bytes:
    # Later versions of the format depend on reference counts.
    return marshal.dumps(code, 2 if sys.hexversion < 0x030E0000 else marshal.version)


def _function(code: bytes, module: str, cells: tuple[CellType, ...] | None) -> FunctionType:
    return FunctionType(marshal.loads(code), vars(importlib.import_module(module)), closure=cells)


def _cell() -> CellType:
    return CellType()


def _method(function: FunctionType, owner: Any) -> MethodType:
    return MethodType(function, owner)
