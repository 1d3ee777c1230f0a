import Engine
import Formats
import Search

/// A program built on the gossip library memberlist: its defaults, the settings that it *exposes*
/// for its users to change, and the way to write them.
///
/// For example, the setting that we call `batch-interval` is `gossip_interval` in Consul's
/// configuration file, and the flag `-memberlist.gossip-interval` of Mimir.
struct MemberlistProgram: Sendable {
    /// Values of settings in command-line syntax, keyed by our names.
    typealias SettingValues = [String: String]

    /// The form of a program's configuration.
    enum Syntax: Sendable {
        /// A block with this name in HCL, HashiCorp's configuration language:
        /// `gossip_lan = { gossip_interval = "100ms" }`.
        case block(String)
        /// Flags with this prefix: `--cluster.gossip-interval=100ms`.
        case flags(String)
    }

    /// A setting in a configuration, under the program's name for it.
    struct Assignment {
        let name: String
        let value: String

        /// The assignment in HCL, where everything but a number is quoted.
        fileprivate var hcl: String {
            value.allSatisfy(\.isNumber) ? "\(name) = \(value)" : "\(name) = \"\(value)\""
        }
    }

    let name: String
    /// A value for every setting of the protocol, so that none comes from the user's scenario.
    let defaults: SettingValues
    /// Our name and the program's name for each setting that it exposes, in output order.
    var exposedSettings: [(name: String, nameInProgram: String)] = []
    var syntax = Syntax.flags("")
    /// The size in bytes of the largest update that the program spreads by gossip.
    var maxGossipValueBytes = Int.max
    /// A caveat for clusters of at least `nodeCount` nodes, where the defaults hold only under a
    /// condition, such as `with up to 7 --cluster.peer options`.
    var defaultsCaveat: (nodeCount: Int, words: String)?

    /// True if users can change the setting that we call `name`.
    func exposes(_ name: String) -> Bool { exposedSettings.contains { $0.name == name } }

    /// Returns the defaults, overridden first by the exposed settings that the user has `given`,
    /// and then by the settings that a search has `chosen`.
    ///
    /// Nodes probe each other to detect failures. Unless the user has given the probe time-out, it
    /// is scaled with a chosen probe interval: half the interval gives half the time-out.
    func values(given: SettingValues, chosen: [SearchSpace.SettingChoice]) -> SettingValues {
        let exposedGiven = given.filter { exposes($0.key) }
        let baseline = defaults.merging(exposedGiven) { _, new in new }

        var values = baseline
        for setting in chosen { values[setting.name] = setting.text }

        let hasGivenTimeout = given["probe-timeout"] != nil
        if !hasGivenTimeout, let baselineProbes = Self.probeTiming(in: baseline),
            let interval = Self.timeSpan("probe-interval", in: values)
        {
            values["probe-timeout"] = "\(baselineProbes.probeTimeout(following: interval))"
        }
        return values
    }

    /// Returns settings with the probe interval and time-out in `values`; nil unless it has both.
    private static func probeTiming(in values: SettingValues) -> MembershipSettings? {
        guard let timeout = timeSpan("probe-timeout", in: values),
            let interval = timeSpan("probe-interval", in: values)
        else { return nil }

        var settings = MembershipSettings()
        settings.probeInterval = interval
        settings.probeTimeout = timeout
        return settings
    }

    /// Reads the setting called `name`, whose value is a text such as `500ms`.
    private static func timeSpan(_ name: String, in values: SettingValues) -> TimeSpan? {
        let text = values[name] ?? ""
        return OptionText.timeSpan(text[...])
    }

    /// Returns `values` with the fan-out clamped to the number of other nodes.
    static func clampingFanout(_ values: SettingValues, nodeCount: Int) -> SettingValues {
        var values = values
        if let fanout = values["dissemination-fanout"].flatMap(Int.init) {
            values["dissemination-fanout"] = "\(max(1, min(fanout, nodeCount - 1)))"
        }
        return values
    }

    /// Returns the configuration that changes the defaults to `values`, such as
    /// `--cluster.gossip-interval=100ms`; empty if nothing changes. `scenarios` describe the
    /// clusters in which the program is to run.
    func configurationLine(for values: SettingValues, in scenarios: [Scenario]) -> String {
        // Compare fan-outs by their effect: among 4 nodes, 3 and 5 both reach all the other nodes.
        let nodeCount = scenarios.map(\.nodeCount).max() ?? 1
        let effectiveDefaults = Self.clampingFanout(defaults, nodeCount: nodeCount)
        let effectiveValues = Self.clampingFanout(values, nodeCount: nodeCount)

        var changes: [Assignment] = []
        for (name, nameInProgram) in exposedSettings
        where effectiveValues[name] != effectiveDefaults[name] {
            changes.append(Assignment(name: nameInProgram, value: values[name] ?? ""))
        }

        // With a TCP connection per packet, slow links may need flags such as a longer time-out.
        changes += Self.transportFlags(for: scenarios)
        if changes.isEmpty { return "" }

        switch syntax {
        case .flags(let prefix):
            return changes.map { "\(prefix)\($0.name)=\($0.value)" }.joined(separator: " ")
        case .block(let name):
            return "\(name) = { \(changes.map(\.hcl).joined(separator: ", ")) }"
        }
    }
}

extension MembershipSettings {
    /// Returns the probe time-out, scaled in proportion to a new probe `interval`.
    func probeTimeout(following interval: TimeSpan) -> TimeSpan {
        let ratio = Double(interval.microseconds) / Double(probeInterval.microseconds)
        return .microseconds(Int64((Double(probeTimeout.microseconds) * ratio).rounded()))
    }
}
