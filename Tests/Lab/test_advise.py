"""`gossip-lab advise`: the runs behind an answer, and ties between settings."""

from laboratory import output

CLUSTER = (
    "--node-count 20 --latency 1 --rate 2 --time-limit 20 --runs 10 --batch-interval 200ms "
    "--dissemination infect-and-die --dissemination-fanout 5 --gossip-mode push-pull "
    "--gossip-interval 2s").split()


def test_an_answer_counts_the_runs_that_meet_the_goal_unless_all_do():
    assert "meets the goal in 9 of 10 runs" in output("advise", *CLUSTER, "--goal", "max <= 700ms")
    assert "of 10 runs" not in output("advise", *CLUSTER, "--goal", "max <= 1500ms")


def test_a_tie_goes_to_the_default():
    text = output(
        "advise", "--node-count", "12", "--latency", "1", "--goal", "detect <= 5s", "--runs", "6",
        "--probe-interval", "200ms,500ms")
    assert "probe_interval 500ms, suspicion_mult 4" in text


def test_the_order_of_the_given_periods_does_not_change_the_answer():
    question = ["advise", "--protocol", "flood", "--topology", "total", "--node-count", "5",
                "--goal", "p99 <= 2s", "--batch-interval"]
    text = output(*question, "200ms,100ms,50ms")
    assert "ANSWER       batch-interval 200ms" in text
    assert text == output(*question, "50ms,100ms,200ms")
