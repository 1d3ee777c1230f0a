import Engine
import Formats
import Text

/// The names under which the screen lists the combinations of settings that a Pareto search has
/// tried. A name mentions only the settings in which the combinations differ, the plan's `axes`.
extension ParetoPlan {
    /// Returns the settings of a combination by name: `gossip_interval 100ms, gossip_nodes 3`.
    func name(of scenario: Scenario) -> String {
        words(for: scenario) { axis, value in "\(axis.title) \(value)" }
    }

    /// Returns the same settings without their names, to label a point in a chart: `100ms, 3 nodes,
    /// x4` for memberlist's `gossip_interval`, `gossip_nodes` and `retransmit_mult`.
    func label(of scenario: Scenario) -> String {
        words(for: scenario) { axis, value in
            if axis.name.hasSuffix("-fanout") { return Int(value)?.withNoun("node") ?? value }
            return axis.name == "retransmit-mult" ? "x\(value)" : value
        }
    }

    /// Returns the `phrase` for each axis and its value in `scenario`, joined by commas. If only
    /// the topology and the interval vary, they need no phrases: `tree4, 50 ms`.
    private func words(for scenario: Scenario, _ phrase: (Axis, String) -> String) -> String {
        if isForChallenge || variesOnlyTopologyAndInterval(scenario) {
            return scenario.combinationName
        }
        return axes.compactMap { axis in
            Setting.named(axis.name).map { phrase(axis, $0.value(scenario).text) }
        }.joined(separator: ", ")
    }

    /// Returns true if a plan for the protocol of `scenario` varies just these two settings.
    ///
    /// Every plan varies the interval. It also varies the topology if the protocol sends along it
    /// rather than choosing its own peers, and any settings that the protocol itself offers for
    /// tuning, such as a fan-out.
    private func variesOnlyTopologyAndInterval(_ scenario: Scenario) -> Bool {
        let traits = scenario.broadcastProtocol.traits
        let sendsAlongTopology = traits.routing == .scenarioTopology
        let offersOwnSettings = !traits.tuning.settings.isEmpty
        return sendsAlongTopology && !offersOwnSettings
    }
}

extension Scenario {
    /// The topology and the time between batches: `tree4, 50 ms`. A protocol that does not use the
    /// given topology has its own name in place of the topology: `direct, 50 ms`.
    var combinationName: String {
        let spreading = broadcastProtocol
        let topologyOrProtocol =
            spreading.traits.routing == .scenarioTopology ? overlay.title : spreading.rule.name
        return "\(topologyOrProtocol), \(spreading.batching.interval?.spaced ?? "0 ms")"
    }
}
