import Drawing
import Engine
import Testing

@testable import GossipTUI

@Suite struct TrafficPaneTests {
    private static func snapshot(sent: Int, operations: Int) -> ClusterSnapshot {
        var snapshot = Scene.quiet()
        snapshot.statistics.traffic.serverSendCount = sent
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
        #expect(lines[0] == "27.8 messages per operation   1,015 lost")
        #expect(lines[1].hasSuffix(" 20 and 30 allowed"))
        #expect(lines[2] == "55.6 per value   43 % useful")
        var other = Scene.busy()
        other.scenario.workload.rate = 10
        #expect(!self.lines(other).joined().contains("allowed"))
    }

    @Test func `The payload has a line where the rate keeps two rows`() {
        for (rows, isShown) in [(4, false), (5, false), (6, true), (9, true)] {
            let lines = lines(Scene.busy(), columns: 60, rows: rows)
            let payload = "bytes 1,894/op, 68/msg   values 1.01/msg"
            #expect(lines.contains(payload) == isShown)
            #expect(lines[rows - 1].hasPrefix("2,370/s "))
        }
    }

    /// Above 20 messages one challenge fails, above 30 both.
    @Test(arguments: [(10, Style.pass), (20, .bar), (29, .bar), (30, .fail)])
    func `The gauge is as full as the limits are used up`(messages: Int, style: Style) throws {
        let snapshot = Self.snapshot(sent: messages * 100, operations: 100)
        let row = drawn(TrafficPane(snapshot: snapshot), columns: 57, rows: 4).row(1)
        let marks = row.indices.filter { row[$0].glyph == "┃" }.map { $0 - row.startIndex }
        try #require(marks.count == 2)
        let filled = row.filter { $0.glyph == "█" }
        #expect(filled.allSatisfy { $0.style == style })
        // The marks at 20 and 30 messages cover a cell each.
        let length = filled.count + marks.count { $0 <= filled.count }
        #expect(abs(length - messages * marks[1] / 30) <= 1)
        #expect(abs(marks[0] - 20 * marks[1] / 30) <= 1)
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
