import Engine

/// The splitting of gossip whose line would be longer than `Packet.lineLimit`.
extension Message.Content {
    /// The message split in two, to be sent in this order; nil for a single value, and if it has a
    /// control message.
    ///
    /// If a list of values asks for a reply, only its second half does. The halves of a digest are
    /// answered separately, each as if it were complete. So the sender gets some redundant values,
    /// but none is lost.
    var halves: (Message.Content, Message.Content)? {
        if controlMessage != nil { return nil }

        switch payload {
        case .one:
            return nil

        case .batch, .all:
            guard let (first, second) = Self.halves(of: values) else { return nil }
            let kindWithoutReply: Message.Kind = kind == .dissemination ? .dissemination : .repair
            return (
                Self(kind: kindWithoutReply, payload: .batch(first)),
                Self(kind: kind, payload: .batch(second))
            )

        case .digest(let held):
            guard let (first, second) = Self.halves(of: Array(held)) else { return nil }
            return (
                Self(kind: kind, payload: .digest(ValueSet(first))),
                Self(kind: kind, payload: .digest(ValueSet(second)))
            )

        case .difference(let values, let wanted):
            // A difference both carries values and asks for values. Separate the two lists first.
            if !values.isEmpty {
                return (
                    Self(kind: .repair, payload: .batch(values)),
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
