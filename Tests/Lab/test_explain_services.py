"""Explanations from the logs of nodes that call a service, such as lin-kv."""

import pathlib

import pytest

from laboratory import output, refusal, run
from programs import ROOT

# Two of these nodes exchange their values only through a key-value store.
NODE_WITH_STORE = """\
#!/usr/bin/env python3
import json, sys

def send(dest, **body):
    print(json.dumps({"src": me, "dest": dest, "body": body}), flush=True)

values = set()
for line in sys.stdin:
    message = json.loads(line)
    me, body = message["dest"], message["body"]
    kind, reply = body["type"], {}
    if kind == "broadcast":
        values.add(body["message"])
        send("lin-kv", type="write", msg_id=1, key=me, value={"messages": list(values)})
    if kind == "read":
        reply["messages"] = list(values)
        send("lin-kv", type="read", msg_id=2, key="n1" if me == "n0" else "n0")
    if kind == "read_ok":
        values.update(body["value"]["messages"])
    if "in_reply_to" not in body:
        send(message["src"], type=kind + "_ok", in_reply_to=body["msg_id"], **reply)
"""


@pytest.mark.parametrize("value", ["1", "--lost", "--slowest"])
def test_a_counter_in_a_service_has_no_value_to_explain(value):
    store = ROOT / "Tests/PromisesTests/Stored/0.6.0/store-counter"
    refusal("explain", value, "--trace", store, says=["they broadcast none at all"])


def test_a_value_that_travels_through_a_service_is_explained():
    node = pathlib.Path("node.py")
    node.write_text(NODE_WITH_STORE)
    node.chmod(0o755)
    run("test", "-w", "broadcast", "--node-count", "2", "--time-limit", "2", "--rate", "20",
        "--seed", "1", "--bin", "./node.py")
    assert "value 0 reached every node" in output("explain", "0", "store/latest")
