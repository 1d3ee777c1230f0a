/// The mean number of messages per value.
///
/// A value that is still spreading has caused only some of its messages, and would lower the mean.
/// So such values are taken out, with the messages that are *charged* (attributed) to them:
///
///     (all messages - messages of spreading values) / (all values - spreading values)
///
/// To find the spreading values, a search goes back from the newest value until it has met 100
/// finished ones; older values are assumed to have finished. The finished values that it meets form
/// the *sample*. The sample also serves for the figures on *useful* messages, which are those that
/// bring their receiver a new value.
extension CostLog {
    /// The part that a value plays in the mean.
    enum ValueRole {
        /// The value counts.
        case finished
        /// The value and its messages are taken out of the totals.
        case spreading
        /// The value does not belong to the measured traffic.
        case excluded
    }

    /// The sums over some entries.
    private struct Sums {
        var valueCount = 0
        var chargedCount = 0
        var usefulCount = 0
        /// The new values that the useful messages brought.
        var newValueCount = 0

        mutating func add(_ entry: Entry) {
            valueCount += 1
            chargedCount += Int(entry.chargedCount)
            usefulCount += Int(entry.usefulCount)
            newValueCount += Int(entry.newValueCount)
        }
    }

    /// The number of values in a full sample.
    private static let sampleSize = 100

    /// Returns the cost per value of `traffic`; nil if no value has finished spreading.
    ///
    /// - Parameters:
    ///   - traffic: The counts since the last change of settings if `isSinceChange`, or else those
    ///     of the whole run.
    ///   - isOver: True if the run has ended. Spreading values then count as finished.
    ///   - role: Returns the part that a value plays.
    func meanCost(
        of traffic: TrafficCounts, isSinceChange: Bool, isOver: Bool, role: (ValueID) -> ValueRole
    ) -> ValueCost? {
        let (sample, spreading) = sumNewestValues(isOver: isOver, role: role)

        // A run that has ended counts every broadcast that clients have requested. Until then, a
        // request may still be on its way to a node, so only the accepted values count.
        let earlierValueCount = isSinceChange ? acceptedCountBeforeChange : 0
        let totalValueCount = isOver ? traffic.broadcastCount : acceptedCount - earlierValueCount

        let finishedCount = totalValueCount - spreading.valueCount
        guard sample.valueCount > 0, finishedCount > 0 else { return nil }
        func perFinishedValue(_ count: Int) -> Double {
            Double(max(0, count)) / Double(finishedCount)
        }

        let messagesPerValue = perFinishedValue(traffic.serverSendCount - spreading.chargedCount)

        let usefulPerValue: Double
        if sample.valueCount >= Self.sampleSize {
            usefulPerValue = perFinishedValue(traffic.outcomes[.useful] - spreading.usefulCount)
        } else {
            // Just after a change, `traffic` also includes useful messages for earlier values.
            // Among so few values they would distort the mean, so take the mean of the sample.
            usefulPerValue = Double(sample.usefulCount) / Double(sample.valueCount)
        }

        var cost = ValueCost(messageCount: messagesPerValue, usefulCount: usefulPerValue)
        if sample.usefulCount > 0 {
            cost.newValuesPerUsefulMessage =
                Double(sample.newValueCount) / Double(sample.usefulCount)
        }
        return cost
    }

    /// Goes back from the newest value until the sample is full. Returns the sums over the sample,
    /// and over the spreading values that it has met.
    private func sumNewestValues(isOver: Bool, role: (ValueID) -> ValueRole)
        -> (sample: Sums, spreading: Sums)
    {
        var sample = Sums()
        var spreading = Sums()
        for index in entries.indices.reversed() {
            guard sample.valueCount < Self.sampleSize else { break }
            switch role(ValueID(index)) {
            case .finished: sample.add(entries[index])
            case .spreading where isOver: sample.add(entries[index])
            case .spreading: spreading.add(entries[index])
            case .excluded: break
            }
        }
        return (sample, spreading)
    }
}
