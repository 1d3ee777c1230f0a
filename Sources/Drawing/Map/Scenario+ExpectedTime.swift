package import Engine

/// An estimate of the time that a value needs to reach every node: roughly, a number of hops times
/// the time of one hop. It needs only the settings, so it is known before a run starts. The
/// colours of the map, the axes of histograms and the speed of slow motion are based on it.
extension Scenario {
    /// The fewest hops that an estimate assumes. Topologies with short paths thus get the same
    /// estimate, and their maps start with the same scale of colours.
    private static let leastHopCount = 8

    /// Returns the time within which a value should reach every node.
    ///
    /// - Parameter knownHops: The number of hops to the farthest node; 0 if it is not known.
    package func expectedPropagationTime(knownHops: Int = 0) -> TimeSpan {
        let hopCount = Int64(expectedHops(knownHops: knownHops))
        let latencies = network.meanLatencies
        let shortHopTime = hopTime(latency: latencies.lowerBound)

        // If links differ, assume the fastest link for each hop, and add three of the slowest.
        let timeOfLongHops = network.hasSingleMeanLatency ? .zero : latencies.upperBound * 3
        // Nodes take some time even if their messages take none.
        let leastTime = TimeSpan.milliseconds(1) * hopCount
        return max(shortHopTime * hopCount + timeOfLongHops, leastTime)
    }

    /// Returns the time of one hop over a link with this latency, with the sender's waits.
    private func hopTime(latency: TimeSpan) -> TimeSpan {
        // On average, a value waits for half of the batch interval.
        let batchInterval = broadcastProtocol.batching.interval ?? .zero
        let batchWait = TimeSpan.microseconds(batchInterval.microseconds / 2)
        // Random gossip needs about two rounds to reach a given neighbour.
        let roundWait = (broadcastProtocol.intervalIfOnlyRounds ?? .zero) * 2
        // A sender checks the value, and uploads its copies one after another. Allow for the upload
        // of this copy, and of two copies before it.
        let sending = broadcastProtocol.validationTime + uploadTime * 3
        // Rounds, if the protocol has any, set the pace unless the messages are slower.
        return max(roundWait, batchWait + latency) + sending
    }

    // MARK: The number of hops

    private func expectedHops(knownHops: Int) -> Int {
        let gossipsInRounds =
            broadcastProtocol.routing == .random && broadcastProtocol.intervalIfOnlyRounds != nil
        if gossipsInRounds { return max(Self.leastHopCount, expectedGossipRounds) }

        let hops = max(Self.leastHopCount, knownHops)
        return trustsGuessFromTopology ? max(hops, hopsGuessedFromTopology) : hops
    }

    /// The rounds that gossip needs. It picks its peers at random, so the topology does not matter.
    private var expectedGossipRounds: Int {
        // The nodes with the value about double in each round, and the last few are harder to hit.
        let doublings = Int.bitWidth - nodeCount.leadingZeroBitCount  // About log2(nodeCount).
        let roundsForLastNodes = 2
        return doublings + roundsForLastNodes
    }

    /// True if the estimate uses `hopsGuessedFromTopology`, which may be too high.
    ///
    /// With slow senders, which have a bandwidth limit or a validation time, each surplus hop adds
    /// much time. The guess is then trusted only for a regular shape, such as a grid or a ring.
    private var trustsGuessFromTopology: Bool {
        let hasRegularShape = topology.outline != .free
        return !hasSlowSenders || hasRegularShape
    }

    /// The smaller of two numbers: the hops that a square grid with as many nodes needs, and
    /// roughly the topology's diameter.
    ///
    /// For 100 nodes, a star gets at most 3 hops, and a grid 10. A line also gets only 10, so a
    /// caller must pass `knownHops` to allow for its whole length.
    private var hopsGuessedFromTopology: Int {
        var topology = self.topology
        if case .fixedTopology(let own) = broadcastProtocol.routing { topology = own }

        // The way from the middle of a grid to a corner is about as long as one side.
        let gridHops = ClusterTopology.gridSide(nodeCount: nodeCount)
        if topology == .grid { return gridHops }
        // A guess of at most `leastHopCount` has no effect, so skip the search for the diameter.
        if gridHops <= Self.leastHopCount { return gridHops }
        if topology.isImplicitCompleteGraph(nodeCount: nodeCount) { return 1 }

        guard let diameter = roughDiameter(of: topology) else { return gridHops }
        // The rough diameter can be too low, so allow for one more hop.
        return min(gridHops, diameter + 1)
    }

    /// Returns an estimate of the diameter, which is cached; nil if the graph is not connected.
    func roughDiameter(of topology: ClusterTopology) -> Int? {
        Self.diameters.value(for: DiameterKey(topology: topology, nodeCount: nodeCount)) {
            topology.graph(nodeCount: nodeCount).diameterSampledFromOneNode
        }
    }

    private struct DiameterKey: Equatable {
        let topology: ClusterTopology
        let nodeCount: Int
    }

    private static let diameters = Cache<DiameterKey, Int?>()
}

extension TopologyGraph {
    /// The diameter as a search from a single node estimates it; nil if the graph is not connected.
    fileprivate var diameterSampledFromOneNode: Int? {
        // A limit of zero rules out the exact result, for which every node would start a search.
        hopStatistics(stepLimit: 0, sampleLimit: 1)?.diameter
    }
}
