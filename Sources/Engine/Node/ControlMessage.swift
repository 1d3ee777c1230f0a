/// The protocol-specific part of a message, in addition to the values that the message carries.
/// For example, a Plumtree node requests a value by sending the verb `graft` and naming the value.
///
/// All protocols, including protocol files, put their messages into these few fields. So the code
/// that encodes, traces and measures messages needs no change for a new protocol.
package struct ControlMessage: Hashable, Sendable {
    package let verb: String
    /// Values that the message names without carrying them.
    package let namedValues: [ValueID]
    /// Any other numbers, in an order that the protocol defines.
    package let numbers: [Int]
    /// Any further data that a protocol file sends, as the ASCII text of a Python literal; empty if
    /// there is none.
    package let data: [UInt8]
    /// True if a protocol file sent the message, whose verb then has no built-in meaning.
    package var isFromProtocolFile = false

    /// A number in a message of a protocol file.
    package enum Number {
        case integer(Int)
        case float(bits: Int)
    }

    /// The marker by which a protocol file puts a float into the integer `numbers`. The element
    /// after the marker holds the float's bits: `[3, floatMark, bits of 0.5]` means 3 and 0.5.
    package static let floatMark = Int.min

    /// The `numbers` of a protocol file, with each `floatMark` and the element after it decoded as
    /// one float.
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

    package init(
        _ verb: String, naming namedValues: [ValueID] = [], numbers: [Int] = [],
        data: [UInt8] = []
    ) {
        self.verb = verb
        self.namedValues = namedValues
        self.numbers = numbers
        self.data = data
    }
}

extension Message.Content {
    package init(_ kind: Message.Kind, carrying values: [ValueID], _ controlMessage: ControlMessage)
    {
        // The payload is a batch even for one value. The simulator stores a dissemination with the
        // payload `.one` as a bare value, which would lose the control message.
        self.init(kind: kind, payload: .batch(values), controlMessages: [controlMessage])
    }

    package init(kind: Message.Kind, payload: Message.Payload, _ controlMessage: ControlMessage) {
        self.init(kind: kind, payload: payload, controlMessages: [controlMessage])
    }

    package var controlMessage: ControlMessage? { controlMessages.first }

    /// The JSON members that follow the list of values when the message is sent as a line of JSON,
    /// in order. A graft of value 7, for example, has `"says":"graft"` and `"about":[7]` among
    /// them.
    package var members: [(key: String, member: MessageMember)] {
        var members: [(key: String, member: MessageMember)] = []
        forEachMember { members.append(($0, $1)) }
        return members
    }

    /// Calls `body` with each of the `members`, without building that array. The simulation uses
    /// this to compute the sizes of messages.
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
        if !controlMessage.namedValues.isEmpty { body("about", .list(controlMessage.namedValues)) }
        if !controlMessage.numbers.isEmpty { body("numbers", .numbers(controlMessage.numbers)) }
        if !controlMessage.data.isEmpty { body("data", .text(controlMessage.dataText)) }
    }
}

extension NodeHost {
    mutating func send(
        _ controlMessage: ControlMessage, _ kind: Message.Kind, carrying values: [ValueID] = [],
        to destination: NodeID
    ) {
        send(Message.Content(kind, carrying: values, controlMessage), to: destination)
    }
}

/// A JSON member of a message on the wire, other than its values.
package enum MessageMember: Hashable, Sendable {
    case flag
    case text(String)
    /// A set of values, written as a list.
    case values(ValueSet)
    /// A list of values, in the sender's order.
    case list([ValueID])
    case numbers([Int])
}
