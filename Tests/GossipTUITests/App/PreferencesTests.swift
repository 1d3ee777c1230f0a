import Drawing
import Testing

@testable import GossipTUI

struct PreferencesTests {
    @Test(arguments: ["wave", "race", "again", "node-count 9"])
    func `Returning to an earlier run undoes no preference`(line: String) {
        var player = Player()
        let initial = player.state.preferences
        if line == "wave" { player.press("w") } else { player.type(line) }
        for key: Key in ["c", "g", "m", "y", ";"] { player.press(key) }
        player.type("speed x2")
        player.state.display.columns = 90
        let (chosen, history) = (player.state.preferences, player.state.input.history)
        #expect(chosen.theme != initial.theme && chosen.glyphs != initial.glyphs)
        #expect(!chosen.usesMouse && chosen.latencyScale != initial.latencyScale)
        player.press("u")
        #expect(
            player.state.notice.text == "back to your cluster"
                && player.state.run.clock.speed == .opening)
        #expect(player.state.preferences == chosen && player.state.columns == 90)
        #expect(player.state.input.history == history)
    }

    @Test(arguments: [nil, "?", ":", "C", "L", Key.enter])
    func `Ctrl-L redraws in every mode and changes nothing`(opener: Key?) {
        var player = Player()
        if let opener { player.press(opener) }
        let before = player.state
        #expect(before.action(for: .control("l")) == .display(.redraw))
        player.press(.control("l"))
        #expect(player.state == before)
    }

    @Test func `A configuration may give Ctrl-L to another action`() {
        var player = Player()
        player.state.preferences.keys.bind("lesson", to: [.control("l")])
        #expect(player.state.action(for: .control("l")) == .lesson(.openChapter(nil)))
    }

    @Test(arguments: [nil, "L", Key.enter], ["й", "ت", "あ", "ｑ"] as [Key])
    func `A letter of another keyboard layout gets a hint`(opener: Key?, letter: Key) {
        var player = Player()
        if let opener { player.press(opener) }
        player.press(letter)
        #expect(render(player.state).text.contains("Latin keyboard layout"))
    }

    @Test func `A letter of another layout may be bound to an action`() {
        var player = Player()
        player.state.preferences.keys.bind("quit", to: ["й"])
        #expect(player.state.action(for: "й") == .quit)
    }
}
