/// The recording of latencies by *period*: the part of a run between two changes of the settings or
/// of the clients' load. A *delivery* is the arrival of a value at a node, and is *late* if a fault
/// has held it up.
///
/// A value counts in the period of its broadcast. After a network partition has begun, the value
/// may count a second time in `latestPartition`, which has two periods of its own:
///
///                    partition begins                now
///             ├─ baseline ──┼── since the partition ──▶
extension PeriodLog {
    /// The latencies of the whole run's deliveries.
    var deliveryLatencies: LatencyHistogram {
        ended.reduce(current.deliveries) { sum, earlier in earlier.period.deliveries.adding(sum) }
    }

    /// The number of the whole run's deliveries.
    var deliveryCount: Int { deliveryLatencies.count }

    /// Records that `count` nodes got `value`.
    @inline(__always)
    mutating func recordDeliveries(_ count: Int, of value: ValueID, after latency: TimeSpan) {
        updateOwnAndPartitionPeriods(of: value) { $0.recordDeliveries(count, after: latency) }
    }

    /// Records whether a delivery of `value` was late.
    mutating func recordLateness(of value: ValueID, after latency: TimeSpan, isLate: Bool) {
        updateOwnAndPartitionPeriods(of: value) {
            $0.recordLateness(after: latency, isLate: isLate)
        }
        if isLate { updateLatestPartition { $0?.recordLateDelivery(of: value, after: latency) } }
    }

    /// Applies `update` to the period of `value` in this log, and to its period in
    /// `latestPartition`, if it has one there.
    @inline(__always)
    private mutating func updateOwnAndPartitionPeriods(
        of value: ValueID, _ update: (inout RunPeriod) -> Void
    ) {
        updatePeriod(of: value, update)
        updateLatestPartition { $0?.updatePeriod(of: value, update) }
    }

    /// Records that a value has reached every live node at `instant`.
    ///
    /// - Parameters:
    ///   - completion: The value, and the time that it took.
    ///   - stableLatency: The time until the last client read that lacked the value.
    ///   - timelyLatencies: The latencies of its deliveries if it is *timely*, which means known to
    ///     be unaffected by faults; otherwise nil. A period keeps these apart, as a sample of how
    ///     its settings perform without faults.
    ///   - instant: The time of the completion.
    mutating func record(
        _ completion: RunPeriod.Completion, stableLatency: TimeSpan,
        timelyLatencies: [TimeSpan]?, at instant: Instant
    ) {
        // A value that was broadcast on a grid and completed on a tree is no sample of the grid.
        let haveSettingsChanged = completion.value.index < firstValueOfSettings
        let unmixedSample = haveSettingsChanged ? nil : timelyLatencies
        updatePeriod(of: completion.value) {
            $0.record(completion, stableLatency: stableLatency, timelyLatencies: unmixedSample)
        }

        let isTimely = timelyLatencies != nil
        updateLatestPartition { partition in
            partition?.updatePeriod(of: completion.value) { period in
                // The baseline has ended, and takes the same sample as above. The period since the
                // partition runs on through changes of settings, so it takes a mixed sample too.
                let isBaseline = period.hasEnded
                let sample = isBaseline ? unmixedSample : timelyLatencies
                period.record(completion, stableLatency: stableLatency, timelyLatencies: sample)
            }
            if !isTimely {
                partition?.addToCostIfSpreadingAtCut(completion, stableLatency: stableLatency)
            }
            partition?.recordProgressSinceHealing(completion, at: instant)
        }
    }
}
