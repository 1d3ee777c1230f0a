import ArgumentParser
package import Engine
package import JSON
import ProtocolFiles

/// Reads a scenario from the JSON object that `Scenario+JSON` describes.
///
/// Each member becomes a `GivenSetting`, as an option on a command line does. A stored scenario
/// reads no file: an option that names a file has an attachment with the file's contents or its
/// hash.
extension Scenario {
    /// Creates the scenario from its own JSON object. A stored file needs its `Migration` first.
    ///
    /// Throws a `ValidationError` if `json` has an unknown or duplicate option, or an invalid
    /// value. A null time limit is an error too, unless `allowsNoTimeLimit` is true.
    package init(_ json: JSONValue, allowsNoTimeLimit: Bool = false) throws {
        guard case .object(let object) = json else {
            throw ValidationError("the scenario must be an object with a member for each option")
        }
        try Self.checkNames(in: object)

        self = try GivenSettings(Self.givenSettings(in: object)).scenarioOfAnyCost()

        // A null time limit means that there is none. For other options, null gives the default.
        if object["time-limit"] == .null { workload.timeLimit = nil }

        if case .string(let text)? = object[JSONKey.script] { self = try withScript(text) }

        let hasEnd = plannedDuration != nil
        guard allowsNoTimeLimit || hasEnd else {
            throw ValidationError(
                "the scenario has no time limit: only the dashboard runs without end")
        }
    }

    /// Creates the scenario of a stored report, trace or session, with the errors of
    /// `init(_:allowsNoTimeLimit:)`.
    package init(storedIn file: JSONValue, allowsNoTimeLimit: Bool = false) throws {
        let json = Migration.file(file).value(at: "scenario") ?? .null
        try self.init(json, allowsNoTimeLimit: allowsNoTimeLimit)
    }

    private static func checkNames(in object: JSONObject) throws {
        var seenNames: Set<String> = []
        for name in object.members.map(\.key) {
            let isKnown = JSONKey.attachments.contains(name) || Setting.named(name) != nil
            guard isKnown else {
                throw ValidationError(
                    "the scenario has '\(name)', which is no option of version "
                        + "\(Release.version): use the version that wrote it, or correct the name")
            }
            guard seenNames.insert(name).inserted else {
                throw ValidationError("the scenario has '\(name)' twice: leave one out")
            }
        }
    }

    /// Returns the settings in `object`: first the plain options, then those that may name files.
    private static func givenSettings(in object: JSONObject) throws -> [GivenSetting] {
        let topology = try storedTopology(in: object)

        // Remove the topology and the latency map, because parsing them as plain options could open
        // files. `.none` removes a member, where `nil` would be JSON's null.
        var plainOptions = object
        plainOptions[JSONKey.latencyMap] = .none
        // A topology that is not a string stays, and is treated like any other option.
        if topology != nil {
            plainOptions[JSONKey.topology] = .none
            plainOptions[Setting.topologyFormat.name] = .none
        }
        var settings = try plainOptions.members.flatMap(givenSettings(of:))

        if let latencies = try storedLinkLatencies(in: object) {
            settings.append(GivenSetting(latencies))
        }
        if let topology { settings.append(GivenSetting(topology)) }
        if let file = try storedProtocolFile(in: object) { settings.append(GivenSetting(file)) }
        if let latencyMap = try storedLatencyMap(in: object) { settings.append(latencyMap) }
        return settings
    }

