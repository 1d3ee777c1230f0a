/// One of the broadcast challenges 3a to 3e, which simulated and real nodes can both take.
///
/// It describes the required run: its size, load and faults, and any limits on messages and
/// latency. `result(of:)` judges runs against it, by `ChallengeRules`.
package struct BroadcastChallenge: Hashable, Sendable {
    package let name: String
    package let nodeCount: Int
    /// Client operations per second.
    package var rate = 10.0
    /// The latency between nodes, in milliseconds.
    package var latency = 0
    package var hasPartitions = false
    /// The limits on messages and latency; nil if there are none.
    package var limits: ChallengeLimits?

    package static let all = [
        Self(name: "3a", nodeCount: 1), Self(name: "3b", nodeCount: 5),
        Self(name: "3c", nodeCount: 5, hasPartitions: true),
        Self(name: "3d", nodeCount: 25, rate: 100, latency: 100, limits: .challenge3d),
        Self(name: "3e", nodeCount: 25, rate: 100, latency: 100, limits: .challenge3e),
    ]

    /// The challenges 3d and 3e.
    package static let withLimits = all.filter { $0.limits != nil }

    package static func named(_ name: String) -> BroadcastChallenge? {
        all.first { $0.name == name }
    }

    /// Returns the challenges in which a run of `scenario` is judged: the challenge that the user
    /// has `chosen`. Without a choice, they are 3d and 3e if the scenario has their cluster and
    /// load, and otherwise none.
    package static func applicable(_ scenario: Scenario, chosen: BroadcastChallenge?)
        -> [BroadcastChallenge]
    {
        if let chosen { return [chosen] }
        return ChallengeLimits.areMeant(for: scenario) ? withLimits : []
    }

    /// Gives `scenario` the challenge's size, clients, latency and partitions. The other settings
    /// of the clients, the network and the recovery period return to their defaults.
    package func apply(to scenario: inout Scenario) {
        let defaults = Scenario()
        scenario.workload = defaults.workload
        scenario.network = defaults.network
        scenario.recovery = defaults.recovery

        scenario.nodeCount = nodeCount
        scenario.workload.rate = rate
        scenario.network.latency.meanMilliseconds = latency
        scenario.nemesis.families = hasPartitions ? [.partition] : []
    }

    package func result(of runs: [ChallengeEvidence]) -> ChallengeResult {
        ChallengeResult(name: name, limits: limits, verdicts: runs.map(rules.verdict))
    }

    /// Returns the result of runs that differ only in their seeds.
    package func result(of outcomes: [RunOutcome], in scenario: Scenario) -> ChallengeResult {
        result(of: outcomes.map { ChallengeEvidence($0, of: scenario) })
    }

    package var rules: ChallengeRules {
        var required = Scenario()
        apply(to: &required)
        return ChallengeRules(required, limits: limits)
    }
}
