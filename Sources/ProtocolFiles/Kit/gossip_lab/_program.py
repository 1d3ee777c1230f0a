"""The protocol that a file defines."""

from __future__ import annotations

import ast
import hashlib
import importlib
import random
import re
import sys
from collections.abc import Callable
from typing import Any

from ._context import RECORD_NAME
from ._errors import DefinitionError, ProtocolError, is_typo
from ._events import check_signature, handler_names, settings_of, takes
from ._node import GIVEN, Node
from ._random import GENERATOR, RandomModule
from ._shared import SharedState
from ._sources import Sources
from ._storage import Storage, classes_of

_VERB_LISTS = ("reliable_verbs", "repair_verbs")
# The flags of a code object whose call only creates an object.
_DEFERRED = 0x20 | 0x80 | 0x200
# A use of numpy's global generator.
_NUMPY_RANDOM = r"(?m)^[^#\n]*\b(np|numpy)\.random(\.| import )(?!default_rng)[a-z]"


class Program:
    """The protocol of a file: the last subclass of `Node` that it defines."""

    def __init__(self, path: str, sources: Sources, seed: int) -> None:
        """Runs the file. Its random numbers follow `seed` meanwhile."""
        self.sources = sources
        #: Seeds numpy's global generator; None if the file does not use it.
        self.seed_numpy: Callable[[int], None] | None = None
        if re.search(_NUMPY_RANDOM, sources.texts[path]):
            self.seed_numpy = seed_numpy = importlib.import_module("numpy.random").seed
            seed_numpy(seed % 2**32)
        module = RandomModule(random.Random(seed))
        unused = random.getstate()
        classes = [kind for kind in classes_of(sources.run(path)) if issubclass(kind, Node)]
        self._depends_on_seed = random.getstate() != unused or self.seed_numpy is not None
        module.generator = GENERATOR
        if not classes:
            raise ProtocolError(
                "the file defines no protocol: begin with 'from gossip_lab import Node' and "
                "'class MyProtocol(Node):'"
            )
        self.protocol: type[Node] = classes[-1]
        self._is_one_of_several = len(set(classes)) > 1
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
        #: The verbs and timers that the simulator tells apart, which frames give by their index.
        self.verbs = sorted(
            self.handlers.union(self.protocol.reliable_verbs, self.protocol.repair_verbs)
        )
        self.shared = SharedState(sources.modules)
        self.storage = Storage(sources.modules)
        #: True if `on_stop` is for the end of the run, and not for a verb or a timer.
        self.stops = (
            "stop" in self.handlers
            and takes(self.protocol.on_stop, 1)
            and "stop" not in self._literal_arguments("after", "send")
            and not any(isinstance(text, str) and text == "stop" for text in self.storage.constants)
        )

    def description(self) -> dict[str, Any]:
        """Returns what the simulator needs to know without running a node."""
        texts = self.sources.texts
        records = [] if "record" in self._owners else self._literal_arguments("record")
        return {
            "hash": hashlib.sha256("\0".join(texts.values()).encode()).hexdigest()[:16],
            "sources": texts,
            "summary": (self.protocol.__doc__ or "").strip().partition("\n")[0],
            "handlers": sorted(self.handlers),
            **{name: sorted(getattr(self.protocol, name)) for name in _VERB_LISTS},
            "settings": [
                [name, type(value).__name__, str(value)] for name, value in self.defaults.items()
            ],
            "verbs": self.verbs,
            "class": self.protocol.__name__ if self._is_one_of_several else "",
            "records": [name for name in records if re.fullmatch(RECORD_NAME, name)],
            "starts": self._starts,
            "stops": self.stops,
            "spreads": "on_value" in self._owners or ".has(" in "".join(texts.values()),
            "depends_on_seed": self._depends_on_seed,
            "python": "{}.{}".format(*sys.version_info),
        }

    def _literal_arguments(self, *methods: str) -> list[str]:
        """Returns the literal texts among the first two arguments in calls of these methods."""
        texts = [
            argument.value
            for text in self.sources.texts.values()
            if any(f".{method}(" in text for method in methods)
            for call in ast.walk(ast.parse(text))
            if isinstance(call, ast.Call) and getattr(call.func, "attr", None) in methods
            for argument in call.args[:2]
            if isinstance(argument, ast.Constant) and isinstance(argument.value, str)
        ]
        return sorted(set(texts))

    def configure(self, settings: dict[str, Any]) -> None:
        """Gives the class these settings, and the defaults of all others."""
        self.shared.check()
        for name, default in self.defaults.items():
            value = settings.get(name, default)
            setattr(self._owners[name], name, float(value) if type(default) is float else value)
        self.shared = SharedState(self.sources.modules)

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
            check_signature(self.protocol, name, signature)
            for other in self.handlers if "on_" + name not in self._owners else ():
                if is_typo(other, name):
                    code = getattr(self.protocol, "on_" + other).__code__
                    raise DefinitionError(f"on_{other} is never called: write on_{name}", code)
        if "on_value" not in self._owners and not self._starts and "stop" not in self.handlers:
            raise ProtocolError(
                f"{self.protocol.__name__} would never do anything: "
                "add 'def on_value(self, value, sender)'"
            )
