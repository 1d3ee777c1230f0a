import ArgumentParser
package import Engine
import Files
package import JSON
import ProtocolFiles

/// Scenarios as JSON objects, which other versions of the programs can read.
///
/// A missing or null option has its default, because older files lack newer options. The default of
/// a new option must therefore leave existing runs unchanged.
extension Scenario {
    package typealias NamedValue = (name: String, value: SettingValue)

    private static let latencyMap = "latency-map"
    private static let latencyMapText = "latency-map-text"
    private static let linkLatencyText = "link-latency-text"
    private static let topology = Setting.topology.name
    private static let topologyGraph = "topology-graph"
    private static let scriptKey = "do"
    private static let protocolHash = "protocol-hash"

    /// The options of version 0.4.0, which every file has. Any other option is written only if it
    /// differs from its default, so older versions can read every file that does not use it.
    fileprivate static let firstOptions: Set = [
        "node-count", "topology", "rate", "time-limit", "latency", latencyMap, "latency-dist",
        "loss", "network", "nemesis", "nemesis-interval", "fault", "dissemination",
        "dissemination-fanout", "batch-interval", "send-empty-batches", "gossip-mode",
        "gossip-interval", "gossip-fanout", "gossip-clock", "gossip-relay", "recovery", "seed",
    ]

    /// The options that were added between the metrics of version 0.4.0 and those of deliveries,
    /// oldest first.
    private static let laterOptions = [
        "value-size", "round-trip", "bandwidth", "link-bandwidth", "retransmit-mult", "graft-after",
        "durable", "tcp", "rest", "probe-interval", "probe-timeout", "suspicion-mult",
        "indirect-checks", "lifeguard", "stall", "probes", "legacy-memberlist", "rejoin-interval",
        "dead-gossip-time", "until-converged", "round-interval", "rumor-counter", "gossip-peers",
        "strict-rounds", "topology-format", "link-latency", "protocol", "set", "legacy-convergence",
    ]

    /// The options as CSV columns: those of version 0.4.0, the later options, oldest first, and the
    /// newest, which go at the end of a row. Column positions therefore never change.
    package var csvColumns: (first: [NamedValue], later: [NamedValue], newest: [NamedValue]) {
        let options = settingValues
        let later = Self.laterOptions.compactMap { name in options.first { $0.name == name } }
        let new = options.filter {
            !Self.firstOptions.contains($0.name) && !Self.laterOptions.contains($0.name)
        }
        return (options.filter { Self.firstOptions.contains($0.name) }, later, new)
    }

    private static let standardOptions = Scenario().settingValues

    /// The options by name, and the latencies and the graph that came from files, so that
    /// the scenario can be run again without any other file.
    package var json: JSONValue { PlannedRun(self).json }

    /// Returns the JSON with the members that `complete` adds after the options.
    fileprivate func json(completedBy complete: (inout JSONObject) -> Void) -> JSONValue {
        let written = zip(settingValues, Self.standardOptions).filter { option, standard in
            Self.firstOptions.contains(option.name)
                || option.value != standard.value && option.value != .absent
                    && option.name != Setting.topologyFormat.name
        }
        var object = JSONObject(written.map { ($0.0.name, $0.0.value.json) })
        complete(&object)
        if let map = network.latencyMap {
            object.append(Self.latencyMapText, .string("\(map)"))
        }
        if let latencies = network.linkLatencies {
            object.append(Self.linkLatencyText, .string(latencies.text))
        }
        if let file = protocolFile { object.append(Self.protocolHash, .string(file.hash)) }
        if overlay.givenGraph != nil { object.append(Self.topologyGraph, .string(overlay.text)) }
        if let script { object.append(Self.scriptKey, .string(script.text)) }
        return .object(object)
    }

