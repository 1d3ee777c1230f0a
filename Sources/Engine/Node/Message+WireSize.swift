/// The size of a message on Maelstrom's wire, where it is one line of JSON:
///
///     {"src":"n0","dest":"n12","body":{"type":"gossip","messages":[7,8],"repair":true}}
///
/// The size is computed without writing the line. It is the fixed text, plus the digits of the two
/// nodes, the list of values, and any further members, such as `repair`.
extension Message.Content {
    /// Returns the bytes of the line that `source` writes to send the message to `destination`,
    /// including the line end. Nodes are named n0, n1 …, and value i is the number i.
    ///
    /// A message that would be too long for one line, and be sent as several, is counted as one.
    /// O(1) for a single value, O(values) for a batch, O(highest value / 64) for a set.
    @inline(__always)
    public func wireSize(from source: NodeID, to destination: NodeID) -> Int {
        let frame =
            WireText.gossip + source.rawValue.decimalDigitCount
            + destination.rawValue.decimalDigitCount

        // Nearly all messages are a single new value.
        if case .one(let value) = payload, case .dissemination = kind {
            return frame + value.rawValue.decimalDigitCount
        }
        return frame + payloadSize
    }

    /// Returns the bytes of the line and of its values, each of which has `valueSize` bytes.
    @inline(__always)
    func byteCount(from source: NodeID, to destination: NodeID, valueSize: Int) -> Int {
        wireSize(from: source, to: destination) + (valueSize == 0 ? 0 : valueCount * valueSize)
    }

    /// The bytes of the values between their brackets, and of the members after them.
    private var payloadSize: Int {
        var size =
            switch payload {
            case .all(let values): values.listSize
            case .one, .batch, .digest, .difference: values.listSize
            }
        forEachMember { key, member in size += member.size(underKey: key) }

        // JSON escapes each quote and backslash with one more byte. No verb contains any.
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

extension MessageMember {
    /// The bytes of the member with its key and the comma before it.
    @inline(__always)
    fileprivate func size(underKey key: String) -> Int {
        // Two quotes enclose a text, and two brackets a list.
        let valueSize =
            switch self {
            case .flag: "true".utf8.count
            case .text(let text): text.utf8.count + 2
            case .values(let values): values.listSize + 2
            case .list(let values): values.listSize + 2
            case .numbers(let numbers):
                // The sum starts with the two brackets and the commas between the numbers.
                numbers.reduce(numbers.count + 1) { size, number in
                    let isSmall = (0...Int(Int32.max)).contains(number)
                    let length = isSmall ? Int32(number).decimalDigitCount : "\(number)".utf8.count
                    return size + length
                }
            }
        return #","":"#.utf8.count + key.utf8.count + valueSize
    }
}

extension ValueID {
    /// The bytes of a message that carries only this new value, without the numbers of its two
    /// nodes.
    @inline(__always)
    var frameSize: Int { WireText.gossip + rawValue.decimalDigitCount }
}

/// The sizes of the fixed parts of a line, in bytes.
private enum WireText {
    static var gossip: Int {
        size(#"{"src":"n","dest":"n","body":{"type":"gossip","messages":[]}}"#) + lineEnd
    }

    private static let lineEnd = 1

    /// Evaluated by the compiler.
    private static func size(_ text: StaticString) -> Int { text.utf8CodeUnitCount }
}

extension ValueSet {
    /// The bytes of the values as a list, without its brackets. O(highest value / 64).
    fileprivate var listSize: Int {
        // Start with one digit for each value, and the commas between the values.
        let count = count
        var size = count == 0 ? 0 : 2 * count - 1

        // Each value from 10 on has a second digit, each value from 100 on a third, and so on.
        var power = 10
        while case let longerCount = count - self.count(below: power), longerCount > 0 {
            size += longerCount
            power *= 10
        }
        return size
    }
}
