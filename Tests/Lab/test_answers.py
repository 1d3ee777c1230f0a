"""Reports begin with their answer, name the true cause, and print commands that work."""

import json
import re
import shlex

import pytest
from laboratory import output, refusal, run

from programs import NODE, ROOT

CUT = "--fault 'cut n24|* at 1s for 2s' --time-limit 4"
SPLIT = "--rate 0 --gossip-mode none --do 'cut n0-n9|n10-n24@1 broadcast n0@1 heal@2 end@6.3'"
SHORT = "--time-limit 1"


def lab(line):
    return run(*shlex.split(line))


def facts(line):
    """Returns the labels of a report in order, each with its text on one line."""
    found = {}
    for block in re.findall(r"^\S.*(?:\n {13}\S.*)*", lab(line).stdout, re.M):
        found.setdefault(block[:12].strip(), " ".join(block[12:].split()))
    return found


def answer(line):
    return " ".join(next(iter(facts(line).items())))


@pytest.mark.parametrize("line, labels", [
    ("run heap --runs 2",
     ["valid", "challenge 3d", "challenge 3e", "messages", "stable", "propagation"]),
    ("race grid heap --runs 2", ["verdict", "challenge 3d"]),
    ("race grid heap tree4 --challenge 3d --runs 2", ["winner", "challenge 3d", "verdict A, B"]),
    ("run memberlist-lan --rate 0 --fault 'kill n7 at 1s'", ["valid", "n7 crashed"]),
    (f"run {CUT}", ["INVALID", "challenge 3d", "challenge 3e", "missing", "explain"]),
    (f"explain {CUT}", ["arrived", "caution", "value 0"]),
])
def test_the_answer_is_first(line, labels):
    assert list(facts(line))[:len(labels)] == labels


@pytest.mark.parametrize("options, cause", [
    (f"82 {CUT}", "n24 was cut off from 1.000 s to 3.000 s"),
    (f"82 {CUT} --gossip-mode push", "n24 was cut off from 1.000 s to 3.000 s"),
    ("82 --fault 'cut n24>* at 1s for 2s' --time-limit 4", "n24 was cut off"),
    (f"82 {CUT} --fault 'cut n0|n1 at 1.5s for 200ms'", "n24 was cut off from 1.000 s to 3.000 s"),
    (f"1 {SPLIT}", "n5>n10 was cut from 1.000 s to 2.000 s"),
    ("1 --rate 0 --do 'cut n0|*@1 broadcast n0@1 kill n0@2 heal@2 end@3'", "has crashed"),
    ("lost --fault 'cut *>n7 at 0s for 1s' --time-limit 2", "n7 was cut off"),
    ("lost line --fault 'cut n3>n4 at 0s for 1s' --time-limit 2", "n3>n4 was cut from 0.000 s"),
    (f"0 geometric:0.25 {SHORT}", "has 4 parts that are not connected"),
    ("1 line --rate 0 --gossip-mode none --do 'unlink n3 n4@3 broadcast n0@4 end@9'",
     "No path leads there from n0"),
    (f"3 heap --loss 10% {SHORT}", "A message was lost, and no node sends the value again."),
    (f"--lost infect-and-die --fanout 1 {SHORT}", "It died out"),
])
def test_an_explanation_begins_with_the_true_cause(options, cause):
    assert cause in answer(f"explain {options}")


@pytest.mark.parametrize("command", ["run", "explain 1"])
def test_a_session_ends_at_its_end_and_nothing_is_in_flight(command):
    end = "ended after 6.300 simulated seconds, before the final reads"
    assert facts(f"{command} {SPLIT}")["PARTIAL"] == end


@pytest.mark.parametrize("options", [CUT, f"heap --loss 10% {SHORT}"])
def test_only_maelstroms_verdict_counts_lost_values(options):
    count = json.loads(lab(f"run {options} --format json").stdout)["workload"]["lost-count"]
    counts = re.findall(r"(\d+) (?:values? \w+ )?lost", lab(f"run {options}").stdout)
    assert counts == [str(count)]


@pytest.mark.parametrize("line, label", [
    (f"run {CUT}", "explain"), (f"run {CUT} --runs 2", "explain"),
    (f"run {SPLIT} --format text -w broadcast", "explain"),
    (f"run {SPLIT} --runs 2", "explain"),
    (f"race grid acked-flood {CUT} --runs 2", "explain A"),
    (f"sweep flood acked-flood {CUT} --runs 1 --format text", "explain"),
])
def test_a_report_has_the_command_that_explains_a_missing_value(line, label):
    assert answer(facts(line)[label].removeprefix("gossip-lab")).startswith("missing")


