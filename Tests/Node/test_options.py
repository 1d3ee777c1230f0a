"""The protocol that the node's options select, and its advice, followed literally."""

import functools
import json
import os
import re
import shlex
import subprocess

import pytest

from programs import LABORATORY, NODE, PATIENCE

DEFAULT = "hub, batches every 100 ms, compare vectors with 1 peer every 1 s"
PUSH = "--gossip-mode push --gossip-interval 1s --gossip-fanout 4"
VALUES = {
    "<duration>": "700ms", "<n>": "2", "<k>": "2", "<number>": "0.2", "<bytes>": "100",
    "--gossip-mode": "none", "--gossip-clock": "poisson", "--batch-clock": "poisson",
    "--gossip-peers": "neighbors", "--lifeguard": "none", "--d-high": "9", "--mcache-len": "9"}


def log(line):
    """Returns what the node says about a command line."""
    ended = subprocess.run(
        [NODE, *shlex.split(line)], input="", capture_output=True, text=True, timeout=PATIENCE,
        check=False)
    assert ended.returncode == (2 if ended.stderr.startswith("Error") else 0), ended.stderr
    return ended.stderr


def suggestions(line):
    return [options.strip() for options in re.findall("Try: maelstrom-broadcast(.*)", log(line))]


def help_between(start, end):
    text = subprocess.check_output([NODE, "--help-all"], text=True)
    return text[text.index(start):text.index(end, text.index(start))]


def protocol_options():
    """Returns each option of the built-in protocols, with a value."""
    text = help_between("  --graft-after", "CLIENTS:") + help_between("  --round-int", "REPEATING")
    found = re.findall(r"^  (--[\w-]+)(?:,| (<.*?>))", text, re.MULTILINE)
    return [f"{name} {VALUES.get(name) or VALUES[kind]}" if kind else name for name, kind in found]


def designs():
    """Returns the names of all presets and protocols."""
    text = help_between("  --preset", "  --durable") + help_between("PROTOCOL:", "  --set")
    return re.findall(r"^      ([\w-]+): ", text, re.MULTILINE)


@functools.cache
def survives_partition(line, node_count=5):
    """Cuts a cluster in two for longer than any cache lasts, until the writes end."""
    # Its topology gives each node 20 neighbours.
    size = "25" if "ethereum" in line else str(node_count)
    ended = subprocess.run(
        [LABORATORY, "test", "-w", "broadcast", "--node-count", size, "--time-limit", "15",
         "--rate", "2", "--fault", "partition n0,n1 at 1s", "--seed", "1", "--bin", NODE,
         "--", "--seed", "1", *shlex.split(line)],
        capture_output=True, text=True, timeout=PATIENCE, check=False)
    if "does not let programs be traced" in ended.stdout:
        pytest.skip("without virtual time, these runs would take hours")
    assert ended.stdout.startswith(("VALID", "INVALID")), ended.stdout + ended.stderr
    return ended.stdout.startswith("VALID") and "final reads lack" not in ended.stdout


def follow_advice(lines, node_count=5):
    """Checks each command that the node suggests for `lines`, and returns their number."""
    count = 0
    for line in lines:
        for message in log(line).splitlines():
            is_complaint = message.startswith("Error") or "warning" in message
            assert not is_complaint or "Try: maelstrom-broadcast" in message, line
        for suggested in suggestions(line):
            assert not re.search("Error|warning", log(suggested)), (line, suggested)
            assert survives_partition(suggested, node_count), (line, suggested)
            count += 1
    return count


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
    # These ran a flood in released versions.
    ("--batch-interval 100ms", "flood, batches every 100 ms, no anti-entropy, over Maelstrom's"),
    ("--challenge 3e --batch-interval 1s", "flood, batches every 1 s, no anti-entropy, over grid"),
    ("--challenge 3d heap", "flood, no anti-entropy, over heap"),
    ("--gossip-mode push --gossip-interval 1s", "flood, push to 5 peers every 1 s"),
    ("--no-send-empty-batches", "flood, no anti-entropy"),
    ("3d", "flood, no anti-entropy, over grid3d")])
def test_options_select_a_protocol(line, protocol):
    assert f"maelstrom-broadcast: running {protocol}" in log(line)


@pytest.mark.parametrize("line", [
    "--send-empty-batches", "--no-gossip-relay", "--rate 5", "--probe-interval 2s memberlist"])
def test_the_node_names_an_option_that_it_ignores(line):
    assert f"'{line.split()[0]}' has no effect" in log(line)


@pytest.mark.parametrize("line, suggested", [
    ("3c", ""),
    ("--probe-interval 2s", ""),
    ("blog-heap 3e", f"blog-heap {PUSH}"),
    ("--batch-interval 100ms", "default-node --batch-interval 100ms"),
    ("--batch-interval=1s --data-dir 'a b'", "default-node --batch-interval 1s --data-dir 'a b'"),
    ("heap --gossip-interval 2s", f"--topology heap {PUSH}"),
    ("hub --graft-after 1s --seed 7", f"--protocol hub {PUSH} --seed 7"),
    ("epidemic 3c --seed 7", "--seed 7")])
def test_a_suggestion_keeps_the_design_and_has_a_tested_repair(line, suggested):
    assert suggestions(line) == [suggested]


