"""A run with commands means the same to every command of gossip-lab."""

import json
import pathlib
import random
import re
import shlex

import pytest

from laboratory import output, run
from programs import ROOT

MAP = ROOT / "docs/examples/three-data-centres.map"
DESIGNS = [
    "--protocol flood", "--protocol flood --gossip-mode none", "--protocol acked-flood",
    "--protocol hub --batch-interval 50ms", "--protocol plumtree", "--protocol swim",
    "--protocol rumor", "--protocol hub", "--protocol swim --no-probes"]
LOADS = [
    "", "--rate 0", "--rate 10 --time-limit 2 --recovery 2", "--time-limit 3 --until-converged"]
COMMANDS = [
    "kill n0", "kill n3", "kill 30%", "restart", "pause n2", "resume", "cut n0-n2|*", "cut n1 n4",
    "partition majority", "heal", "heap", "latency 30", "loss 0.2", "broadcast n5", "rate 8",
    "drop next n6>n2"]
# Commands whose nodes or links depend on the seed.
RANDOM_COMMANDS = [
    "kill 30%", "kill 60%", "restart 30%", "pause 40%", "resume 20%", "cut 30%|*", "heal 30%|*",
    "loss 0.5 *>50%", "clog 300ms 40%|*", "duplicate 0.5 15%|n3", "kill minority"]
# The name of each notice, and words that only it has.
NOTICES = {
    "early end": r"before (the final reads|convergence)",
    "isolation": "'\\*' includes the list", "unused": "had no effect"}


def lab(line):
    return run(*shlex.split(line))


def text_of(ended):
    return " ".join((ended.stdout + ended.stderr).split())


def fact(name, ended):
    return re.search(rf"^{name} +(.*)$", ended.stdout, re.M)[1]


def notices(text):
    return {name for name, pattern in NOTICES.items() if re.search(pattern, text)}


def random_options(seed, commands=COMMANDS):
    """Returns the options of a small run with a random `--do` line."""
    chance = random.Random(seed)
    load = chance.choice(LOADS)
    times = sorted(round(chance.uniform(0, 2), 2) for _ in range(chance.randint(1, 4)))
    line = [f"{chance.choice(commands)}@{time}s" for time in times]
    if "--time-limit" not in load or chance.random() < 0.7:
        line.append(f"end@{chance.choice([2, 2.5, 3.5, 9])}s")
    return shlex.split(f"{chance.choice(DESIGNS)} {load} --node-count 7 --seed {seed}") + [
        "--do", " ".join(line)]


def stored_results(options):
    """Returns the digest, the verdict and the messages of the run, as each command stores them."""
    def document(*words):
        return json.loads(run(*words, *options).stdout)

    def of_report(report):
        return report["digest"], report["valid?"], report["net"]["servers"]["msgs-per-second"]

    series = document("run", "--runs", "1", "--format", "json")
    race = document("race", "grid", "line", "--runs", "1", "--format", "json")
    is_invalid = bool(race["invalid-seeds"]["a"])
    ends_early = race.get("ended-early-seeds", {}).get("a")
    cost = "servers.msgs-per-second"
    return {
        "run": of_report(document("run", "--format", "json")),
        "sweep": of_report(document("sweep", "--runs", "1", "--format", "ndjson")),
        "series": (series["digests"][0], series["valid?"], series["means"][cost]["mean"]),
        "race": (
            race["digests"]["a"][0], "unknown" if ends_early else not is_invalid,
            race["figures"][cost]["a"]["mean"])}


def check_agreement(options):
    """Checks one line with all commands, and returns its verdict with its notices."""
    results = stored_results(options)
    assert len(set(results.values())) == 1, (options, results)
    digest, verdict, _ = results["run"]
    trace = run("trace", *options)
    assert json.loads(trace.stdout.splitlines()[-1])["digest"] == digest, options

    single = run("run", *options)
    series = run("run", "--runs", "1", *options)
    word = {True: "valid", False: "INVALID", "unknown": "PARTIAL"}[verdict]
    for ended in (single, series):
        assert ended.stdout.split()[0] == word, options
        assert ended.returncode == int(word == "INVALID"), options
    assert fact("digest", lab(fact("repeat", single).removeprefix("gossip-lab"))) == digest, options

    found = notices(text_of(single))
    others = {
        "series": text_of(series), "trace": trace.stderr,
        "sweep": text_of(run("sweep", "--runs", "1", "--format", "text", *options)),
        "explain": text_of(run("explain", "--slowest", *options))}
    for name, text in others.items():
        if "they broadcast none at all" not in text:
            assert notices(text) == found, (name, options)
    # The other contender may end in another way, or send the message.
    race = notices(text_of(run("race", "grid", "line", "--runs", "1", *options)))
    assert found - {"unused"} <= race <= found | {"early end"}, options

    for words in (["run"], ["run", "--as-sweep"]):
        stored = run(*words, *options, "--format", "json").stdout
        assert digest in output("replay", "-", input=stored), options
    return {word} | found


