"""Recorded histories, judged by the command."""

import json
import pathlib
import subprocess

import pytest

from laboratory import output, run

RECORDED = pathlib.Path(__file__).parent.parent / "CheckersTests/Recorded"

STALE = """\
{:index 0, :time 10000000, :type :invoke, :process 0, :f :write, :value [7 1]}
{:index 1, :time 20000000, :type :ok, :process 0, :f :write, :value [7 1]}
{:index 2, :time 30000000, :type :invoke, :process 0, :f :write, :value [7 2]}
{:index 3, :time 40000000, :type :ok, :process 0, :f :write, :value [7 2]}
{:index 4, :time 50000000, :type :invoke, :process 1, :f :read, :value [7 nil]}
{:index 5, :time 60000000, :type :ok, :process 1, :f :read, :value [7 1]}
"""


@pytest.fixture
def stale(folder):
    """A store as Maelstrom leaves it, with a run that is not valid."""
    run_folder = folder / "store/lin-kv/20261221T120000.000Z"
    run_folder.mkdir(parents=True)
    (run_folder / "history.edn").write_text(STALE)
    (folder / "store/latest").symlink_to("lin-kv/20261221T120000.000Z")
    return run_folder


@pytest.mark.parametrize("name", sorted(path.name for path in RECORDED.glob("*.jsonl")))
def test_each_history_gets_the_recorded_verdict(name):
    recorded = [json.loads(line) for line in (RECORDED / name).read_text().splitlines()]
    ended = run("judge", str(RECORDED / name))
    assert (ended.returncode, ended.stderr) == (1, "")
    judged = [json.loads(line) for line in ended.stdout.splitlines()]
    assert [line["id"] for line in judged] == [line["id"] for line in recorded]
    for line, expected in zip(judged, recorded):
        verdict, expected = line["verdict"], expected["verdict"]
        if "valid" in expected:
            verdict, expected = {"": verdict}, {"": expected}
        for model in expected:
            assert verdict[model]["valid"] == expected[model]["valid"], (line["id"], model)
            # The reasons are given in other words, and the small cases have only verdicts.
            for part in expected[model].keys() - {"errors", "error"}:
                assert verdict[model][part] == expected[model][part], (line["id"], part)


def test_a_folder_of_results_says_what_clients_asked(stale):
    ended = run("judge", "store/latest")
    assert (ended.returncode, ended.stderr) == (1, "")
    first, *story = ended.stdout.splitlines()
    assert first == "INVALID      a read of key 7 returned 1, a stale or future value"
    assert story[:2] == [
        "  0.040 s  process 0  write 2 (invoked at 0.030 s)",
        "  0.060 s  process 1  read 1 (invoked at 0.050 s)"]


def test_a_history_may_be_compressed(stale):
    whole = run("judge", "store/latest").stdout
    subprocess.run(["gzip", stale / "history.edn"], check=True)
    assert run("judge", "store/latest").stdout == whole
    assert run("judge", "store/latest/history.edn.gz").stdout == whole


def test_programs_get_the_story_too(stale):
    results = json.loads(run("judge", "store/latest", "--format", "json").stdout)
    assert results["valid?"] is False
    assert results["workload"]["failures"] == [7]
    assert [line["time"] for line in results["found"][0]["story"]] == [40_000_000, 60_000_000]


def test_the_life_of_a_key_is_told_in_order(stale):
    ended = run("judge", "store/latest", "--explain", "7")
    assert [line.split("  ")[-1] for line in ended.stdout.splitlines()] == [
        "write 1 (invoked at 0.010 s)", "write 2 (invoked at 0.030 s)",
        "read 1 (invoked at 0.050 s)"]


def test_a_history_comes_from_standard_input_too():
    valid = "\n".join(STALE.splitlines()[:4])
    assert output("judge", "-", "-w", "lin-kv", input=valid).startswith("VALID ")


def test_too_many_possible_sums_are_unknown():
    entries = [[process, kind, "add", 3 ** process] for process in range(5, 19)
               for kind in ("invoke", "info")]
    few, many = entries[:8], entries + [[1, kind, "add", 1000 + n]
                                        for n in range(9) for kind in ("invoke", "info")]
    lines = [json.dumps({"id": len(history), "workload": "pn-counter", "history": history})
             for history in (few, many)]
    ended = run("judge", "-", input="\n".join(lines))
    assert [json.loads(line)["verdict"]["valid"] for line in ended.stdout.splitlines()] == [
        True, "unknown"]


