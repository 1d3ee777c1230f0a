"""A run of real programs for each workload."""

import pytest

from judge import judge, judge_keeper, keeper_command, run
from programs import LABORATORY


@pytest.mark.parametrize("workload", [
    "echo", "unique-ids", "broadcast", "g-set", "g-counter", "pn-counter"])
def test_a_right_node_is_valid_without_a_word(workload):
    ended = judge(workload)
    assert (ended.returncode, ended.stderr) == (0, "")
    assert ended.stdout.startswith("VALID")


@pytest.mark.parametrize("workload", ["lin-kv", "txn-rw-register", "txn-list-append", "kafka"])
def test_a_right_node_with_keys_is_valid_without_a_word(workload):
    ended = judge_keeper(workload)
    assert (ended.returncode, ended.stderr) == (0, "")
    assert ended.stdout.startswith("VALID")
    key = "0" if workload == "lin-kv" else "9"
    assert "at n0" in run(LABORATORY, "explain", key, "--trace", "store/latest").stdout


@pytest.mark.parametrize("workload", ["kafka", "txn-list-append"])
def test_a_run_is_judged_again_by_its_folder_and_by_its_history(workload):
    ended = run(*keeper_command(workload, "2"))
    assert ended.returncode == 1
    again = run(LABORATORY, "judge", "store/latest")
    assert (again.returncode, again.stderr) == (1, "")
    # The last line is the path, once through the link and once without it.
    assert again.stdout.splitlines()[0] == ended.stdout.splitlines()[0]
    history = run(LABORATORY, "judge", "store/latest/history.edn")
    assert history.returncode == 1
    assert history.stdout.splitlines()[0] == ended.stdout.splitlines()[0]


def test_a_fault_is_told_while_the_run_goes_on():
    ended = run(*keeper_command("kafka", "2", "--real-time"))
    assert "two messages got the same offset" in ended.stderr
    # A cause needs the whole run.
    cause = "sent nothing to each other or to a service"
    assert cause in ended.stdout and cause not in ended.stderr


def test_a_lost_value_comes_with_the_command_that_explains_it():
    ended = judge("broadcast", mistake="alone")
    assert ended.returncode == 1
    assert ended.stdout.startswith("INVALID")
    words = ended.stdout.partition("gossip-lab explain ")[2].partition(" shows")[0].split()
    assert "lacks value" in run(LABORATORY, "explain", *words).stdout


@pytest.mark.alone
def test_a_line_that_is_too_long_is_skipped_and_named():
    """The line must pass through the pipe before the client's time-out, which is in real time."""
    assert "Lines have at most 64 MB" in judge("broadcast", mistake="long-line").stdout
