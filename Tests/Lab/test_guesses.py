"""Commands that people guess: they work, or get a hint that works."""

import json
import re
import shlex
import subprocess

import pytest
from laboratory import output, refusal, run

from programs import DASHBOARD, LABORATORY, NODE, PATIENCE, ROOT

FANOUT = ROOT / "docs/examples/protocols/fanout.py"
SHORT = ["--time-limit", "1"]
BURST = ["--rate", "0", "--do", "broadcast n0@1 broadcast n0@1 heap@1.05 end@3"]
SUBCOMMANDS = (
    "run sweep race report topology lesson explain trace replay bench test judge advise shrink")


def report(line, *words):
    return json.loads(run("run", *shlex.split(line), *words, "--format", "json").stdout)


@pytest.mark.parametrize("guess, spelled_out", [
    ("heap --nodes 9", "--topology heap --node-count 9"),
    ("--seed 3 tree4 plumtree", "--seed 3 --topology tree4 --dissemination plumtree"),
    ("blog-heap --runs 2", "--preset blog-heap --runs 2"),
    ("--protocol swim --gossip-nodes 2", "--dissemination memberlist --dissemination-fanout 2"),
    ("--protocol push-pull --fanout 3",
     "--dissemination none --gossip-mode push-pull --gossip-fanout 3 --gossip-clock synchronous "
     "--gossip-interval 250ms --strict-rounds"),
    ("infect-and-die --fanout 2", "--dissemination infect-and-die --dissemination-fanout 2"),
    ("gossipsub --fanout 4", "--dissemination gossipsub --d 4"),
    (f"{FANOUT} --fanout 1", f"--protocol {FANOUT} --set fanout=1"),
    ("--nemesis partition --nemesis duplicate", "--nemesis partition,duplicate"),
    ("-w broadcast --challenge 3c", "--node-count 5 --rate 10 --latency 0 --nemesis partition"),
])
def test_a_guess_gives_the_same_run(guess, spelled_out):
    guessed = report(guess, *SHORT)
    assert ("--challenge" in guess) == bool(guessed.pop("challenge", None))
    assert guessed == report(spelled_out, *SHORT)


@pytest.mark.parametrize("line", [
    "heap --challenge 3d", "epidemic", "push-pull --fanout 3 --time-limit 1", "memberlist-lan",
    "ethereum --node-count 30 --runs 2", "--loss 30% --time-limit 1",
])
def test_a_report_begins_with_its_verdict_and_can_be_repeated(line):
    lines = run("run", *line.split()).stdout.splitlines()
    (repeat,) = (line for line in lines if line.startswith("repeat"))
    assert lines[0].split()[0] in (["challenge"] if "--challenge" in line else ["valid", "INVALID"])
    commands = ("repeat", "explain", "look at it")
    assert all(len(line) <= 80 for line in lines if not line.startswith(commands))
    again = run(*shlex.split(repeat)[2:])
    assert again.stderr == "" and set(lines) - {repeat} <= set(again.stdout.splitlines())


@pytest.mark.parametrize("more", ["", "--runs 2"])
@pytest.mark.parametrize("line, verdict, status", [
    ("blog-heap --challenge 3d", "passed", 0), ("ring --challenge 3d", "not passed", 1),
    ("heap --challenge 3d", "not passed", 1), ("tree4 --challenge 3d", "not passed", 1),
    ("--challenge 3c", "not passed", 1), ("acked-flood --challenge 3c", "passed", 0),
    ("--challenge 3c --seed 54 --nemesis duplicate", "not passed", 1),
    ("blog-heap --challenge 3d --nemesis partition", "passed", 0),
    ("blog-heap --challenge 3d --node-count 5", "not judged", 2),
])
def test_the_first_line_and_the_status_answer_a_challenge(line, verdict, status, more):
    words = ["run", *line.split(), *more.split()]
    text, data = run(*words), run(*words, "--format", "ndjson")
    assert re.match(rf"challenge 3. {verdict}\b", text.stdout), text.stdout
    assert json.loads(data.stdout)["challenge"]["verdict"] == verdict
    assert text.returncode == data.returncode == status


