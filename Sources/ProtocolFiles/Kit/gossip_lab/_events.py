"""A running node: the calls of its handlers, and its checkpoints."""

from __future__ import annotations

import collections
import contextlib
import copy
import reprlib
import sys
import unicodedata
from collections.abc import Iterable, Iterator
from typing import Any

from . import _aliases
from ._context import Context
from ._errors import DefinitionError, ProtocolError
from ._fields import fields_of, slot_names
from ._message import ATOMS, Message
from ._node import GIVEN, Node
from ._sets import SetRebuilder
from ._storage import Storage

SCALARS = (bool, int, float, str)
# The flag of a code object that takes *args.
_VARIADIC = 0x04
# The attributes of a context that outlast an event.
_LASTING = ("connections", "held", "arguments", "last_key", "now")
_NOTHING_SHOWN = (None, None)


def handler_names(protocol: type[Node]) -> frozenset[str]:
    """Returns the verbs and timers that the class handles."""
    names = (name for name in dir(protocol) if name.startswith("on_"))
    handled = {name[3:] for name in names if callable(getattr(protocol, name))}
    if protocol.on_stop is Node.on_stop:
        handled.remove("stop")
    return frozenset(handled - {"start", "value"})


def settings_of(protocol: type[Node]) -> dict[str, Any]:
    """Returns the settings of the class with their values, in the order of their definitions."""
    return {
        name: getattr(protocol, name)
        for kind in reversed(protocol.__mro__)
        if kind not in Node.__mro__
        for name in vars(kind)
        if not name.startswith("_") and name != "mark" and type(getattr(protocol, name)) in SCALARS
    }


def takes(handler: Any, count: int) -> bool:
    """Returns false if a function cannot be called with `count` arguments, including self."""
    code = getattr(handler, "__code__", None)
    if code is None or code.co_flags & _VARIADIC:
        return True
    return bool(code.co_argcount - len(handler.__defaults__ or ()) <= count <= code.co_argcount)


def check_signature(protocol: type[Node], name: str, signature: str) -> None:
    """Raises an error unless `on_NAME` can be called with the arguments in `signature`."""
    handler = getattr(protocol, "on_" + name)
    if not takes(handler, signature.count(",") + 1):
        clash = ", or its timer needs another name than the verb" * (signature == "self, message")
        text = f"the handler must be 'def on_{name}({signature})'{clash}"
        raise DefinitionError(text, handler.__code__)


