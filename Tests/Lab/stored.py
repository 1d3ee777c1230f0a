"""The files of released versions, and the changelog's upgrade steps for their command lines."""

import shlex

from programs import ROOT

STORED = ROOT / "Tests/PromisesTests/Stored"

# The files whose runs used a model that has been removed.
EARLIER_MODELS = [
    "0.5.0/report-hub.json", "0.6.0/report-membership.json", "0.6.0/session-membership.json",
    "0.6.0/session-switch.json", "0.6.0/sweep.ndjson", "0.6.0/trace-membership.ndjson",
    "0.8.0/report-protocol.json", "0.8.0/session-protocol.json", "0.8.0/sweep-protocol.ndjson",
    "0.8.0/trace-protocol.ndjson", "0.9.0/hub-restart/report.json",
    "0.9.0/hub-restart/session.json", "0.9.0/hub-restart/sweep.ndjson",
    "0.9.0/hub-restart/trace.ndjson", "0.10.0/report-hub-legacy.json",
    "0.10.0/report-protocol-legacy.json", "0.10.0/session-hub-legacy.json",
    "0.10.0/session-protocol-legacy.json", "0.10.0/sweep-end-epidemic.ndjson",
    "0.10.0/sweep-end-hub.ndjson", "0.10.0/sweep-end-memberlist.ndjson",
    "0.11.0/session-old-model.json", "0.15.0/report-earlier-convergence.json",
    "0.15.0/report-earlier-copying.json", "0.15.0/report-earlier-memberlist.json",
    "0.15.0/session-earlier-version.json", "0.15.0/session-earlier.json",
    "0.15.0/sweep-earlier-both.ndjson", "0.15.0/sweep-earlier.ndjson",
    "0.15.0/trace-earlier.ndjson",
    "0.6.0/report-seeds.json",
]


def upgraded(line):
    """Returns the words of a command line that an earlier version has printed or accepted."""
    words = [
        "--runs" if word == "--seeds" else word
        for word in shlex.split(line) if "-legacy-" not in word or not word.startswith("--")]
    if "--do" in words:
        index = words.index("--do") + 1
        if "version=" not in words[index]:
            words[index] = f"version=0.15.0 {words[index]}"
    elif any("default-node" in word for word in words):
        words.append("--no-hand-off")

    has_latencies = "--latency-map" in words or "--link-latency" in words
    if has_latencies and "--network" not in words and "--do" not in words:
        words += ["--network", "maelstrom"]
    return words
