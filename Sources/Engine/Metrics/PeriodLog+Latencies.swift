/// The recording of latencies by *period*: the part of a run between two changes of the settings or
/// of the clients' load. A *delivery* is the arrival of a value at a node, and is *late* if a fault
/// has held it up.
///
/// A value counts in the period of its broadcast. After a fault has begun, the value may count a
/// second time in `latestEpisode`, which has two periods of its own.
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
        updateOwnAndEpisodePeriods(of: value) { $0.recordDeliveries(count, after: latency) }
    }

    mutating func recordTimelyDelivery(of value: ValueID, after latency: TimeSpan) {
        updateOwnAndEpisodePeriods(of: value) { $0.recordTimelyDelivery(after: latency) }
    }

    mutating func record(_ delivery: LateDeliveries.Delivery) {
        updateOwnAndEpisodePeriods(of: delivery.value) { $0.recordLateDelivery() }
        updateLatestEpisode { $0?.record(delivery) }
    }

    /// Applies `update` to the period of `value` in this log, and to its periods in
    /// `latestEpisode`.
    @inline(__always)
    private mutating func updateOwnAndEpisodePeriods(
        of value: ValueID, _ update: (inout RunPeriod) -> Void
    ) {
        updatePeriod(of: value, update)
        updateLatestEpisode { $0?.updatePeriods(of: value, update) }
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

        updateLatestEpisode { episode in
            episode?.updatePeriods(of: completion.value) { period in
                // The baseline has ended, and takes the same sample as above. The period since the
                // fault runs on through changes of settings, so it takes a mixed sample too.
                let isBaseline = period.hasEnded
                let sample = isBaseline ? unmixedSample : timelyLatencies
                period.record(completion, stableLatency: stableLatency, timelyLatencies: sample)
            }
            episode?.recordProgressSinceEnd(completion, at: instant)
        }
    }
}
