import Engine

/// The writing of a line between nodes. The line is written from the engine's message as bytes,
/// without building JSON values. `interner` has the JSON text of each value.
///
///     {"src":"n1","dest":"n2","body":{"type":"gossip","messages":[7,8],"repair":true}}
///     └─── lineStart ───┘    └─────────── bodyStart ─────────────┘└─── writeRest ────┘
extension Gossip {
    /// The part of a line between the name of its receiver and the first value.
    static let bodyStart = #","body":{"type":"gossip","messages":["#

    /// Returns the whole line of a message between two nodes.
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

        // The body's further keys, such as `repair` and `digest`, with their values.
        let members = message.members
        if members.isEmpty {
            line += "]}}\n".utf8
            return
        }

        line.append(UInt8(ascii: "]"))
        for (key, member) in members {
            line += ",\"\(key)\":".utf8
            switch member {
            case .flag: line += "true".utf8
            case .text(let text): line.append(json: text)
            case .values(let set): interner.writeList(set, into: &line)
            case .list(let array): interner.writeList(array, into: &line)
            case .numbers(let numbers):
                line += "[\(numbers.map(\.description).joined(separator: ","))]".utf8
            }
        }
        line += "}}\n".utf8
    }
}

extension MessageInterner {
    /// Appends values as a JSON array.
    fileprivate func writeList(_ values: some Sequence<ValueID>, into line: inout [UInt8]) {
        line.append(UInt8(ascii: "["))
        write(values, into: &line)
        line.append(UInt8(ascii: "]"))
    }
}
