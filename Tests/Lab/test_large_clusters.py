"""Runs whose cost grows with the square of the cluster."""

import pytest

from laboratory import run

LARGE = ["--preset", "memberlist-lan", "--node-count", "1280", "--rate", "0"]


@pytest.mark.parametrize("command", ["run", "sweep"])
def test_a_partition_of_a_large_cluster_is_announced_with_its_limit(start, command):
    process = start(command, *LARGE, "--fault", "partition majority at 5s for 30s")
    line = process.stderr.readline()
    assert "square of '--node-count'" in line and "limit" in line


def test_a_single_crash_is_not():
    assert run("run", *LARGE, "--do", "engine=3 kill n3@0.1 end@0.2").stderr == (
        "gossip-lab: the simulation may have been corrected after version 0.6.0, "
        "so details may differ\n")