def test_all_commands_agree_on_random_lines():
    seen = set().union(*(check_agreement(random_options(seed)) for seed in range(1, 61)))
    assert seen == {"valid", "INVALID", "PARTIAL", *NOTICES}


def check_seeds(options, shell):
    """Checks that each run of a series, a sweep, its jobs and a race is the run of its seed."""
    place = options.index("--seed") + 1
    singles = [
        run("run", *options[:place], seed, *options[place + 1:], "--format", "ndjson").stdout
        for seed in map(str, range(int(options[place]), int(options[place]) + 4))]
    expected = [json.loads(line)["digest"] for line in singles]

    many = [*options, "--runs", "4"]
    sweep = run("sweep", *many).stdout
    series = run("run", *many, "--format", "json").stdout
    race = run("race", "--latency 100", "--latency 7", *many, "--format", "json").stdout
    pathlib.Path("first.json").write_text(singles[0])
    reopened = run("run", "first.json", "--runs", "4", "--format", "json").stdout
    assert [json.loads(line)["digest"] for line in sweep.splitlines()] == expected, options
    assert json.loads(series)["digests"] == expected, options
    assert json.loads(race)["digests"]["a"] == expected, options
    assert json.loads(reopened)["digests"] == expected, options
    assert shell("sh -e", input=run("sweep", *many, "--list-jobs").stdout).stdout == sweep, options

    backwards = "".join(reversed(sweep.splitlines(keepends=True)))
    assert "all as in the file" in output("replay", "-", input=backwards), options
    assert "4, all as in the file" in output("replay", "-", input="".join(singles)), options
    joined = output("report", "-", input=sweep + "".join(singles))
    repetitions = "4 lines repeat a run and are not counted\n"
    assert joined == output("report", "-", input=sweep) + repetitions, options


def test_each_of_many_runs_is_the_single_run_with_its_seed(shell):
    for seed in range(1, 61):
        check_seeds(random_options(seed, COMMANDS + 2 * RANDOM_COMMANDS), shell)


@pytest.mark.parametrize("line", [
    "--preset epidemic --node-count 36 --do 'kill 30%@0'",
    "--preset epidemic --node-count 16 --do 'kill n3@0.5 restart@19'",
    "--topology small-world:4:0.8 --do 'unlink n0 n1@0.5s link n0 n1@1s end@3s'",
    "--protocol rumor --fault 'kill 60% at 0s' --do end@3s",
    "--protocol rumor --fault 'kill 60% at 0s' --do 'origin=n12 end@3s'"])
def test_whatever_else_a_seed_decides_is_decided_in_each_run(line, shell):
    check_seeds(shlex.split(f"{line} --seed 1"), shell)


def test_a_job_accepts_a_message_that_only_the_first_seed_has(shell):
    line = "--time-limit 0.5 --rate 4 --gossip-mode none --do 'drop message 3@0s'"
    assert any(lab(f"run {line} --seed {seed}").returncode == 2 for seed in range(42, 62))
    jobs = lab(f"sweep {line} --runs 20 --list-jobs").stdout
    assert len(shell("sh -e", input=jobs).stdout.splitlines()) == 20


def test_commands_stay_as_they_were_typed():
    typed = "kill 20%@1 loss 0.1@1 restart@1.5 resume@1.5"
    options = f"--time-limit 2 --do '{typed}'"
    single = lab(f"run {options}")
    assert fact("commands", single).replace(",", "") == typed
    assert fact("repeat", single).endswith(f"'{typed}'")

    sweep = f"sweep --node-count 25,100 --loss 0,0.1 --runs 1 {options}"
    table = text_of(lab(f"{sweep} --format text"))
    assert table.count(f"--do {typed}") == 1 and "engine=" not in table
    assert lab(f"{sweep} --list-jobs").stdout.count(f"'{typed}'") == 4


def test_a_restart_of_each_node_is_the_same_experiment_as_one_restart():
    sweep = "sweep --node-count 2 --time-limit 3 --runs 2 --do"
    lines = "".join(
        lab(f"{sweep} 'kill n1@1 {restart}' --shard {number}/2").stdout
        for number, restart in enumerate(["restart@2", "restart n0@2 restart n1@2"], 1))
    whole = lab(f"{sweep} 'kill n1@1 restart@2' --format text").stdout
    assert output("report", "-", input=lines) == whole


