package import Engine

/// The settings that a `SettingSearch` may change, each with the values to choose from.
///
/// Each setting is an *axis*, and every space has one for the period. For a protocol that floods
/// values over a topology, the axes are:
///
///     period   batch-interval   10ms, 12ms, 15ms, …, 60s
///     others   topology         grid, line, total, …
package struct SearchSpace: Hashable, Sendable {
    package struct Axis: Hashable, Sendable {
        package let name: String
        package let values: [String]

        package init(name: String, values: [String]) {
            self.name = name
            self.values = values
        }

        fileprivate init(name: String, numbers: [Int]) {
            self.init(name: name, values: numbers.map(String.init))
        }

        package func withValue(_ text: String) -> SettingChoice {
            SettingChoice(name: name, text: text)
        }
    }

    /// A setting with one of its values, such as `batch-interval` with the text `200ms`.
    package struct SettingChoice: Hashable, Sendable {
        package let name: String
        package let text: String
    }

    /// The interval between a node's messages, ascending. A longer interval is slower and cheaper.
    package private(set) var period: Axis
    package private(set) var others: [Axis]
    /// The names of the settings for which a higher value can make the goals harder to meet, for
    /// example when bandwidth is scarce. For the others, the search assumes that it never does.
    let nonMonotonicNames: Set<String>

    /// True if the search may add a *rejoin interval*, the time between a node's attempts to
    /// contact nodes that it considers dead, when the cluster would otherwise stay partitioned.
    ///
    /// The interval is not searched like the other settings, because that would multiply the runs.
    package var mayAddRejoinInterval = false

    /// The intervals to try for anti-entropy, the longest first. Their setting is called
    /// `gossip-interval`.
    package static let antiEntropyIntervals = ["30s", "10s", "5s", "2s", "1s"]

    /// The rejoin intervals to try, the longest first.
    static let rejoinAxis = Axis(name: "rejoin-interval", values: ["60s", "30s", "10s", "5s"])

    /// All settings, the period first.
    package var axes: [Axis] { [period] + others }

    /// Creates the axes for the protocol of `scenario`, or for its failure detector.
    ///
    /// An axis in `given` has the user's own values, and replaces the axis of the same name.
    /// `hasFaults` is true if the goals must be met under faults, which may call for other values.
    package init(
        for scenario: Scenario, given: [Axis], hasFaults: Bool = false,
        isAboutFailureDetection: Bool = false
    ) {
        func restricted(_ axis: Axis) -> Axis {
            given.first { $0.name == axis.name } ?? axis
        }

        if isAboutFailureDetection {
            period = restricted(Self.probeIntervalAxis)
            others = [restricted(Self.suspicionAxis)]
        } else {
            period = restricted(Self.periodAxis(for: scenario))
            others = Self.otherAxes(for: scenario, hasFaults: hasFaults).map(restricted)
        }

        nonMonotonicNames =
            if isAboutFailureDetection {
                // A longer suspicion time-out means fewer false positives, but slower detection.
                Set(others.map(\.name))
            } else {
                Self.nonMonotonicNames(among: others, forDisseminationIn: scenario)
            }
    }

    func settings(periodIndex: Int, others: [SettingChoice]) -> [SettingChoice] {
        [period.withValue(period.values[periodIndex])] + others
    }

    /// Returns the space with new values for each axis. An axis for which `values` returns nil is
    /// removed, except for `period`, which is then unchanged.
    package func replacingAxisValues(_ values: (Axis) -> [String]?) -> SearchSpace {
        func replaced(_ axis: Axis) -> Axis? {
            values(axis).map { Axis(name: axis.name, values: $0) }
        }

        var space = self
        space.period = replaced(period) ?? period
        space.others = others.compactMap(replaced)
        return space
    }

    /// Returns the space with an extra axis that has only this rejoin interval.
    func rejoining(every interval: String) -> SearchSpace {
        var space = self
        space.others.append(Axis(name: Self.rejoinAxis.name, values: [interval]))
        space.mayAddRejoinInterval = false
        return space
    }

    // MARK: Names of settings

    /// Returns true if a search may change the setting called `name` in `scenario`.
    package static func isSearchable(
        _ name: String, for scenario: Scenario, isAboutFailureDetection: Bool = false
    ) -> Bool {
        let space = SearchSpace(
            for: scenario, given: [], isAboutFailureDetection: isAboutFailureDetection)
        return space.axes.contains { $0.name == name }
    }

    /// Returns the name of a setting in the real library that the protocol models, or `setting` if
    /// it models none.
    ///
    /// For HashiCorp's memberlist, the protocol's table turns `batch-interval` into
    /// `gossip_interval`. A name that the table lacks gets underscores: `suspicion_mult`.
    package static func libraryName(of setting: String, for scenario: Scenario) -> String {
        let libraryNames = scenario.broadcastProtocol.traits.wording.librarySettingNames
        let modelsLibrary = !libraryNames.isEmpty
        guard modelsLibrary else { return setting }
        return libraryNames[setting] ?? setting.replacing("-", with: "_")
    }

    // MARK: Axes for failure detection

    private static let probeIntervalAxis = Axis(
        name: "probe-interval", values: ["200ms", "500ms", "1s", "2s", "5s"])

    /// The factor in the time for which a node is suspected before it is declared dead.
    private static let suspicionAxis = Axis(
        name: "suspicion-mult", numbers: [2, 3, 4, 5, 6, 8, 10, 14])

    // MARK: Axes for dissemination

    /// Returns the axis for the setting that decides how often the nodes send values.
    private static func periodAxis(for scenario: Scenario) -> Axis {
        let rule = scenario.broadcastProtocol.rule
        let name =
            if rule.roundInterval != nil {
                "round-interval"
            } else if rule.sendsNothing {
                // Values spread by anti-entropy alone.
                "gossip-interval"
            } else {
                "batch-interval"
            }
        return Axis(name: name, values: periodValues)
    }

    private static func otherAxes(for scenario: Scenario, hasFaults: Bool) -> [Axis] {
        let broadcastProtocol = scenario.broadcastProtocol
        let traits = broadcastProtocol.traits

        var axes = traits.tuning.settings.map { setting in
            let numbers = hasFaults ? (setting.valuesUnderFaults ?? setting.values) : setting.values
            return Axis(name: setting.name, numbers: numbers)
        }

        if broadcastProtocol.routing == .scenarioTopology {
            let topologies = ClusterTopology.all.filter {
                $0.nodeCounts.contains(scenario.nodeCount)
            }
            axes.append(Axis(name: "topology", values: topologies.map(\.name)))
        }

        let reliesOnAntiEntropy = traits.sending.mayMissNodesWithoutFaults
        if reliesOnAntiEntropy, let antiEntropy = broadcastProtocol.antiEntropy {
            // After a partition, only anti-entropy delivers the values that gossip missed. Without
            // faults, the axis has only the scenario's own interval.
            let intervals = hasFaults ? antiEntropyIntervals : ["\(antiEntropy.interval)"]
            axes.append(Axis(name: "gossip-interval", values: intervals))
        }
        return axes
    }

    private static func nonMonotonicNames(
        among axes: [Axis], forDisseminationIn scenario: Scenario
    ) -> Set<String> {
        // More messages compete for a limited bandwidth.
        let network = scenario.network
        let isBandwidthLimited = network.nodeBandwidth != nil || network.linkBandwidth != nil
        if isBandwidthLimited { return Set(axes.map(\.name)) }

        // memberlist's `retransmit-mult` decides how often a node sends each value. If values have
        // a payload, packets may be full, and repeating one value then delays the others.
        return scenario.workload.valueSize > 0 ? ["retransmit-mult"] : []
    }

    /// Round numbers from 10 ms to a minute, ten per power of ten: …, `800ms`, `1s`, `1200ms`, …
    private static let periodValues: [String] = {
        let steps = [10, 12, 15, 20, 25, 30, 40, 50, 60, 80]
        let maxMilliseconds = 60_000

        var texts: [String] = []
        for scale in [1, 10, 100, 1_000] {
            for step in steps where step * scale <= maxMilliseconds {
                let milliseconds = step * scale
                let isWholeSeconds = milliseconds.isMultiple(of: 1_000)
                texts.append(isWholeSeconds ? "\(milliseconds / 1_000)s" : "\(milliseconds)ms")
            }
        }
        return texts
    }()
}
