import Checkers
import Maelstrom

/// A run's results, or a part of them, in EDN: Clojure's data notation, which Maelstrom uses for
/// `results.edn`.
///
/// The JSON `{"valid?":"unknown","duplicated":{"7":2}}` becomes
/// `{:valid? :unknown, :duplicated {7 2}}`. EDN has more types than JSON, so the key above a value
/// decides how the value is written.
struct ResultsEDN {
    private enum Form {
        /// A number, string, keyword, Boolean or `nil`.
        case scalar(String)
        case collection(open: String, close: String, [Element])
    }

    private struct Element {
        /// In a map, the key and the space after it; otherwise empty.
        var prefix = ""
        let value: ResultsEDN

        var length: Int { prefix.utf8.count + value.length }
    }

    /// The way to write a value, which the key above it selects. The elements of a list have the
    /// notation of the list.
    private struct Notation {
        /// True for `[1 2]` in place of `(1 2)`.
        var hasSquareBrackets = false
        /// True if the keys of a map stand for values, not names: `{"0.5":80}` becomes `{0.5 80}`.
        var hasValuesAsKeys = false
        /// True if `"unknown"` becomes `:unknown`, the only verdict that is an EDN keyword.
        var isVerdict = false
        /// True if the value contains data from a node, such as a reply. A node may use any key, so
        /// the keys within the value select no notation.
        var isFromNode = false

        /// Returns the notation of the member `key` of a map that has this notation. The keys are
        /// those of Maelstrom's results.
        func below(_ key: String) -> Notation {
            if isFromNode { return Notation(isFromNode: true) }

            return switch key {
            // The ranges in which a counter may end, and the keys whose registers have failed.
            case "acceptable", "failures": Notation(hasSquareBrackets: true)
            // The lowest and the highest ID that the nodes have generated.
            case "range": Notation(hasSquareBrackets: true, isFromNode: true)
            // Wrong replies, and the last reads of a counter.
            case "errors", "final-reads": Notation(isFromNode: true)
            // Maps by quantile, by duplicated value, and (`results`) by a register's key.
            case "stable-latencies", "lost-latencies", "duplicated", "results":
                Notation(hasValuesAsKeys: true)
            case "valid?": Notation(isVerdict: true)
            default: Notation()
            }
        }
    }

    /// The width of lines in Maelstrom's files. Brackets and commas at the end may exceed it.
    private static let lineWidth = 70

    private let form: Form
    /// The length on a single line, in bytes.
    private let length: Int

    // MARK: Converting

    init(_ results: JSONValue) { self.init(results, in: Notation()) }

    private init(_ value: JSONValue, in notation: Notation) {
        switch value {
        case .array(let values):
            let elements = values.map { Element(value: ResultsEDN($0, in: notation)) }
            if notation.hasSquareBrackets {
                self.init(elements, open: "[", separator: " ", close: "]")
            } else {
                self.init(elements, open: "(", separator: " ", close: ")")
            }
        case .object(let object):
            let elements = Self.elements(of: object, in: notation)
            self.init(elements, open: "{", separator: ", ", close: "}")
        case .null, .bool, .number, .string:
            let isUnknownVerdict = notation.isVerdict && value == "unknown"
            self.init(scalar: isUnknownVerdict ? ":unknown" : value.scalarEDN)
        }
    }

    private init(scalar text: String) {
        form = .scalar(text)
        length = text.utf8.count
    }

    /// On a single line, `separator` stands between the elements.
    private init(_ elements: [Element], open: String, separator: String, close: String) {
        var length = open.utf8.count + close.utf8.count
        length += max(0, elements.count - 1) * separator.utf8.count
        for element in elements { length += element.length }

        form = .collection(open: open, close: close, elements)
        self.length = length
    }

    private static func elements(of object: JSONObject, in notation: Notation) -> [Element] {
        // The keys are values: `"duplicated":{"7":2}` becomes `:duplicated {7 2}`.
        if notation.hasValuesAsKeys {
            return object.distinctMembers.map { member in
                let value = ResultsEDN(member.value, in: Notation())
                return Element(prefix: text(ofValueKey: member.key) + " ", value: value)
            }
        }

        // The keys are names: `{"ok-count":2}` becomes `{:ok-count 2}`.
        return object.distinctMembers.map { member in
            let value = ResultsEDN(member.value, in: notation.below(member.key))
            return Element(
                prefix: JSONValue.ednKeywordOrString(for: member.key) + " ", value: value)
        }
    }

    /// Converts a key that is the JSON text of a value: `["n0",1]` becomes `["n0" 1]`.
    private static func text(ofValueKey key: String) -> String {
        guard let value = try? JSONValue(parsing: ArraySlice(key.utf8)) else {
            return JSONValue.ednKeywordOrString(for: key)
        }

        let notation = Notation(hasSquareBrackets: true, isFromNode: true)
        var text = ""
        ResultsEDN(value, in: notation).write(at: nil, into: &text)
        return text
    }

    // MARK: Writing

    /// A collection that is too long for a line has one element per line.
    func text() -> String {
        var text = ""
        write(at: 0, into: &text)
        return text
    }

    /// Appends the text, which begins in `column`. If `column` is nil, the text stays on one line.
    private func write(at column: Int?, into text: inout String) {
        switch form {
        case .scalar(let scalar):
            text += scalar
        case .collection(let open, let close, let elements):
            let indent = indentOfElements(whenAt: column)
            let space = indent.map { "\n" + String(repeating: " ", count: $0) } ?? " "
            let isMap = open == "{"
            let separator = isMap ? "," + space : space

            text += open
            for (index, element) in elements.enumerated() {
                if index > 0 { text += separator }
                text += element.prefix
                let valueColumn = indent.map { $0 + element.prefix.utf8.count }
                element.value.write(at: valueColumn, into: &text)
            }
            text += close
        }
    }

    /// Returns the column of the elements if the collection begins in `column`; nil if they stay on
    /// one line.
    private func indentOfElements(whenAt column: Int?) -> Int? {
        // Stop indenting beyond the line width, or deep nesting would produce mostly spaces.
        guard let column, column < Self.lineWidth else { return nil }

        let fitsOnLine = column + length <= Self.lineWidth
        return fitsOnLine ? nil : column + 1
    }
}
