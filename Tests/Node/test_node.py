"""The node on real pipes: its lines, its end, its timers, and small clusters of it."""

import collections
import json
import os
import re
import signal
import subprocess
import threading
import time

import pytest

from cluster import Cluster
from node import broadcast, init, packet, processor_time
from programs import NODE, PATIENCE, ROOT

MEGABYTE = 1 << 20


def test_each_reply_is_flushed_while_the_input_stays_open(start):
    # Alone, it sends nothing but replies, however slow the machine is.
    node = start(node_count=1)
    for value in range(100):
        assert node.ask(broadcast(value))["type"] == "broadcast_ok"
    assert node.read() == list(range(100))
    assert node.finish() == (0, [], [])


def test_a_line_that_cannot_be_served_is_reported_and_changes_nothing(start):
    node = start(node_count=1)
    node.ask(broadcast("kept"))
    node.write(b"garbage\n")
    node.write(packet(broadcast("x" * (64 * MEGABYTE), msg_id=9)))
    assert node.read() == ["kept"]
    status, rest, errors = node.finish()
    assert (status, rest) == (0, [])
    garbage, too_long = errors
    assert garbage.startswith("maelstrom-broadcast: line skipped: ")
    assert "bytes; at most 67108864 are read" in too_long


def test_a_recorded_session_is_answered_request_by_request(start):
    session = (ROOT / "Tests/MaelstromTests/Recorded/n0.stdin").read_bytes()
    types = collections.Counter(json.loads(line)["body"]["type"] for line in session.splitlines())
    node = start(initialized=False)
    node.write(session)
    status, output, errors = node.finish()
    assert (status, errors) == (0, [])
    replies = collections.Counter(line["body"]["type"] for line in output)
    for request in ("init", "topology", "broadcast", "read", "gossip"):
        assert replies[request + "_ok"] == types[request]


def test_a_read_without_an_id_is_reported(start):
    node = start(node_count=1)
    node.send({"type": "read"})
    status, rest, [error] = node.finish()
    assert (status, rest) == (0, []) and "needs a msg_id" in error


def test_the_conversation_of_the_guide_is_real():
    guide = (ROOT / "docs/guides/maelstrom.md").read_text(encoding="utf-8")
    options, text = re.search(r"Start `maelstrom-broadcast (.*?)`.*?```text\n(.*?)```", guide, re.S).groups()
    lines = text.splitlines(keepends=True)
    ended = subprocess.run(
        [NODE, *options.split()], input="".join(line[2:] for line in lines if line[0] == ">"),
        capture_output=True, text=True, timeout=PATIENCE, check=True)
    assert ended.stdout == "".join(line for line in lines if line[0] != ">") != ""


# The end.


def test_no_input_at_all_is_no_error(start):
    assert start(initialized=False).finish() == (0, [], [])


def test_a_last_line_without_its_end_is_served(start):
    node = start()
    node.write(packet({"type": "read", "msg_id": 0})[:-1])
    status, rest, errors = node.finish()
    assert (status, errors) == (0, [])
    assert rest[0]["body"] == {"type": "read_ok", "in_reply_to": 0, "messages": []}


def test_an_end_in_mid_line_is_reported(start):
    node = start()
    node.write(packet({"type": "read", "msg_id": 0})[:-2])
    status, rest, errors = node.finish()
    assert (status, rest) == (0, [])
    assert len(errors) == 1 and "found the end" in errors[0]


def test_a_closed_output_ends_the_node_quietly():
    pipes = dict.fromkeys(("stdin", "stdout", "stderr"), subprocess.PIPE)
    with subprocess.Popen([NODE], **pipes) as process:
        process.stdout.close()
        process.stdin.write(packet(init()))
        process.stdin.close()
        assert process.wait(PATIENCE) == 0
        assert process.stderr.read().splitlines()[1:] == []


