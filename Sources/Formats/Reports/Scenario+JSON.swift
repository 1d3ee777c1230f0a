package import Engine
package import JSON
import ProtocolFiles

/// Writes scenarios as JSON objects, which other versions of the programs can read. The members
/// are named after the command-line options:
///
///     {"node-count":25,"topology":"grid","rate":100,"time-limit":8,"latency":100, …}
///
/// A missing option has its default, because older files lack newer options. The default of a new
/// option must therefore leave existing runs unchanged. If it cannot, `Migration` must
/// write out the earlier default.
///
/// *Attachments* are members that follow the options: the contents of the data files that options
/// name, the hash of a protocol's source file, and the script of timed commands.
extension Scenario {
    package typealias NamedValue = (name: String, value: SettingValue)

    /// The keys of the members that need special treatment.
    enum JSONKey {
        // These two options may name a file. The contents are then read from an attachment.
        static let topology = Setting.topology.name
        static let latencyMap = "latency-map"

        // The attachments.
        static let latencyMapText = "latency-map-text"
        static let linkLatencyText = "link-latency-text"
        static let topologyGraph = "topology-graph"
        static let protocolHash = "protocol-hash"
        static let script = "do"

        static let attachments = [
            latencyMapText, linkLatencyText, topologyGraph, protocolHash, script,
        ]
    }

    /// The options that every file has. Most other options are written only if they differ from
    /// their defaults.
    static let firstOptions: Set = [
        "node-count", "topology", "rate", "time-limit", "latency", JSONKey.latencyMap,
        "latency-dist",
        "loss", "network", "nemesis", "nemesis-interval", "fault", "dissemination",
        "dissemination-fanout", "batch-interval", "send-empty-batches", "gossip-mode",
        "gossip-interval", "gossip-fanout", "gossip-clock", "gossip-relay", "recovery", "seed",
    ]

    private static let defaultOptions = Scenario().settingValues

    /// The options by name, and the latencies and the graph that came from files, so that
    /// the scenario can be run again without any other file.
    package var json: JSONValue { PlannedRun(self).json }

    fileprivate var optionsToStore: JSONObject {
        var object = JSONObject()
        for (option, defaultOption) in zip(settingValues, Self.defaultOptions) {
            let isInEveryFile = Self.firstOptions.contains(option.name)
            if isInEveryFile || Self.needsStoring(option, defaultValue: defaultOption.value) {
                object.append(option.name, option.value.json)
            }
        }
        return object
    }

    private static func needsStoring(_ option: NamedValue, defaultValue: SettingValue) -> Bool {
        let hasValue = option.value != .absent
        guard hasValue, option.value != defaultValue else { return false }

        // `topology-format` is never written. The graph itself is stored, so the format of its file
        // no longer matters.
        return option.name != Setting.topologyFormat.name
    }

    fileprivate func appendAttachments(to object: inout JSONObject) {
        if let map = network.latencyMap {
            object.append(JSONKey.latencyMapText, .string("\(map)"))
        }
        if let latencies = network.linkLatencies {
            object.append(JSONKey.linkLatencyText, .string(latencies.text))
        }
        if let file = protocolFile { object.append(JSONKey.protocolHash, .string(file.hash)) }

        // The name of a built-in or generated topology is enough to create it again.
        let isUsersGraph = topology.givenGraph != nil
        if isUsersGraph { object.append(JSONKey.topologyGraph, .string(topology.text)) }

        if let script { object.append(JSONKey.script, .string(script.text)) }
    }
}

extension PlannedRun {
    /// The scenario as JSON. Some members depend on the commands.
    var json: JSONValue {
        var object = scenario.optionsToStore
        writeDormantFailureDetector(to: &object)
        scenario.appendAttachments(to: &object)
        return .object(object)
    }

    /// Writes the settings of a failure detector that is off at the start, and that a command
    /// switches on later.
    ///
    /// For example, the scenario has a `probe-interval` of 2 s. While the detector is off, that
    /// option has no value, so `optionsToStore` has left it out. It is therefore read from
    /// `withDetector`, a copy of the scenario with the protocol that the command switches to.
    private func writeDormantFailureDetector(to object: inout JSONObject) {
        guard !scenario.detectsFailures else { return }

        let defaultDetectorSettings = MembershipSettings()
        let hasOwnDetectorSettings = scenario.membership != defaultDetectorSettings
        guard hasOwnDetectorSettings,
            let withDetector = scenariosPerProtocol.first(where: \.detectsFailures)
        else { return }

        for setting in Setting.membership {
            let value = setting.value(withDetector)
            if value != .absent { object[setting.name] = value.json }
        }
    }
}

extension SettingValue {
    package var json: JSONValue {
        switch self {
        case .integer(let integer): JSONValue(integer)
        case .number(let number):
            // A whole number is written as an integer.
            Int(exactly: number).map { JSONValue($0) } ?? JSONValue(number)
        case .flag(let isSet): .bool(isSet)
        case .texts(let texts): .array(texts.map { .string($0) })
        case .absent: .null
        case .text, .duration: .string(text)
        }
    }
}
