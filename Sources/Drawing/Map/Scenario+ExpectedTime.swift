package import Engine

/// The estimate behind the colours of the map, the axes of histograms and slow motion.
extension Scenario {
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
        let spreading = broadcastProtocol
        // Rounds with random peers take logarithmic time, whatever the links are.
        let isEpidemic = spreading.routing == .random && spreading.roundInterval != nil
        let doublings = Int.bitWidth - nodeCount.leadingZeroBitCount
        let wanted = isEpidemic ? doublings + 2 : max(usualHopCount, stepCount)
        let hopCount = Int64(max(Self.leastHopCount, wanted))

        // On average, a value waits for half of the batch interval.
        let batch = spreading.batching.interval ?? .zero
        // Random gossip needs about two rounds to reach a given neighbour.
        let rounds = (spreading.roundInterval ?? .zero) * 2
        // A useful copy waits for about two others in its sender's uplink.
        let sending = spreading.validationTime + uploadTime * 3
        let means = network.meanLatencies
        let hop = max(rounds, .microseconds(batch.microseconds / 2) + means.lowerBound) + sending

        // If links differ, most hops are short, and few paths have more than three long hops.
        let detour = network.hasEqualLinks ? .zero : means.upperBound * 3
        // Nodes take some time even if their messages take none.
        return max(hop * hopCount + detour, .milliseconds(1) * hopCount)
    }

    /// The hops from the middle of a grid to its corners, or fewer if no path is that long.
    private var usualHopCount: Int {
        // The hops of slow senders are too long for a generous estimate of their number.
        if hasSlowSenders && overlay.outline == .free { return 0 }

        var overlay = overlay
        if case .own(let own) = broadcastProtocol.routing { overlay = own }
        let side = Overlay.gridSide(nodeCount: nodeCount)
        guard side > Self.leastHopCount, overlay != .grid else { return side }
        guard !overlay.isImplicit(nodeCount: nodeCount) else { return 1 }

        let diameter = Self.diameters.value(for: Graph(overlay: overlay, nodeCount: nodeCount)) {
            overlay.graph(nodeCount: nodeCount).hopStatistics(stepLimit: 0, sampleLimit: 1)?
                .diameter
        }
        // The search starts from a sample of the nodes, so it may miss a path with one more hop.
        return min(side, (diameter ?? side) + 1)
    }
}
