import Drawing
import Engine
import Testing

@testable import Formats
@testable import GossipTUI

/// The sequence diagram, and the commands for single messages.
struct MessageViewTests {
    /// Returns a dashboard that shows the messages of a value which has flooded a line of four.
    private func player(columns: Int = 80, rows: Int = 24) throws -> Player {
        let scenario = try Scenario.interactiveDefault.changed(by: [
            "node-count", "4", "topology", "line",
        ])
        var player = Player(scenario, columns: columns, rows: rows)
        player.play(to: .zero + .milliseconds(400))
        player.type("messages")
        return player
    }

    private func screen(_ player: Player) -> String { render(player.state).text }

    @Test func `A selected message shows its JSON, its times and its new values`() throws {
        var player = try player()
        player.type("message 0")
        let record = try #require(player.state.run.selectedMessage)
        let json = #"{"src":"\#(record.source)","dest":"\#(record.destination)","#
        #expect(screen(player).contains(json + #""body":{"type":"gossip","messages":[0]}}"#))
        #expect(screen(player).contains("arrived after"))
        #expect(screen(player).contains("new to \(record.destination): {0}"))
        player.press(.escape)
        #expect(player.state.run.selectedMessage == nil)
    }

    @Test func `Push-sum shows all shares, and a rumour that is pushed again has not waited`()
        throws
    {
        let watch = { (name: String) in
            let words = ["node-count", "4", "dissemination", name]
            var player = Player(
                try Scenario.interactiveDefault.changed(by: words), columns: 80, rows: 24)
            player.play(to: .zero + .milliseconds(550))
            player.type("messages")
            player.press(.up)
            return player
        }
        #expect(try watch("push-sum").state.run.messageFilter == .all)
        let text = screen(try watch("rumor"))
        #expect(text.contains("before sending") && !text.contains("waited"), "\(text)")
    }

    @Test func `Keys, the wheel and clicks move the selection`() throws {
        var player = try player()
        let rows = player.state.run.cluster.details.messageWindow.rows.map(\.eventNumber)
        player.press(.up)
        #expect(player.state.run.views.messages.selection == rows.last)
        player.press(.up)
        #expect(player.state.run.views.messages.selection == rows[rows.count - 2])
        player.press(.pageUp)
        #expect(player.state.run.views.messages.selection == rows[0])
        let area = MessagesPane.parts(
            of: try #require(MessagesView.area(in: player.state)), in: player.state.run.mode
        ).arrows
        player.press(.mouse(Mouse(gesture: .wheelDown, column: area.column, row: area.row)))
        #expect(player.state.run.views.messages.selection == rows[3])
        player.press(.mouse(Mouse(gesture: .press, column: area.column, row: area.row + 1)))
        #expect(player.state.run.views.messages.selection == rows[1])
    }

    @Test func `Dropping a message that has arrived branches the run, and can be undone`() throws {
        var player = try player()
        player.type("message 2")
        let (record, now) = (try #require(player.state.run.selectedMessage), player.now)
        player.press("d")
        #expect(player.now == record.sentAt && screen(player).contains("dropped by you"))
        player.play(to: now)
        #expect(player.value?.holderCount == 3)
        let session = player.clusters.first.session
        let line = try #require(session.arguments?.last)
        #expect(line.contains("drop message 2@"))
        let repeated = try Session(commandText: line, in: session.scenario)
        try repeated.checkMessageCommands()
        #expect(repeated.history.run.digest == session.digest)
        player.press("u")
        #expect(player.now == now && player.value?.holderCount == 4)
    }

    @Test func `A delayed message has the longest bar, and runs down its receiver's lifeline`()
        throws
    {
        var player = try player()
        #expect(!screen(player).contains("▼"))
        player.type("message 0")
        player.press("W")
        player.play(to: .zero + .milliseconds(900))
        #expect(player.state.run.messageFilter == .value(ValueID(0)))
        let lines = screen(player).split(separator: "\n")
        let row = try #require(lines.firstIndex { $0.contains("delayed") && $0.contains("▰") })
        let bars = lines.map { line in line.count { $0 == "▰" } }
        #expect(bars.count { $0 > bars[row] / 3 } == 1)
        #expect(lines[(row + 1)...].contains { $0.contains("▼") })
    }

    @Test func `A message without latency can be dropped`() throws {
        var player = try player()
        player.type("network ideal latency 0")
        player.type("messages all")
        player.play(to: .zero + .milliseconds(100))
        player.type("broadcast n0")
        let number = player.clusters.first.history.run.messageCount - 2
        player.type("drop \(number)")
        let run = player.clusters.first.history.run
        #expect(run.message(number: number)?.fate == .dropped(.lost))
        #expect(run.spreads(of: 0..<9).last?.holderCount == 2)
    }

    @Test(arguments: [
        ("drop", "no message is selected"), ("drop 99", "no message 99 yet"),
        ("drop n1", "must name one message"), ("delay 1 2", "is not a delay"),
        ("duplicate next n0>n9", "n9"), ("messages x", "is not a filter"),
        ("export messages a.png", "must end in .svg"),
    ])
    func `A wrong command says what would be right`(line: String, words: String) throws {
        var player = try player()
        player.type(line)
        #expect(
            player.state.notice.text?.contains(words) == true
                && !player.state.run.cluster.hasPreviousRun)
    }

    @Test(arguments: [
        ("drop 0@0.4", "message 0 has already arrived"), ("drop 99@0 end@0.4", "no message 99"),
    ])
    func `A line that names a wrong message is refused`(line: String, words: String) throws {
        let session = try Session(
            commandText: line, in: try player().state.run.cluster.snapshot.scenario)
        let error = #expect(throws: (any Error).self) { try session.checkMessageCommands() }
        #expect(error.map { "\($0)".contains(words) } == true)
    }

    @Test func `Random words are refused, or are a command that its line repeats`() throws {
        var random = RandomStream(seed: 57, purpose: .faults)
        let words = [
            "message", "next", "17", "-1", "n0>n1", "n0>", ">", "n3>n9", "5ms", "0s", "1e99s", "",
            "99999999999999999999",
        ]
        var count = 0
        for _ in 0..<500 {
            let line =
                [random.pick(["drop", "duplicate", "delay"])]
                + (0..<random.integer(below: 4)).map { _ in random.pick(words) }
            guard
                case .message(let command)? = try? ClusterCommand(
                    line: line.joined(separator: " "), over: .interactiveDefault)
            else { continue }
            #expect(
                try ClusterCommand(line: command.line, over: .interactiveDefault)
                    == .message(command))
            count += 1
        }
        #expect(count > 0)
    }

    @Test func `All 25 nodes have a name at 80 columns, and small screens do no harm`() {
        var player = Player(columns: 80, rows: 24)
        player.play(to: .zero + .milliseconds(250))
        player.type("messages")
        let words = screen(player).split { !$0.isLetter && !$0.isNumber }
        #expect((0..<25).allSatisfy { words.contains("n\($0)") })
        player.press(.up)
        for (columns, rows) in [(1, 1), (12, 6), (30, 12), (50, 9)] {
            (player.state.display.columns, player.state.display.rows) = (columns, rows)
            player.press(.pageUp)
            #expect(render(player.state).rows == rows)
        }
    }
}
