"""Checkpoints: pickles in which the node and the file's constants keep their identity."""

from __future__ import annotations

import functools
import importlib
import io
import marshal
import pickle
import sys
from collections.abc import Iterable, Iterator
from types import CellType, CodeType, FunctionType, MethodType, ModuleType
from typing import Any

from ._errors import ProtocolError
from ._node import Node

_IMMUTABLE = (object, str, bytes, float, tuple, FunctionType, ModuleType)
# A linked list, such as a chain of blocks, takes several levels for each link.
_RECURSION_LIMIT = 10_000


def classes_of(module: ModuleType) -> Iterator[type[Any]]:
    """Yields the classes that `module` defines."""
    for value in list(vars(module).values()):
        if isinstance(value, type) and value.__module__ == module.__name__:
            yield value


class Storage:
    """Converts a node's state to bytes and back."""

    def __init__(self, modules: Iterable[ModuleType]) -> None:
        # The objects that are stored as their index. The index -1 stands for the node.
        self.constants = list(_constants(list(modules)))
        self.indices = {id(constant): index for index, constant in enumerate(self.constants)}

    def dump(self, state: Any, node: Node) -> bytes:
        stream, limit = io.BytesIO(), sys.getrecursionlimit()
        self.indices[id(node)] = -1
        sys.setrecursionlimit(max(limit, _RECURSION_LIMIT))
        try:
            _Pickler(stream, self.indices).dump(state)
        finally:
            sys.setrecursionlimit(limit)
            del self.indices[id(node)]
        return stream.getvalue()

    def load(self, stored: bytes, node: Node) -> Any:
        return _Unpickler(stored, [*self.constants, node]).load()

    def check(self, value: Any, name: str, node: Node) -> None:
        """Raises an error that calls `value` by `name`, unless it survives a checkpoint."""
        try:
            self.load(self.dump(value, node), node)
        except Exception as error:
            advice = (
                "link long chains of objects through the keys of a dict"
                if isinstance(error, RecursionError)
                else "keep a list in place of a generator or a view, and define classes and open "
                "files at the top of the file"
            )
            raise ProtocolError(
                f"{name} cannot be stored, which rewinding needs ({error}): {advice}"
            ) from None


def _constants(modules: list[ModuleType]) -> Iterator[Any]:
    """Yields the globals and class attributes that code may compare with `is`."""
    names = {module.__name__ for module in modules}
    spaces: list[Any] = [space for module in modules for space in (module, *classes_of(module))]
    for name, value in (member for space in spaces for member in vars(space).items()):
        if name.startswith("__"):
            continue
        parts = [*value, *value.values()] if type(value) is dict else value
        for part in [value, *parts[:256]] if type(parts) in (list, tuple) else [value]:
            kind = type(part)
            if kind in _IMMUTABLE or kind.__module__ in (*names, "_io", "_csv"):
                yield part


class _Pickler(pickle.Pickler):
    def __init__(self, stream: io.BytesIO, indices: dict[int, int]) -> None:
        super().__init__(stream, 4)
        self.indices = indices

    def persistent_id(self, value: Any) -> int | None:
        return self.indices.get(id(value))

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
        return NotImplemented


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
