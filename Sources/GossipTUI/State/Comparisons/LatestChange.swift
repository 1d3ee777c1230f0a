import Engine
import Formats

/// The latest change of the settings, or the latest faults.
///
/// `ChangeDetector` derives it from the history, so a rewound or replayed run finds the same
/// change. `ComparisonRunner` then measures it, which gives a `Comparison`.
///
/// A change of settings is measured against a control run. That is not always possible, for example
/// with real nodes, a script or a very large cluster. Then the values broadcast before the change
/// are compared with those broadcast since.
struct LatestChange: Hashable {
    enum Kind: Hashable {
        /// Another topology, which is compared with the previous topology.
        case topology(TopologyComparison)
        /// A fault has begun or ended.
        case faults(FaultProgress)
        case batching
        /// Any other setting. It is shown only by two histograms, without a summary in words.
        case settings
    }

    /// The identity of the change: its time, and its position among the user's commands.
    let id: ChangeID
    @Indirect private(set) var kind: Kind
    /// The two scenarios to compare: the one without the change, and the one with it. For faults,
    /// they are the one before the first fault and the present one.
    let difference: ScenarioDifference
    /// The change of settings that the control run leaves out; nil for faults.
    var settingChange: SettingChange?
    /// The latest time at which a command switched on anti-entropy; zero if none has, and for
    /// faults. Values from before this time are not compared with later ones, or its effect would
    /// be mistaken for that of the new settings.
    var antiEntropyStart = Instant.zero

    /// The ways of batching that the user had tried before the two in `difference`, each with
    /// another interval; empty unless the change is of the batch interval alone.
    var earlierBatchings: [Batching] = []

    var time: Instant { id.start }

    /// True if a summary of the change in words is shown beside the map of the cluster.
    var hasSummary: Bool { kind != .settings }

    /// The faults; nil if settings were changed.
    var faults: FaultProgress? {
        if case .faults(let progress) = kind { progress } else { nil }
    }

    /// The state of the repair, if a command has just healed a cut.
    var healingOfCut: FaultProgress.Healing? {
        guard let faults, faults.isByLinkCommand else { return nil }
        return faults.healing
    }

    var topologies: TopologyComparison? {
        if case .topology(let topologies) = kind { topologies } else { nil }
    }
}
