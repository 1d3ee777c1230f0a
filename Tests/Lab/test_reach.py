"""No goal and no race prefers a setting because it reaches few nodes."""

import re

import pytest

from laboratory import run

WITHOUT_GOSSIP = ["--preset", "ethereum", "--d-lazy", "0", "--gossip-factor", "0", "--runs", "3"]


@pytest.mark.parametrize("goal", [
    "delivery-p95 <= 550ms", "delivery-mean <= 550ms", "2 * delivery-median <= 900ms",
    "duplicates-per-node <= 9"])
def test_a_goal_is_not_met_by_missing_the_nodes(goal):
    text = run(
        "sweep", *WITHOUT_GOSSIP, "--node-count", "200", "--d", "1,3,4", "--format", "text",
        "--goal", goal).stdout
    assert re.findall(r"^cheapest +d (\d)", text, re.M)[-1] == "3"


def test_a_race_does_not_praise_the_side_that_reaches_fewer_nodes():
    text = run(
        "race", "--d 1", "--d 8", *WITHOUT_GOSSIP, "--node-count", "100", "--silent-nodes", "0.7"
    ).stdout
    assert re.search(r"^nodes reached, % .* d 8$", text, re.M)
    assert "Otherwise" not in text and not re.search(r"  d 1$", text, re.M)


def test_the_limits_of_gossipsub_are_stated():
    ended = run("run", "--preset", "ethereum", "--node-count", "25", "--value-size", "1MB")
    assert "optimistic" in ended.stdout
