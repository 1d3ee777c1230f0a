"""Our own node as real processes that are killed."""

import pathlib

import pytest

from judge import run
from programs import LABORATORY, NODE


def test_nodes_with_a_folder_lose_nothing_even_if_all_are_killed(folder):
    ended = run(
        LABORATORY, "test", "-w", "broadcast", "--node-count", "5", "--rate", "50",
        "--time-limit", "6", "--recovery", "5s", "--seed", "3", "--nemesis", "kill",
        "--nemesis-interval", "1", "--fault", "kill * at 3s for 1s",
        "--bin", NODE, "--", "--data-dir", str(folder / "data"))
    assert (ended.returncode, ended.stderr) == (0, "")
    assert "5 nodes were killed" in ended.stdout
    assert len(list(pathlib.Path("data").iterdir())) == 5


def kill_each_node_in_turn(*node):
    """Kills five nodes under load, each twice, and lets the cluster recover between the crashes."""
    faults = [f"--fault=kill n{turn % 5} at {1_013 + 4_037 * turn}ms for 300ms" for turn in range(10)]
    return run(
        LABORATORY, "test", "-w", "broadcast", "--node-count", "5", "--rate", "100",
        "--latency", "100", "--time-limit", "40", "--seed", "3", *faults, "--bin", NODE, "--", *node)


@pytest.mark.long
def test_the_default_node_loses_nothing_in_a_crash_of_any_one_node():
    ended = kill_each_node_in_turn()
    assert ended.returncode == 0 and "final reads lack" not in ended.stdout, ended.stdout
    assert "5 nodes were killed" in ended.stdout


@pytest.mark.long
def test_the_same_crashes_lose_values_without_the_hand_off():
    ended = kill_each_node_in_turn("--no-hand-off")
    assert ended.returncode == 1 and "lost" in ended.stdout, ended.stdout