@pytest.mark.parametrize("options, protocol, warns", [
    ("", "hub, batches every 100 ms, compare vectors with 1 peer every 1 s", False),
    ("default-node", "hub, batches every 100 ms, compare vectors with 1 peer every 1 s", False),
    ("default-node --batch-interval 1s", "hub, batches every 1 s, compare vectors with 1", False),
    ("--gossip-mode vectors", "hub, batches every 100 ms, compare vectors with 1 peer", False),
    ("direct --gossip-mode vectors", "direct", False),
    ("blog-heap", "flood, push to 5 peers every 5 s, over heap", False),
    ("ring acked-flood", "acked-flood, repair by retries, over ring", False),
    ("--protocol hub --batch-interval 200ms", "hub, batches every 200 ms", False),
    ("--batch-interval 200ms", "hub, batches every 200 ms, compare vectors with 1", False),
    ("flood --batch-interval 200ms", "flood, batches every 200 ms", True),
    ("--topology grid", "flood, push to 4 peers every 1 s, over grid", False),
    ("--topology grid --gossip-mode none", "flood, no anti-entropy, over grid", True),
    ("flood --topology grid --gossip-mode push", "flood, push to 5 peers", False)])
def test_the_log_names_the_protocol_and_a_lack_of_repair(options, protocol, warns):
    log = subprocess.run(
        [NODE, *options.split()], input="", capture_output=True, text=True, timeout=PATIENCE,
        check=True).stderr
    assert log.startswith(f"maelstrom-broadcast: running {protocol}")
    assert ("warning: nothing repairs losses" in log) == warns


@pytest.mark.parametrize("options", ["default-node --topology heap", "direct ring", "push grid"])
def test_a_topology_without_effect_is_refused(options):
    ended = subprocess.run(
        [NODE, *options.split()], input=b"", capture_output=True, timeout=PATIENCE, check=False)
    assert ended.returncode == 2 and b"Error: the topology has no effect" in ended.stderr


@pytest.mark.skipif(not os.path.exists("/dev/full"), reason="needs a device that is always full")
def test_an_output_that_is_full_is_an_error():
    with open("/dev/full", "wb") as full:
        ended = subprocess.run(
            [NODE], input=packet(init()), stdout=full, stderr=subprocess.PIPE, timeout=PATIENCE)
    assert ended.returncode == 70
    assert b"stdout: No space left on device" in ended.stderr


def test_an_input_that_cannot_be_read_is_an_error():
    folder = os.open("/", os.O_RDONLY)
    ended = subprocess.run([NODE], stdin=folder, capture_output=True, timeout=PATIENCE)
    os.close(folder)
    assert ended.returncode == 70
    assert b"stdin: " in ended.stderr


def test_wrong_options_end_it_with_status_2_and_name_the_option():
    ended = subprocess.run([NODE, "--topology", "blob"], capture_output=True, timeout=PATIENCE)
    assert (ended.returncode, ended.stdout) == (2, b"")
    assert b"--topology" in ended.stderr


# Streams and timers.


def test_output_is_whole_and_in_order_when_its_reader_is_slow_and_pipes_do_not_block():
    input_read, input_write = os.pipe()
    output_read, output_write = os.pipe()
    os.set_blocking(input_read, False)
    os.set_blocking(output_write, False)
    process = subprocess.Popen([NODE], stdin=input_read, stdout=output_write)
    os.close(input_read)
    os.close(output_write)
    count = 20_000

    def feed():
        with os.fdopen(input_write, "wb") as stream:
            stream.write(packet(init()) + packet(broadcast("x" * 100)))
            for number in range(count):
                stream.write(packet({"type": "read", "msg_id": number}))

    thread = threading.Thread(target=feed)
    thread.start()
    with os.fdopen(output_read, "rb") as stream:
        lines = [json.loads(line)["body"] for line in stream]
    thread.join(PATIENCE)
    assert process.wait(PATIENCE) == 0
    numbers = [line["in_reply_to"] for line in lines if line["type"] == "read_ok"]
    assert numbers == list(range(count))