def entries(function, *values):
    """Operations of one client that succeed one after another."""
    return "\n".join("{:type :%s, :process 0, :f :%s, :value %s}" % (kind, function, value)
                     for value in values for kind in ("invoke", "ok"))


@pytest.mark.parametrize("workload, history, reason", [
    ("lin-kv", entries("txn", "[[:w 1 1]]", "[[:r 1 1]]"),
     'all 2 operations are not requests of lin-kv, such as txn [["w",1,1]]: give \'-w '
     "txn-rw-register'"),
    ("txn-list-append", entries("txn", "[[:w 1 1]]", "[[:r 1 1]]"),
     'such as txn [["w",1,1]]: give \'-w txn-rw-register\''),
    ("kafka", entries("txn", "[[:append 1 1]]"), "give '-w txn-list-append'"),
    ("g-set", entries("write", 1) + entries("read", 1), "give '-w lin-kv'"),
    ("lin-kv", entries("add", 1) + entries("read", "[1]"), "1 of 2 operations are not requests"),
    ("lin-kv", entries("add", 1) + entries("read", "[1]"), "give '-w g-set'"),
    ("echo", entries("add", 1, -1) + entries("read", 0), "give '-w pn-counter'"),
    ("g-counter", entries("add", 1) + entries("read", "[1]"), "such as read [1]: give '-w g-set'"),
    ("g-set", entries("add", 1) + entries("read", 1), "give '-w g-counter'"),
    ("g-counter", entries("add", 1, -1) + entries("read", 0), "give '-w pn-counter'"),
    ("echo", entries("acquire", "nil"), "no workload of Maelstrom has 'acquire'"),
    ("lin-kv", "{:type :info, :process :nemesis, :f :start}", "the history has no operation of a"),
    ("g-counter", entries("add", 1) + entries("read", 500), "no read is marked with ':final? true'"),
])
def test_scripts_notice_that_nothing_was_judged(workload, history, reason):
    ended = run("judge", "-", "-w", workload, input=history)
    assert (ended.returncode, ended.stderr) == (2, "")
    assert ended.stdout.startswith("UNKNOWN ")
    assert reason in " ".join(ended.stdout.split())
    results = json.loads(run("judge", "-", "-w", workload, "--format", "json", input=history).stdout)
    assert results["valid?"] == "unknown"


@pytest.mark.parametrize("workload, history", [
    ("lin-kv", entries("write", 1)),
    ("txn-rw-register", entries("txn", "[[:w 1 1]]", "[[:w 1 2]]")),
])
def test_writes_alone_are_valid_and_prove_nothing(workload, history):
    judged = output("judge", "-", "-w", workload, input=history)
    assert judged.startswith("VALID ")
    assert "No read succeeded, so this proves nothing" in judged


def test_a_file_of_histories_is_not_all_judged():
    lines = [json.dumps({"id": name, "workload": name, "history": [
        [0, "invoke", function, value], [0, "ok", function, value]]})
        for name, function, value in (("g-counter", "add", 1), ("lin-kv", "txn", [["w", 1, 1]]))]
    ended = run("judge", "-", input=lines[0])
    # The verdict is Maelstrom's.
    assert json.loads(ended.stdout)["verdict"]["valid"] is True
    assert json.loads(ended.stdout)["unjudged"] == "no final read succeeded"
    assert ended.returncode == 2
    ended = run("judge", "-", input=lines[1])
    assert json.loads(ended.stdout)["verdict"]["valid"] == "unknown"
    assert ended.returncode == 2


@pytest.mark.parametrize("history, function", [
    ([[0, "invoke", "write", [7, 1]], [0, "info", "write", [7, 1]]], "write"),
    ([[0, "invoke", "write", [7, 1]], [0, "ok", "write", [7, 1]], [0, "invoke", "read", [7, None]]],
     "read")])
def test_a_request_that_never_succeeds_passes_in_no_format(history, function):
    reason = f"no {function} ever succeeded"
    line = run("judge", "-", input=json.dumps({"workload": "lin-kv", "history": history}))
    assert (line.returncode, json.loads(line.stdout)["unjudged"]) == (2, reason)
    single = run("judge", "-", "-w", "lin-kv", input="\n".join(map(json.dumps, history)))
    assert single.returncode == 1 and reason in single.stdout


