import Checkers
import Maelstrom

/// Finds the numbers in the body of a message that might be values: plain numbers, digits in
/// strings, and the keys of objects.
struct NumberFinder: Sendable {
    /// The numbers at one place in a body.
    struct Place {
        /// The type of the message, and the keys that lead to the numbers. `[]` stands for a list,
        /// and `*` for a key that varies.
        let path: [String]
        /// An element is nil if the number is not whole.
        let numbers: [Int?]

        /// The path as logs store it, such as `gossip.items.[]`.
        var field: String { path.joined(separator: ".") }
    }

    /// The names of the nodes.
    let nodeNames: Set<String>

    func places(in body: JSONObject) -> [Place] {
        var places: [Place] = []
        for member in body.members where !["type", "msg_id", "in_reply_to"].contains(member.key) {
            collect(member.value, at: [body.type, member.key], into: &places)
        }
        return places.filter { !$0.numbers.isEmpty }
    }

    private func collect(_ value: JSONValue, at path: [String], into places: inout [Place]) {
        switch value {
        case .number(let number): places.append(Place(path: path, numbers: [number.integer]))

        case .string(let text):
            let parts = text.utf8.split { "[], ".utf8.contains($0) }
            let numbers = parts.map { Int(String(decoding: $0, as: UTF8.self)) }
            if !numbers.contains(nil) {
                places.append(Place(path: path + ["[]"], numbers: numbers))
            }

        case .array(let elements):
            let path = path + ["[]"]
            let numbers: [Int] = elements.compactMap(\.integer)
            places.append(Place(path: path, numbers: numbers))
            for element in elements where element.integer == nil {
                collect(element, at: path, into: &places)
            }

        case .object(let object):
            // A set is often a map whose keys are the values.
            let keys: [Int] = object.members.compactMap { Int($0.key) }
            places.append(Place(path: path + ["{}", "[]"], numbers: keys))
            for member in object.members {
                let isVariable =
                    nodeNames.contains(member.key) || member.key.contains(where: \.isNumber)
                collect(member.value, at: path + [isVariable ? "*" : member.key], into: &places)
            }

        case .null, .bool: break
        }
    }
}