def test_a_failure_with_partitions_comes_with_its_command():
    text = run("run", "heap", "--challenge", "3d").stdout
    command = re.search(r"^look at it +gossip-lab (.*)", text, re.MULTILINE)[1]
    assert "\nvalid " in text and "\nINVALID " in run(*shlex.split(command)).stdout


@pytest.mark.parametrize("line, part", [
    ("epidemic --rate 5", "'--rate' has no effect"),
    ("--rate 7 --value-interval 700ms", "'--rate' has no effect"),
    ("--gossip-peers neighbors", "'--gossip-peers' has no effect"),
    ("--challenge 3b --latency-dist exponential", "the latency is 0"),
    ("hub --batch-interval 100ms --batch-clock synchronous", "hub times its own batches"),
    ("heap hub", "the topology has no effect"), ("ring rumor", "'--gossip-peers neighbors'"),
    ("graph:path:3:0-1/1-2 rumor", "'--gossip-peers all'"),
    ("gossipsub --d-out 7", "is at most 3 here"),
    ("--nodes 5 --node-count 9", "are the same setting"),
    ("gossipsub --fanout 3 --d 8", "are the same setting"),
    ("gossipsub --flood-publish-limit 1", "'--flood-publish-limit' has no effect"),
    ("memberlist-lan --gossip-interval 100ms",
     "'--batch-interval' for its GossipInterval, or '--push"),
    ("--value-interval 500", "500 seconds"),
])
def test_an_option_without_its_effect_is_refused(line, part):
    assert part in refusal("run", *line.split(), *SHORT)


@pytest.mark.parametrize("line", [
    "run --json", "run --delay 5", "run -n 5", "run --partition", "run --heap", "run --duration 2",
    "sweep --csv --runs 1", "race grid heap --trials 2", "topology heap --dot",
])
def test_the_hint_for_an_option_works(line):
    error = refusal(*line.split())
    wrong, right = re.search(r"option '(.*?)'. Did you mean '(.*?)'", error).groups()
    assert run(*line.replace(wrong, right).split()).returncode in (0, 1)


@pytest.mark.parametrize("line, part", [
    ("compare grid heap", "gossip-lab race grid heap"),
    ("heap", "gossip-lab run heap"), ("run grid heap", "race grid heap"), ("run hepa", "'heap'"),
    ("run --fanout 3", "--protocol push-pull"), ("replay .", "gossip-tui --replay"),
    ("judge --challenge 3b --bin node", "'gossip-lab test'"),
])
def test_an_error_points_to_the_right_command(line, part):
    ended = run(*line.split())
    assert ended.returncode in (2, 254) and part in ended.stderr


@pytest.mark.parametrize("command", [
    [LABORATORY], [DASHBOARD], [NODE], *([LABORATORY, name] for name in SUBCOMMANDS.split()),
    *([DASHBOARD, name] for name in ("race", "test", "lesson", "wave")),
], ids=lambda command: " ".join(command).rpartition("/")[2])
def test_the_help_is_short_and_begins_with_examples(command):
    short, full = (
        subprocess.check_output([*command, option], text=True, timeout=PATIENCE).splitlines()
        for option in ("--help", "--help-all"))
    assert "EXAMPLES:" in short[:4] and len(short) <= 48
    assert all(len(line) <= 80 for line in short + full)
    assert not re.search("--dissemination|--seeds", " ".join(full))


@pytest.mark.parametrize("program, name", [
    *((LABORATORY, name) for name in SUBCOMMANDS.split() if name != "topology"),
    *((DASHBOARD, name) for name in ("race", "test", "lesson", "wave")),
])
def test_a_subcommand_with_dashes_leads_to_that_subcommand(program, name):
    ended = subprocess.run(
        [program, f"--{name}", "1"], capture_output=True, text=True, timeout=PATIENCE, check=False)
    assert ended.returncode == 2
    assert re.search(f"Try: gossip-(lab|tui) {name} 1\n", ended.stderr)


def test_a_race_of_three_judges_each_pair():
    assert output("race", "grid", "heap", "tree4", *SHORT, "--runs", "2").count("verdict") == 3