def test_a_file_of_histories_cannot_be_explained():
    line = json.dumps({"id": "a", "workload": "lin-kv", "history": [
        [0, "invoke", "write", [7, 1]], [0, "ok", "write", [7, 1]]]})
    ended = run("judge", "-", "--explain", "7", input=line)
    assert (ended.returncode, ended.stdout) == (254, "")
    assert "'--explain 7' needs a single history" in ended.stderr


def test_registers_may_begin_with_a_value():
    history = entries("read", 0) + entries("cas", "[0 3]") + entries("read", 3)
    first = run("judge", "-", "-w", "lin-kv", input=history)
    assert first.returncode == 1
    assert first.stdout.startswith("INVALID      a read returned 0 before any write")
    assert "add '--initial-value 0'." in first.stdout
    assert output("judge", "-", "-w", "lin-kv", "--initial-value", "0", input=history).startswith(
        "VALID        the register is linearizable")


def test_linearizable_keys_show_a_stale_read():
    history = entries("txn", "[[:w 1 1]]", "[[:w 1 2]]", "[[:r 1 1]]").replace(
        "process 0, :f :txn, :value [[:r", "process 2, :f :txn, :value [[:r")
    plain = output("judge", "-", "-w", "txn-rw-register", input=history)
    assert plain.startswith("VALID        Maelstrom accepts 3 transactions, but overlooks")
    assert "process 2 read 1 from key 1 after 2 had been written" in " ".join(plain.split())
    strict = run("judge", "-", "-w", "txn-rw-register", "--linearizable-keys", input=history)
    assert strict.returncode == 1
    assert "\nfound        cyclic-versions (1)\n" in strict.stdout


# Two transactions replace the same value, so that one of the updates is lost.
LOST_UPDATE = """\
{:time 1000000, :type :invoke, :process 2, :f :txn, :value [[:w 7 1]]}
{:time 2000000, :type :ok, :process 2, :f :txn, :value [[:w 7 1]]}
{:time 3000000, :type :invoke, :process 0, :f :txn, :value [[:r 7 nil] [:w 7 2]]}
{:time 4000000, :type :invoke, :process 1, :f :txn, :value [[:r 7 nil] [:w 7 3]]}
{:time 5000000, :type :ok, :process 0, :f :txn, :value [[:r 7 1] [:w 7 2]]}
{:time 6000000, :type :ok, :process 1, :f :txn, :value [[:r 7 1] [:w 7 3]]}
"""

LOG = """\
2026-12-21 12:00:00,130{GMT}\tINFO\t[jepsen test runner] jepsen.core: Test version 4f30
2026-12-21 12:00:00,131{GMT}\tINFO\t[jepsen test runner] jepsen.core: Command line:
lein run test -w txn-rw-register --bin ./node --consistency-models read-uncommitted --rate 9
"""


def test_the_log_beside_a_history_says_how_to_judge_it(folder):
    (folder / "history.edn").write_text(LOST_UPDATE)
    strict = run("judge", ".", "-w", "txn-rw-register")
    assert strict.returncode == 1
    assert "\njudged by    strict-serializable (the default)\n" in strict.stdout + "\n"
    (folder / "jepsen.log").write_text(LOG)
    weak = output("judge", ".")
    assert weak.startswith("VALID ")
    assert "\njudged by    read-uncommitted (jepsen.log)\n" in weak
    assert output("judge", "history.edn") == weak
    chosen = run("judge", ".", "--consistency-models", "serializable")
    assert chosen.returncode == 1
    assert "\njudged by    serializable\n" in chosen.stdout + "\n"
    results = json.loads(output("judge", ".", "--format", "json"))
    assert results["consistency-models"] == ["read-uncommitted"]


REFUSED = r"""\
{:time 1, :type :invoke, :process 0, :f :broadcast, :value 0}
{:time 2, :type :info, :process 0, :f :broadcast, :value 0, :error :net-timeout}
{:time 3, :type :invoke, :process 1, :f :broadcast, :value 1}
{:time 4, :type :info, :process 1, :f :broadcast, :value 1, :error "indeterminate: Malformed RPC \
response. Maelstrom sent node n0 the following request:\n\n{:type \"broadcast\", :message 1, \
:msg_id 5}\n\nAnd expected a response of the form:\n\n{:type (eq \"broadcast_ok\")}\n\n... but \
instead received\n\n{:in_reply_to 5, :message 1, :type \"broadcast_ok\"}\n\nThis is malformed \
because:\n\n{:message disallowed-key}\n\nSee doc/protocol.md for more guidance."}
""".replace("\\\n", "")