    /// Returns the settings that a member such as `"latency":100` gives: none if it is null or an
    /// attachment, and any number if it may be repeated, as in `"fault":["kill n12 at 5s"]`.
    private static func givenSettings(of member: JSONObject.Member) throws -> [GivenSetting] {
        guard let setting = Setting.named(member.key), member.value != .null else { return [] }

        // `"protocol":"gossip.py"` is left to `storedProtocolFile`, which does not load the file.
        if setting.name == Setting.protocolFile.name, case .string = member.value { return [] }

        if case .array(let elements) = member.value, setting.isRepeatable {
            return try elements.map(setting.read(json:))
        }

        var given = try setting.read(json: member.value)

        // A setting that has no effect is normally refused. But the failure detector may be off
        // until a command switches it on, so its settings are marked as stored, which exempts them
        // from that check.
        let isDetectorSetting = Setting.membership.contains { $0.name == setting.name }
        if isDetectorSetting { given.isFromStoredRun = true }
        return [given]
    }

    // MARK: Options with attachments

    /// Reads `"topology":"grid"`, and the graph in `topology-graph` if there is one; nil unless the
    /// topology is a string.
    private static func storedTopology(in object: JSONObject) throws -> ClusterTopology? {
        guard case .string(let name)? = object[JSONKey.topology] else { return nil }
        do {
            guard case .string(let graph)? = object[JSONKey.topologyGraph] else {
                return try ClusterTopology.parse(name)
            }
            let topology = try ClusterTopology.parse(graph)
            guard topology.name == name else {
                throw ValidationError(
                    "it must be the name in '\(JSONKey.topologyGraph)', \(topology.name)")
            }
            return topology
        } catch {
            throw ValidationError(
                "the scenario: '\(name)' is invalid for '\(JSONKey.topology)': \(error)")
        }
    }

    /// Reads the name in `link-latency` and the latencies in `link-latency-text`; nil unless both
    /// are strings.
    private static func storedLinkLatencies(in object: JSONObject) throws -> LinkLatencies? {
        guard case .string(let name)? = object[Setting.linkLatency.name],
            case .string(let text)? = object[JSONKey.linkLatencyText]
        else { return nil }
        return try LinkLatencies(text, called: name)
    }

    /// Reads the path in `protocol` and the hash in `protocol-hash`; nil if there is no path. The
    /// result only names the file with the protocol's code, which is not loaded.
    private static func storedProtocolFile(in object: JSONObject) throws -> ProtocolFile? {
        guard case .string(let path)? = object[Setting.protocolFile.name] else { return nil }
        guard case .string(let hash)? = object[JSONKey.protocolHash] else {
            throw ValidationError("the scenario has a 'protocol', but no '\(JSONKey.protocolHash)'")
        }
        return ProtocolFile(absent: path, hash: hash)
    }

    /// Reads the name in `latency-map` and the map in `latency-map-text`; nil if there is neither.
    private static func storedLatencyMap(in object: JSONObject) throws -> GivenSetting? {
        let name: JSONValue = object[JSONKey.latencyMap] ?? .null
        let text: JSONValue = object[JSONKey.latencyMapText] ?? .null
        switch (name, text) {
        case (.null, .null): return nil
        case (.string(let name), .string(let text)):
            return try Setting.latencyMap(text, called: name)
        default:
            throw ValidationError(
                "the scenario must have both '\(JSONKey.latencyMap)', a name, and "
                    + "'\(JSONKey.latencyMapText)', the groups and latencies")
        }
    }
}

extension Setting {
    /// Parses a single value in a file, such as `100`, `"constant"`, or `true` for a flag. Throws a
    /// `ValidationError` that says what is expected.
    func read(json value: JSONValue) throws -> GivenSetting {
        let text: String
        switch value {
        case .bool(let isSet) where isFlag: text = isSet ? "on" : "off"
        case .number(let number) where !isFlag: text = number.text
        case .string(let string) where !isFlag: text = string
        case .array, .object:
            throw ValidationError("the scenario: '\(name)' must be a single value")
        default:
            let must = isFlag ? "must" : "must not"
            throw ValidationError("the scenario: '\(name)' \(must) be true or false")
        }

        do {
            return try parse(text)
        } catch {
            throw ValidationError("the scenario: '\(text)' is invalid for '\(name)': \(error)")
        }
    }
}
