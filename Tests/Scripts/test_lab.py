"""scripts/lab: the build that it uses, and the arguments that it passes on."""

import pytest


@pytest.fixture
def machine(machine):
    """A machine on which the builds produce programs."""
    machine.add("gossip-tui-quick")
    machine.add("maelstrom-broadcast")
    machine.add("gossip-lab", 'echo "started by $GOSSIP_LAB_COMMAND with: $*"')
    machine.add_swift('*--product*) echo "built $*" >>calls ;;')
    return machine


def is_optimized(build):
    return "--configuration release" in build


def test_the_laboratory_joins_the_build_of_the_dashboard(machine):
    machine.run("scripts/run")
    assert machine.run("scripts/lab", "test") == "started by scripts/lab with: test\n"
    machine.run("scripts/lab", "run")
    dashboard, laboratory = machine.calls("built")
    assert laboratory == dashboard.replace("gossip-tui-quick", "gossip-lab")


def test_an_optimized_build_is_used_for_as_long_as_it_is_up_to_date(machine):
    said = machine.run("scripts/lab", "run", "--optimized", "heap")
    assert said.endswith("with: run heap\n")
    machine.run("scripts/lab", "run")
    [build] = machine.calls("built")
    assert is_optimized(build)


def test_the_arguments_of_a_node_are_not_those_of_the_script(machine):
    said = machine.run("scripts/lab", "test", "--", "--optimized", "-h")
    assert said.endswith("with: test -- --optimized -h\n")
    assert not any(map(is_optimized, machine.calls("built")))


@pytest.mark.parametrize("subcommand", ["bench", "advise"])
def test_some_subcommands_get_an_optimized_build_and_say_why(machine, subcommand):
    assert "--optimized" in machine.run("scripts/lab", subcommand, "--help")
    assert "so it needs an optimized build" in machine.run("scripts/lab", subcommand)
    assert list(map(is_optimized, machine.calls("built"))) == [False, True]


@pytest.mark.parametrize("options", [[], ["--optimized"]])
def test_a_protocol_gets_the_node_of_the_same_build(machine, options):
    machine.run("scripts/lab", *options, "test", "--protocol", "hub")
    laboratory, node = machine.calls("built")
    assert node == laboratory.replace("gossip-lab", "maelstrom-broadcast")