@pytest.mark.parametrize("line", ["3d", "--topology 3d", "3d 3c", "3d --gossip-interval 2s"])
def test_a_suggestion_does_not_call_a_topology_like_a_challenge(line):
    assert suggestions(line)[-1] == f"--topology grid3d {PUSH}"
    for suggested in suggestions(line):
        assert suggestions(suggested) == []


@functools.cache
def invalid_runs(line):
    """Simulates a node under Maelstrom's partitions, with 30 seeds for 5 and for 25 nodes."""
    # A real node ignores the clients and the network of its preset.
    load = "--rate 10 --time-limit 20 --recovery 10 --nemesis partition --runs 30 --format json"
    invalid = []
    for size in ["5", "25"]:
        ended = subprocess.run(
            [LABORATORY, "run", *shlex.split(line or "default-node"), "--node-count", size,
             *load.split()], capture_output=True, text=True, timeout=PATIENCE, check=False)
        assert ended.stdout, ended.stderr
        series = json.loads(ended.stdout)
        assert series["seeds"]["count"] == 30
        invalid += [(size, seed) for seed in series["invalid-seeds"]]
    return invalid


@pytest.mark.parametrize("line", [
    "3c", "--batch-interval 0ms", "--batch-interval 1s", "--batch-interval 20s",
    "--batch-interval 1s --send-empty-batches", "heap --gossip-interval 5s --gossip-fanout 1",
    "line --batch-interval 1s --retry-interval 1s",
    "line --batch-interval 60s --retry-interval 60s",
    "line --gossip-peers neighbors --no-gossip-relay --gossip-clock poisson --strict-rounds",
    "--gossip-interval 9s 3c", "hub --batch-interval 30s 3c", "frontier-3e 3e", "blog-heap 3c",
    "plumtree line --graft-after 60s", "gossipsub ring --heartbeat-interval 60s",
    "memberlist 3c", "rumor --round-interval 60s", "infect-and-die --fanout 1", "direct", "none",
    "push-sum 3c", "pull 3c"])
def test_each_kind_of_suggestion_repairs_partitions_in_time(line):
    (suggested,) = suggestions(line)
    assert invalid_runs(suggested) == [], suggested


def test_a_slow_repair_fails_those_runs():
    assert invalid_runs("heap --gossip-mode push --gossip-interval 5s --gossip-fanout 1")


# A periodic timer has its phase on the machine's clock, so even rare repair may come in time.
# The seed alone decides when a Poisson timer fires.
@pytest.mark.parametrize("line", [
    "flood", "gossipsub", "memberlist-wan flood --gossip-clock poisson"])
def test_the_partition_defeats_a_node_without_enough_repair(line):
    assert not survives_partition(line)


@pytest.mark.long
@pytest.mark.parametrize("design", ["", "heap", "hub"])
def test_the_advice_on_any_option_survives_a_partition(design):
    assert follow_advice(f"{design} {option}" for option in protocol_options()) > 30


@pytest.mark.long
@pytest.mark.parametrize("options", ["", "ring", "3c", "--gossip-mode none"])
def test_the_advice_on_any_preset_or_protocol_survives_a_partition(options):
    assert follow_advice(f"{design} {options}" for design in designs()) > 5


@pytest.mark.parametrize("line", [
    "3a", "3b", "3c", "3d", "3e", "heap 3d", "3d --topology ring", "--challenge 3c heap",
    "--retry-interval 1s --gossip-interval 1s", "--graft-after 1s --d 3",
    "--gossip-mode none --gossip-fanout 2", "--nemesis-interval 5",
    "flood --gossip-mode vectors", "memberlist --gossip-mode vectors",
    "heap --gossip-mode vectors", "tree4 push --gossip-interval 1s", "line none",
    "--retry-interval 30s", "heap --gossip-interval 30s", "3c --retry-interval 1s",
    "--batch-interval 20s --retry-interval 200ms"])
def test_the_advice_on_other_mistakes_survives_a_partition(line):
    assert follow_advice([line], node_count=25) > 0


@pytest.mark.parametrize("mistake, rest", [
    ("heep", ""), ("--heap", ""), ("--batch", "50ms"), ("--acks", ""), ("--gossip", ""),
    ("--topology hub", ""), ("--protocol heap", ""), ("--gossip-intervall", "1s"), ("5", "")])
def test_a_corrected_spelling_survives_a_partition_or_gets_the_advice_for_that(mistake, rest):
    spelling = re.search("[Dd]id you mean '(.*?)'", log(f"{mistake} {rest}"))[1]
    line = f"{spelling} {rest}"
    assert follow_advice([line]) > 0 or survives_partition(line)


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


@pytest.mark.parametrize("line", [
    "--batch-interval 100ms", "--topology grid", "--no-send-empty-batches",
    "--batch-clock periodic", "--gossip-peers all", "--no-strict-rounds", "--no-legacy-memberlist"])
def test_the_help_says_which_options_select_a_flood(line):
    option = line.split()[0].replace("--no-", "--")
    (summary,) = (summary for name, _, summary in help_entries() if name == option)
    assert "selects a flood without repair" in summary
    assert re.search("running flood, .*no anti-entropy", log(line))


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
