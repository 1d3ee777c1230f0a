"""Traces: their events, their files, and logs for ShiViz."""

import collections
import json
import os
import pathlib
import re
import signal
import subprocess
import sys

import pytest

from laboratory import LONG_RUN, contents, limit_files, output, refusal, run
from programs import LABORATORY, PATIENCE, ROOT

CTRL_C = "\x03"
SMALL = ["--node-count", "5", "--time-limit", "1", "--recovery", "2s"]
# The first line of a trace from an older version.
OLD = '{"trace":1,"version":"0.0.1","scenario":{}}\n'
ALL_FAULTS = [
    "--nemesis", "partition,kill,pause,loss,duplicate,clog", "--nemesis-interval", "0.2"]
# Different protocols and networks, and every kind of fault.
SCENARIOS = {
    "flood": SMALL,
    "latency and loss": [*SMALL, "--latency-dist", "exponential", "--loss", "0.1"],
    "batches": [*SMALL, "--topology", "heap", "--batch-interval", "50ms", "--send-empty-batches"],
    "digests": [
        *SMALL, "--dissemination", "none", "--gossip-mode", "push-pull-digest",
        "--gossip-interval", "100ms", "--gossip-fanout", "1"],
    "push and pull": [*SMALL, "--gossip-mode", "push-pull", "--gossip-interval", "100ms"],
    "trees": [*SMALL, "--dissemination", "plumtree"],
    "hub": [*SMALL, "--dissemination", "hub", "--batch-interval", "100ms"],
    "deaths": [*SMALL, "--dissemination", "memberlist", "--time-limit", "12", "--fault", "kill n3 at 1s"],
    "all faults": [*SMALL, *ALL_FAULTS],
    "all faults on an ideal network": [
        *SMALL, *ALL_FAULTS, "--network", "ideal", "--topology", "heap", "--gossip-mode", "push",
        "--gossip-interval", "100ms"],
    "time-outs": [*SMALL, "--time-limit", "8", "--fault", "pause n3 at 0.5s for 7s"],
}
every_scenario = pytest.mark.parametrize("options", SCENARIOS.values(), ids=SCENARIOS)


def trace(*options):
    """Returns the head, the events and the end of a trace."""
    head, *events, end = map(json.loads, output("trace", *options).splitlines())
    return head, events, end


# Events.


@every_scenario
def test_the_events_are_as_many_as_the_report_counts(options):
    head, events, end = trace(*options)
    report = json.loads(run("run", "--format", "json", *options).stdout)
    assert head.pop("trace") == 1
    assert head == {name: report[name] for name in head} and "scenario" in head
    assert (end["event"], end["event-count"]) == ("end", len(events))
    assert end["digest"] == report["digest"]
    count = collections.Counter(event["event"] for event in events)
    drops = collections.Counter(event.get("reason") for event in events)
    servers, clients = report["net"]["servers"], report["net"]["clients"]
    assert servers["msg-count"] == count["sent"]
    assert servers["recv-count"] == count["delivered"]
    assert servers["duplicate-count"] == count["duplicated"]
    assert servers["cut-count"] == drops["cut"]
    assert servers["lost-count"] == drops["lost"]
    assert servers["down-count"] == drops["down"]
    assert servers["value-count"] == sum(len(event.get("values", [])) for event in events)
    assert clients["timeout-count"] == count["timed-out"]
    assert clients["msg-count"] == count["invoked"] + count["completed"]
    times = [event["at-us"] for event in [*events, end]]
    assert times == sorted(times)


@pytest.mark.parametrize("name", ["flood", "batches", "digests", "push and pull"])
def test_every_node_learns_every_broadcast_once_when_nothing_fails(name):
    _, events, _ = trace(*SCENARIOS[name])
    broadcast_count = sum(
        event["event"] == "completed" and event["action"] == "broadcast" for event in events)
    assert broadcast_count > 30
    learned = [
        (event["node"], event["value"]) for event in events if event["event"] == "learned"]
    assert len(learned) == len(set(learned)) == 5 * broadcast_count


@every_scenario
def test_each_event_is_possible_after_those_before_it(options):
    messages, copies, held = {}, collections.Counter(), collections.defaultdict(set)
    down, arrived = set(), None
    for event in trace(*options)[1]:
        kind = event["event"]
        if kind == "sent":
            assert event["message"] == len(messages)
            messages[event["message"]] = event
            copies[event["message"]] = 1
        elif kind in ("delivered", "dropped", "duplicated"):
            sent = messages[event["message"]]
            assert (event["from"], event["to"]) == (sent["from"], sent["to"])
            assert event["sent-at-us"] == sent["at-us"]
            copies[event["message"]] += 1 if kind == "duplicated" else -1
            assert copies[event["message"]] >= 0
            if kind == "delivered":
                assert event["to"] not in down
                arrived = sent
        elif kind == "learned":
            assert event["value"] not in held[event["node"]]
            held[event["node"]].add(event["value"])
            if event["from"] is not None:
                assert (event["from"], event["node"]) == (arrived["from"], arrived["to"])
                assert event["value"] in arrived["values"]
        elif kind == "killed":
            down |= set(event["nodes"])
            for node in event["nodes"]:
                held[node] = set()
        elif kind == "restarted":
            down -= set(event["nodes"])