@pytest.mark.parametrize("options, cause", [
    ("geometric:0.25", "cannot reach all nodes"), ("infect-and-die --fanout 1", "died out"),
    ("geometric:0.25 --gossip-mode none --do grid@0.5", "while the topology was not connected"),
])
def test_a_run_blames_a_topology_only_if_it_is_not_connected(options, cause):
    assert cause in facts(f"run {SHORT} --rate 20 {options}")["missing"]


def test_the_slowest_value_has_the_reports_maximum():
    options = f"--latency-dist exponential {SHORT}"
    longest = re.search(r"max (\d+) ms", facts(f"run {options}")["propagation"])[1]
    assert f"in {longest} ms" in answer(f"explain --slowest {options}")
    assert answer(f"explain --lost {options}").startswith("none")


@pytest.mark.parametrize("protocol", ["flood", ROOT / "docs/examples/protocols/flood.py"])
def test_a_value_is_found_in_a_trace(protocol):
    options = f"{protocol} --loss 30% --rate 20 {SHORT}"
    assert lab(f"trace {options} --output trace").returncode == 0
    assert answer("explain --lost --trace trace").startswith("missing")
    assert answer("explain slowest --trace trace") == answer(f"explain slowest {options}")
    refusal("explain", "--lost", "--trace", "-", input="", says=["a regular file"])


@pytest.mark.parametrize("options, is_any_missing", [(CUT, True), (SHORT, False)])
def test_a_trace_names_a_missing_value_unless_one_was_chosen(options, is_any_missing):
    assert lab(f"trace {options} --rate 10 --output trace").returncode == 0
    assert "caution" not in facts("explain 0 --trace trace")
    named = re.findall(r"\d+", facts("explain --trace trace").get("caution", ""))
    answers = [answer(f"explain {value} --trace trace").split()[0] for value in named]
    assert answers == ["missing"] * is_any_missing


@pytest.mark.parametrize("choice", ["--lost", "--slowest"])
def test_a_run_without_values_says_so(choice):
    refusal("explain", choice, "--rate", "0", says=["they broadcast none at all"])


def test_the_folder_of_a_test_names_a_lost_value_if_the_first_has_arrived():
    options = "-w broadcast --node-count 3 --time-limit 3 --seed 1 --fault 'cut n0|* at 1s for 2s'"
    assert lab(f"test {options} --bin {NODE} -- flood --topology line").returncode == 1
    named = re.match(r"value \d+", facts("explain store/latest")["caution"])[0]
    assert named in answer("explain --lost store/latest")


def test_a_value_is_found_in_the_folder_of_a_test():
    assert lab(f"test --challenge 3c --seed 1 --bin {NODE} -- flood line").returncode == 1
    assert "A cut stopped" in answer("explain --lost store/latest")
    assert "lack value 0" in answer("explain store/latest")
    assert facts("explain 11 store/latest") == facts("explain 11 --trace store/latest")


@pytest.mark.parametrize("options", [
    "--protocol push-pull", "--protocol pull --fanout 3",
    "--protocol push --gossip-clock poisson --gossip-interval 5s",
])
def test_a_protocol_is_printed_as_it_was_typed(options):
    command = f"run {SHORT} {options} --seed 42"
    assert facts(command)["repeat"] == f"gossip-lab {command}"


@pytest.mark.parametrize("names, column", [
    ("push pull flood", "protocol"), ("push push-pull", "protocol"),
    ("flood a.py b.py", "protocol"), ("blog-heap frontier-3d low-latency", "preset"),
])
def test_a_sweep_has_one_column_of_names(names, column, folder):
    for name in "a.py", "b.py":
        (folder / name).write_text((ROOT / "docs/examples/protocols/flood.py").read_text())
    text = lab(f"sweep {names} {SHORT} --runs 1 --format text").stdout
    table = text.split("\n\n")[1].splitlines()
    assert table[1].split()[0] == column and "protocol none" not in text
    rows = [re.match(r"[* ] (\S+) +[-\d]", row)[1] for row in table[2:]]
    assert sorted(rows) == sorted(names.split())


