"""scripts/build-node: the build that it uses, and the path that it prints."""

import os
import pathlib

import pytest


@pytest.fixture
def machine(machine):
    """A machine on which the builds produce programs."""
    machine.add("gossip-tui-quick")
    machine.add("maelstrom-broadcast", "echo the node runs")
    machine.add_swift('*--product* | *--build-tests) echo "built $*" >>calls ;;')
    return machine


def test_the_quick_node_joins_the_build_of_the_dashboard(machine):
    for command in ("run", "build-node --quick", "run", "build-node --quick"):
        machine.run(*f"scripts/{command}".split())
    dashboard, node = machine.calls("built")
    assert node == dashboard.replace("gossip-tui-quick", "maelstrom-broadcast")


def test_after_the_tests_it_prints_a_path_that_works_anywhere_without_a_build(machine, monkeypatch):
    machine.run("scripts/test")
    machine.add("swift", "exit 1")
    monkeypatch.chdir("Sources")
    [path] = machine.run("../scripts/build-node", "--quick").splitlines()
    assert os.path.isabs(path) and path.endswith("/maelstrom-broadcast")
    assert machine.run(path) == "the node runs\n"


def test_a_changed_source_is_compiled(machine):
    path = machine.run("scripts/build-node", "--quick").strip()
    later = os.path.getmtime(f"{path}.built") + 1
    pathlib.Path("Sources/New.swift").touch()
    os.utime("Sources/New.swift", (later, later))
    machine.run("scripts/build-node", "--quick")
    assert len(machine.calls("built")) == 2


def test_the_quick_node_does_not_stand_in_for_the_optimized_node(machine):
    quick = machine.run("scripts/build-node", "--quick").strip()
    announcement, path = machine.run("scripts/build-node").splitlines()
    assert "building an optimized maelstrom-broadcast" in announcement and path != quick
    assert "--configuration release" in machine.calls("built")[-1]


@pytest.mark.parametrize("arguments, status", [("--help", 0), ("--quik", 2), ("--quick heap", 2)])
def test_other_arguments_get_the_usage_and_no_build(machine, arguments, status):
    said = machine.run("scripts/build-node", *arguments.split(), status=status)
    assert said.startswith("usage:") and not os.path.exists("calls")
