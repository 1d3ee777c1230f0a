package import JSON

/// Assigns consecutive numbers to values, in order of first appearance.
///
/// Interning `"a"`, `7` and `"a"` returns 0, 1 and 0. Checkers use the numbers as array indices,
/// and compare them in place of the values.
package struct Interner: Sendable {
    private var numbersOfIntegers: [Int: Int32] = [:]
    private var numbersOfOthers: [JSONValue: Int32] = [:]
    /// The values by their numbers.
    package private(set) var values: [JSONValue] = []

    package init() {}

    /// Returns the number of `value`, assigning the next number if the value is new.
    package mutating func intern(of value: JSONValue) -> Int32 {
        let next = Int32(values.count)

        // A JSON number is stored as text. Most values are integers, which are faster to look up as
        // an `Int`. Either table returns `next` for a new value.
        let number: Int32
        if case .number(let text) = value, let integer = text.integer {
            number = numbersOfIntegers[integer, default: next]
            if number == next { numbersOfIntegers[integer] = next }
        } else {
            number = numbersOfOthers[value, default: next]
            if number == next { numbersOfOthers[value] = next }
        }

        if number == next { values.append(value) }
        return number
    }

    /// Returns the number of the first value whose text is `text`; nil if there is none. The text
    /// `7` finds the number 7 as well as the string "7".
    func number(ofText text: String) -> Int32? {
        values.firstIndex { $0.plainText == text }.map(Int32.init)
    }
}
