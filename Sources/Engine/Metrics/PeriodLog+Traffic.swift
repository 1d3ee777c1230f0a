/// Finding the period in whose traffic a message counts. A *period* is the part of a run between
/// two changes of the settings or of the clients' load. The log has the `current` period, which
/// begins with the value numbered `firstValue`, and the `ended` ones before it.
extension PeriodLog {
    /// A reference to one of the log's periods.
    enum PeriodID: Sendable {
        case current
        case ended(index: Int)
    }

    // The two `periodID` methods change nothing. They are marked `mutating` to use the log in
    // place, because they are called for each message.

    /// Returns the period in which `value` was broadcast.
    @inline(__always)
    mutating func periodID(of value: ValueID) -> PeriodID {
        guard value.index < firstValue, let index = ended.index(of: value) else { return .current }
        return .ended(index: index)
    }

    /// Returns the period to which a message belongs.
    ///
    /// A message with one value or a batch of values belongs to the period of its newest value,
    /// even if it is sent as a repair. Any other message, including an empty batch, belongs to the
    /// period in which it was sent.
    @inline(__always)
    mutating func periodID(ofMessage number: Int, with content: Message.Content) -> PeriodID {
        guard let lastIndex = ended.indices.last else { return .current }
        let newest: ValueID? =
            switch content.payload {
            case .one(let value): value
            case .batch(let values): values.max()
            case .all, .difference, .digest: nil
            }
        if let newest { return periodID(of: newest) }

        let wasSentInEndedPeriod = number < ended[lastIndex].nextMessageNumber
        guard wasSentInEndedPeriod,
            let index = ended.firstIndex(where: { number < $0.nextMessageNumber })
        else { return .current }
        return .ended(index: index)
    }
}
