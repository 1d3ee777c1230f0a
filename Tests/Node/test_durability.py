"""A node that keeps its values in a folder: crashes, full disks, and others in the same folder."""

import json
import pathlib
import resource
import shutil
import subprocess
import sys

import pytest

from node import broadcast, init
from programs import NODE, PATIENCE, ROOT

KEEPING = ("--data-dir", "data/deep")


def first_reply(node, index=0):
    node.send(init(node=index))
    return node.receive()["body"]


def test_a_killed_node_has_all_that_it_acknowledged(start):
    values = [0, -1.5, "é\n", {"a": [None, True]}, "x" * 100_000]
    for count, value in enumerate(values):
        node = start(*KEEPING, node_count=1)
        assert node.read() == values[:count]
        assert node.ask(broadcast(value))["type"] == "broadcast_ok"
        node.kill()
    assert start(*KEEPING, node_count=1).read() == values


def test_the_values_of_a_released_version_are_read(start):
    shutil.copytree(ROOT / "Tests/PromisesTests/Stored/0.5.0/values", "data/deep")
    assert start(*KEEPING).read() == [1, 2, 3, -5, 2**40, "word", [1, "a"]]


def test_the_values_of_the_latest_release_are_read(start):
    shutil.copytree(ROOT / "Tests/PromisesTests/Stored/0.6.0/values", "data/deep")
    assert start(*KEEPING).read() == [1, 2, -5, 2**40, "word", [1, "a"], 'ü\n"']


def test_the_values_of_three_lives_in_version_0_12_0_are_read(start):
    shutil.copytree(ROOT / "Tests/PromisesTests/Stored/0.12.0/values", "data/deep")
    assert start(*KEEPING).read() == [1, 2, "three", {"k": 4}]


def test_the_values_of_version_0_15_0_are_read(start):
    release = ROOT / "Tests/PromisesTests/Stored/0.15.0"
    shutil.copytree(release / "values", "data/deep")
    assert start(*KEEPING).read() == json.loads((release / "expected.json").read_text())["values"]


def test_nodes_with_any_names_share_a_folder_and_not_a_file(start):
    names = ["n0", "N0", "../n0", "", "é", "\x01\x02", "\x12", "a/b"]
    for _ in range(2):
        for name in names:
            node = start(*KEEPING, initialized=False)
            node.send({"type": "init", "msg_id": 1, "node_id": name, "node_ids": names})
            assert node.receive()["body"]["type"] == "init_ok"
            assert node.ask(broadcast(name))["type"] == "broadcast_ok"
            assert node.read() == [name]
            node.kill()
    assert len(list(pathlib.Path("data/deep").iterdir())) == len(names)
    assert len(list(pathlib.Path().rglob("*"))) == len(names) + 2


def test_two_processes_cannot_be_the_same_node(start):
    node = start(*KEEPING)
    assert node.ask(broadcast(1))["type"] == "broadcast_ok"
    second = start(*KEEPING, initialized=False)
    error = first_reply(second)
    assert error["code"] == 11
    assert "'data/deep/n0.values' cannot be used: a program is using it" in error["text"]
    assert second.ask(broadcast(2))["type"] == "error"
    node.kill()
    assert first_reply(second)["type"] == "init_ok"
    assert second.read() == [1]


@pytest.mark.skipif(sys.platform != "linux", reason="only Linux limits a running process")
def test_a_full_disk_is_an_error_until_there_is_room(start):
    node = start(*KEEPING, node_count=1)
    assert node.ask(broadcast(1))["type"] == "broadcast_ok"
    size = pathlib.Path("data/deep/n0.values").stat().st_size
    _, highest = resource.prlimit(node.process.pid, resource.RLIMIT_FSIZE)
    resource.prlimit(node.process.pid, resource.RLIMIT_FSIZE, (size + 5, highest))
    refusal = node.ask(broadcast(2))
    assert (refusal["type"], refusal["code"]) == ("error", 11)
    assert "the value is not stored" in refusal["text"]
    assert node.read() == [1]
    resource.prlimit(node.process.pid, resource.RLIMIT_FSIZE, (highest, highest))
    assert node.ask(broadcast(3))["type"] == "broadcast_ok"
    node.kill()
    assert start(*KEEPING, node_count=1).read() == [1, 3]


@pytest.mark.parametrize("options, says", [
    (["--durable"], "'--data-dir FOLDER'"),
    (["--data-dir", "file"], "'--data-dir file' cannot be used: "),
    (["--data-dir", "file/data"], "'--data-dir file/data' cannot be used: "),
    (["--data-dir", ""], "'--data-dir ' cannot be used: "),
])
def test_options_that_cannot_work_end_it_before_it_serves(folder, options, says):
    (folder / "file").write_text("text")
    ended = subprocess.run(
        [NODE, *options], stdin=subprocess.DEVNULL, capture_output=True, text=True,
        timeout=PATIENCE, check=False)
    assert (ended.returncode, ended.stdout) == (2, "")
    assert says in ended.stderr
    assert (folder / "file").read_text() == "text"
