import Engine
import Formats

/// The user's latest change of the settings or of the links: what it is, but not yet its effect.
///
/// `ChangeDetector` derives it from the history, so a rewound or replayed run finds the same
/// change. `ComparisonRunner` then measures it, which gives a `Comparison`.
///
/// A change of settings is measured against a *control run*, a second simulation that repeats the
/// same broadcasts with the old settings. That is not always possible, for example with real
/// programs, a script or a very large cluster. Then the values broadcast before the change are
/// compared with those broadcast since.
struct LatestChange: Hashable {
    /// The subject of the change. A *cut* blocks links until it is *healed*. It counts as a change
    /// here if it partitions the cluster.
    enum Kind: Hashable {
        /// Another topology, which is compared with the previous topology.
        case topology(TopologyComparison)
        /// Links were cut.
        case partition
        /// A cut was healed.
        case healing(Healing)
        /// Another batch interval.
        case batching
        /// Any other setting. It is shown only by two histograms, without a summary in words.
        case settings
    }

    /// The progress of the repair after a cut has healed.
    struct Healing: Hashable {
        /// The values from before the healing that some node still lacks.
        let unrepairedValues: ValueStates
        /// The latest time at which a value from before the healing has reached its last node; nil
        /// if none has done so since the healing.
        let latestCompletion: Instant?
        /// The start of the oldest unrepaired value; nil if there is none.
        let waitingSince: Instant?
        /// The value that the map follows to show the repair; nil if no value was missing.
        let exampleValue: ValueID?
        /// The arrival with which `exampleValue` got across the healed cut; nil if there is none.
        let arrivalAcrossCut: ValueArrivals.Arrival?

        /// True while some node lacks a value from before the healing.
        var isOngoing: Bool { !unrepairedValues.incomplete.isEmpty }

        /// Returns true if `value`, which is from before the healing, has reached every live node.
        func hasRepaired(_ value: ValueID) -> Bool {
            // `state(of:)` gives `.complete` for a value that is not listed.
            unrepairedValues.state(of: value) == .complete
        }
    }

    /// The identity of the change: its time, and its position among the user's commands.
    let id: ChangeID
    @Indirect private(set) var kind: Kind
    /// The two scenarios to compare: the one without the change, and the one with it. A cut or a
    /// healing changes no setting itself, but the user may have changed some since the cut. So its
    /// two scenarios are the one before the cut and the present one.
    let difference: ScenarioDifference
    /// The change of settings that the control run leaves out; nil for a cut or a healing.
    var settingChange: SettingChange?
    /// The latest time at which a command switched on anti-entropy, the periodic repair of lost
    /// values; zero if none has, and for a cut or a healing. Values from before this time are not
    /// compared with later ones, or its effect would be mistaken for that of the new settings.
    var antiEntropyStart = Instant.zero

    /// The ways of batching that the user had tried before the two in `difference`, each with
    /// another interval; empty unless the change is of the batch interval alone.
    var earlierBatchings: [Batching] = []

    /// The time at which the change was made.
    var time: Instant { id.start }

    /// True if links were cut or healed; false if settings were changed.
    var isCutOrHealing: Bool {
        switch kind {
        case .partition, .healing: true
        case .topology, .batching, .settings: false
        }
    }

    /// True if a summary of the change in words is shown beside the map of the cluster.
    var hasSummary: Bool { kind != .settings }

    /// The state of the repair, if a partition has healed.
    var healing: Healing? {
        if case .healing(let healing) = kind { healing } else { nil }
    }

    /// The two topologies, if those are compared.
    var topologies: TopologyComparison? {
        if case .topology(let topologies) = kind { topologies } else { nil }
    }
}
