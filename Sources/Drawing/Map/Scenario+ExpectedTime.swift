package import Engine

/// An estimate of the time that a value needs to reach every node: roughly, a number of hops times
/// the time of one hop. It comes from the settings alone, so it is known before a run starts. The
/// colours of the map, the axes of histograms and the speed of slow motion are based on it.
extension Scenario {
    /// The key under which the diameter of a topology is cached.
    private struct Graph: Equatable {
        let overlay: Overlay
        let nodeCount: Int
    }

    /// The number of hops that every scale covers. All topologies of a small cluster therefore
    /// have the same scale, on which each of the first hops has its own colour.
    private static let leastHopCount = 8
    private static let diameters = Cache<Graph, Int?>()

    /// Returns the time within which a value should reach every node. Pass `stepCount`, in hops, if
    /// its paths may be longer than usual, as on a line or from the corner of a large grid.
    package func expectedTime(stepCount: Int = 0) -> TimeSpan {
        let hopCount = Int64(max(Self.leastHopCount, expectedHopCount(stepCount: stepCount)))
        let means = network.meanLatencies
        let hop = hopTime(latency: means.lowerBound)

        // If links differ, most hops are short, and few paths have more than three long hops.
        let longHops = network.hasEqualLinks ? .zero : means.upperBound * 3
        // Nodes take some time even if their messages take none.
        return max(hop * hopCount + longHops, .milliseconds(1) * hopCount)
    }

    private func expectedHopCount(stepCount: Int) -> Int {
        // Rounds with random peers take logarithmic time, whatever the links are.
        let isEpidemic =
            broadcastProtocol.routing == .random && broadcastProtocol.roundInterval != nil
        let doublings = Int.bitWidth - nodeCount.leadingZeroBitCount
        return isEpidemic ? doublings + 2 : max(usualHopCount, stepCount)
    }

    /// Returns the time of one hop over a link with this latency, with the sender's waits.
    private func hopTime(latency: TimeSpan) -> TimeSpan {
        // On average, a value waits for half of the batch interval.
        let batchInterval = broadcastProtocol.batching.interval ?? .zero
        let batchWait = TimeSpan.microseconds(batchInterval.microseconds / 2)
        // Random gossip needs about two rounds to reach a given neighbour.
        let rounds = (broadcastProtocol.roundInterval ?? .zero) * 2
        // A useful copy waits for about two others in its sender's uplink.
        let sending = broadcastProtocol.validationTime + uploadTime * 3
        return max(rounds, batchWait + latency) + sending
    }

    /// The hops from the middle of a grid of this many nodes to its corners, or fewer if the
    /// topology has no path that long.
    private var usualHopCount: Int {
        // With a bandwidth limit or a validation time, each hop is so long that a generous number
        // would stretch the scale too far. `leastHopCount` still applies.
        if hasSlowSenders && overlay.outline == .free { return 0 }

        // A protocol may bring a topology of its own.
        var overlay = overlay
        if case .own(let own) = broadcastProtocol.routing { overlay = own }
        let side = Overlay.gridSide(nodeCount: nodeCount)
        guard side > Self.leastHopCount, overlay != .grid else { return side }
        // An implicit topology is a complete graph.
        guard !overlay.isImplicitCompleteGraph(nodeCount: nodeCount) else { return 1 }

        let diameter = Self.diameters.value(for: Graph(overlay: overlay, nodeCount: nodeCount)) {
            overlay.graph(nodeCount: nodeCount).hopStatistics(stepLimit: 0, sampleLimit: 1)?
                .diameter
        }
        // The search starts from a sample of the nodes, so it may miss a path with one more hop.
        return min(side, (diameter ?? side) + 1)
    }
}
