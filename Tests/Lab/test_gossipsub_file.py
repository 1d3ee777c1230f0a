"""GossipSub as an example file, against the built-in protocol, and the variants of that file."""

import json
import pathlib
import re
import shutil
import statistics

import pytest

from laboratory import output, refusal, run
from programs import ROOT

EXAMPLES = ROOT / "docs/examples/protocols"
# Four values after the mesh has formed.
LOAD = [
    "--preset", "ethereum", "--warm-up", "3s", "--value-interval", "1s", "--time-limit", "7",
    "--recovery", "2s"]
SMALL = [*LOAD, "--node-count", "50"]
NO_GOSSIP = {"d_lazy": 0, "gossip_factor": 0}
PROBE = """
from gossipsub import GossipSub

class Probe(GossipSub):
    def on_start(self):
        super().on_start()
        self.after(max(0, 6.9 - self.now), "probe")

    def on_probe(self):
        if self.now < 7:
            print(*self.links)
"""


def protocol(path, settings):
    return ["--protocol", path, *(f"--set={name}={value}" for name, value in settings.items())]


def figures(report):
    """Returns the figures of a run, with the number of messages of each kind."""
    propagation, kinds = report["propagation"], report["net"]["servers"]["by-kind"]
    return {
        "mean": propagation["delivery-latencies"]["mean"],
        "p95": propagation["delivery-latencies"]["0.95"],
        "duplicates": propagation["duplicates-per-node"],
        "reached": propagation["reached-share"],
    } | {kind: counts["send-count"] for kind, counts in kinds.items()}


def built_in(*options):
    report = json.loads(output("run", *options, "--format", "json"))
    return figures(report) | {"mesh": report["gossipsub"]["mesh-degree"]}


def variant(name, *options, **settings):
    ended = run("run", *options, *protocol(EXAMPLES / f"{name}.py", settings), "--format", "json")
    assert ended.stderr == ""
    return figures(json.loads(ended.stdout))


def probe(*options, **settings):
    """Runs gossipsub.py. Returns the figures, and each live node's mesh as the load ends."""
    shutil.copy(EXAMPLES / "gossipsub.py", ".")
    pathlib.Path("probe.py").write_text(PROBE)
    ended = run("run", *options, *protocol("probe.py", settings), "--format", "json")
    assert ended.stdout, ended.stderr
    lines = (line.replace(":", "").split()[2:] for line in ended.stderr.splitlines())
    meshes = {int(node[1:]): set(map(int, peers)) for node, *peers in lines}
    degree = statistics.mean(map(len, meshes.values()))
    return figures(json.loads(ended.stdout)) | {"mesh": degree}, meshes


def assert_typical(ours, *options):
    """Asserts that each figure is within four standard deviations of the built-in protocol's.

    At 200 nodes, a deviation is 1 to 3 % for all but the rare PRUNEs and IWANTs.
    """
    runs = [built_in(*options, "--seed", str(seed)) for seed in range(16)]
    for name in set(ours).union(*runs):
        theirs = [other.get(name, 0) for other in runs]
        usual = pytest.approx(statistics.mean(theirs), abs=4 * statistics.stdev(theirs))
        assert ours.get(name, 0) == usual, name


def assert_mutual(meshes):
    for node, peers in meshes.items():
        assert all(node in meshes.get(peer, ()) for peer in peers), node


@pytest.mark.parametrize("options, settings", [
    ("", {}),
    ("--no-idontwant --validation 0ms", {"idontwant": "off", "validation": 0}),
    (
        "--validation 50ms --d 4 --flood-publish --flood-publish-limit 1500000",
        {"validation": "50ms", "d": 4, "flood_publish": "on", "flood_publish_limit": 1500000},
    ),
], ids=["the preset", "no IDONTWANT", "validation and flood publishing"])
def test_the_file_is_the_built_in_protocol(options, settings):
    load = [*LOAD, "--node-count", "200"]
    ours, meshes = probe(*load, **settings)
    assert_typical(ours, *load, *options.split())
    assert_mutual(meshes)


def test_a_small_value_gets_no_idontwant():
    load = [*LOAD, "--node-count", "22", "--time-limit", "4"]
    assert "idontwant" not in variant("gossipsub", *load, "--value-size", "1023")
    assert "idontwant" in variant("gossipsub", *load, "--value-size", "1024")


def test_settings_that_contradict_each_other_are_refused():
    words = protocol(EXAMPLES / "gossipsub.py", {"d": 4, "d_low": 6})
    refusal("run", *words, says=["d_low <= d <= d_high"])


def test_an_option_of_the_built_in_protocol_points_to_the_setting():
    words = protocol(EXAMPLES / "gossipsub.py", {})
    refusal("run", *words, "--d-low", "4", says=["write '--set d_low=4'"])
    refusal("run", *words, "--no-idontwant", says=["write '--set idontwant=off'"])


def test_the_mesh_replaces_peers_that_have_crashed():
    _, meshes = probe(*SMALL, "--topology", "total", "--fault", "kill n15-n49 at 2s")
    assert set(meshes) == set(range(15))
    assert min(map(len, meshes.values())) >= 6
    assert_mutual(meshes)


@pytest.mark.parametrize(
    "fault", ["cut n0-n24|n25-n49 at 1.5s for 2s", "kill n0-n9 at 1.5s for 2s"])
def test_the_mesh_alone_reaches_all_nodes_after_a_fault(fault):
    ours, meshes = probe(*SMALL, "--warm-up", "5s", "--fault", fault, **NO_GOSSIP)
    assert ours["reached"] == 1 and "reply" not in ours
    assert_mutual(meshes)


def test_both_ends_agree_on_the_mesh_despite_loss():
    assert_mutual(probe(*SMALL, "--loss", "0.3")[1])


def test_version_2_trades_latency_for_far_fewer_duplicates():
    old, new = built_in(*SMALL), variant("gossipsub_v2", *SMALL)
    assert new["reached"] == 1
    assert new["duplicates"] < old["duplicates"] / 4
    assert new["mean"] > old["mean"]


def test_version_2_has_no_duplicates_if_it_only_announces():
    ours = variant("gossipsub_v2", *SMALL, d_announce=8, **NO_GOSSIP)
    assert (ours["reached"], ours["duplicates"]) == (1, 0)


def test_version_2_asks_another_peer_after_the_timeout():
    settings = {"d_announce": 8, **NO_GOSSIP}
    load = [*SMALL, "--loss", "0.2"]
    assert variant("gossipsub_v2", *load, **settings, timeout=100)["reached"] < 0.8
    assert variant("gossipsub_v2", *load, **settings, timeout=0.3)["reached"] > 0.9


def test_silent_nodes_are_those_of_the_built_in_protocol():
    ours = variant("gossipsub_silent", *SMALL, silent_nodes=0.7)
    theirs = built_in(*SMALL, "--silent-nodes", "0.7")
    assert ours["push"] == pytest.approx(theirs["push"], rel=0.2)
    assert ours["push"] < built_in(*SMALL)["push"] / 2


def test_explain_tells_a_reply_from_a_push_and_shows_the_validation():
    # Without a mesh, each copy is the reply to an IWANT.
    words = protocol(EXAMPLES / "gossipsub.py", {"d": 0, "validation": "7ms"})
    text = output("explain", "0", *LOAD, "--node-count", "22", "--time-limit", "4", *words)
    assert "by 'reply' messages" in text and "anti-entropy" not in text
    assert re.search(r"^n\d+>n\d+ +7\.0 ", text, re.MULTILINE), text
