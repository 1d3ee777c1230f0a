"""Programs that are built before a test, and sources that are given in their place."""

import os
import pathlib
import shlex
import signal
import subprocess
import sys

import pytest

from judge import processes, run, wait_until
from programs import LABORATORY, PATIENCE

TEST = [LABORATORY, "test", "-w", "echo", "--node-count", "1", "--time-limit", "1", "--seed", "5"]

NODE = f"""#!{os.path.realpath(sys.executable)} -IS
import json, sys
for line in sys.stdin:
    message = json.loads(line)
    body = message["body"]
    body.update(type=body["type"] + "_ok", in_reply_to=body["msg_id"])
    print(json.dumps({{"src": message["dest"], "dest": message["src"], "body": body}}), flush=True)
"""

# It rejects a source with a typo, and generates a file that looks like a source.
BUILD = """
if grep typo src/*.py; then exit 3; fi
date >> builds.log; date > .generated; mv .generated generated.c
mkdir -p out && cp src/*.py out/node && chmod +x out/node
"""


def save(name, text):
    path = pathlib.Path(name)
    path.parent.mkdir(parents=True, exist_ok=True)
    new = pathlib.Path(".new")
    new.write_text(text)
    new.rename(path)


def test_the_program_is_built_first():
    save("src/node.py", NODE)
    ended = run(*TEST, "--build", BUILD, "--bin", "out/node")
    assert ended.returncode == 0
    assert ended.stdout.startswith("VALID")


def test_a_failed_build_shows_its_output_and_tests_nothing():
    ended = run(
        *TEST, "--build", "echo one; echo two >&2; exit 3",
        "--bin", os.path.realpath(sys.executable))
    assert ended.returncode == 255
    assert ended.stderr.splitlines() == ["one", "two", "Error: the build ended with status 3."]
    assert not pathlib.Path("store").exists()


def test_a_build_that_writes_another_file_is_told_so():
    ended = run(*TEST, "--build", "true", "--bin", "./node")
    assert ended.returncode == 255
    assert "/node' does not exist: name the file that it writes with '--bin'" in ended.stderr


def test_an_interrupt_ends_the_build():
    build = f"touch begun; sleep {PATIENCE * 2}"
    with subprocess.Popen([*TEST, "--build", build, "--bin", "./node"]) as test:
        wait_until(pathlib.Path("begun").exists)
        builders = processes("GOSSIP_BUILD=1")
        own = [n for n in builders if os.path.exists(f"/proc/{n}/cwd/begun")]
        test.send_signal(signal.SIGINT)
        assert test.wait(PATIENCE) == 130
    wait_until(lambda: not set(own) & set(processes("GOSSIP_BUILD=1")))


def test_each_save_of_a_source_builds_and_tests_once():
    save("src/node.py", NODE)
    words = [*TEST, "--build", BUILD, "--bin", "out/node", "--watch"]
    watch = subprocess.Popen(words, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)

    def next_round():
        lines = iter(watch.stdout.readline, "Waiting for a change to the sources. Ctrl-C quits.\n")
        return [line.strip() for _, line in zip(range(100), lines, strict=False) if line.strip()]

    with watch:
        try:
            assert next_round()[0].startswith("VALID")
            save("notes.txt", "no source")
            save("src/node.py", "typo\n")
            assert next_round() == [
                "node.py has changed.", "typo", "Error: the build ended with status 3."]
            save("src/node.py", NODE)
            lines = next_round()
            assert lines[0] == "node.py has changed."
            assert lines[1].startswith("VALID")
        finally:
            watch.send_signal(signal.SIGINT)
        assert watch.wait(PATIENCE) == 130
    # The first build has run twice, to find out that it generates a source.
    assert len(pathlib.Path("builds.log").read_text().splitlines()) == 3


@pytest.mark.parametrize("package", ["store", "store/echo", "target"])
def test_a_package_is_watched_whatever_its_name(package):
    save("src/node.py", NODE)
    save(f"{package}/a.go", "package a\n")
    words = [*TEST, "--build", BUILD, "--bin", "out/node", "--watch"]
    with subprocess.Popen(words, stdout=subprocess.PIPE, text=True) as watch:
        try:
            assert watch.stdout.readline().startswith("VALID")
            save(f"{package}/a.go", "package b\n")
            changes = (line for line in watch.stdout if line.endswith("has changed.\n"))
            assert next(changes) == "a.go has changed.\n"
        finally:
            watch.send_signal(signal.SIGINT)


@pytest.mark.parametrize(("files", "program", "advice"), [
    (["main.go"], "main.go", "--build 'go build -o node main.go' --bin ./node"),
    (["go.mod", "cmd/a/a.go"], "cmd/a/a.go", "--build 'go build -o node ./cmd/a' --bin ./node"),
    (["go.mod", "main.go"], ".", "--build 'go build -o node .' --bin ./node"),
    ([], "go run .", "--build 'go build -o node .' --bin ./node"),
    (["a.go"], "go run -race a.go", "--build 'go build -race -o node a.go' --bin ./node"),
    (["Cargo.toml"], "cargo run -q", "--build 'cargo build' --bin target/debug/echo"),
    (["Cargo.toml", "src/main.rs"], "src/main.rs", "--build 'cargo build' --bin target/debug/echo"),
    (["node.cpp"], "node.cpp", "--build 'c++ -pthread -o node node.cpp' --bin ./node"),
    (["Main.java"], "java Main", "--build 'javac -d classes -sourcepath . Main.java' --bin "),
])
def test_source_code_is_told_how_to_be_built(files, program, advice):
    for name in files:
        save(name, '[package]\nname = "echo"\n')
    ended = run(*TEST, "--bin", program)
    assert ended.returncode == 254
    assert advice in ended.stderr
    assert "chmod" not in ended.stderr


def test_the_advice_for_a_source_can_be_pasted():
    save("node.c", "int main(void) { return 7; }\n")
    advice = run(*TEST, "--bin", "node.c").stderr.splitlines()[0].partition(": give ")[2]
    assert "status 7" in run(*TEST, *shlex.split(advice)).stdout


def test_a_script_still_gets_the_advice_for_scripts():
    save("node.py", NODE)
    assert "chmod +x node.py" in run(*TEST, "--bin", "node.py").stderr
