/// Chooses what a node pushes to one silent peer, and keeps those pushes small.
///
/// In a `VectorExchange`, a node starts a *comparison* by sending a peer its version vector. A peer
/// that *misses* it, by not answering, gets a push of *entries* instead: values with their origin
/// and sequence number.
///
/// The node has to guess which entries the peer lacks, and favours those that it has not yet
/// *offered*, in a push or a comparison. A wrong guess only changes how soon an entry is pushed.
/// `arrivals` are all entries of the node, in the order in which it learned them:
///
///     arrivals:  [ offered                        | not offered              ]
///                  a push repeats about 1 kB      ▲ a push takes about 16 kB
///                  of these, in rotation     offeredEntryCount
struct PushBudget: Sendable {
    /// The bytes of values not yet offered at which a push ends.
    private static let newBytesPerPush = 16_000
    /// The mean bytes of the values that a push repeats.
    private static let repeatedBytesPerPush = 1_000
    /// The comparisons that a peer must miss in a row before a push may carry an *oversized* value:
    /// one that exceeds `newBytesPerPush` by itself. With 10 % loss, fewer than two in a million
    /// series of that length fail by chance.
    private static let missesBeforeOversizedValue = 8

    private(set) var offeredEntryCount = 0
    /// The number of comparisons that the peer has missed in a row.
    private var missedCount = 0
    /// The index of the entry that a push repeats next, modulo `offeredEntryCount`; nil before the
    /// first repetition.
    private var nextRepeatIndex: Int?
    /// The bytes that pushes may still repeat; negative if the last value has overdrawn it.
    private var repeatCredit = 0

    var isFirstMiss: Bool { missedCount == 1 }

    mutating func recordMiss() { missedCount += 1 }

    /// Records that the peer has been heard: it has replied, or requested entries.
    mutating func resetMisses() { missedCount = 0 }

    /// Counts the first `entryCount` entries as offered, and all later entries as not offered.
    mutating func setOffered(upTo entryCount: Int) { offeredEntryCount = entryCount }

    /// Returns the entries of the next push.
    ///
    /// - Parameters:
    ///   - rotationStart: The index of the first entry to repeat, if none has been repeated yet.
    ///   - withRepeats: False if the push is to repeat no entries.
    mutating func nextPush(
        of arrivals: [SequencedValue], rotationStart: Int, withRepeats: Bool,
        on host: inout some NodeHost
    ) -> [SequencedValue] {
        refillRepeatCredit(by: withRepeats ? Self.repeatedBytesPerPush : 0)
        var entries = takeRepeats(of: arrivals, rotationStart: rotationStart, on: &host)
        appendNotOffered(of: arrivals, to: &entries, on: &host)

        // Sorting shortens the message, which encodes consecutive numbers of one origin as a range.
        return entries.sorted { ($0.origin, $0.number) < ($1.origin, $1.number) }
    }

    /// Grants the credit for one push. A debt carries over, but unused credit does not. With 1,000
    /// bytes per push, and values of 2,500 bytes:
    ///
    ///     push   credit after refill   repeats   credit left
    ///     1      1,000                 a value   -1,500
    ///     2      -500                  nothing   -500
    ///     3      500                   a value   -2,000
    private mutating func refillRepeatCredit(by bytes: Int) {
        repeatCredit = min(0, repeatCredit) + bytes
    }

    /// Spends the credit on the next offered entries, taking each at most once. The peer may have
    /// missed earlier pushes, or lost its values in a crash.
    private mutating func takeRepeats(
        of arrivals: [SequencedValue], rotationStart: Int, on host: inout some NodeHost
    ) -> [SequencedValue] {
        var repeats: [SequencedValue] = []
        while repeatCredit > 0, repeats.count < offeredEntryCount {
            let index = (nextRepeatIndex ?? rotationStart) % offeredEntryCount
            let bytes = host.size(of: arrivals[index].value)
            guard mayPush(bytes) else { break }

            repeats.append(arrivals[index])
            repeatCredit -= bytes
            nextRepeatIndex = index + 1
        }
        return repeats
    }

    private mutating func appendNotOffered(
        of arrivals: [SequencedValue], to entries: inout [SequencedValue],
        on host: inout some NodeHost
    ) {
        var newBytes = 0
        while newBytes < Self.newBytesPerPush, offeredEntryCount < arrivals.count {
            let bytes = host.size(of: arrivals[offeredEntryCount].value)
            guard mayPush(bytes) else { break }

            entries.append(arrivals[offeredEntryCount])
            newBytes += bytes
            offeredEntryCount += 1
        }
    }

    /// Returns true if the first entry not yet offered is oversized, and has to wait until the
    /// peer has missed more comparisons.
    func isHoldingBackOversizedValue(of arrivals: [SequencedValue], on host: inout some NodeHost)
        -> Bool
    {
        offeredEntryCount < arrivals.count
            && !mayPush(host.size(of: arrivals[offeredEntryCount].value))
    }

    /// Returns true if a value of this size may be pushed now.
    ///
    /// An oversized value cannot be split. A single lost message should not cost a megabyte, so
    /// such a value waits for a series of misses that loss alone rarely causes.
    private func mayPush(_ bytes: Int) -> Bool {
        bytes <= Self.newBytesPerPush || missedCount >= Self.missesBeforeOversizedValue
    }
}
