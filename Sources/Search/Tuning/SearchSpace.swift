package import Engine

/// The settings that a search may change, each with the values to choose from.
package struct SearchSpace: Hashable, Sendable {
    /// A setting with its values.
    package struct Axis: Hashable, Sendable {
        package let name: String
        package let values: [String]

        package init(name: String, values: [String]) {
            (self.name, self.values) = (name, values)
        }

        /// Returns the setting with the value `text`.
        package func at(_ text: String) -> SettingChoice { SettingChoice(name: name, text: text) }
    }

    /// A setting with one of its values.
    package struct SettingChoice: Hashable, Sendable {
        package let name: String
        package let text: String
    }

    /// The interval between a node's messages, ascending. A longer interval is slower and cheaper.
    package private(set) var period: Axis
    /// The axes other than `period`.
    package private(set) var others: [Axis]
    /// The settings for which a higher value can make the goals harder to meet, for example when
    /// bandwidth is scarce.
    let nonMonotonic: Set<String>

    /// True if a rejoin interval may be added when the cluster would otherwise stay partitioned.
    /// The interval is not searched like the other settings, because that would multiply the runs.
    package var mayAddRejoinInterval = false

    /// The anti-entropy intervals to try, the longest first.
    package static let antiEntropyIntervals = ["30s", "10s", "5s", "2s", "1s"]

    /// The rejoin intervals to try, the longest first.
    static let rejoinAxis = Axis(name: "rejoin-interval", values: ["60s", "30s", "10s", "5s"])

    /// All settings, the period first.
    package var axes: [Axis] { [period] + others }

    /// Creates the axes for the protocol of `scenario`. `given` are the settings that the user has
    /// restricted. If `hasFaults` is true, the anti-entropy interval is searched too. For failure
    /// detection, the axes are the probe settings.
    package init(
        for scenario: Scenario, given: [Axis], hasFaults: Bool = false,
        isAboutFailureDetection: Bool = false
    ) {
        let (period, others) =
            isAboutFailureDetection ? Self.probes : Self.usual(for: scenario, hasFaults: hasFaults)
        let restricted = { (axis: Axis) in given.first { $0.name == axis.name } ?? axis }
        self.period = restricted(period)
        self.others = others.map(restricted)
        let network = scenario.network
        // A longer suspicion time-out means slower detection, but fewer false positives.
        if isAboutFailureDetection || network.nodeBandwidth != nil || network.linkBandwidth != nil {
            nonMonotonic = Set(others.map(\.name))
        } else {
            // The packets of memberlist may be full.
            nonMonotonic = scenario.workload.valueSize > 0 ? ["retransmit-mult"] : []
        }
    }

    /// Returns the space with new values for each axis. An axis for which `values` returns nil is
    /// removed, except for `period`, which is then unchanged.
    package func replacingAxisValues(_ values: (Axis) -> [String]?) -> SearchSpace {
        func changed(_ axis: Axis) -> Axis? {
            values(axis).map { Axis(name: axis.name, values: $0) }
        }
        var space = self
        (space.period, space.others) = (changed(period) ?? period, others.compactMap(changed))
        return space
    }

    /// Returns the space with an extra axis that has only this rejoin interval.
    func rejoining(every interval: String) -> SearchSpace {
        var space = self
        space.others.append(Axis(name: Self.rejoinAxis.name, values: [interval]))
        space.mayAddRejoinInterval = false
        return space
    }

    /// Returns true if a search may change the setting called `name` in `scenario`.
    package static func isSearchable(
        _ name: String, for scenario: Scenario, isAboutFailureDetection: Bool = false
    ) -> Bool {
        let (period, others) = isAboutFailureDetection ? probes : usual(for: scenario)
        return ([period] + others).contains { $0.name == name }
    }

    /// Returns the name of a setting in the simulated library's own terms.
    package static func libraryName(of setting: String, for scenario: Scenario) -> String {
        let names = scenario.broadcastProtocol.traits.wording.librarySettingNames
        return names.isEmpty ? setting : names[setting] ?? setting.replacing("-", with: "_")
    }

    /// The axes for failure detection.
    private static let probes = (
        period: Axis(name: "probe-interval", values: ["200ms", "500ms", "1s", "2s", "5s"]),
        others: [axis("suspicion-mult", [2, 3, 4, 5, 6, 8, 10, 14])]
    )

    private static func usual(
        for scenario: Scenario, hasFaults: Bool = false
    ) -> (period: Axis, others: [Axis]) {
        let spreading = scenario.broadcastProtocol
        let traits = spreading.traits
        var others = traits.tuning.settings.map {
            axis($0.name, hasFaults ? $0.valuesUnderFaults ?? $0.values : $0.values)
        }
        if spreading.routing == .scenarioTopology {
            let overlays = Overlay.all.filter { $0.nodeCounts.contains(scenario.nodeCount) }
            others.append(Axis(name: "topology", values: overlays.map(\.name)))
        }
        if traits.sending.mayMissNodesWithoutFaults, let exchange = spreading.antiEntropy {
            // After a cut, only anti-entropy delivers the values that gossip missed.
            let intervals = hasFaults ? antiEntropyIntervals : ["\(exchange.interval)"]
            others.append(Axis(name: "gossip-interval", values: intervals))
        }
        var period = spreading.rule.sendsNothing ? "gossip-interval" : "batch-interval"
        if spreading.rule.roundInterval != nil { period = "round-interval" }
        return (Axis(name: period, values: intervals), others)
    }

    private static func axis(_ name: String, _ values: [Int]) -> Axis {
        Axis(name: name, values: values.map(String.init))
    }

    /// Round numbers from 10 ms to a minute, about a fifth apart.
    private static let intervals: [String] = {
        let steps = [10, 12, 15, 20, 25, 30, 40, 50, 60, 80]
        let milliseconds = [1, 10, 100, 1_000].flatMap { scale in steps.map { $0 * scale } }
        return milliseconds.filter { $0 <= 60_000 }.map {
            $0 % 1_000 > 0 ? "\($0)ms" : "\($0 / 1_000)s"
        }
    }()
}
