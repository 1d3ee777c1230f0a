"""Random keys, drags, commands and resizes against the dashboard's model, which must not crash,
and whose numbers must be those of the same session without a screen.

`DashboardDriver` plays them without a terminal or a clock, so a seed always gives the same screens.
A failure is shrunk to the shortest sequence of its lines that still fails.
"""

import os
import random
import string
import subprocess

import pytest

from programs import DRIVER, ROOT

STORED = ROOT / "Tests/PromisesTests/Stored"
VIEWS = {"map", "statistics", "messages", "nodes", "log"}

# The lines that lead to each kind of screen, and the mode that they must reach.
OPENINGS = {
    "intro": ("intro", ["intro"]),
    "grid": ("playground", []),
    "one node": ("playground", ["command node-count 1"]),
    "heap": ("playground", ["command preset blog-heap-batched"]),
    "named nodes": ("playground", [f"command topology {STORED}/0.7.0/towns.txt"]),
    "large graph": ("playground", ["command topology scale-free node-count 300"]),
    "wave": ("playground", ["key w"]),
    "membership": ("playground", ["command preset memberlist-lan"]),
    "push-sum": ("playground", ["command dissemination push-sum"]),
    "rumor": ("playground", ["command dissemination rumor"]),
    "front": ("playground", ["command node-count 3", "search F"]),
    "race": ("race", ["command race heap"]),
    "lesson": ("lesson", ["command lesson basics 6"]),
    "puzzle": ("puzzle", ["command lesson puzzles 1"]),
    "minimal run": ("minimal-run", [
        "command node-count 3 time-limit 1 loss 0.9 gossip-mode none rate 10", "command seek 60",
        *["wait 100"] * 40, "search S"]),
    "real broadcast": ("real-nodes", [f"replay {STORED}/0.7.0/store-graph", "command seek 1"]),
    "real kafka": ("real-nodes", [f"replay {STORED}/0.6.0/store-kafka", "command seek 1"]),
}

NAMED_KEYS = ["Space", "Tab", "Shift-Tab", "Enter", "Esc", "Backspace", "Delete", "PageUp",
              "PageDown", "Ctrl-U", "Ctrl-W", "Ctrl-L", "é", "ж"]
ARROWS = ["Up", "Down", "Left", "Right"]
# The keys that change nodes, links or messages, or that refer to them.
RISKY_KEYS = "AAXXaabxzodDuRtp.,"
TOPOLOGIES = ["ring", "star", "total", "tree4", "line", "scale-free", "small-world:4:0.1", "torus"]
SIZES = [(1, 1), (2, 60), (200, 2), (20, 8), (40, 12), (80, 24), (80, 24), (120, 40), (160, 50)]


def mouse(chance):
    def place():
        if chance.random() < 0.6:
            return f"n{chance.randrange(1000)}"
        return f"{chance.randrange(101)} {chance.randrange(101)}"

    start, end = place(), place()
    # A gesture may be interrupted by any other input.
    return chance.choice([
        [f"press {start}", f"release {start}"], [f"press {start}", f"drag {end}", f"release {end}"],
        [f"press {start}", f"drag {end}"], [f"release {end}"], [f"up {end}"], [f"down {end}"]])


def command(chance, commands):
    one, other = (f"n{chance.choice([0, 1, 2, 24, 25, chance.randrange(300)])}" for _ in "ab")
    return chance.choice([
        chance.choice(commands), chance.choice(commands), chance.choice(commands),
        f"node-count {chance.choice([1, 2, 3, 9, 10, 26, 60])}",
        f"topology {chance.choice(TOPOLOGIES)}",
        f"{chance.choice(['link', 'unlink', 'add-node', 'messages'])} {one} {other}",
        f"{chance.choice(['select', 'kill', 'remove-node', 'log', 'broadcast'])} {one}",
        f"{chance.choice(['value', 'message', 'drop message', 'seek'])} {chance.randrange(9)}"])