class LiveNode:
    """A node with its context. An event is `context.begin`, its handlers, and `end_event`."""

    def __init__(self, protocol: type[Node], context: Context, storage: Storage) -> None:
        self.node = protocol.__new__(protocol)
        self.node._context = self.context = context
        self.storage = storage
        self.sets = SetRebuilder(storage.indices)
        self.event_count = 0
        #: True if the latest event has changed the mark or the links.
        self.has_new_appearance = False
        #: The mark and the links after the latest event.
        self.shown: tuple[str | None, list[Any] | None] = _NOTHING_SHOWN

    def start(self) -> None:
        node, protocol = self.node, type(self.node)
        protocol.__init__(node)
        # The __init__ of a dataclass hides each setting behind a field with its default.
        if fields := getattr(protocol, "__dataclass_fields__", None):
            for name, value in settings_of(protocol).items():
                if name in fields and vars(node).get(name) == fields[name].default:
                    setattr(node, name, value)
        node.on_start()

    def deliver(self, handler: str, message: Message, new_values: list[int]) -> None:
        try:
            getattr(self.node, handler)(message)
        except TypeError:
            check_signature(type(self.node), handler[3:], "self, message")
            raise
        for value in new_values:
            self.node.on_value(value, message.sender)

    def fire(self, handler: str, key: int) -> None:
        arguments = self.context.arguments.pop(key, ())
        try:
            getattr(self.node, handler)(*arguments)
        except TypeError:
            names = [f"number{place + 1}" for place in range(len(arguments))]
            check_signature(type(self.node), handler[3:], ", ".join(["self", *names]))
            raise

    def end_event(self) -> None:
        context = self.context
        self.event_count += 1
        mark = self.node.mark
        links = self.node.links
        self.has_new_appearance = False
        if mark is not None or links is not None or self.shown is not _NOTHING_SHOWN:
            self._show(mark, links)
        if context.listed_neighbors is not None:
            if len(context.listed_neighbors) != context.connections.neighbor_count:
                raise ProtocolError(f"self.neighbors cannot be changed: {GIVEN['neighbors']}")
            context.listed_neighbors = None
        for _, name, key in context.timers:
            if key and not ATOMS.issuperset(map(type, context.arguments[key])):
                context.arguments[key] = self._kept(context.arguments[key], name)

    def _kept(self, arguments: tuple[Any, ...], timer: str) -> Any:
        """Returns the arguments of a new timer in the form in which they wait."""
        originals: list[Any] = []
        copies = _copied(arguments, originals)
        if originals:
            _aliases.check_timer(timer, originals, self.node)
        return copies

    def _show(self, mark: Any, links: Any) -> None:
        if links is not None and not isinstance(links, (list, set, dict, Iterable)):
            raise ProtocolError(
                f"self.links is a list, set or dict of peers, or None, not {reprlib.repr(links)}"
            )
        if mark is not None and not isinstance(mark, str):
            mark = str(mark)
        shown = (mark, None if links is None else list(links))
        self.has_new_appearance = shown != self.shown
        self.shown = shown

    def appearance(self) -> tuple[int, list[int] | None]:
        """Returns the code point of the mark, or else 0, and the links that the map draws."""
        mark, links = self.shown
        if mark and (
            len(mark) > 1
            or not mark.isprintable()
            or unicodedata.combining(mark)
            or unicodedata.east_asian_width(mark) in "WF"
        ):
            raise ProtocolError(
                f"self.mark is one narrow character such as 'L', or None, not {reprlib.repr(mark)}"
            )
        peers = links and sorted({self.context.peer(peer, "self.links") for peer in links})
        return ord(mark or "\0"), peers

    def checkpoint(self) -> bytes:
        """Returns the node's state as bytes, and continues from those.

        A restored set may have another order, so the straight run must use it, too.
        """
        fields = fields_of(self.node)
        lasting = [getattr(self.context, name) for name in _LASTING]
        with self._naming_failures():
            stored = self.storage.dump((fields, lasting, self.event_count, self.shown), self.node)
            _aliases.check_views(self.storage.arrays, self.node)
            self.restore(stored)
        return stored

    def restore(self, stored: bytes) -> None:
        context = self.context
        lasting, self.event_count, shown = self._load_fields(stored)
        self.shown = _NOTHING_SHOWN if shown == _NOTHING_SHOWN else shown
        for name, value in zip(_LASTING, lasting):
            setattr(context, name, value)
        self.sets = SetRebuilder(self.storage.indices)

    def settle(self, fields: dict[str, Any]) -> None:
        """Does the part of a checkpoint that results depend on, after an event without one."""
        # A variable with a field's value would count as another reference to a set.
        for name in fields:
            if type(fields[name]) not in ATOMS:
                return self.sets.rebuild(fields)

    def _load_fields(self, stored: bytes) -> list[Any]:
        """Gives the node the fields at the start of a stored tuple, and returns the rest."""
        node: Any = self.node
        rest: list[Any]
        fields, *rest = self.storage.load(stored, node)
        for name in slot_names(node.__class__):
            if name in fields:
                setattr(node, name, fields.pop(name))
        # Python finds an attribute much faster if its name is interned.
        node.__dict__ = {_interned(name): value for name, value in fields.items()}
        return rest

    @contextlib.contextmanager
    def _naming_failures(self) -> Iterator[None]:
        """Replaces an error of pickle by an error that names the field or the argument."""
        try:
            yield
        except Exception:
            for name, value in fields_of(self.node).items():
                self.storage.check(value, f"self.{name}", self.node)
            self.storage.check(self.context.arguments, "a timer's argument", self.node)
            raise


def _interned(name: Any) -> Any:
    return sys.intern(name) if type(name) is str else name


def _copied(value: Any, originals: list[Any]) -> Any:
    """Returns a copy of nested containers, with the same objects in them.

    It adds the mutable containers that it has copied to `originals`.
    """
    kind = type(value)
    if kind in (list, set, collections.deque, bytearray) or isinstance(value, dict):
        originals.append(value)
    if kind in (list, tuple, set):
        return kind([part if type(part) in ATOMS else _copied(part, originals) for part in value])
    if isinstance(value, dict):
        value = copy.copy(value)
        for key in list(value):
            value[key] = _copied(value[key], originals)
    return copy.copy(value) if kind in (collections.deque, bytearray) else value
