import Checkers
import Engine
import Maelstrom

/// Short summaries of messages, without `msg_id` and `in_reply_to`.
extension JSONObject {
    /// The type with the other fields, such as `write "n" 3`.
    var bodySummary: String {
        let type = self["type"]?.string ?? "a message"
        if type == "cas", let key = self["key"], let old = self["from"], let new = self["to"] {
            return "cas \(key) from \(old) to \(new)"
        }
        return ([type] + fields).joined(separator: " ")
    }

    /// The content of a reply, or `ok`.
    var replySummary: String {
        if self["type"] == "error" { return bodySummary }
        return fields.isEmpty ? "ok" : fields.joined(separator: " ")
    }

    private var fields: [String] {
        members.filter { !["type", "msg_id", "in_reply_to"].contains($0.key) }.map {
            let text = Self.text(of: $0.value)
            return text.count > 60 ? text.prefix(60) + "…" : text
        }
    }

    /// Returns a value as text: the steps of a transaction as `r 9 1, w 8 2`, and others as JSON.
    private static func text(of value: JSONValue) -> String {
        let steps = value.arrayOrEmpty
        guard !steps.isEmpty, steps.allSatisfy({ $0.arrayOrEmpty.first?.string != nil }) else {
            return "\(value)"
        }
        return steps.map { $0.arrayOrEmpty.map(\.plainText).joined(separator: " ") }.joined(
            separator: ", ")
    }
}

extension ArraySlice<UInt8> {
    /// Returns the line as text, cut off after `length` bytes.
    func excerpt(length: Int = 200) -> String {
        String(decoding: prefix(length), as: UTF8.self) + (count > length ? " …" : "")
    }
}

extension Instant {
    /// The time since the start as text, such as `1.250 s`.
    var secondsText: String {
        HistoryOperation.Moment(index: 0, nanoseconds: microseconds * 1_000).text
    }
}

extension TimeSpan {
    /// The span in milliseconds, such as `31 ms`.
    var millisecondsText: String { "\(Int(inMilliseconds.rounded())) ms" }
}

extension DropReason {
    /// Returns the reason as a clause about a `message` to the node with this name.
    func clause(about message: String, to destination: String) -> String {
        switch self {
        case .cut: "the link was cut"
        case .lost: "the network lost \(message)"
        case .down: "\(destination) was down"
        }
    }
}