def test_it_survives_being_stopped_and_continued(start):
    node = start("--batch-interval", "1s")
    for _ in range(20):
        node.process.send_signal(signal.SIGSTOP)
        os.waitid(os.P_PID, node.process.pid, os.WSTOPPED)
        node.process.send_signal(signal.SIGCONT)
        assert node.read() == []


def test_a_node_that_wakes_up_late_reads_before_it_acts(start):
    node = start("--dissemination", "hub", "--batch-interval", "2s", node=1)
    node.send(broadcast(1))
    report = node.receive()["body"]
    node.process.send_signal(signal.SIGSTOP)
    os.waitid(os.P_PID, node.process.pid, os.WSTOPPED)
    # In less than three seconds without an answer, it would take the place of the hub.
    due = time.monotonic() + 3
    answer = {"says": "batch", "numbers": [*report["numbers"][:-1], 0, 0]}
    node.send({**report, **answer}, source="n0")
    node.send({"type": "read", "msg_id": 5})
    while time.monotonic() < due:
        time.sleep(0.01)
    node.process.send_signal(signal.SIGCONT)
    assert node.receive()["body"] == {"type": "read_ok", "in_reply_to": 5, "messages": [1]}


def receive_gossip(node, count):
    for _ in range(count):
        assert node.receive()["body"]["type"] == "gossip"


@pytest.mark.alone
def test_batches_come_at_their_interval_without_any_input(start):
    node = start("--batch-interval", "50ms", "--send-empty-batches", "flood", "star")
    node.read()
    receive_gossip(node, 1)
    beginning = time.monotonic()
    receive_gossip(node, 20)
    # A busy machine may skip some, but none comes early.
    assert 0.9 < time.monotonic() - beginning < 2


def test_timers_fire_while_input_floods_in(start):
    node = start("--batch-interval", "20ms", "--send-empty-batches", "flood", "star")
    node.send(broadcast("x" * 10_000))
    deadline = time.monotonic() + PATIENCE
    kinds = collections.Counter()
    request_count = 0
    while kinds["gossip"] < 25:
        assert time.monotonic() < deadline
        node.write(b"".join(packet({"type": "read", "msg_id": id}) for id in range(200)))
        request_count += 200
        # There are always requests that wait.
        while kinds["read_ok"] < request_count - 1_000:
            kinds[node.receive()["body"]["type"]] += 1


@pytest.mark.alone
def test_input_is_served_while_gossip_takes_longer_than_its_interval(start):
    node = start("--topology", "star", "--gossip-mode", "push", "--gossip-interval", "1ms")
    node.send(broadcast("x" * 20 * MEGABYTE))
    # Each line fills a pipe, so the node reads at most one of them at a time.
    line_count = 50
    node.write(b"".join(
        b" " * (64 << 10) + packet(broadcast(7, msg_id=number)) for number in range(line_count)))

    kinds = collections.Counter()
    while kinds["broadcast_ok"] < line_count:
        kinds[node.receive()["body"]["type"]] += 1
    assert kinds["gossip"] < line_count / 2
    receive_gossip(node, 2)


def test_it_starts_nearly_as_fast_as_the_smallest_program():
    with open(NODE, "rb") as program:
        if b"ld-linux" in program.read(4096):
            pytest.skip("only a static program starts so fast")

    def cost(program):
        """Returns the processor time in seconds until a program has answered its first line."""
        before = processor_time()
        for _ in range(30):
            subprocess.run([program], input=packet(init()), capture_output=True, check=True)
        return processor_time() - before

    # The other one returns its input.
    assert cost(NODE) < 4 * cost("cat")


def test_a_seed_decides_whom_repair_goes_to_and_without_one_each_start_differs(start):
    def peers(*seed):
        gossip = ["--gossip-mode", "push", "--gossip-interval", "5ms", "--gossip-fanout", "2"]
        node = start("flood", *gossip, *seed, node_count=25)
        node.read()
        return [node.receive()["dest"] for _ in range(40)]

    assert peers("--seed", "7") == peers("--seed", "7") != peers("--seed", "8")
    assert peers() != peers()


