"""Hostile input: its cost must be in proportion to its length, and the node must survive it."""

import json
import random
import subprocess
import sys

import pytest

from node import Node, broadcast, init, packet, processor_time
from programs import NODE, PATIENCE

MEGABYTE = 1 << 20
LINE_LIMIT = 64 * MEGABYTE


def nested(depth, innermost):
    return '{"a":' * depth + json.dumps(innermost) + "}" * depth


def object_with(keys):
    return json.dumps(dict.fromkeys(keys, 0))


def gossip(texts):
    """Returns a line with these values, given as JSON."""
    line = packet({"type": "gossip", "msg_id": 5, "messages": [0]}, source="n1")
    return line.replace(b"[0]", f"[{','.join(texts)}]".encode())


MARKS = "t" + "\u0315\u0300" * 100_000
# Lines that would take minutes if their cost grew faster than their length.
HOSTILE = {
    "deeply nested objects that differ only inside":
        gossip([nested(500, index) for index in range(200)] * 2),
    "lists that differ only in their kinds of emptiness": gossip(
        "[" + ",".join("{}" if index >> bit & 1 else "[]" for bit in range(14)) + "]"
        for index in range(1 << 14)),
    "a string of many escapes": gossip(['"' + r"\n\u00e9" * 200_000 + '"']),
    "a key and a name with many marks on one letter":
        packet({"type": "read", "msg_id": 5, MARKS: 1}, source=MARKS),
    "many small objects after a large one": gossip(
        [object_with("x" * 50_000 + str(index) for index in range(100))]
        + [object_with([str(index)]) for index in range(50_000)]),
}


def cost(line):
    """Returns the processor time in seconds that a node needs to answer a line."""
    before = processor_time()
    node = Node()
    try:
        node.send(init())
        node.receive()
        node.write(line)
        assert node.receive()["body"]["type"] in ("gossip_ok", "read_ok")
    finally:
        node.kill()
    return processor_time() - before


@pytest.mark.parametrize("line", HOSTILE.values(), ids=HOSTILE)
def test_no_line_costs_much_more_than_a_plain_one_of_the_same_length(line):
    plain = gossip(f'"{number:06}"' for number in range(len(line) // 9))
    assert cost(line) < 10 * cost(plain)


def test_a_full_set_beyond_the_limit_goes_in_several_lines(start):
    node = start("--dissemination", "flood")
    values = [letter * (LINE_LIMIT // 2) for letter in "ab"]
    for value in values:
        node.send({"type": "gossip", "messages": [value]}, source="n1")
    node.send({"type": "gossip", "messages": [], "pull": True}, source="n1")
    received = []
    while len(received) < 2:
        line = node.lines.get(timeout=PATIENCE)
        assert len(line) <= LINE_LIMIT + 1
        received += json.loads(line)["body"]["messages"]
    is_whole = received == values
    assert is_whole


@pytest.mark.skipif(sys.platform != "linux", reason="reads /proc")
def test_what_one_line_causes_is_written_as_it_comes_however_slow_the_reader():
    values = [f"{index} " + "x" * 1_000 for index in range(4_000)]
    with subprocess.Popen(
            [NODE, "flood", "total"], stdin=subprocess.PIPE, stdout=subprocess.PIPE) as node:
        gossip = packet({"type": "gossip", "msg_id": 5, "messages": values}, source="n1")
        node.stdin.write(packet(init(60)) + gossip)
        node.stdin.flush()
        byte_count = 0
        for line in node.stdout:
            byte_count += len(line)
            if b'"gossip_ok"' in line:
                break
        with open(f"/proc/{node.pid}/status", encoding="ascii") as status:
            peak = next(line for line in status if line.startswith("VmHWM:"))
        node.stdin.close()
    assert byte_count > 58 * sum(map(len, values))
    assert int(peak.split()[1]) * 1024 < byte_count / 4


@pytest.mark.parametrize("place", range(8))
def test_no_number_of_another_node_is_too_large_for_a_hub(start, place):
    node = start(node=1)
    numbers = [0, 0, 0, 0, 0, 1, 0, 0]
    for number in (2**52, 2**63 - 1, -2**63):
        numbers[place] = number
        node.send({"type": "gossip", "messages": [], "says": "batch", "numbers": numbers}, "n0")
        assert node.ask(broadcast(place))["type"] == "broadcast_ok"


def random_value(chance, depth=0):
    """Returns a random JSON text, sometimes very long or nested too deeply."""
    if chance.randrange(50) == 0:
        return json.dumps("x" * chance.randrange(MEGABYTE))
    kind = chance.randrange(8 if depth < 4 else 5)
    if kind == 0:
        return nested(chance.randrange(600), depth)
    if kind < 5:
        texts = ["0", "-1.50e3", "null", "true", '""', r'"\ud83d\ude00\n"', '"é"', "[]", "{}"]
        return chance.choice(texts)
    items = [random_value(chance, depth + 1) for _ in range(chance.randrange(5))]
    if kind == 5:
        return "{" + ",".join(f'"{chance.choice("abé")}":{item}' for item in items) + "}"
    return "[" + ",".join(items) + "]"


def random_line(chance):
    """Returns a request of any kind with random values, sometimes damaged."""
    body = chance.choice([
        '"type":"broadcast","message":VALUE', '"type":"gossip","messages":[VALUE]',
        '"type":"gossip","messages":VALUE,"digest":VALUE', '"type":"topology","topology":VALUE',
        '"type":"gossip","messages":[],"wanted":[VALUE]', '"type":VALUE', '"type":"read"',
        '"type":"init","node_id":"n1","node_ids":VALUE', '"type":"read","in_reply_to":VALUE',
    ]).replace("VALUE", random_value(chance))
    source = chance.choice(["c1", "n1", "x"])
    line = bytearray(f'{{"src":"{source}","dest":"n0","body":{{{body}}}}}'.encode())
    for _ in range(chance.choice([0, 0, 1, 3])):
        line[chance.randrange(len(line))] = chance.randrange(256)
    return bytes(line) + b"\n"


def test_a_node_lives_through_random_lines_with_all_it_had(start):
    chance = random.Random(1)
    node = start(
        "flood", "--gossip-mode", "push-pull-digest", "--gossip-interval", "500ms", "--seed", "1")
    node.ask(broadcast("kept"))
    for _ in range(10):
        data = b"".join(random_line(chance) for _ in range(100))
        while data:
            size = chance.randrange(1, 200_000)
            node.write(data[:size])
            data = data[size:]
        assert "kept" in node.read()
    status, _, errors = node.finish()
    assert status == 0
    assert all(len(error) < 400 for error in errors)
