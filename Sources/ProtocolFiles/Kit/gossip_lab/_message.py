"""Messages, and the plain data in them.

Data travels as the text of a Python literal. JSON would lose tuples, sets and the types of keys,
and a pickle from the wire could run code.
"""

from __future__ import annotations

import ast
import collections
import enum
import marshal
import reprlib
from collections.abc import Mapping, MappingView
from typing import Any, NamedTuple

from ._errors import ProtocolError, warn

#: The types of data without parts.
ATOMS = frozenset([type(None), bool, int, float, str, bytes])
# The collections that arrive unchanged, or as a type that raises an error where it differs.
_HARMLESS = (list, dict, set, frozenset, range, collections.defaultdict, collections.OrderedDict)
_MAX_BYTES = 1_000_000
_MAX_DEPTH = 50
# This is twice as fast as the constructor of a named tuple.
_new_tuple = tuple.__new__
_GENERATION_BYTES = 2_000_000
_DISPLAYS: dict[type, Any] = {ast.List: list, ast.Tuple: tuple, ast.Set: set}
_NAMES: dict[str, Any] = dict(inf=float("inf"), nan=float("nan"), set=set, frozenset=frozenset)


class _Lists(NamedTuple):
    sender: int
    #: The values that it carries. The node holds them already when the handler runs.
    values: list[int]
    #: The values that it names without carrying them.
    about: list[int]
    numbers: list[Any]


class Message(_Lists):
    """A message from another node. Each further name in `Node.send` is an attribute."""

    def __getattr__(self, name: str) -> Any:
        names = ", ".join([*self._fields, *vars(self)])
        raise AttributeError(f"the message has no {name!r}: it has {names}")

    def __eq__(self, other: object) -> bool:
        return tuple(self) == other if type(other) is not Message else _all(self) == _all(other)

    def __ne__(self, other: object) -> bool:
        return not self == other

    def __repr__(self) -> str:
        return f"Message({', '.join(f'{name}={part!r}' for name, part in _all(self).items())})"


def _all(message: Message) -> dict[str, Any]:
    return {**message._asdict(), **vars(message)}


def received(
    sender: int, values: list[int], about: list[int], numbers: list[Any], text: str
) -> Message:
    """Returns a message with its own copy of the data in `text`."""
    if not text:
        return _new_tuple(Message, (sender, values, about, numbers))
    data = marshal.loads(_cache.newer.get(text) or _cache.find(text))
    message = _new_tuple(Message, (sender, values, about, data.pop("numbers", numbers)))
    message.__dict__ = data
    return message


def encode(data: dict[str, Any]) -> str:
    """Returns named data as ASCII text."""
    plain = data
    for value in data.values():
        if type(value) not in ATOMS:
            plain = {name: _plain(value, name, 0) for name, value in data.items()}
            break
    text = ascii(plain)
    if len(text) > _MAX_BYTES:
        raise ProtocolError(f"send(): the data has more than {_MAX_BYTES:,} bytes: split it")
    if text not in _cache.newer:
        try:
            _cache.add(text, plain)
        except ValueError:
            # Data with a set is parsed by its receiver.
            return text
    return text


def unboxed(value: Any) -> Any:
    """Returns one of numpy's scalars as Python's own, and anything else as it is."""
    return value.item() if getattr(value, "shape", None) == () else value


class _Cache:
    """The marshalled data of recent texts in two generations, since parsing is slow."""

    def __init__(self) -> None:
        self.newer: dict[str, bytes] = {}
        self.older: dict[str, bytes] = {}
        self.size = 0

    def find(self, text: str) -> bytes:
        return self.older.get(text) or self.add(text, _parse(text))

    def add(self, text: str, data: dict[str, Any]) -> bytes:
        # Version 2 shares no objects, so that a hit and a miss give exactly the same copy.
        marshalled = marshal.dumps(data, 2)
        self.size += 200 + len(text) + len(marshalled)
        if self.size > _GENERATION_BYTES:
            self.older = self.newer
            self.newer = {}
            self.size = 0
        self.newer[text] = marshalled
        return marshalled


_cache = _Cache()


