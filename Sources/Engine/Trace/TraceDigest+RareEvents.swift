/// The hashing of a run's rare events, such as faults and changes of settings. Most of them pass
/// their fields to the digest one by one, as they would to the writer of a trace file. The digest
/// *folds* each field, which means that it mixes it into the hash. The keys are not hashed.
///
/// Digests are stored in files, so a change to what is folded needs a new `EngineVersion`.
extension TraceDigest: TraceEventWriter {
    /// The number that stands for nil.
    private static var missing: Int { -1 }
    /// The number that follows the last node or value of a list.
    private static var endOfList: Int { -1 }

    /// Adds a rare event: its time, its name and its fields.
    mutating func foldRareEvent(_ event: RunEvent, at instant: Instant) {
        fold(UInt64(truncatingIfNeeded: instant.microseconds))
        fold(event.name)

        // `writeMembers` would only approximate some changes, such as a custom topology.
        if case .changed(let change) = event { return foldChange(change) }
        event.writeMembers(to: &self)
    }

    // MARK: Fields

    mutating func write(_ key: String, _ number: Int?) { fold(number ?? Self.missing) }

    mutating func write(_ key: String, _ text: String) { fold(text) }

    mutating func write(_ key: String, _ node: NodeID?) { fold(node?.index ?? Self.missing) }

    mutating func write(_ key: String, _ nodes: NodeSet) {
        for node in nodes { fold(node.index) }
        fold(Self.endOfList)
    }

    mutating func write(_ key: String, _ values: some Sequence<ValueID>) {
        for value in values { fold(value.index) }
        fold(Self.endOfList)
    }

    mutating func write(_ key: String, _ links: BlockedLinks) {
        for pair in links.pairs {
            write(key, pair.sources)
            write(key, pair.destinations)
        }
    }

    mutating func write(_ key: String, _ faults: [Fault]) {
        for fault in faults { fold("\(fault)") }
    }

    mutating func write(_ key: String, _ change: ScenarioChange) { foldChange(LiveChange(change)) }

    // MARK: Changes of settings

    private mutating func foldChange(_ change: LiveChange) {
        switch change {
        case .overlay(let overlay): fold(overlay.name)
        case .broadcastProtocol(let broadcastProtocol): foldProtocol(broadcastProtocol)
        case .network(let network):
            fold(network.latency.distribution.rawValue)
            fold(network.latency.meanMilliseconds)
            fold(network.loss.bitPattern)
        case .rate(let rate): fold(rate.bitPattern)
        case .pace(.pauseAfterSpread(let pause)): fold("rest \(pause.microseconds)")
        case .pace(.interval(let gap)): fold("value-interval \(gap.microseconds)")
        // The nemesis injects random faults of some families, at an interval.
        case .nemesis(let nemesis):
            for family in nemesis.families { fold(family.rawValue) }
            fold(Int(nemesis.interval.microseconds))
        }
    }

    /// Adds the name and the main settings of the protocol to which a run changes.
    private mutating func foldProtocol(_ broadcastProtocol: BroadcastProtocol) {
        fold(broadcastProtocol.rule.name)
        if broadcastProtocol.rule.receivers == .random, let fanout = broadcastProtocol.rule.fanout {
            fold(fanout)
        }

        if case .every(let interval, let sendsEmpty) = broadcastProtocol.batching {
            fold(Int(interval.microseconds))
            fold(sendsEmpty ? 1 : 0)
        }

        if let antiEntropy = broadcastProtocol.antiEntropy {
            fold(antiEntropy.usesVectors ? AntiEntropyMode.vectorsName : antiEntropy.mode.rawValue)
            fold(antiEntropy.clock.rawValue)
            fold(Int(antiEntropy.interval.microseconds))
            fold(antiEntropy.fanout)
            fold(antiEntropy.relays ? 1 : 0)
            if antiEntropy.hasStrictRounds { fold("strict-rounds") }
        }

        if broadcastProtocol.gossipsWithNeighbors { fold("neighbors") }
    }
}
