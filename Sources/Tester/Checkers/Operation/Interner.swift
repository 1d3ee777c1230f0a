package import JSON

/// Assigns consecutive numbers to values, in order of first appearance.
package struct Interner: Sendable {
    private var integers: [Int: Int32] = [:]
    private var others: [JSONValue: Int32] = [:]
    /// The values by their numbers.
    package private(set) var values: [JSONValue] = []

    package init() {}

    /// Returns the number of `value`, assigning the next number if the value is new.
    package mutating func intern(of value: JSONValue) -> Int32 {
        let next = Int32(values.count)
        // Most values are integers, which compare faster than strings.
        let number: Int32
        if case .number(let text) = value, let integer = text.integer {
            number = integers[integer, default: next]
            if number == next { integers[integer] = next }
        } else {
            number = others[value, default: next]
            if number == next { others[value] = next }
        }
        if number == next { values.append(value) }
        return number
    }

    /// Returns the number of the first value whose text is `text`; nil if there is none.
    func number(ofText text: String) -> Int32? {
        values.firstIndex { $0.plainText == text }.map(Int32.init)
    }
}
