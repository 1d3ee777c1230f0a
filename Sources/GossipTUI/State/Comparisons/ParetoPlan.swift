import Engine
import Formats
import Text

/// The combinations of settings that a `ParetoSearch` compares, all for the same cluster and load.
/// The search runs each combination a few times without faults, about 300 short runs in all.
///
/// There are two kinds of plan:
///
/// - `challenge` is for the cluster of the challenges 3d and 3e. It combines each topology with
///   each batch interval.
/// - Any other cluster gets a plan of its own, which `ParetoPlan+Tuning.swift` builds. It keeps the
///   user's protocol, and combines values of its `axes`: the interval between a node's messages
///   and, where the protocol has them, the topology and settings such as the fan-out.
struct ParetoPlan: Hashable {
    /// A setting in which combinations differ.
    struct Axis: Hashable {
        let name: String
        /// The setting's name in the system being modelled, such as `gossip_interval`.
        let title: String
    }

    /// The cluster and the load, with the user's own protocol.
    let baseScenario: Scenario
    /// The combinations; the first one is the user's own, except for the challenge.
    let scenarios: [Scenario]
    let seedCount: Int
    /// The settings in which the combinations differ; empty for the challenge.
    let axes: [Axis]

    /// The largest cluster for which a search takes seconds rather than minutes.
    static let largestNodeCount = 1_000
    /// The fewest requests per second that a search needs.
    private static let minRate = 1.0

    var isForChallenge: Bool { axes.isEmpty }

    // MARK: The plan for a scenario

    /// Returns the reason why there can be no search for `scenario`; nil if there can.
    static func obstacle(for scenario: Scenario) -> String? {
        if let file = scenario.protocolFile {
            return "compare the settings of \(file.name) with gossip-lab sweep and its --set"
        }
        if scenario.modelCaveat != nil { return "the model is unreliable for values this large" }
        if scenario.nodeCount == 1 { return "a single node sends no messages" }
        if scenario.nodeCount > largestNodeCount {
            return "a search runs the cluster hundreds of times, which takes too long with more "
                + "than \(largestNodeCount.grouped) nodes"
        }
        if scenario.workload.rate < minRate {
            return "a search needs clients with at least one request a second"
        }
        return nil
    }

    /// Returns true if this plan still applies to `scenario`, which may differ from the plan's
    /// `baseScenario` in the settings that the search varies.
    func appliesTo(_ scenario: Scenario) -> Bool {
        let needsChallengePlan = Self.usesChallengePlan(scenario)
        if isForChallenge { return needsChallengePlan }
        if needsChallengePlan { return false }

        // The list of options does not describe the network fully: a table of latencies between
        // the nodes appears there only by its name. So compare the networks themselves too.
        return scenario.network == baseScenario.network
            && fixedOptions(of: Self.baseScenario(of: scenario)) == fixedOptions(of: baseScenario)
    }

    /// Returns the values of the command-line options that describe `scenario`, without those that
    /// the search varies.
    private func fixedOptions(of scenario: Scenario) -> [SettingValue] {
        scenario.settingValues.filter { option in !axes.contains { $0.name == option.name } }
            .map(\.value)
    }

    /// Returns the scenario's cluster, load and protocol, without anything else.
    static func baseScenario(of scenario: Scenario) -> Scenario {
        var base = Scenario()
        base.nodeCount = scenario.nodeCount
        base.topology = scenario.topology
        base.network = scenario.network
        base.workload.rate = scenario.workload.rate
        base.workload.valueSize = scenario.workload.valueSize
        base.broadcastProtocol = scenario.broadcastProtocol
        return base
    }

    static func usesChallengePlan(_ scenario: Scenario) -> Bool {
        // A protocol that sends only on a timer is tuned, not replaced with the plan's protocols.
        let sendsOnlyOnTimer = scenario.broadcastProtocol.traits.sending.alwaysBatches
        if sendsOnlyOnTimer { return false }

        let hasClusterAndLoadOfChallenges = ChallengeLimits.areMeant(for: scenario)
        guard hasClusterAndLoadOfChallenges else { return false }

        // The plan's results hold only for the default network and value size.
        let defaults = Scenario()
        return scenario.network == defaults.network && scenario.workload.valueSize == 0
    }

    // MARK: Names on the screen

    // A name mentions only the settings in which the combinations differ, the plan's `axes`.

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

// MARK: The challenge

extension ParetoPlan {
    /// The batch intervals to try, in milliseconds; 0 for no batches.
    private static let batchIntervals: [Int64] = [
        0, 20, 50, 100, 150, 200, 300, 400, 500, 700, 1_000,
    ]

    /// Every combination of topology and batch interval. The default `Scenario` has the cluster,
    /// the load and the duration of the challenges.
    static let challenge = ParetoPlan(
        baseScenario: Scenario(),
        scenarios: batchIntervals.flatMap(challengeScenarios(batchInterval:)),
        seedCount: 3, axes: [])

    /// Returns a flood over each built-in topology, and a scenario with the protocol `direct`, in
    /// which the origin sends a value to all other nodes itself.
    private static func challengeScenarios(batchInterval milliseconds: Int64) -> [Scenario] {
        var scenario = Scenario()
        if milliseconds > 0 {
            scenario.broadcastProtocol.batching = .every(
                .milliseconds(milliseconds), sendsEmpty: false)
        }

        var direct = scenario
        direct.broadcastProtocol.rule = .direct

        let floods: [Scenario] = ClusterTopology.all.map { topology in
            var flood = scenario
            flood.topology = topology
            return flood
        }
        return floods + [direct]
    }
}

extension Scenario {
    /// The topology and the time between batches: `tree4, 50 ms`. A protocol that does not use the
    /// given topology has its own name in place of the topology: `direct, 50 ms`.
    var combinationName: String {
        let spreading = broadcastProtocol
        let topologyOrProtocol =
            spreading.traits.routing == .scenarioTopology ? topology.title : spreading.rule.name
        return "\(topologyOrProtocol), \(spreading.batching.interval?.spaced ?? "0 ms")"
    }
}