    /// Creates the scenario from its JSON. For that of a file, use `init(storedIn:)`.
    ///
    /// Throws a `ValidationError` if `json` has an unknown or duplicate option, or an invalid
    /// value. A null time limit is an error too, unless `allowsNoTimeLimit` is true.
    package init(_ json: JSONValue, allowsNoTimeLimit: Bool = false) throws {
        guard case .object(var object) = json else {
            throw ValidationError("the scenario must be an object with a member for each option")
        }
        try Self.checkNames(in: object)
        let map = (object[Self.latencyMap] ?? .null, object[Self.latencyMapText] ?? .null)
        object[Self.latencyMap] = .none
        object[Self.latencyMapText] = .none
        let overlay = try Self.takeTopology(from: &object)
        var settings = try object.members.flatMap(Self.settings)
        if case .string(let name)? = object[Setting.linkLatency.name],
            case .string(let text)? = object[Self.linkLatencyText]
        {
            settings.append(GivenSetting(try LinkLatencies(text, called: name)))
        }
        if let overlay { settings.append(GivenSetting(overlay)) }
        if case .string(let path)? = object[Setting.protocolFile.name] {
            guard case .string(let hash)? = object[Self.protocolHash] else {
                throw ValidationError(
                    "the scenario has a 'protocol', but no '\(Self.protocolHash)'")
            }
            settings.append(GivenSetting(ProtocolFile(absent: path, hash: hash)))
        }
        switch map {
        case (.null, .null): break
        case (.string(let name), .string(let text)):
            settings.append(try Setting.latencyMap(text, called: name))
        default:
            throw ValidationError(
                "the scenario must have both '\(Self.latencyMap)', a name, and "
                    + "'\(Self.latencyMapText)', the groups and latencies")
        }
        self = try GivenSettings(settings).scenario()
        if object["time-limit"] == .null { workload.timeLimit = nil }
        if case .string(let text)? = object[Self.scriptKey] { self = try withScript(text) }
        guard allowsNoTimeLimit || plannedDuration != nil else {
            throw ValidationError(
                "the scenario has no time limit: only the dashboard runs without end")
        }
    }

    /// Removes the topology from `object` and returns it. A stored scenario reads no file.
    private static func takeTopology(from object: inout JSONObject) throws -> Overlay? {
        defer { object[topologyGraph] = .none }
        guard case .string(let name)? = object[topology] else { return nil }
        object[topology] = .none
        object[Setting.topologyFormat.name] = .none
        do {
            guard case .string(let text)? = object[topologyGraph] else {
                return try Overlay.parse(name)
            }
            let overlay = try Overlay.parse(text)
            if overlay.name == name { return overlay }
            throw ValidationError("it must be the name in '\(topologyGraph)', \(overlay.name)")
        } catch {
            throw ValidationError("the scenario: '\(name)' is invalid for '\(topology)': \(error)")
        }
    }

    private static func checkNames(in object: JSONObject) throws {
        var names: Set<String> = []
        for name in object.members.map(\.key) {
            guard
                [latencyMapText, linkLatencyText, topologyGraph, protocolHash, scriptKey].contains(
                    name)
                    || Setting.named(name) != nil
            else {
                throw ValidationError(
                    "the scenario has '\(name)', which is no option of version "
                        + "\(Release.version): use the version that wrote it, or correct the name")
            }
            guard names.insert(name).inserted else {
                throw ValidationError("the scenario has '\(name)' twice: leave one out")
            }
        }
    }

    /// Returns the settings that a member of the JSON object gives: none if it is null, and any
    /// number if it may be repeated.
    private static func settings(in member: JSONObject.Member) throws -> [GivenSetting] {
        guard let setting = Setting.named(member.key), member.value != .null else { return [] }
        if setting.name == Setting.protocolFile.name, case .string = member.value { return [] }
        if case .array(let elements) = member.value, setting.isRepeatable {
            return try elements.map(setting.read(json:))
        }
        var given = try setting.read(json: member.value)
        // The failure detector may be off until a command switches it on.
        if Setting.membership.contains(where: { $0.name == setting.name }) { given.isStored = true }
        return [given]
    }
}

extension PlannedRun {
    /// The scenario as JSON, with the members that depend on the commands.
    var json: JSONValue { scenario.json(completedBy: complete) }

