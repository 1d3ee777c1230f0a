"""The protocol that the node's options select, and whether it loses values."""

import functools
import os
import random
import re
import shlex
import subprocess

import pytest

from programs import LABORATORY, NODE, PATIENCE

DEFAULT = "hub, batches every 100 ms, compare vectors with 1 peer every 1 s"
PUSH = "--gossip-mode push --gossip-interval 1s --gossip-fanout 4"
VALUES = {
    "<duration>": ["0ms", "100ms", "700ms", "2s", "30s"], "<n>": ["1", "2", "4"], "<k>": ["2"],
    "<number>": ["0.2"], "<bytes>": ["100"], "--lifeguard": ["none"],
    "--gossip-mode": ["none", "push", "pull", "push-pull", "push-pull-digest", "vectors"],
    "--gossip-clock": ["periodic", "poisson", "synchronous"],
    "--batch-clock": ["periodic", "poisson", "synchronous"], "--gossip-peers": ["all", "neighbors"]}
TOPOLOGIES = ["grid", "line", "ring", "heap", "star", "tree4", "total"]


def log(line):
    """Returns what the node says about a command line."""
    ended = subprocess.run(
        [NODE, *shlex.split(line)], input="", capture_output=True, text=True, timeout=PATIENCE,
        check=False)
    assert ended.returncode == (2 if ended.stderr.startswith("Error") else 0), ended.stderr
    return ended.stderr


def help_between(start, end=None):
    text = subprocess.check_output([NODE, "--help-all"], text=True)
    return text[text.index(start):end and text.index(end, text.index(start))]


@functools.cache
def protocol_options():
    """Returns the spellings of each option of the built-in protocols, with values."""
    text = help_between("  --graft-after", "CLIENTS:") + help_between("  --round-int")
    found = re.findall(r"^  (--[\w-]+)(?:,| (<.*?>))", text, re.MULTILINE)
    return [
        [f"{name} {value}" for value in VALUES.get(name) or VALUES[kind]] if kind
        else [name, f"--no-{name[2:]}"] for name, kind in found]


@functools.cache
def survives_partition(line, node_count=5):
    """Cuts a cluster in two for longer than any cache lasts, until the writes end."""
    ended = subprocess.run(
        [LABORATORY, "test", "-w", "broadcast", "--node-count", str(node_count),
         "--time-limit", "15", "--rate", "2", "--fault", "partition n0,n1 at 1s", "--seed", "1",
         "--bin", NODE, "--", "--seed", "1", *shlex.split(line)],
        capture_output=True, text=True, timeout=PATIENCE, check=False)
    if "does not let programs be traced" in ended.stdout:
        pytest.skip("without virtual time, these runs would take hours")
    assert ended.stdout.startswith(("VALID", "INVALID")), ended.stdout + ended.stderr
    return ended.stdout.startswith("VALID") and "final reads lack" not in ended.stdout


@pytest.mark.parametrize("line, protocol", [
    ("--challenge 3c", DEFAULT),
    ("--challenge 3e --seed 1", DEFAULT),
    ("--challenge 3d --node-count 5000", DEFAULT),
    ("--challenge 3c --gossip-mode vectors", DEFAULT),
    ("--gossip-interval 1s", DEFAULT),
    ("--no-durable", DEFAULT),
    ("--gossip-fanout 1 --gossip-clock periodic --gossip-relay", DEFAULT),
    ("--batch-interval 100ms --gossip-interval 1s", DEFAULT),
    ("--challenge 3d --fanout 2", DEFAULT.replace("1 peer", "2 peers")),
    ("--gossip-interval 2s", DEFAULT.replace("1 s", "2 s")),
    ("--batch-interval 100ms", DEFAULT),
    ("--challenge 3e --batch-interval 2s", DEFAULT.replace("100 ms", "2 s")),
    ("--gossip-mode push", "hub, batches every 100 ms, push to 1 peer every 1 s"),
    ("--challenge 3d heap", "flood, push to 4 peers every 1 s, over heap"),
    ("heap --gossip-interval 2s", "flood, push to 4 peers every 2 s, over heap"),
    ("--topology 3d", "flood, push to 4 peers every 1 s, over grid3d"),
    ("heap --gossip-mode none", "flood, no anti-entropy, over heap"),
    ("flood --batch-interval 1s", "flood, batches every 1 s, no anti-entropy, over Maelstrom's"),
    ("flood --challenge 3e", "flood, no anti-entropy, over grid")])
def test_options_select_a_protocol(line, protocol):
    assert f"maelstrom-broadcast: running {protocol}" in log(line)


@pytest.mark.parametrize("line", ["--rate 5", "--probe-interval 2s memberlist"])
def test_the_node_names_an_option_that_only_a_simulation_has(line):
    assert f"'{line.split()[0]}' has no effect" in log(line)


@pytest.mark.parametrize("line", [
    "--send-empty-batches", "--no-gossip-relay", "--batch-clock poisson", "--strict-rounds",
    "--gossip-peers neighbors", "--graft-after 1s", "--hand-off heap",
    "--batch-clock poisson heap"])
def test_an_option_that_the_protocol_has_no_use_for_is_refused(line):
    assert log(line).startswith(f"Error: '{line.split()[0]}' ")


@pytest.mark.parametrize("line", ["3a", "3b", "3c", "3d", "3D", "3e", "heap 3d", "flood 3d"])
def test_the_name_of_a_challenge_is_refused(line):
    said = log(line)
    assert said.startswith(f"Error: '{line.split()[-1]}' is a challenge")
    assert ("write 'grid3d'" in said) == line.lower().endswith("3d")


