/// The number of messages per value, without the values that are still spreading. `CostLog`
/// computes it.
package struct ValueCost: Hashable, Sendable {
    package var messageCount: Double
    package var usefulCount: Double
    /// The messages per value that belong to anti-entropy.
    package var gossipCount = 0.0
    /// The mean number of new values in a useful message.
    package var newValuesPerUsefulMessage = 1.0
    /// The number of copies per value that reached a node which had the value already, again
    /// without the values that are still spreading. It is nil where it is not computed, such as
    /// under requests at a rate; the metric `settled-duplicates` then averages over all values.
    var redundantCopiesPerValue: Double?

    /// True if useful messages bring so many values that they differ from single messages.
    package var hasNotableBatches: Bool { newValuesPerUsefulMessage >= 1.1 }

    /// Creates the cost for a number of messages per value that was obtained elsewhere. They are
    /// useful in the same share as those of `traffic` that have arrived.
    package init(messageCount: Double, sharedAs traffic: TrafficCounts, like other: ValueCost?) {
        let outcomes = traffic.outcomes
        let endedCount = outcomes.total - outcomes[.undelivered] + traffic.droppedCount
        self = other ?? ValueCost(messageCount: 0, usefulCount: 0)
        self.messageCount = messageCount
        gossipCount = messageCount * traffic.antiEntropyShare
        usefulCount = messageCount * Double(outcomes[.useful]) / Double(max(1, endedCount))
    }

    package init(messageCount: Double, usefulCount: Double) {
        self.messageCount = messageCount
        self.usefulCount = usefulCount
    }
}
