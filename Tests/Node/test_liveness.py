"""Real nodes agree while faults last, and without further writes."""

import itertools

import pytest

from cluster import Cluster
from node import broadcast


@pytest.fixture(params=[[], ["blog-heap-batched"]], ids=["default", "article"])
def cluster(start, request):
    cluster = Cluster(start, 5, "--seed", "1", *request.param)
    cluster.suggest_topology()
    return cluster


def test_a_value_gets_around_a_cut_link(cluster):
    cluster.cut("n0", ["n3"])
    cluster.nodes["n1"].send(broadcast(7))
    cluster.wait_for([7])


def test_a_value_outlives_the_first_node(cluster):
    others = ["n0", "n1", "n2", "n4"]
    cluster.cut("n3", others)
    cluster.nodes["n1"].send(broadcast(7))
    cluster.wait_for([7], others)
    cluster.kill("n0")
    cluster.blocked.clear()
    cluster.wait_for([7])


def test_a_value_follows_a_chain_of_one_way_links(cluster):
    chain = ["n3", "n1", "n4"]
    cluster.blocked = set(itertools.permutations(cluster.nodes, 2)) - set(itertools.pairwise(chain))
    cluster.nodes["n3"].send(broadcast(7))
    cluster.wait_for([7], chain)


@pytest.mark.alone
@pytest.mark.parametrize("options", [
    "default-node", "hub", "low-latency", "acked-flood --batch-interval 3s"])
def test_a_repair_may_be_longer_than_a_line(start, options):
    cluster = Cluster(start, 2, *options.split())
    cluster.suggest_topology()
    cluster.cut("n0", ["n1"])
    values = [f"{index}" + "x" * 1_000_000 for index in range(70)]
    for value in values:
        cluster.nodes["n0"].send(broadcast(value))
    cluster.wait_for(values, ["n0"])

    cluster.blocked.clear()
    cluster.wait_for(values, ["n1"])
    assert [line for line in cluster.nodes["n1"].errors if b"skipped" in line] == []
