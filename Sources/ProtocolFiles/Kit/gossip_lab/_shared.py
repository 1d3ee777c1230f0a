"""The globals and class attributes of a protocol file, which no handler may change."""

from __future__ import annotations

import collections
import enum
import functools
from types import FunctionType, ModuleType, SimpleNamespace
from typing import Any

from ._fields import fields_of
from ._message import ATOMS
from ._outline import Outline
from ._storage import classes_of

_PRINTABLE = (list, tuple, dict, set, bytearray, collections.deque, enum.Enum)
# The length of text above which a variable is compared less and less often.
_LARGE = 4_000


class SharedState:
    """Remembers the contents of the variables that all nodes share."""

    def __init__(self, modules: list[ModuleType], outline: Outline) -> None:
        """`modules` grows if a handler imports another file."""
        self._modules, self._module_count = modules, len(modules)
        self._texts = {name: self._text(value) for name, value in self.variables().items()}
        self._outline = outline
        self._check_count = 0

    def problem(self, is_thorough: bool = False) -> str | None:
        """Returns a sentence if a variable has changed. `is_thorough` includes the large ones."""
        self._check_count += 1
        is_thorough |= self._check_count & (self._check_count - 1) == 0
        has_imported = len(self._modules) > self._module_count
        self._module_count = len(self._modules)
        for name, value in self.variables().items():
            known = self._texts.get(name)
            if known is None and has_imported:
                self._texts[name] = self._text(value)
            elif (is_thorough or len(known or "") < _LARGE) and self._text(value) != (known or ""):
                return (
                    f"{name} has changed, but all nodes share it, and rewinding would not restore "
                    f"it: {self._advice(name)}"
                )
        return None

    def _advice(self, name: str) -> str:
        variable = name.rpartition(".")[2]
        if field := self._outline.field_set_to(variable):
            return f"give self.{field} a copy, such as copy.deepcopy({variable})"
        return (
            f"create self.{variable} in on_start, or report a result with self.record(name, number)"
        )

    def variables(self) -> dict[str, Any]:
        variables = {}
        for module in self._modules:
            # An enum caches its members.
            classes = (kind for kind in classes_of(module) if not issubclass(kind, enum.Enum))
            spaces: list[Any] = [module, *classes]
            for space in spaces:
                prefix = "" if space is module else space.__name__ + "."
                for name, value in vars(space).items():
                    if name.startswith("__"):
                        continue
                    if not isinstance(value, FunctionType):
                        variables[prefix + name] = value
                    elif value.__defaults__:
                        names = value.__code__.co_varnames[: value.__code__.co_argcount]
                        for argument, default in zip(names[::-1], value.__defaults__[::-1]):
                            variables[f"the default of {name}.{argument}"] = default
        return variables

    def _text(self, value: Any, depth: int = 0) -> str:
        """Returns a text that changes with `value`, if that is data or a user's object."""
        kind = type(value)
        if kind in (list, tuple, dict) and depth < 2:
            parts = [*value, *value.values()] if kind is dict else value
            if not ATOMS.issuperset(map(type, parts)):
                return repr([self._text(part, depth + 1) for part in parts])
        if kind in ATOMS or isinstance(value, _PRINTABLE) or kind.__module__ == "itertools":
            return repr(value)
        if hasattr(kind, "tobytes"):
            return str(value.tobytes().hex())
        is_own = any(kind.__module__ == module.__name__ for module in self._modules)
        if depth > 2 or not (is_own or kind is SimpleNamespace):
            return ""
        texts = {
            name: self._text(field, depth + 1)
            for name, field in fields_of(value).items()
            if not isinstance(getattr(kind, name, None), functools.cached_property)
        }
        return repr(texts)
