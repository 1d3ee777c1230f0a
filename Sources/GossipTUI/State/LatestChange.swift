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
        /// Another batch interval.
        case batching
        /// Any other setting. The histograms are its whole summary.
        case settings
    }

    /// The place of a change in its run.
    struct ID: Hashable {
        let start: Instant
        /// The number of commands up to the change, which tells simultaneous changes apart.
        let commandCount: Int
    }

    /// The grey and the coloured histogram, from which the bars and the title follow.
    struct Sides: Hashable {
        /// The values without the change: in the control run, or else before the change.
        @Indirect var before: ComparedPeriod
        @Indirect var since: ComparedPeriod

        var both: [ComparedPeriod] { [before, since] }

        /// Returns the maxima as the screen shows them, in the order of `both`; empty until both
        /// are known.
        func maxima(_ measure: LatencyMeasure, in snapshot: ClusterSnapshot) -> [TimeSpan] {
            let times = both.compactMap { side in
                side.maximum(measure).map { snapshot.shownTime($0, measure, of: side) }
            }
            return times.count == 2 ? times : []
        }
    }

    /// The kind of change, and what was measured with and without it.
    struct Comparison: Hashable {
        let id: ID
        @Indirect var kind: Kind
        /// The settings without the change.
        @Indirect var baseline: Scenario
        /// Nil while there is no fair comparison.
        var sides: Sides?
        /// The change that a control run leaves out, and the result; nil without such a run.
        var controlledChange: SettingChange?
        @Indirect var result: ControlledResult?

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
        /// The start of the oldest pending value; nil if there is none.
        let waitingSince: Instant?
        /// The value that shows the repair; nil if none was missing.
        let value: ValueID?
        /// The arrival with which it got across the healed cut; nil if there is none.
        let crossing: ValueArrivals.Arrival?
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
    var comparesBatches: Bool { comparison?.kind == .batching }

    /// The comparison if it has two histograms of a setting. They take the place of a run that a
    /// change in the past has replaced, because that had other values.
    var comparedSetting: Comparison? {
        comparison.flatMap { $0.sides == nil || $0.isAboutPartition ? nil : $0 }
    }

    /// True if a control run has yet to catch up with the moment shown.
    var awaitsControl: Bool { comparison?.result?.isBehind == true }
}
