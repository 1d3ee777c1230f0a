"""The random numbers of a node."""

from __future__ import annotations

import random
from collections.abc import Callable
from typing import Any

_MASK = (1 << 64) - 1


class SplitMix64(random.Random):
    """A generator that is cheap to seed, since every event has a seed of its own."""

    state = 0

    def seed(self, a: Any = 0, version: int = 2) -> None:
        self.state = hash(a or 0) & _MASK
        self.gauss_next = None

    def getstate(self) -> Any:
        return self.state, self.gauss_next

    def setstate(self, state: Any) -> None:
        self.state, self.gauss_next = state

    def getrandbits(self, k: int) -> int:
        if k > 64:
            return self.getrandbits(k - 64) << 64 | self.getrandbits(64)
        self.state = mixed = (self.state + 0x9E3779B97F4A7C15) & _MASK
        mixed = (mixed ^ mixed >> 30) * 0xBF58476D1CE4E5B9 & _MASK
        mixed = (mixed ^ mixed >> 27) * 0x94D049BB133111EB & _MASK
        return (mixed ^ mixed >> 31) >> (64 - k)

    def random(self) -> float:
        return self.getrandbits(53) / (1 << 53)

    def __reduce__(self) -> str:
        """Stores `self.random` by name: a copy in a field would repeat itself in each event."""
        return "GENERATOR"


#: The generator of whichever node is handling an event.
GENERATOR = SplitMix64()


class RandomModule:
    """Redirects the functions of the module `random` to a generator that can be exchanged."""

    def __init__(self, generator: random.Random) -> None:
        self.generator = generator
        for name in random.__all__:
            if hasattr(generator, name):
                setattr(random, name, self._function(name))

    def _function(self, name: str) -> Callable[..., Any]:
        def function(*arguments: Any, **options: Any) -> Any:
            return getattr(self.generator, name)(*arguments, **options)

        function.__module__, function.__name__, function.__qualname__ = "random", name, name
        return function
