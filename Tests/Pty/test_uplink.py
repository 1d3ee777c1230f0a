"""The uplink of the selected node."""


def test_the_keys_on_the_screen_catch_a_busy_uplink(dashboard):
    session = dashboard("--preset", "ethereum", "--node-count", "25")
    session.wait_for("U uplink")
    session.press("U")
    session.wait_for("uplink ── n12, 50 Mbit/s")
    session.press(":seek 8\r")
    session.wait_for("idle since")
    session.wait_for("ms late")
    session.press(",")
    session.wait_for("busy: ")
    session.wait_for("sending")
    session.press("U")
    session.wait_for("U uplink")
