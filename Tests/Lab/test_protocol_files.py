"""Protocols in Python files: runs, settings, mistakes, and who may start one."""

import json
import os
import subprocess
import textwrap

import pytest
from laboratory import output, refusal, run

from programs import DASHBOARD, NODE, PATIENCE

FLOOD = """
def on_value(self, value, sender):
    for peer in self.neighbors:
        if peer != sender:
            self.send(peer, "push", values=[value])
"""
FANOUT = """
fanout = 3
loud = False

def on_value(self, value, sender):
    for peer in self.pick(set(self.neighbors) - {sender}, self.fanout):
        self.send(peer, "push", values=[value])
"""
SHORT = ["--time-limit", "1", "--rate", "10"]
FILE = ["--protocol", "p.py"]


@pytest.fixture
def write(folder):
    """Writes a protocol with this class body, which begins in line 4."""

    def write(body, name="p.py", head="import os, random, time"):
        body = textwrap.indent(body.strip("\n"), "    ")
        text = f"{head}\nfrom gossip_lab import Node\nclass P(Node):\n{body}\n"
        (folder / name).write_text(text)

    return write


def report(*words):
    return json.loads(run("run", *words, "--format", "json").stdout)


@pytest.mark.parametrize(
    "options",
    [
        [],
        ["--network", "ideal"],
        ["--topology", "heap", "--loss", "0.1", "--latency-dist", "exponential"],
        ["--fault", "kill n3 at 0.3s for 0.3s", "--fault", "pause n4 at 0.2s for 0.5s"],
        ["--gossip-mode", "push-pull", "--fault", "cut n0-n9|* at 0.1s"],
        ["--bandwidth", "100kbit", "--value-size", "200"],
    ],
)
def test_a_flood_in_a_file_is_the_built_in_flood(write, options):
    write(FLOOD)
    own, built_in = report(*FILE, *SHORT, *options), report(*SHORT, *options)
    for key in "digest", "net", "propagation", "workload", "valid?":
        assert own[key] == built_in[key]


def test_the_seed_decides_the_run(write):
    write(FANOUT + '\ndef on_start(self): self.after(self.random.random(), "t")\ndef on_t(self): 0')
    digests = [report(*FILE, *SHORT, "--seed", seed)["digest"] for seed in "112"]
    assert digests[0] == digests[1] != digests[2]


def test_handlers_get_what_was_sent(write):
    write("""
def on_start(self):
    if self.id == 0:
        self.after(0.25, "tick", 7, 0.5)

def on_tick(self, whole, half):
    print("tick", self.now, whole, half, self.node_count, self.neighbors)
    self.send(1, "ping", numbers=[-3, half, 2**62, True])

def on_ping(self, message):
    print("ping", message.sender, message.values, message.about, message.numbers)
""")
    ended = run("run", *FILE, "--node-count", "2", "--rate", "0", "--network", "ideal")
    assert ended.stderr.splitlines() == [
        "0.250 s n0: tick 0.25 7 0.5 2 [1]",
        f"0.350 s n1: ping 0 [] [] [-3, 0.5, {2**62}, 1]",
    ]


def test_a_node_knows_the_size_of_values_and_its_closed_connections(write):
    write("""
def on_start(self):
    if self.id == 0:
        self.links = [7]
        for second in 1, 3, 5: self.after(second, "look")

def on_look(self):
    print(self.value_size, sorted(self.disconnected))
    if self.disconnected: self.links = []
""")
    faults = ["kill n1,n7,n9 at 2s for 2s", "kill n7 at 3.5s", "cut n5|n0 at 2s for 2s"]
    faults.append("pause n5 at 4.5s")
    options = [word for fault in faults for word in ("--fault", fault)]
    ended = run("run", *FILE, *options, "--value-size", "3kB", "--rate", "0", "--time-limit", "6")
    assert ended.stderr.splitlines() == [
        "1.000 s n0: 3000 []",
        "3.000 s n0: 3000 [1, 5, 7]",
        "5.000 s n0: 3000 [7]",
    ]


