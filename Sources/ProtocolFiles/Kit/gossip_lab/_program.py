"""The protocol that a file defines."""

from __future__ import annotations

import re
import sys
from typing import Any

from ._caches import Caches
from ._context import RECORD_NAME
from ._errors import DefinitionError, ProtocolError, is_typo
from ._events import check_signature, handler_names, settings_of, takes
from ._node import GIVEN, Node
from ._outline import Outline
from ._random import GlobalGenerators
from ._shared import SharedState
from ._sources import Sources
from ._storage import Storage, classes_of

_VERB_LISTS = ("reliable_verbs", "repair_verbs")
# The flags of a code object whose call only creates an object.
_DEFERRED = 0x20 | 0x80 | 0x200


class Program:
    """The protocol of a file: the last subclass of `Node` that it defines."""

    def __init__(self, path: str, sources: Sources, seed: int) -> None:
        """Runs the file. Its random numbers follow `seed` meanwhile."""
        self.sources = sources
        generators = GlobalGenerators(seed)
        sources.import_hooks["numpy.random"] = generators.adopt_numpy
        classes = [kind for kind in classes_of(sources.run(path)) if issubclass(kind, Node)]
        self.outline = Outline(sources.texts.values())
        self._depends_on_seed = generators.finish_loading(self.outline.names_numpy_random)
        self.seed_numpy = generators.seed_numpy
        if generator := self.outline.unseeded_generator():
            raise ProtocolError(
                f"{generator}() without a seed gives other numbers in each run: "
                f"write {generator}(random.getrandbits(32))"
            )
        if not classes:
            program = f"./{path}" if path.startswith("-") else path
            raise ProtocolError(
                "the file defines no protocol: begin with 'from gossip_lab import Node' and "
                "'class MyProtocol(Node):'. To judge a Maelstrom node instead, use "
                f"'gossip-lab test --challenge 3b --bin {program}'"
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
        self.shared = SharedState(sources.modules, self.outline)
        self.storage = Storage(sources.modules)
        self.caches = Caches(sources.modules)
        #: True if `on_stop` is for the end of the run. If the file has a verb or a timer called
        #: "stop", `on_stop` is its handler, and does not run at the end. That is assumed if
        #: `on_stop` needs arguments, if `send` or `after` gets the literal "stop", or if the file
        #: has a constant "stop" and passes a variable to `after` as a timer's name.
        self.stops = (
            "stop" in self.handlers
            and takes(self.protocol.on_stop, 1)
            and "stop" not in self.outline.literals("after", "send")
            and not self._may_set_stop_timer()
        )

    def description(self) -> dict[str, Any]:
        """Returns what the simulator needs to know without running a node."""
        texts = self.sources.texts
        records = [] if "record" in self._owners else self.outline.literals("record")
        return {
            "hash": self.sources.hash,
            "sources": texts,
            "summary": (self.protocol.__doc__ or "").strip().partition("\n")[0],
            "handlers": sorted(self.handlers),
            **{name: sorted(getattr(self.protocol, name)) for name in _VERB_LISTS},
            "settings": [
                [name, type(value).__name__, str(value)] for name, value in self.defaults.items()
            ],
            "has_side_effects": self.outline.has_side_effects,
            "reads_neighbors": self.outline.reads_neighbors,
            "sets_timers": self.outline.sets_timers,
            "class": self.protocol.__name__ if self._is_one_of_several else "",
            "records": [name for name in records if re.fullmatch(RECORD_NAME, name)],
            "starts": self._starts,
            "stops": self.stops,
            "spreads": "on_value" in self._owners or ".has(" in "".join(texts.values()),
            "depends_on_seed": self._depends_on_seed,
            "python": "{}.{}".format(*sys.version_info),
        }

    def _may_set_stop_timer(self) -> bool:
        """Returns true if a constant "stop" may reach `after` as the name of a timer."""
        names = self.outline.computed_timer_names()
        if not names or not any(map(_is_stop, self.storage.constants)):
            return False
        variables = self.shared.variables().items()
        if not any(_is_stop(text) and name.rpartition(".")[2] in names for name, text in variables):
            raise ProtocolError(
                'on_stop may be for the end of the run, or for a timer that the constant "stop" '
                "names: change that constant, or give after() its names as literals"
            )
        return True

    def configure(self, settings: dict[str, Any]) -> None:
        """Gives the class these settings, and the defaults of all others."""
        for name, default in self.defaults.items():
            value = settings.get(name, default)
            setattr(self._owners[name], name, float(value) if type(default) is float else value)
        self.shared = SharedState(self.sources.modules, self.outline)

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


def _is_stop(constant: Any) -> bool:
    return isinstance(constant, str) and constant == "stop"
