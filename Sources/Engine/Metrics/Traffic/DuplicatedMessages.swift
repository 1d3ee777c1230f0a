/// The messages that the network has duplicated, while any of their copies is in flight.
///
/// Such a message was sent once, so it has one outcome, such as useful or redundant, however many
/// of its copies arrive. `Measurements` keeps the outcome here from one copy to the next.
struct DuplicatedMessages: Sendable {
    private struct Copies: Sendable {
        /// The number of copies in flight, which begins with the original.
        var inFlightCount = 1
        /// The outcome of the message, by the copies that have arrived so far.
        var outcome = MessageOutcome.undelivered
    }

    /// The copies by the number of their message.
    private var copies: [Int: Copies] = [:]

    var isEmpty: Bool { copies.isEmpty }

    mutating func addCopy(of number: Int) { copies[number, default: Copies()].inFlightCount += 1 }

    /// Removes a copy that has arrived, and returns the outcome that earlier copies have given its
    /// message; nil if this is the message's first arrival.
    @inline(__always)
    mutating func takeEarlierOutcome(of number: Int) -> MessageOutcome? {
        guard !isEmpty else { return nil }
        let outcome = removeCopy(of: number)
        return outcome == .undelivered ? nil : outcome
    }

    /// Records that a copy has arrived or was dropped. Returns the outcome that earlier copies have
    /// given its message; `undelivered` if there is none, or if the message was not duplicated.
    @discardableResult
    @inline(never)
    mutating func removeCopy(of number: Int) -> MessageOutcome {
        guard var remaining = copies[number] else { return .undelivered }
        remaining.inFlightCount -= 1
        copies[number] = remaining.inFlightCount > 0 ? remaining : nil
        return remaining.outcome
    }

    /// Keeps the outcome of a message for its later copies, if it has any.
    @inline(never)
    mutating func record(_ outcome: MessageOutcome, of number: Int) {
        copies[number]?.outcome = outcome
    }
}