def test_a_reliable_verb_is_not_lost(write):
    write('reliable_verbs = ["push"]' + FLOOD)
    assert report(*FILE, *SHORT, "--loss", "0.9")["valid?"]
    write(FLOOD)
    assert not report(*FILE, *SHORT, "--loss", "0.9")["valid?"]


def test_a_repair_is_counted_by_its_verb(write):
    write('repair_verbs = ["again"]' + FLOOD.replace("push", "again"))
    repaired = report(*FILE, *SHORT)
    assert repaired["valid?"] and list(repaired["net"]["servers"]["by-kind"]) == ["again"]


def test_a_value_that_waits_for_a_timer_has_not_died_out(write):
    write("""
def on_value(self, value, sender): self.after(1, "later", value)
def on_later(self, value):
    for peer in self.neighbors: self.send(peer, "push", values=[value])
""")
    assert report(*FILE, "--until-converged", "--node-count", "4")["valid?"]


def test_a_file_imports_its_neighbour_and_inherits_its_settings(write, folder):
    write(FANOUT, name="base.py")
    (folder / "p.py").write_text("from base import P\nclass Q(P):\n    fanout = 1\n")
    before = report(*FILE, *SHORT, "--set", "loud=on")
    assert before["scenario"]["set"] == ["loud=true"]
    assert (
        before["digest"] == report("--protocol", "base.py", *SHORT, "--set", "fanout=1")["digest"]
    )
    write(FLOOD, name="base.py")
    assert report(*FILE, *SHORT)["scenario"]["protocol-hash"] != before["scenario"]["protocol-hash"]


def test_a_file_imports_a_package_and_a_handler_a_module(write, folder):
    (folder / "lib").mkdir()
    (folder / "lib/util.py").write_text("FIRST = 1\n")
    (folder / "late.py").write_text("SECOND = 2\n")
    write(
        "def on_start(self):\n    import late\n    print(FIRST, late.SECOND)",
        head="from lib.util import FIRST",
    )
    ended = run("run", *FILE, "--node-count", "1", *SHORT)
    assert (ended.returncode, ended.stderr) == (0, "0.000 s n0: 1 2\n")


def test_a_sweep_has_a_column_for_each_setting_and_can_be_continued(write):
    write(FANOUT)
    sweep = ["sweep", *FILE, *SHORT, "--set", "fanout=2..4/1", "--output", "s.ndjson"]
    assert run(*sweep, "--runs", "1").returncode == 0
    assert run(*sweep, "--runs", "2").returncode == 0
    lines = output("report", "s.ndjson").splitlines()
    heading = next(place for place, line in enumerate(lines) if line.split()[:1] == ["fanout"])
    assert [line[2:].split()[0] for line in lines[heading + 1 : heading + 4]] == ["2", "3", "4"]
    assert "6, all as in the file" in output("replay", "s.ndjson", *FILE)


def test_a_file_races_a_topology(write):
    write(FANOUT)
    assert "A: p.py" in output("race", "p.py", "heap", *SHORT, "--runs", "2")


def test_a_race_has_one_setting_for_both_and_another_for_each(write):
    write(FANOUT)
    race = ["race", "p.py --set fanout=1", "p.py --set fanout=2", *SHORT, "--runs", "1"]
    assert run(*race, "--set", "loud=on").stdout.count("--set loud=true") >= 2
    refusal(*race, "--set", "fanout=4", says=["'--set' is for both"])


