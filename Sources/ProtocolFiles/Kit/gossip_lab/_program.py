"""A protocol file, with the files beside it that it imports."""

from __future__ import annotations

import collections
import hashlib
import importlib.machinery
import importlib.util
import os
import random
import sys
from collections.abc import Iterator
from types import CodeType, FunctionType, ModuleType, SimpleNamespace
from typing import Any

from ._context import ProtocolError, is_typo
from ._events import SCALARS, handler_names, settings_of
from ._node import GIVEN, Node

_CONTAINERS = (list, dict, set, bytearray, collections.deque)
_VERB_LISTS = ("reliable_verbs", "repair_verbs")
# The key of the module random among the shared state. No variable can have this name.
_GENERATOR = "<random>"
# The flags of a code object that takes *args, and of one whose call only creates an object.
_VARIADIC, _DEFERRED = 0x04, 0x20 | 0x80 | 0x200


class DefinitionError(ProtocolError):
    """A mistake in the definition of a function, which is not running."""

    def __init__(self, text: str, code: CodeType) -> None:
        super().__init__(text)
        self.code = code


class Sources:
    """An importer for the files below one folder, which keeps their texts.

    Every process of a run gets these texts, so a file that changes meanwhile cannot affect it.
    """

    def __init__(self, path: str, texts: dict[str, str]) -> None:
        self.folder = os.path.dirname(path)
        self.texts = texts
        self.modules: list[ModuleType] = []

    def find_spec(self, name: str, path: Any, target: Any = None) -> Any:
        stem = os.path.join(self.folder, *name.split("."))
        for file in stem + ".py", os.path.join(stem, "__init__.py"):
            if file in self.texts or os.path.isfile(file):
                return self.spec(name, file, is_package=file != stem + ".py")
        if os.path.isdir(stem) and any(file.endswith(".py") for file in os.listdir(stem)):
            return importlib.machinery.ModuleSpec(name, None, is_package=True)
        return None

    def spec(self, name: str, file: str, is_package: bool = False) -> Any:
        loader: Any = self
        return importlib.machinery.ModuleSpec(name, loader, origin=file, is_package=is_package)

    def create_module(self, spec: Any) -> None:
        return None

    def exec_module(self, module: Any) -> None:
        module.__file__ = file = module.__spec__.origin
        if file not in self.texts:
            with open(file, "rb") as stream:
                self.texts[file] = importlib.util.decode_source(stream.read())
        self.modules.append(module)
        exec(compile(self.texts[file], file, "exec", dont_inherit=True), vars(module))

    def run(self, path: str) -> ModuleType:
        """Runs the main file. Its name is left to any module that Python itself has."""
        name = os.path.splitext(os.path.basename(path))[0]
        if not name.isidentifier() or name in sys.modules or importlib.util.find_spec(name):
            name = "__protocol__"
        # After the standard library, so that queue.py beside the file does not replace its queue.
        sys.meta_path.append(self)
        sys.modules[name] = module = importlib.util.module_from_spec(self.spec(name, path))
        self.exec_module(module)
        return module

    def line(self, file: str, number: int) -> str:
        lines = self.texts.get(file, "").split("\n")
        return lines[number - 1].strip() if 0 < number <= len(lines) else ""


