"""The random numbers of a node."""

from __future__ import annotations

import contextlib
import importlib
import random
from collections.abc import Callable
from types import SimpleNamespace
from typing import Any

_MASK = (1 << 64) - 1


class SplitMix64(random.Random):
    """A generator that is cheap to seed, since every event has a seed of its own."""

    __slots__ = ("state", "given_seed", "gauss_next")
    state: int
    #: The state that the latest call of `seed` has left; None after a check has reset it.
    given_seed: int | None

    def seed(self, a: Any = 0, version: int = 2) -> None:
        self.state = self.given_seed = hash(a or 0) & _MASK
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


#: The functions of the module `random` during loading, where pickle finds them by name.
REDIRECTED = SimpleNamespace()
#: The generator of the module `random` itself, which libraries such as networkx use directly.
LOADING_GENERATOR: random.Random = vars(random)["_inst"]


class GlobalGenerators:
    """Makes the module `random`, and numpy's global generator, follow the seed of the run."""

    def __init__(self, seed: int) -> None:
        """Prepares for loading a file."""
        self._seed = seed
        self._generator = LOADING_GENERATOR
        self._generator.seed(seed)
        self._has_been_called = False
        self._numpy: Any = None
        #: Seeds numpy's generator for an event; None if the file does not name that generator.
        self.seed_numpy: Callable[[int], None] | None = None
        for name in random.__all__:
            if hasattr(self._generator, name):
                self._redirect(name)

    def adopt_numpy(self, module: Any) -> None:
        """Seeds `numpy.random`, which has just been imported."""
        self._numpy = module
        module.seed(self._seed % 2**32)

    def finish_loading(self, names_numpy: bool) -> bool:
        """Switches to the seeds of events. Returns true if loading may have drawn a number."""
        is_used = self._generator.getstate() != random.Random(self._seed).getstate()
        if self._numpy is not None:
            state = self._numpy.get_state()
            is_used |= self._numpy.rand() != self._numpy.RandomState(self._seed % 2**32).rand()
            self._numpy.set_state(state)

        self._generator = vars(random)["_inst"] = GENERATOR
        for name in vars(REDIRECTED):
            setattr(random, name, getattr(GENERATOR, name))
        if names_numpy:
            with contextlib.suppress(ImportError):
                self._seed_numpy_for_each_event(importlib.import_module("numpy.random"))
        return is_used or self._has_been_called or names_numpy

    def _seed_numpy_for_each_event(self, module: Any) -> None:
        self.seed_numpy = real_seed = module.seed

        def noted_seed(seed: Any = None) -> None:
            GENERATOR.given_seed = -1
            real_seed(seed)

        # With these names, pickle finds the function.
        noted_seed.__module__ = module.__name__
        noted_seed.__qualname__ = "seed"
        module.seed = noted_seed

    def _redirect(self, name: str) -> None:
        """Replaces a function, so that `from random import choice` follows the switch, too."""

        def function(*arguments: Any, **options: Any) -> Any:
            self._has_been_called = True
            return getattr(self._generator, name)(*arguments, **options)

        function.__name__ = name
        function.__qualname__ = f"REDIRECTED.{name}"
        setattr(REDIRECTED, name, function)
        setattr(random, name, function)
