"""A lesson that takes too much work leaves the screen and the keys alive."""

from programs import DASHBOARD, ROOT

WHOLE_SETS = (
    "--node-count 5 --rate 1000 --time-limit 500 --dissemination none --gossip-mode push-pull "
    "--gossip-interval 10ms")


def test_a_long_check_gives_way_to_the_next_save_and_to_q(start_in_terminal, folder):
    text = (ROOT / "docs/examples/lesson.md").read_text()
    heavy = text.replace("--topology ring --node-count 12", WHOLE_SETS)

    def save(text):
        (folder / "new.md").write_text(text)
        (folder / "new.md").rename(folder / "mine.md")

    def wait_for_check():
        # An optimized build may refuse the chapter before it says that it is busy.
        session.wait_until(
            lambda: "still computing" in session.text or "5,000,000 events" in session.text,
            "the check")

    save(text)
    session = start_in_terminal(DASHBOARD, "lesson", "mine.md", "--speed", "4", columns=80, rows=24)
    session.wait_for("→ question")
    session.press(" ")
    session.wait_for("When will all 12 nodes have it?")
    save(heavy)
    wait_for_check()
    save(text.replace("--node-count 12", "--node-count 14"))
    session.wait_for("When will all 14 nodes have it?")
    save(heavy)
    wait_for_check()
    session.assert_quits()
