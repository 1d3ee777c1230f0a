import Checkers
import Maelstrom

/// Finds the numbers in the body of a message that might be values: plain numbers, digits in
/// strings, and the keys of objects.
///
/// It groups the numbers by their *place* in the body. A message of the type `gossip` may have:
///
/// ```
/// member                   place                numbers
/// "seen": 3                gossip.seen          3
/// "items": [3, 4]          gossip.items.[]      3, 4
/// "items": "3, 4"          gossip.items.[]      3, 4
/// "items": {"3": true}     gossip.items.{}.[]   3
/// "items": {"n1": [3, 4]}  gossip.items.*.[]    3, 4
/// ```
struct NumberFinder: Sendable {
    /// The numbers at one place in a body.
    struct Place {
        /// The type of the message, and the keys that lead to the numbers. `[]` stands for a list,
        /// `{}` for the keys of an object, and `*` for a key that varies.
        let path: [String]
        /// An element is nil if the number is not whole.
        let numbers: [Int?]

        /// The path as logs store it, such as `gossip.items.[]`.
        var field: String { path.joined(separator: ".") }
    }

    let nodeNames: Set<String>

    /// Returns the places that contain numbers. A path repeats if, for example, several objects in
    /// a list have the same key. The reserved members `type`, `msg_id` and `in_reply_to` are
    /// skipped.
    func places(in body: JSONObject) -> [Place] {
        var places: [Place] = []
        for member in body.members where !JSONObject.isReserved(member.key) {
            collect(member.value, at: [body.type, member.key], into: &places)
        }
        return places.filter { !$0.numbers.isEmpty }
    }

    private func collect(_ value: JSONValue, at path: [String], into places: inout [Place]) {
        switch value {
        case .number(let number):
            places.append(Place(path: path, numbers: [number.integer]))

        case .string(let text):
            // A string counts as a list if it contains only whole numbers: "3", "3 4" or "[3, 4]".
            let words = text.utf8.split(whereSeparator: Self.isListPunctuation)
            let numbers = words.map { Int(String(decoding: $0, as: UTF8.self)) }
            if !numbers.contains(nil) {
                places.append(Place(path: path + ["[]"], numbers: numbers))
            }

        case .array(let elements):
            // The whole numbers share one place. Every other element is searched by itself.
            let elementPath = path + ["[]"]
            let numbers: [Int] = elements.compactMap(\.integer)
            places.append(Place(path: elementPath, numbers: numbers))
            for element in elements where element.integer == nil {
                collect(element, at: elementPath, into: &places)
            }

        case .object(let object):
            // A set is often a map whose keys are the values.
            let numericKeys: [Int] = object.members.compactMap { Int($0.key) }
            places.append(Place(path: path + ["{}", "[]"], numbers: numericKeys))
            for member in object.members {
                let component = isVariable(member.key) ? "*" : member.key
                collect(member.value, at: path + [component], into: &places)
            }

        case .null, .bool: break
        }
    }

    /// Returns true for a key that looks like data rather than a field's name: `n1` or `batch-7`.
    private func isVariable(_ key: String) -> Bool {
        nodeNames.contains(key) || key.contains(where: \.isNumber)
    }

    private static func isListPunctuation(_ byte: UInt8) -> Bool { "[], ".utf8.contains(byte) }
}
