import Engine

/// A message between nodes, with JSON values. The engine's form of the same message is
/// `Message.Content`, in which a `MessageInterner` has replaced each value with its number.
///
///     {"src":"n1","dest":"n2","body":{"type":"gossip","messages":[7,8]}}
///
/// Maelstrom calls broadcast values "messages", so the key `messages` lists values. Without other
/// keys, they are new values that are being spread. Anti-entropy adds one of these keys:
///
/// | key | meaning |
/// |---|---|
/// | `"repair": true` | `messages` are values that the receiver may have missed |
/// | `"pull": true` | the same, and the receiver replies with all its values |
/// | `"digest": [...]` | the values that the sender holds; the receiver may reply with `wanted` |
/// | `"wanted": [...]` | the values that the sender lacks; `messages` has what the digest lacked |
///
/// With each of the last three keys, our nodes also send `"repair": true`, so that a node that does
/// not know those keys still takes the values as a repair. The replies in the table are ordinary
/// gossip too, without `in_reply_to`.
///
/// Some protocols also send control messages of their own, such as Plumtree's `graft`. A control
/// message adds the key `says`, and may add `about`, `numbers` and `data` (see `ControlMessage`):
///
///     {"type":"gossip","messages":[],"repair":true,"says":"graft","about":[7]}
package struct Gossip: Hashable, Sendable {
    /// The purpose of a message: `dissemination` for new values, or one of the keys in the table.
    package enum Purpose: Hashable, Sendable {
        case dissemination
        case repair
        case pull
        case digest([JSONValue])
        case wanted([JSONValue])
    }

    /// The values in the order they are sent; empty if the purpose is a digest.
    package var messages: [JSONValue]
    /// The purpose of the message, and the reply it asks for.
    package var purpose: Purpose

    /// The protocol's control message; nil if there is none. Gossip that is read with the purpose
    /// `digest` or `wanted` has none.
    package var controlMessage: ControlMessage?

    /// A control message, with JSON values in place of value IDs.
    package struct ControlMessage: Hashable, Sendable {
        /// The kind of control message, from the key `says`.
        let verb: String
        /// The values that the message refers to without delivering them, from the key `about`.
        let namedValues: [JSONValue]
        /// Numbers whose meaning is up to the protocol.
        let numbers: [Int]
        /// The extra data of a protocol file, such as `{'ttl': 3}`; empty if there is none.
        var data = ""
    }

    init(messages: [JSONValue], purpose: Purpose, controlMessage: ControlMessage? = nil) {
        self.messages = messages
        self.purpose = purpose
        self.controlMessage = controlMessage
    }

    /// The values in `messages` and in all other lists.
    var allValues: [JSONValue] {
        switch purpose {
        case .dissemination, .repair, .pull: messages + (controlMessage?.namedValues ?? [])
        case .digest(let listed), .wanted(let listed): messages + listed
        }
    }
}

// MARK: Receiving

extension Gossip {
    /// Returns the gossip as a message for the engine's node. Adds new values to `interner`.
    func message(_ interner: inout MessageInterner) -> Message.Content {
        let values = messages.map { interner.number(of: $0) }
        // The engine calls an anti-entropy message that asks for a reply a request.
        let kind: Message.Kind =
            switch purpose {
            case .dissemination: .dissemination
            case .repair: .repair
            case .pull, .digest, .wanted: .request
            }

        if let controlMessage {
            let named = controlMessage.namedValues.map { interner.number(of: $0) }
            return Message.Content(
                kind, carrying: values,
                Engine.ControlMessage(
                    controlMessage.verb, naming: named, numbers: controlMessage.numbers,
                    data: Array(controlMessage.data.utf8)))
        }

        switch purpose {
        case .dissemination, .repair, .pull:
            return Message.Content(kind: kind, payload: .batch(values))
        case .digest(let held):
            let held = ValueSet(held.map { interner.number(of: $0) })
            return Message.Content(kind: kind, payload: .digest(held))
        case .wanted(let wanted):
            // The engine calls the reply to a digest a difference: it lists what each side lacks.
            let wanted = ValueSet(wanted.map { interner.number(of: $0) })
            return Message.Content(kind: kind, payload: .difference(values, wanted: wanted))
        }
    }
}

// MARK: Writing

/// A line is written from the engine's message as bytes, without building JSON values.
///
///     {"src":"n1","dest":"n2","body":{"type":"gossip","messages":[7,8],"repair":true}}
///     └─── lineStart ───┘    └─────────── bodyStart ─────────────┘└─── writeRest ────┘
extension Gossip {
    /// The part of a line between the name of its receiver and the first value.
    static let bodyStart = #","body":{"type":"gossip","messages":["#

    static func line(
        _ message: Message.Content, from source: String, to destination: String,
        _ interner: MessageInterner
    ) -> [UInt8] {
        var line = Packet.lineStart(from: source)
        line.append(json: destination)
        line += bodyStart.utf8
        writeRest(of: message, interner, into: &line)
        return line
    }

    /// Appends the rest of a line from the first value on, with its line break.
    static func writeRest(
        of message: Message.Content, _ interner: MessageInterner, into line: inout [UInt8]
    ) {
        switch message.payload {
        case .one(let value): interner.write(value, into: &line)
        case .all(let values): interner.write(values, into: &line)
        case .batch(let values), .difference(let values, _): interner.write(values, into: &line)
        // A digest delivers no values. Its list is written below, under the key `digest`.
        case .digest: break
        }

        let members = message.members
        if members.isEmpty {
            line += "]}}\n".utf8
            return
        }

        line.append(UInt8(ascii: "]"))
        for (key, member) in members {
            line.append(UInt8(ascii: ","))
            line.append(json: key)
            line.append(UInt8(ascii: ":"))
            switch member {
            case .flag: line += "true".utf8
            case .text(let text): line.append(json: text)
            case .values(let set): interner.writeList(set, into: &line)
            case .list(let array): interner.writeList(array, into: &line)
            case .numbers(let numbers): writeList(numbers, into: &line)
            }
        }
        line += "}}\n".utf8
    }

    private static func writeList(_ numbers: [Int], into line: inout [UInt8]) {
        line.append(UInt8(ascii: "["))
        for (index, number) in numbers.enumerated() {
            if index > 0 { line.append(UInt8(ascii: ",")) }
            line.append(decimal: number)
        }
        line.append(UInt8(ascii: "]"))
    }
}

extension MessageInterner {
    fileprivate func writeList(_ values: some Sequence<ValueID>, into line: inout [UInt8]) {
        line.append(UInt8(ascii: "["))
        write(values, into: &line)
        line.append(UInt8(ascii: "]"))
    }
}
