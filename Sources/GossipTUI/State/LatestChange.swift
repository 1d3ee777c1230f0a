import Engine

/// The effect of the user's latest change of the cluster.
///
/// `ChangeDetector` derives it from the history, so a rewound or replayed run has the same. The
/// summary, the histogram and the map only show it.
struct LatestChange: Hashable {
    enum Kind: Hashable {
        case topology(TopologyComparison)
        case partition
        case healing(Healing)
        /// Another batch interval. A cluster that is too large has no trials.
        case batching(Trials?)
        /// Any other setting. The histograms are its whole summary.
        case settings
    }

    /// The place of a change in its run.
    struct ID: Hashable {
        let start: Instant
        /// The number of commands up to the change, which tells simultaneous changes apart.
        let commandCount: Int
    }

    /// The kind of change, with the values that were broadcast before and since.
    struct Comparison: Hashable {
        let id: ID
        @Indirect var kind: Kind
        @Indirect var before: ComparedPeriod
        @Indirect var since: ComparedPeriod

        var isAboutPartition: Bool {
            switch kind {
            case .partition, .healing: true
            case .topology, .batching, .settings: false
            }
        }
    }

    struct Healing: Hashable {
        /// The values from before the healing that some node still lacks.
        let pending: ValueStates
        /// The time at which the last of them reached its last node; nil if none has.
        let latestCompletion: Instant?
        /// The value that has waited longest; nil if none was missing.
        let value: ValueSpread?
        /// Its time to the last node; nil while some node lacks it.
        let latency: TimeSpan?
        /// The arrival with which it got across the healed cut; nil if there is none.
        let crossing: ValueArrivals.Arrival?
    }

    /// The messages of two trials with the same requests, at the previous and the present interval.
    struct Trials: Hashable {
        let before: TrafficCounts
        let now: TrafficCounts
    }

    /// The value that shows the effect of the change, or that the user has broadcast since.
    struct Demonstration: Hashable {
        /// The time of the command.
        let start: Instant
        /// The node at which the value was requested; nil for a value of the clients.
        var origin: NodeID?
        /// Nil until a node has accepted the value.
        var value: ValueID?
        /// The wall time for which its finished picture stays; nil if that is no result.
        var readingTime: TimeSpan?
        /// True if a cut keeps the value from all nodes that lack it.
        var hasFilledItsSide = false
        /// True from the healing of a cut until all nodes agree, or no repair is left to wait for.
        var isBeingRepaired = false
        /// The time at which all nodes agreed after the healing; nil before, and under load.
        var agreement: Instant?
    }

    /// Nil if nothing has changed, if the change has no comparison, or if the user has closed it.
    var comparison: Comparison?
    var demonstration: Demonstration?

    /// True if the map has a summary beside it.
    var hasSummary: Bool {
        switch comparison?.kind {
        case .topology?, .partition?, .healing?, .batching?: true
        case .settings?, nil: false
        }
    }

    /// The state of the repair, if a partition has healed.
    var healing: Healing? {
        if case .healing(let healing)? = comparison?.kind { healing } else { nil }
    }

    /// The two topologies, if those are compared.
    var topologies: TopologyComparison? {
        if case .topology(let topologies)? = comparison?.kind { topologies } else { nil }
    }

    /// True if two batch intervals are compared.
    var comparesBatches: Bool { if case .batching? = comparison?.kind { true } else { false } }
}
