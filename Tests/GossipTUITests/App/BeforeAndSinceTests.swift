import TestSupport
import Testing

@testable import GossipTUI

/// The comparison of a setting in a cluster that is too large for a control run.
@Suite(.needsOptimizedEngine)
struct BeforeAndSinceTests {
    private func player(doing line: String) throws -> Player {
        try Player(
            options: "--node-count 20001 --topology heap --rate 0 --gossip-mode none",
            doing: "origin=n0 \(line) end@4.5")
    }

    @Test func `Values from the same origin are compared`() throws {
        let player = try player(doing: "tree4@3 broadcast n0@3")
        #expect(try player.text(of: .changeSummary).hasPrefix("tree4 beats heap"))
        #expect(
            try player.histogramHeadings() == [
                "heap, 1 value from n0 max 1400 ms", "tree4, 1 value from n0 max 700 ms",
            ])
    }

    @Test func `A node that is down on both sides does not prevent a winner`() throws {
        let player = try player(doing: "kill n20000@0 tree4@3 broadcast n0@3")
        #expect(try player.text(of: .changeSummary).hasPrefix("tree4 beats heap"))
    }

    @Test(arguments: [
        "tree4@3 broadcast n7@3", "tree4@0.5 broadcast n0@3",
        "gossip-mode push@2.9 tree4@3 broadcast n0@3", "kill n20000@2 tree4@3 broadcast n0@3",
        "kill n20000@0 restart n20000@2 tree4@3 broadcast n0@3",
    ])
    func `Sides that differ in more than the setting are not compared`(line: String) throws {
        let player = try player(doing: line)
        #expect(player.comparison?.measuredSides == nil)
        #expect(try player.text(of: .changeSummary).hasPrefix("tree4 against heap"))
    }
}
