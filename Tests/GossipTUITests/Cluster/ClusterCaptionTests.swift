import Drawing
import Engine
import Testing

@testable import GossipTUI

/// The value in focus, and the sentence about it.
struct ClusterCaptionTests {
    /// Four nodes at 1 s; the values 0, 1, … were accepted by n0 at the start.
    private let cluster = ClusterSnapshot.example(.grid, nodeCount: 4)

    private func text(
        _ snapshot: ClusterSnapshot, about value: Int?, within columns: Int = 100,
        latency: TimeSpan? = nil
    ) -> String {
        plain(
            ClusterCaption(
                snapshot: snapshot, focus: snapshot.spread(of: value.map(ValueID.init)),
                latency: latency
            ).text(within: columns))
    }

    @Test("The caption says how far the value has spread")
    func captionCounts() {
        #expect(
            text(cluster, about: nil)
                == "Clients give values to single nodes. All nodes must get them.")
        let spreading = cluster.knowing([0, 1])
        #expect(
            text(spreading, about: 0)
                == "Value 0, new at n0: 2 of 4 nodes have it.")
        #expect(text(spreading, about: nil) == "1 value so far.")
        let known = cluster.knowing([0, 1, 2, 3])
        #expect(
            text(known, about: 0, latency: .milliseconds(200))
                == "All 4 nodes have value 0 after 200 ms.")
        #expect(text(known, about: 0) == "All 4 nodes have value 0.")
        // A node that is down does not count.
        #expect(text(spreading.with([2, 3], .down), about: 0) == "All 2 live nodes have value 0.")
        let alone = cluster.knowing([0]).with([1, 2, 3], .down)
        #expect(text(alone, about: 0) == "1 live node has value 0.")
        #expect(text(cluster.with([0, 1, 2, 3], .down), about: nil) == "All nodes are down.")
    }

    @Test("Gossip repairs a flood, but not itself", arguments: [false, true])
    func captionOfGossip(isGossipOnly: Bool) {
        var snapshot = cluster.knowing([0, 1, 2, 3])
        if isGossipOnly { snapshot.scenario.broadcastProtocol.rule = .antiEntropyOnly }
        let caption = ClusterCaption(
            snapshot: snapshot, focus: snapshot.spread(of: ValueID(0)), isRepaired: true)
        let start = isGossipOnly ? "All 4" : "Repaired: all 4"
        #expect(plain(caption.text(within: 100)).hasPrefix(start))
    }

    @Test("Nodes that lack other values are counted if there is room")
    func captionWarns() {
        var snapshot = cluster.knowing([0, 1, 2, 3])
        snapshot.outdatedNodes = NodeSet([NodeID(2)])
        #expect(
            text(snapshot, about: 0) == "All 4 nodes have value 0.   1 node misses other values.")
        #expect(text(snapshot, about: 0, within: 40) == "All 4 nodes have value 0.")
        snapshot.outdatedNodes = NodeSet([NodeID(2), NodeID(3)])
        #expect(text(snapshot, about: 0).hasSuffix("   2 nodes miss other values."))
        #expect(text(snapshot, about: nil).hasSuffix("   2 nodes are missing values."))
        #expect(text(snapshot, about: nil, within: 40) == "2 nodes are missing values.")
        // The warning matters more than the time.
        var spreading = cluster.knowing([0, 1]).knowing([0])
        #expect(text(spreading, about: 0, within: 40) == "Value 0: 2 of 4 nodes have it.")
        spreading.outdatedNodes = NodeSet([NodeID(2)])
        #expect(
            text(spreading, about: 0, within: 66)
                == "Value 0: 2 of 4 nodes have it.   1 node misses other values.")
    }

    // MARK: Focus

    private func next(_ value: Int?, _ snapshot: ClusterSnapshot) -> Int? {
        FocusRule(snapshot: snapshot, lastArrival: nil, rest: .zero)
            .valueToShow(value.map(ValueID.init))?.index
    }

    @Test("The focus stays on a value until every live node has it")
    func focusStays() {
        #expect(next(nil, cluster) == nil)
        let spreading = cluster.knowing([0, 1]).knowing([2])
        #expect(next(nil, spreading) == 1)
        #expect(next(0, spreading) == 0)
        #expect(next(0, spreading.with([2, 3], .down)) == 1)
        // A value too old to be in the snapshot.
        #expect(next(7, spreading) == 1)
    }

    @Test("The focus never rests on an old value while there is a newer one")
    func focusGoesOn() {
        let all = [0, 1, 2, 3]
        #expect(next(0, cluster.knowing(all).knowing([3])) == 1)
        #expect(next(0, cluster.knowing(all).knowing([3, 1])) == 1)
    }

    @Test("The focus leaves a value that stopped, but not one that a message carries on")
    func focusLeavesWhatIsStuck() {
        var stuck = cluster.knowing([0, 1]).knowing([3])
        stuck.now = .zero + .milliseconds(1_400)
        #expect(next(0, stuck) == 0)
        stuck.now = .zero + .milliseconds(1_600)
        #expect(next(0, stuck) == 1)
        stuck.setIncompleteValues(to: .inFlight)
        #expect(next(0, stuck) == 0)
    }
}
