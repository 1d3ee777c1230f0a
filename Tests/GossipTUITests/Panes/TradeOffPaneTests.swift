import Drawing
import Engine
import TestSupport
import Testing

@testable import GossipTUI

@Suite struct TradeOffPaneTests {
    /// Returns a run with the challenge's load unless `rate` is another.
    private func snapshot(
        latency: Int64 = 700, messages: Int = 28, rate: Double = 100
    ) -> ClusterSnapshot {
        var snapshot = Scene.quiet()
        snapshot.scenario.workload.rate = rate
        for _ in 0..<20 {
            snapshot.statistics.stable.record(.milliseconds(latency))
            snapshot.statistics.propagation.record(.milliseconds(2 * latency))
        }
        snapshot.statistics.traffic.readCount = 100
        snapshot.statistics.traffic.serverSendCount = 100 * messages
        return snapshot
    }

    private func pane(
        _ snapshot: ClusterSnapshot, _ front: ParetoSearch = .example,
        glyphs: GlyphSet = .braille
    ) -> TradeOffPane {
        TradeOffPane(
            snapshot: snapshot, search: front, glyphs: glyphs, keys: .standard, isMainPane: true)
    }

    // MARK: The picture

    @Test func `The front has names, the best is marked, and the run is there`() {
        let canvas = drawn(pane(snapshot()), columns: 76, rows: 20)
        let text = canvas.text
        for words in [
            "3d┐", "3e┐", "◆", "now", "everyone to everyone, 0 ms", "star, 0 ms", "star, 700 ms",
        ] {
            #expect(text.contains(words), "\(words)\n\(text)")
        }
        #expect(text.contains("best: tree4, 100 ms ★"))
        #expect(text.contains("messages per operation") && text.contains("latency"))
        #expect(text.count { $0 == "●" } == 3 && text.count { $0 == "◦" } == 2)
        #expect(
            text.hasSuffix("\n3.00 messages  500 ms  3d ✓ 3e ✓  without partitions  within 3d: 1/1")
        )
    }

    @Test func `A passed challenge keeps its proviso at any width`() {
        for columns in 24...76 {
            let text = drawn(pane(snapshot()), columns: columns, rows: 10).text
            #expect(text.contains("3d ✓") == (columns >= 52), "\(text)")
            #expect(text.contains("3d ✓") == text.contains("without partitions"), "\(text)")
        }
    }

    @Test func `The axes stay where they are, whatever is in the picture`() {
        let fast = drawn(pane(snapshot(latency: 80, messages: 1)), columns: 60, rows: 14)
        let slow = drawn(
            pane(snapshot(latency: 9_000, messages: 300), ParetoSearch()), columns: 60, rows: 14)
        for word in ["3d┐", "3e┐"] {
            #expect(fast.position(of: word) == slow.position(of: word))
            #expect(fast.position(of: word) != nil)
        }
    }

    @Test func `The chosen combination has its name on the smallest chart`() {
        var front = ParetoSearch.example
        for _ in 0..<4 { front.choose(-1) }
        for combination in front.combinations {
            let canvas = drawn(pane(snapshot(), front), columns: 40, rows: 8)
            let chosen = canvas.cells(styled: .selected).map { canvas[$0.column, $0.row].glyph }
            let text = String(String.UnicodeScalarView(chosen))
            #expect(text.contains(combination.name), "\(text)\n\(canvas.text)")
            front.choose(1)
        }
    }

    @Test func `A load without enough reads has its true latency`() {
        func summary(_ rate: Double) -> String {
            pane(snapshot(rate: rate)).summary(within: 30).spans.map(\.text).joined()
        }
        #expect(summary(100) == "28.00 messages  700 ms")
        #expect(summary(2) == "28.00 messages  1,400 ms")
    }

    @Test func `A cluster of one's own has its true latency, its names and no limits`() throws {
        var run = snapshot(rate: 100)
        run.scenario = try #require(NamedScenario.named("memberlist-lan"))
        let front = try ParetoSearchTests.finished()
        let text = drawn(pane(run, front), columns: 100, rows: 20).text
        #expect(text.contains("true latency") && !text.contains("3e") && !text.contains("3d"))
        let name = try #require(front.best?.name)
        let findings = "5.00 messages  800 ms  no slower in 20/20 runs"
        #expect(text.hasSuffix(findings), "\(text)")
        let wide = drawn(pane(run, front), columns: 120, rows: 20).text
        #expect(wide.hasSuffix("\(name)  \(findings)"), "\(wide)")
        // Without room for names, the values are enough.
        let narrow = drawn(pane(run, front), columns: 50, rows: 12).text
        #expect(narrow.contains("\n200ms, 1 node, x"), "\(narrow)")
        run.scenario.nodeCount = 200
        let other = drawn(pane(run, front), columns: 120, rows: 20).text
        #expect(other.hasSuffix("F searches for yours") && other.contains("now, 200 nodes"))
    }

    @Test func `Before a search on a cluster of one's own, nothing speaks of the challenge`() {
        let text = drawn(pane(snapshot(rate: 2), ParetoSearch()), columns: 80, rows: 16).text
        #expect(text.hasSuffix("F finds the best settings for this cluster, in a few seconds"))
        #expect(!text.contains("3e") && text.contains("true latency"))
        let narrow = drawn(pane(snapshot(rate: 2), ParetoSearch()), columns: 52, rows: 16).text
        #expect(narrow.hasSuffix("F finds the best settings for this cluster"))
    }

    @Test func `A search in which every choice loses values names the remedy`() {
        var run = snapshot()
        run.scenario.network.loss = 0.2
        var front = ParetoSearch()
        func hint() -> Substring? {
            front = ParetoSearch()
            front.search(for: run.scenario)
            front.add(
                front.remainingRuns.map { run in
                    RunOutcome(seed: run.seed, digest: 0, isValid: false) { _ in 10 }
                })
            return drawn(pane(run, front), columns: 76, rows: 16).text.split(separator: "\n").last
        }
        #expect(hint() == "no settings bring every value to every node within 10 s")
        run.scenario.broadcastProtocol.antiEntropy = nil
        #expect(hint() == "every choice loses values: turn on repair in the menu")
    }

    // MARK: The line below

    @Test func `Before a search, a line says what the key does`() {
        let canvas = drawn(pane(snapshot(), ParetoSearch()), columns: 76, rows: 16)
        #expect(
            canvas.text.hasSuffix(
                "F finds the best combinations for the challenge, in a few seconds"))
        let narrow = drawn(pane(snapshot(), ParetoSearch()), columns: 46, rows: 12)
        #expect(narrow.text.hasSuffix("F finds the best combinations"))
        #expect(canvas.text.contains("now") && canvas.text.contains("◆"))
    }

    @Test func `A search shows its progress`() {
        var front = ParetoSearch()
        front.search(for: Scenario())
        #expect(
            drawn(pane(snapshot(), front), columns: 46, rows: 12).text.hasSuffix("▱▱▱▱▱▱▱▱ 0 %"))
        let half = front.remainingRuns.prefix(front.remainingRuns.count / 2).map { run in
            RunOutcome(seed: run.seed, digest: 0, isValid: true) { _ in 10 }
        }
        front.add(half)
        #expect(
            drawn(pane(snapshot(), front), columns: 46, rows: 12).text.contains("▰▰▰▱▱▱▱▱ 49 %"))
    }

    // MARK: In a line

    @Test func `A summary says which challenges are passed`() {
        func summary(_ latency: Int64, _ messages: Int) -> String {
            pane(snapshot(latency: latency, messages: messages)).summary(within: 80)
                .spans.map(\.text).joined()
        }
        #expect(
            summary(300, 25)
                == "25.00 messages per operation  300 ms  challenge 3d ✓  challenge 3e ✗")
        // The median is above its limit.
        #expect(summary(450, 10).hasSuffix("challenge 3d ✗  challenge 3e ✓"))
    }

    @Test(.needsOptimizedEngine)
    func `It never leaves its area`() {
        var searching = ParetoSearch.example
        searching.search(for: Scenario())
        for pane in [
            pane(snapshot()), pane(Scene.quiet(), ParetoSearch()),
            pane(snapshot(), searching, glyphs: .ascii),
        ] {
            let untouched = Cell(glyph: "~", style: .selected)
            for columns in stride(from: 0, through: 60, by: 3) {
                for rows in 0...12 {
                    let area = Rect(column: 4, row: 3, columns: columns, rows: rows)
                    var canvas = Canvas(columns: 70, rows: 18)
                    canvas.fill(canvas.bounds, with: untouched)
                    let blank = canvas
                    pane.draw(on: &canvas, in: area)
                    canvas.fill(area, with: untouched)
                    #expect(canvas == blank, "\(columns)x\(rows)")
                }
            }
        }
    }
}

extension Canvas {
    /// Returns the place of the first cell of `text`; nil if it is nowhere.
    fileprivate func position(of text: String) -> Point? {
        for (row, line) in self.text.split(separator: "\n", omittingEmptySubsequences: false)
            .enumerated()
        {
            guard let range = line.firstRange(of: text) else { continue }
            return Point(column: line[..<range.lowerBound].count, row: row)
        }
        return nil
    }
}