@pytest.mark.parametrize(
    ("body", "parts"),
    [
        (
            "def on_value(self, value, sender):\n    self.count = 3\n    1 / 0",
            ["p.py:6: ZeroDivisionError", "1 / 0", "value 0 from a client", "self.count = 3"],
        ),
        ("def on_value(self, value, sender) pass", ["p.py:4: SyntaxError"]),
        ("def on_value(self, value): pass", ["'def on_value(self, value, sender)'"]),
        ("def on_vlaue(self, value, sender): pass", ["write on_value"]),
        ("async def on_value(self, value, sender): pass", ["a plain 'def'"]),
        ("pass", ["would never do anything"]),
        ("def on_start(self): self.send(25, 'x')", ["a number from 0 to 24, not 25"]),
        ("def on_start(self): self.send(1, 'ack')", ["add 'def on_ack(self, message)'"]),
        ("def on_start(self): self.after(1, 'tikc')\ndef on_tick(self): 0", ["mean 'tick'?"]),
        ("def on_start(self): self.send(1, 'x', values=[0])", ["does not hold value 0"]),
        ("def on_value(self, v, s): self.send(1, 'x', values=v)", ["write values=[0]"]),
        (
            "def on_value(self, v, s): self.send(1, 'push', value=v)",
            ["only values= carries a value", "add 'def on_push(self, message)'"],
        ),
        ("def on_start(self): self.neighbors = []", ["self.links"]),
        ("repair_verbs = 'reply'" + FLOOD, ["repair_verbs is a list of verbs"]),
        ("def on_start(self): self.mark = 'hub'", ["one narrow character"]),
        ("def on_start(self): self.f = (n for n in [])", ["self.f cannot be stored"]),
        ("def on_start(self): self.log = 'x' * 40 * 10**6", ["have grown beyond"]),
        ("def on_start(self):\n    while True: pass", ["p.py:5: the handler does not return"]),
        ("def on_start(self): self.after(0, 't')\non_t = on_start", ["timers without end"]),
        ("def on_start(self): self.born = time.time_ns()", ["self.born in two tries"]),
        ("seen = set()\ndef on_start(self): self.seen.add(1)", ["P.seen has changed"]),
        ("def on_start(self, seen=[]): seen.append(1)", ["default of on_start.seen has changed"]),
        (
            "class Box: pass\nbox = Box()\ndef on_start(self): self.box.size = 1",
            ["P.box has changed"],
        ),
        ("def on_start(self): time.sleep(0.1)", ["p.py:4: time stands still"]),
        ("def on_start(self): self.neighbours", ["did you mean 'neighbors'?"]),
        (
            "def on_value(self, v, s): self.send(1, 'push', values=[v])\n"
            "def on_message(self, message): pass",
            ["name its handler on_push"],
        ),
        ("def on_start(self): os._exit(0)", ["Python has ended"]),
        (
            "def on_start(self): self.on_x(0)\n"
            "def on_x(self, message): [self.send(0, 'x') for _ in range(50)]",
            ["messages without end"],
        ),
    ],
)
def test_a_mistake_gets_a_sentence(write, body, parts):
    write(body)
    refusal("run", *FILE, *SHORT, says=parts)


@pytest.mark.parametrize("command", [["run"], ["explain", "0"]])
@pytest.mark.parametrize(
    ("body", "advice"),
    [
        (
            "def on_value(self, v, s): self.send(1, 'gossip', messages=[v])\n"
            "def on_gossip(self, message): pass",
            ["only values= carries a value"],
        ),
        (
            "def on_start(self): self.after(200, 'flush')\n"
            "def on_value(self, v, s): pass\n"
            "def on_flush(self): pass",
            ["'flush' was due at 200.000 s, after the end"],
        ),
        (
            "def on_start(self): self.after(0.2, 'tick')\n"
            "def on_value(self, v, s): self.send(1, 'push', values=[v])\n"
            "on_tick = on_start",
            [],
        ),
    ],
)
def test_a_report_names_the_mistake_that_keeps_values_back(write, command, body, advice):
    write(body)
    stdout = run(*command, *FILE, *SHORT).stdout
    assert sum(line.startswith("advice") for line in stdout.splitlines()) == len(advice)
    assert all(part in " ".join(stdout.split()) for part in advice)


@pytest.mark.parametrize(
    "command",
    [["sweep", "--format", "text"], ["race", "grid", "heap"], ["explain", "0"], ["shrink"]],
)
def test_no_command_reports_figures_after_a_failure(write, command):
    write("def on_value(self, value, sender): raise KeyError(value)")
    refusal(*command, *FILE, *SHORT, says=["p.py:4: KeyError: 0"])