def test_the_quotes_of_a_race_hold_what_run_takes():
    race = "race '{}heap --batch-interval 50ms' grid --runs 1 " + SHORT
    assert output(*shlex.split(race.format(""))) == lab(race.format("--topology ")).stdout
    refusal("race", "heap tree4", "grid", says=["both choose the topology"])


ADVISE = "advise --node-count 5 --rate 5 --runs 2 --goal 'p99 <= 2s'"


def test_advise_takes_a_name():
    assert facts(f"{ADVISE} plumtree {SHORT}")["protocol"].startswith("plumtree")


@pytest.mark.parametrize("line, error", [
    ("run memberlist-lan --push-pull-interval 30", "means 30 ms, where 30 s is usual"),
    ("run swim --probe-interval 5 --node-count 3", "means 5 ms, where 1 s is usual"),
    ("run acked-flood --retry-interval 1 --rate 1", "means 1 ms, where 1 s is usual"),
    ("run --recovery 5000", "means 5000 seconds, where 10 s is usual"),
    ("run --gossip-mode push --gossip-interval 5 --do end@0.1", "means 5 ms"),
    ("sweep --batch-interval 1,100 --runs 1", "'--batch-interval 1' means 1 ms"),
    ("race grid 'heap --batch-interval 1' --runs 1", "means 1 ms"),
    (f"{ADVISE} --push-pull-interval 30", "'--push-pull-interval 30' means 30 ms"),
    ("run 3d", "'--challenge 3d'"), ("race grid heap 3d --runs 1", "'--challenge 3d'"),
    ("run memberlist-lan --push-pull-interval 30ms", None), ("run --batch-interval 50", None),
    ("run push --gossip-interval 100", None), ("run --latency 1 --recovery 0.1", None),
])
def test_an_ambiguous_value_is_refused(line, error):
    ended = lab(f"{line} {SHORT}")
    assert ended.returncode in ((2,) if error else (0, 1))
    assert error in ended.stderr if error else ended.stderr == ""


@pytest.mark.parametrize("line, hint", [
    ("run tree --fanout 4", "'tree4'"), ("run rumor --fanout 2", "'--rumor-counter'"),
    ("run heap --crash n7", "--fault 'kill n7 at 5s'"),
    ("run swim --nodes 50 --kill 3", "--fault 'kill n3 at 5s'"),
    ("run --partition n0-n4", "--fault 'partition n0-n4 at"),
    ("run heap 3d", "'--challenge 3d'"), ("race grid heap 3e", "'--challenge 3e'"),
    ("run heap --output result.csv", "gossip-lab sweep heap --format csv > result.csv"),
    ("run --rate 5 heap --csv", "gossip-lab sweep --rate 5 --topology heap --format csv"),
    ("explain --lost store/latest", "there is no run"),
    ("run --csv heap", "gossip-lab sweep heap --format csv"),
    ("run heap --format csv", "gossip-lab sweep heap --format csv"),
    ("run heap --output a.json", "--format json > a.json"),
    ("topology heap --nodes 100", "'--node-count'"),
    ("test --challenge 3b --seed 1 --preset frontier-3d", "-- --preset frontier-3d"),
    ("run consul", "'memberlist-lan'"), ("explain 3 hepa", "'heap'"),
    (f"run {ROOT}/docs/examples/node.py", "gossip-lab test --challenge 3b --bin"),
    ("run push-pull --batch-interval 100ms", "'--protocol push-pull'"),
])
def test_a_hint_leads_to_the_task(line, hint):
    ended = lab(line)
    assert ended.returncode in (2, 254) and hint in ended.stderr


def test_a_goal_may_call_the_median_p50():
    sweep = f"sweep grid heap {SHORT} --runs 2 --format text --goal 'stable-%s < 400ms'"
    assert output(*shlex.split(sweep % "p50")) == lab(sweep % "median").stdout


@pytest.mark.parametrize("word, name", [
    ("presets", "blog-heap"), ("protocols", "plumtree"), ("list", "heap"),
])
def test_a_list_is_no_error(word, name):
    assert name in output(word)


def test_of_equally_cheap_combinations_the_answer_is_on_the_front():
    sweep = ["sweep", "--runs", "1", "--format", "text", "--topology"]
    assert "cheapest     tree4: " in output(*sweep, "line,tree4", "--goal", "max <= 3s")
    assert "both         tree8: " in output(*sweep, "tree4,tree5,tree8")
