"""The time, the rounds and the messages until most nodes know, against a count from the trace."""

import csv
import json
import math
import pathlib
import re

import pytest

from laboratory import output, refusal, run

ROUND_US = 250_000
EPIDEMIC = ["--preset", "epidemic", "--gossip-peers", "all", "--node-count", "60"]
DYING = ["infect-and-die", "--until-converged", "--node-count", "50", "--fanout", "2"]
FLOOD = ["--until-converged", "--node-count", "49"]
LOAD = ["--rate", "20", "--time-limit", "1", "--recovery", "5"]


def report(*options):
    return json.loads(run("run", *options, "--format", "json").stdout)


def spreads(options):
    """Returns each value's history in the trace: (time, informed, live, messages) per event."""
    head, *events = map(json.loads, run("trace", *options).stdout.splitlines())
    live = head["scenario"]["node-count"]
    holders, messages, histories = {}, {}, {}
    for event in events:
        changed = []
        if event["event"] == "learned":
            holders.setdefault(event["value"], set()).add(event["node"])
            changed = [event["value"]]
        elif event["event"] == "killed":
            live -= len(event["nodes"])
            holders = {value: nodes - set(event["nodes"]) for value, nodes in holders.items()}
            changed = list(holders)
        elif event["event"] == "sent" and holders:
            has_value = event["kind"] == "dissemination" and event.get("values")
            changed = [event["values"][0] if has_value else max(holders)]
            messages[changed[0]] = messages.get(changed[0], 0) + 1
        for value in changed:
            state = (event["at-us"], len(holders[value]), live, messages.get(value, 0))
            histories.setdefault(value, []).append(state)
    return list(histories.values())


def state_at(history, time):
    return [state for state in history if state[0] <= time][-1]


def coverage(history, percent):
    """Returns the milliseconds, the rounds and the messages until that share; None for never."""
    start = history[0][0]
    for time, informed, live, _ in history:
        if informed * 100 >= percent * live:
            rounds = time // ROUND_US - start // ROUND_US
            return {"time": (time - start) / 1000, "rounds": rounds,
                    "messages": state_at(history, time)[3]}
    return None


@pytest.mark.parametrize("options", [
    EPIDEMIC, [*EPIDEMIC, "--gossip-mode", "pull"], [*EPIDEMIC, "--latency", "0"],
    [*EPIDEMIC, "--fault", "kill n0-n19 at 1900ms"], ["rumor", "--until-converged"], DYING,
    FLOOD, [*FLOOD, "--network", "ideal"], LOAD, [*LOAD, "--network", "ideal"],
    [*LOAD, "acked-flood", "--batch-interval", "100ms"],
    [*LOAD, "push-pull", "--gossip-clock", "synchronous"]], ids=" ".join)
def test_the_metrics_equal_a_count_from_the_trace(options):
    histories = spreads(options)
    propagation = report(*options)["propagation"]
    names = ["time", "rounds", "messages"] if "rounds" in propagation else ["time", "messages"]
    for percent in 90, 95:
        counted = [found for history in histories if (found := coverage(history, percent))]
        expected = {
            name: pytest.approx(sum(found[name] for found in counted) / len(counted))
            if len(counted) == len(histories) else None for name in names}
        assert propagation[f"until-{percent}-percent-of-nodes"] == {
            "reached-count": len(counted), **expected}


def test_a_run_without_values_has_no_coverage():
    propagation = report("--rate", "0", "--time-limit", "1")["propagation"]
    assert propagation["until-90-percent-of-nodes"] == {"reached-count": 0}


def test_the_text_has_the_figures_or_never():
    found = coverage(spreads(EPIDEMIC)[0], 90)
    line = f"to 90 %      {found['time']:.0f} ms, {found['rounds']} rounds, {found['messages']} mes"
    assert line in output("run", *EPIDEMIC)
    assert "to 90 %      never\nto 95 %      never\n" in run("run", *DYING).stdout
    assert "to 90 %" not in output("run", *LOAD)


def test_runs_with_one_value_have_quantiles_over_the_runs():
    runs = [report(*EPIDEMIC, "--seed", str(seed))["propagation"] for seed in range(42, 47)]
    text = output("run", *EPIDEMIC, "--runs", "5")
    for name, times in [
            ("propagation", [one["latencies"]["1"] for one in runs]),
            ("to 95 %", [one["until-95-percent-of-nodes"]["time"] for one in runs])]:
        low, _, median, _, high = (f"{time:.0f}" for time in sorted(times))
        assert low != high
        assert f"{name:13}min {low}  p50 {median}  p95 {high}  p99 {high}  max {high} ms\n" in text
    assert "quantiles over 5 runs" in text