def random_input(chance, commands):
    """Returns the lines of one input."""
    columns, rows = chance.choice([*SIZES, (chance.randint(1, 130), chance.randint(1, 45))])
    keys = {"any": string.ascii_letters + string.digits + string.punctuation, "named": NAMED_KEYS,
            "arrow": ARROWS, "risky": RISKY_KEYS, "view": ["Tab", *"123456fP"]}
    kinds = {
        "any": 22, "named": 8, "arrow": 10, "risky": 16, "view": 6, "mouse": 7, "command": 8,
        "resize": 3, "wait": 14, "busy": 5, "paste": 1}
    kind = chance.choices(list(kinds), list(kinds.values()))[0]
    if kind in keys:
        return [f"key {chance.choice(keys[kind])}"]
    return {
        "mouse": mouse(chance), "command": [f"command {command(chance, commands)}"],
        "resize": [f"resize {columns} {rows}"], "busy": ["busy"], "paste": ["paste n1 漢字\tq"],
        "wait": [f"wait {chance.choice([30, 150, 150, 150, 4000])}"]}[kind]


def play(lines):
    """Returns the driver's process after it has played the lines, in an empty folder."""
    folder = f"run-{len(os.listdir())}"
    os.mkdir(folder)
    return subprocess.run(
        [DRIVER], input="".join(f"{line}\n" for line in lines), capture_output=True, text=True,
        cwd=folder, env={**os.environ, "XDG_STATE_HOME": os.path.abspath(folder)}, check=False)


def shrink(lines, fails):
    """Removes ever smaller chunks of lines, until the failure needs every line."""
    size = len(lines) // 2
    while size > 0:
        count = len(lines)
        for start in reversed(range(0, count, size)):
            rest = lines[:start] + lines[start + size:]
            if fails(rest):
                lines = rest
        if size > 1 or len(lines) == count:
            size //= 2
    return lines


def situations(lines):
    """Returns the mode, view and popup after each line, or fails with the shortest sequence."""
    result = play(lines)
    seen = [line.split() for line in result.stdout.splitlines()]
    if result.returncode != 0:
        shortest = shrink(lines[:len(seen) + 1], lambda rest: play(rest).returncode != 0)
        pytest.fail("\n".join([
            f"The dashboard crashed. To repeat it:\n{DRIVER} <<'END'", *shortest, "END",
            play(shortest).stderr]), pytrace=False)
    assert len(seen) == len(lines)
    return seen


def session(name, seed):
    """Returns an opening and 150 random inputs."""
    commands = subprocess.check_output([DRIVER, "commands"], text=True).splitlines()
    chance = random.Random(f"{name} {seed}")
    mode, opening = OPENINGS[name]
    lines = list(opening)
    for count in range(1, 151):
        lines += random_input(chance, commands)
        if count % 25 == 0:
            lines += ["wait 30", "audit"]
        # Random keys soon leave a mode. Most changes also discard the minimal run.
        if count % 25 == 0 and mode == "minimal-run":
            lines += ["intro", "key Esc", *opening]
        elif count % 25 == 0 and mode != "playground":
            lines += ["key Esc", *opening[-1:]]
    return lines


@pytest.mark.parametrize("seed", [pytest.param(0, marks=pytest.mark.smoke), *range(1, 6)])
@pytest.mark.parametrize("name", OPENINGS)
def test_random_input_does_not_crash_it(name, seed):
    mode, opening = OPENINGS[name]
    seen = situations(session(name, seed))
    assert not opening or seen[len(opening) - 1][0] == mode


@pytest.mark.smoke
def test_every_view_can_be_reached():
    assert {view for _, view, _ in situations(["key Tab"] * 2 * len(VIEWS))} >= VIEWS


@pytest.mark.smoke
@pytest.mark.parametrize("lines", [
    ["busy", "key A", "key Right", "key b", "key a", "key 2", "wait 30"],
], ids=" ".join)
def test_sequences_that_once_crashed_it(lines):
    assert situations(lines)[-1][0] == "playground"


@pytest.mark.smoke
def test_a_failure_is_shrunk_to_the_lines_that_cause_it():
    assert shrink(list(range(100)), lambda rest: {7, 8, 93} <= set(rest)) == [7, 8, 93]
    with pytest.raises(pytest.fail.Exception, match="<<'END'\nnonsense 0 0\nEND"):
        situations(["key t", "nonsense 0 0", "key p"])


@pytest.mark.smoke
def test_a_value_that_a_partition_delays_is_counted():
    lines = ["command gossip-mode none", "command speed 1", "key b", "wait 100",
             "command gossip-mode push", "key p", *["wait 100"] * 15, "key p", *["wait 100"] * 60]
    assert situations([*lines, "audit"])[-1][0] == "playground"
