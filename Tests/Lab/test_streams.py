"""Files that are pipes, or compressed."""

import gzip
import json
import pathlib
import shutil
import subprocess

import pytest

from laboratory import output, refusal, run

MAP = "eu n0-n1\nus n2\neu eu 1\nus us 1\neu us 80\n"
RUN = ["run", "--node-count", "3", "--time-limit", "1", "--format", "json"]


def digest(*words, **settings):
    return json.loads(output(*words, **settings))["digest"]


@pytest.mark.parametrize("name", ["/dev/stdin", "-"])
def test_a_file_option_reads_a_pipe(name):
    pathlib.Path("a.map").write_text(MAP)
    report = output(*RUN, "--latency-map", "a.map")
    expected = json.loads(report)["digest"]
    assert digest(*RUN, "--latency-map", name, input=MAP) == expected
    assert digest("run", "--scenario", name, "--format", "json", input=report) == expected
    for command in (["trace"], ["explain", "0"], ["race", "grid", "line", "--runs", "2"]):
        assert output(*command, *RUN[1:5], "--latency-map", name, input=MAP)


def test_the_names_of_nodes_come_from_a_pipe():
    ended = run(
        "test", "-w", "echo", "--seed", "5", "--bin", shutil.which("true"),
        "--nodes-file", "/dev/stdin", input="a\nb\n")
    logs = pathlib.Path("store/latest/node-logs")
    assert sorted(path.name for path in logs.iterdir()) == ["a.log", "b.log"], ended


def test_plain_lines_after_a_gzip_stream_are_refused():
    pathlib.Path("a.map").write_bytes(gzip.compress(MAP.encode()) + b"us eu 90\n")
    refusal(*RUN, "--latency-map", "a.map", says=["other data follows"])


@pytest.mark.parametrize("command", [["zstd", "--long=31"], ["pzstd"]])
def test_all_kinds_of_zstd_files_are_read(command):
    if not shutil.which(command[0]):
        pytest.skip(f"{command[0]} is not installed")
    packed = subprocess.run([*command, "-c"], input=MAP.encode(), capture_output=True, check=True)
    pathlib.Path("a.map").write_bytes(packed.stdout)
    assert digest(*RUN, "--latency-map", "a.map") == digest(*RUN, "--latency-map", "-", input=MAP)
