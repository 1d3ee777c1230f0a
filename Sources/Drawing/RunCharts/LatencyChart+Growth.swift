package import Engine

extension LatencyChart {
    /// The expectations that keep the axes of a *live* histogram steady, while its samples are
    /// still coming in. A sample is a latency of a broadcast value.
    package struct Growth {
        /// The latency that the axis covers even while all latencies are shorter.
        package var expectedLatency: TimeSpan
        /// The number of samples that a value adds on its way through the cluster.
        let samplesPerValue: Int
        /// The time that a message takes over one link, if all latencies are about multiples of
        /// it; otherwise zero.
        package var hop = TimeSpan.zero

        package init(expectedLatency: TimeSpan, samplesPerValue: Int) {
            self.expectedLatency = max(.milliseconds(1), expectedLatency)
            self.samplesPerValue = max(1, samplesPerValue)
        }

        /// Returns the end of an axis that covers `maximum`. So that the axis seldom changes, it
        /// grows in steps: the expected latency times 1, 1.5, 2, 3 or 4.
        func end(covering maximum: TimeSpan) -> TimeSpan {
            // Beyond the last step, as after a partition, the axis simply ends at the maximum.
            guard maximum <= expectedLatency * 4 else { return maximum }

            // Each step is computed from the one before, in whole microseconds.
            let once = expectedLatency.microseconds
            let oneAndAHalfTimes = once * 3 / 2
            let twice = oneAndAHalfTimes * 4 / 3
            let threeTimes = twice * 3 / 2
            let fourTimes = threeTimes * 4 / 3

            for end in [once, oneAndAHalfTimes, twice, threeTimes] {
                // A latency up to a sixtieth past the end is no reason to grow, because the last
                // bar also counts the latencies beyond the axis.
                let tolerance = end / 60
                if maximum.microseconds <= end + tolerance { return .microseconds(end) }
            }
            return .microseconds(fourTimes)
        }

        /// Returns the number of samples once the values that are spreading have arrived: `count`
        /// rounded up to a multiple of `samplesPerValue`.
        func total(after count: Int) -> Int {
            max(1, (count + samplesPerValue - 1) / samplesPerValue) * samplesPerValue
        }
    }
}