def test_a_series_counts_the_runs_that_never_get_there():
    options = [*DYING, "--fanout", "3", "--runs", "10"]
    never_count = sum(
        report(*DYING, "--fanout", "3", "--seed", str(seed))["propagation"]["reached-share"] < 0.95
        for seed in range(42, 52))
    assert 1 < never_count < 10
    text = run("run", *options).stdout
    assert re.search(rf"^time to 95 % coverage, ms +never[ -]+in {never_count} runs$", text, re.M)
    assert re.search(r"^to 95 % +min \d+ .*\d ms  .*max never$", text, re.M)
    mean = report(*options)["means"]["propagation.until-95-percent-of-nodes.time"]
    assert (mean["mean"], mean["never-count"]) == (None, never_count)


@pytest.mark.parametrize("goal", [
    "time-to-95 <= 2s", "messages-to-95 <= 400", "messages-to-95 < never",
    "messages-to-95-1 < 8 * nodes"])
def test_a_goal_is_not_met_by_never(goal):
    text = run(
        "sweep", *DYING[:-1], "1,8", "--runs", "3", "--format", "text", "--goal", goal).stdout
    assert re.search(r"^cheapest +fanout 8", text, re.M), text


def test_a_stored_run_without_the_metrics_replays():
    stored = report(*EPIDEMIC) | {"version": "0.10.0"}
    for percent in 90, 95:
        del stored["propagation"][f"until-{percent}-percent-of-nodes"]
    pathlib.Path("runs.ndjson").write_text(json.dumps(stored, separators=(",", ":")) + "\n")
    assert run("replay", "runs.ndjson").returncode == 0
    assert "rounds" in output("report", "runs.ndjson")
    refusal("report", "runs.ndjson", "--goal", "rounds-to-90 <= 30", says=["no stored run has"])


def test_a_stored_run_answers_a_goal():
    line = output("run", *EPIDEMIC, "--format", "ndjson")
    rounds = json.loads(line)["propagation"]["until-90-percent-of-nodes"]["rounds"]
    answer = output("report", "-", "--goal", "rounds-to-90 <= 30", input=line)
    assert re.search(rf"^cheapest .*rounds-to-90 {rounds:.2f}", answer, re.M), answer


def curve(*options):
    return list(csv.DictReader(output("explain", *options, "--format", "csv").splitlines()))


def test_explain_has_the_informed_nodes_and_the_messages_after_each_round():
    (history,) = spreads(EPIDEMIC)
    rows = curve(*EPIDEMIC)
    assert [int(row["round"]) for row in rows] == list(range(len(rows)))
    assert len(rows) - 1 == report(*EPIDEMIC)["propagation"]["rounds"]
    text = output("explain", *EPIDEMIC)
    for number, row in enumerate(rows):
        _, informed, live, messages = state_at(history, (number + 1) * ROUND_US - 1)
        assert [int(row[name]) for name in ("informed", "live", "messages")] == [
            informed, live, messages]
        assert re.search(rf"^{number} +{informed} +[\d.]+ % +{messages}$", text, re.M)


def test_rounds_that_are_not_synchronous_are_intervals():
    options = [*EPIDEMIC, "--gossip-clock", "poisson"]
    rounds = report(*options)["propagation"]["until-90-percent-of-nodes"]["rounds"]
    first = next(row for row in curve(*options) if int(row["informed"]) >= 54)
    assert int(first["round"]) == math.ceil(rounds) != rounds


def test_without_rounds_the_curve_has_a_row_for_each_instant():
    history = spreads([*LOAD, "--network", "ideal"])[3]
    rows = curve("3", *LOAD, "--network", "ideal")
    assert rows[-1]["informed"] == "25" and {row["round"] for row in rows} == {""}
    for row in rows:
        time = history[0][0] + 1000 * int(row["milliseconds"])
        _, informed, _, messages = state_at(history, time)
        assert (int(row["informed"]), int(row["messages"])) == (informed, messages)


def test_the_curve_of_no_value_has_only_a_header():
    ended = run("explain", "--lost", *LOAD, "--format", "csv")
    assert (ended.returncode, ended.stdout) == (0, "round,milliseconds,informed,live,messages\n")
    assert ended.stderr