def test_every_event_has_the_members_that_its_page_lists():
    page = (ROOT / "docs/reference/traces.md").read_text(encoding="utf-8").split("## Messages")[0]
    listed = {
        row[1]: set(re.findall(r"`([a-z-]+)`", row[2]))
        for row in re.finditer(r"^\| `([a-z-]+)` \| ([^|]*) \|", page, re.MULTILINE)}
    seen = collections.defaultdict(set)
    for options in SCENARIOS.values():
        _, events, end = trace(*options)
        for event in [*events, end]:
            members = set(event) - {"at-us", "event"}
            if event["event"] == "sent":
                payload = members - {"message", "from", "to", "kind"}
                assert payload in ({"values"}, {"digest"}, {"values", "wanted"}) or (
                    {"values", "says"} <= payload <= {"values", "says", "about", "numbers"})
            elif event["event"] in listed:
                assert members == listed[event["event"]], event
            seen[event["event"]] |= members
    assert seen["sent"] == listed["sent"]
    # Only the dashboard makes such changes.
    assert set(listed) - set(seen) == {"changed"}


def test_blocked_links_are_those_over_which_messages_are_cut():
    _, events, _ = trace(
        *SMALL, "--topology", "total", "--fault", "cut n0|n1,n3 at 0.2s for 0.3s",
        "--fault", "cut n4>n2 at 0.2s for 0.3s", "--network", "ideal")
    # There are three such events: the first cut alone, both cuts, and the second cut alone.
    _, cut, *_ = [event["links"] for event in events if event["event"] == "partitioned"]
    blocked = {
        (source, destination) for entry in cut
        for source in entry["from"] for destination in entry["to"] if source != destination}
    assert blocked == {("n0", "n1"), ("n0", "n3"), ("n1", "n0"), ("n3", "n0"), ("n4", "n2")}
    dropped = {(event["from"], event["to"]) for event in events if event["event"] == "dropped"}
    assert dropped == blocked


def test_a_trace_is_a_contender():
    output("trace", *SMALL, "--loss", "0.5", "--output", "trace.ndjson")
    race = output("race", "trace.ndjson", "total", *SMALL, "--runs", "2")
    assert re.search(r"loss +0\.5 +0\n", race)


# Files and pipes.


@pytest.mark.parametrize("form", ["ndjson", "shiviz"])
def test_a_file_has_what_stdout_has_and_nothing_is_beside_it(form):
    pathlib.Path("trace.ndjson").write_text(OLD)
    options = [*SMALL, "--format", form]
    assert output("trace", *options, "--output", "trace.ndjson") == ""
    assert contents() == {"trace.ndjson": output("trace", *options).encode()}


def test_a_run_that_is_not_valid_has_a_trace_too():
    assert run("run", *SMALL, "--loss", "1").returncode == 1
    output("trace", *SMALL, "--loss", "1")


def test_a_file_that_cannot_be_is_refused_before_anything_runs():
    pathlib.Path("notes.txt").write_text("notes\n")
    for path, part in (
        (".", "it is a directory: give the name of a file"),
        ("notes.txt", "a file of another kind exists: delete it, or choose another name"),
        ("", "'--output' needs the name of a file"),
    ):
        refusal("trace", *LONG_RUN, "--output", path, says=["'--output", part])


@pytest.mark.parametrize("limit", [1_000, 100_000])
def test_a_file_that_becomes_too_long_leaves_what_was_there(limit):
    pathlib.Path("trace.ndjson").write_text(OLD)
    refusal(
        "trace", "--output", "trace.ndjson", preexec_fn=limit_files(limit),
        says=["'--output trace.ndjson'", "File too large", "make room"])


def test_a_full_disk_is_an_error_and_nothing_is_left_behind(small_disk):
    refusal(
        "trace", "--output", "disk/trace.ndjson",
        says=["'--output disk/trace.ndjson'", "No space left on device", "make room"])


@pytest.mark.skipif(not os.path.exists("/dev/full"), reason="this system has no /dev/full")
@pytest.mark.parametrize("command", [
    ("trace",), ("run",), ("race", "grid", "heap", "--runs", "1"), ("sweep", "--runs", "1"),
], ids=lambda command: command[0])
def test_a_full_disk_behind_stdout_is_an_error(command):
    with open("/dev/full", "w", encoding="utf-8") as full:
        refusal(
            *command, "--time-limit", "1", stdout=full,
            says=["standard output: No space left on device"])


