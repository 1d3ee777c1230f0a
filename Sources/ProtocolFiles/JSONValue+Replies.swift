import Engine
import JSON

/// The replies of a Python process that are JSON.
extension ProtocolFailure {
    /// Creates the failure that a reply reports; nil for any other reply.
    init?(_ json: JSONValue, in path: String) {
        guard case .object(let object) = json, let problem = object["failure"] else { return nil }
        let file = object["file"]?.stringOrEmpty ?? ""
        self.init(problem.stringOrEmpty, in: file.isEmpty ? path : file)
        line = object["line"]?.integer ?? 0
        code = object["source"]?.stringOrEmpty ?? ""
        fields = object["fields"]?.fields ?? []
        printed = object["printed"]?.elements.map(\.stringOrEmpty) ?? []
    }
}

extension ProtocolFile.Declarations {
    init(_ json: JSONValue) {
        self.init()
        summary = json.value(at: "summary")?.stringOrEmpty ?? ""
        handlers = json.value(at: "handlers")?.elements.map(\.stringOrEmpty) ?? []
        reliableVerbs = json.value(at: "reliable_verbs")?.elements.map(\.stringOrEmpty) ?? []
        repairVerbs = json.value(at: "repair_verbs")?.elements.map(\.stringOrEmpty) ?? []
        recordNames = json.value(at: "records")?.elements.map(\.stringOrEmpty) ?? []
        className = json.value(at: "class")?.stringOrEmpty ?? ""
        pythonVersion = json.value(at: "python")?.stringOrEmpty ?? ""
        legacyHash = json.value(at: "legacy_hash")?.stringOrEmpty ?? ""
        hasSideEffects = json.value(at: "has_side_effects") == true
        needsStartEvent = json.value(at: "starts") != false
        readsNeighbors = json.value(at: "reads_neighbors") != false
        setsTimers = json.value(at: "sets_timers") != false
        handlesStopEvent = json.value(at: "stops") == true
        spreadsValues = json.value(at: "spreads") != false
        if case .object(let sources)? = json.value(at: "sources") {
            paths = sources.members.map(\.key)
        }
        settings = (json.value(at: "settings")?.elements ?? []).map { setting in
            let (name, value) = (setting[0].stringOrEmpty, setting[2].stringOrEmpty)
            return switch setting[1].stringOrEmpty {
            case "bool": ProtocolFile.Setting(name, value.lowercased(), .flag)
            case "str": ProtocolFile.Setting(name, value, .text)
            default: ProtocolFile.Setting(name, value, .number)
            }
        }
    }
}

extension JSONValue {
    /// The fields in an array of pairs.
    var fields: [ProtocolField] {
        elements.map { ProtocolField($0[0].stringOrEmpty, .text($0[1].stringOrEmpty)) }
    }

    /// The string; empty for any other value.
    var stringOrEmpty: String { if case .string(let text) = self { text } else { "" } }

    var elements: [JSONValue] { if case .array(let list) = self { list } else { [] } }

    fileprivate subscript(index: Int) -> JSONValue {
        index < elements.count ? elements[index] : .null
    }
}
