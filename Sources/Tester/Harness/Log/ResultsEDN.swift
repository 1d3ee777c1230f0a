import Checkers
import Maelstrom

/// A part of the results in EDN, laid out as in Maelstrom's `results.edn`.
struct ResultsEDN {
    private enum Form {
        case word(String)
        /// Elements between brackets. The keys are empty unless the collection is a map.
        case collection(open: String, close: String, [(key: String, value: ResultsEDN)])
    }

    /// The width of lines in Maelstrom's files. Brackets and commas at the end may exceed it.
    private static let lineWidth = 70
    /// The keys whose lists have square brackets.
    private static let vectors: Set = ["range", "acceptable", "failures"]
    /// The keys that hold values from nodes, which are written unchanged.
    private static let answers: Set = ["errors", "range", "final-reads"]
    /// The keys of maps whose keys are the JSON text of values, such as the quantile 0.5.
    private static let mapsOfValues: Set = [
        "stable-latencies", "lost-latencies", "duplicated", "results",
    ]

    private let form: Form
    /// The length on a single line, in bytes.
    private let length: Int

    /// Converts the whole results.
    init(_ results: JSONValue) { self.init(results, under: "", isAnswer: false) }

    /// Converts a value. `key` is the innermost enclosing key that did not come from a node.
    private init(_ value: JSONValue, under key: String, isAnswer: Bool) {
        switch value {
        case .array(let elements):
            let (open, close) = Self.vectors.contains(key) ? ("[", "]") : ("(", ")")
            let parts = elements.map { ("", ResultsEDN($0, under: key, isAnswer: isAnswer)) }
            form = .collection(open: open, close: close, parts)
            length = parts.reduce(max(2, parts.count + 1)) { $0 + $1.1.length }
        case .object(let object):
            let parts = object.distinctMembers.map { member in
                let isOurs = !isAnswer && !Self.mapsOfValues.contains(key)
                let value = ResultsEDN(
                    member.value, under: isOurs ? member.key : "",
                    isAnswer: isAnswer || isOurs && Self.answers.contains(member.key))
                return (Self.text(ofKey: member.key, isValue: !isAnswer && !isOurs) + " ", value)
            }
            form = .collection(open: "{", close: "}", parts)
            length = parts.reduce(max(2, 2 * parts.count)) { $0 + $1.0.utf8.count + $1.1.length }
        case .null, .bool, .number, .string:
            // The only verdict that is an EDN keyword.
            let word = key == "valid?" && value == "unknown" ? ":unknown" : value.scalarEDN
            (form, length) = (.word(word), word.utf8.count)
        }
    }

    private static func text(ofKey key: String, isValue: Bool) -> String {
        guard isValue, let value = try? JSONValue(parsing: Array(key.utf8)[...]) else {
            return JSONValue.ednKeywordOrString(for: key)
        }
        var text = ""
        ResultsEDN(value, under: "range", isAnswer: true).write(at: nil, into: &text)
        return text
    }

    /// Returns the text. A collection that is too long for a line has one element per line.
    func text() -> String {
        var text = ""
        write(at: 0, into: &text)
        return text
    }

    /// Appends the text, which begins in `column`; nil for a single line.
    private func write(at column: Int?, into text: inout String) {
        switch form {
        case .word(let word): text += word
        case .collection(let open, let close, let elements):
            // Stop indenting beyond the line width, or deep nesting would produce mostly spaces.
            let inner = column.flatMap {
                $0 < Self.lineWidth && $0 + length > Self.lineWidth ? $0 + 1 : nil
            }
            let gap = inner.map { "\n" + String(repeating: " ", count: $0) } ?? " "
            text += open
            for (index, (key, value)) in elements.enumerated() {
                if index > 0 { text += open == "{" ? "," + gap : gap }
                text += key
                value.write(at: inner.map { $0 + key.utf8.count }, into: &text)
            }
            text += close
        }
    }
}
