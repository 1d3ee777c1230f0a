package import Engine

/// An estimate of the time that a value needs to reach every node: roughly, a number of hops times
/// the time of one hop. It comes from the settings alone, so it is known before a run starts. The
/// colours of the map, the axes of histograms and the speed of slow motion are based on it.
extension Scenario {
    /// The fewest hops that an estimate assumes. It gives the topologies of a small cluster the
    /// same estimate, and so the same scale of colours on the map.
    private static let leastHopCount = 8

    /// Returns the time within which a value should reach every node.
    ///
    /// - Parameter stepCount: The number of hops to the farthest node, if the caller knows it. It
    ///   counts only if it exceeds the usual estimate, as on a line or from a large grid's corner.
    package func expectedTime(stepCount: Int = 0) -> TimeSpan {
        let hopCount = Int64(max(Self.leastHopCount, expectedHopCount(knownCount: stepCount)))
        let latencies = network.meanLatencies
        let shortHopTime = hopTime(latency: latencies.lowerBound)

        // If links differ, assume the fastest link for each hop, and add three slowest hops.
        let timeOfLongHops = network.hasEqualLinks ? .zero : latencies.upperBound * 3
        // Nodes take some time even if their messages take none.
        let leastTime = TimeSpan.milliseconds(1) * hopCount
        return max(shortHopTime * hopCount + timeOfLongHops, leastTime)
    }

    /// Returns the time of one hop over a link with this latency, with the sender's waits.
    private func hopTime(latency: TimeSpan) -> TimeSpan {
        // On average, a value waits for half of the batch interval.
        let batchInterval = broadcastProtocol.batching.interval ?? .zero
        let batchWait = TimeSpan.microseconds(batchInterval.microseconds / 2)
        // If the protocol sends in rounds, allow two rounds for each hop.
        let roundWait = (broadcastProtocol.roundInterval ?? .zero) * 2
        // A sender checks the value, and uploads its copies one after another. Allow for the upload
        // of this copy, and of two copies before it.
        let sending = broadcastProtocol.validationTime + uploadTime * 3
        return max(roundWait, batchWait + latency) + sending
    }

    // MARK: The number of hops

    /// Returns the hops to the farthest node. `knownCount` is the caller's own count, or 0.
    private func expectedHopCount(knownCount: Int) -> Int {
        let gossipsInRounds =
            broadcastProtocol.routing == .random && broadcastProtocol.roundInterval != nil
        if gossipsInRounds {
            // With random peers, the holders about double in each round, whatever the links are.
            // The last nodes are harder to hit, so the estimate has a margin.
            let doublings = Int.bitWidth - nodeCount.leadingZeroBitCount  // About log2(nodeCount).
            let margin = 2
            return doublings + margin
        }

        // With a bandwidth limit or a validation time, each hop is long, so too many hops would
        // make the estimate far too high. Make no guess then for a graph without a fixed shape,
        // such as a random one.
        if hasSlowSenders && overlay.outline == .free { return knownCount }

        return max(guessedHopCount, knownCount)
    }

    /// The hops from the middle of a grid of this many nodes to its corners, or fewer if the
    /// topology has no path that long.
    private var guessedHopCount: Int {
        // A protocol may bring a topology of its own.
        var topology = overlay
        if case .own(let own) = broadcastProtocol.routing { topology = own }

        // From the middle of a grid to a corner, half of a side across and half of a side down.
        let gridHops = Overlay.gridSide(nodeCount: nodeCount)
        // Any number up to `leastHopCount` has the same effect, so the diameter is not needed.
        if gridHops <= Self.leastHopCount || topology == .grid { return gridHops }
        if topology.isImplicitCompleteGraph(nodeCount: nodeCount) { return 1 }

        guard let diameter = roughDiameter(of: topology) else { return gridHops }
        // One more hop makes up for some of the diameter's error.
        return min(gridHops, diameter + 1)
    }

    /// Returns the diameter from the smallest possible sample of searches, so it can be too low.
    /// Nil if the graph is not connected.
    private func roughDiameter(of topology: Overlay) -> Int? {
        Self.diameters.value(for: DiameterKey(overlay: topology, nodeCount: nodeCount)) {
            let graph = topology.graph(nodeCount: nodeCount)
            return graph.hopStatistics(stepLimit: 0, sampleLimit: 1)?.diameter
        }
    }

    /// The key under which the diameter of a topology is cached.
    private struct DiameterKey: Equatable {
        let overlay: Overlay
        let nodeCount: Int
    }

    private static let diameters = Cache<DiameterKey, Int?>()
}