def test_a_session_can_be_traced_explained_and_swept(folder):
    digest = report("", *BURST)["digest"]
    (folder / "trace").write_text(run("trace", *BURST).stdout)
    assert digest in output("replay", "trace")
    assert json.loads(output("sweep", *BURST, "--runs", "1"))["digest"] == digest
    assert "n0" in output("explain", "2", *BURST)
    text = output("run", "--do", "heap@0 end@2")
    assert "heap@0" in text and "--rate 100 --gossip-mode none" in text


@pytest.mark.parametrize("words", [
    ["memberlist-lan", *SHORT], BURST,
    ["--latency-map", str(ROOT / "docs/examples/three-data-centres.map"), *SHORT],
])
def test_the_jobs_of_a_sweep_print_its_lines(words):
    sweep = ["sweep", *words, "--runs", "2"]
    jobs = output(*sweep, "--list-jobs").splitlines()
    assert "".join(run(*shlex.split(job)[1:]).stdout for job in jobs) == output(*sweep)


def test_a_report_keeps_two_versions_of_a_file_apart(folder):
    lines = ""
    for comment in "# old", "# new":
        (folder / "p.py").write_text(FANOUT.read_text() + comment)
        lines += run("run", "p.py", *SHORT, "--format", "ndjson").stdout
    assert "2 versions of p.py" in output("report", "-", input=lines)


@pytest.mark.parametrize("program, line, words", [
    (DASHBOARD, "lesson --list", "The courses are basics, article"),
    (LABORATORY, "lesson --list", "The courses are basics, article"),
    (LABORATORY, "list courses", "The courses are basics, article"),
    (LABORATORY, "help plumtree", "plumtree: a protocol"),
    (LABORATORY, "show heap", "Try: gossip-tui heap"),
    (LABORATORY, "compare star line", "Try: gossip-lab race star line\n"),
    (LABORATORY, "compare", "Try: gossip-lab race grid heap\n"),
    (LABORATORY, "describe plumtree", "Try: gossip-lab help plumtree\n"),
    (LABORATORY, "describe ring", "Try: gossip-lab topology ring\n"),
    (LABORATORY, "check --challenge 3c --bin ./a.py", "lab test --challenge 3c --bin ./a.py\n"),
    (LABORATORY, "maelstrom test -w echo", "Try: gossip-lab test -w echo\n"),
    (LABORATORY, "run star vs ring --seed 3", "Try: gossip-lab race star ring --seed 3\n"),
    (DASHBOARD, "grid vs heap", "Try: gossip-tui race grid heap\n"),
    (LABORATORY, "run --partition n3,n4", "--fault 'partition n3,n4 at 5s for 3s'\n"),
    (LABORATORY, "run --do heal n3,n4@3s end@5s", "write 'heal' without nodes"),
    (LABORATORY, "run --do kill New York@1s end@2s", "put a name with spaces in double quotes"),
    (LABORATORY, "run --do partition n0 n1@1s end@2s", "put commas between the nodes"),
    (LABORATORY, "run --do kill n1 at 1s to 2s", "write 'until' in place of 'to'"),
    (LABORATORY, "run --do heal after 3s", "end each command with '@' and a time"),
    (LABORATORY, "run acked-flood --retry 1s", "Did you mean '--retry-interval'?"),
    (DASHBOARD, "help article", 'article: a course. "Efficient Gossip in Distributed Systems"'),
    (LABORATORY, "plot results.csv", "'gossip-lab report FILE.ndjson --svg CHART.svg'"),
    (LABORATORY, "export ring --format dot", "Try: gossip-lab topology ring --format dot\n"),
    (LABORATORY, "export results.csv", "'gossip-lab --help' lists them"),
    (DASHBOARD, "--screenshot out.svg", "--print 120x40 --format svg > out.svg\n"),
    (DASHBOARD, "--screenshot out.png", "--print 120x40 --format svg > screen.svg\n"),
    (DASHBOARD, "--paused", "Space pauses"),
    (DASHBOARD, "--lesson=article --ascii", "Try: gossip-tui lesson article --ascii\n"),
    (DASHBOARD, "wave --race", "There is a subcommand 'gossip-tui race'"),
    (LABORATORY, "run --race", "There is a subcommand 'gossip-lab race'"),
    (LABORATORY, "sweep --run 5", "Did you mean '--runs'?"),
    (DASHBOARD, "--no-color", "--theme monochrome"),
    (LABORATORY, "run --node-count 10,100", "gossip-lab sweep --node-count 10,100"),
    (LABORATORY, "run --batch-interval=5ms,9ms", "gossip-lab sweep --batch-interval 5ms,9ms"),
    (LABORATORY, "run --node-count 1,000", "whole number"),
    (LABORATORY, "test --challenge 3b --protocol flood --loss 0.1", "--fault 'loss 0.1 *|* at 0s'"),
])
def test_a_guess_is_answered_on_its_own_subject(program, line, words):
    ended = subprocess.run(
        [program, *line.split()], capture_output=True, text=True, timeout=PATIENCE, check=False)
    assert words in ended.stdout + ended.stderr


