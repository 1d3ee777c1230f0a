import Engine
import Formats
import Testing

@testable import GossipTUI

@Suite struct CommandLineTests {
    private func line(_ text: String, history: [String] = []) -> CommandLine {
        var input = InputState()
        for previous in history {
            input.openCommandLine(with: previous)
            _ = input.takeCommand()
        }
        var line = CommandLine(history: input.history)
        for character in text { line.edit(with: .character(character)) }
        return line
    }

    private func edited(_ text: String, by edits: [Key]) -> String {
        var line = line(text)
        for edit in edits { line.edit(with: edit) }
        let start = line.text.prefix(line.cursor)
        return "\(start)|\(line.text.dropFirst(line.cursor))"
    }

    @Test func keysEditAtTheCursor() {
        #expect(edited("kill n3", by: []) == "kill n3|")
        #expect(edited("kill n3", by: [.backspace, "4"]) == "kill n4|")
        #expect(edited("kill n3", by: [.left, .left, "x"]) == "kill x|n3")
        #expect(edited("kill n3", by: [.control("a"), .backspace]) == "|kill n3")
        #expect(edited("kill n3", by: [.control("a"), .right]) == "k|ill n3")
        #expect(edited("kill n3", by: [.control("a"), .control("e"), .right]) == "kill n3|")
        #expect(edited("kill n3", by: [.control("w")]) == "kill |")
        #expect(edited("kill n3 ", by: [.control("w"), .control("w")]) == "|")
        #expect(edited("kill n3", by: [.control("u")]) == "|")
        #expect(edited("kill n3", by: [.control("a"), .delete]) == "|ill n3")
        #expect(edited("kill n3", by: [.delete]) == "kill n3|")
        #expect(edited("kill n3", by: [.left, .left, .control("k")]) == "kill |")
    }

    @Test func `Alt keys move and delete by words`() {
        #expect(edited("cut n3 n7", by: [.alt("b"), .alt("b")]) == "cut |n3 n7")
        #expect(edited("cut n3 n7", by: [.control("a"), .alt("b"), .alt("f")]) == "cut| n3 n7")
        #expect(edited("cut n3 n7", by: [.control("a"), .alt("f"), .alt("d")]) == "cut| n7")
        #expect(edited("cut n3 n7", by: [.alt("f"), .alt("x")]) == "cut n3 n7|")
    }

    @Test func `A mistyped line comes back, to be corrected or typed over`() {
        var player = Player(columns: 80, rows: 24)
        player.type("topolgy ring")
        player.press(":")
        #expect(player.state.input.popup.commandLine?.text == "topolgy ring")
        for key in [.alt("b"), .left, .left, .left, "o"] as [Key] { player.press(key) }
        #expect(player.state.input.popup.commandLine?.text == "topology ring")
        player.press(.escape)
        player.type("topolgy ring")
        player.type("pause")
        #expect(player.state.input.history.last == "pause")
        player.press(":")
        #expect(player.state.input.popup.commandLine?.text == "")
    }

    @Test func aPastedTextIsOneLineWithoutRunning() {
        let text = "topology\ttree4\n\u{1b}é loss 0.1\r\n"
        #expect(edited("x ", by: [.control("a"), .paste(text)]) == "topology tree4 é loss 0.1|x ")
    }

    @Test func linesBeforeComeBackAndTheNewOneIsNotLost() {
        var line = line("he", history: ["kill n3", "step", "step"])
        #expect(line.history == ["kill n3", "step"])
        line.edit(with: .up)
        #expect(line.text == "step")
        line.edit(with: .up)
        line.edit(with: .up)
        #expect(line.text == "kill n3")
        line.edit(with: .down)
        line.edit(with: .down)
        line.edit(with: .down)
        #expect(line.text == "he")
    }

    @Test func theHistoryHasAnEnd() {
        let line = line("", history: (0..<250).map { "kill n\($0)" })
        #expect(line.history.count == 100)
        #expect(line.history.last == "kill n249")
    }

    @Test(arguments: [
        ("topo", "topology "), ("topology tr", "topology tree"), ("topology he", "topology heap "),
        ("gossip-mode push-pull-d", "gossip-mode push-pull-digest "), ("qu", "quit "),
        ("topology heap batch", "topology heap batch-"),
        ("topology heap batch-i", "topology heap batch-interval "),
        ("send-empty-batches topo", "send-empty-batches topology "),
        ("partition maj", "partition majorit"), ("speed x0.2", "speed x0.25 "),
        ("nonsense", "nonsense"), ("kill n", "kill n"), ("kill n3 topo", "kill n3 topo"),
    ])
    func tabWritesWhatAllCandidatesBeginWith(text: String, completed: String) {
        var line = line(text)
        line.edit(with: .control("i"))
        #expect(line.text == completed)
        #expect(line.cursor == completed.count)
    }

    @Test func whatComesNextIsShown() {
        #expect(line("topology ").candidates == ClusterTopology.choices)
        #expect(line("topology ").example == nil)
        #expect(line("batch-interval ").example == "50ms, 0ms for at once")
        #expect(line("batch-interval 5").example == nil)
        #expect(line("batch-interval 50ms ").candidates.contains("topology"))
        #expect(!line("batch-interval 50ms ").candidates.contains("kill"))
        #expect(line("").candidates.contains("kill"))
    }

    @Test func everyOptionOfAScenarioIsAWord() {
        let names = Set(TypedCommand.all.map(\.name))
        // In place of `fault` there is a command for each kind of fault. `topology-format` is
        // accepted but not completed, so that Tab finishes `topology`.
        for option in Scenario().scenarioOptionNames
        where option != "fault" && option != "topology-format" {
            #expect(names.contains(option), "\(option)")
        }
        #expect(names.count == TypedCommand.all.count)
    }
}
