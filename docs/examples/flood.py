#!/usr/bin/env python3
"""A flood with acknowledgements and retries. It is correct, but too costly for challenge 3d."""

import itertools
import json
import sys
import threading
import time
from typing import Any

RETRY_SECONDS = 1


class Flood:
    def __init__(self) -> None:
        self.name = ""
        self.neighbors: list[str] = []
        self.values: set[int] = set()
        self.ids = itertools.count(1)
        # The receiver, the value and the time of each unacknowledged message, by its ID.
        self.pending: dict[int, tuple[str, int, float]] = {}
        self.lock = threading.Lock()

    def send(self, receiver: str, **body: object) -> None:
        print(json.dumps({"src": self.name, "dest": receiver, "body": body}), flush=True)

    def push(self, peer: str, value: int) -> None:
        message_id = next(self.ids)
        self.pending[message_id] = (peer, value, time.monotonic())
        self.send(peer, type="broadcast", message=value, msg_id=message_id)

    def handle(self, source: str, body: dict[str, Any]) -> None:
        if "in_reply_to" in body:
            self.pending.pop(body["in_reply_to"], None)
            return

        reply = {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"]}
        if body["type"] == "init":
            self.name = body["node_id"]
        elif body["type"] == "topology":
            self.neighbors = body["topology"][self.name]
        elif body["type"] == "read":
            reply["messages"] = list(self.values)
        elif body["message"] not in self.values:
            self.values.add(body["message"])
            for peer in self.neighbors:
                self.push(peer, body["message"])
        self.send(source, **reply)

    def keep_retrying(self) -> None:
        while True:
            time.sleep(RETRY_SECONDS)
            with self.lock:
                for message_id, (peer, value, sent_at) in list(self.pending.items()):
                    if time.monotonic() - sent_at >= RETRY_SECONDS:
                        del self.pending[message_id]
                        self.push(peer, value)


node = Flood()
threading.Thread(target=node.keep_retrying, daemon=True).start()
for line in sys.stdin:
    message = json.loads(line)
    with node.lock:
        node.handle(message["src"], message["body"])
