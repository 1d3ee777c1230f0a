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

    /// The width of lines in Maelstrom's files. Brackets and commas at the end may exceed it.
    private static let lineWidth = 70
    /// The keys whose lists have square brackets.
    private static let vectorKeys: Set = ["range", "acceptable", "failures"]
    /// The keys that hold *answers*: values from nodes, which are written unchanged.
    private static let answerKeys: Set = ["errors", "range", "final-reads"]
    /// The keys of maps whose keys are the JSON text of values, such as the quantile 0.5.
    private static let valueMapKeys: Set = [
        "stable-latencies", "lost-latencies", "duplicated", "results",
    ]

    private let form: Form
    /// The length on a single line, in bytes.
    private let length: Int

    // MARK: Converting

    /// Converts the whole results.
    init(_ results: JSONValue) { self.init(results, under: "", isAnswer: false) }

    /// Converts a value.
    ///
    /// - Parameters:
    ///   - key: The innermost enclosing key, which selects the notation; empty unless it is one of
    ///     the tester's own names, such as `range`.
    ///   - isAnswer: True if the value came from a node, so that keys within it have no meaning.
    private init(_ value: JSONValue, under key: String, isAnswer: Bool) {
        switch value {
        case .array(let values):
            let elements = values.map {
                Element(value: ResultsEDN($0, under: key, isAnswer: isAnswer))
            }
            if Self.vectorKeys.contains(key) {
                self.init(elements, open: "[", separator: " ", close: "]")
            } else {
                self.init(elements, open: "(", separator: " ", close: ")")
            }
        case .object(let object):
            let elements = Self.elements(of: object, under: key, isAnswer: isAnswer)
            self.init(elements, open: "{", separator: ", ", close: "}")
        case .null, .bool, .number, .string:
            // The only verdict that is an EDN keyword.
            let isUnknownVerdict = key == "valid?" && value == "unknown"
            self.init(scalar: isUnknownVerdict ? ":unknown" : value.scalarEDN)
        }
    }

    private init(scalar text: String) {
        form = .scalar(text)
        length = text.utf8.count
    }

    /// Creates a collection. On a single line, `separator` stands between its elements.
    private init(_ elements: [Element], open: String, separator: String, close: String) {
        var length = open.utf8.count + close.utf8.count
        length += max(0, elements.count - 1) * separator.utf8.count
        for element in elements { length += element.length }

        form = .collection(open: open, close: close, elements)
        self.length = length
    }

    /// Converts the members of an object. Only the tester's own keys affect the values below them.
    private static func elements(
        of object: JSONObject, under key: String, isAnswer: Bool
    ) -> [Element] {
        // The keys are values: `"duplicated":{"7":2}` becomes `:duplicated {7 2}`.
        if !isAnswer && valueMapKeys.contains(key) {
            return object.distinctMembers.map { member in
                let value = ResultsEDN(member.value, under: "", isAnswer: false)
                return Element(prefix: text(ofValueKey: member.key) + " ", value: value)
            }
        }

        // The keys are names: `{"ok-count":2}` becomes `{:ok-count 2}`.
        return object.distinctMembers.map { member in
            let ownKey = isAnswer ? "" : member.key
            let holdsAnswer = isAnswer || answerKeys.contains(member.key)
            let value = ResultsEDN(member.value, under: ownKey, isAnswer: holdsAnswer)
            return Element(
                prefix: JSONValue.ednKeywordOrString(for: member.key) + " ", value: value)
        }
    }

    /// Converts a key that is the JSON text of a value: `["n0",1]` becomes `["n0" 1]`.
    private static func text(ofValueKey key: String) -> String {
        guard let value = try? JSONValue(parsing: ArraySlice(key.utf8)) else {
            return JSONValue.ednKeywordOrString(for: key)
        }

        // Under any of the `vectorKeys`, a list gets square brackets.
        let anyVectorKey = "range"
        var text = ""
        ResultsEDN(value, under: anyVectorKey, isAnswer: true).write(at: nil, into: &text)
        return text
    }

    // MARK: Writing

    /// Returns the text. A collection that is too long for a line has one element per line.
    func text() -> String {
        var text = ""
        write(at: 0, into: &text)
        return text
    }

    /// Appends the text, which begins in `column`; nil for a single line.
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