@pytest.mark.parametrize("program, line", [
    (DASHBOARD, "--replay theirs"), (DASHBOARD, "theirs"), (LABORATORY, "report theirs"),
    (LABORATORY, "shrink theirs"), (LABORATORY, "replay theirs"), (LABORATORY, "run theirs"),
    (LABORATORY, "explain 1 theirs"), (LABORATORY, "explain 1 --trace theirs"),
])
def test_a_folder_of_maelstrom_leads_to_the_judge(folder, program, line):
    (folder / "theirs").mkdir()
    (folder / "theirs/history.edn").touch()
    ended = subprocess.run(
        [program, *line.split()], capture_output=True, text=True, timeout=PATIENCE, check=False)
    assert ended.returncode == 2
    for part in "only the clients' history", "'gossip-lab judge theirs'", "'gossip-tui test'":
        assert part in ended.stderr


def test_a_folder_with_a_compressed_log_is_not_said_to_have_none(folder):
    (folder / "ours").mkdir()
    for name in "history.edn", "log.ndjson.gz":
        (folder / "ours" / name).touch()
    ended = subprocess.run(
        [LABORATORY, "report", "ours"], capture_output=True, text=True, timeout=PATIENCE,
        check=False)
    assert ended.returncode == 2 and "no log" not in ended.stderr


@pytest.mark.parametrize("commands, idle", [
    ("partition n3,n4@1s heal n3|n7@2s", "heal n3|n7@2s"),
    ("partition n3,n4@1s heal n3,n4|*@2s", "heal n3-n4|*@2s"),
    ("cut n3|n7@1s heal@1.5s heal n3|n7@2s", "heal n3|n7@2s"),
    ("cut n3>n7@1s heal n7>n3@2s", "heal n7>n3@2s"),
    ("cut n3|n7@1s heal n7|n3@2s", None),
    ("clog 1s 20%|*@1s heal 20%|*@2s", None),
])
def test_a_heal_that_ends_nothing_is_refused(commands, idle):
    ended = run("run", "--do", f"{commands} end@3s")
    assert (ended.returncode == 2) == bool(idle)
    assert re.findall("'([^']*)' ends nothing", ended.stderr) == ([idle] if idle else [])


@pytest.mark.parametrize("commands, notes", [
    ("kill n3,n4@1s resume n3,n4@2s", [("resume", "restart")]),
    ("kill n3@1s heal@2s", [("heal", "restart")]),
    ("pause 20%@1s restart@2s", [("restart", "resume")]),
    ("partition n3,n4@1s restart n3,n4@2s", [("restart", "heal")]),
    ("kill n3@1s pause n4@1s restart@2s resume@2s", []),
    ("partition majority@1s kill n3@1.5s heal@2s", []),
    ("kill n1@1s restart@1.5s heal@2s", []),
    ("cut n0|n1@0.5s heal@1s kill n2@1.5s heal@2s", [("heal", "restart")]),
    ("kill n1,n2@1s restart n1@1.5s heal@2s", [("heal", "restart")]),
])
def test_an_end_for_another_kind_of_fault_names_the_right_verb(commands, notes):
    ended = run("run", "--do", f"{commands} end@3s")
    assert re.findall("'([^']*)' at 2s ends nothing: .* use '(.*?)'", ended.stderr) == notes
    names_nodes = commands.endswith("n3,n4@2s")
    assert (ended.returncode == 2) == names_nodes