@pytest.mark.parametrize("form", ["ndjson", "shiviz"])
def test_a_reader_who_leaves_ends_the_trace_without_a_word(start, form):
    process = start("trace", *LONG_RUN, "--format", form)
    assert process.stdout.readline() != ""
    process.stdout.close()
    assert process.wait(PATIENCE) == -signal.SIGPIPE
    assert process.stderr.read() == ""


def test_ctrl_c_ends_the_output_after_a_whole_line_without_the_end(start):
    process = start("trace", *LONG_RUN)
    lines = [process.stdout.readline() for _ in range(10)]
    process.send_signal(signal.SIGINT)
    text = "".join(lines) + process.stdout.read()
    assert process.wait(PATIENCE) == 130
    assert process.stderr.read() == ""
    assert text.endswith("}\n")
    events = [json.loads(line) for line in text.splitlines()]
    assert events[-1]["event"] != "end"
    pathlib.Path("trace.ndjson").write_text(text)
    refusal("replay", "trace.ndjson", says=[f"'trace.ndjson' ends after line {len(events)}, "])


def test_ctrl_c_leaves_the_file_that_was_there_and_progress_is_shown_until_then(start_in_terminal):
    pathlib.Path("trace.ndjson").write_text(OLD)
    session = start_in_terminal(
        LABORATORY, "trace", *LONG_RUN, "--output", "trace.ndjson", columns=100)
    session.wait_for("million events")
    assert re.match(r"0 %, \d+\.\d million events", session.text)
    session.press(CTRL_C)
    session.assert_ends(130)
    assert contents() == {"trace.ndjson": OLD.encode()}


def test_memory_does_not_grow_with_the_trace():
    def peak(seconds):
        with open(os.devnull, "w", encoding="utf-8") as nowhere:
            process = subprocess.Popen(
                [LABORATORY, "trace", "--time-limit", str(seconds)], stdout=nowhere)
            _, status, usage = os.wait4(process.pid, 0)
        process.returncode = os.waitstatus_to_exitcode(status)
        assert process.returncode == 0
        return usage.ru_maxrss * (1 if sys.platform == "darwin" else 1024)

    # Ten times as many events: a million more, each of which would take 80 bytes or more.
    assert peak(100) - peak(10) < 20e6


# Logs for ShiViz.


def log(*options):
    """Returns the events that ShiViz finds in a log, each as node, clock and words.

    The first line of the log is the expression that ShiViz uses.
    """
    expression, separator, lines = output("trace", "--format", "shiviz", *options).split("\n", 2)
    assert separator == ""
    # Python writes named groups with a P, and ShiViz matches whole lines.
    pattern = re.compile("^" + expression.replace("(?<", "(?P<") + "$", re.MULTILINE)
    matches = list(pattern.finditer(lines))
    assert "".join(match[0] + "\n" for match in matches) == lines
    return [(match["host"], json.loads(match["clock"]), match["event"]) for match in matches]


@every_scenario
def test_the_clocks_are_vector_clocks(options):
    so_far, former = collections.Counter(), {}
    for node, clock, _ in log(*options):
        so_far[node] += 1
        assert next(iter(clock)) == node
        assert clock[node] == so_far[node]
        for other, time in clock.items():
            assert 1 <= time <= so_far[other]
        # The clock includes everything that the node knew before.
        for other, time in former.get(node, {}).items():
            assert clock[other] >= time
        former[node] = clock
    assert set(so_far) <= {f"n{number}" for number in range(5)}


@every_scenario
def test_every_message_that_arrives_brings_the_clock_of_its_sender(options):
    events = [event for event in trace(*options)[1] if event["event"] in ("sent", "delivered")]
    drawn, now = [], collections.defaultdict(dict)
    for node, clock, words in log(*options):
        if " sends " in words or " receives " in words:
            drawn.append((node, clock, now[node]))
        now[node] = clock
    assert len(drawn) == len(events)
    sent = {}
    for event, (node, clock, before) in zip(events, drawn):
        expected = collections.Counter(before)
        if event["event"] == "sent":
            assert event["from"] == node
            sent[event["message"]] = clock
        else:
            assert event["to"] == node
            expected |= collections.Counter(sent[event["message"]])
        expected[node] = before.get(node, 0) + 1
        assert clock == expected


def test_the_words_say_what_a_node_did():
    words = [text for _, _, text in log(*SCENARIOS["all faults"]) + log(*SCENARIOS["digests"])]
    for pattern in (
        r"a client broadcasts \d+", r"sends \d+ to n\d", r"receives \d+ from n\d, new",
        r"receives \d+ from n\d, known", r"answers a read with \d+ values", "crashes",
        "restarts without any values", "pauses", "continues",
        r"sends a digest of \d+ values to n\d \(request\)",
        r"sends [\d, ]+ to n\d \(request for \d+ values?\)",
        r"receives [\d, ]+ from n\d \(repair\), new",
    ):
        assert any(re.fullmatch(r"\d+\.\d{3} s  " + pattern, text) for text in words), pattern
