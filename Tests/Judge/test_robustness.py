"""Nodes that print too much, runs that are cut short, and full disks."""

import os
import pathlib
import resource
import shutil
import signal
import subprocess
import sys

import pytest

from judge import command, run, unwrapped, wait_until
from programs import LABORATORY, NODE, PATIENCE, ROOT

NOISY = ROOT / "Tests/Judge/nodes/noisy.py"


def noisy(way, size, *options):
    """Returns the command that judges a node which prints too much."""
    return [
        LABORATORY, "test", "-w", "echo", "--node-count", "1", "--time-limit", "1", "--rate", "2",
        "--seed", "1", *options, "--bin", sys.executable, "--", "-I", "-S", str(NOISY), way,
        str(size)]


def usage(words):
    """Runs a command, and returns the resources that it has used."""
    process = subprocess.Popen(words, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
    _, status, used = os.wait4(process.pid, 0)
    process.returncode = os.waitstatus_to_exitcode(status)
    assert process.returncode in (0, 1, 255)
    return used


@pytest.mark.parametrize("way", [
    "long-error", "long-words", "many-errors", "many-lines", "marks-in-error", "wide", "long-key",
    "deep", "marks", "seq-kv", "lww-kv", "many-replies", "words"])
def test_eight_times_the_output_takes_far_less_than_64_times_the_work(way):
    small, large = (usage(noisy(way, size)) for size in (1_000, 8_000))
    assert large.ru_utime + large.ru_stime < 20 * (small.ru_utime + small.ru_stime)


def test_the_start_and_the_place_of_a_long_error_are_shown():
    first = unwrapped(run(*noisy("long-error", 100_000)).stdout).splitlines()[0]
    assert first.startswith("NO VERDICT   n0 ended with ValueError: state [0,1,2,")
    assert first.endswith(" … (line 9 of node.py)")


@pytest.mark.parametrize("name", ["results.edn", "history.edn"])
def test_strings_stay_strings_and_control_characters_are_escaped(name):
    assert run(*noisy("odd-keys", 0)).returncode == 1
    text = " ".join(pathlib.Path("store/latest", name).read_text(encoding="utf-8").split())
    assert (r'{"1" "a", "01" "b", "0x10" "unknown", :valid? "unknown", '
            r'"a b" "\u009b2J\u007f\u202e\u0008"}') in text


@pytest.mark.parametrize("number", [signal.SIGINT, signal.SIGHUP, signal.SIGKILL])
def test_an_unfinished_run_gets_no_verdict(number):
    history = pathlib.Path("store/latest/history.edn")
    words = command("broadcast", "--time-limit", "36000")
    with subprocess.Popen(words, stdout=subprocess.DEVNULL) as process:
        wait_until(lambda: history.exists() and history.stat().st_size > 2000)
        process.send_signal(number)
    shutil.copy(history, "copy.edn")
    for path in ["store/latest", "store/latest/log.ndjson", history, "copy.edn"]:
        judged = run(LABORATORY, "judge", path, "-w", "broadcast")
        assert (judged.returncode, judged.stderr) == (255, ""), path
        assert judged.stdout.startswith(("PARTIAL", "NO VERDICT"))
    # Version 0.6.0 wrote no mark, so only the log beside the history tells.
    history.write_text(history.read_text().partition("; unfinished")[0])
    assert run(LABORATORY, "judge", history).returncode == 255


def test_a_log_without_its_last_line_gets_no_verdict():
    assert run(*noisy("logs", 1)).returncode == 0
    assert run(LABORATORY, "judge", "store/latest/history.edn").returncode == 0
    log = pathlib.Path("store/latest/log.ndjson")
    log.write_text("".join(log.read_text().splitlines(keepends=True)[:-1]))
    assert run(LABORATORY, "judge", log).returncode == 255


@pytest.mark.parametrize("number", [signal.SIGINT, signal.SIGTERM, signal.SIGHUP])
def test_one_signal_ends_a_command_that_is_blocked(number):
    os.mkfifo("log.ndjson")
    with subprocess.Popen([LABORATORY, "shrink", "log.ndjson"]) as process:
        # This returns when the command has opened the pipe, from which nothing ever comes.
        with open("log.ndjson", "wb"):
            process.send_signal(number)
            assert process.wait(PATIENCE) == -number


def test_memory_does_not_grow_with_the_reads_in_a_history():
    def peak(read_count):
        values = " ".join(map(str, range(500)))
        entry = "{:type :%s, :process 0, :f :%s, :value %s}\n"
        with open("history.edn", "w", encoding="utf-8") as file:
            for function, value, count in [
                    *(("broadcast", number, 1) for number in range(500)),
                    ("read", f"[{values}]", read_count)]:
                for _ in range(count):
                    file.write(entry % ("invoke", function, value if count == 1 else "nil"))
                    file.write(entry % ("ok", function, value))
        return usage([LABORATORY, "judge", "history.edn", "-w", "broadcast"]).ru_maxrss

    assert peak(6_000) < 1.5 * peak(1_500)


@pytest.mark.parametrize("options", [[], ["--runs", "4"]], ids=["one", "series"])
def test_no_node_is_blamed_if_files_cannot_grow(options):
    # As on a full disk, the node ends when it writes to standard error.
    ended = subprocess.run(
        noisy("logs", 20_000, *options), capture_output=True, text=True, timeout=PATIENCE,
        preexec_fn=lambda: resource.setrlimit(resource.RLIMIT_FSIZE, (8_000, 8_000)), check=False)
    text = unwrapped(ended.stdout) + ended.stderr
    assert ended.returncode == 255
    assert "cannot be written: File too large: make room" in text
    assert "n0 ended" not in text and "fails in" not in text


def test_every_file_that_could_not_be_written_is_named():
    ended = subprocess.run(
        [LABORATORY, "test", "-w", "broadcast", "--time-limit", "5", "--seed", "1", "--bin", NODE],
        capture_output=True, text=True, timeout=PATIENCE, check=False,
        preexec_fn=lambda: resource.setrlimit(resource.RLIMIT_FSIZE, (8_000, 8_000)))
    assert ended.stderr.endswith(
        "Cut off: history.edn, log.ndjson. "
        "Missing: results.json, results.edn, jepsen.log, messages.svg.\n")
