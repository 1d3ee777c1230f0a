"""The fields of a node, and their texts on the screen."""

from __future__ import annotations

import functools
import reprlib
from types import FunctionType, MemberDescriptorType, MethodType
from typing import Any

from ._message import unboxed
from ._node import Node


def fields_of(value: Any) -> dict[str, Any]:
    """Returns the fields of an object, including those in slots."""
    kind: Any = type(value)
    slots = {name: getattr(value, name) for name in slot_names(kind) if hasattr(value, name)}
    return {**getattr(value, "__dict__", {}), **slots}


@functools.cache
def slot_names(kind: Any) -> list[str]:
    members = (member for base in kind.__mro__ if base is not Node for member in vars(base).items())
    return [name for name, member in members if isinstance(member, MemberDescriptorType)]


def field_texts(node: Node) -> list[tuple[str, str]]:
    """Returns the node's fields as short texts."""
    return [
        (name, f"{value:.6g}" if isinstance(value, float) else _Writer().repr(value)[:400])
        for name, value in list(fields_of(node).items())[:64]
    ]


class _Writer(reprlib.Repr):
    """Writes values without their addresses."""

    def __init__(self) -> None:
        super().__init__()
        self.maxlist = self.maxset = self.maxdict = self.maxtuple = self.maxdeque = 24
        self.maxlevel, self.maxstring, self.maxother = 3, 80, 200

    def repr_instance(self, value: Any, level: int) -> str:
        kind: Any = type(value)
        if isinstance(value, Node):
            return "self"
        if isinstance(value, dict):
            # A defaultdict or a Counter would spend the line on its type.
            return self.repr_dict(dict(value), level)
        if kind is MethodType or kind is FunctionType:
            return str(value.__name__)
        if kind.__repr__ is not object.__repr__:
            return super().repr_instance(unboxed(value), level)
        fields = list(fields_of(value).items())[: self.maxdict]
        texts = (f"{name}={self.repr1(field, level - 1)}" for name, field in fields)
        return f"{kind.__name__}({', '.join(texts) if level > 0 else '...'})"