@pytest.mark.parametrize("line", [
    "heap --gossip-interval 30s", "tree4 --gossip-mode pull --gossip-fanout 1",
    "star --gossip-peers neighbors", "--batch-interval 20s --gossip-interval 20s"])
def test_a_repair_that_comes_too_late_needs_a_named_design(line):
    design = re.search("name the design: '(.*?)'", log(line))[1]
    assert log(f"{design} {line}").startswith("maelstrom-broadcast: running")


# A periodic timer has its phase on the machine's clock, so even rare repair may come in time.
# The seed alone decides when a Poisson timer fires.
@pytest.mark.parametrize("line", [
    "flood", "gossipsub", "memberlist-wan flood --gossip-clock poisson"])
def test_the_partition_defeats_a_node_without_enough_repair(line):
    assert not survives_partition(line)


@pytest.mark.parametrize("design", [
    "flood", "flood line", "plumtree", "gossipsub", "direct", "none"])
def test_a_design_without_repair_says_how_to_add_it(design):
    assert f"For repair, use '{PUSH}'" in log(design)
    assert "warning" not in log(f"{design} {PUSH}")
    assert survives_partition(f"{design} {PUSH}")


@pytest.mark.long
@pytest.mark.parametrize("seed", range(4))
def test_random_options_are_refused_or_turn_repair_off_or_lose_nothing(seed):
    draw = random.Random(seed)
    # Most options belong to other protocols, so those of the hub and the flood are favoured.
    usual = [option for option in protocol_options() if re.search("batch|gossip-|hand", option[0])]
    outcomes = []
    for _ in range(40):
        options = draw.sample(draw.choice([usual, usual, protocol_options()]), draw.randint(1, 3))
        topology = draw.choice(["", draw.choice(TOPOLOGIES)])
        line = " ".join([topology, *map(draw.choice, options)])
        if log(line).startswith("Error"):
            outcomes.append("refused")
        elif "--gossip-mode none" not in line:
            assert survives_partition(line, draw.choice([5, 5, 25])), line
            outcomes.append("whole")
    assert outcomes.count("refused") >= 5 and outcomes.count("whole") >= 5


@pytest.mark.parametrize("mistake, rest", [
    ("heep", ""), ("--heap", ""), ("--batch", "50ms"), ("--acks", ""), ("--gossip", ""),
    ("--topology hub", ""), ("--protocol heap", ""), ("--gossip-intervall", "1s"), ("5", "")])
def test_a_corrected_spelling_survives_a_partition(mistake, rest):
    spelling = re.search("[Dd]id you mean '(.*?)'", log(f"{mistake} {rest}"))[1]
    assert survives_partition(f"{spelling} {rest}")


def test_the_advice_on_durable_nodes_survives_a_partition(folder):
    option = re.search("'(--data-dir FOLDER)'", log("--durable"))[1]
    assert survives_partition(option.replace("FOLDER", f"{folder}/values"))


def help_entries():
    """Returns the options of the full help: the name, whether it is a flag, and the summary."""
    text = subprocess.check_output([NODE, "--help-all"], text=True)
    found = re.findall(r"^  (--[\w-]+)(,?)(.*?)(?=^  --|^\S|\Z)", text, re.MULTILINE | re.DOTALL)
    return [(name, comma == ",", " ".join(summary.split())) for name, comma, summary in found]


def test_typing_a_default_of_the_help_leaves_the_default_node():
    accepted = 0
    for name, is_flag, summary in help_entries():
        default = re.search(r"\(default: (?:the design's, such as )?([\w.]+)", summary)
        if not default:
            continue
        flag = name if default[1] == "on" else f"--no-{name[2:]}"
        line = flag if is_flag else f"{name} {default[1]}"
        # The node refuses the options of other protocols, and words such as `random`.
        said = log(line)
        if not said.startswith("Error"):
            assert f"running {DEFAULT}\n" in said, line
            accepted += 1
    assert accepted > 15


@pytest.mark.long
def test_the_examples_of_the_help_test_the_node(folder):
    (folder / "maelstrom-broadcast").symlink_to(NODE)
    # The laboratory takes Maelstrom's options, and stands in for it.
    for name in "maelstrom", "gossip-lab":
        (folder / name).write_text(f'#!/bin/sh\nexec {LABORATORY} "$@"\n')
        (folder / name).chmod(0o755)

    examples = help_between("EXAMPLES:", "USAGE:").removeprefix("EXAMPLES:")
    said = subprocess.check_output(
        ["sh", "-ec", examples.replace(" test ", " test --seed 1 ")], text=True, timeout=PATIENCE,
        env=os.environ | {"PATH": f"{folder}:{os.environ['PATH']}"})
    assert len(re.findall("^VALID", said, re.MULTILINE)) == examples.count(" test ") == 3


def test_each_option_that_only_the_tester_has_leads_to_the_tester():
    text = subprocess.check_output([LABORATORY, "test", "--help-all"], text=True)
    # `--node` names a node there, but is more likely to be short for `--node-count` here.
    options = set(re.findall(r"^  (?:-\w, )?(--[\w-]+)", text, re.MULTILINE)) - {"--node"}
    for option in options - {name for name, _, _ in help_entries()}:
        said = log(option)
        assert "Unknown option" not in said or "Run 'gossip-lab test'" in said, option


@pytest.mark.parametrize("line, advice", [
    ("test -w broadcast", "Run 'gossip-lab test'"),
    ("test --challenge 3b", "Run 'gossip-lab test'"),
    ("--verbose", "'gossip-lab test --log-net-send'")])
def test_a_command_line_for_a_harness_leads_to_the_tester(line, advice):
    assert advice in log(line)
