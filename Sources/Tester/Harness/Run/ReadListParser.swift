import Engine
import Maelstrom

/// Parses the long lists in nodes' replies to reads, without creating a `JSONValue` per element.
///
/// In a test such as `broadcast`, a node answers a read with a list of all values that it has. Most
/// nodes keep their order, so a list is parsed only from its first difference to the node's
/// previous list:
///
///     previous: 0,1,2,3,4,7
///     new:      0,1,2,3,4,5,6,7
///                         ^ from here, remove the previous values and add the new values
///
/// This is only a fast path. Whatever it declines is left to the general JSON parser.
///
/// The parser also remembers what each node's latest read has shown, to tell which values are new.
struct ReadListParser {
    struct Parts {
        /// The line with its only list emptied: `{…,"messages":[]}}`.
        let rest: [UInt8]
        /// The text between the brackets: `0,1,…,199`.
        let list: [UInt8]

        /// The minimum length of a line to split, in bytes.
        private static var minLineLength: Int { 512 }
        /// The maximum length of the text before the list, and of the text after it, in bytes.
        private static var maxMarginLength: Int { 200 }
        /// The length after which `shortText` cuts the list at the next comma, in bytes.
        private static var evidenceLength: Int { 200 }

        /// Splits a line; nil if it is short, or does not consist mostly of a single list.
        ///
        ///     {"src":"n0","dest":"c3","body":{"type":"read_ok","messages":[0,1,…,199]}}
        init?(_ line: ArraySlice<UInt8>) {
            guard line.count >= Self.minLineLength,
                let open = line.prefix(Self.maxMarginLength).firstIndex(of: UInt8(ascii: "[")),
                let close = line.suffix(Self.maxMarginLength).lastIndex(of: UInt8(ascii: "]")),
                !line[close...].contains(UInt8(ascii: "["))
            else { return nil }

            rest = Array(line[...open]) + line[close...]
            list = Array(line[(open + 1)..<close])
        }

        /// Returns the text of `body`, which was parsed from `rest`, with the list's first
        /// elements put back, so that a report can quote the reply.
        func shortText(of body: JSONObject) -> [UInt8] {
            let comma = list.dropFirst(Self.evidenceLength).firstIndex(of: UInt8(ascii: ","))
            let firstElements = list[..<(comma ?? list.count)]

            var text = body.bytes
            let open = text.firstIndex(of: UInt8(ascii: "[")) ?? 0
            text.insert(contentsOf: firstElements, at: open + 1)
            return text
        }
    }

    private struct ParsedList {
        let text: [UInt8]
        let values: ValueSet
    }

    /// The latest list that was parsed for each node, by the node's index.
    private var latestLists: [Int: ParsedList] = [:]
    private var shownValues: [Int: ValueSet] = [:]

    /// Returns the values in a node's list, such as `0,1,2` or `2, 0, 1`; nil unless they are
    /// distinct integers in `0..<limit`. `limit` must never decrease between calls.
    mutating func values(in text: [UInt8], of nodeIndex: Int, below limit: Int) -> ValueSet? {
        var values = ValueSet()
        var start = 0

        // Reuse the elements that both lists begin with. They are the previous values without the
        // *tail*, the part of the previous list from the first difference on: `7` in the example.
        if let previous = latestLists[nodeIndex],
            let tailStart = Self.endOfSharedElements(of: text, previous: previous.text)
        {
            var tail = ValueSet()
            if Self.parse(previous.text, from: tailStart, below: limit, into: &tail) {
                values = previous.values.subtracting(tail)
                start = tailStart
            }
        }

        guard Self.parse(text, from: start, below: limit, into: &values) else { return nil }
        latestLists[nodeIndex] = ParsedList(text: text, values: values)
        return values
    }

    /// Returns the values that the node's previous read did not show.
    mutating func takeNewValues(in values: ValueSet, of nodeIndex: Int) -> [ValueID] {
        let previous = shownValues.updateValue(values, forKey: nodeIndex) ?? ValueSet()
        return Array(values.subtracting(previous))
    }

    /// Forgets what a node has shown, because it may have lost its values.
    mutating func forget(_ nodeIndex: Int) { shownValues[nodeIndex] = nil }

    /// Returns the position after the last comma in the common prefix of two lists; nil if the
    /// prefix has no comma.
    ///
    /// Also returns nil if the prefix is at most half of `previous`. Parsing the tail of `previous`
    /// would then cost more than skipping the prefix saves.
    private static func endOfSharedElements(of text: [UInt8], previous: [UInt8]) -> Int? {
        let commonPrefix = text[..<text.commonPrefixLength(with: previous)]
        guard commonPrefix.count > previous.count / 2,
            let comma = commonPrefix.lastIndex(of: UInt8(ascii: ","))
        else { return nil }
        return comma + 1
    }

    /// Inserts the numbers from `start` onwards, such as `5,6, 7`. Returns false unless the text
    /// consists of new values below `limit`, separated by a comma and at most one space.
    private static func parse(
        _ text: [UInt8], from start: Int, below limit: Int, into values: inout ValueSet
    ) -> Bool {
        var position = start
        while true {
            if position < text.count, text[position] == UInt8(ascii: " ") { position += 1 }

            // Read the digits. Stopping at `limit` keeps a long number from overflowing.
            let firstDigit = position
            var number = 0
            while position < text.count, number < limit {
                // A byte below "0" wraps around, so one comparison rejects all other bytes.
                let digit = text[position] &- UInt8(ascii: "0")
                guard digit < 10 else { break }
                number = number * 10 + Int(digit)
                position += 1
            }
            guard position > firstDigit, number < limit else { return false }

            // JSON does not allow `01`.
            let hasLeadingZero = position != firstDigit + 1 && text[firstDigit] == UInt8(ascii: "0")
            if hasLeadingZero { return false }

            let isNew = values.insert(ValueID(number))
            guard isNew else { return false }

            if position == text.count { return true }
            guard text[position] == UInt8(ascii: ",") else { return false }
            position += 1
        }
    }
}
