import Engine
import JSON

/// The replies of a Python process, which has checked the nodes and values in them.
extension NodeEffects {
    init(_ json: JSONValue, state: [UInt8]) {
        self.init(state: state)
        sends = json[0].elements.map { send in
            let control = ControlMessage(
                send[1].text, naming: send[3].integers.map(ValueID.init), numbers: send[4].integers)
            return Send(
                control, carrying: send[2].integers.map(ValueID.init),
                to: NodeID(send[0].integer ?? 0))
        }
        timers = json[1].elements.map { timer in
            let delay = TimeSpan.microseconds(Int64(timer[0].integer ?? 0))
            return Timer(timer[1].text, after: delay, arguments: timer[2].text)
        }
        mark = json[2].text.unicodeScalars.first
        if case .array = json[3] { links = json[3].integers.map { NodeID($0) } }
        printed = json[4].elements.map(\.text)
    }
}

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
        starts = json.value(at: "starts") != false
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

    fileprivate var elements: [JSONValue] { if case .array(let list) = self { list } else { [] } }

    fileprivate var integers: [Int] { elements.compactMap(\.integer) }

    fileprivate subscript(index: Int) -> JSONValue {
        index < elements.count ? elements[index] : .null
    }
}
