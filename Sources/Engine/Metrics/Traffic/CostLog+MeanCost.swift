/// The mean number of messages per value, over the whole run or since the last change of settings.
///
/// A value that is still spreading has caused only some of its messages, and would lower the mean.
/// So such values are taken out, with the messages that are *charged* (attributed) to them:
///
///     (all messages - messages of spreading values) / (all values - spreading values)
///
/// To find the spreading values, a search goes back from the newest value until it has met 100
/// finished ones, which form the *sample*. Older values are assumed to have finished.
///
/// The cost also has figures on *useful* messages: those that bring their receiver a new value.
extension CostLog {
    /// The part that a value plays in the mean.
    enum ValueRole {
        /// The value has finished spreading, and counts.
        case finished
        /// The value and its messages are taken out of the totals.
        case spreading
        /// The value was accepted before the measured time, or not at all. The search skips it, and
        /// subtracts nothing for it.
        case excluded
    }

    /// The counts of several values, added up. The log has one `Entry` of counts for each value.
    private struct Sums {
        var valueCount = 0
        /// The messages that are charged to the values.
        var chargedCount = 0
        var gossipCount = 0
        /// The useful messages that brought the values.
        var usefulCount = 0
        /// The new values that the useful messages brought.
        var newValueCount = 0

        mutating func add(_ entry: Entry) {
            valueCount += 1
            chargedCount += Int(entry.chargedCount)
            gossipCount += Int(entry.gossipCount)
            usefulCount += Int(entry.usefulCount)
            newValueCount += Int(entry.newValueCount)
        }
    }

    /// The number of values in a full sample.
    private static let sampleSize = 100

    /// Returns the cost per value of `traffic`; nil if no value has finished spreading.
    ///
    /// - Parameters:
    ///   - traffic: The counts of the measured time.
    ///   - isSinceChange: True if that time begins at the last change of settings, and false if it
    ///     is the whole run.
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

        // The sample is short while few values have finished in the measured time. After a change,
        // `traffic` also has useful messages for earlier values, which would distort a mean over so
        // few. The sample has only the counts of its own values, so a short one is used instead.
        let isSampleShort = sample.valueCount < Self.sampleSize
        let usefulPerValue =
            if isSampleShort {
                Double(sample.usefulCount) / Double(sample.valueCount)
            } else {
                perFinishedValue(traffic.outcomes[.useful] - spreading.usefulCount)
            }

        var cost = ValueCost(messageCount: messagesPerValue, usefulCount: usefulPerValue)
        cost.gossipCount = perFinishedValue(traffic.antiEntropyCount - spreading.gossipCount)
        if sample.usefulCount > 0 {
            cost.newValuesPerUsefulMessage =
                Double(sample.newValueCount) / Double(sample.usefulCount)
        }
        return cost
    }

    /// The fewest values over which `steadyMessageCount` averages.
    private static let minSteadyValueCount = 20

    /// Returns the messages that were sent from the start of value `first` to that of the newest
    /// value, per value in between; nil if those are too few.
    ///
    /// This is the cost of a steady load in batches. There, `meanCost` is far too high at first,
    /// because the few values that have finished bear the batches of all that follow them.
    func steadyMessageCount(from first: Int) -> Double? {
        let candidates = entries[max(first, entries.startIndex)...]
        guard let start = candidates.firstIndex(where: \.isAccepted),
            let end = candidates.lastIndex(where: \.isAccepted),
            end - start >= Self.minSteadyValueCount
        else { return nil }

        // The requests are a steadier count than the accepted values, which may come in lumps.
        let messageCount = entries[end].earlierSentCount - entries[start].earlierSentCount
        return Double(max(0, messageCount)) / Double(end - start)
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
