import Engine
import JSON

/// The reading of the JSON in which a Python process describes a protocol file, the fields of a
/// node, or a failure. A part that is missing or has another type reads as a default value.
extension JSONValue {
    /// The fields (Python attributes) of a node, from pairs of texts: `[["round", "3"]]`.
    var fields: [ProtocolField] {
        elements.map { pair in ProtocolField(pair.text(at: 0), .text(pair.text(at: 1))) }
    }

    /// Returns the string under `key`: `{"python": "3.11"}`.
    func text(at key: String) -> String { value(at: key)?.stringOrEmpty ?? "" }

    /// Returns the Boolean under `key`, or else `defaultValue`: `{"starts": false}`.
    func flag(at key: String, default defaultValue: Bool) -> Bool {
        guard case .bool(let flag)? = value(at: key) else { return defaultValue }
        return flag
    }

    /// Returns the strings under `key`: `{"handlers": ["pull", "reply"]}`.
    fileprivate func texts(at key: String) -> [String] {
        value(at: key)?.elements.map(\.stringOrEmpty) ?? []
    }

    fileprivate func text(at index: Int) -> String {
        index < elements.count ? elements[index].stringOrEmpty : ""
    }

    fileprivate var stringOrEmpty: String { if case .string(let text) = self { text } else { "" } }

    fileprivate var elements: [JSONValue] { if case .array(let list) = self { list } else { [] } }
}

extension ProtocolFailure {
    /// Creates the failure that a reply reports; nil for any other reply. It is in the file at
    /// `path` unless the reply names a file.
    ///
    ///     {"failure": "KeyError: 4", "file": "pull.py", "line": 7, "source": "del self.seen[4]"}
    init?(_ json: JSONValue, in path: String) {
        guard let problem = json.value(at: "failure") else { return nil }
        let file = json.text(at: "file")

        self.init(problem.stringOrEmpty, in: file.isEmpty ? path : file)
        line = json.value(at: "line")?.integer ?? 0
        code = json.text(at: "source")
        fields = json.value(at: "fields")?.fields ?? []
        printed = json.texts(at: "printed")
    }
}

extension ProtocolFile.Declarations {
    /// Reads what a protocol file declares, from the reply to loading it. `Program.description` in
    /// `_program.py` writes that reply.
    ///
    ///     {"handlers": ["pull"], "settings": [["fanout", "int", "3"]], "starts": true}
    init(_ json: JSONValue) {
        self.init()
        summary = json.text(at: "summary")
        className = json.text(at: "class")
        pythonVersion = json.text(at: "python")

        handlers = json.texts(at: "handlers")
        reliableVerbs = json.texts(at: "reliable_verbs")
        repairVerbs = json.texts(at: "repair_verbs")
        recordNames = json.texts(at: "records")

        hasSideEffects = json.flag(at: "has_side_effects", default: false)
        needsStartEvent = json.flag(at: "starts", default: true)
        readsNeighbors = json.flag(at: "reads_neighbors", default: true)
        setsTimers = json.flag(at: "sets_timers", default: true)
        handlesStopEvent = json.flag(at: "stops", default: false)
        spreadsValues = json.flag(at: "spreads", default: true)

        if case .object(let textsByPath)? = json.value(at: "sources") {
            paths = textsByPath.members.map(\.key)
        }
        settings = json.value(at: "settings")?.elements.map(Self.setting) ?? []
    }

    /// Reads the name, the Python type and the default value of a setting:
    /// `["eager", "bool", "True"]`.
    private static func setting(from triple: JSONValue) -> ProtocolFile.Setting {
        let name = triple.text(at: 0)
        let pythonType = triple.text(at: 1)
        let value = triple.text(at: 2)

        switch pythonType {
        case "bool": return ProtocolFile.Setting(name, value.lowercased(), .flag)
        case "str": return ProtocolFile.Setting(name, value, .text)
        default: return ProtocolFile.Setting(name, value, .number)
        }
    }
}