    private func complete(_ object: inout JSONObject) {
        LegacyModel.writeFlags(to: &object, for: self)

        // A preset may have set up a failure detector that only a command switches on.
        guard !scenario.detectsFailures, scenario.membership != MembershipSettings(),
            let probing = scenariosPerProtocol.first(where: \.detectsFailures)
        else { return }
        for setting in Setting.membership where setting.value(probing) != .absent {
            object[setting.name] = setting.value(probing).json
        }
    }
}

extension Setting {
    /// Parses a single value in a file. Throws a `ValidationError` that says what is expected.
    fileprivate func read(json value: JSONValue) throws -> GivenSetting {
        let text: String
        switch value {
        case .bool(let isSet) where isFlag: text = isSet ? "on" : "off"
        case .number(let number) where !isFlag: text = number.text
        case .string(let string) where !isFlag: text = string
        case .array, .object:
            throw ValidationError("the scenario: '\(name)' must be a single value")
        default:
            throw ValidationError(
                "the scenario: '\(name)' must \(isFlag ? "" : "not ")be true or false")
        }
        do {
            return try parse(text)
        } catch {
            throw ValidationError(
                "the scenario: '\(text)' is invalid for '\(name)': \(error)")
        }
    }
}

extension SettingValue {
    /// The value as a member of a JSON object.
    package var json: JSONValue {
        switch self {
        case .integer(let integer): JSONValue(integer)
        case .number(let number):
            Int(exactly: number).map { JSONValue($0) } ?? JSONValue(number)
        case .flag(let isSet): .bool(isSet)
        case .texts(let texts): .array(texts.map { .string($0) })
        case .absent: .null
        case .text, .duration: .string(text)
        }
    }
}

extension JSONValue {
    /// Reads the object with a scenario at the start of a file: of a session, the report of a run,
    /// or a trace.
    ///
    /// Throws a `SystemFailure` if the file cannot be read, and a `ValidationError` if it does not
    /// begin with such an object.
    init(scenarioFileAt path: String) throws {
        let text = try TextFile(path: path, truncatesIfTooLong: true).text
        let advice =
            "give a file that the dashboard exported, or one that 'gossip-lab run --format json' "
            + "or 'gossip-lab trace' writes."
        do {
            // A trace is not one JSON value, but its first line is.
            let line = text.prefix { !$0.isNewline }
            let start = try? JSONValue(parsing: Array(line.utf8)[...])
            self = try start ?? JSONValue(parsing: Array(text.utf8)[...])
        } catch {
            throw ValidationError("it is not JSON, \(error): \(advice)")
        }
        guard value(at: "scenario") != nil else {
            throw ValidationError("it has no scenario: \(advice)")
        }
    }
}

extension LiveChange {
    /// Creates the change from its settings, as a trace lists them; nil if there are none. The
    /// other settings stay as in `scenario`.
    package init?(_ settings: JSONObject, in scenario: Scenario) {
        if case .string(let text)? = settings[Setting.topology.name] {
            guard let overlay = try? Overlay.parse(text),
                overlay.nodeCounts.contains(scenario.nodeCount)
            else { return nil }
            self = .overlay(overlay)
            return
        }
        var changed = scenario
        var first: Setting?
        changed.broadcastProtocol.gossipsWithNeighbors = false
        changed.broadcastProtocol.batchClock = .periodic
        changed.broadcastProtocol.antiEntropy?.hasStrictRounds = false
        for member in settings.members {
            guard let setting = Setting.named(member.key), member.value != .null else { continue }
            (try? setting.read(json: member.value))?.apply(&changed)
            first = first ?? setting
        }
        guard let change = first?.change(to: changed) else { return nil }
        self = change
    }

    /// The settings as a trace lists them. Settings newer than version 0.4.0 are omitted if they
    /// are inactive.
    package var json: JSONValue {
        if let overlay {
            return JSONValue(members: [(Setting.topology.name, .string(overlay.text))])
        }
        let written = loggedSettings.filter {
            Scenario.firstOptions.contains($0.setting.name) || $0.value != .absent
        }
        return JSONValue(members: written.map { ($0.setting.name, $0.value.json) })
    }
}