# Clusters. The test itself delivers their messages.


@pytest.mark.parametrize("options, before, after", [
    (["--dissemination", "flood"], ["n1", "n2", "n3"], ["n3"]),
    (["flood", "--topology", "line"], ["n1"], ["n1"]),
    (["--preset", "blog-heap"], ["n1", "n2"], ["n1", "n2"]),
])
def test_values_go_to_neighbours_of_the_options_else_of_the_topology_message_else_to_all(
        start, options, before, after):
    node = start(*options, node_count=4)

    def receivers(value):
        node.send(broadcast(value, msg_id=5))
        lines = []
        while not lines or lines[-1]["body"]["type"] != "broadcast_ok":
            lines.append(node.receive())
        return [line["dest"] for line in lines[:-1]]

    assert receivers(1) == before
    assert node.ask({"type": "topology", "topology": {"n0": ["n3"]}})["type"] == "topology_ok"
    assert receivers(2) == after


@pytest.mark.parametrize("options", [[], ["--seed", "1"], ["--preset", "frontier-3d"]])
def test_unless_options_say_how_a_node_sends_values_in_batches_to_a_hub(start, options):
    node = start(*options, node_count=4, node=3)
    for value in range(3):
        node.send(broadcast(value))
    report = next(line for line in iter(node.receive, None) if line["body"]["messages"])
    assert (report["dest"], report["body"]["says"]) == ("n0", "report")


def test_a_gossipsub_node_grafts_pushes_announces_and_serves(start):
    node = start("--dissemination", "gossipsub", "--d", "1", "--heartbeat-interval", "100ms",
                 "--mcache-len", "2000", node_count=3)
    node.send(broadcast("block"))
    graft, push, announcement = node.receive(), node.receive(), node.receive()
    assert graft["body"]["says"] == "GRAFT"
    assert (push["dest"], push["body"]["messages"]) == (graft["dest"], ["block"])
    assert (announcement["body"]["says"], announcement["body"]["about"]) == ("IHAVE", ["block"])
    request = {"src": announcement["dest"], "dest": "n0",
               "body": {**announcement["body"], "says": "IWANT"}}
    node.write(json.dumps(request).encode() + b"\n")
    reply = next(line for line in iter(node.receive, None) if line["body"]["says"] != "IHAVE")
    assert (reply["dest"], reply["body"]["messages"]) == (announcement["dest"], ["block"])
    assert reply["dest"] != graft["dest"]


def test_synchronous_nodes_that_start_one_after_another_have_the_same_rounds(start):
    # The first round is one interval after the start of the machine's clock. A node that counted
    # from its own start would begin it much later.
    def clock():
        return time.clock_gettime(time.CLOCK_MONOTONIC)

    moment = clock() + 5
    gossip = ["--gossip-mode", "push", "--gossip-clock", "synchronous", "--topology", "star"]
    gossip += ["--gossip-interval", f"{round(moment * 1_000)}ms"]
    nodes = [start("flood", *gossip, node=index) for index in range(2)]
    for node in nodes:
        node.read()
    for node in nodes:
        assert node.receive()["body"]["repair"]
        assert clock() >= moment - 0.001


def test_values_reach_every_node_and_repair_brings_what_a_cut_lost(start):
    options = ["--gossip-mode", "push", "--gossip-interval", "100ms", "--gossip-fanout", "2"]
    cluster = Cluster(start, 5, "flood", *options)
    others = ["n0", "n1", "n2", "n3"]
    cluster.cut("n4", others)
    for index, node in enumerate(cluster.nodes.values()):
        node.send(broadcast(index))
    cluster.wait_for([0, 1, 2, 3], others)
    cluster.wait_for([4], ["n4"])
    cluster.blocked.clear()
    cluster.wait_for([0, 1, 2, 3, 4])
