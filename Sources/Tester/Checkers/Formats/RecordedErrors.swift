import JSON

/// A tally of the errors that clients received in a history.
///
/// Errors of the same function, such as `read`, are counted together if their texts differ only in
/// numbers, like `node 3 is gone` and `node 12 is gone`.
package struct RecordedErrors: Sendable {
    /// The errors, in the order of their first occurrence.
    private var errors: [RecordedError] = []
    /// The index in `errors` for each result of `groupingKey`.
    private var indices: [String: Int] = [:]

    package init() {}

    /// The errors, the most frequent first. Of equally frequent errors, the earlier comes first.
    package var ranked: [RecordedError] {
        let ranking = errors.indices.sorted { left, right in
            if errors[left].count == errors[right].count { return left < right }
            return errors[left].count > errors[right].count
        }
        return ranking.map { errors[$0] }
    }

    package mutating func add(_ operation: HistoryOperation) {
        guard let text = Self.text(of: operation.error) else { return }

        let key = Self.groupingKey(function: operation.function, text: text)
        if let index = indices[key] {
            errors[index].count += 1
        } else {
            indices[key] = errors.count
            errors.append(RecordedError(function: operation.function, text: text))
        }
    }

    /// Returns a recorded error as text; nil for null, which means that there was no error.
    private static func text(of error: JSONValue) -> String? {
        switch error {
        case .null:
            return nil
        case .array(let parts):
            // Some errors are a name with its explanation: `[:abort "later"]` gives `abort: later`.
            return parts.map(\.plainText).joined(separator: ": ")
        default:
            return error.plainText
        }
    }

    /// Returns the function and the text without its digits. Of Maelstrom's long complaint about a
    /// malformed reply, only the part that names the mistake counts (`essentialPart`).
    private static func groupingKey(function: String, text: String) -> String {
        let digits = UInt8(ascii: "0")...UInt8(ascii: "9")
        let withoutDigits = RecordedError.essentialPart(of: text).utf8.lazy
            .filter { !digits.contains($0) }
        return "\(function) \(String(decoding: Array(withoutDigits), as: UTF8.self))"
    }
}
