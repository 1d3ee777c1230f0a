import Drawing
import Engine
import TestSupport
import Testing
import Text

@testable import GossipTUI

@Suite struct InFlightPaneTests {
    private static func values(_ range: Range<Int>) -> [ValueID] { range.map(ValueID.init) }

    @Test func `A payload shows as many values as fit`() {
        let batch = Message.Payload.batch(Self.values(1_236..<1_239))
        #expect(InFlightPane.payloadText(batch, columns: 12) == "{1236-1238}")
        #expect(InFlightPane.payloadText(batch, columns: 7) == "{1236-…")
        #expect(InFlightPane.payloadText(.batch([]), columns: 7) == "{}")
        #expect(InFlightPane.payloadText(.one(ValueID(7)), columns: 7) == "{7}")
        let all = Message.Payload.all(ValueSet(Self.values(0..<1_812)))
        #expect(InFlightPane.payloadText(all, columns: 10) == "all …")
        #expect(InFlightPane.payloadText(all, columns: 12) == "all {0-1811}")
        let held = Message.Payload.digest(ValueSet(Self.values(0..<1_812)))
        #expect(InFlightPane.payloadText(held, columns: 12) == "digest …")
        #expect(InFlightPane.payloadText(held, columns: 15) == "digest {0-1811}")
    }

    @Test func `A payload never exceeds its columns`() {
        let batch = Message.Payload.batch(Self.values(95..<120))
        for columns in 0...60 {
            #expect(InFlightPane.payloadText(batch, columns: columns).displayWidth <= columns)
        }
    }

    @Test func `Each message has a line with role, route, values, progress and time left`() {
        let canvas = drawn(
            InFlightPane(snapshot: Scene.busy(), glyphs: .braille), columns: 48, rows: 5)
        let lines = canvas.text.split(separator: "\n").map(String.init)
        #expect(lines[0] == "• n0→n5    {1240}             ▰▰▰▰▰▰▰▰▰▱    2 ms")
        #expect(lines[1].hasPrefix("◦ n1→n6    {1236 1238}"))
        #expect(lines[2].hasPrefix("◆ n2→n7    all {0-811}"))
        #expect(lines[3].hasPrefix("◦ n3→n8    {}"))
        #expect(lines[4].hasPrefix("▇ n4→n9    {1200-1229}        ▰"))
        #expect(canvas[0, 1].style == .redundant && canvas[0, 2].style == .repair)
    }

    @Test func `What will be cut or lost, and what waits, is marked with a sign and a word`() {
        var snapshot = Scene.busy()
        for (index, fate) in [InFlightMessage.Fate.cut, .arrives, .lost, .waits].enumerated() {
            snapshot.messages[index].fate = fate
        }
        func column(_ column: Int, _ glyphs: GlyphSet) -> [Cell] {
            let canvas = drawn(
                InFlightPane(snapshot: snapshot, glyphs: glyphs), columns: 48, rows: 5)
            return (0..<5).map { canvas[column, $0] }
        }
        let signs = column(0, .braille)
        #expect(String(String.UnicodeScalarView(signs.map(\.glyph))) == "╳◦⊗▇‖")
        #expect(signs.map(\.style) == [.cut, .redundant, .crashed, .useful, .paused])
        #expect(
            String(String.UnicodeScalarView(column(0, .ascii).map(\.glyph))) == "X.!#\"")
        let canvas = drawn(
            InFlightPane(snapshot: snapshot, glyphs: .braille), columns: 48, rows: 5)
        let words = canvas.text.split(separator: "\n").map { $0.suffix(8) }
        #expect(words == ["     cut", "    9 ms", "    lost", "   30 ms", "  paused"])
    }

    @Test func `What waits for a paused node does not crowd out what arrives`() {
        var snapshot = Scene.busy()
        for index in 0..<4 { snapshot.messages[index].fate = .waits }
        let text = drawn(
            InFlightPane(snapshot: snapshot, glyphs: .braille), columns: 48, rows: 2
        ).text
        #expect(text.hasPrefix("▇ n4→n9"))
        #expect(text.contains("\n‖ n0→n5"))
    }

    @Test func `The summary tells when the next message arrives that does`() {
        var snapshot = Scene.busy()
        snapshot.messages[0].fate = .lost
        let pane = { plain(InFlightPane(snapshot: $0, glyphs: .braille).summary(within: 80)) }
        #expect(pane(snapshot).hasSuffix("next arrives in 9 ms"))
        for index in snapshot.messages.indices { snapshot.messages[index].fate = .waits }
        #expect(pane(snapshot).hasSuffix("none will arrive"))
    }

    @Test func `The title counts messages and values`() {
        let pane = InFlightPane(snapshot: Scene.busy(), glyphs: .braille)
        #expect(pane.title == "in flight ── 5 messages, 845 values")
        var one = Scene.quiet()
        one.messages = [Scene.message(0, .one(ValueID(3)), role: .useful)]
        #expect(
            plain(InFlightPane(snapshot: one, glyphs: .braille).summary(within: 60))
                == "1 message, 1 value  next arrives in 2 ms")
    }
}

@Suite struct NodePaneTests {
    private func pane(_ index: Int, _ edit: (inout ClusterSnapshot) -> Void = { _ in }) -> NodePane
    {
        var snapshot = Scene.busy()
        edit(&snapshot)
        return NodePane(snapshot: snapshot, glyphs: .braille, node: NodeID(index))
    }

    private func lines(_ pane: NodePane, columns: Int = 60, rows: Int = 6) -> [String] {
        drawn(pane, columns: columns, rows: rows).text
            .split(separator: "\n", omittingEmptySubsequences: false).map(String.init)
    }

    @Test func `A node that holds all says so, and has its neighbours and its messages only`() {
        let lines = lines(pane(0))
        #expect(lines[0] == "running  has all 1,240 values")
        #expect(lines[1] == "sends to n1, n5")
        #expect(lines[3].hasPrefix("• n0→n5    {1240}"))
        #expect(!lines[4...].contains { !$0.isEmpty })
    }

    @Test func `What a node lacks is named as far as there is room`() {
        // The last 10 of the newest 90 values are at fewer and fewer nodes: 20, 18 … 2 of 25.
        #expect(
            lines(pane(24))[0].hasPrefix("running  has 1,230 of 1,240 values, lacks {1230-1239}"))
        #expect(lines(pane(24), columns: 40)[0] == "running  has 1,230 of 1,240 values")
        #expect(lines(pane(19))[0].contains("lacks {1231-1239}"))
    }

    @Test func `A node that does not work says so in a word`() {
        for (state, word) in [(NodeState.paused, "paused"), (.down, "down")] {
            let pane = pane(7) { $0.nodeStates[7] = state }
            #expect(lines(pane)[0].hasPrefix(word))
            #expect(pane.summary(within: 60).columns <= 60)
        }
    }

    @Test func `Before the first value, and without links, there is something to read`() {
        let pane = pane(3) { snapshot in
            (snapshot.recentValues, snapshot.valueCount) = ([], 0)
            snapshot.messages = []
            snapshot.neighbors[3] = []
        }
        let lines = lines(pane)
        #expect(lines[0] == "running  no values yet")
        #expect(lines[1] == "has no links")
        #expect(lines[3] == "No messages in flight.")
    }

    @Test(.needsOptimizedEngine)
    func `It never leaves its area`() {
        for columns in 0...30 {
            for rows in 0...4 {
                let canvas = drawn(pane(24), columns: columns, rows: rows)
                #expect((canvas.columns, canvas.rows) == (columns, rows))
                #expect(pane(24).summary(within: columns).columns <= columns)
            }
        }
    }
}