@pytest.mark.parametrize(
    ("options", "part"),
    [
        ([*FILE, "--set", "fanot=2"], "did you mean 'fanout'?"),
        ([*FILE, "--set", "fanout=many"], "must be a number such as 3"),
        ([*FILE, "--set", "loud=2"], "must be true or false"),
        ([*FILE, "--dissemination", "flood"], "leave one out"),
        ([*FILE, "--batch-interval", "50ms"], "decides when to send"),
        (["--set", "fanout=2"], "add '--protocol FILE'"),
        (["--protocol", "plumtre"], "did you mean 'plumtree'?"),
    ],
)
def test_wrong_settings_are_refused(write, options, part):
    write(FANOUT)
    refusal("run", *options, says=[part])


def test_only_this_feature_needs_python(write, folder):
    write(FLOOD)
    bare = {"PATH": str(folder)}
    refusal("run", *FILE, says=["needs Python 3.9 or newer"], env=bare)
    assert output("run", *SHORT, env=bare)


def test_stored_data_never_starts_code(write, folder):
    write(FLOOD, head="open('ran', 'w')")
    (folder / "run.json").write_text(output("run", *FILE, *SHORT, "--format", "json"))
    (folder / "trace").write_text(output("trace", *FILE, *SHORT))
    (folder / "ran").unlink()
    (folder / "lesson.md").write_text("# A\n\n## B\n\n```gossip\nscenario: --protocol p.py\n```\n")
    (folder / "config").write_text('scenario = "--protocol p.py"\n')
    for command in ["run", "--scenario", "run.json"], ["replay", "run.json"], ["replay", "trace"]:
        refusal(*command, says=["add '--protocol p.py'"])
    refusal("race", "run.json", "heap", *SHORT, says=["add '--protocol p.py'"])
    refusal("run", "--do", "protocol p.py@1", says=["give it as the option '--protocol'"])
    assert "starts code" in "".join(
        vars(run("lesson", "lesson.md"))[s] for s in ("stdout", "stderr")
    )
    shown = subprocess.run(
        [DASHBOARD, "--config", "config", "--print", "80x24"],
        capture_output=True,
        text=True,
        timeout=PATIENCE,
    )
    assert "starts code" in shown.stderr
    assert "every node had it" in output("explain", "0", "--trace", "trace")
    assert not (folder / "ran").exists()


def test_a_session_keeps_the_settings_and_notices_another_file(write, folder):
    write(FANOUT)
    session = report(*FILE, "--set", "fanout=2", "--do", "gossip-mode push@1 cut n3|*@2 end@3")
    (folder / "s.json").write_text(json.dumps(session))
    assert report("--scenario", "s.json", *FILE)["digest"] == session["digest"]
    write(FANOUT.replace("self.fanout)", "self.fanout + 1)"))
    ended = run("run", "--scenario", "s.json", *FILE)
    assert "p.py has changed" in ended.stderr
    assert "p.py with fanout=2" in ended.stdout
    refusal("replay", "s.json", *FILE, says=["p.py has changed"])


def test_python_ends_with_a_killed_program(write, folder, start):
    os.mkfifo(folder / "pipe")
    write("def on_start(self):\n    pipe = open('pipe', 'w')\n    10 ** 10 ** 10")
    program = start("run", *FILE)
    with open(folder / "pipe") as pipe:
        program.kill()
        # The pipe ends when its only writer does.
        assert pipe.read() == ""


def test_the_same_file_is_a_maelstrom_node(write):
    write("def on_start(self): print('peers', self.neighbors)\n" + FLOOD)
    bodies = [
        {"type": "init", "node_id": "n1", "node_ids": ["n0", "n1", "n2"]},
        {"type": "topology", "topology": {"n0": ["n1"], "n1": ["n0"], "n2": []}},
        {"type": "broadcast", "message": "any value"},
    ]
    requests = [
        json.dumps({"src": "c1", "dest": "n1", "body": body | {"msg_id": number}}) + "\n"
        for number, body in enumerate(bodies)
    ]
    ended = subprocess.run(
        [NODE, *FILE], input="".join(requests), capture_output=True, text=True, timeout=PATIENCE
    )
    lines = [json.loads(line) for line in ended.stdout.splitlines()]
    gossip = [(line["dest"], line["body"]["messages"]) for line in lines if line["dest"] != "c1"]
    assert gossip == [("n0", ["any value"])]
    assert ended.returncode == 0
    assert ended.stderr.splitlines()[1:] == ["maelstrom-broadcast: peers [0]"]
