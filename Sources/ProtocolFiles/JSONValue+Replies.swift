import Engine
import JSON

/// The replies of a Python process that are JSON.
extension ProtocolFailure {
    /// Creates the failure that a reply reports; nil for any other reply.
    init?(_ json: JSONValue, in path: String) {
        guard case .object(let object) = json, let problem = object["failure"] else { return nil }
        let file = object["file"]?.text ?? ""
        self.init(problem.text, in: file.isEmpty ? path : file)
        line = object["line"]?.integer ?? 0
        code = object["source"]?.text ?? ""
        fields = object["fields"]?.fields ?? []
        printed = object["printed"]?.elements.map(\.text) ?? []
    }
}

extension ProtocolFile.Declarations {
    init(_ json: JSONValue) {
        self.init()
        summary = json.value(at: "summary")?.text ?? ""
        handlers = json.value(at: "handlers")?.elements.map(\.text) ?? []
        reliableVerbs = json.value(at: "reliable_verbs")?.elements.map(\.text) ?? []
        repairVerbs = json.value(at: "repair_verbs")?.elements.map(\.text) ?? []
        recordNames = json.value(at: "records")?.elements.map(\.text) ?? []
        className = json.value(at: "class")?.text ?? ""
        pythonVersion = json.value(at: "python")?.text ?? ""
        legacyHash = json.value(at: "legacy_hash")?.text ?? ""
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
            let (name, value) = (setting[0].text, setting[2].text)
            return switch setting[1].text {
            case "bool": ProtocolFile.Setting(name, value.lowercased(), .flag)
            case "str": ProtocolFile.Setting(name, value, .text)
            default: ProtocolFile.Setting(name, value, .number)
            }
        }
    }
}

extension JSONValue {
    /// The fields in an array of pairs.
    var fields: [ProtocolField] { elements.map { ProtocolField($0[0].text, .text($0[1].text)) } }

    /// The string; empty for any other value.
    var text: String { if case .string(let text) = self { text } else { "" } }

    var elements: [JSONValue] { if case .array(let list) = self { list } else { [] } }

    fileprivate subscript(index: Int) -> JSONValue {
        index < elements.count ? elements[index] : .null
    }
}
