import Engine
import Maelstrom

/// Parses the long lists in replies to set reads, without creating a `JSONValue` per element.
///
/// Each list has all values so far. Most nodes keep their order, so a list is parsed only from its
/// first difference to the node's previous list.
struct ReadListParser {
    /// A line that is split into a list and the rest.
    struct Parts {
        /// The line with its only list emptied.
        let rest: [UInt8]
        /// The text between the brackets.
        let list: [UInt8]

        /// The minimum length of a line to split, and the maximum length on each side of its list,
        /// in bytes.
        private static let (shortest, margin) = (512, 200)

        /// Splits a line; nil if it is short, or does not consist mostly of a single list.
        init?(_ line: ArraySlice<UInt8>) {
            guard line.count >= Self.shortest,
                let open = line.prefix(Self.margin).firstIndex(of: UInt8(ascii: "[")),
                let close = line.suffix(Self.margin).lastIndex(of: UInt8(ascii: "]")),
                !line[close...].contains(UInt8(ascii: "["))
            else { return nil }
            rest = Array(line[...open]) + line[close...]
            list = Array(line[(open + 1)..<close])
        }

        /// Returns the text of `body`, which was parsed from `rest`, with enough of the list's
        /// first elements to serve as evidence.
        func shortText(of body: JSONObject) -> [UInt8] {
            var text = body.bytes
            let open = text.firstIndex(of: UInt8(ascii: "[")) ?? 0
            let end = list.dropFirst(Self.margin).firstIndex(of: UInt8(ascii: ",")) ?? list.count
            text.insert(contentsOf: list[..<end], at: open + 1)
            return text
        }
    }

    /// The latest list of each node.
    private var latest: [Int: (text: [UInt8], values: ValueSet)] = [:]
    /// The values that the reads of each node have shown since it started.
    private var shown: [Int: ValueSet] = [:]

    /// Returns the values in a node's list; nil unless they are distinct integers in `0..<limit`.
    /// `limit` must never decrease between calls.
    mutating func values(in text: [UInt8], of nodeIndex: Int, below limit: Int) -> ValueSet? {
        var (values, start) = (ValueSet(), 0)
        if let previous = latest[nodeIndex] {
            let common = text[..<text.commonPrefixLength(with: previous.text)]
            var dropped = ValueSet()
            if common.count > previous.text.count / 2,
                let comma = common.lastIndex(of: UInt8(ascii: ",")),
                Self.insert(previous.text, from: comma + 1, below: limit, into: &dropped)
            {
                (values, start) = (previous.values.subtracting(dropped), comma + 1)
            }
        }
        guard Self.insert(text, from: start, below: limit, into: &values) else { return nil }
        latest[nodeIndex] = (text, values)
        return values
    }

    /// Returns the values that the node's previous read did not show.
    mutating func takeNewValues(in values: ValueSet, of nodeIndex: Int) -> [ValueID] {
        Array(values.subtracting(shown.updateValue(values, forKey: nodeIndex) ?? ValueSet()))
    }

    /// Forgets what a node has shown, because it has lost its values.
    mutating func forget(_ nodeIndex: Int) { shown[nodeIndex] = nil }

    /// Inserts the numbers from `start` onwards. Returns false unless the text consists of new
    /// values below `limit`, separated by a comma and at most one space.
    private static func insert(
        _ text: [UInt8], from start: Int, below limit: Int, into values: inout ValueSet
    ) -> Bool {
        var position = start
        while true {
            if position < text.count, text[position] == UInt8(ascii: " ") { position += 1 }
            let first = position
            var number = 0
            while position < text.count, number < limit {
                let digit = text[position] &- UInt8(ascii: "0")
                guard digit < 10 else { break }
                number = number * 10 + Int(digit)
                position += 1
            }
            guard position > first, number < limit,
                position == first + 1 || text[first] != UInt8(ascii: "0"),
                values.insert(ValueID(number))
            else { return false }
            if position == text.count { return true }
            guard text[position] == UInt8(ascii: ",") else { return false }
            position += 1
        }
    }
}
