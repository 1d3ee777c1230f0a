/// The size of a message in Maelstrom, where it travels as one line of JSON:
///
///     {"src":"n0","dest":"n12","body":{"type":"gossip","messages":[7,8],"repair":true}}
///
/// The size is computed without writing the line. It is the fixed text, plus the digits of the two
/// nodes, the list of values, and any further members, such as `repair`.
extension Message.Content {
    /// Returns the bytes of the line that `source` writes to send the message to `destination`,
    /// including the line end. Nodes are named n0, n1 …, and value i is the number i.
    ///
    /// A real node splits a very long message into several lines, but here it counts as one line.
    /// O(1) for a single value, O(values) for a batch, O(highest value / 64) for a set.
    @inline(__always)
    public func wireSize(from source: NodeID, to destination: NodeID) -> Int {
        let envelopeSize =
            FixedText.byteCount + source.rawValue.decimalDigitCount
            + destination.rawValue.decimalDigitCount

        // Nearly all messages are a single new value.
        if case .one(let value) = payload, case .dissemination = kind {
            return envelopeSize + value.rawValue.decimalDigitCount
        }
        return envelopeSize + payloadSize
    }

    /// Returns the `wireSize`, plus `valueSize` bytes of simulated data for each value carried.
    @inline(__always)
    func byteCount(from source: NodeID, to destination: NodeID, valueSize: Int) -> Int {
        // Counting the values of a set takes time, so that is skipped if they have no data.
        wireSize(from: source, to: destination) + (valueSize == 0 ? 0 : valueCount * valueSize)
    }

    /// The bytes of the values between their brackets, and of the members after them.
    private var payloadSize: Int {
        var size =
            switch payload {
            // A set is measured directly, because `self.values` would copy it into an array.
            case .all(let set): set.listSize
            case .one, .batch, .digest, .difference: self.values.listSize
            }

        // A digest has an empty list of values. Its set is one of these members.
        forEachMember { key, member in size += member.size(underKey: key) }

        // JSON escapes each quote and backslash with one more byte. Only the `data` of a control
        // message can contain such characters.
        for control in controlMessages where !control.data.isEmpty {
            size += control.data.count { $0 == UInt8(ascii: "\"") || $0 == UInt8(ascii: "\\") }
        }
        return size
    }
}

extension [ValueID] {
    /// The bytes of the values as a list, without its brackets.
    fileprivate var listSize: Int {
        let commaCount = Swift.max(0, count - 1)
        return reduce(commaCount) { $0 + $1.rawValue.decimalDigitCount }
    }
}

extension [Int] {
    /// The bytes of the numbers as a list, without its brackets. There must be at least one number.
    @inline(__always)
    fileprivate var listSize: Int {
        let commaCount = count - 1
        return reduce(commaCount) { size, number in
            // `decimalDigitCount` saves creating a string, but needs an `Int32` without a sign.
            let hasFastCount = (0...Int(Int32.max)).contains(number)
            return size + (hasFastCount ? Int32(number).decimalDigitCount : "\(number)".utf8.count)
        }
    }
}

extension MessageMember {
    /// The bytes of the member with its key and the comma before it.
    @inline(__always)
    fileprivate func size(underKey key: String) -> Int {
        // A text has 2 bytes for its quotes, and a list has 2 for its brackets.
        let sizeAfterColon =
            switch self {
            case .flag: "true".utf8.count
            case .text(let text): text.utf8.count + 2
            case .values(let set): set.listSize + 2
            case .list(let values): values.listSize + 2
            case .numbers(let numbers): numbers.listSize + 2
            }

        // The comma before the member, the quotes around its key, and the colon.
        let punctuationSize = #","":"#.utf8.count
        return punctuationSize + key.utf8.count + sizeAfterColon
    }
}

extension ValueID {
    /// The bytes of a message that carries only this new value, without the numbers of its two
    /// nodes.
    @inline(__always)
    var wireSizeWithoutNodeIDs: Int { FixedText.byteCount + rawValue.decimalDigitCount }
}

/// The text that every line has.
private enum FixedText {
    /// The size of a line without values, and without the digits of its two nodes.
    static var byteCount: Int {
        size(#"{"src":"n","dest":"n","body":{"type":"gossip","messages":[]}}"#) + lineEnd
    }

    private static let lineEnd = 1

    /// Returns the length of a literal, which the compiler can reduce to a constant.
    private static func size(_ text: StaticString) -> Int { text.utf8CodeUnitCount }
}

extension ValueSet {
    /// The bytes of the values as a list, without its brackets. O(highest value / 64).
    fileprivate var listSize: Int {
        // Start with one digit for each value, and the commas between the values.
        let valueCount = count
        let commaCount = Swift.max(0, valueCount - 1)
        var size = valueCount + commaCount

        // Each value from 10 on has a second digit, each value from 100 on a third, and so on.
        var power = 10
        while true {
            let countFromPower = valueCount - count(below: power)
            guard countFromPower > 0 else { return size }
            size += countFromPower
            power *= 10
        }
    }
}