class Program:
    """The protocol of a file: the last subclass of `Node` that it defines."""

    def __init__(self, path: str, sources: Sources) -> None:
        self.sources = sources
        classes = [kind for kind in _classes(sources.run(path)) if issubclass(kind, Node)]
        if not classes:
            raise ProtocolError(
                "the file defines no protocol: begin with 'from gossip_lab import Node' and "
                "'class MyProtocol(Node):'"
            )
        self.protocol: type[Node] = classes[-1]
        self.handlers = handler_names(self.protocol)
        self._owners = {
            name: kind
            for kind in reversed(self.protocol.__mro__)
            if kind not in Node.__mro__
            for name in vars(kind)
        }
        self._starts = not self._owners.keys().isdisjoint(["__init__", "on_start", "mark", "links"])
        self._check_class()
        self.defaults = settings_of(self.protocol)
        self._settings: dict[str, Any] = {}
        self._shared, self._module_count = self._shared_state(), len(sources.modules)

    def description(self) -> dict[str, Any]:
        """Returns what the simulator needs to know without running a node."""
        texts = self.sources.texts
        return {
            "hash": hashlib.sha256("\0".join(texts.values()).encode()).hexdigest()[:16],
            "sources": texts,
            "summary": (self.protocol.__doc__ or "").strip().partition("\n")[0],
            "handlers": sorted(self.handlers),
            **{name: sorted(getattr(self.protocol, name)) for name in _VERB_LISTS},
            "settings": [
                [name, type(value).__name__, str(value)] for name, value in self.defaults.items()
            ],
            "starts": self._starts,
        }

    def configure(self, settings: dict[str, Any]) -> None:
        """Gives the class these settings, and the defaults of all others."""
        if settings == self._settings:
            return
        self.check_shared_state()
        for name, default in self.defaults.items():
            value = settings.get(name, default)
            setattr(self._owners[name], name, float(value) if type(default) is float else value)
        self._settings = settings
        self._shared = self._shared_state()

    def _check_class(self) -> None:
        for name in self._owners:
            if name in GIVEN or name in ("send", "after", "has", "pick"):
                if not callable(getattr(self.protocol, name)):
                    raise ProtocolError(f"every node has '{name}' already: give yours another name")
        for name in _VERB_LISTS:
            verbs = getattr(self.protocol, name)
            if not isinstance(verbs, (list, tuple, set, frozenset)) or not all(
                isinstance(verb, str) for verb in verbs
            ):
                raise ProtocolError(f"{name} is a list of verbs, such as ['reply']")
        for name in sorted(self.handlers) + ["start", "value"]:
            code = getattr(getattr(self.protocol, "on_" + name), "__code__", None)
            if code is not None and code.co_flags & _DEFERRED:
                raise DefinitionError(
                    f"on_{name} would never run: write a plain 'def' without 'yield', and wait "
                    "with self.after(seconds, name)",
                    code,
                )
        for name, signature in ("start", "self"), ("value", "self, value, sender"):
            self.check_signature(name, signature)
            for other in self.handlers if "on_" + name not in self._owners else ():
                if is_typo(other, name):
                    code = getattr(self.protocol, "on_" + other).__code__
                    raise DefinitionError(f"on_{other} is never called: write on_{name}", code)
        if "on_value" not in self._owners and not self._starts:
            raise ProtocolError(
                f"{self.protocol.__name__} would never do anything: "
                "add 'def on_value(self, value, sender)'"
            )

    def check_signature(self, name: str, signature: str) -> None:
        """Raises an error unless `on_NAME` can be called with the arguments in `signature`."""
        handler = getattr(self.protocol, "on_" + name)
        code = getattr(handler, "__code__", None)
        if code is None or code.co_flags & _VARIADIC:
            return
        most, count = code.co_argcount, signature.count(",") + 1
        if not most - len(handler.__defaults__ or ()) <= count <= most:
            clash = ", or its timer needs another name than the verb" * (
                signature == "self, message"
            )
            raise DefinitionError(f"the handler must be 'def on_{name}({signature})'{clash}", code)

    def check_shared_state(self) -> None:
        """Raises an error if a node has changed something that all nodes share."""
        state = self._shared_state()
        if len(self.sources.modules) > self._module_count:
            # A handler has imported another file.
            self._shared, self._module_count = state | self._shared, len(self.sources.modules)
        for name, text in state.items():
            if self._shared.get(name) == text:
                continue
            if name == _GENERATOR:
                raise ProtocolError(
                    "the module random does not follow the seed, so a run could not be repeated or "
                    "rewound: use self.random, or self.pick(peers, count)"
                )
            raise ProtocolError(
                f"{name} has changed, but all nodes share it, and rewinding would not restore it: "
                f"create self.{name.rpartition('.')[2]} in on_start, and use that"
            )

    def _shared_state(self) -> dict[str, Any]:
        state: dict[str, Any] = {_GENERATOR: random.getstate()}
        for module in self.sources.modules:
            spaces: list[Any] = [module, *_classes(module)]
            for space in spaces:
                prefix = "" if space is module else space.__name__ + "."
                for name, value in vars(space).items():
                    if name.startswith("__"):
                        continue
                    if not isinstance(value, FunctionType):
                        state[prefix + name] = self._contents(value)
                    elif value.__defaults__:
                        code = value.__code__
                        names = code.co_varnames[: code.co_argcount]
                        for argument, default in zip(names[::-1], value.__defaults__[::-1]):
                            state[f"the default of {name}.{argument}"] = self._contents(default)
        return state

    def _contents(self, value: Any, depth: int = 0) -> Any:
        """Returns something that changes with `value`, if that is data or a user's object."""
        if isinstance(value, _CONTAINERS):
            return len(value) if len(value) > 256 else repr(value)
        if value is None or isinstance(value, SCALARS):
            return repr(value)
        is_own = any(type(value).__module__ == module.__name__ for module in self.sources.modules)
        if depth > 2 or not (is_own or isinstance(value, SimpleNamespace)):
            return None
        fields = getattr(value, "__dict__", {})
        return {name: self._contents(field, depth + 1) for name, field in fields.items()}


def _classes(module: ModuleType) -> Iterator[type[Any]]:
    for value in list(vars(module).values()):
        if isinstance(value, type) and value.__module__ == module.__name__:
            yield value
