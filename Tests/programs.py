"""The programs under test: those that the variables name, otherwise those of the checks."""

import os
import pathlib

ROOT = pathlib.Path(__file__).resolve().parents[1]
# The time limit for waiting in seconds. Only a failing test waits that long.
PATIENCE = 300
# The time limit for a change on a screen, in seconds of an idle machine.
SCREEN_PATIENCE = 30


def program(variable, name):
    """Returns the absolute path of a program. Links are kept: a program does what its name says."""
    return os.path.abspath(os.environ.get(variable, ROOT / ".build/programs/checked" / name))


DASHBOARD = program("GOSSIP_TUI", "gossip-tui")
LABORATORY = program("GOSSIP_LAB", "gossip-lab")
NODE = program("MAELSTROM_BROADCAST", "maelstrom-broadcast")
DRIVER = program("GOSSIP_DRIVER", "DashboardDriver")
