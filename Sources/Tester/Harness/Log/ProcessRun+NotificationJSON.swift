import Checkers
import Engine
import Maelstrom

/// The lines `mistake`, `withdrawn` and `forwarded` in the log of a run (see
/// `docs/reference/traces.md`).
extension ProcessRun.Notification {
    /// The log line for a mistake, a withdrawal or a forwarded message; nil for other
    /// notifications.
    var json: JSONValue? {
        switch self {
        case .mistake(let mistake): return mistake.json()
        case .withdrawn(let mistake): return mistake.json(as: "withdrawn")
        case .forwarded(let message): return message.logLine
        // A plain `nil` could also mean JSON's null.
        case .event, .counterexample, .clientMessage: return Optional.none
        }
    }

    /// Parses a log line; nil if a field is missing, or the kind of mistake is unknown.
    init?(_ line: JSONValue) {
        guard let node = line.value(at: "node")?.string,
            let microseconds = line.value(at: "at-us")?.integer
        else { return nil }
        let time = Instant(microseconds: Int64(microseconds))
        let event = line.value(at: "event")?.string

        if event == "forwarded" {
            guard let message = Self.readForwardedMessage(in: line, of: node, at: time) else {
                return nil
            }
            self = .forwarded(message)
        } else {
            guard let mistake = Self.readMistake(in: line, of: node, at: time) else { return nil }
            self = event == "withdrawn" ? .withdrawn(mistake) : .mistake(mistake)
        }
    }

    /// Reads `{…,"event":"forwarded","node":"n1","from":"c3","to":"n0","body":{…}}`.
    private static func readForwardedMessage(
        in line: JSONValue, of node: String, at time: Instant
    ) -> ForwardedMessage? {
        guard let client = line.value(at: "from")?.string,
            let receiver = line.value(at: "to")?.string,
            let body = line.value(at: "body")?.object
        else { return nil }
        return ForwardedMessage(
            node: node, client: client, receiver: receiver, body: body, at: time)
    }

    /// Reads `{…,"kind":"no-retry","node":"n0","finding":"sent 3 …","evidence":null,"advice":"…"}`.
    private static func readMistake(in line: JSONValue, of node: String, at time: Instant)
        -> Mistake?
    {
        guard let kind = line.value(at: "kind")?.string.flatMap(Mistake.Kind.init),
            let finding = line.value(at: "finding")?.string,
            let advice = line.value(at: "advice")?.string
        else { return nil }

        // The log joins the lines of evidence into one string, which is not split again.
        let evidence = line.value(at: "evidence")?.string.map { [$0] } ?? []
        return Mistake(kind, of: node, at: time, finding, evidence: evidence, advice: advice)
    }
}

extension Mistake {
    /// `event` is `"mistake"` or `"withdrawn"`.
    func json(as event: String = "mistake") -> JSONValue {
        [
            "at-us": JSONValue(at.microseconds),
            "event": .string(event),
            "kind": .string(kind.rawValue),
            "node": .string(node),
            "finding": .string(finding),
            "evidence": evidence.isEmpty ? .null : .string(evidence.joined(separator: "\n")),
            "advice": .string(advice),
        ]
    }
}

extension ForwardedMessage {
    fileprivate var logLine: JSONValue {
        [
            "at-us": JSONValue(at.microseconds),
            "event": "forwarded",
            "node": .string(node),
            "from": .string(client),
            "to": .string(receiver),
            "body": .object(body),
        ]
    }
}
