"""Runs maelstrom-broadcast with real pipes."""

import json
import os
import queue
import resource
import subprocess
import threading

from programs import NODE, PATIENCE

INTRODUCTION = (b"maelstrom-broadcast: running ", b"maelstrom-broadcast: warning: nothing repairs")


def packet(body, source="c1", destination="n0"):
    return json.dumps({"id": 1, "src": source, "dest": destination, "body": body}).encode() + b"\n"


def init(node_count=2, node=0):
    names = [f"n{index}" for index in range(node_count)]
    return {"type": "init", "msg_id": 1, "node_id": f"n{node}", "node_ids": names}


def broadcast(message, **keys):
    return {"type": "broadcast", "message": message, **keys}


def processor_time():
    """Returns the seconds that ended child processes have spent, however busy the machine was."""
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return usage.ru_utime + usage.ru_stime


class Node:
    """A running program whose output is collected as it comes."""

    def __init__(self, *options):
        self.process = subprocess.Popen(
            [NODE, *options],
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            stderr=subprocess.PIPE,
            bufsize=0,
        )
        self.lines = queue.Queue()
        self.errors = []
        self.threads = [
            threading.Thread(target=self._collect, args=(self.process.stdout, self.lines.put)),
            threading.Thread(target=self._collect, args=(self.process.stderr, self.errors.append)),
        ]
        for thread in self.threads:
            thread.start()

    @staticmethod
    def _collect(stream, take):
        with os.fdopen(os.dup(stream.fileno()), "rb") as lines:
            for line in lines:
                take(line)

    def write(self, data):
        view = memoryview(data)
        while view:
            view = view[self.process.stdin.write(view) :]

    def send(self, body, source="c1"):
        self.write(packet(body, source))

    def receive(self):
        line = self.lines.get(timeout=PATIENCE)
        assert line.endswith(b"\n"), line[-100:]
        return json.loads(line)

    def ask(self, body):
        """Returns the reply to `body`. Messages that come before it are dropped."""
        self.send({**body, "msg_id": 77})
        while True:
            reply = self.receive()["body"]
            if reply.get("in_reply_to") == 77:
                return reply

    def read(self):
        return self.ask({"type": "read"})["messages"]

    def finish(self):
        """Ends the input; returns the exit status, the remaining output, and the errors."""
        self.close()
        rest = []
        while not self.lines.empty():
            rest.append(json.loads(self.lines.get()))
        errors = [line.decode() for line in self.errors if not line.startswith(INTRODUCTION)]
        return self.process.returncode, rest, errors

    def close(self):
        self.process.stdin.close()
        self.process.wait(PATIENCE)
        for thread in self.threads:
            thread.join(PATIENCE)
        self.process.stdout.close()
        self.process.stderr.close()

    def kill(self):
        if self.process.poll() is None:
            self.process.kill()
        self.close()
