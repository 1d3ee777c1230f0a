/// The protocol-specific part of a message, in addition to the values that the message carries.
/// For example, a Plumtree node requests value 7 with the verb `graft` and `named` set to `[7]`.
///
/// The wire format, traces, message sizes and digests treat all control messages alike. A protocol
/// with its own messages therefore fits in one file.
package struct ControlMessage: Hashable, Sendable {
    /// The verb, such as `graft`.
    package let verb: String
    /// Values that the message names without carrying them.
    package let named: [ValueID]
    /// Any other numbers, in an order that the protocol defines.
    package let numbers: [Int]
    /// The other data of a protocol file, as the ASCII text of a Python literal; empty if none.
    package let data: [UInt8]
    /// True if a protocol file sent the message, whose verb then has no built-in meaning.
    var isFromFile = false

    /// A number in a message of a protocol file.
    package enum Number {
        case integer(Int)
        case float(bits: Int)
    }

    /// The element of `numbers` with which a protocol file announces the bits of a float.
    package static let floatMark = Int.min

    /// The `numbers` as a protocol file means them: a `floatMark` and the element after it are one
    /// float, and any other element is an integer.
    package var fileNumbers: [Number] {
        var decoded: [Number] = []
        var rest = numbers[...]
        while let number = rest.popFirst() {
            if number == Self.floatMark, let bits = rest.popFirst() {
                decoded.append(.float(bits: bits))
            } else {
                decoded.append(.integer(number))
            }
        }
        return decoded
    }

    /// The `fileNumbers` in decimal notation.
    var numberTexts: [String] {
        fileNumbers.map { number in
            switch number {
            case .integer(let integer): "\(integer)"
            case .float(let bits): "\(Double(bitPattern: UInt64(truncatingIfNeeded: bits)))"
            }
        }
    }

    var dataText: String { String(decoding: data, as: UTF8.self) }

    /// Creates a control message.
    package init(
        _ verb: String, naming named: [ValueID] = [], numbers: [Int] = [], data: [UInt8] = []
    ) {
        self.verb = verb
        self.named = named
        self.numbers = numbers
        self.data = data
    }
}

extension Message.Content {
    /// Creates the content of a message that carries `values` and a control message.
    package init(_ kind: Message.Kind, carrying values: [ValueID], _ controlMessage: ControlMessage)
    {
        // Always a batch, because a single new value is queued without its control message.
        self.init(kind: kind, payload: .batch(values), controlMessages: [controlMessage])
    }

    /// The protocol-specific part; nil if the message has none.
    package var controlMessage: ControlMessage? { controlMessages.first }

    /// The JSON members that follow the values in the message's line on the wire, in order.
    package var members: [(key: String, member: MessageMember)] {
        var members: [(key: String, member: MessageMember)] = []
        forEachMember { members.append(($0, $1)) }
        return members
    }

    /// Calls `body` with each of the `members`. Unlike that array, it does not allocate, so the
    /// simulation can use it to compute the size of every message.
    @inline(__always)
    func forEachMember(_ body: (String, MessageMember) -> Void) {
        switch payload {
        case .digest(let held):
            body("repair", .flag)
            body("digest", .values(held))
        case .difference(_, let wanted):
            body("repair", .flag)
            body("wanted", .values(wanted))
        case .one, .batch, .all:
            if kind != .dissemination { body("repair", .flag) }
            if kind == .request { body("pull", .flag) }
        }

        guard let controlMessage else { return }
        body("says", .text(controlMessage.verb))
        if !controlMessage.named.isEmpty { body("about", .list(controlMessage.named)) }
        if !controlMessage.numbers.isEmpty { body("numbers", .numbers(controlMessage.numbers)) }
        if !controlMessage.data.isEmpty { body("data", .text(controlMessage.dataText)) }
    }
}

extension NodeHost {
    /// Sends a control message, with the values that it carries.
    mutating func send(
        _ controlMessage: ControlMessage, _ kind: Message.Kind, carrying values: [ValueID] = [],
        to destination: NodeID
    ) {
        send(Message.Content(kind, carrying: values, controlMessage), to: destination)
    }
}

/// A JSON member of a message on the wire, other than its values.
package enum MessageMember: Hashable, Sendable {
    /// The member is `true`.
    case flag
    case text(String)
    case values(ValueSet)
    case list([ValueID])
    case numbers([Int])
}
