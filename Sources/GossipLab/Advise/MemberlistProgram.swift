import Engine
import Formats
import Search

/// A program built on memberlist: its defaults, the settings that its users can change, and the way
/// to write them.
struct MemberlistProgram: Sendable {
    /// Values of settings in command-line syntax, keyed by our names.
    typealias SettingValues = [String: String]

    /// The form of a program's configuration.
    enum Syntax: Sendable {
        /// A block of HCL with this name.
        case block(String)
        /// Flags with this prefix.
        case flags(String)
    }

    let name: String
    /// A value for every setting of the protocol, so that none comes from the question.
    let defaults: SettingValues
    /// Our name and the program's name for each setting that it exposes, in output order.
    var exposedSettings: [(name: String, own: String)] = []
    var syntax = Syntax.flags("")
    /// The size in bytes of the largest update that the program spreads by gossip.
    var maxGossipValueBytes = Int.max
    /// A condition under which the defaults hold in a cluster of this size or more.
    var defaultsCaveat: (nodeCount: Int, words: String)?

    /// True if users can change the setting that we call `name`.
    func exposes(_ name: String) -> Bool { exposedSettings.contains { $0.name == name } }

    /// Returns the defaults, changed by the `given` values that the program can have, and then by
    /// the `chosen` ones. Unless it is given, the time-out of a probe follows a chosen interval.
    func values(given: SettingValues, chosen: [SearchSpace.SettingChoice]) -> SettingValues {
        let start = defaults.merging(given.filter { exposes($0.key) }) { $1 }
        var values = start.merging(chosen.map { ($0.name, $0.text) }) { $1 }
        let span = { (text: String?) in OptionText.timeSpan((text ?? "")[...]) }
        if given["probe-timeout"] == nil, let timeout = span(start["probe-timeout"]),
            let old = span(start["probe-interval"]), let new = span(values["probe-interval"])
        {
            var probes = MembershipSettings()
            (probes.probeInterval, probes.probeTimeout) = (old, timeout)
            values["probe-timeout"] = "\(probes.probeTimeout(following: new))"
        }
        return values
    }

    /// Returns `values` with the fan-out clamped to the number of other nodes.
    static func clampingFanout(_ values: SettingValues, nodeCount: Int) -> SettingValues {
        var values = values
        if let fanout = values["dissemination-fanout"].flatMap(Int.init) {
            values["dissemination-fanout"] = "\(max(1, min(fanout, nodeCount - 1)))"
        }
        return values
    }

    /// Returns the text that changes the defaults to `values`, with which the program runs in
    /// `scenarios`; empty if nothing changes.
    func configurationLine(for values: SettingValues, in scenarios: [Scenario]) -> String {
        let nodeCount = scenarios.map(\.nodeCount).max() ?? 1
        let old = Self.clampingFanout(defaults, nodeCount: nodeCount)
        let new = Self.clampingFanout(values, nodeCount: nodeCount)
        let changed =
            exposedSettings.filter { old[$0.name] != new[$0.name] }.map {
                ($0.own, values[$0.name] ?? "")
            }
            + Self.transportFlags(for: scenarios)
        if changed.isEmpty { return "" }
        switch syntax {
        case .flags(let prefix):
            return changed.map { "\(prefix)\($0)=\($1)" }.joined(separator: " ")
        case .block(let name):
            let members = changed.map { "\($0) = \($1.allSatisfy(\.isNumber) ? $1 : "\"\($1)\"")" }
            return "\(name) = { \(members.joined(separator: ", ")) }"
        }
    }

    // MARK: Connections

    /// Returns the flags without which dskit would drop packets that the simulation delivers. The
    /// values include a margin of 50 %. A flag is needed if the lower of Mimir's and Loki's
    /// defaults is too low, and its value is never below the higher default.
    static func transportFlags(for scenarios: [Scenario]) -> [(String, String)] {
        let streamed = scenarios.filter(\.network.opensConnections)
        // A writer is busy for a round trip with each packet.
        let writerCounts = streamed.map { scenario -> Int in
            let spreading = scenario.broadcastProtocol
            let busyTime = Double(
                3 * (spreading.rule.fanout ?? 0) * scenario.maxLatencyMilliseconds)
            return Int((busyTime / (spreading.batching.interval?.inMilliseconds ?? 1)).rounded(.up))
        }
        let writerCount = writerCounts.max() ?? 0
        let dialTime = 3 * (streamed.map(\.maxLatencyMilliseconds).max() ?? 0)
        let seconds = { (milliseconds: Int) in "\(max(2, (milliseconds + 999) / 1_000))s" }
        var flags: [(String, String)] = []
        if writerCount > 3 { flags.append(("max-concurrent-writes", "\(max(5, writerCount))")) }
        if dialTime > 500 { flags.append(("packet-dial-timeout", seconds(dialTime))) }
        if dialTime > 2_000 { flags.append(("stream-timeout", seconds(dialTime))) }
        return flags
    }
}

extension Scenario {
    /// The mean latency of the slowest links, in milliseconds.
    var maxLatencyMilliseconds: Int {
        Int(network.meanLatencies.upperBound.inMilliseconds.rounded(.up))
    }
}
