import Drawing
import Engine
import Testing

@testable import GossipTUI

@Suite struct TrafficPaneTests {
    private static func snapshot(sent: Int, operations: Int) -> ClusterSnapshot {
        var snapshot = Scene.quiet()
        snapshot.statistics.traffic.serverSendCount = sent
        snapshot.statistics.traffic.outcomes.add(sent, to: .useful)
        snapshot.statistics.traffic.readCount = operations
        return snapshot
    }

    private func lines(
        _ snapshot: ClusterSnapshot, columns: Int = 48, rows: Int = 5
    ) -> [String] {
        drawn(TrafficPane(snapshot: snapshot), columns: columns, rows: rows).text
            .split(separator: "\n", omittingEmptySubsequences: false).map(String.init)
    }

    @Test func `The messages per operation are beside what the challenges allow`() {
        let lines = lines(Scene.busy(), columns: 60)
        #expect(lines[0] == "27.8 messages per operation  1,015 lost")
        let cellCounts = "█▒·▁│".map { glyph in lines[1].count { $0 == glyph } }
        #expect(cellCounts == [22, 30, 2, 4, 2])
        #expect(lines[2] == "█ 11.5 useful  ▒ 15.3 redundant  · 1.0 undelivered")
        #expect(lines[3] == "│ 20 and 30 allowed")
        var other = Scene.busy()
        other.scenario.workload.rate = 10
        #expect(!self.lines(other).joined().contains("allowed"))
    }

    @Test func `The payload has a line where the rate keeps a row`() {
        for (rows, isShown) in [(5, false), (6, false), (7, true), (9, true)] {
            let lines = lines(Scene.busy(), columns: 60, rows: rows)
            let payload = "bytes 1,894/op, 68/msg   values 1.01/msg"
            #expect(lines.contains(payload) == isShown)
            #expect(lines[rows - 1].hasPrefix("2,370/s "))
        }
    }

    @Test(arguments: [(10, [10, 0, 0]), (25, [20, 5, 0]), (60, [10, 5, 15])])
    func `The limits divide the bar`(messages: Int, cellCounts: [Int]) {
        let bar = lines(Self.snapshot(sent: messages * 100, operations: 100), columns: 32)[1]
        let sections = bar.split(separator: "│", omittingEmptySubsequences: false)
        #expect(sections.map { $0.count { $0 == "█" } } == cellCounts)
    }

    @Test func `Hidden values have no outcomes`() {
        var snapshot = Scene.busy()
        snapshot.areOutcomesKnown = false
        let text = lines(snapshot).joined()
        #expect(text.contains("Outcomes unknown") && !text.contains("useful"))
    }

    @Test func `The rate is that of the last second, in messages a second`() {
        var snapshot = Self.snapshot(sent: 1_000, operations: 100)
        snapshot.statistics.sentPerQuarterSecond = [9_999, 100, 200, 300, 400]
        let text = drawn(TrafficPane(snapshot: snapshot), columns: 48, rows: 5).text
        #expect(text.contains("\n1,000/s"))
        snapshot.statistics.sentPerQuarterSecond = [100]
        #expect(
            drawn(TrafficPane(snapshot: snapshot), columns: 48, rows: 5).text.contains("\n400/s"))
    }

    @Test func `Bars rise in eighths, and what is not zero shows`() {
        var canvas = Canvas(columns: 5, rows: 2)
        ColumnChart(heights: [0, 1, 80, 120, 160], peak: 160)
            .draw(on: &canvas, in: canvas.bounds, style: .bar)
        #expect(canvas.text == "   ▄█\n ▁███")
    }
}
