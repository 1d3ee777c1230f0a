/// The difference between two scenarios that a comparison is about. This is the only place that
/// decides it.
///
/// A comparison is about the topology, the network and the protocol. Everything else, such as the
/// size, the load, the faults and the seed, is a condition that both sides share. After
/// `:topology heap tcp seed 7`, for example, the baseline is the grid without TCP, with seed 7.
///
/// The control run simulates `scenarios.baseline`, and the labels name the settings in which the
/// two `scenarios` differ. So the labels cannot leave out something that the control undoes.
package struct ScenarioDifference: Hashable, Sendable {
    /// The present scenario with the difference undone, and as it is.
    @Indirect package private(set) var scenarios: Pair<Scenario>
    /// True if anti-entropy was added to the same dissemination rule. The dashboard does that at
    /// the first fault, so it is not the subject of a comparison: both sides get it.
    package let addsRepair: Bool

    package init(from previous: Scenario, to present: Scenario) {
        var baseline = present
        baseline.overlay = previous.overlay
        baseline.network = previous.network
        baseline.broadcastProtocol = previous.broadcastProtocol

        let repair = present.broadcastProtocol.antiEntropy
        addsRepair =
            repair != nil && previous.broadcastProtocol.antiEntropy == nil
            && previous.broadcastProtocol.rule == present.broadcastProtocol.rule
        if addsRepair { baseline.broadcastProtocol.antiEntropy = repair }

        scenarios = Pair(baseline: baseline, changed: present)
    }

    /// True if there is nothing to compare.
    package var isEmpty: Bool { !scenarios.differs { $0 } }

    package var changesTopology: Bool { scenarios.differs { $0.overlay } }

    /// True if the topology is another one, and not an edit of the same.
    package var replacesTopology: Bool { scenarios.differs { $0.overlay.base } }

    package var changesBatches: Bool { scenarios.differs { $0.broadcastProtocol.batching } }
}
