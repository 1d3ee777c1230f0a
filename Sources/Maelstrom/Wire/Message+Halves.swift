import Engine

/// The splitting of gossip whose line would be longer than `Packet.lineLimit`.
extension Message.Content {
    /// Two shorter messages that replace this message, to be sent in this order. Nil if there is
    /// nothing left to divide, or if the message includes a protocol's own control message.
    var halves: (Message.Content, Message.Content)? {
        // Only its protocol knows what the fields of a control message mean.
        if controlMessage != nil { return nil }

        switch payload {
        case .one:
            return nil

        case .batch, .all:
            guard let (first, second) = Self.halves(of: self.values) else { return nil }
            // A message of the kind `.request` asks for a reply. One reply is enough, so the first
            // half of a request is sent as a `.repair`, which only delivers values.
            let kindWithoutReply: Message.Kind = kind == .dissemination ? .dissemination : .repair
            return (
                Self(kind: kindWithoutReply, payload: .batch(first)),
                Self(kind: kind, payload: .batch(second))
            )

        case .digest(let held):
            // The receiver takes each half for a whole digest, so its replies include values that
            // the sender already has. That is wasteful, but loses nothing.
            guard let (first, second) = Self.halves(of: Array(held)) else { return nil }
            return (
                Self(kind: kind, payload: .digest(ValueSet(first))),
                Self(kind: kind, payload: .digest(ValueSet(second)))
            )

        case .difference(let delivered, let wanted):
            // Separate the two lists first. The caller halves a part again if it is still too long.
            if !delivered.isEmpty {
                return (
                    Self(kind: .repair, payload: .batch(delivered)),
                    Self(kind: kind, payload: .difference([], wanted: wanted))
                )
            }

            guard let (first, second) = Self.halves(of: Array(wanted)) else { return nil }
            return (
                Self(kind: kind, payload: .difference([], wanted: ValueSet(first))),
                Self(kind: kind, payload: .difference([], wanted: ValueSet(second)))
            )
        }
    }

    /// Splits `values` in the middle; nil if there are fewer than two.
    private static func halves(of values: [ValueID]) -> ([ValueID], [ValueID])? {
        guard values.count > 1 else { return nil }
        let middle = values.count / 2
        return (Array(values[..<middle]), Array(values[middle...]))
    }
}