def test_the_commonest_error_comes_with_its_cure(folder):
    # The numbers in an error do not make it another one.
    again = "\n".join(REFUSED.splitlines()[2:]).replace(":process 1", ":process 2")
    (folder / "history.edn").write_text(REFUSED + again.replace(":message 1", ":message 27"))
    first, *lines = run("judge", ".", "-w", "broadcast").stdout.splitlines()
    assert first == "INVALID      no broadcast ever succeeded"
    assert " ".join(" ".join(lines).split()).startswith(
        'error 2 times, a node answered broadcast with an unexpected field: "message". '
        "broadcast_ok has only type, in_reply_to. Make a new body for the reply")


def test_lost_values_are_counted_as_in_tests_of_nodes():
    entries = [[0, kind, "broadcast", value] for value in (70, 80, 90) for kind in ("invoke", "ok")]
    reads = [[1, "invoke", "read", None], [1, "ok", "read", [80]]]
    lines = ["{:type :%s, :process %d, :f :%s, :value %s}" % (
        kind, process, function, "nil" if value is None else str(value))
        for process, kind, function, value in entries + reads]
    lost = run("judge", "-", "-w", "broadcast", input="\n".join(lines)).stdout.splitlines()
    assert lost[0] == "INVALID      2 of 3 values were lost: 70 90"
    assert lost[-1] == "found        lost (2)"


@pytest.mark.parametrize("words, part", [
    (["tets"], "there is no command 'tets'; did you mean 'test'?"),
    (["race", "grid", "haep"], "'haep' is not a contender; did you mean 'heap'?"),
    (["run", "--topology", "gird"], "; did you mean 'grid'?"),
    (["run", "--nemesis", "partitoin"], "; did you mean 'partition'?"),
    (["run", "--fault", "ct n3 at 2s"], "; did you mean 'cut'?"),
    (["test", "--seed", "5", "--bin", "/bin/sh", "-w", "brodcast"], "; did you mean 'broadcast'?"),
])
def test_a_typing_error_gets_a_guess(words, part):
    ended = run(*words)
    assert (ended.returncode, ended.stdout) == (254 if words[0] == "test" else 2, "")
    assert part in ended.stderr


@pytest.mark.parametrize("words, part", [
    (["store/latest", "--consistency-models", "serialisable"], "The nearest are serializable"),
    (["store/latest", "-w", "linkv"], "'-w linkv' is not a workload: give echo, unique-ids"),
    (["store/latest", "-w", "linkv"], "; did you mean 'lin-kv'?"),
    (["store/latest", "--explain", "8"], "no operation uses it: give another key"),
    (["broken.edn", "-w", "lin-kv"], "'broken.edn', line 3, column 1: '{' is not closed: give the"),
    (["whole.edn"], "'whole.edn' does not name its workload: give '-w lin-kv'."),
    (["transfers.edn"], "workload: no workload of Maelstrom has 'transfer'."),
    (["empty.edn", "-w", "lin-kv"], "'empty.edn' is empty: give the history.edn"),
    (["nothing.edn"], "'nothing.edn' cannot be read"),
    (["store/latest", "--sequential-keys"], "'--sequential-keys' is for txn-rw-register, and not"),
    (["whole.edn", "-w", "txn-rw-register", "--initial-value", "any"], "give a value."),
    (["store"], "'store' cannot be read: it is a directory: give the history.edn"),
])
def test_a_wrong_command_says_what_would_be_right(stale, words, part):
    pathlib.Path("broken.edn").write_text("\n\n{:type :invoke, :process 0\n")
    pathlib.Path("whole.edn").write_text(STALE)
    pathlib.Path("transfers.edn").write_text("{:type :invoke, :process 0, :f :transfer, :value 3}")
    pathlib.Path("empty.edn").write_text("")
    ended = run("judge", *words)
    assert (ended.returncode, ended.stdout) == (254, "")
    assert part in ended.stderr
