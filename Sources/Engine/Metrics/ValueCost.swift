/// The number of messages per value, without the values that are still spreading. `CostLog`
/// computes it, for the dashboard and for reports.
package struct ValueCost: Hashable, Sendable {
    /// The number of messages per value.
    package var messageCount: Double
    /// The number of useful messages per value: messages that brought their receiver a new value.
    package var usefulCount: Double
    /// The mean number of new values in a useful message.
    package var newValuesPerUsefulMessage = 1.0
    /// The redundant copies per value, as in the metric `settled-duplicates`; nil if that metric
    /// leaves out no value.
    var redundantCount: Double?

    /// Creates a cost.
    package init(messageCount: Double, usefulCount: Double) {
        self.messageCount = messageCount
        self.usefulCount = usefulCount
    }
}