def test_finished_runs_without_their_typed_line_are_one_experiment():
    line = "run epidemic --node-count 16 --do 'kill n3@0.5' --format ndjson --seed"
    new = "".join(lab(f"{line} {seed}").stdout for seed in (1, 2, 3))
    assert '"do":"engine' not in new
    report = output("report", "-", input=new)
    assert "end@" not in report and "3 for each" in report


def test_a_kill_is_reported_alike_from_both_options():
    by_command = lab("run memberlist-lan --do 'kill n3@2'")
    by_fault = lab("run memberlist-lan --fault 'kill n3 at 2s'")
    assert "declared dead after" in fact("n3 crashed", by_command)
    for name in ("n3 crashed", "false deaths", "probes"):
        assert fact(name, by_command) == fact(name, by_fault)


def test_a_run_with_commands_has_its_groups_and_is_replayed_with_them():
    line = f"run maelstrom-grid --latency-map {MAP} --time-limit 3 --do 'kill n3@2'"
    assert re.search(r"^groups? ", lab(line).stdout, re.M)
    stored = lab(f"{line} --format json").stdout
    assert "groups" in json.loads(stored)
    assert "as in the file" in output("replay", "-", input=stored)


def test_an_early_end_stays_in_the_file_of_a_sweep():
    line = "sweep --preset maelstrom-grid --topology grid,heap --runs 2 --do end@25"
    line += " --output a.ndjson"
    for ended in (lab(line), lab(line), lab("report a.ndjson")):
        text = text_of(ended)
        assert "4 of 4 runs ended after 25.000 simulated seconds, before the final reads" in text
        assert "lost a value" not in text and "stopped spreading" not in text
    assert "all as in the file" in output("replay", "a.ndjson")
    lab(line.replace("ndjson", "csv"))
    assert pathlib.Path("a.csv").read_text().count(",unknown,") == 4


def test_values_that_had_stopped_keep_a_combination_off_the_front():
    made = lab(
        "sweep --preset maelstrom-grid --node-count 9 --rate 10 --protocol direct,acked-flood "
        "--loss 0.3 --runs 2 --do end@25 --output a.ndjson")
    for ended in (made, lab("report a.ndjson")):
        assert "in 2, a value had stopped spreading" in text_of(ended)
        assert fact("cheapest", ended).startswith("acked-flood")


def test_no_value_is_lost_only_because_no_client_has_read_it():
    assert "no value is lost" in lab("explain --lost maelstrom-grid --do end@25").stdout


def test_values_in_flight_do_not_spoil_a_race_but_lost_values_do():
    assert "heap wins" in fact("verdict", lab("race grid heap --preset maelstrom-grid --do end@2"))
    lossy = lab("race flood acked-flood --gossip-mode none --do 'cut n3|*@1 heal@3 end@6'")
    assert "not comparable" in text_of(lossy)


@pytest.mark.parametrize("options", [
    "hub --challenge 3c", "hub --challenge 3c --runs 2", "--challenge 3c --node-count 25 swim",
    "blog-heap --challenge 3d --do 'kill n3@2'",
    f"--challenge 3b --node-count 25 --latency-map {MAP}"])
def test_the_repeat_line_has_the_challenge(options):
    first = lab(f"run {options}")
    again = lab(fact("repeat", first).removeprefix("gossip-lab"))
    assert "challenge 3" in first.stdout and again.stdout == first.stdout


def test_a_reopened_report_has_its_challenge():
    stored = output("run", "acked-flood", "--challenge", "3c", "--format", "json")
    pathlib.Path("c.json").write_text(stored)
    assert fact("challenge 3c", run("run", "c.json")) == "passed"
    assert output("run", "c.json", "--format", "json") == stored


def test_a_reopened_report_keeps_a_failure_with_partitions_and_the_status_of_its_run():
    stored = run("run", "heap", "--challenge", "3d", "--format", "json").stdout
    pathlib.Path("d.json").write_text(stored)
    assert output("run", "d.json", "--format", "json") == stored
    assert "as in the file" in output("replay", "d.json")

    first, second, *_ = output("run", "d.json").splitlines()
    assert first.startswith("valid") and second.startswith("challenge 3d not passed")


def test_a_sweep_judges_each_of_its_challenges():
    ended = lab("sweep --challenge 3b,3c --protocol flood,hub --runs 3 --format text")
    assert "flood" in fact("challenge 3b", ended) or "hub" in fact("challenge 3b", ended)
    assert "hub" in fact("challenge 3c", ended) and "--challenge 3c" in fact("repeat", ended)
