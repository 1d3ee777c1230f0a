/// The number of messages per value, without the values that are still spreading. `CostLog`
/// computes it, for the dashboard and for reports.
package struct ValueCost: Hashable, Sendable {
    /// The number of messages per value.
    package var messageCount: Double
    /// The number of useful messages per value: messages that brought their receiver a new value.
    package var usefulCount: Double
    /// The mean number of new values in a useful message.
    package var newValuesPerUsefulMessage = 1.0
    /// The number of copies per value that reached a node which had the value already, again
    /// without the values that are still spreading. It is nil where it is not computed, such as
    /// under requests at a rate; the metric `settled-duplicates` then averages over all values.
    var redundantCopiesPerValue: Double?

    /// Creates a cost.
    package init(messageCount: Double, usefulCount: Double) {
        self.messageCount = messageCount
        self.usefulCount = usefulCount
    }
}
