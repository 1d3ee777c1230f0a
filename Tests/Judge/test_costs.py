"""Real programs: where their messages went, and the guide's way to a pass."""

import json
import re
from pathlib import Path

import pytest

from judge import run
from programs import DASHBOARD, LABORATORY, NODE

DOCS = Path(__file__).resolve().parents[2] / "docs"
FLOOD = DOCS / "examples/flood.py"
SMALL = "-w broadcast --node-count 5 --time-limit 4 --rate 10 --latency 100 --seed 1".split()


def program(text):
    path = Path("node.py").resolve()
    path.write_text(text)
    path.chmod(0o755)
    return str(path)


def report_on(path):
    return run(LABORATORY, "test", *"--challenge 3d --seed 1 --bin".split(), path).stdout


@pytest.mark.alone
def test_the_changes_in_the_guide_save_what_the_advice_predicts():
    report = report_on(str(FLOOD))
    predicted = re.search(r"To pass 3d with about (\S+) msgs/op", report)
    assert max(map(len, report.splitlines())) <= 80

    # A pane would cut the steps short.
    replay = run(DASHBOARD, "--replay", "store/latest", "--print", "120x40").stdout
    assert "gossip-lab report store/" in replay and "Use a star" not in replay

    text = FLOOD.read_text()
    guide = (DOCS / "guides/test-a-node.md").read_text()
    for old, new in re.findall(r"^-( .*)\n\+( .*)$", guide, re.MULTILINE):
        text = text.replace(old, new)

    measured = re.search(r"\nmessages +(\S+) msgs/op", report_on(program(text)))
    assert float(measured[1]) == pytest.approx(float(predicted[1]), rel=0.1)


def flood_with_field(encoded, decoded):
    """Returns the example with its values in `seen`, which its acknowledgements repeat."""
    start = '        reply = {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"]}\n'
    decoding = (
        '        if "seen" in body:\n'
        '            seen = body["seen"]\n'
        '            reply["seen"] = [seen]\n'
        f'            body["message"] = {decoded}\n')
    text = FLOOD.read_text().replace("message=value", f"seen={encoded}")
    # The audit would count the retries that a busy machine causes.
    text = text.replace("RETRY_SECONDS = 1", "RETRY_SECONDS = 60")
    return program(text.replace(start, start + decoding))


def views_of(path):
    """Returns the report on a small test, the explanation of a value, and the replay."""
    return (
        run(LABORATORY, "test", *SMALL, "--bin", path).stdout,
        run(LABORATORY, "explain", "3", "--trace", "store/latest").stdout,
        run(DASHBOARD, "--replay", "store/latest", "--print", "160x50").stdout)


def test_all_views_find_values_in_a_field_of_any_name():
    report, explanation, replay = views_of(flood_with_field("value", "seen"))
    assert "20.00 per value" in report and "unknown" not in report
    assert "\npropagation  min " in report and re.search(r"\nload +\S+ op/s\n", report)
    assert "20 carried it: 4 useful, 6 redundant, 10 control" in explanation
    assert "6 redundant, 10 control" in replay


def test_no_view_gives_times_or_outcomes_for_disguised_values():
    report, explanation, replay = views_of(flood_with_field("hex(value)", "int(seen, 16)"))
    assert "by outcome   unknown" in report and "propagation" not in report
    assert "value 3 reached every node\n" in explanation and "propagation" not in explanation
    assert "Unknown" in replay and "useful" not in replay and "median" not in replay


def test_no_view_loses_the_outcomes_because_zero_is_left_out():
    path = flood_with_field("value or None", "seen or 0")
    report, explanation, replay = views_of(path)
    assert "20.00 per value" in report and "unknown" not in report
    assert "20 carried it: 4 useful, 6 redundant, 10 control" in explanation
    assert "4 useful" in replay and "--value-keys" not in replay


@pytest.mark.parametrize("protocol, outcomes", [
    ("flood", {"useful", "redundant"}), ("acked-flood", {"useful", "redundant", "control"})])
def test_our_node_has_the_outcomes_of_its_simulation(protocol, outcomes):
    cluster = "--node-count 9 --rate 10 --time-limit 3 --latency 10 --seed 1 --format json".split()
    design = ["--protocol", protocol, "--gossip-mode", "none"]
    for command in ["run", *cluster], ["test", "-w", "broadcast", *cluster, "--bin", NODE, "--"]:
        servers = json.loads(run(LABORATORY, *command, *design).stdout)["net"]["servers"]
        counts = servers["by-outcome"]
        assert {name for name in counts if counts[name] > 0} == outcomes
        assert sum(counts.values()) == servers["send-count"]