class _SetLiteral:
    """A set whose text does not depend on the order of its elements."""

    def __init__(self, elements: list[Any], is_frozen: bool) -> None:
        texts = sorted(map(ascii, elements), key=lambda text: (len(text), text))
        listed = "{" + ", ".join(texts) + "}" if texts else ""
        self.text = f"frozenset({listed})" if is_frozen else listed or "set()"

    def __repr__(self) -> str:
        return self.text


def _plain(value: Any, name: str, depth: int) -> Any:
    """Returns `value` in the form in which it arrives.

    numpy's numbers become Python's. A mapping, such as a `defaultdict` or a `Counter`, becomes a
    dict, and a `deque`, a `range` or a view of a dict becomes a list. A subclass of list, set or
    dict becomes the plain type. Other objects, such as enums, named tuples and arrays, are refused
    with advice.
    """
    kind = type(value)
    if kind in ATOMS:
        return value
    if kind in (list, tuple, dict) and ATOMS.issuperset(map(type, value)):
        if kind is not dict or ATOMS.issuperset(map(type, value.values())):
            return value
    if depth == _MAX_DEPTH:
        raise ProtocolError(f"send(): {name}= is nested more than {_MAX_DEPTH} deep: flatten it")
    if isinstance(value, Mapping):
        _check_conversion(value, name, "dict")
        return {_plain(key, name, depth + 1): _plain(value[key], name, depth + 1) for key in value}
    if kind is tuple or isinstance(
        value, (list, set, frozenset, range, collections.deque, MappingView)
    ):
        elements = [_plain(element, name, depth + 1) for element in value]
        if isinstance(value, (set, frozenset)):
            _check_conversion(value, name, "set")
            return _SetLiteral(elements, kind is frozenset)
        if kind is tuple:
            return tuple(elements)
        _check_conversion(value, name, "list")
        return elements
    if type(unboxed(value)) in ATOMS:
        return unboxed(value)
    raise ProtocolError(
        f"send(): {name}= holds {reprlib.repr(value)}, but a message carries only numbers, text, "
        f"bytes, None, and lists, tuples, sets and dicts of them: send {_plain_form(value)}"
    )


def _check_conversion(value: Any, name: str, plain: str) -> None:
    """Warns if a collection behaves differently as the `plain` type in which it arrives.

    A `Counter`, a `deque` with a `maxlen` and the user's own subclasses would do so silently.
    """
    kind = type(value)
    is_unbounded_deque = kind is collections.deque and value.maxlen is None
    if not (kind in _HARMLESS or is_unbounded_deque or isinstance(value, MappingView)):
        warn(
            f"send(): the {kind.__name__} in {name}= arrives as a plain {plain}, which behaves "
            f"differently: send {plain}() of it, and convert message.{name} back in the handler"
        )


def _plain_form(value: Any) -> str:
    if isinstance(value, enum.Enum):
        return "its .name or .value"
    if hasattr(value, "tolist"):
        return "its .tolist()"
    if hasattr(value, "__dataclass_fields__"):
        return "dataclasses.asdict() of it"
    return "tuple() of it" if hasattr(value, "__iter__") else "its fields"


def _parse(text: str) -> dict[str, Any]:
    try:
        return dict(_evaluate(ast.parse(text, mode="eval").body))
    except (SyntaxError, ValueError, TypeError, KeyError):
        raise ProtocolError(f"the data of a message is not plain data: {text[:80]}") from None


def _evaluate(tree: Any) -> Any:
    """Like `ast.literal_eval`, which lacks inf, nan and frozenset."""
    if isinstance(tree, ast.Constant):
        return tree.value
    if isinstance(tree, ast.Name):
        return _NAMES[tree.id]
    if isinstance(tree, ast.UnaryOp):
        return -_evaluate(tree.operand)
    if isinstance(tree, ast.Call):
        return _evaluate(tree.func)(*map(_evaluate, tree.args))
    if isinstance(tree, ast.Dict):
        return dict(zip(map(_evaluate, tree.keys), map(_evaluate, tree.values)))
    return _DISPLAYS[type(tree)](map(_evaluate, tree.elts))
