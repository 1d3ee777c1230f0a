/// The two scenarios that the dashboard compares after the user has changed some settings: the
/// present scenario, and a *baseline* in which the change is undone.
///
/// Only the topology, the network and the protocol are undone. Everything else, such as the size,
/// the load, the faults and the seed, is a condition that both sides share. After
/// `:topology heap tcp seed 7`, for example, the baseline is the grid without TCP, with seed 7.
///
/// The control run has the settings of `scenarios.baseline`. The labels of a comparison name
/// settings in which the two `scenarios` differ.
package struct ScenarioDifference: Hashable, Sendable {
    /// The baseline, and the present scenario as the `changed` side.
    @Indirect package private(set) var scenarios: Pair<Scenario>
    /// True if the change added anti-entropy, and kept the rule by which values spread. The
    /// dashboard may add anti-entropy by itself, as at a first cut. That is not a change to
    /// compare, so the baseline gets the anti-entropy too.
    package let addsAntiEntropyToSameRule: Bool

    /// Creates the comparison for a change from `previous` to `present`.
    package init(from previous: Scenario, to present: Scenario) {
        var baseline = present
        baseline.topology = previous.topology
        baseline.network = previous.network
        baseline.broadcastProtocol = previous.broadcastProtocol

        let old = previous.broadcastProtocol
        let new = present.broadcastProtocol
        addsAntiEntropyToSameRule =
            new.antiEntropy != nil && old.antiEntropy == nil && old.rule == new.rule
        if addsAntiEntropyToSameRule { baseline.broadcastProtocol.antiEntropy = new.antiEntropy }

        scenarios = Pair(baseline: baseline, changed: present)
    }

    /// True if the two scenarios are equal, so that there is nothing to compare.
    package var isEmpty: Bool { !scenarios.differs { $0 } }

    /// True if the change added anti-entropy, and left nothing else to compare.
    var onlyAddsAntiEntropy: Bool { addsAntiEntropyToSameRule && isEmpty }

    /// True if the topologies differ, even if only by an added or removed link.
    package var changesTopology: Bool { scenarios.differs { $0.topology } }

    /// True if the topologies still differ when their added and removed links are ignored, as a
    /// grid and a ring do.
    package var replacesTopology: Bool { scenarios.differs { $0.topology.base } }

    package var changesBatches: Bool { scenarios.differs { $0.broadcastProtocol.batching } }
}
