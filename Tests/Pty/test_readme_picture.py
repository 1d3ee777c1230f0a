"""The README's moving picture tells the story of its keys."""

import itertools
import re

import browser
from programs import ROOT

SCENES = {
    "grid": ["8 hops from n0", "All 25 nodes", "next: t"],
    "heap": ["heap beats grid", "All 25 nodes", "next: p cuts"],
    "cut": ["2 parts", "15 of 15", "p heal", "┗━"],
    "agreement": ["partition healed after", "Repaired", "next: i"],
    "batches": ["fewer messages, but slower", "50 values/s", "close-up", "a message carries"],
}


def scene(screen):
    text = browser.text(screen)
    names = (name for name, words in SCENES.items() if all(word in text for word in words))
    return next(names, None)


def test_the_five_scenes_occur_in_order_each_for_two_seconds():
    picture = (ROOT / "docs/pictures/opening.svg").read_text(encoding="utf-8")
    seconds = float(re.search(r'dur="([0-9.]+)s"', picture)[1])
    moments = [0.05 + half / 2 for half in range(int(2 * seconds))]
    scenes = [scene(screen) for screen in browser.screens(picture, moments)]
    lasting = [name for name, run in itertools.groupby(scenes) if name and len(list(run)) >= 4]

    assert 25 <= seconds <= 35
    # The loop starts at the end of the grid's scene, so that something soon moves.
    assert lasting[-1:] + lasting[:-1] == list(SCENES)
    # Some viewers show only the first frame, and others only the last.
    assert scenes[0] == scenes[-1] == "grid"


def test_something_moves_in_the_first_second():
    picture = (ROOT / "docs/pictures/opening.svg").read_text(encoding="utf-8")
    first, later = (browser.text(screen) for screen in browser.screens(picture, [0.05, 0.95]))

    assert " 0 messages in flight" in first
    assert re.search(r" [1-9]\d* messages in flight", later)
