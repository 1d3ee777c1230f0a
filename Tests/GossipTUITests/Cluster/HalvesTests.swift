import Drawing
import Engine
import Formats
import TestSupport
import Testing

@testable import GossipTUI

struct HalvesTests {
    @Test(.needsOptimizedEngine, arguments: ClusterTopology.all, [2, 3, 16, 25, 40, 60, 1_000])
    func `A cut through the middle leaves both sides of a cluster whole`(
        topology: ClusterTopology, nodeCount: Int
    ) {
        let (one, other) = topology.halves(nodeCount: nodeCount)
        #expect(one.union(other).count == nodeCount && one.intersection(other).isEmpty)
        // A tree's largest branch has between a quarter and two thirds of the nodes.
        #expect(4 * min(one.count, other.count) >= nodeCount - 4)
        let blocked = BlockedLinks.between(one, other, nodeCount: nodeCount)
        var reached = NodeSet()
        for side in [one, other] where topology != .star || side.contains(NodeID(0)) {
            var next = side.prefix(1).map(\.self)
            while let node = next.popLast() {
                guard !reached.contains(node) else { continue }
                reached.insert(node)
                next += topology.neighbors(of: node.index, nodeCount: nodeCount)
                    .filter { !blocked.contains(from: node, to: $0) }
                if topology == .heap && node != NodeID(0) {
                    let parent = NodeID((node.index - 1) / 2)
                    if side.contains(parent) { next.append(parent) }
                }
            }
        }
        #expect(reached.count == (topology == .star ? one.count : nodeCount))
    }

    @Test func `Known clusters are cut where anybody would cut them`() {
        func first(_ topology: ClusterTopology, _ nodeCount: Int) -> String {
            "\(NodeGroup.nodes(topology.halves(nodeCount: nodeCount).0))"
        }
        #expect(first(.grid, 25) == "n0-n9")
        #expect(first(.line, 40) == "n0-n19")
        #expect(first(.heap, 25) == "n1,n3-n4,n7-n10,n15-n22")
        #expect(first(.star, 25) == "n0-n12")
    }

    /// Presses the keys in the partition menu, and applies what they ask for.
    private static func press(_ keys: [Key], on run: inout ClusterRun) -> DashboardState {
        var player = Player(run)
        for key in keys {
            player.press("C")
            player.press(key)
        }
        run = player.clusters.first
        return player.state
    }

    @Test func halvesReplaceOtherPartitionsAndAreReplaced() {
        for keys: [Key] in [["3"], ["3", "3"], ["1", "3"], ["5", "3"], ["3", "4", "3"]] {
            var run = ClusterRun(Scenario())
            let state = Self.press(keys, on: &run)
            #expect(
                state.run.cluster.snapshot.faults.count == 1
                    && Set(state.run.cluster.snapshot.sides).count == 2)
        }
        var run = ClusterRun(Scenario())
        #expect(
            Self.press(["3", "5"], on: &run).run.cluster.snapshot.faults == [.partition(.majority)])
    }

    @Test func healingEndsTheCut() {
        var run = ClusterRun(Scenario())
        let state = Self.press(["3", "0"], on: &run)
        #expect(
            state.run.cluster.snapshot.faults.isEmpty
                && state.run.cluster.snapshot.blockedLinks.isEmpty)
    }

    @Test(.needsOptimizedEngine)
    func aSavedSessionRepeatsTheCut() throws {
        var run = ClusterRun(Scenario())
        run.advance(to: .zero + .seconds(2))
        _ = Self.press(["3"], on: &run)
        run.advance(to: .zero + .seconds(4))
        let session = try Session(run.session.json(with: run.report))
        #expect(ClusterRun(session).session.digest == run.session.digest)
        #expect(
            ClusterRun(session).snapshot(recentValueCount: 80).blockedLinks
                == run.snapshot(recentValueCount: 80).blockedLinks)
    }

    @Test func aSingleNodeCannotBeCut() {
        var scenario = Scenario()
        scenario.nodeCount = 1
        var run = ClusterRun(scenario)
        let state = Self.press(["3"], on: &run)
        #expect(
            state.notice.text == "a single node has no links to cut"
                && run.history.entries.count < 2)
    }
}
